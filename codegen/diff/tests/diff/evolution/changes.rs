//! One edit of the document each, and the sentences that report it.

use std::fmt::Write;

use counterpart_diff::evolution::Versioned;

use super::{BASE, Edit, contract, edit};

/// A name for the edits, and the edits.
type Row = (&'static str, &'static [Edit]);

/// Edits after which the document means the same.
const SAME: &[Row] = &[
    (
        "codes listed in another order",
        &[
            (
                "      frozen: { status: 400, title: Frozen, means: The property never changes. }\n",
                "",
            ),
            (
                "    codes:\n",
                "    codes:\n      frozen: { status: 400, title: Frozen, means: The property never changes. }\n",
            ),
        ],
    ),
    (
        "properties in another order",
        &[(
            "required: [type, title, status, detail, code]",
            "required: [code, title, status, type, detail]",
        )],
    ),
    ("values in another order", &[("enum: [open, paid, sent]", "enum: [sent, open, paid]")]),
    (
        "variants in another order",
        &[(
            "[{ $ref: '#/components/schemas/Card' }, { $ref: '#/components/schemas/Cash' }]",
            "[{ $ref: '#/components/schemas/Cash' }, { $ref: '#/components/schemas/Card' }]",
        )],
    ),
    (
        "schema moved to a component",
        &[
            (
                "name: { type: string, maxLength: 60 }",
                "name: { $ref: '#/components/schemas/Name' }",
            ),
            ("  schemas:\n", "  schemas:\n    Name: { type: string, maxLength: 60 }\n"),
        ],
    ),
    (
        "component moved in place",
        &[(
            "state: { $ref: '#/components/schemas/State' }",
            "state: { type: string, enum: [open, paid, sent] }",
        )],
    ),
    (
        "component renamed",
        &[
            (
                "state: { $ref: '#/components/schemas/State' }",
                "state: { $ref: '#/components/schemas/Phase' }",
            ),
            ("    State: {", "    Phase: {"),
        ],
    ),
    (
        "security scheme renamed",
        &[
            ("security: [{ bearer: [] }]", "security: [{ token: [] }]"),
            ("securitySchemes: { bearer:", "securitySchemes: { token:"),
        ],
    ),
    ("servers", &[("tags: [{ name: orders }", "servers: [{ url: /v2 }]\ntags: [{ name: orders }")]),
    (
        "deprecation",
        &[("operationId: AddPerson", "operationId: AddPerson\n      deprecated: true")],
    ),
    ("header in another case", &[("{ Location: {", "{ location: {")]),
    (
        "texts for people",
        &[
            ("description: The order.", "description: One order."),
            ("means: It is sold.", "means: Too late."),
        ],
    ),
];

