//! Each change of an OpenAPI contract must break hand-written code exactly where the code uses what
//! changed.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

#[path = "../../drift/rows.rs"]
mod rows;

use std::path::Path;

use counterpart_build::{Layout, Membership, Package, Runtime, Settings, generate, write};
use counterpart_diagnostic::render;
use counterpart_test_support::drift::{Row, VersionError, Workspace, write_if_changed};
use counterpart_test_support::root;
use rows::ROWS;

const BASE: &str = include_str!("../../drift/base.yaml");
const SERVER: &str = include_str!("../../drift/server.rs");
const CLIENT: &str = include_str!("../../drift/client.rs");

#[test]
fn changes_break_the_code_that_uses_them_and_no_other() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("drift");
    let workspace = Workspace { prefix: "openapi", folder };
    for (index, row) in ROWS.iter().enumerate() {
        write_row(&workspace, index, row);
    }
    let version = VersionError {
        message: "contract `vault` is now 1.5.0",
        names: &["GetChest", "FillChest", "CountKeys", "GetKey"],
    };
    let wrong = workspace.check(ROWS, &[], version);
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn write_row(workspace: &Workspace, index: usize, row: &Row) {
    let contract = workspace.folder.join(workspace.package(index, "contract"));
    write_if_changed(
        &contract.join("openapi.yaml"),
        &row.edit(&BASE.replace("version: 1.4.0", "version: 1.5.0")),
    );
    write_if_changed(&contract.join("published/1.4.0.yaml"), BASE);
    let vault = workspace.package(index, "vault");
    let product = generate(&settings(&contract, &vault), &mut |_| ());
    let text = render::text(&product.diagnostics, &product.sources, render::Style::Plain);
    assert!(!product.has_errors(), "{}: {text}", row.name);
    write::write(&workspace.folder.join(vault), &product.files).unwrap();
    workspace.write_sides(index, SERVER, CLIENT, "");
}

fn settings(contract: &Path, package: &str) -> Settings {
    let runtime = Runtime::Path(root().join("codegen/runtime").display().to_string());
    Settings {
        shown: "openapi.yaml".to_owned(),
        name: "vault".to_owned(),
        published: vec![contract.join("published/1.4.0.yaml")],
        layout: Layout::Crate(Package {
            name: package.to_owned(),
            runtime,
            membership: Membership::Plain,
        }),
        command: "cargo test".to_owned(),
        ..Settings::new(contract.join("openapi.yaml"))
    }
}
