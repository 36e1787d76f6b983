//! CP29xx: recommendations.

crate::code::codes! {
    /// Other errors of this operation have codes, but this response does not specify any. Callers
    /// only get its status, and cannot match on the reason.
    ///
    /// ```yaml
    /// '409':
    ///   content:
    ///     application/json:
    ///       schema: { type: object, required: [code], properties: { code: { type: string } } }
    /// ```
    ///
    /// List the codes:
    ///
    /// ```yaml
    /// schema: { type: object, required: [code], properties: { code: { enum: [STALE, CONFLICT] } } }
    /// ```
    OPEN_ERROR = "CP2901" "error response without codes";
    /// A value can satisfy several schemas of this `anyOf`, and none of them declares all of its
    /// properties. With the interfaces `v1` and `legacy` it becomes one variant, and loses the
    /// properties of the others.
    ///
    /// ```yaml
    /// anyOf:
    ///   - { type: object, required: [mail], properties: { mail: { type: string } } }
    ///   - { type: object, required: [phone], properties: { phone: { type: string } } }
    /// ```
    ///
    /// Set `interface = "v4"` in `counterpart.toml`, or call `interface(Interface::V4)` in a build
    /// script. The enum then has a variant `Several` for such values. Or declare all properties in
    /// one object:
    ///
    /// ```yaml
    /// type: object
    /// properties: { mail: { type: string }, phone: { type: string } }
    /// anyOf: [{ required: [mail] }, { required: [phone] }]
    /// ```
    LOSSY_UNION = "CP2902" "`anyOf` drops properties";
    /// An operation requires scopes. With the interfaces `v1` and `legacy`, the server compares
    /// them only if the authenticator reports the caller's scopes with `Caller::with_scopes`. Any
    /// other authenticated caller passes.
    ///
    /// ```yaml
    /// security: [{ oauth: [staff] }]
    /// ```
    ///
    /// Set `interface = "v4"` in `counterpart.toml`, or call `interface(Interface::V4)` in a build
    /// script. Such a caller then has no scopes, and gets 403. To keep the interface, call
    /// `require_scopes()` on the service, or compare `SecurityRequirement::scopes` in the
    /// authenticator; the generator cannot see that, and still warns.
    UNCHECKED_SCOPES = "CP2903" "callers without scopes pass";
    /// Requests and responses share a schema with `writeOnly` or required `readOnly` properties, so
    /// it has a type for each. With the interfaces before `v3`, a schema that only requests use
    /// contains the type for responses. Requests then lose the `writeOnly` properties, and need the
    /// `readOnly` ones.
    ///
    /// ```yaml
    /// Signup: { properties: { user: { $ref: '#/components/schemas/User' } } }
    /// User: { properties: { password: { type: string, writeOnly: true } } }
    /// ```
    ///
    /// Set `interface = "v4"` in `counterpart.toml`, or call `interface(Interface::V4)` in a build
    /// script. `Signup` then contains `UserRequest`. To keep the interface, give requests a schema
    /// of their own.
    RESPONSE_TYPE_IN_REQUEST = "CP2904" "a request contains a type for responses";
    /// With the interface `v3`, an optional and nullable property that only responses have is one
    /// `Option`. A server omits it for `None`, and cannot send `null`.
    ///
    /// ```yaml
    /// properties: { assignee: { type: [string, 'null'] } }
    /// ```
    ///
    /// Set `interface = "v4"` in `counterpart.toml`, or call `interface(Interface::V4)` in a build
    /// script. If the property is always sent, you can also list it in `required`.
    NULL_NOT_SENT = "CP2905" "a server cannot send `null`";
    /// Generators of Swagger 2.0 write `type: object` for any value. Before the interface `v4`,
    /// even a tolerant client refuses a response with another value there. In any document, it
    /// also has no field for a property whose schemas contradict each other in `allOf`.
    ///
    /// ```yaml
    /// allOf:
    ///   - properties: { data: { type: object } }
    ///   - properties: { data: { type: array } }
    /// ```
    ///
    /// Set `interface = "v4"` in `counterpart.toml`, or remove `type: object` with an overlay.
    TOLERANCE_LIMIT = "CP2906" "a tolerant client loses a value";
    /// A schema is a secret or contains one, and has a type of yours. Generated structs and enums
    /// hide such a value in their `Debug` output. But the schema itself becomes a type alias, so a
    /// value that you print by itself shows whatever your type shows.
    ///
    /// ```yaml
    /// Pin: { type: string, x-counterpart: { secret: true } }
    /// ```
    ///
    /// With `Pin = "String"` in `[schemas]`, `format!("{pin:?}")` has the secret.
    ///
    /// Remove that entry, so that the generated type hides the value. Or choose a type whose
    /// `Debug` hides it. The generator cannot see that, so then add this code to `accept` in
    /// `counterpart.toml`.
    SECRET_IN_ALIAS = "CP2907" "a type alias cannot hide a secret";
    /// Several problems would have the same name in Rust, so a number tells them apart. The numbers
    /// follow the alphabet of the codes. A further code can therefore take the name of another one.
    /// Handlers and callers then still compile, but send and match the wrong code.
    ///
    /// ```yaml
    /// code: { enum: [/problems/coupon/expired, /problems/order/expired] }
    /// ```
    ///
    /// These are `Expired` and `Expired2`. With `/problems/card/expired`, `Expired` is the card.
    ///
    /// Run `counterpart publish`: the names of a published version stay, and cause no warning. Or
    /// let the codes differ in their last part, as `/problems/order-expired` does. If one code has
    /// several bodies or sets of header fields with one status, let its responses agree.
    ///
    /// If the document is another party's, check the names after each update of it, and add this
    /// code to `accept` in `counterpart.toml`.
    NUMBERED_PROBLEM = "CP2908" "the name of a problem has a number";
    /// An example of a schema, a parameter or a JSON body is not a value that its schema allows.
    /// Readers who copy it get an error, and `counterpart mock` replaces it. Generated code is not
    /// affected, so only `counterpart check` reports this.
    ///
    /// ```yaml
    /// age: { type: integer, example: '7' }
    /// ```
    ///
    /// Correct the example, here to `7`, or the schema if the example shows what the server does.
    ///
    /// `check` validates the examples of schemas, properties, parameters and JSON bodies. Each
    /// invalid value in an example gets a warning of its own. If one object both lacks a property
    /// and has an unknown one, only the first is reported. The example of a request may omit
    /// `readOnly` properties, and that of a response `writeOnly` ones. The example of a schema may
    /// show either. The example of a parameter may be the text that a request has, such as
    /// `limit=5`. If the parameter is an array or an object, such a text is not validated.
    ///
    /// `check` does not validate examples of other bodies than JSON, of header fields in responses,
    /// of error responses with codes, or in `externalValue`.
    INVALID_EXAMPLE = "CP2920" "an example violates its schema";
    /// A `GET` operation doesn't describe its response body, so the generated method doesn't return
    /// it. The bytes are still available: call `.reply()`, and read `reply.body()`.
    ///
    /// ```yaml
    /// '200': { description: The leads. }
    /// ```
    ///
    /// Add `content` to get `Json`, or use `*/*` for bytes if the body might not be JSON:
    ///
    /// ```yaml
    /// '200': { description: The leads., content: { application/json: {} } }
    /// ```
    ///
    /// The document is valid, so `check` doesn't report this. `init` and `generate` report it for a
    /// tolerant `v4` client. If the responses really are empty, add this code to `accept` in
    /// `counterpart.toml`.
    UNDESCRIBED_BODY = "CP2930" "`GET` response without content";
    /// An `operationId` consists of 32 or more hexadecimal digits, which makes an unreadable method
    /// name.
    ///
    /// ```yaml
    /// operationId: 9f86d081884c7d659a2feaa0c55ad015
    /// ```
    ///
    /// Replace it with a name, or remove it to get a name such as `post_accounts_verify` from the
    /// HTTP method and path.
    ///
    /// Only `init` reports this, because renaming the methods later breaks code that uses them.
    HASHED_OPERATION_ID = "CP2931" "`operationId` is a hash";
}
