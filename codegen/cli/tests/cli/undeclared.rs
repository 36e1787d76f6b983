//! The `keep-undeclared-properties` key, and what `init` tells the author of a client about lost
//! data.

use std::fs;
use std::path::PathBuf;

use counterpart_test_support::drift::write_if_changed;

use crate::command::folder;
use crate::workspace::run;

const KEY: &str = "keep-undeclared-properties = true";
const DOCUMENT: &str = "
openapi: 3.1.0
info: { title: Vaults, version: 1.0.0 }
paths:
  /vault:
    get:
      operationId: GetVault
      responses:
        '200':
          description: The vault.
          headers: { set-cookie: { schema: { type: string } } }
          content: { application/json: { schema: { $ref: '#/components/schemas/Vault' } } }
    put:
      operationId: PutVault
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Vault' } } } }
      responses: { '204': { description: Saved. } }
components:
  schemas:
    Vault: { type: object, properties: { days: { type: integer } } }
";

fn project(name: &str, document: &str) -> PathBuf {
    let root = folder(name);
    write_if_changed(&root.join("Cargo.toml"), "[workspace]\n");
    write_if_changed(&root.join("openapi.yaml"), document);
    root
}

#[test]
fn init_suggests_the_key_without_setting_it() {
    let root = project("undeclared-advice", DOCUMENT);
    let printed = run(&root, "init openapi.yaml --only client --output api", 0);
    assert!(printed.contains("`PutVault`") && printed.contains(KEY), "{printed}");

    let read = |file: &str| fs::read_to_string(root.join("api").join(file)).unwrap();
    let options = read("counterpart.toml");
    assert!(!options.contains("undeclared") && !read("src/types.rs").contains("additional"));
    write_if_changed(&root.join("api/counterpart.toml"), &format!("{KEY}\n{options}"));
    run(&root, "generate", 0);
    assert!(read("src/types.rs").contains("pub additional: BTreeMap<String, Json>"));
}

#[test]
fn init_only_gives_advice_that_applies() {
    let array = "{ type: array, items: { type: string } }";
    let closed = "type: object, additionalProperties: false,";
    for (document, arguments, expected) in [
        (DOCUMENT.to_owned(), " --only client", [true, true]),
        (DOCUMENT.to_owned(), " --only server", [false, false]),
        (DOCUMENT.to_owned(), "", [false, true]),
        (DOCUMENT.replace("put:", "patch:"), " --only client", [false, true]),
        (DOCUMENT.replace("type: object,", closed), " --only client", [false, true]),
        (DOCUMENT.replace("{ type: string }", array), " --only client", [true, false]),
    ] {
        let root = project("undeclared-cases", &document);
        let printed = run(&root, &format!("init openapi.yaml --output api{arguments}"), 0);
        assert_eq!([KEY, array].map(|advice| printed.contains(advice)), expected, "{printed}");
    }
}

#[test]
fn the_key_is_refused_outside_client_only_crates() {
    for (options, expected) in [
        ("", "only for client-only crates"),
        ("only = 'server'", "only for client-only crates"),
        ("only = 'types'", "only for client-only crates"),
        ("client = 'progenitor'", "has no effect on progenitor-style clients"),
    ] {
        let api = project("undeclared-refused", DOCUMENT).join("api");
        let options = format!("document = '../openapi.yaml'\n{KEY}\n{options}");
        write_if_changed(&api.join("counterpart.toml"), &options);
        let printed = run(&api, "generate", 2);
        assert!(printed.contains(expected), "{options}\n{printed}");
    }
}

#[test]
fn a_note_gives_the_overlay_that_opens_closed_schemas() {
    for keyword in ["additionalProperties", "unevaluatedProperties"] {
        let closed = DOCUMENT.replace("type: object,", &format!("type: object, {keyword}: false,"));
        let root = project("undeclared-closed", &closed);
        let api = root.join("api");
        let configure = |more: &str| {
            let options = "document = '../openapi.yaml'\nonly = 'client'";
            write_if_changed(&api.join("counterpart.toml"), &format!("{options}\n{KEY}\n{more}"));
        };
        configure("");
        assert!(!run(&api, "generate", 0).contains("no effect"));

        configure("tolerant = true");
        assert!(run(&api, "check --fail-on-warnings", 0).contains("the closed schema `Vault`"));
        let printed = run(&api, "generate", 0);
        let action =
            printed.split("overlay action: `").nth(1).and_then(|rest| rest.split('`').next());
        let overlay = format!("overlay: 1.1.0\nactions: [{}]", action.unwrap_or_default());
        write_if_changed(&root.join("open.yaml"), &overlay);

        configure("tolerant = true\noverlay = '../open.yaml'");
        assert!(!run(&api, "generate", 0).contains("no effect"));
        assert!(
            fs::read_to_string(api.join("src/types.rs"))
                .is_ok_and(|text| text.contains("pub additional"))
        );
    }
}
