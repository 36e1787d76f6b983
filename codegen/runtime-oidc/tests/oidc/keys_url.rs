//! Keys from a given URL, and where they may come from without TLS.

use std::process::Command;
use std::sync::mpsc;

use axum::Router;
use axum::http::HeaderMap;
use axum::response::Redirect;
use axum::routing::{MethodRouter, get};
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
    serve(get(Redirect::temporary(target))).await
}

/// Returns the URL of a new server with this route.
async fn serve(route: MethodRouter) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(axum::serve(listener, Router::new().route("/", route)).into_future());
    url
}

#[tokio::test]
async fn tokens_must_name_the_issuer_rather_than_the_host_of_its_keys() {
    let issuer = LocalIssuer::start(Some(1)).await;
    for name in ["https://id.invalid", "http://id.invalid", "kubernetes/serviceaccount"] {
        let starting = Oidc::builder(name, "shop").keys_from(issuer.keys_url()).start();
        let oidc = tokio::time::timeout(PATIENCE, starting).await.unwrap().unwrap();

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
    let is_explained = |text: &str| text.contains(&expected) && text.contains("`jwks_uri`");
    eventually("the failure is logged", async || is_explained(&log.take())).await;
    assert!(!starting.is_finished());
}

#[tokio::test]
async fn a_url_without_a_scheme_is_not_blamed_on_its_host() {
    let settings = Oidc::builder("issuer", "shop").keys_from("id.invalid/keys");
    let error = settings.allow_insecure_http().start().await.unwrap_err().to_string();
    assert!(error.ends_with("expected an `https://` URL, or an `http://` URL"), "{error}");
}

#[tokio::test]
async fn credentials_and_queries_stay_out_of_messages() {
    for url in [
        "http://secret:secret@id.invalid/keys?key=secret",
        "http://ada:secret#1@id.invalid/keys",
        "ada:secret@id.invalid/keys",
        "id.invalid/keys?key=secret",
    ] {
        let settings = Oidc::builder("issuer", "shop").keys_from(url);
        let text = format!("{settings:?} {}", settings.clone().start().await.unwrap_err());
        assert!(text.contains("invalid keys URL") && !text.contains("secret"), "{text}");
    }

    let (log, _guard) = Log::capture();
    let issuer = LocalIssuer::start(None).await;
    let url = issuer.keys_url().replace("://", "://ada:secret@") + "?key=secret";
    let starting = tokio::spawn(Oidc::builder(&issuer.url, "shop").keys_from(url).start());
    eventually("it tries again", async || issuer.fetches() >= 2).await;
    issuer.publish(Some(1));
    let oidc = starting.await.unwrap().unwrap();
    issuer.publish(None);
    assert!(caller(&oidc, &issuer.token(2)).await.is_err());

    let log = log.take();
    assert!(log.contains("retrying") && log.contains("not reloaded"), "{log}");
    assert!(log.contains(&issuer.keys_url()) && !log.contains("secret"), "{log}");
}

#[tokio::test]
async fn a_redirect_does_not_pass_the_query_on() {
    let issuer = LocalIssuer::start(Some(1)).await;
    let keys_url = issuer.keys_url();
    let (sender, receiver) = mpsc::channel();
    let target = serve(get(move |headers: HeaderMap| {
        sender.send(headers).unwrap();
        std::future::ready(Redirect::temporary(&keys_url))
    }));
    let url = redirect_to(&target.await).await + "?key=secret";

    Oidc::builder(&issuer.url, "shop").keys_from(url).start().await.unwrap();
    let headers = format!("{:?}", receiver.try_recv().unwrap());
    assert!(!headers.contains("secret"), "{headers}");
}

#[test]
fn plain_http_needs_no_root_certificates() {
    let empty = tempfile::tempdir().unwrap();
    passes_in_own_process("plain_http_beyond_loopback_has_to_be_allowed", |test| {
        test.env_remove("SSL_CERT_FILE").env("SSL_CERT_DIR", empty.path());
    });
}

#[test]
fn a_loopback_url_bypasses_the_proxy() {
    let silent = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let proxy = format!("http://{}", silent.local_addr().unwrap());
    passes_in_own_process("tokens_must_name_the_issuer_rather_than_the_host_of_its_keys", |test| {
        test.env("HTTP_PROXY", proxy).env_remove("NO_PROXY").env_remove("no_proxy");
    });
}

/// Runs another test of this module with different environment variables.
fn passes_in_own_process(name: &str, set_variables: impl FnOnce(&mut Command)) {
    let mut test = Command::new(std::env::current_exe().unwrap());
    test.args(["--exact", &format!("keys_url::{name}")]);
    set_variables(&mut test);

    let output = String::from_utf8(test.output().unwrap().stdout).unwrap();
    assert!(output.contains(" 1 passed"), "{output}");
}
