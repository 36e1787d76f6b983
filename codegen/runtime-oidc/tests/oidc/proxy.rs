//! Tests which key requests use `HTTP_PROXY`, and which bypass it.

use std::process::Command;
use std::sync::{Arc, Mutex};

use axum::Router;
use axum::extract::Request;
use axum::http::header::{HOST, USER_AGENT};
use axum::response::Redirect;
use axum::routing::get;
use counterpart_oidc::Oidc;
use counterpart_test_support::wait::PATIENCE;
use serde_json::json;
use tokio::net::TcpListener;

use crate::local_issuer::LocalIssuer;

/// Passes a URL to a test's second process, which has the proxy in its environment.
const URL: &str = "PROXY_TEST_URL";

/// A host that only the proxy knows.
const REMOTE: &str = "http://keys.invalid";

#[tokio::test]
async fn only_requests_to_other_hosts_use_the_proxy() {
    if let Ok(issuer) = std::env::var(URL) {
        let starting = Oidc::builder(&issuer, "shop").start();
        tokio::time::timeout(PATIENCE, starting).await.unwrap().unwrap();
        return;
    }

    // The proxy answers for the remote host, with a redirect back to this machine.
    let keys = LocalIssuer::start(Some(1)).await.keys_url();
    let proxied = Arc::new(Mutex::new(Vec::new()));
    let (log, target) = (proxied.clone(), keys.clone());
    let proxy = serve(Router::new().fallback(async move |request: Request| {
        log.lock().unwrap().push(request.uri().to_string());
        Redirect::temporary(&target)
    }))
    .await;
    let detour = serve(Router::new().fallback(Redirect::temporary(REMOTE))).await;

    for (keys_url, expected) in [(keys, 0), (REMOTE.to_owned(), 1), (detour, 1)] {
        let issuer = serve(Router::new().fallback(async move |request: Request| {
            let issuer = format!("http://{}", request.headers()[HOST].to_str().unwrap());
            json!({"issuer": issuer, "jwks_uri": keys_url}).to_string()
        }))
        .await;

        passes_behind_proxy("only_requests_to_other_hosts_use_the_proxy", &issuer, &proxy).await;

        let requests = std::mem::take(&mut *proxied.lock().unwrap());
        assert_eq!(requests, vec![format!("{REMOTE}/"); expected]);
    }
}

#[tokio::test]
async fn the_url_of_keys_from_also_decides_for_its_redirects() {
    if let Ok(url) = std::env::var(URL) {
        let starting = Oidc::builder("shop", "shop").keys_from(url).allow_insecure_http().start();
        tokio::time::timeout(PATIENCE, starting).await.unwrap().unwrap();
        return;
    }

    // The redirect means the proxy's own machine, so only the proxy has the keys.
    let client = reqwest::Client::builder().tls_certs_only([]).no_proxy().build().unwrap();
    let request = client.get(LocalIssuer::start(Some(1)).await.keys_url());
    let keys = request.header(USER_AGENT, "test").send().await.unwrap().text().await.unwrap();
    let target = format!("{}/keys", serve(Router::new()).await);
    let proxy = Router::new().route("/keys", get(keys)).fallback(Redirect::temporary(&target));

    let name = "the_url_of_keys_from_also_decides_for_its_redirects";
    passes_behind_proxy(name, REMOTE, &serve(proxy).await).await;
}

/// Runs a test of this module in a second process.
async fn passes_behind_proxy(name: &str, url: &str, proxy: &str) {
    let mut test = Command::new(std::env::current_exe().unwrap());
    test.args(["--exact", &format!("proxy::{name}")]);
    test.env(URL, url).env("HTTP_PROXY", proxy).env_remove("NO_PROXY").env_remove("no_proxy");
    let output = tokio::task::spawn_blocking(move || test.output()).await.unwrap().unwrap();

    let printed = String::from_utf8(output.stdout).unwrap();
    assert!(printed.contains(" 1 passed"), "{printed}");
}

/// Returns the URL of a new server.
async fn serve(router: Router) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(axum::serve(listener, router).into_future());
    url
}
