//! Generated code keeps what the authors of `constructs/habits.yaml` meant.

use std::collections::BTreeSet;

use counterpart::{Events, Json, JsonObject, Lines, decode, encode_to_string};
use counterpart_build::{Build, PageRule, Product, Sides};
use counterpart_diagnostic::Severity;
use counterpart_test_support::root;
use futures_util::StreamExt;
use generated::operations::{
    AddJarResponse, WatchJarsResponse, WatchNotesResponse, WatchShapesResponse, WatchSizesResponse,
};
use generated::types::{Jar, Jars, Order, Shape, Started, UserRequest, WatchJarsOk};

#[allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::pedantic,
    reason = "the test uses a part of the generated code"
)]
mod generated {
    include!(concat!(env!("OUT_DIR"), "/habits/mod.rs"));
}

fn build() -> Build {
    Build::new(root().join("tests/toolkit/constructs/habits.yaml"))
}

fn generate(build: &Build) -> Product {
    build.generate(&mut |_| ()).unwrap().into_product()
}

#[test]
fn a_tolerant_client_keeps_any_value_for_a_bare_object() {
    let json = r#"{"code":0,"data":[{"fields":{"cone":6},"glaze":"blue"}],"mark":"new"}"#;
    let jars: Jars = decode(json.as_bytes()).unwrap();
    assert_eq!(encode_to_string(&jars), json);

    let data: Vec<Jar> = jars.data.unwrap();
    assert_eq!(data[0].glaze, Some(Json::of("blue")));

    // Requests follow the document.
    let order = Order::new().with_extras(JsonObject::default());
    assert_eq!(encode_to_string(&order), r#"{"extras":{}}"#);
}

#[test]
fn other_crates_take_a_bare_object_by_the_letter() {
    for build in [build().sides(Sides::Client), build().tolerant()] {
        let product = generate(&build);
        let types = product.files.iter().find(|file| file.path == "types.rs").unwrap();
        assert!(types.text.contains("pub glaze: Option<Any>"), "{}", types.text);
    }
}

#[test]
fn a_reference_to_a_response_means_its_schema() {
    let AddJarResponse::Accepted(started) = AddJarResponse::Accepted(Started::new(7));
    assert_eq!(encode_to_string(&started), r#"{"task":7}"#);
}

#[test]
fn streams_have_the_types_of_their_values() {
    // The compiler checks this.
    let _: fn(Events<Shape>) -> _ = WatchShapesResponse::Ok;
    let _: fn(Events<i64>) -> _ = WatchSizesResponse::Ok;
    let _: fn(Events<String>) -> _ = WatchNotesResponse::Ok;
    let _: fn(Lines<WatchJarsOk>) -> _ = WatchJarsResponse::Ok;

    let product = generate(&build());
    let operations = product.files.iter().find(|file| file.path == "operations.rs").unwrap();
    assert_eq!(operations.text.matches(".done()").count(), 1);
}

#[tokio::test]
async fn streams_of_a_gateway_and_of_unions_are_read() {
    let answering = |media_type: &'static str, body: &'static str| {
        let response = move || async move { ([("content-type", media_type)], body) };
        generated::client::Client::new(axum::Router::new().fallback(response))
    };

    let lines = "{\"result\":{\"lid\":\"a\"}}\n{\"result\":{\"lid\":\"b\"}}\n";
    let jars = answering("application/json", lines).watch_jars().await.unwrap();
    let lids: Vec<_> = jars.map(|line| line.unwrap().result.unwrap().lid.unwrap()).collect().await;
    assert_eq!(lids, ["a", "b"]);

    let events = "data: 4\n\ndata: 5\n\ndata: [DONE]\n\n";
    let sizes = answering("text/event-stream", events).watch_sizes().await.unwrap();
    assert_eq!(sizes.map(|event| event.unwrap().data).collect::<Vec<_>>().await, [4, 5]);
}

#[test]
fn only_mistakes_of_the_document_are_reported() {
    let codes = |build: Build| -> BTreeSet<&str> {
        generate(&build).diagnostics.iter().map(|diagnostic| diagnostic.code.id).collect()
    };

    assert_eq!(codes(build()), ["CP1115", "CP1130", "CP2021"].into());
    assert_eq!(codes(build().sides(Sides::Client).tolerant()), ["CP1115"].into());
}

#[test]
fn a_nested_password_and_a_decimal_are_kept() {
    let order = Order::new().with_buyers(vec![UserRequest::new().with_password("secret")]);
    assert_eq!(encode_to_string(&order), r#"{"buyers":[{"password":"secret"}]}"#);

    let json = r#"{"price":0.10000000000000000001}"#;
    assert_eq!(encode_to_string(&decode::<Jar>(json.as_bytes()).unwrap()), json);
}

#[test]
fn a_rule_for_numbered_pages_needs_the_first_number() {
    let rule = || PageRule::page_number("page").items("/data");
    let client = || build().sides(Sides::Client).tolerant();

    let refused = generate(&client().pages(rule()));
    let error = refused.diagnostics.iter().find(|one| one.severity == Severity::Error).unwrap();
    assert_eq!(error.code.id, "CP1570");
    assert!(refused.files.is_empty());

    assert!(!generate(&client().pages(rule().first(0))).has_errors());
}
