//! Services whose modules have moved, because Windows reserves names such as `aux.rs`.

use counterpart_test_support::drift::write_if_changed;

use crate::init::{empty, read};
use crate::workspace::run;

/// A document with one operation for each tag.
fn document(tags: &[&str]) -> String {
    let head = "openapi: 3.1.0\ninfo: { title: Radio, version: 1.0.0 }\npaths:\n";
    let responses = "responses: { '204': { description: A. } }";
    tags.iter().fold(head.to_owned(), |text, tag| {
        text + &format!("  /{tag}: {{ get: {{ tags: [{tag}], {responses} }} }}\n")
    })
}

#[test]
fn a_tag_gets_its_handlers_and_loses_its_files_when_it_is_removed() {
    let root = empty("reserved-tag");
    write_if_changed(&root.join("openapi.yaml"), &document(&["Aux", "Bass", "Treble"]));

    run(&root, "init openapi.yaml", 0);

    assert!(read(&root, "src/handlers.rs").contains("mod aux_handlers;"));
    assert!(read(&root, "src/handlers/aux_handlers.rs").contains("async fn get_aux("));

    let moved = root.join("api/src/server/aux-module/mod.rs");
    assert!(moved.exists());
    write_if_changed(&root.join("openapi.yaml"), &document(&["Bass", "Treble"]));
    run(&root, "generate", 0);
    assert!(!moved.exists());
}

#[test]
fn a_service_of_grpc_gets_its_handlers() {
    let root = empty("reserved-service");
    let proto = "syntax = 'proto3'; package con.v1; message Page {}
                 service Prn { rpc Print(Page) returns (Page); }";
    write_if_changed(&root.join("printer.proto"), proto);

    run(&root, "init printer.proto", 0);

    assert!(read(&root, "src/handlers/prn_handlers.rs").contains("async fn print("));
}
