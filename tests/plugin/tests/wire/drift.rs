//! Each change of a gRPC contract must break hand-written code exactly where the code uses what
//! changed.

#[path = "../../drift/rows.rs"]
mod rows;

use std::path::Path;

use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_emit::{
    Enums, Evolution, Layout, Membership, Options, Package, Runtime, Sides, rpc,
};
use counterpart_model::rpc::Contract;
use counterpart_proto::{Documents, Loaded, Request};
use counterpart_test_support::drift::{Row, VersionError, Workspace, write_if_changed};
use counterpart_test_support::root;
use rows::ROWS;

const BASE: &str = include_str!("../../drift/base.proto");
const SERVER: &str = include_str!("../../drift/server.rs");
const CLIENT: &str = include_str!("../../drift/client.rs");

#[test]
fn changes_break_the_code_that_uses_them_and_no_other() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("drift-proto");
    let workspace = Workspace { prefix: "proto", folder };
    for (index, row) in ROWS.iter().enumerate() {
        write_row(&workspace, index, row);
    }
    write_kinds(&workspace.folder);
    let version = VersionError { message: "contract `vault` is now 1.1.0", names: &[] };
    let wrong = workspace.check(ROWS, &["kinds"], version);
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// Writes a contract with every kind of method and message, in two packages and two services. Its
/// code has to compile.
fn write_kinds(folder: &Path) {
    let common = ("common.proto", include_str!("../../drift/kinds/common.proto"));
    let store = ("store.proto", include_str!("../../drift/kinds/store.proto"));
    let loaded = load_all("kinds", "1.0.0", &["store.proto"], Documents::texts([common, store]));
    let options = options("kinds", &loaded.contract, &loaded.contract);
    generate(&folder.join("kinds"), &loaded, &options);
}

fn generate(folder: &Path, loaded: &Loaded, options: &Options) {
    let input =
        rpc::Input { contract: &loaded.contract, descriptors: &loaded.descriptors, options };
    let mut diagnostics = Diagnostics::default();
    for file in rpc::emit(input, &mut diagnostics).0 {
        write_if_changed(&folder.join(&file.path), &file.text);
    }
    assert!(diagnostics.is_empty(), "{diagnostics:#?}");
}

fn load(version: &str, text: &str) -> Loaded {
    load_all("vault", version, &["vault.proto"], Documents::texts([("vault.proto", text)]))
}

fn load_all(name: &str, version: &str, roots: &[&str], documents: Documents) -> Loaded {
    let roots: Vec<String> = roots.iter().map(ToString::to_string).collect();
    let mut sources = Sources::default();
    let mut diagnostics = Diagnostics::default();
    let request = Request { name, version, roots: &roots, documents };
    let loaded = counterpart_proto::load(&request, &mut sources, &mut diagnostics);
    loaded.unwrap_or_else(|| panic!("{diagnostics:#?}"))
}

fn write_row(workspace: &Workspace, index: usize, row: &Row) {
    let now = load("1.1.0", &row.edit(BASE));
    let vault = workspace.package(index, "vault");
    let options = options(&vault, &load("1.0.0", BASE).contract, &now.contract);
    generate(&workspace.folder.join(vault), &now, &options);
    let tonic = "tonic = { version = \"0.14\", default-features = false }\n";
    workspace.write_sides(index, SERVER, CLIENT, tonic);
}

fn options(package: &str, before: &Contract, now: &Contract) -> Options {
    let runtime = Runtime::Path(root().join("codegen/runtime-grpc").display().to_string());
    Options {
        layout: Layout::Crate(Package {
            name: package.to_owned(),
            runtime,
            membership: Membership::Plain,
        }),
        sides: Sides::Both,
        enums: Enums::Closed,
        command: "cargo test".to_owned(),
        source: "vault.proto".to_owned(),
        evolution: Evolution::new(now, std::slice::from_ref(before)),
        ..Options::default()
    }
}
