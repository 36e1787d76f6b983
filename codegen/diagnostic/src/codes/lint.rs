//! CP29xx: recommendations.

crate::code::codes! {
    /// The operation's other errors have codes, but this response doesn't list any. Callers only
    /// get its status, and can't match on the reason.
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
    /// A value can match several schemas in this `anyOf`, and no single schema declares all its
    /// properties. The `v1` and `legacy` interfaces decode it as one variant, and drop the other
    /// variants' properties.
    ///
    /// ```yaml
    /// anyOf:
    ///   - { type: object, required: [mail], properties: { mail: { type: string } } }
    ///   - { type: object, required: [phone], properties: { phone: { type: string } } }
    /// ```
    ///
    /// Set `interface = "v4"` in `counterpart.toml`, or call `interface(Interface::V4)` in a build
    /// script. This adds a `Several` variant for such values. Alternatively, declare all the
    /// properties in one object:
    ///
    /// ```yaml
    /// type: object
    /// properties: { mail: { type: string }, phone: { type: string } }
    /// anyOf: [{ required: [mail] }, { required: [phone] }]
    /// ```
    LOSSY_UNION = "CP2902" "`anyOf` drops properties";
    /// An operation requires scopes, but the `v1` and `legacy` interfaces only check them if the
    /// authenticator reports the caller's scopes with `Caller::with_scopes`. Otherwise, any
    /// authenticated caller is allowed in.
    ///
    /// ```yaml
    /// security: [{ oauth: [staff] }]
    /// ```
    ///
    /// Set `interface = "v4"` in `counterpart.toml`, or call `interface(Interface::V4)` in a build
    /// script. Callers with no reported scopes then get a 403. To stay on your current interface,
    /// call `require_scopes()` on the service, or check `SecurityRequirement::scopes` in the
    /// authenticator. The generator can't detect either fix, so the warning remains.
    UNCHECKED_SCOPES = "CP2903" "callers with unreported scopes aren't checked";
    /// A schema with `writeOnly` or required `readOnly` properties gets separate request and
    /// response types if it's used in both. With interfaces before `v3`, a request-only schema that
    /// refers to it incorrectly uses the response type. Requests then drop the `writeOnly`
    /// properties and require the `readOnly` properties.
    ///
    /// ```yaml
    /// Signup: { properties: { user: { $ref: '#/components/schemas/User' } } }
    /// User: { properties: { password: { type: string, writeOnly: true } } }
    /// ```
    ///
    /// Set `interface = "v4"` in `counterpart.toml`, or call `interface(Interface::V4)` in a build
    /// script. `Signup` then contains `UserRequest`. To stay on your current interface, use a
    /// separate schema for requests.
    RESPONSE_TYPE_IN_REQUEST = "CP2904" "request contains a response type";
    /// The `v3` interface uses a single `Option` for an optional, nullable property that only
    /// appears in responses. `None` omits the property, so the server has no way to send `null`.
    ///
    /// ```yaml
    /// properties: { assignee: { type: [string, 'null'] } }
    /// ```
    ///
    /// Set `interface = "v4"` in `counterpart.toml`, or call `interface(Interface::V4)` in a build
    /// script. If the property is always sent, you can also list it in `required`.
    NULL_NOT_SENT = "CP2905" "a server cannot send `null`";
    /// Tools that generate Swagger 2.0 use `type: object` to mean any value. With interfaces before
    /// `v4`, even a tolerant client rejects a response if that value isn't an object. In any
    /// OpenAPI version, the client also gets no field for a property that has conflicting schemas
    /// in an `allOf`.
    ///
    /// ```yaml
    /// allOf:
    ///   - properties: { data: { type: object } }
    ///   - properties: { data: { type: array } }
    /// ```
    ///
    /// Set `interface = "v4"` in `counterpart.toml`, or remove `type: object` with an overlay.
    TOLERANCE_LIMIT = "CP2906" "a tolerant client loses a value";
    /// A schema that is or contains a secret is mapped to a custom type. Generated structs and
    /// enums redact the value in their `Debug` output. However, the schema itself becomes a type
    /// alias, so printing the value directly shows whatever your type prints.
    ///
    /// ```yaml
    /// Pin: { type: string, x-counterpart: { secret: true } }
    /// ```
    ///
    /// With `Pin = "String"` in `[schemas]`, `format!("{pin:?}")` reveals the secret.
    ///
    /// Remove that entry to use the generated type, which redacts the value. Alternatively, choose
    /// a type whose `Debug` implementation redacts it. The generator can't detect this, so you'll
    /// also need to add this code to `accept` in `counterpart.toml`.
    SECRET_IN_ALIAS = "CP2907" "a type alias cannot hide a secret";
    /// Several problems would have the same Rust name, so they're numbered in alphabetical order of
    /// their codes. A new code can therefore take over an existing name. Handlers and callers would
    /// still compile, but would send and match the wrong code.
    ///
    /// ```yaml
    /// code: { enum: [/problems/coupon/expired, /problems/order/expired] }
    /// ```
    ///
    /// These become `Expired` and `Expired2`. If you add `/problems/card/expired`, `Expired` refers
    /// to the card instead of the coupon.
    ///
    /// Run `counterpart publish`: names in a published version are stable, and don't trigger this
    /// warning. Alternatively, make each code's last segment unique, as in
    /// `/problems/order-expired`. If one code has different bodies or headers for the same status,
    /// make those responses consistent.
    ///
    /// For a third-party document, check the names after every update, and add this code to
    /// `accept` in `counterpart.toml`.
    NUMBERED_PROBLEM = "CP2908" "problem names are numbered";
    /// An example for a schema, parameter or JSON body doesn't match its schema. Anyone who copies
    /// it gets an error, and `counterpart mock` uses a different value. Generated code isn't
    /// affected, so only `counterpart check` reports this.
    ///
    /// ```yaml
    /// age: { type: integer, example: '7' }
    /// ```
    ///
    /// Fix the example (here, use `7`). If the example reflects what the server really does, fix
    /// the schema instead.
    ///
    /// `check` validates examples on schemas, properties, parameters and JSON bodies, with a
    /// separate warning for each invalid value. If an object has both a missing property and an
    /// unknown one, only the first is reported. Request examples may omit `readOnly` properties,
    /// response examples may omit `writeOnly` properties, and schema examples may take either form.
    /// A parameter example may be in serialized form, such as `limit=5`, but serialized arrays and
    /// objects aren't validated.
    ///
    /// `check` doesn't validate `externalValue`, or examples for non-JSON bodies, response headers
    /// or error responses with codes.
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
    /// A stream's `schema` applies to each item, so an array makes every item a list.
    ///
    /// ```yaml
    /// application/jsonl: { schema: { type: array, items: { type: integer } } }
    /// ```
    ///
    /// If the array stands for the whole stream, replace it with its `items`. Only `init` reports
    /// this.
    ARRAY_STREAM = "CP2932" "a stream's schema is an array";
    /// A number's `format` has no effect without a `type`, so the value becomes `Json`.
    ///
    /// ```yaml
    /// count: { format: int32 }
    /// ```
    ///
    /// Add the `type`. Only `init` reports this.
    UNTYPED_NUMBER = "CP2933" "a number has no `type`";
    /// A generated client returns once it receives a `101` response, and can't use the upgraded
    /// connection.
    ///
    /// ```yaml
    /// responses: { '101': { description: Switching to WebSocket. } }
    /// ```
    ///
    /// Call the operation with a WebSocket library instead.
    PROTOCOL_SWITCH = "CP2934" "a client can't switch protocols";
    /// Some frameworks write `type: object` for any nullable property, such as a string. A client
    /// can then only send an object or `null`.
    ///
    /// ```yaml
    /// nickname: { type: object, nullable: true }
    /// ```
    ///
    /// Remove the `type` to get `Json`, which also holds objects. Only `init --only client` reports
    /// this.
    NULLABLE_OBJECT = "CP2935" "a request's nullable object may be another type";
}
