//! CP15xx: paths, operations, parameters, request bodies, responses and security.

crate::code::codes! {
    /// A part of the document has a different JSON type than OpenAPI requires, and is ignored.
    ///
    /// ```yaml
    /// parameters: { name: limit, in: query }
    /// ```
    ///
    /// `parameters` is an array:
    ///
    /// ```yaml
    /// parameters: [{ name: limit, in: query }]
    /// ```
    WRONG_TYPE = "CP1501" "wrong type in the document";
    /// OpenAPI requires a property that is missing here. The object without it is ignored.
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
    MISSING_MEMBER = "CP1502" "missing required property";
    /// This version of OpenAPI does not define the property for this object, so it is ignored. It
    /// may be misspelt, or belong to another version.
    ///
    /// ```yaml
    /// get:
    ///   produces: [application/json]
    /// ```
    ///
    /// `produces` is a property of Swagger 2.0. OpenAPI 3 lists media types per response:
    ///
    /// ```yaml
    /// get:
    ///   responses: { '200': { description: Found., content: { application/json: {} } } }
    /// ```
    ///
    /// Names of extensions begin with `x-` and are not reported.
    UNKNOWN_MEMBER = "CP1503" "unknown property";
    /// These features of OpenAPI 3.2 are not supported yet: `query` operations,
    /// `additionalOperations`, `itemEncoding`, `prefixEncoding`, parameters with `in: querystring`,
    /// and `itemSchema` for other media types than JSON lines and event streams.
    ///
    /// The parts that use them are skipped. Everything else is generated.
    NEWER_CONSTRUCT = "CP1504" "feature of OpenAPI 3.2";
    /// The document has no operations in `paths`. Only types are generated, no server and no
    /// client.
    ///
    /// With `--only types`, the file has no schemas, so the crate is empty. They have to be in
    /// `components.schemas`, `$defs` or `definitions`, or at the top of the file.
    ///
    /// The generator infers no types from sample data, such as `{"name": "Tom"}`. With
    /// `--only types`, such a file gives diagnostics, and either no types or only aliases of
    /// `Json`. Without that option it is an error (CP0002). Write a schema for the data first.
    NO_OPERATIONS = "CP1505" "no operations, or no schemas";
    /// Schemas are always read by the rules of OpenAPI 3.1, which is JSON Schema 2020-12. Other
    /// dialects are not supported.
    ///
    /// ```yaml
    /// jsonSchemaDialect: https://json-schema.org/draft-07/schema
    /// ```
    ///
    /// Remove `jsonSchemaDialect`, and check the schemas for keywords that have changed since that
    /// version.
    DIALECT = "CP1506" "unsupported dialect of JSON Schema";
    /// The property is valid but has no effect here.
    ///
    /// ```yaml
    /// parameters: [{ name: filter, in: query, style: form, content: { application/json: {} } }]
    /// ```
    ///
    /// A parameter with `content` has no `style`. Remove the property.
    UNUSED_MEMBER = "CP1507" "property has no effect";

    /// A path must begin with `/`, and each `{` needs a `}` with a name in between. All operations
    /// of this path are skipped.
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
    /// A parameter with a pattern, as in `/v1/{parent=projects/*}/notes`, needs the interface `v4`.
    PATH_TEMPLATE = "CP1510" "invalid path";
    /// Two path parameters follow each other directly, so it is unclear where the first value ends.
    /// All operations of this path are skipped.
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
    PATH_ADJACENT = "CP1511" "path parameters without a separator";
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
    PATH_UNDECLARED = "CP1512" "undeclared path parameter";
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
    PATH_UNUSED = "CP1513" "path parameter does not occur in the path";
    /// Two operations have the same method, and paths that only differ in the names of parameters
    /// or in a fragment (`#…`). A server cannot tell their requests apart.
    ///
    /// ```yaml
    /// /bundles/{id}: { get: … }
    /// /bundles/{name}: { get: … }
    /// ```
    ///
    /// The server implements one of them: the one without a fragment or, if neither has one, the
    /// first. The other operation is generated for clients only, and the server handles its
    /// requests as those of the first. It is skipped completely if the contract uses
    /// `x-counterpart`, since a policy such as `gate` would not be enforced. It is also skipped if
    /// a path item and its `$ref` both define the method.
    ///
    /// Give each operation a path of its own:
    ///
    /// ```yaml
    /// /bundles/{id}: { get: … }
    /// /bundles/by-name/{name}: { get: … }
    /// ```
    PATH_CONFLICT = "CP1514" "operations with the same path";
    /// Clients do not send the fragment of a URL (`#…`) to the server, so it is removed from the
    /// path.
    ///
    /// ```yaml
    /// /bundles#search: { post: … }
    /// ```
    ///
    /// Some documents use fragments to define several operations for one path: see CP1514.
    PATH_FRAGMENT = "CP1515" "path contains a fragment";
    /// `x-ms-skip-url-encoding` asks a client to send the value of a parameter as it is, with its
    /// slashes and escapes. That is done for path parameters with the interface `v4`.
    ///
    /// ```yaml
    /// { name: scope, in: path, required: true, type: string, x-ms-skip-url-encoding: true }
    /// ```
    ///
    /// An earlier interface sends `subscriptions/7` as `subscriptions%2F7`, which most servers do
    /// not find. Set `interface = "v4"` in `counterpart.toml`.
    ///
    /// A query parameter is always encoded, so pass its value without percent-encoding.
    PATH_SEGMENTS = "CP1516" "parameter is percent-encoded although it should not be";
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
    PATH_COLON = "CP1517" "path parameter written with a colon";

    /// Several operations have the same `operationId`. In generated code, they are named after
    /// their method and path instead.
    ///
    /// ```yaml
    /// /pets: { get: { operationId: get, … } }
    /// /orders: { get: { operationId: get, … } }
    /// ```
    ///
    /// Give each operation a name of its own:
    ///
    /// ```yaml
    /// /pets: { get: { operationId: listPets, … } }
    /// /orders: { get: { operationId: listOrders, … } }
    /// ```
    ///
    /// If they are one method under several paths, let one of them keep the name, with a line in
    /// `counterpart.toml`. It is the one with the shortest path, preferably below this one:
    ///
    /// ```toml
    /// keep-repeated-ids = "/api/v1"
    /// ```
    OPERATION_ID = "CP1520" "duplicate `operationId`";
    /// An operation has no successful response, so every call fails. The generated response type
    /// has no variants.
    ///
    /// ```yaml
    /// responses:
    ///   '404': { description: Not found. }
    /// ```
    ///
    /// Add a response for success:
    ///
    /// ```yaml
    /// responses:
    ///   '200': { description: Found. }
    ///   '404': { description: Not found. }
    /// ```
    NO_SUCCESS = "CP1521" "no successful response";
    /// Callbacks are requests from the server to its clients. The interfaces from `v2` on have a
    /// sender and a receiver for those of operations under `paths`. Clients for progenitor have
    /// none.
    ///
    /// Write `interface = "v4"` in `counterpart.toml`. This can also change the names and shapes of
    /// other types.
    CALLBACKS = "CP1522" "callbacks are not generated";
    /// Webhooks are requests from the server to its clients. The interfaces from `v2` on have a
    /// sender and a receiver for them. Clients for progenitor have none.
    ///
    /// Write `interface = "v4"` in `counterpart.toml`. This can also change the names and shapes of
    /// other types.
    WEBHOOKS = "CP1523" "webhooks are not generated";
    /// Counterpart does not generate code for `links` between responses and operations. They are
    /// ignored.
    LINKS = "CP1524" "links are not supported";
    /// Only the `servers` of the whole document are used. Those of a single path or operation are
    /// ignored: the client sends all requests to its base URL.
    ///
    /// With `interface = "v4"` in `counterpart.toml`, clients can use them. Those of webhooks are
    /// always ignored.
    OWN_SERVERS = "CP1525" "`servers` of a path or operation are not supported";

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
    PARAMETER_TWICE = "CP1530" "duplicate parameter";
    /// The `style` of a parameter is not allowed for its location, or cannot represent its type.
    /// The operation is skipped.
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
    /// If you do not know how the server reads it, use the overlay in the help. It makes the
    /// parameter a string, whose text the caller writes.
    ///
    /// Parameters can have several types, such as `anyOf` with a string and an array. The form of
    /// the request then decides: a single value, a list (a repeated parameter, or `name[0]=` with
    /// `deepObject`), or an object (`name[property]=`). A single value is read as the first type
    /// that fits, in this order: values of an `enum`, numbers, booleans, other strings. If only
    /// lists are allowed, it is a list with one item.
    ///
    /// A parameter is rejected if its form can be ambiguous:
    ///
    /// - an object and another type, separated by commas or next to properties of any name
    /// - a list and a map with `deepObject`, since a number in brackets can be an index or a name
    /// - two objects with the same property, which is text in one and a number or boolean in the
    ///   other
    /// - lists in lists and objects in objects, except with `deepObject` up to a depth of 16
    ///
    /// `style: cookie` of OpenAPI 3.2 needs the interface `v3` or later.
    ///
    /// For an object inside an object or an array, give the parameter `style: deepObject` or
    /// `content`, whichever the server reads.
    PARAMETER_STYLE = "CP1531" "parameter cannot be serialized";
    /// OpenAPI ignores header parameters that are named `Accept`, `Content-Type` or
    /// `Authorization`.
    ///
    /// ```yaml
    /// parameters: [{ name: Authorization, in: header, schema: { type: string } }]
    /// ```
    ///
    /// Media types and security schemes describe these headers:
    ///
    /// ```yaml
    /// security: [{ token: [] }]
    /// ```
    ///
    /// If you can't change the document, set the `Authorization` header with the client's
    /// `with_credential` method. Operations with `security: []` need `with_header` instead.
    PARAMETER_RESERVED = "CP1532" "header parameter is ignored";
    /// Path parameters are always required, and OpenAPI demands `required: true` for them.
    /// Counterpart treats the parameter as required.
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
    PARAMETER_OPTIONAL_PATH = "CP1533" "path parameter without `required: true`";
    /// A parameter with `content` must have exactly one media type, which is JSON or text. The
    /// operation is skipped.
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
    PARAMETER_CONTENT = "CP1534" "unsupported `content` of a parameter";

    /// The schema of an XML media type cannot be represented as XML. The media type is skipped, or
    /// the whole operation if it has no other media type.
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
    /// These schemas have no XML representation: a root that is one of several objects, tuples, any
    /// JSON value, objects as attributes, and two properties with the same element name. `null` is
    /// written as `xsi:nil`, which is not possible for attributes and for lists without
    /// `wrapped: true`.
    MEDIA_TYPE = "CP1540" "schema cannot be represented as XML";
    /// A media type consists of a type and a subtype. This one is skipped.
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
    MEDIA_SYNTAX = "CP1541" "invalid media type";
    /// The schema of a form or multipart body must be an object, whose properties are the fields.
    /// The media type is skipped.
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
    /// An operation whose multipart body is only a `oneOf` is skipped, so list the parts of all
    /// alternatives as optional properties. The overlay in the help does that.
    BODY_FIELDS = "CP1542" "form without fields";
    /// A field of a form, or a part of a multipart body, cannot be serialized as its `encoding`
    /// specifies. The media type is skipped.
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
    BODY_FIELD = "CP1543" "form field cannot be serialized";
    /// An `encoding`, or a part of it, has no effect: the schema does not have this property, or
    /// the media type does not use the setting.
    ///
    /// ```yaml
    /// multipart/form-data:
    ///   schema: { type: object, properties: { file: { type: string, format: binary } } }
    ///   encoding: { flie: { contentType: image/png } }
    /// ```
    ///
    /// Correct the name, or remove the encoding.
    ENCODING_UNUSED = "CP1544" "`encoding` has no effect";
    /// The body is passed on as bytes or text, without validation against this schema.
    ///
    /// ```yaml
    /// application/pdf:
    ///   schema: { type: string, maxLength: 1000 }
    /// ```
    ///
    /// Check the content in the handler. To document that the schema has no restrictions, write:
    ///
    /// ```yaml
    /// application/pdf:
    ///   schema: { type: string, format: binary }
    /// ```
    BINARY_SCHEMA = "CP1545" "schema of a binary body is not enforced";
    /// The parts of a multipart body are validated separately. Keywords that apply to all parts
    /// together, such as `minProperties` and `oneOf`, are not enforced, nor are those of a list of
    /// parts, such as `maxItems`. Parts that `properties` does not list are dropped. Only with
    /// `additionalProperties: false` and the interface `v4` does a server refuse them.
    ///
    /// Check the keywords in the handler, and list each part that it needs.
    BODY_ASSERTIONS = "CP1546" "keyword is not enforced for multipart bodies";
    /// In OpenAPI 3.0, request bodies of `GET`, `HEAD` and `TRACE` must be ignored. Counterpart
    /// still reads the request body of `DELETE`, since many contracts rely on it.
    ///
    /// ```yaml
    /// openapi: 3.0.3
    /// paths: { /search: { get: { requestBody: … } } }
    /// ```
    ///
    /// Use `POST`, or OpenAPI 3.1, which allows the body.
    BODY_IGNORED = "CP1547" "request body is ignored";
    /// Before the interface `v4`, two kinds of streams lack their type. The `data` of an event is a
    /// `String` if its schema is a union, a number or a boolean. A stream of grpc-gateway, whose
    /// schema has the title `Stream result of …`, is read as one value.
    ///
    /// ```yaml
    /// itemSchema:
    ///   properties:
    ///     data: { oneOf: [{ $ref: '#/components/schemas/Circle' }, { $ref: '#/components/schemas/Square' }] }
    /// ```
    ///
    /// Set `interface = "v4"` in `counterpart.toml`. To keep the interface, move the schema of
    /// `data` into `contentSchema`, or give the lines the media type `application/jsonl`.
    STREAM_TYPE = "CP1548" "stream lacks its type";
    /// A part or a body is only read as bytes if its schema allows nothing but a file. If a file is
    /// one of several alternatives, it is read as a string, and one that is not UTF-8 is refused.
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
    UNHELD_FILE = "CP1549" "a file is read as a string";

    /// The keys of `responses` are statuses such as `'404'`, ranges such as `4XX`, and `default`.
    /// This response is ignored.
    ///
    /// ```yaml
    /// responses: { ok: { description: Found. } }
    /// ```
    ///
    /// Write the status:
    ///
    /// ```yaml
    /// responses: { '200': { description: Found. } }
    /// ```
    STATUS = "CP1550" "invalid status";
    /// A response header is ignored: it is `Content-Type`, which the media type describes, it uses
    /// `content` instead of `schema`, or its type cannot be represented in a header.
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
    HEADER_RESERVED = "CP1551" "response header is ignored";
    /// An error response with problem codes has several media types. The server only sends the
    /// first JSON media type.
    PROBLEM_MEDIA = "CP1552" "error response with several media types";
    /// HTTP does not allow a response body for `HEAD` requests and for the statuses `1XX`, `204`
    /// and `304`. The `content` is ignored.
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
    STATUS_BODY = "CP1553" "response cannot have a body";
    /// The properties of a problem are validated separately. Keywords that combine them, such as
    /// `if`, and patterns for names are not enforced.
    PROBLEM_SCHEMA = "CP1554" "keywords of a problem are not enforced";
    /// A schema lists several problem codes and describes responses of several statuses. It does
    /// not specify which code belongs to which status, so the generated errors have no variant per
    /// code.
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
    VOCABULARY = "CP1555" "problem codes are not assigned to a status";

    /// An operation requires a security scheme that `components.securitySchemes` does not define.
    /// The operation is skipped, since the server could not authenticate its callers.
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
    /// The overlay action in the help assumes a bearer token. If the API expects something else,
    /// edit the action, or pass the credential to the client's `with_credential` method.
    SECURITY_UNKNOWN = "CP1560" "undefined security scheme";
    /// The type of a security scheme is unknown, or a required property is missing. Operations that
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
    SECURITY_SCHEME = "CP1561" "unsupported security scheme";

    /// A rule in `[[pages]]` counts pages or items, but neither the rule nor the document shows the
    /// first number. Some servers count from 0, and others from 1. With the wrong number a pager
    /// loses or repeats items, and the responses do not always reveal that.
    ///
    /// ```toml
    /// [[pages]]
    /// style = "page-number"
    /// parameter = "page"
    /// ```
    ///
    /// Look the number up in the API's documentation. Or request a list without the parameter, with
    /// 0 and with 1: the first number is 1 if that gives the same items as the request without it.
    /// Then add it to the rule, or call `first` on the `PageRule` of a build script:
    ///
    /// ```toml
    /// first = 1
    /// ```
    ///
    /// Without the number, the interface `v4` generates nothing. Earlier ones guess it, and warn.
    ///
    /// A document shows the number by a `default` of 0 or 1, or for pages by `minimum: 1`. There is
    /// also a warning if the rule's `first` differs from that or is below the `minimum`, unless the
    /// rule names the operation in `operation`. `counterpart conform URL --pages counterpart.toml`
    /// finds the number on a running server.
    FIRST_POSITION = "CP1570" "uncertain first page or offset";
    /// A rule in `[[pages]]` has no `items`, so the pager reads the only array at the top of the
    /// response. But an object in the response has another array, or a map could hold the items. If
    /// the server fills that one, the pager delivers an empty list without an error.
    ///
    /// ```yaml
    /// properties:
    ///   log: { properties: { entries: { type: array } } }
    ///   raw: { type: array }
    /// ```
    ///
    /// Name the array in the rule, or call `items` on the `PageRule` of a build script:
    ///
    /// ```toml
    /// items = "/log/entries"
    /// ```
    ///
    /// If the operations of the rule have different arrays, put a rule with `items` and
    /// `operation` before it. `counterpart conform URL --pages counterpart.toml` finds the array on
    /// a running server.
    ///
    /// A pager cannot read a map. If the items are there, name the operation in `except`.
    UNCERTAIN_ITEMS = "CP1571" "uncertain array of items";

    /// `contentEncoding: binary` allows any bytes, but a part is only a file with `format: binary`.
    /// This part is a `String` that is sent as text, so it cannot hold an image.
    ///
    /// ```yaml
    /// file: { type: string, contentEncoding: binary }
    /// ```
    ///
    /// Add the format. The overlay in the help does so for all such properties.
    ///
    /// ```yaml
    /// file: { type: string, contentEncoding: binary, format: binary }
    /// ```
    BINARY_ENCODING = "CP1580" "a part with `contentEncoding: binary` is text";
}
