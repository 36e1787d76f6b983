//! Changes to schemas whose Rust types come from other crates.

use std::fs;
use std::path::Path;

use counterpart_test_support::drift::write_if_changed;

use super::{edit, notes, project};
use crate::command::folder;
use crate::workspace::run;

const PORTAL: &str = "openapi: 3.1.0
info: { title: Rentals, version: 1.0.0 }
paths:
  /rentals:
    post:
      operationId: book
      requestBody: { content: { application/json: { schema: { $ref: 'upstream.yaml#/components/schemas/NewRental' } } } }
      responses:
        '200': { description: A., content: { application/json: { schema: { $ref: 'upstream.yaml#/components/schemas/Rental' } } } }
        '400': { description: B., content: { application/json: { schema: { properties: { cause: {} } } } } }
";
const SCHEMAS: &str = "components:
  schemas:
    NewRental: { properties: { days: { type: integer } } }
    Rental: { properties: { price: { required: [], properties: { cents: { type: integer } } } } }
";

#[test]
fn a_borrowed_type_passes_its_new_properties_on() {
    let root = folder("drift-borrowed");
    let options = "document = ";
    let borrowing = "extern-schemas.'../upstream.yaml' = '::upstream'
dependencies.upstream.path = '../upstream'";
    for (file, text) in [
        ("Cargo.toml", "[workspace]\n"),
        ("portal.yaml", PORTAL),
        ("upstream.yaml", &(PORTAL.replace("upstream.yaml", "") + SCHEMAS)),
        ("upstream/counterpart.toml", &format!("{options}'../upstream.yaml'\nonly = 'client'")),
        ("api/counterpart.toml", &format!("{options}'../portal.yaml'\n{borrowing}")),
    ] {
        write_if_changed(&root.join(file), text);
    }
    run(&root.join("upstream"), "generate", 0);
    notes(&root, &[]);

    edit(&root.join("upstream.yaml"), "days:", "discount: {}, days:");
    edit(&root.join("upstream.yaml"), "[], properties: {", "[margin], properties: { margin: {},");
    edit(&root.join("portal.yaml"), "cause:", "hint: {}, cause:");
    run(&root.join("upstream"), "generate", 0);

    let notes = notes(&root, &[]);
    for expected in [
        "handlers that pass the value on now forward `discount`",
        "handlers that pass the value on now expose `margin`",
        "handlers omit it unless they set `hint`",
    ] {
        assert!(notes.contains(expected), "{notes}");
    }
}

#[test]
fn another_crates_message_passes_its_new_fields_on() {
    let folder = project("extern-message", &["shop.proto"]);
    let money = "syntax = 'proto3'; package common; message Money { int64 cents = 1; }";
    fs::write(folder.join("money.proto"), money).unwrap();
    edit(&folder.join("shop.proto"), "package shop;", "package shop; import 'money.proto';");
    edit(&folder.join("shop.proto"), "id = 1;", "id = 1; common.Money total = 2;");
    let options =
        "[extern-package]\ncommon = '::common::types::common'\n[dependencies]\ncommon = '1'";
    add_options(&folder, options);
    notes(&folder, &[]);

    edit(&folder.join("money.proto"), "cents = 1;", "cents = 1; int64 margin = 2;");
    let notes = notes(&folder, &[]);
    assert!(notes.contains("margin` = 2 was added; handlers that pass the value on"), "{notes}");
}

#[test]
fn the_compiler_is_not_trusted_with_a_custom_type() {
    let folder = project("custom", &["openapi.yaml"]);
    let schemas =
        "components: { schemas: { Order: { properties: { total: {}, note: {} } } } }\npaths:";
    edit(&folder.join("openapi.yaml"), "order.yaml", "#/components/schemas/Order");
    edit(&folder.join("openapi.yaml"), "paths:", schemas);
    add_options(&folder, "[schemas]\nOrder = '::shop::Order'\n[dependencies]\nshop = '1'");
    notes(&folder, &[]);

    edit(&folder.join("openapi.yaml"), ", note: {}", "");
    let notes = notes(&folder, &[]);
    assert!(
        notes.ends_with("removed; check the custom type that replaces the schema\n"),
        "{notes}"
    );
}

pub(super) fn add_options(folder: &Path, options: &str) {
    let file = folder.join("api/counterpart.toml");
    let text = fs::read_to_string(&file).unwrap();
    fs::write(file, text + options).unwrap();
}
