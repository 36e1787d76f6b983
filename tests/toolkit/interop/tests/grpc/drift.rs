//! A change of a proto or of its declarations stops the compilation of the code that it concerns,
//! and of no other.

use counterpart_build::Build;
use counterpart_test_support::drift::Expected::{Code, Nothing};
use counterpart_test_support::drift::{Row, VersionError, Workspace};

use crate::projects::{as_crate, folder, write_files, write_generated};

/// The proto and its declarations, so that a row can edit either.
const BASE: &str = r#"syntax = "proto3";
package vault;
service Vault {
  rpc Open(Key) returns (Chest);
  rpc Lock(Key) returns (Key);
}
message Key { string id = 1; }
message Chest { int32 coins = 1; }
---
[methods."vault.Vault/Open"]
errors = ["NotFound", "PermissionDenied"]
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
        server: &[Nothing],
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
        server: &[Nothing],
        client: &[Code("E0004", "DocumentedError::Aborted(_)", "fn http_status")],
    },
    Row {
        name: "a removed error",
        edits: &[(
            ", \"PermissionDenied\"]",
            "]\n[methods.\"vault.Vault/Lock\"]\nerrors = [\"PermissionDenied\"]",
        )],
        server: &[Code("E0277", "PermissionDenied", "fn open")],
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
        client: &[Code("E0609", "`id`", "fn lock")],
    },
];

#[test]
fn changes_break_the_code_that_uses_them_and_no_other() {
    let workspace = Workspace { prefix: "standard", folder: folder("drift") };
    for (index, row) in ROWS.iter().enumerate() {
        let edited = row.edit(BASE);
        let (proto, declarations) = edited.split_once("---").unwrap();
        let protos = folder("drift-protos").join(index.to_string());
        write_files(&protos, [("vault.proto", proto), ("vault.counterpart.toml", declarations)]);
        let package = workspace.package(index, "vault");
        write_generated(
            &as_crate(Build::new(protos.join("vault.proto")), &package),
            &workspace.folder.join(&package),
        );
        workspace.write_sides(
            index,
            include_str!("../../../grpc/drift/server.rs"),
            include_str!("../../../grpc/drift/client.rs"),
            "",
        );
    }
    let wrong = workspace.check(ROWS, &[], VersionError { message: "is now", names: &[] });
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
