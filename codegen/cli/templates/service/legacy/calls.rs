//! Tests the service in-process through the generated client.

use my_service::App;
use my_service_api::client::Client;
use my_service_api::operations::*;

#[tokio::test]
async fn calls_reach_the_handlers() {
    let client = Client::new(App::default().into_service());
    let outcome = client.list_entries().await;
    // Once you've implemented the handler, check its response here.
    assert!(outcome.is_err(), "{outcome:?}");
}
