//! CP11xx: schemas.

crate::code::codes! {
    /// A schema must be an object with keywords or, in OpenAPI 3.1, `true` or `false`.
    ///
    /// ```yaml
    /// properties:
    ///   name: string
    /// ```
    ///
    /// Anything else is treated as an empty schema, which accepts every value. Replace it with a
    /// schema:
    ///
    /// ```yaml
    /// properties:
    ///   name: { type: string }
    /// ```
    NOT_A_SCHEMA = "CP1101" "expected a schema" Plain;
    /// A keyword's value has the wrong type, so the keyword is ignored.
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
    /// For servers, an invalid `readOnly` or `writeOnly` is an error. So is an invalid restriction
    /// of a request, unless `accept` lists the code.
    ///
    /// JSON Schema files are read as OpenAPI schemas, regardless of the draft in `$schema`. The
    /// following syntax from earlier drafts is reported and ignored:
    ///
    /// - An array in `items`, with `additionalItems`. Use `prefixItems` and `items` instead.
    /// - `exclusiveMinimum: true` or `exclusiveMaximum: true` in a file with `$schema`. Specify the
    ///   limit directly instead, as in `exclusiveMinimum: 0`.
    MISTYPED_KEYWORD = "CP1102" "invalid value for a keyword" Acceptable;
    /// The keyword doesn't exist in this version of OpenAPI, so it's ignored. It may be misspelled,
    /// or it may be an OpenAPI 3.1 keyword in a 3.0 document.
    ///
    /// ```yaml
    /// openapi: 3.0.3
    /// components: { schemas: { Kind: { const: cat } } }
    /// ```
    ///
    /// Use an equivalent that your version supports, or switch to OpenAPI 3.1:
    ///
    /// ```yaml
    /// Kind: { type: string, enum: [cat] }
    /// ```
    ///
    /// Extensions, which start with `x-`, aren't reported.
    ///
    /// For servers, another spelling of `readOnly: true` or `writeOnly: true` is an error, such as
    /// `readonly`, `write_only` or `writeOnyl`. So is a keyword in a request that resembles a
    /// restriction, such as `maxlength`, unless `accept` lists the code.
    UNKNOWN_KEYWORD = "CP1103" "unknown keyword in a schema" Acceptable;
    /// The valid types are `string`, `number`, `integer`, `boolean`, `array` and `object`. OpenAPI
    /// 3.1 also allows `null` and lists of types.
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
    ///
    /// For servers, an unknown type in a request is an error unless `accept` lists the code.
    UNKNOWN_TYPE = "CP1104" "unknown `type`" Acceptable;
    /// Counterpart doesn't recognize this format, or it doesn't apply to the schema's type. Values
    /// aren't checked against it.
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
    /// - for strings: `uuid`, `date-time`, `date`, `time`, `duration`, `uri`, `ipv4`, `ipv6`,
    ///   `email`, `idn-email`, `hostname`, `uri-reference`, `iri`, `iri-reference`, `uri-template`,
    ///   `json-pointer`, `relative-json-pointer`, `regex`, `byte`, `base64`, `password`, `binary`
    /// - for integers: `int8`, `int16`, `int32`, `int64`, `uint8`, `uint16`, `uint32`, `uint64`,
    ///   `uint`
    /// - for numbers: `float`, `double`, `int64`, `uint64`
    /// - for both strings and integers: `int-or-string`
    ///
    /// Numbers with a format such as `decimal` are exact, and other numbers are rounded to `f64`.
    /// To keep every digit, or to validate any other format, map the format to a Rust type in
    /// `counterpart.toml`:
    ///
    /// ```toml
    /// [formats]
    /// money = "rust_decimal::Decimal"
    /// ```
    ///
    /// Unsigned formats can also be spelled with a hyphen, as in `u-int8`.
    ///
    /// `regex` accepts ECMA-262 regular expressions with the `u` flag. `idn-hostname` isn't
    /// supported because it needs large Unicode tables.
    ///
    /// An unsupported format doesn't affect the Rust type. A string with `format: int64`, `decimal`
    /// or `base64url` is a `String`, and an integer with `format: int128` is an `i64`.
    UNKNOWN_FORMAT = "CP1105" "`format` is not enforced" Plain;
    /// Only `contentEncoding: base64` is decoded. Strings in other encodings are passed through
    /// unchanged.
    ///
    /// ```yaml
    /// type: string
    /// contentEncoding: base32
    /// ```
    ///
    /// Use `base64`, or decode the string in your handler.
    UNKNOWN_ENCODING = "CP1106" "`contentEncoding` is not decoded" Plain;
    /// The keyword is valid, but Counterpart doesn't support it here. It has no effect on the
    /// generated types or on validation.
    ///
    /// ```yaml
    /// type: object
    /// xml: { name: bundle }
    /// ```
    ///
    /// `xml` only affects XML requests and responses, not JSON. You don't need to do anything
    /// unless another tool relies on the keyword.
    ///
    /// In an XML body, `xml` is reported if part of it is ignored: `nodeType`, any other unknown
    /// property, or a `prefix` without a `namespace`. The rest still applies.
    UNSUPPORTED_KEYWORD = "CP1107" "keyword is not supported here" Plain;
    /// Keywords such as `maxLength` only apply to one type, and have no effect on any other.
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
    INEFFECTIVE_KEYWORD = "CP1108" "keyword has no effect on this type" Plain;
    /// OpenAPI 3.1 replaced `nullable` with the `null` type. Counterpart still honors it as in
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
    NULLABLE = "CP1109" "`nullable` does not exist in OpenAPI 3.1" Plain;
    /// A `pattern` must be a JavaScript (ECMA-262) regular expression. This pattern is invalid, so
    /// it isn't enforced. In a server's requests, this is an error unless `accept` lists the
    /// code.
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
    PATTERN_SYNTAX = "CP1110" "invalid regular expression" Acceptable;
    /// Lookarounds and backreferences can take exponential time, which would let any caller stall
    /// the server. Patterns that use them aren't enforced. The exception is a leading lookahead,
    /// such as `^(?!admin)`. In a server's requests, this is an error unless `accept` lists the
    /// code.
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
    PATTERN_NOT_LINEAR = "CP1111" "regular expression needs backtracking" Acceptable;
    /// Nested repetitions multiply, and the compiled expression exceeds the size limit. The pattern
    /// is not enforced. In a server's requests, this is an error unless `accept` lists the
    /// code.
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
    /// A character class such as `\p{L}` can be repeated about 1,000 times, or about 200 times in a
    /// progenitor-style client.
    PATTERN_TOO_LARGE = "CP1112" "regular expression is too large" Acceptable;
    /// `properties` can't be a reference. Strictly speaking, this declares a property named `$ref`.
    /// Since some tools accept it, Counterpart uses the referenced properties anyway.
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
    PROPERTIES = "CP1113" "reference in place of `properties`" Plain;
    /// Individual schemas can be references, but `components.schemas` itself can't, so the
    /// reference is ignored, unless `paths` is a reference too. Types are still generated for
    /// schemas that operations reference by file. progenitor-style clients also get a useless `Ref`
    /// type.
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
    SCHEMAS_REFERENCE = "CP1114" "`components.schemas` is a reference" Plain;
    /// A schema was expected, but the `$ref` points to a response, request body, parameter or
    /// header. Counterpart uses that component's schema, but progenitor-style clients accept any
    /// JSON value.
    ///
    /// ```yaml
    /// schema: { $ref: '#/components/responses/Started' }
    /// ```
    ///
    /// Refer to the schema directly, or use the reference for the whole response:
    ///
    /// ```yaml
    /// '202': { $ref: '#/components/responses/Started' }
    /// ```
    SCHEMA_HOLDER = "CP1115" "reference to another component in place of a schema" Plain;
    /// In OpenAPI 3.0 and Swagger 2.0, `exclusiveMinimum` and `exclusiveMaximum` only modify the
    /// same schema's `minimum` or `maximum`. On their own, they don't set a limit.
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
    FLAG_WITHOUT_LIMIT = "CP1116" "exclusive limit without a number" Plain;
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
    EMPTY_RANGE = "CP1120" "minimum is greater than maximum" Plain;
    /// The limit is outside the range of the integer's format, so it has no effect.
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
    LIMIT_BEYOND = "CP1121" "limit is outside the range of the format" Plain;
    /// An integer's `multipleOf` must fit in 64 bits. This value doesn't, so it isn't enforced.
    ///
    /// ```yaml
    /// type: integer
    /// multipleOf: 1e30
    /// ```
    MULTIPLE = "CP1122" "`multipleOf` is too large" Plain;
    /// progenitor-style clients represent decimals as `f64`, which only keeps about 15 digits.
    ///
    /// ```yaml
    /// price: { type: number, format: decimal }
    /// ```
    ///
    /// To get the exact `Decimal` type, generate Counterpart's native client.
    ROUNDED_DECIMAL = "CP1123" "decimal is rounded" Plain;
    /// A value must match every schema in an `allOf`, or both a `$ref` and the keywords next to it.
    /// Nothing can match both of these schemas, so any request or response that includes the value
    /// is rejected.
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
    CONFLICT = "CP1130" "schemas contradict each other" Plain;
    /// `additionalProperties: false` only considers the `properties` in the same schema. Inside an
    /// `allOf`, it therefore forbids the other schemas' properties.
    ///
    /// ```yaml
    /// allOf:
    ///   - { properties: { a: { type: string } }, additionalProperties: false }
    ///   - { properties: { b: { type: string } } }
    /// ```
    ///
    /// In OpenAPI 3.1, use `unevaluatedProperties` next to the `allOf` instead:
    ///
    /// ```yaml
    /// allOf:
    ///   - { properties: { a: { type: string } } }
    ///   - { properties: { b: { type: string } } }
    /// unevaluatedProperties: false
    /// ```
    ///
    /// `additionalProperties: false` also forbids a property that's in `required` but not in
    /// `properties`, which makes every object invalid. This is often a typo. Correct the name, or
    /// remove it with the suggested overlay.
    CLOSED_PART = "CP1131" "`additionalProperties: false` forbids a property of another schema"
        Plain;
    /// This `enum` value is ruled out by another keyword in the schema, so generated servers reject
    /// it.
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
    ENUM_IMPOSSIBLE = "CP1132" "impossible value in `enum`" Plain;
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
    ENUM_REPEATED = "CP1133" "duplicate value in `enum`" Plain;
    /// `x-enum-varnames` and `x-enum-descriptions` must have one entry for each `enum` value, in
    /// the same order. Otherwise, they're ignored.
    ///
    /// ```yaml
    /// enum: [1, 2]
    /// x-enum-varnames: [Small]
    /// ```
    ///
    /// Add the missing entries:
    ///
    /// ```yaml
    /// enum: [1, 2]
    /// x-enum-varnames: [Small, Large]
    /// ```
    ENUM_NAMES = "CP1134" "wrong number of names for `enum`" Plain;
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
    DEFAULT = "CP1140" "invalid default value" Plain;
    /// A schema refers to itself through `$ref` or `allOf`, with no property or array in between.
    /// Since it doesn't describe anything, it accepts any JSON value.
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
    CIRCLE = "CP1150" "schema refers only to itself" Plain;
    /// Every value of this schema must contain another one, so no finite request or response can be
    /// valid.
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
    INFINITE = "CP1151" "infinitely recursive schema" Plain;
    /// Inline schemas can be nested up to 100 levels deep. Each component, parameter and body can
    /// contain 2,000 inline schemas and properties, plus half of what remains in a shared pool of
    /// 200,000. The limit for the whole document is 800,000. A schema that's repeated by `allOf` or
    /// a union counts each time. Schemas beyond these limits accept any JSON value. In a server's
    /// requests, this is an error unless `accept` lists the code.
    ///
    /// Move schemas to `components` and refer to them with `$ref`.
    ///
    /// In a progenitor-style client, an inline schema that refines a reference to its own parent
    /// expands until it hits these limits:
    ///
    /// ```yaml
    /// Category:
    ///   properties:
    ///     parent: { allOf: [{ $ref: '#/components/schemas/Category' }, { required: [code] }] }
    /// ```
    ///
    /// To get a single recursive type, make `parent` a component, as the suggested overlay does.
    BOUND = "CP1152" "too many or too deeply nested schemas" Acceptable;
    /// An empty `oneOf` or `anyOf` doesn't accept any value.
    ///
    /// ```yaml
    /// oneOf: []
    /// ```
    ///
    /// Add schemas, or remove the keyword.
    EMPTY_UNION = "CP1160" "empty `oneOf` or `anyOf`" Plain;
    /// A value must match exactly one schema in a `oneOf`. Two of these schemas accept the same
    /// values, which would make all those values invalid. Counterpart treats the two schemas as
    /// one.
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
    IDENTICAL_VARIANTS = "CP1161" "identical schemas in `oneOf`" Plain;
    /// Every schema in the union must have the discriminator property, each with different values.
    /// Otherwise, the decoder tries each schema in turn, which is slower and produces less precise
    /// errors.
    ///
    /// ```yaml
    /// oneOf:
    ///   - { type: object, properties: { kind: { type: string } } }
    ///   - { type: object, properties: { kind: { type: string } } }
    /// discriminator: { propertyName: kind }
    /// ```
    ///
    /// Move the schemas to `components`, so that their names become the discriminator values, or
    /// give the property a constant value:
    ///
    /// ```yaml
    /// oneOf:
    ///   - { type: object, required: [kind], properties: { kind: { const: cat } } }
    ///   - { type: object, required: [kind], properties: { kind: { const: dog } } }
    /// discriminator: { propertyName: kind }
    /// ```
    ///
    /// Without a `mapping`, a schema's value is its name in the root document, or else its key or
    /// its file's name. Schemas in different files can have the same name, and then need a
    /// `mapping`. For a progenitor-style client, so does every schema in a file of its own.
    DISCRIMINATOR = "CP1162" "discriminator cannot be used" Plain;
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
    /// Refer to one of the union's schemas:
    ///
    /// ```yaml
    /// discriminator:
    ///   propertyName: kind
    ///   mapping: { cat: '#/components/schemas/Cat' }
    /// ```
    MAPPING = "CP1163" "invalid discriminator `mapping`" Plain;
    /// A value must match exactly one schema in a `oneOf`, but some values match two of these.
    /// Servers reject those values in requests. Clients accept them in responses, and pick the
    /// schema that covers the most data.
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
    /// You can also distinguish the schemas with a `discriminator`. If a value is allowed to match
    /// several schemas, use `anyOf`.
    OVERLAP = "CP1164" "`oneOf` schemas accept the same values" Plain;
    /// The schema allows a value that its Rust type can't represent, so generated code rejects the
    /// value. This only affects progenitor-style clients.
    ///
    /// ```yaml
    /// type: [string, 'null']
    /// anyOf: [{ minLength: 3 }, { maxLength: 0 }]
    /// ```
    ///
    /// Give the value its own schema:
    ///
    /// ```yaml
    /// anyOf: [{ type: string, minLength: 3 }, { type: string, maxLength: 0 }, { type: 'null' }]
    /// ```
    ///
    /// This also happens if two `oneOf` schemas list the same `enum` value, and another keyword
    /// rules it out in one of them. Remove the value from that schema.
    LOST_VALUE = "CP1165" "Rust type cannot represent a valid value" Plain;
    /// This code is retired, because moving a schema to another file doesn't change its meaning.
    /// You can remove it from `accept`.
    UNMERGED = "CP1166" "schema means something else in another file" Plain;
    /// A `mapping` takes effect next to a union of several schemas, and in a parent schema. An
    /// inline schema only counts as a parent outside `allOf`, and only if each mapped schema has
    /// all of its properties and limits, requires what it requires, and has a value that it allows.
    /// Otherwise, it may be a copy of one child, as tools that dereference a document write. It
    /// becomes a struct, and the other children's properties are dropped.
    ///
    /// ```yaml
    /// schema:
    ///   properties: { kind: { type: string }, lives: { type: integer } } # `Dog` has no `lives`
    ///   discriminator: { propertyName: kind, mapping: { cat: Cat, dog: Dog } }
    /// ```
    ///
    /// Refer to the parent instead:
    ///
    /// ```yaml
    /// schema: { $ref: '#/components/schemas/Pet' }
    /// ```
    UNUSED_MAPPING = "CP1167" "discriminator `mapping` has no effect" Plain;
    /// A parent's children must be listed in the root document or in its `mapping`, or be in the
    /// parent's own file. Any other child isn't a variant of the parent's type, so its values
    /// are rejected or lose their properties.
    ///
    /// ```yaml
    /// # Pet.yaml, which Cat.yaml extends
    /// type: object
    /// discriminator: { propertyName: kind }
    /// ```
    ///
    /// Name each child in a `mapping`:
    ///
    /// ```yaml
    /// discriminator: { propertyName: kind, mapping: { Cat: Cat.yaml } }
    /// ```
    UNLISTED_CHILD = "CP1168" "parent schema's children aren't listed" Plain;
    /// Without `mapping`, a discriminator's values are the schemas' names. If the server uses
    /// others, such as `cash`, a client sends the wrong value and can select the wrong variant.
    ///
    /// ```yaml
    /// discriminator: { propertyName: type }
    /// ```
    ///
    /// List the real values in `mapping`, even if they're the names. The suggested overlay only
    /// guesses them.
    UNMAPPED_VARIANTS = "CP1169" "a discriminator's values are assumed" Plain;

    /// A property that's only declared by a keyword such as `then`, `dependentSchemas` or
    /// `contains` usually gets an optional `Json` field. It gets none, and is dropped, in these
    /// cases:
    ///
    /// - The object has `additionalProperties: false`.
    /// - The property has no fixed name, as in `patternProperties`.
    /// - Only a part of its value is `readOnly` or `writeOnly`.
    /// - It's a part of a multipart body, or a property of an error.
    ///
    /// ```yaml
    /// properties: { by: { enum: [cash, bank] } }
    /// additionalProperties: false
    /// dependentRequired: { by: [iban] }
    /// ```
    ///
    /// Also list the property in the object's own `properties`:
    ///
    /// ```yaml
    /// properties: { by: { enum: [cash, bank] }, iban: { type: string } }
    /// ```
    ///
    /// The suggested overlay declares the property as `{}`, which generates a `Json` field. Replace
    /// `{}` with the property's schema to get a precise type that follows `readOnly` and
    /// `writeOnly`. For properties without fixed names, set `additionalProperties`.
    UNHELD_PROPERTY = "CP1170" "a declared property has no field" Plain;
    /// `readOnly` and `writeOnly` must apply to a whole property. They have no effect in a
    /// condition, or on only some of a union's variants or a tuple's items. A caller could then set
    /// the value, or a response could leak it, so this is an error in crates with a server.
    ///
    /// ```yaml
    /// password:
    ///   anyOf: [{ type: string, writeOnly: true }, { type: integer }]
    /// ```
    ///
    /// Remove the keyword, or add it to the outermost schema:
    ///
    /// ```yaml
    /// password:
    ///   anyOf: [{ type: string }, { type: integer }]
    ///   writeOnly: true
    /// ```
    ///
    /// If a property has both keywords, remove the wrong one.
    UNHELD_DIRECTION = "CP1171" "`readOnly` or `writeOnly` has no effect" Plain;
    /// This code is retired, because `format: int-or-string` generates an enum of both types. You
    /// can remove it from `accept`.
    INT_OR_STRING = "CP1172" "`int-or-string` is only a string" Plain;
    /// OData services such as Microsoft Graph only send `@odata.type` when a value's type differs
    /// from its declared type. If the document requires the property, ordinary responses fail to
    /// decode. This is reported once, and only for tolerant clients.
    ///
    /// ```yaml
    /// required: [id, '@odata.type']
    /// ```
    ///
    /// Remove it from `required`. The suggested overlay does this for every schema.
    ///
    /// ```yaml
    /// required: [id]
    /// ```
    ODATA_TYPE = "CP1173" "responses require `@odata.type`" Plain;
    /// Response types have no fields for `writeOnly` properties, so clients drop their values. This
    /// is reported if a response example includes the property, or if the type would have no fields
    /// left.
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
    /// If the property is a secret, keep `writeOnly` and fix the example or the response.
    /// A response with no fields left probably has another schema, so no overlay is suggested for
    /// it. Properties marked as secret, for example with `format: password`, aren't reported.
    WRITE_ONLY_RESPONSE = "CP1174" "a response has `writeOnly` properties" Plain;
    /// Servers ignore `readOnly` properties in requests, but this one can only be meant as input.
    /// Either a schema that no response uses requires it, or it has `readOnly: false`, which can't
    /// override another schema's `readOnly: true`.
    ///
    /// ```yaml
    /// Id: { type: string, readOnly: true }
    /// NewMember: { required: [clubId], properties: { clubId: { $ref: '#/components/schemas/Id' } } }
    /// ```
    ///
    /// Move `readOnly` from the shared schema to the properties that callers mustn't set:
    ///
    /// ```yaml
    /// Id: { type: string }
    /// Club: { properties: { id: { $ref: '#/components/schemas/Id', readOnly: true } } }
    /// ```
    ///
    /// If callers don't send the property, remove it from `required`. For servers, this is an error
    /// unless `accept` lists the code.
    READ_ONLY_INPUT = "CP1175" "a `readOnly` property is meant as input" Acceptable;
    /// Every property of an object inside a request body is `readOnly`, so handlers get an empty
    /// struct, whatever callers send.
    ///
    /// ```yaml
    /// Pet: { properties: { owner: { $ref: '#/components/schemas/Owner' } } }
    /// Owner: { properties: { id: { type: integer, readOnly: true } } }
    /// ```
    ///
    /// To let callers refer to an owner, give requests a schema with a writable `id`:
    ///
    /// ```yaml
    /// OwnerRef: { required: [id], properties: { id: { type: integer } } }
    /// ```
    ///
    /// If callers don't send the object, make the `owner` property itself `readOnly`.
    EMPTY_REQUEST_OBJECT = "CP1176" "an object in a request has no fields" Plain;
}
