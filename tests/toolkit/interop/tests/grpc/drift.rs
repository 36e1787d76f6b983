//! A change of a proto or of its declarations stops the compilation of the code that it concerns,
//! and of no other. Where it may not, `generate` lists it.

use counterpart_build::{Build, Sides};
use counterpart_test_support::drift::Expected::{Code, Listed, Nothing};
use counterpart_test_support::drift::{Row, VersionError, Workspace};

use crate::projects::{as_crate, folder, write_files, write_generated};

/// The proto and its declarations, so that a row can edit either.
const BASE: &str = r#"syntax = "proto3";
package vault;
service Vault {
  rpc Open(Key) returns (Chest);
  rpc Lock(Key) returns (Key);
}
message Key { string id = 1; int32 turns = 2; }
message Chest { int32 coins = 1; Metal metal = 2; }
enum Metal { METAL_UNSPECIFIED = 0; METAL_GOLD = 1; }
enum Wood { WOOD_UNSPECIFIED = 0; WOOD_OAK = 1; }
---
[methods."vault.Vault/Open"]
errors = ["NotFound", "PermissionDenied"]
[errors.NotFound]
status = "NOT_FOUND"
reason = "NO_CHEST"
"#;

const ROWS: &[Row] = &[
    Row { name: "no change", edits: &[], server: &[Nothing], client: &[Nothing] },
    Row {
        name: "an added method",
        edits: &[("  rpc Lock", "  rpc Burn(Key) returns (Key);\n  rpc Lock")],
        server: &[Code("E0046", "missing `burn`", "impl vault::Handlers")],
        client: &[Nothing],
    },
    Row {
        name: "an added error",
        edits: &[("\"NotFound\", ", "\"NotFound\", \"Aborted\", ")],
        server: &[
            Nothing,
            Listed("Open` can now fail with `Aborted`; handlers don't return it yet"),
        ],
        client: &[
            Code("E0004", "OpenError::Aborted(_)", "fn coins"),
            Code("E0004", "DocumentedError::Aborted(_)", "fn http_status"),
        ],
    },
    Row {
        name: "an upstream gains an error in a method whose errors nobody matches",
        edits: &[(
            "[methods.",
            "[methods.\"vault.Vault/Lock\"]\nerrors = [\"Aborted\"]\n[methods.",
        )],
        server: &[
            Nothing,
            Listed("Lock` can now only fail with declared errors; any other `Status`"),
        ],
        client: &[Code("E0004", "DocumentedError::Aborted(_)", "fn http_status")],
    },
    Row {
        name: "a removed error",
        edits: &[(
            ", \"PermissionDenied\"]",
            "]\n[methods.\"vault.Vault/Lock\"]\nerrors = [\"PermissionDenied\"]",
        )],
        server: &[
            Code("E0277", "PermissionDenied", "fn open"),
            Listed(
                "Open` can no longer fail with `PermissionDenied`; a `Status` for it now becomes `INTERNAL`",
            ),
        ],
        client: &[Code("E0599", "PermissionDenied", "fn coins")],
    },
    Row {
        name: "a changed field type",
        edits: &[("int32 coins", "int64 coins")],
        server: &[Code("E0308", "expected `i64`", "fn open")],
        client: &[Code("E0308", "found `i64`", "fn coins")],
    },
    Row {
        name: "a response that becomes a stream",
        edits: &[("returns (Key)", "returns (stream Key)")],
        server: &[Code("E0050", "has 4", "fn lock")],
        client: &[
            Code("E0609", "`id`", "fn lock"),
            Listed("response is now a stream; dropping the response now cancels the call"),
        ],
    },
    Row {
        name: "a reworded comment",
        edits: &[("message Key", "// Opens a chest.\nmessage Key")],
        server: &[Nothing],
        client: &[Nothing],
    },
    Row {
        name: "an upstream method gains an error that another one has",
        edits: &[(
            "[methods.",
            "[methods.\"vault.Vault/Lock\"]\nerrors = [\"PermissionDenied\"]\n[methods.",
        )],
        server: &[Listed("Lock` can now only fail with declared errors")],
        client: &[Nothing, Listed("Lock` can now only fail with declared errors; check how `?`")],
    },
    Row {
        name: "a first list of errors that's empty",
        edits: &[("[methods.", "[methods.\"vault.Vault/Lock\"]\nerrors = []\n[methods.")],
        server: &[Listed("any other `Status` now becomes `INTERNAL`")],
        client: &[Listed("Lock` can now only fail with declared errors")],
    },
    Row {
        name: "a removed list of errors",
        edits: &[("Open\"]\nerrors", "Lock\"]\nerrors")],
        server: &[Listed("Open` can now fail with any status; a `Status` that used to become")],
        client: &[Listed("Open` can now fail with any status; check how `?`")],
    },
    Row {
        name: "an error with another reason",
        edits: &[("NO_CHEST", "NO_KEY")],
        server: &[Listed("Open: error `NotFound`: reason changed from `NO_CHEST`")],
        client: &[Listed("Open: error `NotFound`: reason changed from `NO_CHEST`")],
    },
    Row {
        name: "an added request field",
        edits: &[("turns = 2;", "turns = 2; bool validate_only = 3;")],
        server: &[
            Code("E0027", "validate_only", "fn open"),
            Code("E0027", "validate_only", "fn lock"),
        ],
        client: &[Listed("callers ignore it unless they read or set `validate_only`")],
    },
    Row {
        name: "an added response field",
        edits: &[("metal = 2;", "metal = 2; bool is_cursed = 3;")],
        server: &[Code("E0063", "is_cursed", "fn open")],
        client: &[Listed("`is_cursed`")],
    },
    Row {
        name: "a removed field",
        edits: &[("int32 coins = 1;", "")],
        server: &[Code("E0560", "coins", "fn open")],
        client: &[Code("E0609", "coins", "fn coins")],
    },
    Row {
        name: "a renamed field",
        edits: &[("coins = 1", "gems = 1")],
        server: &[Code("E0560", "coins", "fn open")],
        client: &[Code("E0609", "coins", "fn coins")],
    },
    Row {
        name: "a field that becomes optional",
        edits: &[("int32 coins", "optional int32 coins")],
        server: &[Code("E0308", "Option", "fn open")],
        client: &[Code("E0308", "Option", "fn coins")],
    },
    Row {
        name: "a field with another enum type",
        edits: &[("Metal metal", "Wood metal")],
        server: &[Nothing, Listed("check `.into()` and `as` conversions")],
        client: &[Listed("to `vault.Wood`")],
    },
    Row {
        name: "a field with another encoding",
        edits: &[("int32 turns", "sint32 turns")],
        server: &[Listed("from `int32` to `sint32`")],
        client: &[Listed("from `int32` to `sint32`")],
    },
    Row {
        name: "a renumbered field",
        edits: &[("turns = 2", "turns = 3")],
        server: &[Listed("number changed from `2` to `3`")],
        client: &[Listed("number changed from `2` to `3`")],
    },
    Row {
        name: "a field with another JSON name",
        edits: &[("turns = 2", "turns = 2 [json_name = \"twists\"]")],
        server: &[Listed("JSON name changed")],
        client: &[Listed("JSON name changed")],
    },
    Row {
        name: "a field that becomes required",
        edits: &[("[methods.", "[fields.\"vault.Key.id\"]\nrequired = true\n[methods.")],
        server: &[Listed("field `vault.Key.id`: rule `")],
        client: &[Listed("field `vault.Key.id`: rule `")],
    },
    Row {
        name: "a rule that JSON Schema can't express",
        edits: &[
            ("package vault;", "package vault;\nimport \"buf/validate/validate.proto\";"),
            ("metal = 2;", "metal = 2 [(buf.validate.field).enum.defined_only = true];"),
        ],
        server: &[Listed("field `vault.Chest.metal`: rule `defined_only")],
        client: &[Listed("field `vault.Chest.metal`: rule `defined_only")],
    },
    Row {
        name: "an added enum value",
        edits: &[("METAL_GOLD = 1;", "METAL_GOLD = 1; METAL_TIN = 2;")],
        server: &[Listed("was added; check `_` arms")],
        client: &[Listed("was added; check `_` arms")],
    },
    Row {
        name: "a renumbered enum value",
        edits: &[("METAL_GOLD = 1", "METAL_GOLD = 2")],
        server: &[Listed("number changed from `1` to `2`")],
        client: &[Listed("number changed from `1` to `2`")],
    },
    Row {
        name: "a renamed enum value",
        edits: &[("METAL_GOLD", "METAL_AURUM")],
        server: &[Code("E0599", "Gold", "fn open")],
        client: &[Nothing],
    },
    Row {
        name: "an added service",
        edits: &[("message Key", "service Bank { rpc Count(Key) returns (Chest); }\nmessage Key")],
        server: &[Listed("`vault.Bank` was added; it isn't served")],
        client: &[Listed("`vault.Bank` was added")],
    },
    Row {
        name: "a method that becomes idempotent",
        edits: &[(
            "returns (Chest);",
            "returns (Chest) { option idempotency_level = IDEMPOTENT; }",
        )],
        server: &[Listed("idempotency level changed")],
        client: &[Listed("idempotency level changed")],
    },
    Row {
        name: "a REST route",
        edits: &[
            ("package vault;", "package vault;\nimport \"google/api/annotations.proto\";"),
            (
                "returns (Chest);",
                "returns (Chest) { option (google.api.http) = { get: \"/chests/{id}\" }; }",
            ),
        ],
        server: &[Listed("route `POST /vault.Vault/Open, body: *` was removed; check links")],
        client: &[Listed("route `GET /chests/{id}` was added")],
    },
];

