//! Calls of the service with the generated client, without a network.

use my_service::App;
use my_service_api::prelude::Client;

#[tokio::test]
async fn calls_reach_the_handlers() {
    let client = Client::new(App::default().into_service());
    let outcome = client.list_entries().await;
    // Implement the handler, and check its response here.
    assert!(outcome.is_err(), "{outcome:?}");
}
