//! A new error of one operation leaves the generated code of the others as it is.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::collections::BTreeMap;
use std::path::Path;

use counterpart_build::Build;

/// `ERROR` stands for one more response of the first operation. The second has prepared responses,
/// a scheme and patterns.
const DOCUMENT: &str = "
openapi: 3.1.0
info: { title: Shop, version: 1.0.0 }
security: [{ key: [] }]
paths:
  /carts:
    post:
      operationId: AddCart
      tags: [carts]
      requestBody: { content: { application/json: { schema: { type: object } } } }
      responses:
        '204': { description: Added. }
        '409': { description: It exists. }
        ERROR
  /orders:
    post:
      operationId: AddOrder
      tags: [orders]
      requestBody:
        content: { application/json: { schema: { properties: { code: { type: string, pattern: '^[a-z]+$' } } } } }
      responses:
        '204': { description: Added. }
        '400':
          description: Invalid.
          content: { application/json: { schema: { type: object, properties: { message: { type: string } } } } }
        '401': { description: No key. }
        '500':
          description: Failed.
          content: { application/json: { schema: { type: object, required: [code], properties: { code: { const: failed } } } } }
components:
  securitySchemes: { key: { type: apiKey, in: header, name: X-Key } }
";

/// The generated Rust files by their paths.
fn generated(error: &str) -> BTreeMap<String, String> {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("new-errors");
    std::fs::create_dir_all(&folder).unwrap();
    let document = folder.join("openapi.yaml");
    std::fs::write(&document, DOCUMENT.replace("ERROR", error)).unwrap();
    let product = Build::new(document).name("shop").generate(&mut |_| ()).unwrap().into_product();
    assert!(!product.has_errors(), "{:?}", product.diagnostics);
    product.files.into_iter().map(|file| (file.path, file.text)).collect()
}

fn response(status: u16, properties: &str) -> String {
    let schema = format!("{{ type: object, required: [code], properties: {{ {properties} }} }}");
    format!(
        "'{status}': {{ description: New., content: {{ application/json: {{ schema: {schema} }} \
         }} }}"
    )
}

/// The declarations of a file that mention a name, without the lists of types that share a trait.
fn declarations<'t>(text: &'t str, name: &str) -> Vec<&'t str> {
    let is_declaration = |block: &&str| block.contains("! {\n") && block.contains("pub ");
    text.split("\n\n").filter(is_declaration).filter(|block| block.contains(name)).collect()
}

#[test]
fn other_operations_keep_their_lines() {
    let before = generated("");
    let new_errors = [
        ("bare", "'413': { description: Too large. }".to_owned()),
        ("same-status", response(400, "code: { type: integer }, detail: { type: string }")),
        ("coded", response(401, "code: { const: unauthenticated }")),
        ("same-pattern", response(404, "code: { type: string, pattern: '^[a-z]+$' }")),
    ];
    for (name, error) in new_errors {
        let after = generated(&error);
        assert_ne!(after["operations/carts.rs"], before["operations/carts.rs"], "{name}");
        for module in ["client", "operations", "server", "surface"] {
            let file = format!("{module}/orders.rs");
            assert_eq!(after[&file], before[&file], "{name}: {file}");
        }
        let types = declarations(&before["types.rs"], "AddOrder");
        assert!(types.iter().any(|declaration| declaration.contains("_PATTERN")));
        assert_eq!(declarations(&after["types.rs"], "AddOrder"), types, "{name}");
    }
}
