//! The calls of the generated client of `constructs/kennel.yaml`.

mod declarations;
mod errors;
mod forwarding;
mod lists;
mod raw;
mod repetition;
mod streams;
mod tokens;
mod waiting;

use axum::http::Response;
use counterpart::client::{Credential, ErrorKind, TestDouble};
use counterpart::webhooks::Subscriber;
use kennel::prelude::*;
use kennel::types::Dog;

// The tests use only a part of the module, as a program would.
#[deny(dead_code, unreachable_pub, unused_imports)]
#[allow(
    clippy::bool_comparison,
    clippy::enum_variant_names,
    clippy::pedantic,
    reason = "a library in a test"
)]
pub(crate) mod kennel {
    include!(concat!(env!("OUT_DIR"), "/kennel/mod.rs"));
}

fn client() -> (Client, TestDouble) {
    let double = TestDouble::default();
    (Client::new(double.clone()), double)
}

fn json(status: u16, body: &'static str) -> Response<&'static str> {
    Response::builder()
        .status(status)
        .header("content-type", "application/json")
        .body(body)
        .unwrap()
}

#[tokio::test]
async fn required_inputs_are_arguments_and_optional_ones_are_setters() {
    let (client, double) = client();
    double.succeed::<GetDogRequest>(Dog::new("Rex"));

    let call = client.get_dog("ada", 7, "north").limit(5).r#type("pug").reply_(true).timeout(None);
    assert_eq!(tokio::spawn(call).await.unwrap().unwrap(), Dog::new("Rex"));
    let whole = GetDogRequest::new("ada", 7, "south");
    client.call(whole).limit(Some(1)).limit(None).await.unwrap();

    let targets = double.requests::<GetDogRequest>().into_iter().map(|one| one.uri().to_string());
    assert_eq!(
        targets.collect::<Vec<_>>(),
        [
            "/owners/ada/dogs/7?zone=north&limit=5&type=pug&reply=true",
            "/owners/ada/dogs/7?zone=south"
        ]
    );
}

#[tokio::test]
async fn a_call_is_not_sent_until_it_is_awaited() {
    let (client, double) = client();
    double.succeed::<GetDogRequest>(Dog::new("Rex"));
    let reply = client.get_dog("ada", 7, "north").reply();
    drop(client);

    assert!(double.requests::<GetDogRequest>().is_empty());
    assert_eq!(reply.await.unwrap().status(), 200);
}

#[tokio::test]
async fn a_reply_has_the_status_and_typed_header_fields() {
    let (client, double) = client();
    let body = Dog::new("Rex");
    double.respond_with::<GetDogRequest>(&GetDogResponse::Ok { x_age: Some(3), body });
    double.respond::<AddDogRequest>(201, &Dog::new("Rex"));

    let reply = client.get_dog("ada", 7, "north").reply().await.unwrap();
    let GetDogResponse::Ok { x_age, .. } = reply.value();
    assert_eq!((*x_age, reply.headers()["x-age"].to_str().unwrap()), (Some(3), "3"));
    assert_eq!(client.add_dog("key", Dog::new("Rex")).await.unwrap(), Dog::new("Rex"));
    assert_eq!(client.add_dog("key", Dog::new("Rex")).reply().await.unwrap().status(), 201);
}

#[tokio::test]
async fn names_of_the_client_are_reserved() {
    let (client, double) = client();
    double.succeed::<CallRequest>("woof".to_owned());
    double.respond::<CloneRequest>(304, &());

    assert_eq!(client.clone().call_().body("Rex!").await.unwrap(), "woof");
    assert_eq!(double.requests::<CallRequest>()[0].body(), "Rex!");
    // `()` would hide that nothing was done.
    assert_eq!(client.clone_().await.unwrap(), CloneResponse::NotModified);
}

#[test]
fn keywords_and_conversions_are_names_of_operations() {
    let (client, _) = client();

    let calls = (client.self_(), client.new_(), client.into_(), client.try_into_());
    let types = std::any::type_name_of_val(&calls).trim_matches(['(', ')']).split(", ");
    let names: Vec<&str> = types.filter_map(|path| path.rsplit("::").next()).collect();
    assert_eq!(names, ["SelfCall", "NewCall", "IntoCall", "TryIntoCall"]);
}

#[tokio::test]
async fn a_request_has_the_credentials_of_all_alternatives() {
    let (client, double) = client();
    double.succeed::<GetDogRequest>(Dog::new("Rex"));
    let client = client
        .with_header_("key")
        .with_token("token")
        .with_credential(Credential::header("x-sudo", "bob"))
        .with_header("x-tenant", "acme")
        .with_header("x-zone", "client");
    client.get_dog("ada", 7, "north").with_header("x-zone", "call").await.unwrap();

    let request = double.requests::<GetDogRequest>().remove(0);
    let names = ["x-key", "authorization", "x-sudo", "x-tenant", "x-zone"];
    let values = names.map(|name| request.headers()[name].to_str().unwrap());
    assert_eq!(values, ["key", "Bearer token", "bob", "acme", "call"]);
}

#[tokio::test]
async fn an_invalid_request_is_not_sent() {
    let (client, double) = client();
    double.succeed::<GetDogRequest>(Dog::new("Rex"));
    let get = |client: &Client| client.get_dog("ada", 7, "north");

    for (call, violation) in [
        (get(&client).with_header("x-zone", "a\nb"), "`x-zone`"),
        (get(&client.clone().with_header("x zone", "a")), "invalid name"),
        (get(&client.clone().with_request_validation()).limit(10), "`limit`"),
    ] {
        let error = call.await.unwrap_err();
        assert_eq!(error.kind(), ErrorKind::InvalidRequest);
        assert!(error.is_not_done() && error.violations()[0].contains(violation), "{error}");
    }
    assert!(double.requests::<GetDogRequest>().is_empty());
}

#[tokio::test]
async fn a_sender_of_webhooks_has_calls_too() {
    let app = axum::Router::new().fallback(|uri: http::Uri, body: String| async move {
        assert_eq!(
            (uri.to_string().as_str(), body.as_str()),
            ("/hook?attempt=2", r#"{"name":"Rex"}"#)
        );
        http::StatusCode::NO_CONTENT
    });
    let sender = webhooks::sender::Sender::new(Subscriber::with_transport(app, "http://shop/hook"));
    let reply = sender.dog_added(Dog::new("Rex")).attempt(2).reply().await.unwrap();
    assert_eq!(reply.status(), 204);
}
