//! Keys from a given URL, and where they may come from without TLS.

use std::process::Command;

use axum::Router;
use axum::response::Redirect;
use axum::routing::get;
use counterpart_oidc::Oidc;
use counterpart_test_support::wait::{PATIENCE, eventually};
use serde_json::json;
use tokio::net::TcpListener;

use crate::local_issuer::{LocalIssuer, sign};
use crate::{Log, caller};

/// Returns a URL of the same local server that doesn't count as a loopback address.
fn beyond_loopback(url: &str) -> String {
    url.replace("127.0.0.1", "0.0.0.0")
}

/// Returns a URL that redirects to the given one.
async fn redirect_to(target: &str) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let router = Router::new().route("/", get(Redirect::temporary(target)));
    tokio::spawn(axum::serve(listener, router).into_future());
    url
}

#[tokio::test]
async fn tokens_must_name_the_issuer_rather_than_the_host_of_its_keys() {
    let issuer = LocalIssuer::start(Some(1)).await;
    for name in ["https://id.invalid", "http://id.invalid", "kubernetes/serviceaccount"] {
        let oidc = Oidc::builder(name, "shop").keys_from(issuer.keys_url()).start().await.unwrap();

        assert!(caller(&oidc, &sign(1, &json!(name))).await.is_ok(), "{name}");
        let reason = caller(&oidc, &issuer.token(1)).await.unwrap_err();
        assert_eq!(reason, "the token has another issuer");
    }
}

#[tokio::test]
async fn plain_http_beyond_loopback_has_to_be_allowed() {
    let issuer = LocalIssuer::start(Some(1)).await;
    let settings =
        Oidc::builder(&issuer.url, "shop").keys_from(beyond_loopback(&issuer.keys_url()));

    let error = settings.clone().start().await.unwrap_err().to_string();
    assert!(error.ends_with("call `allow_insecure_http`"), "{error}");

    let starting = tokio::time::timeout(PATIENCE, settings.allow_insecure_http().start());
    let oidc = starting.await.unwrap().unwrap();
    assert!(caller(&oidc, &issuer.token(1)).await.is_ok());
}

#[tokio::test]
async fn plain_http_can_be_allowed_for_discovery_too() {
    let settings = Oidc::builder("http://id.invalid", "shop").allow_insecure_http();
    let (oidc, issuer) = settings.for_tests();
    assert!(caller(&oidc, &issuer.token("ada").sign()).await.is_ok());
}

#[tokio::test]
async fn a_redirect_follows_the_same_rule() {
    let (log, _guard) = Log::capture();
    let issuer = LocalIssuer::start(Some(1)).await;
    let settings = |url| Oidc::builder(&issuer.url, "shop").keys_from(url);
    let local = settings(redirect_to(&issuer.keys_url()).await);
    let remote = settings(redirect_to(&beyond_loopback(&issuer.keys_url())).await);

    let starting = tokio::spawn(remote.clone().start());
    eventually("the redirect is refused", async || log.take().contains("without TLS")).await;
    starting.abort();
    assert_eq!(issuer.fetches(), 0);

    for settings in [local, remote.allow_insecure_http()] {
        let oidc = settings.start().await.unwrap();
        assert!(caller(&oidc, &issuer.token(1)).await.is_ok());
    }
}

#[tokio::test]
async fn the_url_of_a_discovery_document_is_named_in_the_log() {
    let (log, _guard) = Log::capture();
    let issuer = LocalIssuer::start(Some(1)).await;
    let url = format!("{}/.well-known/openid-configuration", issuer.url);
    let expected = format!("{url}: the key set has no array `keys`");

    let starting = tokio::spawn(Oidc::builder(&issuer.url, "shop").keys_from(url).start());
    eventually("the failure is logged", async || log.take().contains(&expected)).await;
    assert!(!starting.is_finished());
}

/// Runs another test in a process of its own, because the environment selects the certificates.
#[test]
fn plain_http_needs_no_root_certificates() {
    let empty = tempfile::tempdir().unwrap();
    let mut test = Command::new(std::env::current_exe().unwrap());
    test.args(["--exact", "keys_url::plain_http_beyond_loopback_has_to_be_allowed"]);
    test.env_remove("SSL_CERT_FILE").env("SSL_CERT_DIR", empty.path());

    let output = String::from_utf8(test.output().unwrap().stdout).unwrap();
    assert!(output.contains(" 1 passed"), "{output}");
}