/// Edits that make a difference.
const DIFFERENT: &[Row] = &[
    (
        "operation added",
        &[(
            "  /people:\n",
            "  /ping:\n    get: { operationId: Ping, tags: [people], responses: { '204': { description: Up. } } }\n  /people:\n",
        )],
    ),
    (
        "request added for a schema with a `readOnly` property",
        &[(
            "  /people:\n",
            "  /people/import:\n    put:\n      operationId: Import\n      tags: [people]\n      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Person' } } } }\n      responses: { '204': { description: Done. } }\n      x-counterpart: { problems: [invalid] }\n  /people:\n",
        )],
    ),
    ("operation renamed", &[("operationId: AddPerson", "operationId: CreatePerson")]),
    (
        "operation in another tag",
        &[(
            "      operationId: GetOrder\n      tags: [orders]",
            "      operationId: GetOrder\n      tags: [people]",
        )],
    ),
    ("path and method", &[("  /people:\n    post:", "  /persons:\n    put:")]),
    ("security", &[("scheme: bearer }", "scheme: basic }")]),
    (
        "parameter added",
        &[(
            "        - { name: limit,",
            "        - { name: page, in: query, required: true, schema: { type: integer } }\n        - { name: limit,",
        )],
    ),
    (
        "parameter's limit and default",
        &[("maximum: 200, default: 50", "maximum: 100, default: 20")],
    ),
    (
        "parameter's type",
        &[(
            "properties: { colour: { type: string } }",
            "properties: { colour: { type: boolean } }",
        )],
    ),
    (
        "header removed",
        &[("          headers: { Location: { required: true, schema: { type: string } } }\n", "")],
    ),
    (
        "response added",
        &[(
            "        '204': { description: It was changed. }",
            "        '202': { description: Later. }\n        '204': { description: It was changed. }",
        )],
    ),
    (
        "media type",
        &[(
            "            schema:\n              type: object\n              required: [name]",
            "            schema:\n              type: object\n              required: [name, address]",
        )],
    ),
    (
        "property of an inline schema",
        &[(
            "address: { type: object, properties: { street: { type: string, minLength: 1 } } }",
            "address: { type: object, properties: { street: { type: string, minLength: 2 }, city: { type: string } } }",
        )],
    ),
    (
        "property of a component",
        &[(
            "note: { type: string, maxLength: 60, pattern: '^a' }",
            "note: { type: string, maxLength: 40, pattern: '^b' }",
        )],
    ),
    (
        "items",
        &[(
            "maxItems: 10, items: { type: object, required: [count]",
            "maxItems: 12, items: { type: object",
        )],
    ),
    ("value added and removed", &[("enum: [open, paid, sent]", "enum: [open, paid, lost]")]),
    ("values limited", &[("coins: { type: integer }", "coins: { type: integer, enum: [1, 2] }")]),
    (
        "type of a component",
        &[("State: { type: string, enum: [open, paid, sent] }", "State: { type: integer }")],
    ),
    (
        "variant added",
        &[(
            "{ $ref: '#/components/schemas/Cash' }]",
            "{ $ref: '#/components/schemas/Cash' }, { type: string }]",
        )],
    ),
    (
        "variant changed",
        &[(
            "additionalProperties: false, required: [number], properties: { number: { type: string } }",
            "additionalProperties: false, properties: { number: { type: string } }",
        )],
    ),
    (
        "map",
        &[(
            "labels: { type: object, additionalProperties: { type: string } }",
            "labels: { type: object, additionalProperties: { type: integer } }",
        )],
    ),
    (
        "another component",
        &[(
            "payment: { $ref: '#/components/schemas/Payment' }",
            "payment: { $ref: '#/components/schemas/Cash' }",
        )],
    ),
    ("condition added", &[("    Card: {", "    Card: { not: { required: [pin] },")]),
    (
        "code added",
        &[(
            "problems: [invalid, bad_id, bad_limit]",
            "problems: [invalid, bad_id, bad_limit, sold]",
        )],
    ),
    (
        "property of a problem",
        &[("buyer: { schema: { type: string }", "buyer: { schema: { type: integer }")],
    ),
    ("response to a fault", &[("limit: bad_limit }", "limit: invalid }")]),
    (
        "response to a fault added",
        &[("    panic: internal\n", "    panic: internal\n    not-provisioned: internal\n")],
    ),
    (
        "rejected properties in another order",
        &[(
            "[{ member: slug, problem: frozen }, { member: owner, problem: sold }]",
            "[{ member: owner, problem: sold }, { member: slug, problem: frozen }]",
        )],
    ),
    ("phases in another order", &[("reject, shape, constraint]", "shape, reject, constraint]")]),
    (
        "parameters in another order",
        &[
            (
                "    parameters: [{ name: id, in: path, required: true, schema: { type: integer } }]\n",
                "",
            ),
            (
                "        - { name: filter, in:",
                "        - { name: id, in: path, required: true, schema: { type: integer } }\n        - { name: filter, in:",
            ),
            (
                "      tags: [orders]\n      requestBody",
                "      tags: [orders]\n      parameters: [{ name: id, in: path, required: true, schema: { type: integer } }]\n      requestBody",
            ),
        ],
    ),
];

#[test]
fn edits_without_a_meaning_are_no_changes() {
    let base = contract(BASE);
    for (name, edits) in SAME {
        let changes: Vec<String> =
            edit(edits).changes_since(&base).iter().map(ToString::to_string).collect();
        assert_eq!(changes, Vec::<String>::new(), "{name}");
    }
}

#[test]
fn changes_are_reported_in_the_words_of_the_document() {
    let base = contract(BASE);
    let mut text = String::new();
    for (name, edits) in DIFFERENT {
        let changes = edit(edits).changes_since(&base);
        assert!(!changes.is_empty(), "{name}: no change was found");
        let _ = writeln!(text, "{name}");
        for change in changes {
            let _ = writeln!(text, "  {change}");
        }
    }
    insta::assert_snapshot!(text);
}

#[test]
fn pass_through_is_part_of_the_meaning() {
    let version = |policy: &str| {
        contract(&format!(
            "openapi: 3.1.0
info: {{ title: Files, version: 1.0.0 }}
paths:
  /files/{{path}}:
    get:
      operationId: GetFile
      parameters: [{{ name: path, in: path, required: true, schema: {{ type: string }} }}]
      responses: {{ '200': {{ description: The file. }} }}
      x-counterpart: {{ {policy} }}"
        ))
    };
    let [plain, own, any] =
        ["", "pass-through: { rest: path }", "pass-through: { rest: path, methods: any }"]
            .map(version);
    let changes = [own.changes_since(&plain), any.changes_since(&own)];
    insta::assert_snapshot!(
        changes.iter().flatten().map(ToString::to_string).collect::<Vec<_>>().join("\n")
    );
}
