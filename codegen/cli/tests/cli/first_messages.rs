//! Messages that keep the author of a new service from a wrong conclusion.

use std::fs;

use crate::command::{DOCUMENT, folder};
use crate::init::empty;
use crate::workspace::run;

#[test]
fn init_says_that_a_broken_reference_fails_the_tests() {
    let note = "`counterpart generate` and `cargo test` fail until every reference resolves";
    let broken = DOCUMENT
        .replace("schemas/Pet'", "schemas/Gone'")
        .replace("paths:", "paths:\n  /a: { get: { responses: { '204': { description: A. } } } }");
    for (document, code) in [(DOCUMENT, 0), (&broken, 1)] {
        let root = empty("init-broken-reference");
        fs::write(root.join("openapi.yaml"), document).unwrap();

        let printed = run(&root, "init openapi.yaml", 0);
        assert_eq!(printed.contains(note), code == 1, "{printed}");
        run(&root, "generate", code);
    }
}

#[test]
fn an_authorization_parameter_gets_an_overlay_that_protects_its_operations() {
    const PUBLIC: &str = "anyone can call the operation";

    const SCHEMA: &str = "schema: { type: string }";
    const TAKEN: &str = "openapi: 3.1.0
components: { securitySchemes: { bearerAuth: { type: apiKey, in: header, name: X-Token } } }";

    for (head, ty, security, scheme) in [
        ("openapi: 3.1.0", SCHEMA, "", "bearerAuth"),
        ("swagger: '2.0'", "type: string", "", "bearerAuth"),
        ("openapi: 3.1.0", SCHEMA, "security: [{}],", "bearerAuth"),
        (TAKEN, SCHEMA, "", "bearerAuth2"),
    ] {
        let root = folder("authorization-parameter");
        let document = format!(
            "{head}
info: {{ title: Notes, version: 1.0.0 }}
paths:
  /notes:
    parameters: [{{ name: Authorization, in: header, required: true, {ty} }}]
    put: {{ operationId: put, {security} responses: {{ '204': {{ description: Done. }} }} }}
    delete: {{ operationId: delete, responses: {{ '204': {{ description: Done. }} }} }}
"
        );
        fs::write(root.join("openapi.yaml"), document).unwrap();
        let printed = run(&root, "generate openapi.yaml --output client --only client", 0);
        assert!(printed.contains("with_credential") && !printed.contains(PUBLIC), "{printed}");

        let printed = run(&root, "generate openapi.yaml --output public --only server", 0);
        assert_eq!(printed.matches(PUBLIC).count(), 1, "{printed}");
        let actions: Vec<&str> =
            printed.split('`').filter(|part| part.starts_with("{ target")).collect();
        let overlay = format!("overlay: 1.1.0\nactions: [{}]", actions.join(", "));
        fs::write(root.join("secure.yaml"), overlay).unwrap();

        let secure = "generate openapi.yaml --output secure --only server --overlay secure.yaml";
        assert!(!run(&root, secure, 0).contains(PUBLIC));
        let code = fs::read_to_string(root.join("secure/src/operations.rs")).unwrap();
        assert_eq!(code.matches(&format!(r#"[["{scheme}"]]"#)).count(), 2, "{code}");
    }
}

#[test]
fn a_valid_file_of_another_version_is_not_blamed() {
    for (ours, theirs, keywords, declared) in [
        ("3.1.0", "openapi: 3.0.3", "type: string, nullable: true", Some("OpenAPI 3.0")),
        ("3.1.0", "openapi: 3.0.3", "minimum: 0, exclusiveMinimum: true", Some("OpenAPI 3.0")),
        ("3.0.3", "openapi: 3.1.0", "type: [string, 'null']", Some("OpenAPI 3.1")),
        ("3.0.3", "openapi: 3.1.0", "const: a", Some("OpenAPI 3.1")),
        ("3.0.3", "swagger: '2.0'", "type: file", Some("Swagger 2.0")),
        ("3.1.0", "openapi: 3.1.1", "type: string, nullable: true", None),
        ("3.1.0", "openapi: 3.0.3", "type: strng", None),
        ("3.1.0", "openapi: 3.0.3", "type: file", None),
        ("3.0.3", "openapi: 3.1.0", "type: 'null'", Some("OpenAPI 3.1")),
        // Only the value counts, not how its message ends.
        ("3.0.3", "openapi: 3.1.0", "type: 'not `null'", None),
        ("3.1.0", "", "type: string, nullable: true", None),
    ] {
        let root = folder("mixed-versions");
        let document = DOCUMENT.replace("3.1.0", ours).replace("#/components/schemas", "up.yaml#");
        fs::write(root.join("openapi.yaml"), document).unwrap();
        fs::write(root.join("up.yaml"), format!("{theirs}\nPet: {{ {keywords} }}")).unwrap();

        let printed = run(&root, "check openapi.yaml", 0);
        assert!(printed.contains("up.yaml:"), "{printed}");
        let named = printed.split("this file is ").nth(1).and_then(|rest| rest.split(',').next());
        assert_eq!(named, declared, "{printed}");
    }
}
