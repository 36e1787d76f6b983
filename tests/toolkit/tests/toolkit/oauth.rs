//! A generated client requests tokens, and a generated server checks their scopes, as
//! `constructs/oauth.yaml` specifies.

use std::sync::{Arc, Mutex};

use axum::http::{Request, Response};
use counterpart::Body;
use counterpart::client::{OAuth2, TestDouble, Transport, TransportFuture};
use counterpart::server::{Call, Caller, Failure, SecurityRequirement, Unauthenticated};
use invoices::client::Client;
use invoices::operations::{ClearRequest, ClearResult, ListRequest, ListResult};
use invoices::server::{Authenticator, Credentials, Invoices, Router};

#[allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::enum_variant_names,
    reason = "a library in a test"
)]
mod invoices {
    include!(concat!(env!("OUT_DIR"), "/invoices/mod.rs"));
}

/// Keeps the target and the body of the last request.
#[derive(Clone, Default)]
struct Issuer(Arc<Mutex<String>>);

impl Transport for Issuer {
    fn send(&self, request: Request<Body>) -> TransportFuture<'_> {
        Box::pin(async move {
            let (parts, body) = request.into_parts();
            let body = body.bytes(1000).await.unwrap();
            *self.0.lock().unwrap() = format!("{} {}", parts.uri, String::from_utf8_lossy(&body));
            Ok(Response::new(Body::from(r#"{"access_token":"issued"}"#)))
        })
    }
}

/// The request for the token of one call.
async fn token_request(with_scheme: fn(Client, OAuth2) -> Client, login: OAuth2) -> String {
    let api = TestDouble::default();
    let issuer = Issuer::default();
    api.respond::<ClearRequest>(204, &());
    let client = with_scheme(Client::new(api.clone()), login.with_transport(issuer.clone()));
    client.clear().await.unwrap();
    assert_eq!(api.requests::<ClearRequest>()[0].headers()["authorization"], "Bearer issued");
    issuer.0.lock().unwrap().clone()
}

#[tokio::test]
async fn client_credentials_ask_for_the_scopes_that_the_operation_needs() {
    let login = || OAuth2::client_credentials("app", "secret");
    let documented = token_request(Client::with_login, login()).await;
    assert_eq!(documented, "/oauth/programs grant_type=client_credentials&scope=write+%22all%22");
    let replaced = token_request(
        Client::with_login,
        login().with_token_url("/staging").with_scopes(["admin"]),
    )
    .await;
    assert_eq!(replaced, "/staging grant_type=client_credentials&scope=admin");
}

#[tokio::test]
async fn refresh_tokens_go_to_the_refresh_url_or_else_to_the_token_url() {
    let login = || OAuth2::refresh_token("app", "r1").with_client_secret("secret");
    let form = "grant_type=refresh_token&refresh_token=r1";
    assert_eq!(token_request(Client::with_login, login()).await, format!("/refresh {form}"));
    assert_eq!(token_request(Client::with_other, login()).await, format!("/passwords {form}"));
}

/// Accepts any token, and reports this scope.
#[derive(Clone)]
struct Ledger(Option<&'static str>);

impl Invoices for Ledger {
    async fn list(&self, _: Call, _: ListRequest) -> ListResult {
        Ok(())
    }

    async fn clear(&self, _: Call, _: ClearRequest) -> ClearResult {
        Ok(())
    }
}

impl Authenticator for Ledger {
    async fn authenticate(
        &self,
        _: Credentials,
        _: SecurityRequirement,
    ) -> Result<Caller, Failure<Unauthenticated>> {
        let caller = Caller::new("user", "ada");
        Ok(match self.0 {
            Some(scope) => caller.with_scopes([scope]),
            None => caller,
        })
    }
}

/// The build script sets no option for this server.
#[tokio::test]
async fn a_caller_whose_authenticator_reports_no_scopes_has_none() {
    for (scope, expected) in [(None, 403), (Some("unused"), 403), (Some("read"), 204)] {
        let service = Router::shared(Ledger(scope)).into_service();
        let request = Request::get("/invoices").header("authorization", "Bearer token");
        let response = service.send(request.body(Body::empty()).unwrap()).await.unwrap();
        assert_eq!(response.status(), expected, "{scope:?}");
    }
}
