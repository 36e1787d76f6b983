//! The requests for OAuth tokens that calls cause.

use std::error::Error;
use std::sync::{Arc, Mutex};
use std::time::Duration;

use axum::http::{Request, Response};
use counterpart::Body;
use counterpart::client::{ErrorKind, OAuth2, TestDouble, Transport, TransportFuture, Verdict};
use tokio::time::{Instant, advance};

use super::kennel::prelude::*;
use super::kennel::types::Bath;

/// Issues the tokens `t1`, `t2` and so on, and keeps the scopes of each request.
#[derive(Default)]
struct Issuer {
    scopes: Mutex<Vec<String>>,
    /// The status and the body of the first response, in place of a token.
    first: Option<(u16, &'static str)>,
}

impl Transport for Issuer {
    fn send(&self, request: Request<Body>) -> TransportFuture<'_> {
        Box::pin(async move {
            let form = request.into_body().bytes(1000).await.unwrap();
            let scope = std::str::from_utf8(&form).unwrap().split("scope=").nth(1);
            let mut scopes = self.scopes.lock().unwrap();
            scopes.push(scope.unwrap_or_default().to_owned());

            let token = format!(r#"{{"access_token":"t{}","token_type":"bot"}}"#, scopes.len());
            let (status, body) = self.first.filter(|_| scopes.len() == 1).unwrap_or((200, &token));
            let response = Response::builder().status(status).header("retry-after", "3");
            Ok(response.body(Body::from(body.to_owned())).unwrap())
        })
    }
}

/// A test double whose client waits between attempts.
struct Remote(TestDouble);

impl Transport for Remote {
    fn send(&self, request: Request<Body>) -> TransportFuture<'_> {
        self.0.send(request)
    }
}

fn client(login: OAuth2, first: Option<(u16, &'static str)>) -> (Client, TestDouble, Arc<Issuer>) {
    let double = TestDouble::default();
    let issuer = Arc::new(Issuer { first, ..Issuer::default() });
    let login = login.with_transport(Arc::clone(&issuer));
    (Client::new(Remote(double.clone())).with_login(login), double, issuer)
}

fn account() -> OAuth2 {
    OAuth2::client_credentials("app", "secret")
}

#[tokio::test]
async fn each_set_of_scopes_has_a_token_unless_the_program_names_them() {
    for (login, expected) in [
        (account(), &["read", "bathe+read", ""][..]),
        (account().with_scopes(["all"]), &["all"]),
        (OAuth2::refresh_token("app", "r1"), &[""]),
    ] {
        let (client, double, issuer) = client(login, None);
        double.succeed::<GetBathRequest>(Bath::new("b1", true));
        double.succeed::<BatheRequest>(Bath::new("b1", true));
        double.respond::<CloneRequest>(204, &());

        client.get_bath("b1").await.unwrap();
        client.bathe().await.unwrap();
        client.clone_().await.unwrap();
        client.clone().get_bath("b1").await.unwrap();

        assert_eq!(*issuer.scopes.lock().unwrap(), expected);
        assert_eq!(double.requests::<GetBathRequest>()[1].headers()["authorization"], "Bearer t1");
    }
}

#[tokio::test(start_paused = true)]
async fn a_rejected_replacement_is_kept_for_a_while() {
    let (client, double, issuer) = client(account(), None);
    let tokens = || issuer.scopes.lock().unwrap().len();
    double.respond::<GetBathRequest>(401, &());
    for _ in 0..10 {
        client.get_bath("b1").await.unwrap_err();
    }
    assert_eq!(tokens(), 2);

    advance(Duration::from_secs(10)).await;
    double.succeed::<GetBathRequest>(Bath::new("b1", true));
    client.get_bath("b1").await.unwrap();
    assert_eq!(tokens(), 3);

    // A token that was accepted is replaced as soon as it is rejected.
    double.respond::<GetBathRequest>(401, &());
    double.succeed::<GetBathRequest>(Bath::new("b1", true));
    client.get_bath("b1").await.unwrap();
    client.get_bath("b1").await.unwrap();
    assert_eq!(tokens(), 4);
}

#[tokio::test(start_paused = true)]
async fn the_delay_of_the_authorization_server_is_honoured() {
    let (client, double, _) = client(account(), Some((429, "")));
    double.succeed::<GetBathRequest>(Bath::new("b1", true));
    let start = Instant::now();
    client.get_bath("b1").await.unwrap();
    assert_eq!(start.elapsed(), Duration::from_secs(3));
}

#[tokio::test]
async fn a_refused_scope_and_a_mac_token_are_named() {
    for (response, expected) in [
        ((400, r#"{"error":"invalid_scope"}"#), "scopes `bathe read`, which `OAuth2::with_scopes`"),
        ((200, r#"{"access_token":"t","token_type":"MAC"}"#), "the type `mac`"),
    ] {
        let (client, _, _) = client(account(), Some(response));
        let error = client.bathe().await.unwrap_err();
        assert_eq!((error.kind(), error.verdict()), (ErrorKind::Token, Verdict::Final));
        assert!(error.source().unwrap().to_string().contains(expected), "{error:?}");
    }
}
