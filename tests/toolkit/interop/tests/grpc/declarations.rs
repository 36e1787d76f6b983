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
        ("[errors]\nGone = { status = \"OK\" }", "valid codes are CANCELLED"),
        ("[errors]\nnot_there = { status = \"NOT_FOUND\" }", "starting with an uppercase letter"),
        ("[errors]\nGone = { status = \"NOT_FOUND\", domain = \"a\" }", "add `reason`"),
        (
            "[errors]\nGone = { status = \"NOT_FOUND\", detail = \"Item\" }",
            "did you mean `shop.v1.Item`?",
        ),
        (
            "[fields]\n\"shop.v1.Item.nmae\" = { secret = true }",
            "did you mean `shop.v1.Item.name`?",
        ),
        ("[fields]\n\"shop.v1.Item.name\" = { secrett = true }", "unknown field `secrett`"),
        (
            "[errors]\nGone = { status = \"NOT_FOUND\" }\n[services.\"shop.v1.Shop\"]\nerrors = [\"Gone\", \"NotFound\"]",
            "cannot tell `NotFound` from `Gone`",
        ),
    ];
    for (index, (text, expected)) in cases.into_iter().enumerate() {
        let product = with_declarations(&format!("mistake-{index}"), text);
        let shown = diagnostics(&product);
        assert!(
            product.has_errors() && product.diagnostics.len() == 1 && shown.contains(expected),
            "{text}\n{shown}"
        );
    }
}

#[test]
fn a_method_has_the_errors_of_its_service_and_its_own() {
    let text = "[services.\"shop.v1.Shop\"]\nerrors = [\"Unavailable\"]\n[methods.\"shop.v1.Shop/Get\"]\nerrors = [\"NotFound\"]\n";
    let clean = with_declarations("lists", text);
    let errors = text_of(&clean, "shop/mod.rs");
    assert_eq!(errors.matches("super::problem::Unavailable").count(), 2, "{errors}");
    assert_eq!(errors.matches("super::problem::NotFound").count(), 1, "{errors}");
    let from_windows =
        with_declarations("lists", &format!("\u{feff}{}", text.replace('\n', "\r\n")));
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
        types.contains("pub struct Inner")
            && types.contains("pub enum Kind")
            && !types.contains("Unused"),
        "{types}"
    );
    assert!(product.files.iter().all(|file| !file.path.starts_with("b/")));
    let shown = diagnostics(&product);
    assert!(
        shown.contains("`b.B` is not generated, because `b.proto` is only imported"),
        "{shown}"
    );
    assert!(text_of(&product, "a/client.rs").contains("#[deprecated]\n    pub async fn old("));

    let product = generate(&build.extern_package("b", "::other::b"));
    assert!(product.files.iter().all(|file| file.path != "types/b.rs"));
    assert_eq!(diagnostics(&product), "");
    assert!(text_of(&product, "a/client.rs").contains("IntoRequest<::other::b::used::Inner>"));
}

#[test]
fn the_fields_of_an_imported_proto_stay_secret_also_in_a_published_version() {
    let folder = folder("declarations").join("imported");
    let common = "version = \"9\"\n[services.\"c.Other\"]\nerrors = []\n[fields]\n\"c.Login.password\" = { secret = true }";
    let service = "syntax = 'proto3'; import 'common/c.proto'; service S { rpc In(c.Login) \
                   returns (c.Login); }";
    let login = |default: u8| {
        format!(
            "syntax = 'proto2'; package c; message Login {{ optional int32 password = 1 [default \
             = {default}]; }}"
        )
    };
    let files = [
        ("common/c.counterpart.toml", common),
        ("s/s.proto", service),
        ("s/s.counterpart.toml", "version = \"1\""),
    ];
    write_files(&folder, files.into_iter().chain([("common/c.proto", login(1).as_str())]));
    let build = Build::new(folder.join("s/s.proto")).include(&folder);
    build.generate(&mut |_| ()).unwrap().publish().unwrap();

    let product = generate(&build);
    assert_eq!(diagnostics(&product), "");
    assert!(text_of(&product, "redacted.rs").contains("password: secret"));
    assert!(text_of(&product, "version.rs").contains("pub struct V1;"));

    std::fs::write(folder.join("common/c.proto"), login(2)).unwrap();
    let shown = diagnostics(&generate(&build));
    assert!(shown.contains("default changed from `1` to `2`"), "{shown}");
}

#[test]
fn declarations_under_another_name_are_reported() {
    for name in
        ["shop.counterpart.toml.txt", "counterpart.toml", "shop.toml", "shop.conterpart.toml"]
    {
        let folder = folder("declarations").join("misnamed");
        let other_tool = ("compose.toml", "[services.web]\nport = 80");
        write_files(
            &folder,
            [
                ("shop.proto", SHOP),
                (name, "[fields]\n'shop.v1.Item.name'.secret = true"),
                other_tool,
            ],
        );
        for input in [folder.join("shop.proto"), folder] {
            let product = generate(&Build::new(input));
            let shown = diagnostics(&product);
            assert!(
                product.diagnostics.len() == 1 && shown.contains(&format!("{name}` is ignored")),
                "{shown}"
            );
        }
    }
}

#[test]
fn a_forgotten_import_is_named() {
    let cases = [
        ("google.protobuf.FieldMask a = 1;", "google/protobuf/field_mask.proto"),
        ("google.protobuf.BoolValue a = 1;", "google/protobuf/wrappers.proto"),
        ("int32 a = 1 [(buf.validate.field).required = true];", "buf/validate/validate.proto"),
    ];
    for (field, file) in cases {
        let folder = folder("declarations").join("forgotten");
        write_files(
            &folder,
            [("a.proto", format!("syntax = 'proto3'; message A {{ {field} }}").as_str())],
        );
        let shown = diagnostics(&generate(&Build::new(folder)));
        assert!(shown.contains(&format!("add `import \"{file}\";`")), "{shown}");
    }
}

#[test]
fn a_forgotten_import_is_told_from_a_shadowed_name() {
    let cases = [
        (
            "option (google.api.http).get = '/a';",
            "",
            "add `import \"google/api/annotations.proto\";`",
        ),
        ("", "message google {}", "leading `.`"),
    ];
    for (option, shadow, help) in cases {
        let folder = folder("declarations").join("shadowed");
        let proto = format!(
            "syntax = 'proto3'; package a; import 'google/protobuf/empty.proto'; message A {{}} {shadow}
            service S {{ rpc Get(A) returns (google.protobuf.Empty) {{ {option} }} }}"
        );
        write_files(&folder, [("a.proto", proto.as_str())]);
        let shown = diagnostics(&generate(&Build::new(folder)));
        assert!(shown.contains(help), "{shown}");
    }
}
