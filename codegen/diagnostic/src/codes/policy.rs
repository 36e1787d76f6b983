//! CP2xxx: problems, faults and policies in `x-counterpart`.

crate::code::codes! {
    /// This property isn't allowed in this part of `x-counterpart`. It's an error because a
    /// misspelled policy would otherwise be silently ignored.
    ///
    /// ```yaml
    /// x-counterpart: { body_limit: 8192 }
    /// ```
    ///
    /// Correct the name, or remove the property:
    ///
    /// ```yaml
    /// x-counterpart: { body-limit: 8192 }
    /// ```
    UNKNOWN_MEMBER = "CP2001" "unknown property in `x-counterpart`" Plain;
    /// An `x-counterpart` property has an invalid value. The message says what was expected.
    ///
    /// ```yaml
    /// x-counterpart: { body-limit: 8 KiB }
    /// ```
    ///
    /// The limit is a number of bytes:
    ///
    /// ```yaml
    /// x-counterpart: { body-limit: 8192 }
    /// ```
    VALUE = "CP2002" "invalid value in `x-counterpart`" Plain;
    /// A required `x-counterpart` property is missing.
    ///
    /// ```yaml
    /// x-counterpart: { gate: { object: bundle, permission: manage } }
    /// ```
    ///
    /// Here, `id` must specify which bundle is checked:
    ///
    /// ```yaml
    /// x-counterpart: { gate: { object: bundle, id: { path: id }, permission: manage } }
    /// ```
    MISSING_MEMBER = "CP2003" "missing property in `x-counterpart`" Plain;
    /// The version of the `x-counterpart` notation is missing or not supported.
    ///
    /// ```yaml
    /// x-counterpart: { problems: … }
    /// ```
    ///
    /// Specify the current version, so that future versions can safely change what a property
    /// means:
    ///
    /// ```yaml
    /// x-counterpart: { notation: 1, problems: … }
    /// ```
    NOTATION = "CP2004" "unsupported version of `x-counterpart`" Plain;

    /// A problem code is used but not defined in `problems.codes`.
    ///
    /// ```yaml
    /// x-counterpart: { problems: [bundle_stale, intarnal] }
    /// ```
    ///
    /// Correct the code, or define it:
    ///
    /// ```yaml
    /// x-counterpart: { problems: [bundle_stale, internal] }
    /// ```
    UNKNOWN_CODE = "CP2010" "undefined problem code" Plain;
    /// A problem code is defined, but no operation lists it in `problems`. Its type is generated
    /// and never used.
    ///
    /// Add the code to the operations that return it, or remove it.
    UNUSED_CODE = "CP2011" "unused problem code" Plain;
    /// A problem code has no schema, and there is no default schema in `problems.schema`.
    ///
    /// ```yaml
    /// problems: { codes: { internal: { status: 500 } } }
    /// ```
    ///
    /// Add a schema for all problems:
    ///
    /// ```yaml
    /// problems:
    ///   schema: { $ref: '#/components/schemas/Problem' }
    ///   codes: { internal: { status: 500 } }
    /// ```
    NO_ENVELOPE = "CP2012" "problem without a schema" Plain;
    /// A problem's schema must be an object with a property for the code. The schema must allow the
    /// problem's code and status. If the code defines `members`, it must also allow additional
    /// properties.
    ///
    /// ```yaml
    /// Problem: { type: object, properties: { message: { type: string } } }
    /// ```
    ///
    /// Add the property for the code:
    ///
    /// ```yaml
    /// Problem: { type: object, properties: { code: { type: string }, message: { type: string } } }
    /// ```
    ENVELOPE = "CP2013" "schema does not fit the problem code" Plain;
    /// A problem code defines a property in `members` that its schema already has.
    ///
    /// ```yaml
    /// problems:
    ///   schema: { type: object, properties: { code: { type: string }, detail: { type: string } } }
    ///   codes:
    ///     bundle_in_use: { status: 409, members: { detail: { schema: { type: string } } } }
    /// ```
    ///
    /// Rename the property, or give the code its own `schema`.
    MEMBER_CLASH = "CP2014" "duplicate problem property" Plain;
    /// An error response's schema requires a `status` value that doesn't match its HTTP status. The
    /// operation is skipped.
    ///
    /// ```yaml
    /// '403':
    ///   content:
    ///     application/json:
    ///       schema: { properties: { status: { const: 404 }, code: { const: DENIED } } }
    /// ```
    ///
    /// Use the response's HTTP status:
    ///
    /// ```yaml
    /// schema: { properties: { status: { const: 403 }, code: { const: DENIED } } }
    /// ```
    STATUS_PIN = "CP2015" "`status` doesn't match the response status" Plain;
    /// An operation lists a problem code twice, or lists a code that's already in `everywhere` or
    /// `responses`.
    ///
    /// ```yaml
    /// problems: [internal, bundle_stale, internal]
    /// ```
    ///
    /// Remove one of them:
    ///
    /// ```yaml
    /// problems: [internal, bundle_stale]
    /// ```
    CODE_TWICE = "CP2016" "duplicate problem code" Plain;

    /// `faults` tells the server to respond with a code or status that the operation doesn't
    /// document, so callers won't expect it.
    ///
    /// ```yaml
    /// faults: { too-large: body_too_large }
    /// paths:
    ///   /bundles:
    ///     post:
    ///       x-counterpart: { body-limit: 8192, problems: [invalid_body] }
    /// ```
    ///
    /// Add the code to the operation, or use another code for the fault:
    ///
    /// ```yaml
    /// x-counterpart: { body-limit: 8192, problems: [invalid_body, body_too_large] }
    /// ```
    FAULT_UNDOCUMENTED = "CP2020" "undocumented response to a fault" Plain;
    /// The server rejects some requests before they reach the handler. None of the operation's
    /// documented responses is suitable for this, so callers get an undocumented response.
    ///
    /// ```yaml
    /// paths:
    ///   /bundles/{id}:
    ///     get:
    ///       parameters: [{ name: id, in: path, required: true, schema: { type: string, format: uuid } }]
    ///       responses: { '200': … }
    /// ```
    ///
    /// Here, there's no response for an invalid ID. Add one:
    ///
    /// ```yaml
    /// responses: { '200': …, '400': { description: The id is invalid. } }
    /// ```
    ///
    /// The server uses a documented response if it can fill in all the required properties. It can
    /// supply a description (`message` or `detail`), the status, the path and a list of violations.
    /// It also recognizes generic codes such as `invalid_request` and `unauthenticated`. To use any
    /// other code, specify it in `x-counterpart`:
    ///
    /// ```yaml
    /// faults: { parameter: { id: invalid_id } }
    /// ```
    ///
    /// To write such responses yourself, call `on_refusal` on the service, and accept this warning.
    ///
    /// If there's no suitable response for a possible `denied` or `gate-unavailable` fault, this
    /// diagnostic is an error, and you can't accept it.
    FAULT_UNANSWERED = "CP2021" "no response for a fault" Plain;
    /// Generated code responds to faults automatically. It can't build this response, because it
    /// has no value for a required property or header.
    ///
    /// ```yaml
    /// faults: { shape: invalid_body }
    /// codes: { invalid_body: { status: 400, members: { hint: { required: true, schema: { type: string } } } } }
    /// ```
    ///
    /// Make the property optional, give it a constant value with `const`, or use another code for
    /// the fault:
    ///
    /// ```yaml
    /// codes: { invalid_body: { status: 400, members: { hint: { schema: { type: string } } } } }
    /// ```
    FAULT_UNFILLED = "CP2022" "response to a fault cannot be generated" Plain;
    /// `faults.parameter` names a parameter that does not exist.
    ///
    /// ```yaml
    /// faults: { parameter: { limits: invalid_limit } }
    /// ```
    ///
    /// Correct the name. `'*'` covers all parameters that are not listed.
    ///
    /// ```yaml
    /// faults: { parameter: { limit: invalid_limit, '*': invalid_parameter } }
    /// ```
    FAULT_PARAMETER = "CP2023" "unknown parameter in `faults`" Plain;
    /// `violations.into` specifies which property of an error response lists the validation errors.
    /// Either no rejection response has this property, or its type can't hold the list.
    ///
    /// ```yaml
    /// violations: { into: errors, form: objects }
    /// ```
    ///
    /// Add the property to the problem's schema. It can be a string, an array of strings or, with
    /// `form: objects`, an array of objects with `pointer` and `detail`.
    VIOLATIONS = "CP2024" "no property for violations" Plain;
    /// `order` lists a phase twice, or lists it before a phase that it depends on.
    ///
    /// ```yaml
    /// order: [parameter, shape, unreadable]
    /// ```
    ///
    /// A body has to be parsed before its properties can be checked, so `unreadable` must come
    /// before `shape`:
    ///
    /// ```yaml
    /// order: [parameter, unreadable, shape]
    /// ```
    ORDER = "CP2025" "invalid order of phases" Plain;
    /// The server sends some errors automatically, such as a 403 for a missing scope or a 500 when
    /// a handler fails. The operation documents a response for that status, but the server can't
    /// fill it in. Callers get a problem document instead, which violates the contract.
    ///
    /// ```yaml
    /// '403':
    ///   content:
    ///     application/json:
    ///       schema: { required: [code], properties: { code: { enum: [not_a_member, suspended] } } }
    /// ```
    ///
    /// Here, neither code applies to every caller who's missing a scope. Add a generic code:
    ///
    /// ```yaml
    /// code: { enum: [forbidden, not_a_member, suspended] }
    /// ```
    ///
    /// If the server has no value for a required property, make it optional. To write such
    /// responses yourself, call `on_refusal` on the service, and accept this warning.
    FAULT_UNUSABLE = "CP2026" "the server cannot fill a documented response" Plain;

    /// A policy names a parameter that the operation does not have, or that has an unsuitable
    /// location or type.
    ///
    /// ```yaml
    /// /bundles/{id}:
    ///   get:
    ///     x-counterpart: { gate: { object: bundle, id: { path: bundle_id }, permission: observe } }
    /// ```
    ///
    /// Use the name from the path:
    ///
    /// ```yaml
    /// x-counterpart: { gate: { object: bundle, id: { path: id }, permission: observe } }
    /// ```
    PARAMETER = "CP2030" "unknown parameter in a policy" Plain;
    /// A policy refers to a property that the schema does not have.
    ///
    /// ```yaml
    /// page: { items: /itmes, next: /next_cursor }
    /// ```
    ///
    /// Use a slash followed by the name of a response property (or a row property, for `rows.id`):
    ///
    /// ```yaml
    /// page: { items: /items, next: /next_cursor }
    /// ```
    POINTER = "CP2031" "unknown property in a policy" Plain;
    /// An operation has a request body policy, but it either has no request body or accepts
    /// non-JSON bodies.
    ///
    /// ```yaml
    /// get:
    ///   x-counterpart: { body-limit: 8192 }
    /// ```
    ///
    /// Remove the policy, or add a `requestBody`.
    BODY = "CP2032" "policy for a missing request body" Plain;
    /// An operation has a response policy, but no successful JSON response.
    ///
    /// ```yaml
    /// delete:
    ///   responses: { '204': { description: Deleted. } }
    ///   x-counterpart: { rows: { items: /items, object: bundle, id: /id, permission: observe } }
    /// ```
    ///
    /// Remove the policy, or add `content` to the response.
    RESPONSE = "CP2033" "policy for a missing response" Plain;
    /// `reject` forbids a property that's defined in the request body's schema.
    ///
    /// ```yaml
    /// reject: [{ member: slug, problem: slug_immutable }]
    /// ```
    ///
    /// Remove `slug` from the schema to reject it with this problem, or remove it from `reject` to
    /// accept it.
    REJECT = "CP2034" "rejected property is part of the schema" Plain;
    /// This property or parameter can't be used as a cursor.
    ///
    /// ```yaml
    /// BundleList: { required: [items, next_cursor] }
    /// ```
    ///
    /// The first request and the last response have no cursor, so the parameter must be optional,
    /// and the property must be optional or allow `null`. Both must be strings with no `pattern`,
    /// `format` or `default`, since only the server creates cursors.
    ///
    /// ```yaml
    /// BundleList: { required: [items] }
    /// ```
    ///
    /// A schema that contains a cursor can only be used in responses, and only by operations with
    /// the same `position`.
    CURSOR = "CP2035" "invalid cursor property" Plain;
    /// `operation.poll` names an operation that does not exist or was skipped.
    ///
    /// ```yaml
    /// operation: { poll: { operation: getJob, parameter: id, every: PT10S } }
    /// ```
    ///
    /// Use the `operationId` of the operation that reports the job's status.
    POLL = "CP2036" "unknown operation in `poll`" Plain;
    /// A `pass-through` operation declares something that its handler would bypass, or its `rest`
    /// parameter can't capture the remainder of the path.
    ///
    /// ```yaml
    /// /proxy/{path}/raw:
    ///   get:
    ///     x-counterpart: { pass-through: { rest: path } }
    /// ```
    ///
    /// The parameter must be a string that takes up the whole last path segment. The operation
    /// can't have a `requestBody`, `audit` or `event`, and its successful responses can't have
    /// `content`.
    ///
    /// ```yaml
    /// /proxy/raw/{path}:
    ///   get:
    ///     x-counterpart: { pass-through: { rest: path } }
    /// ```
    PASS_THROUGH = "CP2037" "invalid pass-through operation" Plain;
}
