//! `null` outside JSON either arrives, or fails the call.

use super::client::Client;
use super::outgoing::{refusal, send};
use counterpart::message::{Kind, Parameter};
use counterpart::{Json, Value, bodies, multipart, object, request};
use std::convert::identity;

object! {
    pub struct Change, open {
        pub owner: Option<String> = required "owner" string_or_null,
    }
}
multipart! {
    pub struct Parts {
        pub owner: Option<String> = text("owner", "text/plain").nullable() => required nullable(Value::string),
        pub tags: Vec<Option<String>> = text("tag", "text/plain") => repeated[0, 2] nullable(Value::string),
    }
}
const FIELDS: &[Parameter] = &[
    Parameter::field("owner").nullable(),
    Parameter::field("deep").guess().deep(),
    Parameter::field("json").content("application/json"),
];
bodies! {
    pub enum Edit {
        Form(Change) = form("application/x-www-form-urlencoded", FIELDS) => value,
        AnyForm(Json) = form("application/x-other-form", FIELDS) => value,
        Text(Option<String>) = text("text/plain") => nullable(Value::string),
        Parts(Parts) = multipart("multipart/form-data"),
    }
}
request! {
    pub struct Update: POST "/notes" {
        pub since: Option<String> = query("since").nullable() => required nullable(Value::string),
        pub filter: Option<Json> = query("filter").object(&[("ids", Kind::Array(&Kind::Whole))], None) => optional value,
        pub body: Edit = choice => required,
    }
}
request! {
    pub struct Search: GET "/notes" {
        pub owner: Option<String> = query("owner").content("application/json").nullable() => required nullable(Value::string),
        pub tag: Option<Json> = query("tag").content("application/json") => optional value,
        pub any: Option<Json> = query("any").guess() => optional value,
    }
}

fn update(body: Edit) -> Update {
    Update { since: None, filter: None, body }
}

fn any_form(json: &str) -> Update {
    update(Edit::AnyForm(json.parse().unwrap()))
}

fn filtered(json: &str) -> Update {
    Update { filter: Some(json.parse().unwrap()), ..any_form("{}") }
}

/// Validation reads the request as a server does.
#[tokio::test]
async fn a_required_null_is_omitted_and_valid() {
    for body in
        [Edit::Form(Change { owner: None }), Edit::Parts(Parts { owner: None, tags: vec![] })]
    {
        let sent = send(update(body), Client::with_request_validation).await.unwrap();
        assert_eq!(sent.uri(), "/notes");
        assert!(!String::from_utf8_lossy(sent.body()).contains("owner"), "{sent:?}");
    }
}

#[tokio::test]
async fn only_a_json_parameter_is_sent_as_null() {
    let null = || Some("null".parse::<Json>().unwrap());
    for (tag, uri) in [(None, "/notes?owner=null"), (null(), "/notes?owner=null&tag=null")] {
        let request = Search { owner: None, tag, any: None };
        assert_eq!(send(request, Client::with_request_validation).await.unwrap().uri(), uri);
    }

    let violations = refusal(Search { owner: None, tag: None, any: null() }, identity).await;
    assert_eq!(violations, ["query parameter `any` is `null`, which its style cannot represent"]);
}

#[tokio::test]
async fn any_other_null_fails_the_call() {
    let parts = Parts { owner: None, tags: vec![None] };
    for (request, expected) in [
        (any_form(r#"{"note":null}"#), "field `note` is `null`, which a form cannot represent"),
        (any_form(r#"{"deep":{"a":[{"b":null}]}}"#), "field `deep` has `null` in `b`"),
        (filtered(r#"{"ids":null}"#), "query parameter `filter` has `null` in `ids`"),
        (filtered(r#"{"ids":[null]}"#), "query parameter `filter` contains null among its items"),
        (update(Edit::Text(None)), "the body is `null`"),
        (update(Edit::Parts(parts)), "part `tag` contains null among its items"),
    ] {
        let violations = refusal(request, identity).await;
        assert!(matches!(&*violations, [only] if only.starts_with(expected)), "{violations:?}");
    }

    let sent = send(any_form(r#"{"json":{"a":null}}"#), identity).await.unwrap();
    assert_eq!(sent.body(), "json=%7B%22a%22%3Anull%7D");
}

#[tokio::test]
async fn a_list_of_parts_keeps_its_limit() {
    let parts = Parts { owner: None, tags: vec![Some("a".to_owned()); 3] };
    let violations = refusal(update(Edit::Parts(parts)), Client::with_request_validation).await;
    assert_eq!(violations, ["/tag must hold at most 2 items"]);
}
