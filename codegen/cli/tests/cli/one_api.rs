//! Every way to generate or read a contract follows the same rules.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use counterpart_build::{Build, generate_workspace};
use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::programs::Program;

use crate::init::{contents, empty, files, package};
use crate::remote::{Site, get};
use crate::workspace::run;

/// A contract in each language, as [`project`] writes them.
pub(crate) const CONTRACTS: [&str; 3] = ["shop.yaml", "shop.proto", "crds"];

const DOCUMENT: &str = "openapi: 3.2.0
info: { title: Shop, version: 1.0.0 }
paths:
  /orders:
    get:
      operationId: listOrders
      parameters:
        - { name: after, in: query, schema: { type: integer, minimum: 0 } }
        - { name: shelf, in: cookie, style: cookie, schema: { type: string } }
      responses: { '204': { description: Done. }, '400': { description: Invalid. } }
components:
  schemas:
    Order: { type: object, properties: { price: { type: number, format: decimal } } }
";
const PROTO: &str = "syntax = 'proto3';
package shop;
message Order {}
service Shop { rpc Get(Order) returns (Order); }
";
const DEFINITION: &str = include_str!("../../templates/provider/crds/greetings.yaml");

/// A package with each of [`CONTRACTS`].
pub(crate) fn project(name: &str) -> PathBuf {
    let root = package(name);
    write_if_changed(&root.join("shop.yaml"), DOCUMENT);
    write_if_changed(&root.join("shop.proto"), PROTO);
    write_if_changed(&root.join("crds/greetings.yaml"), DEFINITION);
    root
}

#[test]
fn each_command_and_the_library_write_the_code_of_init() {
    for arguments in CONTRACTS.into_iter().chain(["shop.yaml --sdk"]) {
        let root = project("one-api-init");
        run(&root, &format!("init {arguments} --name api --output api"), 0);
        let expected = files(&root.join("api/src"));

        let root = project("one-api-generate");
        let source = root.join("api/src");
        run(&root, &format!("generate {arguments} --output api"), 0);
        assert_eq!(files(&source), expected, "{arguments}");

        for command in ["generate", "generate --workspace", "generate --output api --handlers"] {
            fs::remove_dir_all(&source).unwrap();
            run(&root, command, 0);
            assert_eq!(files(&source), expected, "{arguments}: {command}");
        }

        fs::remove_dir_all(&source).unwrap();
        generate_workspace(&root).unwrap().write().unwrap();
        assert_eq!(files(&source), expected, "{arguments}");
    }
}

#[test]
fn a_build_script_declares_the_items_of_init() {
    // Modules spell their paths and feature gates differently than a crate.
    let declarations = |folder: &Path| {
        let code: String = files(folder).into_values().collect();
        let items = code.lines().map(str::trim).filter(|line| line.starts_with("pub "));
        let names = items.map(|line| line.split(['(', '<', ':', '=', '{', ';']).next().unwrap());
        let mut names: Vec<String> = names.map(|name| name.trim().to_owned()).collect();
        // Only a crate lists its services, since modules share their scope with the user's items.
        names
            .retain(|name| !name.starts_with("pub use") && !name.ends_with("SERVICE_CONSTRUCTORS"));
        names.sort();
        names
    };
    for contract in CONTRACTS {
        let root = project("one-api-script");
        run(&root, &format!("init {contract} --name api --output api"), 0);
        Build::new(root.join(contract)).name("api").compile_into(&root.join("out")).unwrap();

        let expected = declarations(&root.join("api/src"));
        assert!(expected.iter().any(|name| name.starts_with("pub struct")), "{expected:?}");
        assert_eq!(declarations(&root.join("out/api")), expected, "{contract}");
    }
}

#[test]
fn the_provider_template_has_the_code_of_init() {
    let root = empty("one-api-template");
    run(&root, "new shop --template provider", 0);
    let provider = root.join("shop");
    run(&provider, "init crds --name kinds --output kinds", 0);

    assert_eq!(files(&provider.join("api/src")), files(&provider.join("kinds/src")));
}

#[test]
fn a_document_without_a_crate_is_read_like_a_generated_server_reads_it() {
    let root = project("one-api-tools");
    assert_eq!(run(&root, "check shop.yaml", 0), "1 of 1 operations are supported\n");

    let required = DOCUMENT.replace("style: cookie", "style: cookie, required: true");
    write_if_changed(&root.join("next.yaml"), &required);
    let changes = run(&root, "diff shop.yaml next.yaml", 1);
    assert!(changes.contains("`shelf`") && changes.contains("required"), "{changes}");

    let server = Site::start(&[]);
    let plan = run(&root, &format!("conform {} shop.yaml --dry-run", server.url), 0);
    assert!(plan.contains("GET /orders"), "{plan}");

    let mut mock = Command::new(env!("CARGO_BIN_EXE_counterpart"));
    mock.args(["mock", "--listen=0", "shop.yaml"]).current_dir(&root);
    let mut mock = Program::start(mock.stdout(Stdio::piped()).stderr(Stdio::null()));
    let address = mock.read_address().unwrap();
    for (after, status) in [(i64::MAX.unsigned_abs(), 204), (1 << 63, 400)] {
        let response = get(&address, &format!("/orders?after={after}"));
        assert!(response.starts_with(&format!("HTTP/1.1 {status}")), "{response}");
    }
}

#[test]
fn new_without_a_template_points_to_init() {
    let root = empty("one-api-new");
    let before = contents(&root);
    for command in ["new", "new shop", "new shop --from openapi.yaml", "new shop -I protos"] {
        let printed = run(&root, command, 2);
        assert!(printed.contains("run `counterpart init CONTRACT`"), "{printed}");
    }
    assert_eq!(contents(&root), before);
}
