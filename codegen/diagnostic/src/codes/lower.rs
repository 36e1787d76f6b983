//! CP11xx: schemas.

crate::code::codes! {
    /// A schema must be an object with keywords or, in OpenAPI 3.1, `true` or `false`.
    ///
    /// ```yaml
    /// properties:
    ///   name: string
    /// ```
    ///
    /// The value is read as a schema without restrictions, which accepts everything. Write a
    /// schema:
    ///
    /// ```yaml
    /// properties:
    ///   name: { type: string }
    /// ```
    NOT_A_SCHEMA = "CP1101" "expected a schema";
    /// The value of a keyword has the wrong type, so the keyword is ignored.
    ///
    /// ```yaml
    /// type: string
    /// maxLength: "63"
    /// ```
    ///
    /// Correct the value:
    ///
    /// ```yaml
    /// type: string
    /// maxLength: 63
    /// ```
    ///
    /// `exclusiveMinimum` and `exclusiveMaximum` are booleans in OpenAPI 3.0 and numbers in OpenAPI
    /// 3.1.
    ///
    /// A file of JSON Schema is read as a schema of OpenAPI, whatever draft its `$schema` names.
    /// These forms of earlier drafts are reported and ignored:
    ///
    /// - For a list in `items`, with `additionalItems`, write `prefixItems`, with `items`.
    /// - For `exclusiveMinimum: true` or `exclusiveMaximum: true`, in a file with `$schema`, write
    ///   the limit itself, as in `exclusiveMinimum: 0`.
    MISTYPED_KEYWORD = "CP1102" "invalid value for a keyword";
    /// This version of OpenAPI does not have the keyword, so it is ignored. It may be misspelt, or
    /// a keyword of OpenAPI 3.1 in a document of version 3.0.
    ///
    /// ```yaml
    /// openapi: 3.0.3
    /// components: { schemas: { Kind: { const: cat } } }
    /// ```
    ///
    /// Use what this version offers, or switch to OpenAPI 3.1:
    ///
    /// ```yaml
    /// Kind: { type: string, enum: [cat] }
    /// ```
    ///
    /// Names of extensions begin with `x-` and are not reported.
    UNKNOWN_KEYWORD = "CP1103" "unknown keyword in a schema";
    /// The types are `string`, `number`, `integer`, `boolean`, `array` and `object`. OpenAPI 3.1
    /// also has `null`, and lists of types.
    ///
    /// ```yaml
    /// type: date
    /// ```
    ///
    /// Dates are strings with a format:
    ///
    /// ```yaml
    /// type: string
    /// format: date
    /// ```
    UNKNOWN_TYPE = "CP1104" "unknown `type`";
    /// Counterpart does not know this format, or the format does not apply to the type of the
    /// schema. All values are accepted.
    ///
    /// ```yaml
    /// type: string
    /// format: phone-number
    /// ```
    ///
    /// Restrict the value with a `pattern`, which is enforced:
    ///
    /// ```yaml
    /// type: string
    /// pattern: '^\+[0-9]{5,15}$'
    /// ```
    ///
    /// Supported formats:
    ///
    /// - of strings: `uuid`, `date-time`, `date`, `time`, `duration`, `uri`, `ipv4`, `ipv6`,
    ///   `email`, `idn-email`, `hostname`, `uri-reference`, `iri`, `iri-reference`, `uri-template`,
    ///   `json-pointer`, `relative-json-pointer`, `regex`, `byte`, `base64`, `password`, `binary`
    /// - of integers: `int8`, `int16`, `int32`, `int64`, `uint8`, `uint16`, `uint32`, `uint64`,
    ///   `uint`
    /// - of numbers: `float`, `double`
    ///
    /// Numbers with a format such as `decimal` are exact. Those with another one are rounded to
    /// `f64`. To keep all digits, or to check any other format, choose a Rust type for it in
    /// `counterpart.toml`:
    ///
    /// ```toml
    /// [formats]
    /// money = "rust_decimal::Decimal"
    /// ```
    ///
    /// Unsigned formats can also have a hyphen, such as `u-int8`.
    ///
    /// `regex` accepts regular expressions of ECMA-262 with the flag `u`. `idn-hostname` is not
    /// supported because it needs large Unicode tables.
    ///
    /// The values have the plain type, so a string with `format: int64`, `decimal` or `base64url`
    /// is a `String`, and an integer with `format: int128` is an `i64`.
    UNKNOWN_FORMAT = "CP1105" "`format` is not enforced";
    /// Only `contentEncoding: base64` is decoded. Strings in other encodings are passed on as they
    /// are.
    ///
    /// ```yaml
    /// type: string
    /// contentEncoding: base32
    /// ```
    ///
    /// Use `base64`, or decode the string in your handler.
    UNKNOWN_ENCODING = "CP1106" "`contentEncoding` is not decoded";
    /// The keyword is valid, but Counterpart does not support it here. It influences neither the
    /// generated types nor the validation.
    ///
    /// ```yaml
    /// type: object
    /// xml: { name: bundle }
    /// ```
    ///
    /// `xml` only has an effect on schemas of XML requests and responses, not on those of JSON.
    /// Nothing needs to be done if no other tool relies on the keyword.
    ///
    /// For an XML body, `xml` is reported if a part of it is ignored: `nodeType`, another unknown
    /// property, or a `prefix` without a `namespace`. Its other properties still apply.
    UNSUPPORTED_KEYWORD = "CP1107" "keyword is not supported here";
    /// Keywords such as `maxLength` only restrict values of one type. For schemas of another type,
    /// they have no effect.
    ///
    /// ```yaml
    /// type: integer
    /// maxLength: 5
    /// ```
    ///
    /// Use the keyword for this type, or correct the `type`:
    ///
    /// ```yaml
    /// type: integer
    /// maximum: 99999
    /// ```
    INEFFECTIVE_KEYWORD = "CP1108" "keyword has no effect on this type";
    /// OpenAPI 3.1 replaced `nullable` with the type `null`. Counterpart still reads it as in
    /// OpenAPI 3.0, but other tools ignore it.
    ///
    /// ```yaml
    /// openapi: 3.1.0
    /// components: { schemas: { Name: { type: string, nullable: true } } }
    /// ```
    ///
    /// Add `null` to the types:
    ///
    /// ```yaml
    /// Name: { type: [string, 'null'] }
    /// ```
    NULLABLE = "CP1109" "`nullable` does not exist in OpenAPI 3.1";
    /// A `pattern` must be a regular expression as in JavaScript (ECMA-262). This one is invalid
    /// and not enforced.
    ///
    /// ```yaml
    /// type: string
    /// pattern: '([a-'
    /// ```
    ///
    /// Correct the expression:
    ///
    /// ```yaml
    /// type: string
    /// pattern: '([a-z])'
    /// ```
    PATTERN_SYNTAX = "CP1110" "invalid regular expression";
    /// Look-around and back-references can take exponential time, which lets any caller block the
    /// server. Patterns that use them are not enforced. The exception is a look-ahead at the
    /// beginning, such as `^(?!admin)`.
    ///
    /// ```yaml
    /// type: string
    /// pattern: '^[a-z]+(?<!admin)$'
    /// ```
    ///
    /// Exclude values with `not` instead:
    ///
    /// ```yaml
    /// type: string
    /// pattern: '^[a-z]+$'
    /// not: { pattern: 'admin$' }
    /// ```
    PATTERN_NOT_LINEAR = "CP1111" "regular expression needs backtracking";
    /// Nested repetitions multiply, and the compiled expression exceeds the size limit. The pattern
    /// is not enforced.
    ///
    /// ```yaml
    /// type: string
    /// pattern: '^((a{1000}){1000}){1000}$'
    /// ```
    ///
    /// Limit the length of the string instead:
    ///
    /// ```yaml
    /// type: string
    /// pattern: '^a+$'
    /// maxLength: 100000
    /// ```
    ///
    /// A class such as `\p{L}` can be repeated about 200 times, and with the interface `v3` about
    /// 1,000 times.
    PATTERN_TOO_LARGE = "CP1112" "regular expression is too large";
    /// `properties` cannot be a reference. Strictly read, this would be a property that is named
    /// `$ref`. Since some tools accept it, Counterpart uses the properties that the reference
    /// names.
    ///
    /// ```yaml
    /// type: object
    /// properties: { $ref: 'common.yaml#/properties' }
    /// ```
    ///
    /// Refer to a schema with these properties:
    ///
    /// ```yaml
    /// type: object
    /// allOf: [{ $ref: common.yaml }]
    /// ```
    PROPERTIES = "CP1113" "reference in place of `properties`";
    /// `components.schemas` cannot be a reference; only each schema in it can. The reference is
    /// ignored. Schemas that operations refer to by their file still get types. Interfaces before
    /// `v3` also have a useless type `Ref`.
    ///
    /// ```yaml
    /// components:
    ///   schemas: { $ref: index.yaml }
    /// ```
    ///
    /// Copy the entries of that file into the document:
    ///
    /// ```yaml
    /// components:
    ///   schemas:
    ///     Pet: { $ref: pet.yaml }
    /// ```
    SCHEMAS_REFERENCE = "CP1114" "`components.schemas` is a reference";
    /// A `$ref` in place of a schema leads to a response, a request body, a parameter or a header.
    /// The interface `v4` uses the schema in it. Earlier ones accept any JSON value.
    ///
    /// ```yaml
    /// schema: { $ref: '#/components/responses/Started' }
    /// ```
    ///
    /// Refer to the schema, or put the reference in place of the whole response:
    ///
    /// ```yaml
    /// '202': { $ref: '#/components/responses/Started' }
    /// ```
    SCHEMA_HOLDER = "CP1115" "reference to another component in place of a schema";
    /// In OpenAPI 3.0 and Swagger 2.0, `exclusiveMinimum` and `exclusiveMaximum` only exclude the
    /// number in `minimum` or `maximum` of the same schema. Without it, there is no limit.
    ///
    /// ```yaml
    /// type: number
    /// exclusiveMinimum: true
    /// ```
    ///
    /// Add the number:
    ///
    /// ```yaml
    /// type: number
    /// minimum: 0
    /// exclusiveMinimum: true
    /// ```
    FLAG_WITHOUT_LIMIT = "CP1116" "exclusive limit without a number";
    /// A minimum is greater than the maximum, so no value is valid.
    ///
    /// ```yaml
    /// type: integer
    /// minimum: 10
    /// maximum: 1
    /// ```
    ///
    /// Correct one of the limits:
    ///
    /// ```yaml
    /// type: integer
    /// minimum: 1
    /// maximum: 10
    /// ```
    EMPTY_RANGE = "CP1120" "minimum is greater than maximum";
    /// The format of an integer restricts it to a range, and this limit is outside of the range. It
    /// has no effect.
    ///
    /// ```yaml
    /// type: integer
    /// format: int32
    /// maximum: 4294967295
    /// ```
    ///
    /// Correct the limit, or use a larger format:
    ///
    /// ```yaml
    /// type: integer
    /// format: int64
    /// maximum: 4294967295
    /// ```
    LIMIT_BEYOND = "CP1121" "limit is outside the range of the format";
    /// `multipleOf` of an integer must fit into 64 bits. This one is not enforced.
    ///
    /// ```yaml
    /// type: integer
    /// multipleOf: 1e30
    /// ```
    MULTIPLE = "CP1122" "`multipleOf` is too large";
    /// Before the interface `v4`, a decimal number is an `f64`, which keeps about 15 digits.
    ///
    /// ```yaml
    /// price: { type: number, format: decimal }
    /// ```
    ///
    /// Set `interface = "v4"` in `counterpart.toml`, which gives it the exact type `Decimal`. Or
    /// choose a type of yours there:
    ///
    /// ```toml
    /// [formats]
    /// decimal = "rust_decimal::Decimal"
    /// ```
    ROUNDED_DECIMAL = "CP1123" "decimal is rounded";
    /// Schemas in `allOf`, or next to `$ref`, must all be satisfied. No value satisfies these two,
    /// so every request or response with such a value is rejected.
    ///
    /// ```yaml
    /// allOf:
    ///   - type: string
    ///   - type: integer
    /// ```
    ///
    /// If a value may be one or the other, use `anyOf`:
    ///
    /// ```yaml
    /// anyOf:
    ///   - type: string
    ///   - type: integer
    /// ```
    CONFLICT = "CP1130" "schemas contradict each other";
    /// `additionalProperties: false` only knows the `properties` next to it. Inside `allOf`, it
    /// therefore forbids the properties of all other schemas in the list.
    ///
    /// ```yaml
    /// allOf:
    ///   - { properties: { a: { type: string } }, additionalProperties: false }
    ///   - { properties: { b: { type: string } } }
    /// ```
    ///
    /// In OpenAPI 3.1, forbid further properties with `unevaluatedProperties` next to `allOf`:
    ///
    /// ```yaml
    /// allOf:
    ///   - { properties: { a: { type: string } } }
    ///   - { properties: { b: { type: string } } }
    /// unevaluatedProperties: false
    /// ```
    ///
    /// It also forbids a name in `required` that `properties` lacks, which is often misspelt. No
    /// object is valid then. Correct the name, or remove it with the overlay in the help.
    CLOSED_PART = "CP1131" "`additionalProperties: false` forbids a property of another schema";
    /// Another keyword of the schema excludes this value of `enum`. Generated servers reject it.
    ///
    /// ```yaml
    /// type: string
    /// enum: [small, large, 3]
    /// ```
    ///
    /// Correct the value, or the other keyword:
    ///
    /// ```yaml
    /// type: string
    /// enum: [small, large, '3']
    /// ```
    ///
    /// In YAML, `NO`, `on` and `2020-01-01` are strings, even without quotes. Numbers, `true` and
    /// `false` are not, so quote them in an `enum` of strings.
    ENUM_IMPOSSIBLE = "CP1132" "impossible value in `enum`";
    /// `enum` contains a value twice. The numbers `1` and `1.0` are the same value.
    ///
    /// ```yaml
    /// enum: [small, large, small]
    /// ```
    ///
    /// Remove one of them:
    ///
    /// ```yaml
    /// enum: [small, large]
    /// ```
    ENUM_REPEATED = "CP1133" "duplicate value in `enum`";
    /// `x-enum-varnames` and `x-enum-descriptions` must contain one text per value of `enum`, in
    /// the same order. The texts are ignored.
    ///
    /// ```yaml
    /// enum: [1, 2]
    /// x-enum-varnames: [Small]
    /// ```
    ///
    /// Add the missing texts:
    ///
    /// ```yaml
    /// enum: [1, 2]
    /// x-enum-varnames: [Small, Large]
    /// ```
    ENUM_NAMES = "CP1134" "wrong number of names for `enum`";
    /// The default value does not satisfy its own schema. It is ignored: the property is optional
    /// and has no default.
    ///
    /// ```yaml
    /// type: integer
    /// default: many
    /// ```
    ///
    /// Correct the default, or the schema:
    ///
    /// ```yaml
    /// type: integer
    /// default: 10
    /// ```
    DEFAULT = "CP1140" "invalid default value";
    /// A schema refers to itself through `$ref` or `allOf`, with no property or array in between.
    /// It describes no value and is read as any JSON value.
    ///
    /// ```yaml
    /// A: { allOf: [{ $ref: '#/components/schemas/B' }] }
    /// B: { allOf: [{ $ref: '#/components/schemas/A' }] }
    /// ```
    ///
    /// Remove one of the references, or move it into a property:
    ///
    /// ```yaml
    /// A: { type: object, properties: { next: { $ref: '#/components/schemas/A' } } }
    /// ```
    CIRCLE = "CP1150" "schema refers only to itself";
    /// Each value would have to contain another value of the same schema, without end. No request
    /// or response can do that.
    ///
    /// ```yaml
    /// Node:
    ///   type: object
    ///   required: [next]
    ///   properties: { next: { $ref: '#/components/schemas/Node' } }
    /// ```
    ///
    /// Make the property optional, or allow `null`:
    ///
    /// ```yaml
    /// Node:
    ///   type: object
    ///   properties: { next: { $ref: '#/components/schemas/Node' } }
    /// ```
    INFINITE = "CP1151" "infinitely recursive schema";
    /// Inline schemas can be nested up to 100 levels deep. Each component, parameter and body can
    /// have 2,000 inline schemas and properties, and half of what the others have left of a further
    /// 200,000. A document can have 800,000. Schemas that are repeated by `allOf` or a union count
    /// each time. Beyond these limits, any JSON value is accepted.
    ///
    /// Move schemas to `components` and refer to them with `$ref`.
    ///
    /// An inline schema that refines a reference to its own parent expands until it hits these
    /// limits:
    ///
    /// ```yaml
    /// Category:
    ///   properties:
    ///     parent: { allOf: [{ $ref: '#/components/schemas/Category' }, { required: [code] }] }
    /// ```
    ///
    /// Make `parent` a component to get one recursive type; the overlay in the help does that.
    BOUND = "CP1152" "too many or too deeply nested schemas";
    /// A `oneOf` or `anyOf` without schemas accepts no value.
    ///
    /// ```yaml
    /// oneOf: []
    /// ```
    ///
    /// Add schemas, or remove the keyword.
    EMPTY_UNION = "CP1160" "empty `oneOf` or `anyOf`";
    /// A value must satisfy exactly one schema of `oneOf`. Two schemas accept the same values, so
    /// none of these values would be valid. Counterpart treats the two as one.
    ///
    /// ```yaml
    /// oneOf:
    ///   - { type: array, description: Names. }
    ///   - { type: array, description: Ids. }
    /// ```
    ///
    /// Remove one of them, or describe the difference:
    ///
    /// ```yaml
    /// oneOf:
    ///   - { type: array, items: { type: string } }
    ///   - { type: array, items: { type: integer } }
    /// ```
    IDENTICAL_VARIANTS = "CP1161" "identical schemas in `oneOf`";
    /// The discriminator must be a property of each schema in the union, with different values in
    /// each. Otherwise, decoding tries one schema after the other, which is slower and gives less
    /// precise errors.
    ///
    /// ```yaml
    /// oneOf:
    ///   - { type: object, properties: { kind: { type: string } } }
    ///   - { type: object, properties: { kind: { type: string } } }
    /// discriminator: { propertyName: kind }
    /// ```
    ///
    /// Move the schemas to `components`, whose names are then the values, or give the property a
    /// constant value:
    ///
    /// ```yaml
    /// oneOf:
    ///   - { type: object, required: [kind], properties: { kind: { const: cat } } }
    ///   - { type: object, required: [kind], properties: { kind: { const: dog } } }
    /// discriminator: { propertyName: kind }
    /// ```
    DISCRIMINATOR = "CP1162" "discriminator cannot be used";
    /// `mapping` names a schema that is not part of the union, or a value that the schema itself
    /// excludes.
    ///
    /// ```yaml
    /// oneOf: [{ $ref: '#/components/schemas/Cat' }, { $ref: '#/components/schemas/Dog' }]
    /// discriminator:
    ///   propertyName: kind
    ///   mapping: { cat: '#/components/schemas/Horse' }
    /// ```
    ///
    /// Name a schema of the union:
    ///
    /// ```yaml
    /// discriminator:
    ///   propertyName: kind
    ///   mapping: { cat: '#/components/schemas/Cat' }
    /// ```
    MAPPING = "CP1163" "invalid `mapping` of a discriminator";
    /// A value must satisfy exactly one schema of `oneOf`, but some values satisfy two of these.
    /// They are rejected in requests. Clients accept them in responses, and use the schema that
    /// declares most of the value.
    ///
    /// ```yaml
    /// oneOf:
    ///   - { type: object, required: [error], properties: { error: { type: string } } }
    ///   - { type: object, properties: { size: { type: integer } } }
    /// ```
    ///
    /// The second schema has no required property, so it also accepts `{"error":"a"}`. Require one:
    ///
    /// ```yaml
    /// oneOf:
    ///   - { type: object, required: [error], properties: { error: { type: string } } }
    ///   - { type: object, required: [size], properties: { size: { type: integer } } }
    /// ```
    ///
    /// A `discriminator` tells schemas apart, too. If a value may satisfy several schemas, use
    /// `anyOf`.
    OVERLAP = "CP1164" "schemas of `oneOf` accept the same values";
    /// The schema allows a value that its Rust type cannot hold, so generated code rejects it.
    /// Correcting the type would break programs, so the interfaces before `v3` keep it.
    ///
    /// ```yaml
    /// type: [string, 'null']
    /// anyOf: [{ minLength: 3 }, { maxLength: 0 }]
    /// ```
    ///
    /// Set `interface = "v4"` in `counterpart.toml`, or give the value a schema of its own:
    ///
    /// ```yaml
    /// anyOf: [{ type: string, minLength: 3 }, { type: string, maxLength: 0 }, { type: 'null' }]
    /// ```
    ///
    /// The same happens to a value that two schemas of a `oneOf` list in `enum`, if another keyword
    /// excludes it from one of them. Remove it there.
    LOST_VALUE = "CP1165" "the Rust type lacks a valid value";

    /// The fields of a type come from `properties` and `required`, also through `$ref`, `allOf`
    /// and the variants of a union. Keywords such as `then`, `else`, `dependentSchemas` and
    /// `contains` are only checked. A property that only they declare has no field, so a received
    /// value is dropped, and none can be sent.
    ///
    /// ```yaml
    /// properties: { by: { enum: [cash, bank] } }
    /// if: { properties: { by: { const: bank } } }
    /// then: { required: [iban], properties: { iban: { type: string } } }
    /// ```
    ///
    /// Also list the property in the object's own `properties`. The condition is still checked.
    ///
    /// ```yaml
    /// properties: { by: { enum: [cash, bank] }, iban: { type: string } }
    /// ```
    ///
    /// The overlay in the help lists it as `{}`, which allows the same values as before, and gives
    /// a field of the type `Json`. Replace `{}` with a schema to get a more precise type. For
    /// properties without a name, as those of `patternProperties`, set `additionalProperties`.
    /// Next to `unevaluatedProperties` or `additionalProperties: false`, both changes exempt the
    /// properties from that keyword.
    ///
    /// A multipart body also lacks the parts that only the variants of a union declare. There, the
    /// overlay lists each part with its declared schema.
    UNHELD_PROPERTY = "CP1170" "a declared property has no field";
    /// `readOnly` and `writeOnly` take effect in the schema of a property, also through `$ref` and
    /// `allOf`. They have none in a variant of a union, in a condition, or in the schema of items.
    /// Responses then have a `writeOnly` property, so a handler can send a secret back, and
    /// requests need a required `readOnly` one.
    ///
    /// ```yaml
    /// password:
    ///   anyOf: [{ type: string, writeOnly: true }, { type: 'null' }]
    /// ```
    ///
    /// pydantic writes this for `Optional[SecretStr]`. Add the keyword to the outermost schema:
    ///
    /// ```yaml
    /// password:
    ///   anyOf: [{ type: string }, { type: 'null' }]
    ///   writeOnly: true
    /// ```
    ///
    /// If a property has both keywords, neither takes effect. Remove the wrong one.
    UNHELD_DIRECTION = "CP1171" "`readOnly` or `writeOnly` has no effect";
    /// Kubernetes describes a value that is an integer or a string as a string with a format. Its
    /// type is `String`, so `"targetPort": 6443` can be neither read nor sent.
    ///
    /// ```yaml
    /// IntOrString: { type: string, format: int-or-string }
    /// ```
    ///
    /// Allow both types, which gives an enum. OpenAPI 3.0 needs `anyOf` for that.
    ///
    /// ```yaml
    /// IntOrString: { type: [integer, string] }
    /// ```
    INT_OR_STRING = "CP1172" "`int-or-string` is only a string";
    /// An OData service such as Microsoft Graph sends `@odata.type` only where the type of a value
    /// differs from the declared one. If the document requires it, ordinary responses fail. This is
    /// reported once, for a tolerant client.
    ///
    /// ```yaml
    /// required: [id, '@odata.type']
    /// ```
    ///
    /// Remove it from `required`. The overlay in the help does so in all schemas.
    ///
    /// ```yaml
    /// required: [id]
    /// ```
    ODATA_TYPE = "CP1173" "responses require `@odata.type`";
    /// A `writeOnly` property has no field in responses, so a client drops its value. This is
    /// reported if an example of a response has the property, or if no field remains.
    ///
    /// ```yaml
    /// schema: { properties: { name: { type: string, writeOnly: true } } }
    /// example: { name: kiln }
    /// ```
    ///
    /// If the service sends the property, remove `writeOnly`:
    ///
    /// ```yaml
    /// schema: { properties: { name: { type: string } } }
    /// ```
    ///
    /// If it is a secret, keep `writeOnly`, and correct the example or the response. A property
    /// that is marked as one, as with `format: password`, is not reported.
    WRITE_ONLY_RESPONSE = "CP1174" "a response has `writeOnly` properties";
}
