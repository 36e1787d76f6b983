//! `counterpart conform --accept` with IDs from 0.1.12, which ignored these discriminators because
//! their schemas are in other files.

use std::fs;

use super::overlay::serve;
use crate::command::folder;
use crate::workspace::run;

const DOCUMENT: &str = "openapi: 3.1.0
info: { title: Pets, version: 1.0.0 }
paths:
  /pets:
    post:
      requestBody: { required: true, content: &pet { application/json: { schema: { $ref: '#/components/schemas/Pet' } } } }
      responses: { '204': { description: A. } }
  /r1: &read { get: { responses: { '200': { description: A., content: *pet } } } }
  /r3: *read
  /r6: *read
";
const BASE: &str = "type: object, required: [kind, name], properties: { kind: { type: string }, name: { type: string } }";

/// Returns the entries of the mismatches that `accepted` doesn't cover. None may be stale.
fn remaining(name: &str, files: &[(&str, &str)], accepted: &[&str]) -> String {
    let root = folder(name);
    for (file, text) in files {
        fs::write(root.join(file), text).unwrap();
    }
    fs::write(root.join("accepted.txt"), accepted.join("\n")).unwrap();

    let url = serve(|request| match request {
        "GET /r1" => (200, r#"{"kind":5,"name":"a"}"#),
        "GET /r3" => (200, r#"{"kind":"Bird","name":"a"}"#),
        "GET /r6" => (200, r#"{"kind":"Cat"}"#),
        "POST /pets" => (204, ""),
        _ => (404, ""),
    });
    let flags = "--timeout=120 --time=600 --all --accept accepted.txt --format accepted";
    let printed = run(&root, &format!("conform {url} openapi.yaml {flags}"), 1);
    assert!(!printed.contains("didn't occur"), "{printed}");
    printed
}

#[test]
fn the_ids_for_a_parent_in_another_file_match() {
    let models = format!(
        "Pet: {{ {BASE}, discriminator: {{ propertyName: kind }} }}
Cat: {{ allOf: [{{ $ref: '#/Pet' }}, {{ required: [lives], properties: {{ lives: {{ type: integer }} }} }}] }}
Dog: {{ allOf: [{{ $ref: '#/Pet' }}] }}"
    );
    let document = format!(
        "{DOCUMENT}components: {{ schemas: {{ Pet: {{ $ref: 'models.yaml#/Pet' }}, \
         Cat: {{ $ref: 'models.yaml#/Cat' }}, Dog: {{ $ref: 'models.yaml#/Dog' }} }} }}"
    );
    let accepted = [
        "invalid-accepted:dbf2aed68e47",
        "response-body:3b3d872fe1e6",
        "response-body:3b383334425d",
    ];
    let files = [("openapi.yaml", &*document), ("models.yaml", &models)];
    let rest = remaining("former-ids-parent", &files, &accepted);

    // That release had nothing against a bird.
    assert!(rest.contains("GET /r3"), "{rest}");
    assert!(!rest.contains("GET /r1") && !rest.contains("GET /r6"), "{rest}");
}

#[test]
fn the_id_for_an_ambiguous_union_matches_its_unknown_discriminator() {
    let union = "{ oneOf: [{ $ref: cat_v1.yaml }, { $ref: Dog.yaml }], \
                 discriminator: { propertyName: kind } }";
    let variant = format!("{{ {BASE} }}");
    let document = format!(
        "{DOCUMENT}components: {{ schemas: {{ Pet: {{ $ref: Pet.yaml }}, \
         Cat: {{ $ref: cat_v1.yaml }}, Dog: {{ $ref: Dog.yaml }} }} }}"
    );
    let files = [
        ("openapi.yaml", &*document),
        ("Pet.yaml", union),
        ("cat_v1.yaml", &variant),
        ("Dog.yaml", &variant),
    ];
    let accepted = ["response-body:3b3d872fe1e6", "response-body:3b405f4a3047"];
    let rest = remaining("former-ids-union", &files, &accepted);
    assert!(!rest.contains("GET /r1") && !rest.contains("GET /r3"), "{rest}");
}
