//! Settings of prost: their table, their mistakes, and the paths of extern types.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::path::Path;

use counterpart_build::{Build, Prost};

const SHOP: &str = "syntax = 'proto3'; package shop.v1;
    import 'google/protobuf/empty.proto'; import 'google/protobuf/timestamp.proto';
    service Shop { rpc Buy(Order) returns (google.protobuf.Empty); }
    message Order {
      bytes photo = 1; Money price = 2; Line line = 3; google.protobuf.Timestamp at = 4; Money.Unit unit = 5;
      oneof payment { string card = 6; }
      message Line { string secret = 1 [debug_redact = true]; }
    }
    message Money { message Unit {} }";

fn shop(case: &str) -> Build {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("prost").join(case);
    std::fs::create_dir_all(&folder).unwrap();
    std::fs::write(folder.join("shop.proto"), SHOP).unwrap();
    Build::new(folder.join("shop.proto"))
}

/// The text of all generated files, or the error.
fn generate(build: &Build) -> Result<String, String> {
    let product = build.generate(&mut |_| ())?.into_product();
    assert!(!product.has_errors(), "{:?}", product.diagnostics);
    Ok(product.files.into_iter().map(|file| file.text).collect())
}

#[test]
fn the_table_has_the_names_of_the_methods() {
    let table = "bytes = '.'\nbtree-map = ['.a', 'b']\nenable-type-names = true\nextern-path = { '.a' = '::a' }\n\
                 [type-attribute]\n'.a.B' = ['#[b]', '#[c]']\n'.' = '#[a]'";
    let built = Prost::new()
        .bytes(".")
        .btree_map(".a")
        .btree_map("b")
        .enable_type_names()
        .extern_path(".a", "::a");
    let built = built
        .type_attribute(".", "#[a]")
        .type_attribute(".a.B", "#[b]")
        .type_attribute(".a.B", "#[c]");
    assert_eq!(toml::from_str::<Prost>(table).unwrap(), built);
    assert_eq!(toml::from_str::<Prost>(&toml::to_string(&built).unwrap()).unwrap(), built);
    assert!(
        toml::from_str::<Prost>("btree_map = '.'").unwrap_err().message().contains("`btree-map`")
    );
}

#[test]
fn each_mistake_is_explained() {
    let cases = [
        (
            Prost::new().bytes(".shop.v1.Money"),
            "`.shop.v1.Money` in `prost.bytes` matches no generated field",
        ),
        (Prost::new().bytes("shop.v1"), "did you mean `.shop.v1`?"),
        (Prost::new().bytes(".Order"), "did you mean `.shop.v1.Order`?"),
        (Prost::new().btree_map("Order.photo"), "matches no generated map"),
        (Prost::new().enum_attribute("Order", "#[a]"), "matches no generated enum or `oneof`"),
        (
            Prost::new().field_attribute(".shop.v1.Order.payment.cart", "#[a]"),
            "mean `.shop.v1.Order.payment.card`?",
        ),
        (
            Prost::new().type_attribute(".", "derive(Ord)"),
            "`derive(Ord)` for `.` is not a Rust attribute",
        ),
        (Prost::new().field_attribute(".", "#[a("), "is not a Rust attribute"),
        (Prost::new().message_attribute(".", "#[a] struct B;"), "is not a Rust attribute"),
        (Prost::new().type_name_domain(".", "a\"b"), "is not a domain"),
        (
            Prost::new().extern_path(".shop.v1.Mony", "::a::B"),
            "`prost.extern-path shop.v1.Mony` has no effect",
        ),
        (Prost::new().extern_path(".shop.v1.Money", "Money"), "`Money` is not an absolute path"),
        (
            Prost::new().extern_path(".shop", "::a").extern_path("shop", "::b"),
            "`shop` has two extern paths",
        ),
    ];
    for (prost, expected) in cases {
        let error = generate(&shop("mistakes").prost(prost)).unwrap_err();
        assert!(error.contains(expected), "{expected}: {error}");
    }
    assert!(
        generate(&shop("mistakes").derive("PartialOrd"))
            .unwrap_err()
            .contains("`[prost.message-attribute]`")
    );
}

#[test]
fn messages_and_services_agree_on_extern_types() {
    let prost = Prost::new()
        .extern_path(".google.protobuf", "::pbjson_types")
        .extern_path(".shop.v1.Order.Line", "::a::Row");
    let code = generate(
        &shop("extern").extern_package("shop.v1.Money", "::a::r#type::Money").prost(prost),
    )
    .unwrap();
    let fields = [
        "<::a::r#type::Money>",
        "<::a::r#type::money::Unit>",
        "<::a::Row>",
        "<::pbjson_types::Timestamp>",
    ];
    for expected in fields.into_iter().chain(["Response<::pbjson_types::Empty>"]) {
        assert!(code.contains(expected), "{expected}: {code}");
    }
    for unexpected in ["struct Money", "struct Line", "redacted!", "prost_types"] {
        assert!(!code.contains(unexpected), "{unexpected}: {code}");
    }
}

