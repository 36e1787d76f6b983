//! Documents that the user does not control: parts of them, and overlays.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::path::PathBuf;

use crate::command::{counterpart, folder, text};
use crate::documents::{read, run};

const SHOP: &str = "
openapi: 3.1.0
info: { title: Shop, version: 1.0.0 }
paths:
  /pets:
    get:
      operationId: pets/list
      tags: [shop, public]
      responses: { '200': { description: All., content: { application/json: { schema: { $ref: '#/components/schemas/Pet' } } } } }
    delete: { operationId: pets/remove, tags: [shop, animals], responses: { '204': { description: Done. } } }
  /orders:
    get:
      operationId: listOrders
      tags: [shop]
      responses: { '200': { description: All., content: { application/json: { schema: { $ref: '#/components/schemas/Order' } } } } }
components:
  schemas:
    Pet: { properties: { owner: { $ref: '#/components/schemas/Owner' } } }
    Owner: { required: [name], properties: { name: { type: string } } }
    Order: { properties: { phone: { type: string, format: phone } } }
";

fn shop(name: &str) -> PathBuf {
    let folder = folder(name);
    fs::write(folder.join("openapi.yaml"), SHOP).unwrap();
    folder
}

/// The names that follow a text in a file.
fn names(code: &str, before: &str) -> Vec<String> {
    let name = |rest: &str| rest.chars().take_while(|c| c.is_alphanumeric() || *c == '_').collect();
    code.split(before).skip(1).map(name).collect()
}

#[test]
fn a_selection_has_only_its_operations_and_their_types() {
    for (selection, requests, types) in [
        ("--tag public", &["PetsListRequest"][..], &["Pet", "Owner"][..]),
        (
            "--operation list_orders --operation pets/remove",
            &["PetsRemoveRequest", "ListOrdersRequest"],
            &["Order"],
        ),
        (
            "--tag public --operation listOrders",
            &["PetsListRequest", "ListOrdersRequest"],
            &["Pet", "Owner", "Order"],
        ),
    ] {
        let folder = shop("selection");
        run(&folder, "publish openapi.yaml");
        let printed = run(&folder, &format!("generate openapi.yaml -o api {selection}"));
        assert!(
            printed.contains(&format!("{0} of {0} selected operations", requests.len())),
            "{printed}"
        );
        assert_eq!(printed.contains("format: phone"), types.contains(&"Order"), "{printed}");
        assert_eq!(names(&read(&folder, "api/src/operations.rs"), "pub struct "), requests);
        assert_eq!(names(&read(&folder, "api/src/types.rs"), "pub struct "), types);
        assert_eq!(
            read(&folder, "api/openapi.json").matches("operationId").count(),
            requests.len()
        );
        run(&folder.join("api"), "generate --check");
    }
}

#[test]
fn a_name_that_selects_nothing_is_refused() {
    let folder = shop("unknown-selection");
    let output = counterpart(
        &folder,
        &["generate", "openapi.yaml", "-o", "api", "--tag", "animal", "--operation", "x"],
    );
    let expected = "error: no operation has the tag `animal`; did you mean `animals`?\nno operation has the name `x`\n";
    assert_eq!(output.status.code(), Some(2));
    // Outside a checkout, the command first warns that it does not know its runtime.
    assert!(text(&output).ends_with(expected), "{}", text(&output));
    assert!(!folder.join("api").exists());
}

#[test]
fn idempotent_operations_are_named_by_id_or_method() {
    let folder = shop("idempotent");
    run(&folder, "generate openapi.yaml -o api");
    let saved = read(&folder, "api/counterpart.toml");
    let generate = |lines: &str| {
        fs::write(folder.join("api/counterpart.toml"), format!("{saved}{lines}\n")).unwrap();
        counterpart(&folder.join("api"), &["generate"])
    };
    assert!(generate("idempotent = ['pets/remove', 'list_*']").status.success());
    let client = read(&folder, "api/src/client.rs");
    assert!(
        client.contains(r#"with_idempotent_requests(&["PetsRemoveRequest", "ListOrdersRequest"])"#),
        "{client}"
    );
    for (lines, expected) in [
        (
            "idempotent = 'list_order'",
            "`list_order` in `idempotent` matches no generated operation; did you mean `list",
        ),
        ("idempotent = '*'\nonly = 'server'", "`idempotent` has no effect on servers"),
        (
            "idempotent = '*'\nclient = 'progenitor'",
            "`idempotent` has no effect on progenitor-style clients",
        ),
    ] {
        let output = generate(lines);
        assert!(
            output.status.code() == Some(2) && text(&output).contains(expected),
            "{}",
            text(&output)
        );
    }
}

#[test]
fn overlays_change_the_code_and_not_the_document() {
    let folder = shop("overlays");
    let overlay = "overlay: 1.0.0\nactions:\n  \
        - { target: \"$.paths['/pets'].get\", update: { operationId: allPets } }\n  \
        - { target: $.components.schemas.Owner.required, remove: true }\n  \
        - { target: $.components.schemas.Owner.properties, update: { tag: { $ref: tag.yaml } } }\n";
    fs::write(folder.join("fixes.yaml"), overlay).unwrap();
    fs::write(folder.join("tag.yaml"), "enum: [red, blue]").unwrap();
    run(&folder, "generate openapi.yaml -o api --overlay fixes.yaml");
    assert!(read(&folder, "api/src/client.rs").contains("fn all_pets"));
    let types = read(&folder, "api/src/types.rs");
    assert!(
        types.contains("pub name: Option<String>") && types.contains("pub tag: Option<Tag>"),
        "{types}"
    );
    assert_eq!(read(&folder, "openapi.yaml"), SHOP);
    run(&folder.join("api"), "generate --check");
    fs::remove_file(folder.join("fixes.yaml")).unwrap();
    let printed = text(&counterpart(&folder.join("api"), &["generate"]));
    assert!(
        printed.contains("fixes.yaml` does not exist") && printed.contains("nothing was written"),
        "{printed}"
    );
}

#[test]
fn a_published_version_is_compared_with_the_same_overlay() {
    let folder = shop("overlays-published");
    let overlay = "overlay: 1.0.0\nactions: [{ target: $..required, remove: true }]";
    fs::write(folder.join("fixes.yaml"), overlay).unwrap();
    run(&folder, "generate openapi.yaml -o api --overlay fixes.yaml");
    run(&folder.join("api"), "publish");
    run(&folder.join("api"), "generate");
    assert_eq!(read(&folder, "published/1.0.0.yaml"), SHOP);
}
