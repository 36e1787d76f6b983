//! Clients with the interface of progenitor: selections, and the table `[progenitor]` of
//! `counterpart.toml`.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::path::{Path, PathBuf};

use crate::command::{counterpart, folder, text};

const DOCUMENT: &str = r"openapi: 3.0.3
info: { title: Shop, version: 1.0.0 }
paths:
  /orders:
    get:
      operationId: getOrder
      tags: [orders]
      responses:
        '200': { description: An order., content: { application/json: { schema: { $ref: '#/components/schemas/order' } } } }
  /ping: { get: { operationId: ping, responses: { '204': { description: Alive. } } } }
components:
  schemas:
    order: { type: object, properties: { total: { type: string, format: money }, sku: { $ref: '#/components/schemas/Sku' } } }
    Sku: { type: string, maxLength: 8 }
";

/// The folder of a crate whose `counterpart.toml` ends with these options.
fn project(name: &str, document: &str, options: &str) -> PathBuf {
    let folder = folder(name);
    fs::write(folder.join("openapi.yaml"), document).unwrap();
    fs::write(folder.join("counterpart.toml"), format!("document = 'openapi.yaml'\n{options}"))
        .unwrap();
    folder
}

fn generate(folder: &Path, code: i32) -> String {
    let output = counterpart(folder, &["generate"]);
    assert_eq!(output.status.code(), Some(code), "{}", text(&output));
    text(&output)
}

fn read(folder: &Path, file: &str) -> String {
    fs::read_to_string(folder.join(file)).unwrap()
}

/// GitHub's document has such schemas. progenitor names both the `Option` and its content `Order`.
#[test]
fn a_selection_is_adapted_if_progenitor_would_define_a_name_twice() {
    let document = DOCUMENT.replace("order: { type", "order: { title: Order, nullable: true, type");
    for (operation, definitions) in [("getOrder", 1), ("ping", 0)] {
        let options = format!("client = 'progenitor'\noperation = '{operation}'");
        let folder = project("progenitor-twice", &document, &options);
        generate(&folder, 0);
        let code = read(&folder, "src/lib.rs");
        assert_eq!(
            code.matches("pub struct Order ").count() + code.matches("pub struct Order(").count(),
            definitions
        );
        assert_eq!(code.matches("pub async fn ").count(), 1, "{code}");
    }
}

/// The documents of Kubernetes have such schemas. progenitor would fill `created` with a `Default`
/// that `Time` lacks.
#[test]
fn a_selection_is_adapted_if_progenitor_would_write_an_impossible_default() {
    let schemas = "    Time: { type: string, format: date-time }
    Meta: { type: object, properties: { created: { allOf: [{ $ref: '#/components/schemas/Time' }], default: {} } } }
    Job: { type: object, properties: { meta: { allOf: [{ $ref: '#/components/schemas/Meta' }], default: {} } } }
";
    let document = DOCUMENT.replace("schemas/order", "schemas/Job") + schemas;
    let folder = project("progenitor-default", &document, "client = 'progenitor'\ntag = 'orders'");
    generate(&folder, 0);
    let code = read(&folder, "src/lib.rs");
    assert!(
        code.contains("pub created: ::std::option::Option<") && !code.contains("pub mod defaults"),
        "{code}"
    );
}

#[test]
fn a_crate_has_own_code_dependencies_and_metadata() {
    let options = "client = 'progenitor-builder'\nderive = ['PartialEq', 'serde::Serialize']\npackage.license = 'MIT'
        dependencies = { reqwest = '0.13.2', clap = '4', money = '2' }
        [progenitor]\ncli = true\nhttpmock = true\nextra = true\npre-hook = 'crate::extra::sign'
        [[progenitor.convert]]\nschema = { type = 'string', format = 'money' }\ntype = 'money::Money'";
    let folder = project("progenitor-crate", DOCUMENT, options);
    generate(&folder, 0);
    let manifest: toml::Table = read(&folder, "Cargo.toml").parse().unwrap();
    assert_eq!(manifest["package"]["license"].as_str(), Some("MIT"));
    assert_eq!(manifest["dependencies"]["reqwest"].as_str(), Some("0.13.2"));
    assert_eq!(manifest["features"]["cli"], toml::Value::from(vec!["dep:anyhow"]));
    assert_eq!(
        manifest["features"]["httpmock"],
        toml::Value::from(vec!["dep:httpmock", "dep:regex"])
    );
    let code = read(&folder, "src/lib.rs");
    for part in [
        "PartialEq",
        "schemars::JsonSchema",
        "crate::extra::sign",
        "money::Money",
        "pub mod extra;",
    ] {
        assert!(code.contains(part), "{part}");
    }
    assert!(!code.contains(" serde::Serialize"), "progenitor derives it already");
    assert!(
        read(&folder, "src/cli.rs").contains("GetOrder")
            && read(&folder, "src/mock.rs").contains("GetOrderWhen")
    );

    fs::write(folder.join("src/extra.rs"), "// Mine.").unwrap();
    generate(&folder, 0);
    assert!(counterpart(&folder, &["generate", "--check"]).status.success());
    fs::write(folder.join("counterpart.toml"), "document = 'openapi.yaml'\nclient = 'progenitor'")
        .unwrap();
    generate(&folder, 0);
    assert_eq!(read(&folder, "src/extra.rs"), "// Mine.");
    assert!(!folder.join("src/cli.rs").exists() && !folder.join("src/mock.rs").exists());
}

