//! Tests the service in-process through the generated client.

use my_service::App;
use my_service_api::prelude::Client;

#[tokio::test]
async fn calls_reach_the_handlers() {
    let client = Client::new(App::default().into_service());

    // The handler starts out as a `todo!()`. Once you've implemented it, check its response here.
    if let Err(error) = client.list_entries().await {
        assert!(error.to_string().contains("not yet implemented"), "{error}");
    }
}
