//! The warning about aliases that cannot hide a secret.

use std::path::Path;

use counterpart_build::{Build, Sides};

const DOCUMENT: &str = "
openapi: 3.1.0
info: { title: Vault, version: 1.0.0 }
paths: { /a: { get: { operationId: get, responses: { '204': { description: Done. } } } } }
components:
  schemas:
    Name: { type: string, minLength: 1 }
    Pin: { type: string, x-counterpart: { secret: true } }
    Pins: { type: array, items: { $ref: '#/components/schemas/Pin' } }
    Words: { type: array, items: { type: string, format: password } }
    Login: { properties: { pins: { $ref: '#/components/schemas/Pins' }, next: { $ref: '#/components/schemas/Login' } } }
";

#[test]
fn each_choice_that_makes_a_secret_an_alias_has_one_warning() {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("secret-aliases.yaml");
    std::fs::write(&path, DOCUMENT).unwrap();
    let build = || Build::new(&path).sides(Sides::Client);
    let warned = |build: Build| -> Vec<String> {
        let product = build.generate(&mut |_| ()).unwrap().into_product();
        let found = product.diagnostics.iter().filter(|found| found.code.id == "CP2907");
        found.map(|found| found.message.split('`').nth(1).unwrap().to_owned()).collect()
    };

    assert_eq!(warned(build().schema_type("Pin", "String")), ["Pin"]);
    assert_eq!(warned(build().schema_type("Login", "crate::Login")), ["Login"]);
    assert_eq!(warned(build().schema_type("Words", "Vec<String>")), ["Words"]);
    assert!(warned(build().format_type("password", "String")).is_empty());
    assert!(warned(build().schema_type("Name", "String")).is_empty());
}