#[test]
fn extern_paths_keep_their_spelling() {
    let cases = [
        ("shop.v1", "::Shared::type_", "::Shared::type_::Order>"),
        ("shop.v1", "::Shared", "::Shared::Order>"),
        ("shop.v1.Money", "::Shared::type::Cash", "<::Shared::r#type::Cash>"),
        ("shop.v1.Money", "::Shared::type::Cash", "<::Shared::r#type::cash::Unit>"),
    ];
    for (name, path, expected) in cases {
        let code = generate(&shop("spelling").extern_package(name, path)).unwrap();
        assert!(code.contains(expected), "{expected}: {code}");
    }
}

#[test]
fn messages_implement_name_with_or_without_the_option() {
    for prost in [Prost::new(), Prost::new().enable_type_names()] {
        let code = generate(&shop("names").prost(prost)).unwrap();
        assert!(code.contains("impl ::prost::Name for shop::v1::Order"), "{code}");
        assert!(code.contains("\"type.googleapis.com/shop.v1.Order\""), "{code}");
    }
}

#[test]
fn the_most_specific_path_gives_the_domain() {
    let prost = Prost::new()
        .type_name_domain(".shop", "package.test")
        .type_name_domain(".shop.v1.Order", "order.test")
        .type_name_domain("Line", "line.test");
    let code = generate(&shop("domains").prost(prost)).unwrap();
    for url in
        ["package.test/shop.v1.Money", "order.test/shop.v1.Order", "line.test/shop.v1.Order.Line"]
    {
        assert!(code.contains(&format!("\"{url}\"")), "{url}: {code}");
    }
    let packages = code.matches("const PACKAGE: &'static str = \"shop.v1\";");
    assert_eq!(packages.count(), 4, "{code}");
}

#[test]
fn types_that_derive_serde_do_not_also_get_proto_json() {
    let lacking = |prost: Prost| {
        let code = generate(&shop("serde").prost(prost)).unwrap();
        let mut names = vec!["Order", "Order.Line", "Money", "Money.Unit"];
        names.retain(|name| !code.contains(&format!(" = \"shop.v1.{name}\",\n")));
        names
    };
    let serde = "#[derive(serde::Serialize)]";
    assert_eq!(lacking(Prost::new().type_attribute(".", "#[derive(PartialOrd)]")), [""; 0]);
    assert_eq!(lacking(Prost::new().type_attribute(".shop.v1.Order.Line", serde)), ["Order.Line"]);
    assert_eq!(
        lacking(Prost::new().message_attribute(".shop.v1.Money", serde)),
        ["Money", "Money.Unit"]
    );
}

/// The generated code for a proto file, without whitespace.
fn code_for(case: &str, proto: &str) -> String {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("{case}.proto"));
    std::fs::write(&file, proto).unwrap();
    generate(&Build::new(file)).unwrap().split_whitespace().collect()
}

#[test]
fn messages_with_very_many_paths_are_generated() {
    let level =
        |at: usize| format!("message M{at} {{ oneof kind {{ M{0} a = 1; M{0} b = 2; }} }}", at + 1);
    let levels: String = (0..60).map(level).collect();
    let code = code_for("levels", &format!("syntax = 'proto3'; {levels} message M60 {{}}"));
    assert!(
        code.contains("(Clone,Copy,PartialEq,Eq,Hash,::prost::Message)]pubstructM0{"),
        "{code}"
    );
}

#[test]
fn boxes_traits_and_paths_follow_from_the_fields() {
    let code = code_for(
        "linked",
        "syntax = 'proto2'; package a.b; import 'google/protobuf/timestamp.proto';
        message Point { optional double x = 1; optional google.protobuf.Timestamp at = 2; }
        message Pin { optional Point point = 1; }
        message Tag { repeated int32 codes = 1; }
        message Label { optional Tag tag = 1; }
        message Tree {
          message Leaf { optional Tree tree = 1; optional Leaf next = 2; }
          optional Leaf leaf = 1;
          oneof kind { Leaf other = 2; Pin pin = 3; }
        }
        message Park { optional Tree.Leaf leaf = 1; optional group Gate = 2 { optional Park park = 3; } }",
    );
    let (option, boxed) = ("::core::option::Option", "::prost::alloc::boxed::Box");
    for expected in [
        "(Clone,Copy,PartialEq,::prost::Message)]pubstructPin{".to_owned(),
        "(Clone,PartialEq,Eq,Hash,::prost::Message)]pubstructLabel{".to_owned(),
        "(Clone,PartialEq,::prost::Message)]pubstructPark{".to_owned(),
        format!("pubat:{option}<::prost_types::Timestamp>"),
        format!("publeaf:{option}<{boxed}<tree::Leaf>>"),
        format!("pubtree:{option}<{boxed}<super::Tree>>"),
        format!("pubnext:{option}<{boxed}<Leaf>>"),
        format!("Other({boxed}<Leaf>)"),
        "Pin(super::Pin)".to_owned(),
        format!("publeaf:{option}<tree::Leaf>"),
        format!("pubgate:{option}<{boxed}<park::Gate>>"),
        format!("pubpark:{option}<super::Park>"),
    ] {
        assert!(code.contains(&expected), "{expected} in {code}");
    }
}
