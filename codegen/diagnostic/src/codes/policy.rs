//! CP2xxx: problems, faults and policies in `x-counterpart`.

crate::code::codes! {
    /// `x-counterpart` does not have this property at this place. This is an error because a
    /// misspelt policy would silently not be enforced.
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
    UNKNOWN_MEMBER = "CP2001" "unknown property in `x-counterpart`";
    /// A property of `x-counterpart` has an invalid value. The message names what is expected.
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
    VALUE = "CP2002" "invalid value in `x-counterpart`";
    /// A required property of `x-counterpart` is missing.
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
    MISSING_MEMBER = "CP2003" "missing property in `x-counterpart`";
    /// The version of the `x-counterpart` notation is missing or not supported.
    ///
    /// ```yaml
    /// x-counterpart: { problems: … }
    /// ```
    ///
    /// Add the current version. It allows later versions to change the meaning of a property.
    ///
    /// ```yaml
    /// x-counterpart: { notation: 1, problems: … }
    /// ```
    NOTATION = "CP2004" "unsupported version of `x-counterpart`";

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
    UNKNOWN_CODE = "CP2010" "undefined problem code";
    /// A problem code is defined, but no operation lists it in `problems`. Its type is generated
    /// and never used.
    ///
    /// Add the code to the operations that return it, or remove it.
    UNUSED_CODE = "CP2011" "unused problem code";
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
    NO_ENVELOPE = "CP2012" "problem without a schema";
    /// The schema of a problem must be an object with a property for the code. It must allow the
    /// code and its status and, if the code defines `members`, further properties.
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
    ENVELOPE = "CP2013" "schema does not fit the problem code";
    /// A problem code defines a property in `members` that its schema already has.
    ///
    /// ```yaml
    /// problems:
    ///   schema: { type: object, properties: { code: { type: string }, detail: { type: string } } }
    ///   codes:
    ///     bundle_in_use: { status: 409, members: { detail: { schema: { type: string } } } }
    /// ```
    ///
    /// Rename the property, or give the code a `schema` of its own.
    MEMBER_CLASH = "CP2014" "duplicate property of a problem";
    /// The schema of an error response requires a `status` that differs from the status of the
    /// response. The operation is skipped.
    ///
    /// ```yaml
    /// '403':
    ///   content:
    ///     application/json:
    ///       schema: { properties: { status: { const: 404 }, code: { const: DENIED } } }
    /// ```
    ///
    /// Use the status of the response:
    ///
    /// ```yaml
    /// schema: { properties: { status: { const: 403 }, code: { const: DENIED } } }
    /// ```
    STATUS_PIN = "CP2015" "`status` differs from the status of the response";
    /// An operation lists a problem code twice: in its own list, in the list and in `everywhere`,
    /// or in the list and in `responses`.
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
    CODE_TWICE = "CP2016" "duplicate problem code";

    /// The server answers a fault with a code or status that the operation does not document, so
    /// callers would not expect it.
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
    FAULT_UNDOCUMENTED = "CP2020" "undocumented response to a fault";
    /// The server rejects some requests of an operation without calling its handler. No response
    /// that the operation documents fits, so callers receive one that they do not expect.
    ///
    /// ```yaml
    /// paths:
    ///   /bundles/{id}:
    ///     get:
    ///       parameters: [{ name: id, in: path, required: true, schema: { type: string, format: uuid } }]
    ///       responses: { '200': … }
    /// ```
    ///
    /// Here, nothing specifies the response to an invalid id. Add one:
    ///
    /// ```yaml
    /// responses: { '200': …, '400': { description: The id is invalid. } }
    /// ```
    ///
    /// The server uses a documented response if it can fill all required properties. It knows a
    /// sentence (`message`, `detail`), the status, the path, and lists of violations. It knows
    /// general codes such as `invalid_request` and `unauthenticated`. Name any other code in
    /// `x-counterpart`:
    ///
    /// ```yaml
    /// faults: { parameter: { id: invalid_id } }
    /// ```
    ///
    /// To write such responses yourself, call `on_refusal` on the service, and accept this warning.
    ///
    /// If the fault `denied` or `gate-unavailable` can occur and no response fits, this diagnostic
    /// is an error, which cannot be accepted.
    FAULT_UNANSWERED = "CP2021" "no response for a fault";
    /// Generated code responds to faults by itself. It cannot do so here because the response has a
    /// required property or header without a known value.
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
    FAULT_UNFILLED = "CP2022" "response to a fault cannot be generated";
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
    FAULT_PARAMETER = "CP2023" "unknown parameter in `faults`";
    /// `violations.into` names the property of an error response that lists everything wrong with a
    /// request. No response to a fault has this property, or its type cannot hold the list.
    ///
    /// ```yaml
    /// violations: { into: errors, form: objects }
    /// ```
    ///
    /// Add the property to the schema of the problem. It can be a string, an array of strings or,
    /// with `form: objects`, an array of objects with `pointer` and `detail`.
    VIOLATIONS = "CP2024" "no property for violations";
    /// `order` contains a phase twice, or before another phase that it depends on.
    ///
    /// ```yaml
    /// order: [parameter, shape, unreadable]
    /// ```
    ///
    /// The properties of a body can only be checked after the body was parsed, so `unreadable`
    /// comes before `shape`:
    ///
    /// ```yaml
    /// order: [parameter, unreadable, shape]
    /// ```
    ORDER = "CP2025" "invalid order of phases";
    /// The server sends some errors by itself, such as the 403 for a missing scope, or the 500 for
    /// a handler that fails. The operation documents a response for that status, but the server
    /// cannot fill it. Callers receive a problem document instead, which breaks the contract.
    ///
    /// ```yaml
    /// '403':
    ///   content:
    ///     application/json:
    ///       schema: { required: [code], properties: { code: { enum: [not_a_member, suspended] } } }
    /// ```
    ///
    /// Here, neither code is true of every caller without a scope. Add a general one:
    ///
    /// ```yaml
    /// code: { enum: [forbidden, not_a_member, suspended] }
    /// ```
    ///
    /// If the server has no value for a required property, make it optional. To write such
    /// responses yourself, call `on_refusal` on the service, and accept this warning.
    FAULT_UNUSABLE = "CP2026" "the server cannot fill a documented response";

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
    PARAMETER = "CP2030" "unknown parameter in a policy";
    /// A policy refers to a property that the schema does not have.
    ///
    /// ```yaml
    /// page: { items: /itmes, next: /next_cursor }
    /// ```
    ///
    /// Write a slash and the name of a property of the response or, for `rows.id`, of a row:
    ///
    /// ```yaml
    /// page: { items: /items, next: /next_cursor }
    /// ```
    POINTER = "CP2031" "unknown property in a policy";
    /// A policy for the request body is used at an operation without one, or whose request body is
    /// not only JSON.
    ///
    /// ```yaml
    /// get:
    ///   x-counterpart: { body-limit: 8192 }
    /// ```
    ///
    /// Remove the policy, or add a `requestBody`.
    BODY = "CP2032" "policy for a missing request body";
    /// A policy for the response is used at an operation without a successful JSON response.
    ///
    /// ```yaml
    /// delete:
    ///   responses: { '204': { description: Deleted. } }
    ///   x-counterpart: { rows: { items: /items, object: bundle, id: /id, permission: observe } }
    /// ```
    ///
    /// Remove the policy, or add `content` to the response.
    RESPONSE = "CP2033" "policy for a missing response";
    /// `reject` forbids a property that the schema of the request body defines.
    ///
    /// ```yaml
    /// reject: [{ member: slug, problem: slug_immutable }]
    /// ```
    ///
    /// Remove `slug` from the schema to reject it with this problem, or remove it from `reject` to
    /// accept it.
    REJECT = "CP2034" "rejected property is part of the schema";
    /// The property or parameter cannot contain a cursor.
    ///
    /// ```yaml
    /// BundleList: { required: [items, next_cursor] }
    /// ```
    ///
    /// There is no cursor for the first page and none after the last, so neither the parameter nor
    /// the property can be required, unless the property allows `null`. Both must be strings
    /// without `pattern`, `format` and `default`, since only the server creates cursors.
    ///
    /// ```yaml
    /// BundleList: { required: [items] }
    /// ```
    ///
    /// A schema that contains a cursor can only be used in responses, and only by operations with
    /// the same `position`.
    CURSOR = "CP2035" "invalid property for a cursor";
    /// `operation.poll` names an operation that does not exist or was skipped.
    ///
    /// ```yaml
    /// operation: { poll: { operation: getJob, parameter: id, every: PT10S } }
    /// ```
    ///
    /// Write the `operationId` of the operation that returns the state of the work.
    POLL = "CP2036" "unknown operation in `poll`";
    /// An operation with `pass-through` declares something that its handler would bypass, or `rest`
    /// names a parameter that cannot take the rest of a path.
    ///
    /// ```yaml
    /// /proxy/{path}/raw:
    ///   get:
    ///     x-counterpart: { pass-through: { rest: path } }
    /// ```
    ///
    /// The parameter must be a string that fills the last segment of the path. The operation has no
    /// `requestBody`, no `content` in its successful responses, and neither `audit` nor `event`.
    ///
    /// ```yaml
    /// /proxy/raw/{path}:
    ///   get:
    ///     x-counterpart: { pass-through: { rest: path } }
    /// ```
    PASS_THROUGH = "CP2037" "invalid pass-through operation";
}
