//! Messages that keep the author of a new service from a wrong conclusion.

use std::fs;

use crate::command::{DOCUMENT, folder};
use crate::workspace::run;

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
        fs::write(
            root.join("up.yaml"),
            format!("{theirs}\nPet: {{ readOnly: false, deprecated: false, {keywords} }}"),
        )
        .unwrap();

        let printed = run(&root, "check openapi.yaml", 0);
        assert!(printed.contains("up.yaml:"), "{printed}");
        let named = printed.split("this file is ").nth(1).and_then(|rest| rest.split(',').next());
        assert_eq!(named, declared, "{printed}");
    }
}
