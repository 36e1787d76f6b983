//! Changes of an OpenAPI contract, and how the compiler or `generate` must report each one on both
//! sides.

use counterpart_test_support::drift::Expected::{
    Code, Listed, NoMention, Nothing, Unaffected, Version, VersionOf,
};
use counterpart_test_support::drift::Row;

pub(crate) const ROWS: &[Row] = &[
    Row {
        name: "operation added",
        edits: &[(
            "  /keys:\n",
            "  /keys/{id}:\n    get:\n      operationId: GetKey\n      tags: [keys]\n      parameters: [{ name: id, in: path, required: true, schema: { type: string } }]\n      responses: { '204': { description: It is there. } }\n      x-counterpart: { problems: [invalid_request] }\n  /keys:\n",
        )],
        server: &[
            Listed("GetKey: there's a path parameter, but no 404 response"),
            Code("E0046", "get_key", "impl Keys for Vault"),
            Version,
        ],
        client: &[Nothing],
    },
    Row {
        name: "guarded operation renamed",
        edits: &[("operationId: CountKeys", "operationId: SumKeys")],
        server: &[
            Code("E0407", "count_keys", "fn count_keys"),
            Code("E0046", "sum_keys", "impl Keys for Vault"),
            Code("E0425", "COUNT_KEYS", "fn guard"),
        ],
        client: &[Code("E0599", "count_keys", "fn count")],
    },
    Row {
        name: "guarded tag renamed",
        edits: &[("name: keys", "name: locks"), ("tags: [keys]", "tags: [locks]")],
        server: &[
            Listed("check guards that select operations by tag"),
            Code("E0405", "Keys", "impl Keys for Vault"),
            Code("E0425", "KEYS", "fn guard"),
        ],
        client: &[Version, Unaffected],
    },
    Row {
        name: "request property added",
        edits: &[(
            "        weight: { type: integer, format: int32 }\n",
            "        weight: { type: integer, format: int32 }\n        colour: { type: string }\n",
        )],
        server: &[Listed("unless they read `colour`"), Code("E0027", "colour", "fn fill_chest")],
        client: &[Code("E0063", "colour", "fn fill")],
    },
    Row {
        name: "optional parameter added",
        edits: &[(
            "      operationId: GetChest\n",
            "      operationId: GetChest\n      parameters: [{ name: owner, in: query, schema: { type: string } }]\n",
        )],
        server: &[
            Listed("handlers ignore it unless they read `owner`"),
            Code("E0027", "owner", "fn get_chest"),
        ],
        client: &[Listed("callers omit it unless they set `owner`"), Version],
    },
    Row {
        name: "required parameter added",
        edits: &[(
            "      operationId: GetChest\n",
            "      operationId: GetChest\n      parameters: [{ name: owner, in: query, required: true, schema: { type: string } }]\n",
        )],
        server: &[Code("E0027", "owner", "fn get_chest")],
        client: &[Code("E0061", "argument", "fn read")],
    },
    Row {
        name: "optional parameter renamed",
        edits: &[("name: limit", "name: most")],
        server: &[Code("E0026", "limit", "fn fill_chest")],
        client: &[Code("E0599", "limit", "fn fill")],
    },
    Row {
        name: "request property removed",
        edits: &[
            ("      required: [mode, weight]", "      required: [mode]"),
            ("        weight: { type: integer, format: int32 }\n", ""),
        ],
        server: &[Code("E0026", "weight", "fn fill_chest")],
        client: &[Code("E0560", "weight", "fn fill")],
    },
    Row {
        name: "request property's type changed",
        edits: &[(
            "        weight: { type: integer, format: int32 }\n",
            "        weight: { type: string }\n",
        )],
        server: &[Listed("takes either type"), Code("E0308", "mismatched", "fn fill_chest")],
        client: &[Code("E0308", "mismatched", "fn fill")],
    },
    Row {
        name: "request enum widened to a string",
        edits: &[("{ type: string, enum: [soft, hard, firm] }", "{ type: string }")],
        server: &[
            Listed("check code that takes either type"),
            Code("E0599", "Soft", "fn fill_chest"),
        ],
        client: &[Code("E0599", "Soft", "fn fill")],
    },
    Row {
        name: "request integer widened to a number",
        edits: &[("pieces: { type: integer }", "pieces: { type: number }")],
        server: &[Listed("check code that takes either type"), Version],
        client: &[Code("E0308", "mismatched", "fn restock")],
    },
    Row {
        name: "response enum widened to a string",
        edits: &[("{ type: string, enum: [up, down, idle] }", "{ type: string }")],
        server: &[Code("E0599", "Up", "fn get_chest"), Code("E0599", "Down", "fn fill_chest")],
        client: &[Listed("check code that takes either type"), Code("E0599", "Up", "fn read")],
    },
    Row {
        name: "request property optional",
        edits: &[("      required: [mode, weight]", "      required: [mode]")],
        server: &[Code("E0308", "mismatched", "fn fill_chest")],
        client: &[Code("E0308", "mismatched", "fn fill")],
    },
    Row {
        name: "response property added",
        edits: &[(
            "        health: { $ref: '#/components/schemas/Health' }\n",
            "        health: { $ref: '#/components/schemas/Health' }\n        colour: { type: string }\n",
        )],
        server: &[
            Code("E0063", "colour", "fn get_chest"),
            Code("E0063", "colour", "fn fill_chest"),
        ],
        client: &[
            Listed("callers ignore it unless they read `colour`"),
            Code("E0027", "colour", "fn read"),
        ],
    },
    Row {
        name: "response property removed",
        edits: &[
            ("      required: [id, health]", "      required: [id]"),
            ("        health: { $ref: '#/components/schemas/Health' }\n", ""),
        ],
        server: &[
            Code("E0560", "health", "fn get_chest"),
            Code("E0560", "health", "fn fill_chest"),
        ],
        client: &[Code("E0026", "health", "fn read")],
    },
    Row {
        name: "response property's type changed",
        edits: &[(
            "      properties: { count: { type: integer, format: int64 } }",
            "      properties: { count: { type: string } }",
        )],
        server: &[Code("E0308", "mismatched", "fn count_keys")],
        client: &[Listed("takes either type"), Code("E0308", "mismatched", "fn count")],
    },
    Row {
        name: "success status added to two",
        edits: &[(
            "        '204': { description: It was in it already. }\n",
            "        '202': { description: Later. }\n        '204': { description: It was in it already. }\n",
        )],
        server: &[Listed("response 202 was added"), Version],
        client: &[Code("E0004", "Accepted", "fn fill")],
    },
    Row {
        name: "success status added to one",
        edits: &[(
            "        '200': { description: How many.",
            "        '202': { description: Later. }\n        '200': { description: How many.",
        )],
        server: &[Code("E0308", "mismatched", "fn count_keys"), Version],
        client: &[Code("E0308", "mismatched", "fn count")],
    },
    Row {
        name: "success status removed",
        edits: &[("        '204': { description: It was in it already. }\n", "")],
        server: &[Code("E0599", "NoContent", "fn fill_chest")],
        client: &[Code("E0599", "NoContent", "fn fill")],
    },
    Row {
        name: "problem code added",
        edits: &[(
            "[invalid_request, permission_denied, chest_not_found, gate",
            "[invalid_request, permission_denied, chest_not_found, chest_locked, gate",
        )],
        server: &[Listed("`chest_locked` was added; handlers don't return it yet"), Version],
        client: &[
            Listed("GetChest: response 409: problem code `chest_locked` was added; check how `?`"),
            Version,
        ],
    },
    Row {
        name: "problem code added where all are matched",
        edits: &[
            (
                "      gate_unavailable: { status: 503",
                "      chest_worn: { status: 409, title: Worn, means: Too old. }\n      gate_unavailable: { status: 503",
            ),
            ("chest_full, chest_locked, gate", "chest_full, chest_locked, chest_worn, gate"),
        ],
        server: &[Listed("`chest_worn` was added"), Version],
        client: &[
            Code("E0004", "ChestWorn", "fn refused"),
            Code("E0004", "ChestWorn", "fn upstream_status"),
        ],
    },
    Row {
        name: "upstream gains a code in an operation that is called with `?`",
        edits: &[
            (
                "    codes:\n",
                "    codes:\n      key_bent: { status: 409, title: Bent, means: A key is bent. }\n",
            ),
            (
                "      summary: Counts keys.\n",
                "      summary: Counts keys.\n      x-counterpart: { problems: [key_bent] }\n",
            ),
        ],
        server: &[Listed("`key_bent` was added"), Version],
        client: &[Code("E0004", "KeyBent", "fn upstream_status")],
    },
    Row {
        name: "problem code removed from an operation",
        edits: &[
            ("chest_not_found, chest_full, chest_locked", "chest_not_found, chest_locked"),
            (
                "[invalid_request, permission_denied, chest_not_found, gate",
                "[invalid_request, permission_denied, chest_not_found, chest_full, gate",
            ),
        ],
        server: &[
            Listed("`chest_full` was removed; check that `map_error`"),
            Code("E0277", "FillChestError", "fn fill_chest"),
            NoMention("`Failure<E_>` implements"),
        ],
        client: &[Code("E0599", "ChestFull", "fn refused")],
    },
    Row {
        name: "problem removed from the contract",
        edits: &[
            (
                "      chest_full:\n        status: 409\n        title: Chest full\n        means: Nothing more fits.\n        members: { left: { schema: { type: integer, format: int32 }, required: false, means: How much is left. } }\n",
                "",
            ),
            ("chest_not_found, chest_full, chest_locked", "chest_not_found, chest_locked"),
        ],
        server: &[Code("E0425", "ChestFull", "fn fit"), Code("E0422", "ChestFull", "fn fit")],
        client: &[
            Code("E0422", "ChestFull", "fn refused"),
            Code("E0599", "ChestFull", "fn upstream_status"),
        ],
    },
    Row {
        name: "mapped problem removed from all operations",
        edits: &[("chest_full, chest_locked, gate", "chest_full, gate")],
        server: &[Code("E0599", "ChestLocked", "fn problem_of")],
        client: &[
            Code("E0599", "ChestLocked", "fn refused"),
            Code("E0599", "ChestLocked", "fn upstream_status"),
        ],
    },
    Row {
        name: "status removed that a function names",
        edits: &[("        '410': { description: The keys are lost. }\n", "")],
        server: &[Code("E0277", "Gone", "fn count_keys")],
        client: &[Code("E0599", "Gone", "fn upstream_status"), Version],
    },
    Row {
        name: "problem property's type changed",
        edits: &[(
            "left: { schema: { type: integer, format: int32 }",
            "left: { schema: { type: string }",
        )],
        server: &[Code("E0308", "mismatched", "fn fit")],
        client: &[Version, Unaffected],
    },
    Row {
        name: "problem property added",
        edits: &[(
            "members: { left:",
            "members: { hint: { schema: { type: string }, required: false, means: A hint. }, left:",
        )],
        server: &[Code("E0063", "hint", "fn fit")],
        client: &[Code("E0027", "hint", "fn refused")],
    },
    Row {
        name: "request enum value added",
        edits: &[("enum: [soft, hard, firm]", "enum: [soft, hard, firm, later]")],
        server: &[Code("E0004", "Later", "fn fill_chest")],
        client: &[Listed("\"later\" was added"), Version],
    },
    Row {
        name: "request enum value removed",
        edits: &[("enum: [soft, hard, firm]", "enum: [hard, firm]")],
        server: &[Code("E0599", "Soft", "fn fill_chest")],
        client: &[Code("E0599", "Soft", "fn fill")],
    },
    Row {
        name: "response enum value added",
        edits: &[("enum: [up, down, idle]", "enum: [up, down, idle, odd]")],
        server: &[Listed("\"odd\" was added"), Version],
        client: &[Code("E0004", "Odd", "fn read")],
    },
    Row {
        name: "response enum value removed",
        edits: &[("enum: [up, down, idle]", "enum: [down, idle]")],
        server: &[Code("E0599", "Up", "fn get_chest")],
        client: &[Code("E0599", "Up", "fn read")],
    },
    Row {
        name: "gate changed",
        edits: &[("id: { path: id }, permission: manage", "id: { path: id }, permission: observe")],
        server: &[Code("E0053", "incompatible", "fn fill_chest")],
        client: &[Version, Unaffected],
    },
    Row {
        name: "limit changed",
        edits: &[("maximum: 200", "maximum: 100")],
        server: &[Listed("maximum changed from 200 to 100"), Version],
        client: &[Listed("maximum changed from 200 to 100"), Version],
    },
    Row {
        name: "default changed",
        edits: &[("default: 50", "default: 20")],
        server: &[Listed("default changed from 50 to 20"), Version],
        client: &[Listed("default changed from 50 to 20"), Version],
    },
    Row {
        name: "path changed",
        edits: &[("  /keys:\n", "  /key-ring:\n")],
        server: &[Listed("`/key-ring`"), Version],
        client: &[Listed("`/key-ring`"), Version],
    },
    Row {
        name: "method changed",
        edits: &[(
            "    put:\n      operationId: FillChest",
            "    post:\n      operationId: FillChest",
        )],
        server: &[Listed("from PUT to POST"), Version],
        client: &[Listed("from PUT to POST"), Version],
    },
    Row {
        name: "security changed",
        edits: &[("scheme: bearer", "scheme: basic")],
        server: &[Listed("HTTP Basic; check that the authenticator"), Version],
        client: &[Listed("HTTP Basic; check that the client"), Version],
    },
    Row {
        name: "media type changed",
        edits: &[(
            "      requestBody:\n        required: true\n        content: { application/json:",
            "      requestBody:\n        required: true\n        content: { application/vnd.chest+json:",
        )],
        server: &[Listed("`application/vnd.chest+json` was added"), Version],
        client: &[Listed("`application/json` was removed"), Version],
    },
    Row {
        name: "response header added",
        edits: &[(
            "        '200': { description: How many.,",
            "        '200': { description: How many., headers: { Age: { required: true, schema: { type: integer } } },",
        )],
        server: &[Code("E0308", "mismatched", "fn count_keys")],
        client: &[Listed("header `Age` was added"), Version],
    },
    Row {
        name: "problem code added to an operation of one trait",
        edits: &[(
            "      summary: Counts keys.\n",
            "      summary: Counts keys.\n      x-counterpart: { problems: [chest_locked] }\n",
        )],
        server: &[Listed("CountKeys: response 409"), VersionOf("Keys")],
        client: &[Listed("CountKeys: response 409"), Version],
    },
    Row {
        name: "declared scheme also required",
        edits: &[(
            "      operationId: GetChest\n",
            "      operationId: GetChest\n      security: [{ bearer: [], partner: [] }]\n",
        )],
        server: &[
            Listed("may still compile:\n  GetChest: authentication method changed"),
            Listed("the authenticator verifies `partner`"),
            Version,
        ],
        client: &[Listed("the client sends `partner`"), Version],
    },
    Row {
        name: "new scheme also required",
        edits: &[
            ("[{ partner: [] }]", "[{ partner: [], seal: [] }]"),
            (
                "  securitySchemes:\n",
                "  securitySchemes:\n    seal: { type: apiKey, in: header, name: Seal }\n",
            ),
        ],
        server: &[Code("E0027", "seal", "fn authenticate")],
        client: &[Listed("the client sends `seal`")],
    },
    Row {
        name: "credentials optional",
        edits: &[("[{ partner: [] }]", "[{ partner: [] }, {}]")],
        server: &[Listed("credentials are now optional")],
        client: &[Listed("credentials are now optional")],
    },
    Row {
        name: "security alternative removed",
        edits: &[("[{ partner: [] }, { bearer: [] }]", "[{ partner: [] }]")],
        server: &[Listed("check that no caller relies on it")],
        client: &[Listed("check that no caller relies on it")],
    },
    Row {
        name: "scope required",
        edits: &[("[{ bearer: [] }]", "[{ bearer: [admin] }]")],
        server: &[Listed("callers now need the `admin` scope")],
        client: &[Listed("callers now need the `admin` scope")],
    },
    Row {
        name: "query parameter moved into the path",
        edits: &[
            ("/stock/{sku}:", "/sites/{site}/stock/{sku}:"),
            ("site, in: query", "site, in: path"),
        ],
        // Only a published version gives the new parameter another name in Rust.
        server: &[Listed("path parameter `site` was added"), Code("E0026", "site", "fn set_stock")],
        client: &[
            Listed("`set_stock` now takes `(site, sku, body)` instead of `(sku, site, body)`"),
            Version,
        ],
    },
    Row {
        name: "required parameter replaced",
        edits: &[("name: site", "name: zone")],
        server: &[Code("E0026", "site", "fn set_stock")],
        client: &[Listed(
            "`set_stock` now takes `(sku, zone, body)` instead of `(sku, site, body)`",
        )],
    },
    Row {
        name: "required parameter respelled",
        edits: &[("name: site", "name: .site")],
        server: &[Listed("its Rust name may be the same")],
        client: &[Listed("its Rust name may be the same")],
    },
    Row {
        name: "required property replaced",
        edits: &[("pieces", "pallets")],
        server: &[Code("E0026", "pieces", "fn set_stock")],
        client: &[Listed("`Stock::new` now takes `(pallets)` instead of `(pieces)`")],
    },
    Row {
        name: "path parameter added",
        edits: &[
            ("/stock/{sku}:", "/{tenant}/stock/{sku}:"),
            (
                "        - { name: site,",
                "        - { name: tenant, in: path, required: true, schema: { type: string } }\n        - { name: site,",
            ),
        ],
        server: &[Code("E0027", "tenant", "fn set_stock")],
        client: &[Code("E0061", "argument", "fn restock")],
    },
    Row {
        name: "conditional header added",
        edits: &[(
            "        - { name: site,",
            "        - { name: If-Match, in: header, schema: { type: string } }\n        - { name: site,",
        )],
        server: &[
            Code("E0027", "if_match", "fn set_stock"),
            Listed("SetStock: there's a conditional header, but no 412"),
        ],
        client: &[Listed("unless they set `if_match`")],
    },
    Row {
        name: "optional request body added",
        edits: &[(
            "      operationId: GetChest\n",
            "      operationId: GetChest\n      requestBody: { content: { text/plain: { schema: { type: string } } } }\n",
        )],
        server: &[Code("E0027", "body", "fn get_chest")],
        client: &[Listed("request body was added")],
    },
    Row {
        name: "required request property added",
        edits: &[
            ("[pieces]", "[pieces, fragile]"),
            ("        note: {", "        fragile: { type: boolean }\n        note: {"),
        ],
        server: &[Code("E0027", "fragile", "fn set_stock")],
        client: &[Code("E0061", "argument", "fn restock")],
    },
    Row {
        name: "optional property read-only",
        edits: &[("maxLength: 80", "maxLength: 80, readOnly: true")],
        server: &[
            Listed("`Stock.note` is now read-only; check that handlers no longer store it"),
            Code("E0026", "note", "fn set_stock"),
        ],
        client: &[Listed("`Stock.note` is now read-only")],
    },
    Row {
        name: "length limit raised",
        edits: &[("maxLength: 80", "maxLength: 800")],
        server: &[Listed("maximum length changed from 80 to 800")],
        client: &[Listed("maximum length changed from 80 to 800")],
    },
    Row {
        name: "pattern added",
        edits: &[("maxLength: 80", "maxLength: 80, pattern: '^a'")],
        server: &[Listed("pattern `^a` was added")],
        client: &[Listed("pattern `^a` was added")],
    },
    Row {
        name: "unknown properties rejected",
        edits: &[(
            "      required: [pieces]",
            "      additionalProperties: false\n      required: [pieces]",
        )],
        server: &[Listed("closed to additional properties")],
        client: &[Listed("closed to additional properties")],
    },
    Row {
        name: "query parameter moved into a header",
        edits: &[("site, in: query", "site, in: header")],
        server: &[
            Listed("header parameter `site` was added"),
            Code("E0026", "site", "fn set_stock"),
        ],
        client: &[Unaffected],
    },
    Row {
        name: "success status replaced",
        edits: &[("'204': { description: It is set.", "'202': { description: It is set.")],
        server: &[Listed("response 202 was added")],
        client: &[Listed("response 202 was added")],
    },
    Row {
        name: "error status added",
        edits: &[("        '410':", "        '429': { description: Too often. }\n        '410':")],
        server: &[Listed("CountKeys: response 429 was added")],
        client: &[Listed("CountKeys: response 429 was added")],
    },
    Row {
        name: "required problem property added",
        edits: &[(
            "members: { left:",
            "members: { hint: { schema: { type: string }, required: true, means: A hint. }, left:",
        )],
        server: &[Listed("`because` may fill it in")],
        client: &[Listed("unless they read `hint`")],
    },
    Row {
        name: "operation deprecated",
        edits: &[("operationId: SetStock", "operationId: SetStock\n      deprecated: true")],
        server: &[Listed("SetStock: operation is now deprecated")],
        client: &[Listed("SetStock: operation is now deprecated")],
    },
    Row {
        name: "operation ID respelled",
        edits: &[("operationId: SetStock", "operationId: setStock")],
        server: &[Listed("operation ID changed")],
        client: &[Listed("operation ID changed")],
    },
    Row {
        name: "base path changed",
        edits: &[("tags: [{ name: chests }", "servers: [{ url: /v2 }]\ntags: [{ name: chests }")],
        server: &[Listed("`/v2`")],
        client: &[Listed("`/v2`")],
    },
    Row {
        name: "problem codes, properties and values in another order",
        edits: &[
            (
                "      internal: { status: 500, title: Internal error, means: The server failed. }\n",
                "",
            ),
            (
                "    codes:\n",
                "    codes:\n      internal: { status: 500, title: Internal error, means: The server failed. }\n",
            ),
            ("enum: [soft, hard, firm]", "enum: [firm, soft, hard]"),
            ("        weight: { type: integer, format: int32 }\n", ""),
            (
                "        mode: { $ref: '#/components/schemas/Mode' }\n",
                "        weight: { type: integer, format: int32 }\n        mode: { $ref: '#/components/schemas/Mode' }\n",
            ),
        ],
        server: &[Nothing],
        client: &[Nothing],
    },
    Row {
        name: "schema and problem code added that nothing uses",
        edits: &[
            (
                "    codes:\n",
                "    codes:\n      chest_worn: { status: 409, title: Worn, means: Too old. }\n",
            ),
            (
                "    Mode: {",
                "    Lid: { type: object, properties: { id: { type: string } } }\n    Mode: {",
            ),
        ],
        server: &[Nothing],
        client: &[Nothing],
    },
    Row {
        name: "schema moved behind a reference",
        edits: &[
            (
                "      properties: { count: { type: integer, format: int64 } }",
                "      properties: { count: { $ref: '#/components/schemas/Amount' } }",
            ),
            ("    Mode: {", "    Amount: { type: integer, format: int64 }\n    Mode: {"),
        ],
        server: &[Nothing],
        client: &[Nothing],
    },
    Row {
        name: "schema renamed",
        edits: &[
            ("#/components/schemas/Count'", "#/components/schemas/Total'"),
            ("    Count:\n", "    Total:\n"),
        ],
        server: &[Nothing],
        client: &[Nothing],
    },
    Row {
        name: "schema written in place",
        edits: &[
            (
                "{ $ref: '#/components/schemas/Count' }",
                "{ type: object, additionalProperties: false, required: [count], properties: { count: { type: integer, format: int64 } } }",
            ),
            ("    Count:\n", "    Unrelated:\n"),
        ],
        server: &[Nothing],
        client: &[Nothing],
    },
    Row {
        name: "only descriptions changed",
        edits: &[("summary: Counts keys.", "summary: Expected how many keys there are.")],
        server: &[Nothing],
        client: &[Nothing],
    },
];

/// The rows that `generate` lists, but that don't need a new version. The FAQ names them.
pub(crate) const UNVERSIONED_ROWS: &[&str] =
    &["optional property read-only", "operation deprecated", "base path changed"];
