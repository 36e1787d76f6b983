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
    OPEN_ERROR = "CP2901" "error response without codes" Plain;
    /// This code is retired, because the enum for an `anyOf` keeps the properties of all matching
    /// schemas. You can remove it from `accept`.
    LOSSY_UNION = "CP2902" "`anyOf` drops properties" Plain;
    /// This code is retired, because a server responds with 403 if an operation requires scopes and
    /// the authenticator reports none. You can remove it from `accept`.
    UNCHECKED_SCOPES = "CP2903" "callers with unreported scopes aren't checked" Plain;
    /// This code is retired, because requests use a schema's request type at every level. You can
    /// remove it from `accept`.
    RESPONSE_TYPE_IN_REQUEST = "CP2904" "request contains a response type" Plain;
    /// This code is retired, because a server can send `null` for any nullable property. You can
    /// remove it from `accept`.
    NULL_NOT_SENT = "CP2905" "a server cannot send `null`" Plain;
    /// This code is retired, because a tolerant client accepts any value for `type: object`, and
    /// keeps a property whose schemas conflict. You can remove it from `accept`.
    TOLERANCE_LIMIT = "CP2906" "a tolerant client loses a value" Plain;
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
    SECRET_IN_ALIAS = "CP2907" "a type alias cannot hide a secret" Plain;
    /// Several problems would have the same Rust name, and neither their statuses nor their codes'
    /// segments tell them apart. They're numbered in alphabetical order, so a new code can take
    /// over an existing name. Handlers and callers would still compile, but use the wrong code.
    ///
    /// ```yaml
    /// code: { enum: [not_found, NOT_FOUND] }
    /// ```
    ///
    /// These become `NotFound` and `NotFound2`. Rename one of the codes, or run
    /// `counterpart publish`, since names in a published version are stable. If one code has
    /// different bodies or headers for the same status, make those responses consistent.
    ///
    /// For a third-party document, check the names after every update, and add this code to
    /// `accept` in `counterpart.toml`.
    NUMBERED_PROBLEM = "CP2908" "problem names are numbered" Plain;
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
    INVALID_EXAMPLE = "CP2920" "an example violates its schema" Plain;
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
    /// This is only reported for a crate with nothing but a tolerant client. If the responses
    /// really are empty, add this code to `accept` in `counterpart.toml`.
    UNDESCRIBED_BODY = "CP2930" "`GET` response without content" Plain;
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
    /// This is only reported for a crate without a server.
    HASHED_OPERATION_ID = "CP2931" "`operationId` is a hash" Plain;
    /// A stream's `schema` applies to each item, so an array makes every item a list.
    ///
    /// ```yaml
    /// application/jsonl: { schema: { type: array, items: { type: integer } } }
    /// ```
    ///
    /// If the array stands for the whole stream, replace it with its `items`. This is only reported
    /// for a crate without a server.
    ARRAY_STREAM = "CP2932" "a stream's schema is an array" Plain;
    /// A number's `format` has no effect without a `type`, so the value becomes `Json`.
    ///
    /// ```yaml
    /// count: { format: int32 }
    /// ```
    ///
    /// Add the `type`. This is only reported for a crate without a server.
    UNTYPED_NUMBER = "CP2933" "a number has no `type`" Plain;
    /// A generated client returns once it receives a `101` response, and can't use the upgraded
    /// connection.
    ///
    /// ```yaml
    /// responses: { '101': { description: Switching to WebSocket. } }
    /// ```
    ///
    /// Call the operation with a WebSocket library instead.
    PROTOCOL_SWITCH = "CP2934" "a client can't switch protocols" Plain;
    /// Some frameworks write `type: object` for any nullable property, such as a string. A client
    /// can then only send an object or `null`.
    ///
    /// ```yaml
    /// nickname: { type: object, nullable: true }
    /// ```
    ///
    /// Remove the `type` to get `Json`, which also holds objects. This is only reported for a crate
    /// with nothing but a tolerant client.
    NULLABLE_OBJECT = "CP2935" "a request's nullable object may be another type" Plain;
}
