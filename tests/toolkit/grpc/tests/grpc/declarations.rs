//! What the file next to a proto declares, its mistakes, and what is generated from imports.

use counterpart_build::{Build, Product};

use crate::projects::{diagnostics, folder, generate, write_files};

const SHOP: &str = "syntax = \"proto3\"; package shop.v1;
    service Shop { rpc Get(Item) returns (Item); rpc Put(Item) returns (Item); }
    message Item { string name = 1; }";

fn with_declarations(case: &str, text: &str) -> Product {
    let folder = folder("declarations").join(case);
    write_files(&folder, [("shop.proto", SHOP), ("shop.counterpart.toml", text)]);
    generate(&Build::new(folder.join("shop.proto")))
}

fn text_of<'p>(product: &'p Product, path: &str) -> &'p str {
    let file = product.files.iter().find(|file| file.path == path);
    &file.unwrap_or_else(|| panic!("no {path}: {}", diagnostics(product))).text
}

#[test]
fn each_mistake_is_reported_once_with_its_remedy() {
    let cases = [
        ("[method.\"shop.v1.Shop/Get\"]\nerrors = []", "unknown field `method`"),
        ("[methods.\"Shop/Get\"]\nerrors = []", "did you mean `shop.v1.Shop/Get`?"),
        ("[methods.\"shop.v1.Shop.Get\"]\nerrors = []", "did you mean `shop.v1.Shop/Get`?"),
        ("[methods.shop.v1.Shop/Get]\nerrors = []", "put full names in quotes"),
        ("[services.\"shop.v1.Shop\"]\nerrors = [\"NotFuond\"]", "did you mean `NotFound`?"),
        ("[services.\"shop.v1.Shop\"]\nerrors = [“NotFound”]", "typographic quotes"),
        ("[errors]\nGone = \"NOT_FOUND\"", "expected a table such as"),
        ("[errors]\nGone = { status = \"NotFound\" }", "did you mean `NOT_FOUND`?"),
        ("[errors]\nGone = { status = \"OK\" }", "the codes are CANCELLED"),
        ("[errors]\nnot_there = { status = \"NOT_FOUND\" }", "begin with a capital"),
        ("[errors]\nGone = { status = \"NOT_FOUND\", domain = \"a\" }", "add `reason`"),
        ("[errors]\nGone = { status = \"NOT_FOUND\", detail = \"Item\" }", "did you mean `shop.v1.Item`?"),
        ("[fields]\n\"shop.v1.Item.nmae\" = { secret = true }", "did you mean `shop.v1.Item.name`?"),
        ("[fields]\n\"shop.v1.Item.name\" = { secrett = true }", "unknown field `secrett`"),
        (
            "[errors]\nGone = { status = \"NOT_FOUND\" }\n[services.\"shop.v1.Shop\"]\nerrors = [\"Gone\", \"NotFound\"]",
            "cannot tell `NotFound` from `Gone`",
        ),
    ];
    for (index, (text, expected)) in cases.into_iter().enumerate() {
        let product = with_declarations(&format!("mistake-{index}"), text);
        let shown = diagnostics(&product);
        assert!(product.has_errors() && product.diagnostics.len() == 1 && shown.contains(expected), "{text}\n{shown}");
    }
}

#[test]
fn a_method_has_the_errors_of_its_service_and_its_own() {
    let text = "[services.\"shop.v1.Shop\"]\nerrors = [\"Unavailable\"]\n[methods.\"shop.v1.Shop/Get\"]\nerrors = [\"NotFound\"]\n";
    let clean = with_declarations("lists", text);
    let errors = text_of(&clean, "shop/mod.rs");
    assert_eq!(errors.matches("super::problem::Unavailable").count(), 2, "{errors}");
    assert_eq!(errors.matches("super::problem::NotFound").count(), 1, "{errors}");
    let from_windows = with_declarations("lists", &format!("\u{feff}{}", text.replace('\n', "\r\n")));
    assert_eq!(from_windows.files, clean.files);
}

#[test]
fn imported_files_contribute_no_services_and_can_come_from_another_crate() {
    let main = "syntax = \"proto3\"; package a; import \"b.proto\";
        service A { rpc Old(b.Used.Inner) returns (b.Used.Inner) { option deprecated = true; } }";
    let imported = "syntax = \"proto2\"; package b; service B {}
        message Used { message Inner { optional Kind kind = 1; } } enum Kind { ONE = 1; } message Unused {}";
    let folder = folder("declarations").join("imports");
    write_files(&folder, [("a.proto", main), ("b.proto", imported)]);
    let build = Build::new(folder.join("a.proto"));

    let product = generate(&build);
    let types = text_of(&product, "types/b.rs");
    assert!(
        types.contains("pub struct Inner") && types.contains("pub enum Kind") && !types.contains("Unused"),
        "{types}"
    );
    assert!(product.files.iter().all(|file| !file.path.starts_with("b/")));
    assert!(text_of(&product, "a/client.rs").contains("#[deprecated]\n    pub async fn old("));

    let product = generate(&build.extern_package("b", "::other::b"));
    assert!(product.files.iter().all(|file| file.path != "types/b.rs"));
    assert!(text_of(&product, "a/client.rs").contains("IntoRequest<::other::b::used::Inner>"));
}
