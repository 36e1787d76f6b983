//! What the client of `constructs/calls.yaml` knows of its contract: the name, the idempotent
//! operations and the secret properties.

use axum::http::Response;
use counterpart::client::TestDouble;
use generated::client::Client;
use generated::operations::{OrdersCreateRequest, OrdersSearchRequest};

#[allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::pedantic,
    reason = "a library in a test"
)]
mod generated {
    include!(concat!(env!("OUT_DIR"), "/calls/mod.rs"));
}

macro_rules! client {
    () => {
        Client::new(TestDouble::default())
    };
}

/// The name would be ambiguous if the runtime had a macro with the name of its module.
#[test]
fn a_program_can_have_a_macro_named_client() {
    use counterpart::client;

    let client = client!().with_credential(client::Credential::bearer("token"));
    assert!(format!("{client:?}").contains("Client"));
}

#[tokio::test(start_paused = true)]
async fn only_a_post_that_is_declared_idempotent_is_repeated() {
    let double = TestDouble::default();
    double.fail::<OrdersSearchRequest>();
    double.fail::<OrdersCreateRequest>();
    let client = Client::new(double.clone());
    client.orders_search().await.unwrap_err();
    client.orders_create().await.unwrap_err();
    assert_eq!(double.requests::<OrdersSearchRequest>().len(), 3);
    assert_eq!(double.requests::<OrdersCreateRequest>().len(), 1);
}

#[tokio::test]
async fn an_error_names_the_contract_and_quotes_no_secret() {
    let double = TestDouble::default();
    let body = r#"{"message": "s3cret", "errors": ["s3cret"], "title": "Sold out."}"#;
    double.respond_with_http::<OrdersCreateRequest>(
        Response::builder().status(422).body(body).unwrap(),
    );
    let error = Client::new(double).orders_create().await.unwrap_err();
    let text = error.to_string();
    assert!(
        text.starts_with(
            "calls: OrdersCreate (POST /orders) failed: the server responded with 422 "
        ),
        "{text}"
    );
    assert!(text.ends_with(": Sold out.") && !format!("{error:?}").contains("s3cret"), "{error:?}");
}
