//! Generation is deterministic, and the committed code is up to date.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;

use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_emit::{
    Enums, Evolution, Layout, Membership, Options, Package, Runtime, Sides, rpc,
};
use counterpart_model::rpc::PathSetting;
use counterpart_proto::{Documents, Loaded, Request};

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../..")
        .canonicalize()
        .expect("the repository is there")
}

fn load(name: &str, roots: &str, documents: Documents) -> Loaded {
    let mut sources = Sources::default();
    let mut diagnostics = Diagnostics::default();
    let request = Request { name, version: "1.0.0", roots: &[roots.to_owned()], documents };
    let loaded = counterpart_proto::load(&request, &mut sources, &mut diagnostics);
    let mut loaded = loaded.unwrap_or_else(|| panic!("{diagnostics:#?}"));
    // As in a build with default options.
    loaded.contract.prost.has_type_names = true;
    loaded.contract.prost.type_name_domains =
        vec![PathSetting { path: ".".to_owned(), value: "type.googleapis.com".to_owned() }];
    loaded
}

fn plugin() -> Loaded {
    load(
        "plugin",
        "provider/v1/provider.proto",
        Documents::folder(root().join("contracts/plugin"), "contracts/plugin"),
    )
}

fn kinds() -> Loaded {
    let common = ("common.proto", include_str!("../../drift/kinds/common.proto"));
    let store = ("store.proto", include_str!("../../drift/kinds/store.proto"));
    load("kinds", "store.proto", Documents::texts([common, store]))
}

fn generate(loaded: &Loaded) -> BTreeMap<String, String> {
    let contract = &loaded.contract.name.wire;
    let (name, membership) = match contract.as_str() {
        "plugin" => ("counterpart-plugin", Membership::Published),
        other => (other, Membership::Inheriting),
    };
    let options = Options {
        source: format!("contracts/{contract}"),
        layout: Layout::Crate(Package {
            name: name.to_owned(),
            runtime: Runtime::Workspace,
            membership,
        }),
        sides: Sides::Both,
        enums: Enums::Closed,
        command: "cargo xtask regenerate".to_owned(),
        evolution: Some(Evolution::default()),
        ..Options::default()
    };
    let input = rpc::Input {
        contract: &loaded.contract,
        descriptors: &loaded.descriptors,
        options: &options,
    };
    let mut diagnostics = Diagnostics::default();
    let (files, _) = rpc::emit(input, &mut diagnostics);
    assert!(diagnostics.is_empty(), "{diagnostics:#?}");
    files.into_iter().map(|file| (file.path, file.text)).collect()
}

#[test]
fn generation_is_deterministic() {
    assert_eq!(generate(&kinds()), generate(&kinds()));
}

#[test]
fn committed_code_is_up_to_date() {
    let folder = root().join("generated/plugin");
    let read = |path: &str| std::fs::read_to_string(folder.join(path)).unwrap_or_default();
    let files = generate(&plugin());
    let stale: Vec<&String> =
        files.iter().filter(|(path, text)| read(path) != **text).map(|(path, _)| path).collect();
    assert!(stale.is_empty(), "outdated, run `cargo xtask regenerate`: {stale:?}");
}

#[test]
fn generated_code_is_formatted() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("formatted");
    for (name, loaded) in [("plugin", plugin()), ("kinds", kinds())] {
        for (path, text) in generate(&loaded) {
            let path = folder.join(name).join(path);
            std::fs::create_dir_all(path.parent().expect("a file is in a folder"))
                .expect("a folder can be made");
            std::fs::write(path, text).expect("a file can be written");
        }
        let mut rustfmt = Command::new("rustfmt");
        rustfmt.args(["--check", "--edition", "2024", "--config-path"]).arg(root());
        let output =
            rustfmt.arg(folder.join(name).join("src/lib.rs")).output().expect("rustfmt is there");
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stdout));
    }
}

#[test]
fn the_page_lists_operations_and_codes() {
    insta::assert_snapshot!(rpc::page(&plugin().contract));
}

/// Compares the code for a contract with every kind of method and message. Files that prost and
/// tonic write are left out.
#[test]
fn every_kind() {
    let files = generate(&kinds());
    let own =
        files.iter().filter(|(path, _)| !path.contains("types") && !path.contains("transport"));
    let texts: Vec<String> = own.map(|(path, text)| format!("==> {path}\n{text}")).collect();
    insta::assert_snapshot!(texts.join("\n"));
}
