//! Each change of an OpenAPI contract must break hand-written code exactly where the code uses what
//! changed. Where it may not, `generate` must list it.

#[path = "../../drift/rows.rs"]
mod rows;

use std::path::Path;

use counterpart_build::{Build, Layout, Membership, Package, Runtime, Sides, write};
use counterpart_diagnostic::render;
use counterpart_test_support::components::{skip, slow_tests};
use counterpart_test_support::drift::{Expected, Row, VersionError, Workspace, write_if_changed};
use counterpart_test_support::root;
use rows::{ROWS, UNVERSIONED_ROWS};

const BASE: &str = include_str!("../../drift/base.yaml");

/// Code that is written for the base contract, and the changes that it is compiled against.
struct Table<'r> {
    prefix: &'static str,
    server: &'r str,
    client: &'r str,
    rows: &'r [Row],
    /// Whether the base contract is a published version.
    is_published: bool,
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
        server: include_str!("../../drift/server.rs"),
        client: include_str!("../../drift/client.rs"),
        rows: &rows,
        is_published: true,
    });
}

#[test]
fn changes_that_are_not_listed_fail_without_a_published_version() {
    if !slow_tests() {
        return;
    }

    let is_code = |one: &Expected| matches!(one, Expected::Code(..));
    let relies_on_compiler = |side: &[Expected]| {
        side.iter().any(is_code) && !side.iter().any(|one| matches!(one, Expected::Listed(_)))
    };
    let codes =
        |side: &[Expected]| &*side.iter().copied().filter(is_code).collect::<Vec<_>>().leak();
    let rows =
        ROWS.iter().filter(|row| relies_on_compiler(row.server) || relies_on_compiler(row.client));
    let rows = rows.map(|row| Row { server: codes(row.server), client: codes(row.client), ..*row });

    check(&Table {
        prefix: "openapi-unpublished",
        server: &include_str!("../../drift/server.rs")
            .replace("type Implements = version::V1_4_0;", ""),
        client: &include_str!("../../drift/client.rs").replace(", version::V1_4_0", ""),
        rows: &rows.collect::<Vec<_>>(),
        is_published: false,
    });
}

#[test]
fn generate_refuses_a_change_to_a_published_version() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("drift-openapi-refused");
    let document = folder.join("openapi.yaml");
    write_if_changed(&folder.join("published/1.4.0.yaml"), BASE);
    let build = crate_build(&document, "vault".to_owned());

    let mut wrong = Vec::new();
    for row in selected_rows() {
        write_if_changed(&document, &row.edit(BASE));
        let product = build.generate(&mut |_| ()).unwrap().into_product();
        let is_refused = product.diagnostics.iter().any(|found| found.code.id == "CP3001");
        if is_refused == (row.is_harmless() || UNVERSIONED_ROWS.contains(&row.name)) {
            wrong.push((row.name, is_refused));
        }
    }
    assert_eq!(wrong, []);
}

#[test]
fn generate_lists_the_changes_that_may_still_compile() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("drift-openapi-notes");
    let document = folder.join("vault.yaml");
    let build = crate_build(&document, "vault".to_owned());
    let generate = |text: &str| {
        write_if_changed(&document, text);
        build.generate(&mut |_| ()).unwrap()
    };
    let base = folder.join("vault");
    write::write(&base, &generate(BASE).product().files).unwrap();

    let mut wrong = Vec::new();
    for row in selected_rows() {
        let generation = generate(&row.edit(BASE));
        let product = generation.product();
        assert!(!product.has_errors(), "{}: {:?}", row.name, product.diagnostics);
        let notes = |side| build.clone().sides(side).drift_note(&base, &generation);
        wrong.extend(row.check_notes([Sides::Server, Sides::Client].map(notes)));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn selected_rows() -> impl Iterator<Item = Row> {
    if !cfg!(feature = "full") {
        skip("the `full` feature for most of its rows");
    }
    ROWS.iter().copied().filter(|row| cfg!(feature = "full") || QUICK_ROWS.contains(&row.name))
}

fn check(table: &Table) {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("drift-{}", table.prefix));
    let workspace = Workspace { prefix: table.prefix, folder };
    for (index, row) in table.rows.iter().enumerate() {
        write_contract(&workspace, index, row, table);
        workspace.write_sides(index, table.server, table.client, "");
    }

    let version = VersionError {
        message: "contract `vault` is now 1.5.0",
        names: &["GetChest", "FillChest", "CountKeys", "GetKey", "SetStock"],
    };
    let wrong = workspace.check(table.rows, &[], version);
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

fn write_contract(workspace: &Workspace, index: usize, row: &Row, table: &Table) {
    let contract = workspace.folder.join(workspace.package(index, "contract"));
    let document = contract.join("openapi.yaml");
    let published = contract.join("published/1.4.0.yaml");
    write_if_changed(&document, &row.edit(&BASE.replace("version: 1.4.0", "version: 1.5.0")));
    write_if_changed(&published, BASE);

    let name = workspace.package(index, "vault");
    let folder = workspace.folder.join(&name);
    let build = crate_build(&document, name);
    let published = if table.is_published { vec![published] } else { Vec::new() };
    let product = build.published(published).generate(&mut |_| ()).unwrap().into_product();
    let text = render::text(&product.diagnostics, &product.sources, render::Style::Plain);
    assert!(!product.has_errors(), "{}: {text}", row.name);
    write::write(&folder, &product.files).unwrap();
}

fn crate_build(document: &Path, name: String) -> Build {
    let runtime = Runtime::Path(root().join("codegen/runtime").display().to_string());
    let layout = Layout::Crate(Package { name, runtime, membership: Membership::Plain });
    Build::new(document).name("vault").layout(layout)
}
