//! Each change of an OpenAPI contract must break hand-written code exactly where the code uses what
//! changed. Where it may not, `generate` must list it.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

#[path = "../../drift/rows.rs"]
mod rows;

use std::path::Path;

use counterpart_build::{Build, Interface, Layout, Membership, Package, Runtime, Sides, write};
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
    let rows: Vec<Row> = selected_rows().filter(Row::needs_compiler).collect();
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
fn generate_lists_the_changes_that_may_still_compile() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("drift-openapi-notes");
    let document = folder.join("vault.yaml");
    let build = crate_build(&document, "vault".to_owned(), Interface::V4);
    let generate = |text: &str| {
        write_if_changed(&document, text);
        build.generate(&mut |_| ()).unwrap().into_product()
    };
    let base = folder.join("vault");
    write::write(&base, &generate(BASE).files).unwrap();

    let mut wrong = Vec::new();
    for row in selected_rows() {
        let product = generate(&row.edit(BASE));
        assert!(!product.has_errors(), "{}: {:?}", row.name, product.diagnostics);
        let notes = |side| build.clone().sides(side).changes_since_generated(&base, &product);
        wrong.extend(row.check_notes([Sides::Server, Sides::Client].map(notes)));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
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

fn selected_rows() -> impl Iterator<Item = Row> {
    ROWS.iter().copied().filter(|row| cfg!(feature = "full") || QUICK_ROWS.contains(&row.name))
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
        names: &["GetChest", "FillChest", "CountKeys", "GetKey", "SetStock"],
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
    let build = crate_build(&document, name, interface);
    let product = build.published(vec![published]).generate(&mut |_| ()).unwrap().into_product();
    let text = render::text(&product.diagnostics, &product.sources, render::Style::Plain);
    assert!(!product.has_errors(), "{}: {text}", row.name);
    write::write(&folder, &product.files).unwrap();
}

fn crate_build(document: &Path, name: String, interface: Interface) -> Build {
    let runtime = Runtime::Path(root().join("codegen/runtime").display().to_string());
    let layout = Layout::Crate(Package { name, runtime, membership: Membership::Plain });
    Build::new(document).name("vault").interface(interface).layout(layout)
}
