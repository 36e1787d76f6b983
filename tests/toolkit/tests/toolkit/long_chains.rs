//! Schemas that refer to each other in a long chain need no more stack than a few do.

use std::path::Path;

use counterpart_build::{Build, Layout};
use serde_json::{Map, Value, json};

const LENGTH: usize = 2_500;

/// A recursion over the whole chain does not fit into this. A small stack lets the chain be short
/// and the test quick.
const STACK: usize = 600 << 10;

/// The code for the schemas `A0`, `A1` and so on, each of which holds the next one. They have a
/// published version.
fn generated(name: &str, holding: fn(Value) -> Value) -> String {
    let reference = |at: usize| json!({ "$ref": format!("#/components/schemas/A{at}") });
    let mut schemas: Map<String, Value> =
        (0..LENGTH).map(|at| (format!("A{at}"), holding(reference(at + 1)))).collect();
    schemas.insert(format!("A{LENGTH}"), json!({ "type": "string" }));
    let response = json!({ "description": "The chain.", "content": { "application/json": { "schema": reference(0) } } });
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("long-chains").join(name);
    std::fs::create_dir_all(&folder).unwrap();
    let [published, present] = ["1.0.0", "1.1.0"].map(|version| {
        let document = json!({
            "openapi": "3.1.0",
            "info": { "title": "Chain", "version": version },
            "paths": { "/": { "get": { "operationId": "getChain", "responses": { "200": response } } } },
            "components": { "schemas": schemas },
        });
        let path = folder.join(format!("{version}.json"));
        std::fs::write(&path, document.to_string()).unwrap();
        path
    });
    let generate = move || -> String {
        let build =
            Build::new(present).name("chain").published(vec![published]).layout(Layout::Modules);
        build
            .generate(&mut |_| ())
            .unwrap()
            .into_product()
            .files
            .into_iter()
            .map(|file| file.text)
            .collect()
    };
    std::thread::Builder::new().stack_size(STACK).spawn(generate).unwrap().join().unwrap()
}

#[test]
fn a_newtype_ends_a_chain_of_aliases_after_128_arrays() {
    let code = generated("arrays", |next| json!({ "type": "array", "items": next }));
    assert!(code.contains("pub type A2373 = Vec<A2374>;"));
    assert!(code.contains("pub struct A2372(Vec<A2373>)"));
    assert!(code.contains("pub type A2371 = Vec<A2372>;"));
}

#[test]
fn a_chain_of_objects_is_compared_with_its_published_version() {
    let code =
        generated("objects", |next| json!({ "type": "object", "properties": { "next": next } }));
    assert!(code.contains("pub next: Option<A2500>"));
}
