//! Each change of an OpenAPI contract must break hand-written code exactly where the code uses what
//! changed.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

#[path = "../../drift/rows.rs"]
mod rows;

use std::path::Path;

use counterpart_build::{Build, Interface, Layout, Membership, Package, Runtime, write};
use counterpart_diagnostic::render;
use counterpart_test_support::components::slow_tests;
use counterpart_test_support::drift::{Row, VersionError, Workspace, write_if_changed};
use counterpart_test_support::root;
use rows::{ROWS, V1_ROWS};

const BASE: &str = include_str!("../../drift/base.yaml");

/// Code that is written for the base contract, and the changes that it is compiled against.
struct Table<'r> {
    prefix: &'static str,
    interface: Interface,
    server: &'static str,
    client: &'static str,
    rows: &'r [Row],
}

/// The rows that plain `cargo test` checks.
const QUICK_ROWS: [&str; 5] = [
    "operation added",
    "required parameter added",
    "response property removed",
    "problem code added where all are matched",
    "problem code removed from an operation",
];

#[test]
fn changes_break_the_code_that_uses_them_and_no_other() {
    let is_selected = |row: &&Row| cfg!(feature = "full") || QUICK_ROWS.contains(&row.name);
    let rows: Vec<Row> = ROWS.iter().filter(is_selected).copied().collect();
    assert!(rows.len() >= QUICK_ROWS.len(), "a quick row is not in the table");

    check(&Table {
        prefix: if cfg!(feature = "full") { "openapi" } else { "openapi-quick" },
        interface: Interface::V4,
        server: include_str!("../../drift/server.rs"),
        client: include_str!("../../drift/client.rs"),
        rows: &rows,
    });
}

#[test]
fn they_do_so_with_an_earlier_interface() {
    if !slow_tests() {
        return;
    }

    check(&Table {
        prefix: "openapi-v1",
        interface: Interface::V1,
        server: include_str!("../../drift/v1/server.rs"),
        client: include_str!("../../drift/v1/client.rs"),
        rows: V1_ROWS,
    });
}

fn check(table: &Table) {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("drift-{}", table.prefix));
    let workspace = Workspace { prefix: table.prefix, folder };
    for (index, row) in table.rows.iter().enumerate() {
        write_contract(&workspace, index, row, table.interface);
        workspace.write_sides(index, table.server, table.client, "");
    }

    let version = VersionError {
        message: "contract `vault` is now 1.5.0",
        names: &["GetChest", "FillChest", "CountKeys", "GetKey"],
    };
    let wrong = workspace.check(table.rows, &[], version);
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn write_contract(workspace: &Workspace, index: usize, row: &Row, interface: Interface) {
    let contract = workspace.folder.join(workspace.package(index, "contract"));
    let document = contract.join("openapi.yaml");
    let published = contract.join("published/1.4.0.yaml");
    write_if_changed(&document, &row.edit(&BASE.replace("version: 1.4.0", "version: 1.5.0")));
    write_if_changed(&published, BASE);

    let name = workspace.package(index, "vault");
    let folder = workspace.folder.join(&name);
    let runtime = Runtime::Path(root().join("codegen/runtime").display().to_string());
    let layout = Layout::Crate(Package { name, runtime, membership: Membership::Plain });
    let build = Build::new(document).name("vault").interface(interface).layout(layout);
    let product = build.published(vec![published]).generate(&mut |_| ()).unwrap().into_product();
    let text = render::text(&product.diagnostics, &product.sources, render::Style::Plain);
    assert!(!product.has_errors(), "{}: {text}", row.name);
    write::write(&folder, &product.files).unwrap();
}