#[test]
fn changes_break_the_code_that_uses_them_and_no_other() {
    let workspace = Workspace { prefix: "standard", folder: folder("drift") };
    let rows: Vec<Row> = ROWS.iter().copied().filter(Row::needs_compiler).collect();
    for (index, row) in rows.iter().enumerate() {
        let package = workspace.package(index, "vault");
        write_generated(&build(&row.edit(BASE), &package), &workspace.folder.join(&package));
        workspace.write_sides(
            index,
            include_str!("../../../grpc/drift/server.rs"),
            include_str!("../../../grpc/drift/client.rs"),
            "",
        );
    }
    let wrong = workspace.check(&rows, &[], VersionError { message: "is now", names: &[] });
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn generate_lists_the_changes_that_may_still_compile() {
    let base = folder("drift-notes");
    write_generated(&build(BASE, "vault"), &base);

    let mut wrong = Vec::new();
    for row in ROWS {
        let build = build(&row.edit(BASE), "vault");
        let generation = build.generate(&mut |_| ()).unwrap();
        let product = generation.product();
        assert!(!product.has_errors(), "{}: {:?}", row.name, product.diagnostics);
        let notes = |side| build.clone().sides(side).drift_note(&base, &generation);
        wrong.extend(row.check_notes([Sides::Server, Sides::Client].map(notes)));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Writes a proto and its declarations, and returns the build of their crate.
fn build(contract: &str, package: &str) -> Build {
    let (proto, declarations) = contract.split_once("---").unwrap();
    let protos = folder("drift-protos").join(package);
    write_files(&protos, [("vault.proto", proto), ("vault.counterpart.toml", declarations)]);
    let imports = counterpart_test_support::root().join("tests/toolkit/protos");
    as_crate(Build::new(protos.join("vault.proto")).include(&protos).include(imports), package)
}
