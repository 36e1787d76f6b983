//! The structs that keep undeclared properties, and what `init` tells the author of a client about
//! lost data.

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
fn a_client_keeps_undeclared_properties_of_what_it_can_send_back() {
    let closed = DOCUMENT.replace("type: object,", "type: object, additionalProperties: false,");
    let split = DOCUMENT.replace("type: integer", "type: integer, writeOnly: true");
    let unsent = DOCUMENT.replace("requestBody:", "x-body:");
    let client = "only = 'client'";
    for (document, options, expected) in [
        (DOCUMENT, client.to_owned(), [1, 0]),
        (DOCUMENT, format!("{client}\nkeep-undeclared-properties = false"), [0, 0]),
        (DOCUMENT, format!("{client}\n{KEY}"), [0, 1]),
        (DOCUMENT, String::new(), [0, 0]),
        (DOCUMENT, "only = 'server'".to_owned(), [0, 0]),
        (DOCUMENT, "only = 'types'".to_owned(), [0, 0]),
        (&closed, client.to_owned(), [1, 0]),
        (&closed, format!("{client}\n{KEY}"), [1, 0]),
        (&split, client.to_owned(), [2, 0]),
        (&unsent, client.to_owned(), [0, 0]),
    ] {
        let api = project("undeclared-fields", document).join("api");
        let text = format!("document = '../openapi.yaml'\n{options}");
        write_if_changed(&api.join("counterpart.toml"), &text);
        run(&api, "generate", 0);

        let types = fs::read_to_string(api.join("src/types.rs")).unwrap();
        let fields = ["counterpart::UndeclaredProperties", "BTreeMap<String, Json>"]
            .map(|ty| types.matches(&format!("pub additional: {ty}")).count());
        assert_eq!(fields, expected, "{options}\n{types}");
    }
}

#[test]
fn init_only_gives_advice_that_applies() {
    let array = "{ type: array, items: { type: string } }";
    for (document, arguments, expected) in [
        (DOCUMENT.to_owned(), " --only client", true),
        (DOCUMENT.to_owned(), " --only server", false),
        (DOCUMENT.to_owned(), "", true),
        (DOCUMENT.replace("{ type: string }", array), " --only client", false),
    ] {
        let root = project("undeclared-cases", &document);
        let printed = run(&root, &format!("init openapi.yaml --output api{arguments}"), 0);
        assert_eq!(printed.contains(array), expected, "{printed}");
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
