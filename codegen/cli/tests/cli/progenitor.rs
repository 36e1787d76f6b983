//! Clients with the interface of progenitor: selections, and the table `[progenitor]` of `counterpart.toml`.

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
    fs::write(folder.join("counterpart.toml"), format!("document = 'openapi.yaml'\n{options}")).unwrap();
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
        assert_eq!(code.matches("pub struct Order ").count() + code.matches("pub struct Order(").count(), definitions);
        assert_eq!(code.matches("pub async fn ").count(), 1, "{code}");
    }
}

/// The documents of Kubernetes have such schemas. progenitor would fill `created` with a `Default` that `Time` lacks.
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
    assert!(code.contains("pub created: ::std::option::Option<") && !code.contains("pub mod defaults"), "{code}");
}
