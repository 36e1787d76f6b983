//! Tests the service in-process through the generated client.

use my_service::App;
use my_service_api::counterpart::server::{Caller, Failure, SecurityRequirement, Unauthenticated};
use my_service_api::prelude::Client;
use my_service_api::server;

/// Accepts any credentials and grants every required scope, so only use it in tests.
struct TestAuthenticator;

impl server::Authenticator for TestAuthenticator {
    async fn authenticate(
        &self,
        _credentials: server::Credentials,
        requirement: SecurityRequirement,
    ) -> Result<Caller, Failure<Unauthenticated>> {
        Ok(Caller::new("user", "test").with_scopes(requirement.scopes))
    }
}

#[tokio::test]
async fn calls_reach_the_handlers() {
    // This bypasses `App::into_service`, so repeat any of its settings that a test depends on.
    let router = server::Router::shared(App::default());
    let service = router.with_authenticator(TestAuthenticator).into_service();
    let client = Client::new(service).with_token("placeholder");

    // The handler starts out as a `todo!()`. Once you've implemented it, check its response here.
    if let Err(error) = client.list_entries().await {
        assert!(error.to_string().contains("not yet implemented"), "{error}");
    }
}