#[test]
fn wrong_options_are_explained() {
    let cases = [
        ("tag = 'separate'", "unknown field `tag`"),
        ("tags = 'separate'", "positional arguments with separate tags"),
        ("cli = true", "set `client = \"progenitor-builder\"`"),
        ("cli-bounds = ['Send']", "has no effect without `cli = true`"),
        ("client-path = 'sdk'", "`client-path` has no effect on a generated crate"),
        (
            "inner-type = 'u8; fn a() {}'",
            "`inner-type` in `[progenitor]`: `u8; fn a() {}` is not a Rust type",
        ),
        ("inner-type = 'state::State'", "the `state` crate, which is not a dependency"),
        ("pre-hook = 'a b'", "`a b` is not a function path"),
        ("pre-hook = 'crate::extra::sign'", "set `extra = true`"),
        ("crates.money = '1'", "`1` is not a version such as `1.2.0`"),
        ("patch.Ordre.derives = ['Eq']", "the client has no type `Ordre`"),
        ("patch.Order.rename = 'type'", "`type` is not a valid Rust type name"),
        ("patch.Order.rename = 'Sku'", "it defines `Sku` twice"),
        ("patch.Order.attributes = ['must_use']", "`must_use` is not an attribute"),
        ("replace.order.type = 'u8'", "the client has no schema `order`; did you mean `Order`?"),
        ("replace.Sku = { type = 'u8', impls = ['Eq'] }", "unknown variant `Eq`"),
        (
            "convert = [{ schema = { type = 'text' }, type = 'u8' }]",
            "the `schema` for `u8` is invalid",
        ),
        (
            "convert = [{ schema = { format = 'ip' }, type = 'std::net::IpAddr' }]",
            "no schema equals the `schema`",
        ),
    ];
    for (option, message) in cases {
        let folder = project(
            "progenitor-wrong",
            DOCUMENT,
            &format!("client = 'progenitor'\n[progenitor]\n{option}"),
        );
        let output = generate(&folder, 2);
        assert!(output.contains(message) && !output.contains("panicked"), "{option}: {output}");
        assert!(!folder.join("src").exists(), "{option}");
    }
    let output = generate(&project("progenitor-wrong", DOCUMENT, "progenitor.timeout = 5"), 2);
    assert!(output.contains("`[progenitor]` has no effect without `client = "), "{output}");
}

#[test]
fn code_that_names_the_module_gen_of_schemars_gets_an_edition_that_allows_it() {
    for (sku, edition) in [("type: integer, enum: [1, 2]", "2021"), ("type: integer", "2024")] {
        let document = DOCUMENT.replace("type: string, maxLength: 8", sku);
        let folder = project(
            "progenitor-edition",
            &document,
            "client = 'progenitor-builder'\nprogenitor.cli = true",
        );
        generate(&folder, 0);
        let manifest = read(&folder, "Cargo.toml");
        assert!(manifest.contains(&format!("edition = \"{edition}\"")), "{manifest}");
    }
}

#[test]
fn an_operation_that_progenitor_skips_is_not_counted() {
    let upload = "  /files: { post: { operationId: upload, \
                  requestBody: { content: { multipart/form-data: \
                  { schema: { properties: { name: { type: string } } } } } }, \
                  responses: { '204': { description: Done. } } } }\ncomponents:\n";
    let document = DOCUMENT.replace("components:\n", upload);
    let printed = generate(&project("progenitor-count", &document, "client = 'progenitor'"), 0);
    assert!(printed.contains("2 of 3 operations are supported; 1 skipped"), "{printed}");
    assert!(printed.contains("missing operations: `upload`\n"), "{printed}");
}
