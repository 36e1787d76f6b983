//! CP15xx: paths, operations, parameters, request bodies, responses and security.

crate::code::codes! {
    /// Part of the document has the wrong JSON type, so it's ignored.
    ///
    /// ```yaml
    /// parameters: { name: limit, in: query }
    /// ```
    ///
    /// `parameters` must be an array:
    ///
    /// ```yaml
    /// parameters: [{ name: limit, in: query }]
    /// ```
    ///
    /// OpenAPI 3 has no `formData` or `body` parameters, so move them to `requestBody`.
    ///
    /// For servers, a malformed `security` is an error, even if it's `null`. A client sends all its
    /// credentials if `security` isn't an array, and skips the operation if an entry isn't an
    /// object. Its webhook receiver skips the webhook in both cases, unless the value is empty.
    WRONG_TYPE = "CP1501" "wrong type in the document" Plain;
    /// An object is missing a property that OpenAPI requires, so the object is ignored.
    ///
    /// ```yaml
    /// parameters: [{ in: query, schema: { type: string } }]
    /// ```
    ///
    /// Add the property:
    ///
    /// ```yaml
    /// parameters: [{ name: filter, in: query, schema: { type: string } }]
    /// ```
    MISSING_MEMBER = "CP1502" "missing required property" Plain;
    /// This version of OpenAPI doesn't define the property on this object, so it's ignored. It may
    /// be misspelled, or belong to a different version.
    ///
    /// ```yaml
    /// get:
    ///   produces: [application/json]
    /// ```
    ///
    /// `produces` is a Swagger 2.0 property. OpenAPI 3 lists media types per response:
    ///
    /// ```yaml
    /// get:
    ///   responses: { '200': { description: Found., content: { application/json: {} } } }
    /// ```
    ///
    /// Extensions, which start with `x-`, aren't reported.
    ///
    /// For servers, this is an error if the value is a list of security requirements, as with
    /// `securty`, or with `security` in a path item.
    UNKNOWN_MEMBER = "CP1503" "unknown property" Plain;
    /// Progenitor-style clients don't support `QUERY` operations.
    ///
    /// These OpenAPI 3.2 features aren't supported: other methods in `additionalOperations`,
    /// `itemEncoding`, `prefixEncoding`, `in: querystring` parameters, and `itemSchema` for media
    /// types other than JSON Lines and event streams.
    ///
    /// The parts that use them are skipped. Everything else is generated.
    NEWER_CONSTRUCT = "CP1504" "OpenAPI 3.2 feature" Plain;
    /// The document has no operations in `paths`, so types are generated without a server or
    /// client.
    ///
    /// With `--only types`, this means that the file has no schemas, so the crate is empty. Schemas
    /// must be in `components.schemas`, `$defs` or `definitions`, or at the file's top level.
    ///
    /// The generator doesn't infer types from sample data such as `{"name": "Tom"}`. With
    /// `--only types`, a data file produces diagnostics and, at most, aliases for `Json`. Without
    /// that option, it's an error (CP0002). Write a schema for the data first.
    NO_OPERATIONS = "CP1505" "no operations, or no schemas" Plain;
    /// Schemas are always interpreted as JSON Schema 2020-12, the dialect that OpenAPI 3.1 uses.
    /// Other dialects aren't supported.
    ///
    /// ```yaml
    /// jsonSchemaDialect: https://json-schema.org/draft-07/schema
    /// ```
    ///
    /// Remove `jsonSchemaDialect`, and check the schemas for keywords that have changed since that
    /// version.
    DIALECT = "CP1506" "unsupported JSON Schema dialect" Plain;
    /// The property is valid but has no effect here.
    ///
    /// ```yaml
    /// parameters: [{ name: filter, in: query, style: form, content: { application/json: {} } }]
    /// ```
    ///
    /// `style` doesn't apply to a parameter with `content`, so remove it.
    UNUSED_MEMBER = "CP1507" "property has no effect" Plain;

    /// A path must start with `/`. If it doesn't, a leading server URL is removed and the slash is
    /// added. A path that is any other URL is skipped.
    ///
    /// A path is also skipped unless each `{` is followed by a name and a `}`.
    ///
    /// ```yaml
    /// paths:
    ///   /bundles/{id: { get: … }
    /// ```
    ///
    /// Close the brace. To use a brace in the path itself, percent-encode it: `%7B`.
    ///
    /// ```yaml
    /// paths:
    ///   /bundles/{id}: { get: … }
    /// ```
    ///
    /// progenitor-style clients don't support parameters with a pattern, as in
    /// `/v1/{parent=projects/*}/notes`.
    PATH_TEMPLATE = "CP1510" "invalid path" Plain;
    /// Two path parameters are adjacent, so there's no way to tell where the first value ends. All
    /// operations on this path are skipped.
    ///
    /// ```yaml
    /// paths:
    ///   /bundles/{id}{version}: { get: … }
    /// ```
    ///
    /// Separate them:
    ///
    /// ```yaml
    /// paths:
    ///   /bundles/{id}:{version}: { get: … }
    /// ```
    PATH_ADJACENT = "CP1511" "path parameters without a separator" Plain;
    /// The path contains a parameter that neither the operation nor the path item declares. It is
    /// generated as a required string.
    ///
    /// ```yaml
    /// /bundles/{id}:
    ///   get: { responses: … }
    /// ```
    ///
    /// Declare the parameter:
    ///
    /// ```yaml
    /// /bundles/{id}:
    ///   parameters: [{ name: id, in: path, required: true, schema: { type: string } }]
    ///   get: { responses: … }
    /// ```
    ///
    /// Remove a query template such as `{?page}` instead.
    PATH_UNDECLARED = "CP1512" "undeclared path parameter" Plain;
    /// A path parameter is declared but does not occur in the path. It is ignored.
    ///
    /// ```yaml
    /// /bundles/{id}:
    ///   get:
    ///     parameters: [{ name: bundle_id, in: path, required: true, schema: { type: string } }]
    /// ```
    ///
    /// Use the name from the path:
    ///
    /// ```yaml
    /// parameters: [{ name: id, in: path, required: true, schema: { type: string } }]
    /// ```
    PATH_UNUSED = "CP1513" "path parameter does not occur in the path" Plain;
    /// Two operations have the same method, and their paths only differ in parameter names, a
    /// fragment (`#…`) or surrounding whitespace. A server can't tell their requests apart.
    ///
    /// ```yaml
    /// /bundles/{id}: { get: … }
    /// /bundles/{name}: { get: … }
    /// ```
    ///
    /// The server implements the operation without a fragment, or the first operation if neither
    /// has one, and routes all the requests to it. The other operation is only generated for
    /// clients. It's skipped entirely if the contract uses `x-counterpart`, since policies such as
    /// `gate` wouldn't be enforced. It's also skipped if a path item and its `$ref` both define the
    /// method.
    ///
    /// Give each operation its own path:
    ///
    /// ```yaml
    /// /bundles/{id}: { get: … }
    /// /bundles/by-name/{name}: { get: … }
    /// ```
    PATH_CONFLICT = "CP1514" "operations with the same path" Plain;
    /// Clients don't send URL fragments (`#…`) to the server, so the fragment is removed from the
    /// path.
    ///
    /// ```yaml
    /// /bundles#search: { post: … }
    /// ```
    ///
    /// Some documents use fragments to define several operations for one path: see CP1514.
    PATH_FRAGMENT = "CP1515" "path contains a fragment" Plain;
    /// `x-ms-skip-url-encoding` tells clients to send a parameter's value verbatim, including
    /// slashes and escapes. Counterpart only honors it for path parameters.
    ///
    /// ```yaml
    /// { name: next, in: query, type: string, x-ms-skip-url-encoding: true }
    /// ```
    ///
    /// A query parameter is always encoded, so pass its value without percent-encoding.
    ///
    /// progenitor-style clients also encode path parameters. They send `subscriptions/7` as
    /// `subscriptions%2F7`, which most servers won't recognize.
    PATH_SEGMENTS = "CP1516" "parameter is percent-encoded but should not be" Plain;
    /// Express, NestJS and Postman mark a path parameter with a colon, but OpenAPI requires braces.
    /// The segment is treated as literal text: clients send `/users/:id`, and servers answer
    /// `/users/7` with 404.
    ///
    /// ```yaml
    /// /users/:id: {}
    /// ```
    ///
    /// Use braces, and declare the parameter:
    ///
    /// ```yaml
    /// /users/{id}:
    ///   parameters: [{ name: id, in: path, required: true, schema: { type: string } }]
    /// ```
    ///
    /// A colon inside a segment, as in `/users:purge`, isn't reported. If a segment really does
    /// start with a colon, add this code to `accept` in `counterpart.toml`.
    PATH_COLON = "CP1517" "path parameter written with a colon" Plain;

    /// Several operations have the same `operationId`. In generated code, they are named after
    /// their method and path instead.
    ///
    /// ```yaml
    /// /pets: { get: { operationId: get, … } }
    /// /orders: { get: { operationId: get, … } }
    /// ```
    ///
    /// Give each operation a unique ID:
    ///
    /// ```yaml
    /// /pets: { get: { operationId: listPets, … } }
    /// /orders: { get: { operationId: listOrders, … } }
    /// ```
    ///
    /// If they're really one operation served at several paths, you can let one of them keep the
    /// name. Set a path prefix in `counterpart.toml`. The operation with the shortest path keeps
    /// the name, and paths under the prefix take priority:
    ///
    /// ```toml
    /// keep-repeated-ids = "/api/v1"
    /// ```
    OPERATION_ID = "CP1520" "duplicate `operationId`" Plain;
    /// An operation has no successful response, so every call fails. The generated response type
    /// has no variants.
    ///
    /// ```yaml
    /// responses:
    ///   '404': { description: Not found. }
    /// ```
    ///
    /// Add a successful response:
    ///
    /// ```yaml
    /// responses:
    ///   '200': { description: Found. }
    ///   '404': { description: Not found. }
    /// ```
    NO_SUCCESS = "CP1521" "no successful response" Plain;
    /// Callbacks are requests from the server to its clients. Counterpart generates a sender and a
    /// receiver for callbacks on operations under `paths`, but not for callbacks on a webhook or
    /// another callback. Describe such a request under `webhooks`.
    ///
    /// progenitor-style clients don't support callbacks.
    CALLBACKS = "CP1522" "callbacks are not generated" Plain;
    /// Webhooks are requests from the server to its clients. progenitor-style clients don't support
    /// them.
    ///
    /// To get a sender and a receiver, generate Counterpart's native client or server.
    WEBHOOKS = "CP1523" "webhooks are not generated" Plain;
    /// Counterpart does not generate code for `links` between responses and operations. They are
    /// ignored.
    LINKS = "CP1524" "links are not supported" Plain;
    /// A webhook's `servers` are ignored, because the subscriber chooses the URL.
    ///
    /// progenitor-style clients also ignore `servers` on a path or operation, and send every
    /// request to their base URL. Create one client for each URL.
    OWN_SERVERS = "CP1525" "path-level and operation-level `servers` are ignored" Plain;

    /// An operation declares two parameters with the same name and location. The second one is
    /// ignored.
    ///
    /// ```yaml
    /// parameters:
    ///   - { name: limit, in: query, schema: { type: integer } }
    ///   - { name: limit, in: query, schema: { type: string } }
    /// ```
    ///
    /// Remove one of them.
    PARAMETER_TWICE = "CP1530" "duplicate parameter" Plain;
    /// A parameter's `style` isn't allowed in its location, or can't represent its type. The
    /// operation is skipped.
    ///
    /// ```yaml
    /// - name: filter
    ///   in: query
    ///   style: pipeDelimited
    ///   schema: { type: object }
    /// ```
    ///
    /// Send structured values as JSON:
    ///
    /// ```yaml
    /// - name: filter
    ///   in: query
    ///   content: { application/json: { schema: { type: object } } }
    /// ```
    ///
    /// If you don't know how the server parses the parameter, use the suggested overlay. It turns
    /// the parameter into a string that the caller formats.
    ///
    /// A parameter can have several types, such as an `anyOf` with a string and an array. The
    /// request's syntax then determines whether it's a single value, a list (a repeated parameter,
    /// or `name[0]=` with `deepObject`) or an object (`name[property]=`). A single value is parsed
    /// as the first matching type, in this order: `enum` values, numbers, booleans, other strings.
    /// If only lists are allowed, it becomes a one-item list.
    ///
    /// These combinations are ambiguous, so they're rejected:
    ///
    /// - an object and another type, if the value is comma-separated or the object allows arbitrary
    ///   property names
    /// - a list and a map with `deepObject`, since a number in brackets could be an index or a key
    /// - two objects that share a property, if it's a string in one and a number or boolean in the
    ///   other
    /// - nested lists or objects, except with `deepObject`, which allows up to 16 levels
    ///
    /// progenitor-style clients don't support OpenAPI 3.2's `style: cookie`.
    ///
    /// To nest an object inside an object or array, use `style: deepObject` or `content`, depending
    /// on what the server expects.
    PARAMETER_STYLE = "CP1531" "parameter cannot be serialized" Plain;
    /// OpenAPI ignores header parameters that are named `Accept`, `Content-Type` or
    /// `Authorization`.
    ///
    /// ```yaml
    /// parameters: [{ name: Authorization, in: header, schema: { type: string } }]
    /// ```
    ///
    /// Use media types and security schemes to describe these headers:
    ///
    /// ```yaml
    /// security: [{ token: [] }]
    /// ```
    ///
    /// For servers, a required `Authorization` parameter is an error unless the operation or the
    /// document has `security`. The suggested overlay requires an API key in that header, which
    /// assumes no token format. Write `security: []` if the handler checks the header itself.
    ///
    /// If you can't change the document, set the `Authorization` header with the client's
    /// `with_credential` method. Operations with `security: []` need `with_header` instead.
    PARAMETER_RESERVED = "CP1532" "header parameter is ignored" Plain;
    /// OpenAPI says that path parameters must have `required: true`. Counterpart treats the
    /// parameter as required anyway.
    ///
    /// ```yaml
    /// parameters: [{ name: id, in: path, schema: { type: string } }]
    /// ```
    ///
    /// Add `required`:
    ///
    /// ```yaml
    /// parameters: [{ name: id, in: path, required: true, schema: { type: string } }]
    /// ```
    PARAMETER_OPTIONAL_PATH = "CP1533" "path parameter without `required: true`" Plain;
    /// A parameter's `content` must have exactly one media type, either JSON or text. Otherwise,
    /// the operation is skipped.
    ///
    /// ```yaml
    /// parameters: [{ name: filter, in: query, content: { application/xml: {} } }]
    /// ```
    ///
    /// Use JSON:
    ///
    /// ```yaml
    /// parameters: [{ name: filter, in: query, content: { application/json: {} } }]
    /// ```
    PARAMETER_CONTENT = "CP1534" "unsupported parameter `content`" Plain;
    /// A header's name has characters that HTTP doesn't allow, or a name in a query or form begins
    /// or ends with whitespace. The name is used as written.
    ///
    /// ```yaml
    /// parameters: [{ name: Shop Id, in: header }, { name: 'limit ', in: query }]
    /// ```
    ///
    /// Correct the name:
    ///
    /// ```yaml
    /// parameters: [{ name: Shop-Id, in: header }, { name: limit, in: query }]
    /// ```
    WIRE_NAME = "CP1535" "invalid or padded name" Plain;

    /// The schema can't be represented as XML, so the XML media type is skipped. If it's the only
    /// media type, the whole operation is skipped.
    ///
    /// ```yaml
    /// application/xml:
    ///   schema: { type: array, items: { type: string } }
    /// ```
    ///
    /// Here, the root element has no name. Name it with `xml`, or move the schema to `components`:
    ///
    /// ```yaml
    /// application/xml:
    ///   schema: { type: array, xml: { name: tags }, items: { type: string, xml: { name: tag } } }
    /// ```
    ///
    /// XML can't represent a union of objects at the root, tuples, arbitrary JSON values, objects
    /// as attributes, or two properties with the same element name. `null` is written as `xsi:nil`,
    /// which doesn't work for attributes or for lists without `wrapped: true`.
    MEDIA_TYPE = "CP1540" "schema cannot be represented as XML" Plain;
    /// A media type must have both a type and a subtype. Invalid media types are skipped.
    ///
    /// ```yaml
    /// content: { json: { schema: … } }
    /// ```
    ///
    /// Write the full name:
    ///
    /// ```yaml
    /// content: { application/json: { schema: … } }
    /// ```
    MEDIA_SYNTAX = "CP1541" "invalid media type" Plain;
    /// A form or multipart body needs an object schema, with a property for each field. Otherwise,
    /// the media type is skipped.
    ///
    /// ```yaml
    /// multipart/form-data:
    ///   schema: { type: array, items: { type: string } }
    /// ```
    ///
    /// Describe the fields as properties:
    ///
    /// ```yaml
    /// multipart/form-data:
    ///   schema: { type: object, properties: { tags: { type: array, items: { type: string } } } }
    /// ```
    ///
    /// To handle a multipart body yourself, use `type: string` with `format: binary`: the handler
    /// then gets the raw bytes.
    ///
    /// If a multipart body's schema is just a `oneOf`, the operation is skipped. List the parts
    /// from all the alternatives as optional properties, as the suggested overlay does.
    BODY_FIELDS = "CP1542" "form without fields" Plain;
    /// A form field or multipart part can't be serialized with the specified `encoding`. The media
    /// type is skipped.
    ///
    /// ```yaml
    /// schema: { type: object, properties: { range: { type: array, items: { type: array } } } }
    /// encoding: { range: { style: form } }
    /// ```
    ///
    /// Fields follow the same rules as query parameters: see CP1531. Remove the encoding to send
    /// nested values as JSON, or use brackets:
    ///
    /// ```yaml
    /// encoding: { range: { style: deepObject, explode: true } }
    /// ```
    BODY_FIELD = "CP1543" "form field cannot be serialized" Plain;
    /// All or part of an `encoding` has no effect. Either the property isn't in the schema, or the
    /// setting doesn't apply to the media type.
    ///
    /// ```yaml
    /// multipart/form-data:
    ///   schema: { type: object, properties: { file: { type: string, format: binary } } }
    ///   encoding: { flie: { contentType: image/png } }
    /// ```
    ///
    /// Correct the name, or remove the encoding.
    ENCODING_UNUSED = "CP1544" "`encoding` has no effect" Plain;
    /// The body is passed through as bytes or text, and isn't validated against this schema.
    ///
    /// ```yaml
    /// application/pdf:
    ///   schema: { type: string, pattern: '^%PDF' }
    /// ```
    ///
    /// Check the content in the handler. To document that the schema has no restrictions, write:
    ///
    /// ```yaml
    /// application/pdf:
    ///   schema: { type: string, format: binary }
    /// ```
    BINARY_SCHEMA = "CP1545" "schema of a binary body is not enforced" Plain;
    /// Each part of a multipart body is validated separately. Keywords that apply to the whole
    /// body, such as `minProperties` and `oneOf`, or to a list of parts, such as `uniqueItems`,
    /// aren't enforced. Parts that aren't listed in `properties` are dropped. The server only
    /// rejects them if you use `additionalProperties: false`.
    ///
    /// Check these constraints in the handler, and declare every part that it needs. For servers,
    /// such a constraint on a request is an error unless `accept` lists the code.
    BODY_ASSERTIONS = "CP1546" "keyword is not enforced for multipart bodies" Acceptable;
    /// OpenAPI 3.0 says to ignore request bodies on `GET`, `HEAD` and `TRACE`. Counterpart still
    /// reads `DELETE` bodies, since many contracts rely on them.
    ///
    /// ```yaml
    /// openapi: 3.0.3
    /// paths: { /search: { get: { requestBody: … } } }
    /// ```
    ///
    /// Use `POST`, or OpenAPI 3.1, which allows the body.
    BODY_IGNORED = "CP1547" "request body is ignored" Plain;
    /// progenitor-style clients don't support streams. A grpc-gateway stream, whose schema is
    /// titled `Stream result of …`, is read as a single value, so decoding fails on the second
    /// message. An event's `data` gets no type if its schema is a union, number or boolean.
    ///
    /// ```yaml
    /// schema:
    ///   title: Stream result of Note
    ///   properties: { result: { $ref: '#/components/schemas/Note' } }
    /// ```
    ///
    /// To read the stream, generate Counterpart's native client.
    STREAM_TYPE = "CP1548" "stream has the wrong type" Plain;
    /// A part or body is only read as bytes if its schema describes a file and nothing else. If the
    /// file is one of several alternatives, it's read as a string, and rejected unless it's valid
    /// UTF-8.
    ///
    /// ```yaml
    /// anyOf: [{ type: string, format: binary }, { type: string }]
    /// ```
    ///
    /// Describe it as a file. The other alternatives then arrive as bytes too:
    ///
    /// ```yaml
    /// type: string
    /// format: binary
    /// ```
    ///
    /// Likewise, a body with `type: string` under `application/*` or `*/*` is read as a JSON
    /// string, with quotes. Add `format: binary` for a file, or name a media type such as
    /// `text/plain` or `application/json`.
    UNHELD_FILE = "CP1549" "a file is read as a string" Plain;

    /// Each key in `responses` must be a status such as `'404'`, a range such as `4XX`, or
    /// `default`. Responses with other keys are ignored.
    ///
    /// ```yaml
    /// responses: { ok: { description: Found. } }
    /// ```
    ///
    /// Use a status code:
    ///
    /// ```yaml
    /// responses: { '200': { description: Found. } }
    /// ```
    STATUS = "CP1550" "invalid status" Plain;
    /// A response header is ignored if it uses `content` instead of `schema`, or if its type can't
    /// be represented in a header. `Content-Type` is also ignored, since the media type determines
    /// it.
    ///
    /// ```yaml
    /// headers: { X-Limits: { schema: { type: object, properties: { hour: { type: object } } } } }
    /// ```
    ///
    /// Use a simple type, or a list of simple values:
    ///
    /// ```yaml
    /// headers: { X-Hourly-Limit: { schema: { type: integer } } }
    /// ```
    HEADER_RESERVED = "CP1551" "response header is ignored" Plain;
    /// An error response with problem codes has several media types. The server only sends the
    /// first JSON media type.
    PROBLEM_MEDIA = "CP1552" "error response with several media types" Plain;
    /// HTTP doesn't allow a body in responses to `HEAD`, or in `1XX`, `204` and `304` responses.
    /// The `content` is ignored.
    ///
    /// ```yaml
    /// '204': { description: Deleted., content: { application/json: {} } }
    /// ```
    ///
    /// Remove the content, or use another status:
    ///
    /// ```yaml
    /// '204': { description: Deleted. }
    /// ```
    STATUS_BODY = "CP1553" "response cannot have a body" Plain;
    /// Each of a problem's properties is validated separately. Keywords that span properties, such
    /// as `if`, aren't enforced, and neither are patterns for property names.
    PROBLEM_SCHEMA = "CP1554" "problem schema keywords are not enforced" Plain;
    /// A schema lists several problem codes, and is shared by responses with different statuses. It
    /// doesn't say which code goes with which status, so the generated errors don't get a variant
    /// for each code.
    ///
    /// ```yaml
    /// Error:
    ///   required: [code]
    ///   properties: { code: { enum: [not_found, conflict, invalid_name] } }
    /// ```
    ///
    /// Use one schema per status:
    ///
    /// ```yaml
    /// NotFound:
    ///   required: [code]
    ///   properties: { code: { enum: [not_found] } }
    /// ```
    VOCABULARY = "CP1555" "problem codes are not assigned to a status" Plain;
    /// This code is retired, because events that are described as JSON strings are sent with their
    /// quotes. You can remove it from `accept`.
    UNQUOTED_EVENTS = "CP1559" "event strings are sent without quotes" Plain;

    /// An operation requires a security scheme that `components.securitySchemes` does not define.
    /// This is an error for servers, which couldn't authenticate the operation's callers. A client
    /// still gets the operation.
    ///
    /// ```yaml
    /// security: [{ token: [] }]
    /// ```
    ///
    /// Define the scheme:
    ///
    /// ```yaml
    /// components:
    ///   securitySchemes: { token: { type: http, scheme: bearer } }
    /// ```
    ///
    /// The suggested overlay assumes a bearer token. If the API expects something else, edit the
    /// overlay, or pass the credential to the client's `with_credential` method.
    SECURITY_UNKNOWN = "CP1560" "undefined security scheme" Error;
    /// A security scheme has an unknown type, or is missing a required property. Operations that
    /// require the scheme are skipped.
    ///
    /// ```yaml
    /// token: { type: bearer }
    /// ```
    ///
    /// The types are `http`, `apiKey`, `oauth2`, `openIdConnect` and `mutualTLS`:
    ///
    /// ```yaml
    /// token: { type: http, scheme: bearer }
    /// ```
    SECURITY_SCHEME = "CP1561" "unsupported security scheme" Plain;

    /// A `[[pages]]` rule uses page numbers or offsets, but neither the rule nor the document says
    /// whether they start at 0 or 1. With the wrong starting number, the pager skips or duplicates
    /// items, and the responses don't always reveal this.
    ///
    /// ```toml
    /// [[pages]]
    /// style = "page-number"
    /// parameter = "page"
    /// ```
    ///
    /// Look up the starting number in the API's documentation. Alternatively, request a list with
    /// 0, with 1 and without the parameter. If passing 1 returns the same items as omitting it,
    /// numbering starts at 1. Add the number to the rule, or call `first` on the `PageRule` in a
    /// build script:
    ///
    /// ```toml
    /// first = 1
    /// ```
    ///
    /// Without it, generation fails.
    ///
    /// A document can specify the starting number with a `default` of 0 or 1, or with `minimum: 1`
    /// for page numbers. You also get a warning if the rule's `first` contradicts this or is below
    /// the `minimum`, unless the rule lists the operation in `operation`. To detect the number on a
    /// running server, use `counterpart conform URL --pages counterpart.toml`.
    FIRST_POSITION = "CP1570" "unknown first page or offset" Plain;
    /// A `[[pages]]` rule doesn't set `items`, so the pager reads the response's only top-level
    /// array. However, the items could also be in a nested array or a map. If the server puts them
    /// there, the pager silently returns an empty list.
    ///
    /// ```yaml
    /// properties:
    ///   log: { properties: { entries: { type: array } } }
    ///   raw: { type: array }
    /// ```
    ///
    /// Specify the array in the rule, or call `items` on the `PageRule` in a build script:
    ///
    /// ```toml
    /// items = "/log/entries"
    /// ```
    ///
    /// If the rule's operations use different arrays, add a more specific rule before it, with
    /// `items` and `operation`. To detect the array on a running server, use
    /// `counterpart conform URL --pages counterpart.toml`.
    ///
    /// Pagers can't read maps. If the items are in a map, list the operation in `except`.
    UNCERTAIN_ITEMS = "CP1571" "ambiguous items array" Plain;

    /// `contentEncoding: binary` allows arbitrary bytes, but a part is only treated as a file if it
    /// has `format: binary`. This part becomes a `String` and is sent as text, so it can't hold
    /// binary data such as an image.
    ///
    /// ```yaml
    /// file: { type: string, contentEncoding: binary }
    /// ```
    ///
    /// Add the format. The suggested overlay does this for every affected property.
    ///
    /// ```yaml
    /// file: { type: string, contentEncoding: binary, format: binary }
    /// ```
    BINARY_ENCODING = "CP1580" "a part with `contentEncoding: binary` is text" Plain;
    /// The scopes in a security requirement must be an array of strings. Any other value, including
    /// `null`, is an error for servers. Clients ignore it.
    ///
    /// ```yaml
    /// security: [{ token: admin }]
    /// ```
    ///
    /// Put the scopes in an array, and quote any that YAML would read as another type:
    ///
    /// ```yaml
    /// security: [{ token: [admin] }]
    /// ```
    MALFORMED_SCOPES = "CP1581" "malformed scopes" Error;

    /// A client can only send a file as a binary part of a multipart body. Elsewhere it's a
    /// string, which the server may silently ignore. A part that's an object can't hold it either.
    ///
    /// ```yaml
    /// application/json: { schema: { properties: { file: { type: string, format: binary } } } }
    /// ```
    ///
    /// Use `multipart/form-data`, and give the part this schema.
    FILELESS_UPLOAD = "CP1582" "an upload can't carry its file" Plain;
    /// An event stream's `schema` applies to each event's data. This one describes the whole
    /// event, so a client fails or returns empty objects.
    ///
    /// ```yaml
    /// schema: { properties: { id: { type: string }, data: { type: integer } } }
    /// ```
    ///
    /// Use the schema of `data`, or describe whole events with `itemSchema`.
    EVENT_WRAPPER = "CP1583" "a stream's schema is the event's wrapper" Plain;
    /// Without a success response, `default` describes successes too. Here it has the schema that
    /// the document uses for errors, so a client decodes the result as an error object.
    ///
    /// ```yaml
    /// responses: { default: { $ref: '#/components/responses/Error' } }
    /// ```
    ///
    /// Add the success response.
    ERROR_AS_RESULT = "CP1584" "an operation returns its error type" Plain;
    /// This code is retired, because such a response gets a `Location` header in place of the file.
    /// You can remove it from `accept`.
    REDIRECT_CONTENT = "CP1585" "a redirect declares a file" Plain;
    /// `security` only applies at the root document's top level, and in an operation that isn't a
    /// `$ref`. Anywhere else, it protects nothing. That includes the top level of another document
    /// that supplies operations, unless the root has the same list.
    ///
    /// ```yaml
    /// delete: { $ref: wipe.yaml, security: [{ token: [] }] }
    /// ```
    ///
    /// Move the list into the operation itself, which is in `wipe.yaml` here.
    ///
    /// An overlay's `update` appends to `security`, and a caller only has to meet one requirement.
    /// So to require an additional scheme, `remove` the list in an earlier action.
    ///
    /// For servers, this is an error unless `accept` lists the code.
    INEFFECTIVE_SECURITY = "CP1586" "`security` has no effect" Acceptable;
    /// The operation at an OAuth flow's `tokenUrl` inherits the document's `security`, so callers
    /// would need a token to get one. This is only reported for servers.
    ///
    /// ```yaml
    /// security: [{ oauth: [] }]
    /// paths: { /token: { post: { operationId: getToken } } }
    /// ```
    ///
    /// Give the operation `security: []`, and check the caller's credentials in its handler.
    GUARDED_TOKEN_ENDPOINT = "CP1587" "a token endpoint requires a token" Plain;
}
