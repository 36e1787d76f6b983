//! The operations for signing in, with an issuer that can misbehave. They need no control plane.

pub(crate) mod issuer;

use self::issuer::{Fault, Issuer, parse_query};
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use counterpart_hub::{AddressPolicy, RunningServer, Settings};
use counterpart_hub_tests::{Program, Reply};
use counterpart_identity::{ExpectedClaims, KeySource, RequiredClaim};
use counterpart_process::Failure;
use counterpart_test_support::programs::program;
use http::Request;
use http_body_util::BodyExt;
use hyper_util::client::legacy::Client;
use hyper_util::rt::TokioExecutor;
use serde_json::{Value, json};
use std::path::PathBuf;
use std::process::Command;
use std::time::{SystemTime, UNIX_EPOCH};
use tempfile::TempDir;

const BEGIN: &str = "/api/sign-in";
const COMPLETE: &str = "/api/sign-in/complete";
const RENEW: &str = "/api/sign-in/renew";
const OPERATIONS: [(&str, &str); 3] =
    [("BeginSignIn", BEGIN), ("CompleteSignIn", COMPLETE), ("RenewSignIn", RENEW)];

#[tokio::test(flavor = "multi_thread")]
async fn a_replica_loads_the_key_that_a_token_names() {
    let setup = Setup::new().await;
    let hub = start(&setup.settings()).await.unwrap();
    let status = async |token: &str| {
        let request =
            Request::get("/api/providers").header("authorization", format!("Bearer {token}"));
        send(&hub, request, String::new()).await.status
    };
    let old = setup.issuer.sign(&setup.claims("hub"));
    setup.rotate_key();
    assert_ne!(status(&setup.issuer.sign(&setup.claims("hub"))).await, 401);
    assert_eq!(status(&old).await, 401);
}

#[tokio::test(flavor = "multi_thread")]
async fn any_replica_serves_any_step() {
    let setup = Setup::new().await;
    let mut settings = setup.settings();
    settings.public_url = Some("https://hub.example.com".to_owned());
    let first = start(&settings).await.unwrap();
    let second = start(&settings).await.unwrap();
    let attempt = Attempt::begin(&setup, &first).await;
    assert_eq!(attempt.order["redirect"], "https://hub.example.com/");
    assert_eq!(attempt.scope, "openid email", "only scopes that the issuer lists");
    assert_ne!(Attempt::begin(&setup, &first).await.body["nonce"], attempt.body["nonce"]);
    assert_eq!(setup.issuer.state().discoveries, 1);

    setup.rotate_key();
    let session = attempt.with("/refresh", json!("next")).complete(&second).await.json();
    assert_eq!(
        (&session["user"], &session["refreshToken"]),
        (&json!("ada@example.com"), &json!("next")),
        "{session}"
    );
    assert_eq!(claims(&session)["nonce"], attempt.body["nonce"]);
    assert!((3000..=3600).contains(&session["expiresIn"].as_u64().unwrap()), "{session}");

    let order = json!({ "id": setup.claims("hub") }).to_string();
    let renewed = post(&first, RENEW, &json!({ "refreshToken": order })).await.json();
    assert_eq!(claims(&renewed)["sub"], "ada");
    assert_eq!(
        renewed["refreshToken"], order,
        "it stays valid unless the issuer sends another one"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn only_the_tokens_of_the_attempt_begin_a_session() {
    let setup = Setup::new().await;
    let hub = start(&setup.settings()).await.unwrap();
    let attempt = Attempt::begin(&setup, &hub).await;
    let mut stolen = attempt.clone();
    stolen.body["verifier"] = json!("v".repeat(43));
    for (attempt, reason) in [
        (stolen, "`invalid_grant`"),
        (attempt.with("/id/nonce", json!("other")), "another attempt"),
        (attempt.with("/id/nonce", Value::Null), "another attempt"),
        (attempt.with("/id/aud", json!("other")), "another audience"),
        (attempt.with("/id/azp", json!("other")), "another client"),
        (attempt.with("/id/iss", json!("https://else.example.com")), "another issuer"),
        (attempt.with("/id/exp", json!(1)), "expired"),
        (attempt.with("/id", Value::Null).with("/access", setup.claims("hub")), "no ID token"),
    ] {
        let reply = attempt.complete(&hub).await;
        assert!(
            reply.code() == "sign_in_rejected" && reply.text.contains(reason),
            "{reason}: {reply:?}"
        );
        assert!(
            !reply.text.contains("code_verifier"),
            "the issuer's description can repeat secrets"
        );
    }
    assert_eq!(attempt.complete(&hub).await.status, 200);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_user_without_a_required_claim_gets_no_session() {
    let setup = Setup::new().await;
    let mut settings = setup.settings();
    settings.token_rules.required_claims = vec![RequiredClaim::new("email", "ada@example.com")];
    let hub = start(&settings).await.unwrap();
    let attempt = Attempt::begin(&setup, &hub).await;

    let reply = attempt.with("/id/email", json!("eve@example.com")).complete(&hub).await;
    assert!(reply.code() == "sign_in_rejected" && reply.text.contains("`email`"), "{reply:?}");
    assert_eq!(attempt.complete(&hub).await.status, 200);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_confidential_client_of_another_name_uses_the_access_token() {
    let setup = Setup::new().await;
    let mut settings = setup.settings();
    settings.oidc_client_id = Some("portal".to_owned());
    settings.oidc_client_secret_file = Some(setup.write("secret", " \n"));
    assert!(start(&settings).await.unwrap_err().to_string().contains("is empty"));
    setup.write("secret", "old\n");
    assert!(
        start(&with_issuer_name(settings.clone()))
            .await
            .unwrap_err()
            .to_string()
            .contains("--jwt-issuer")
    );

    setup.issuer.state().client = "portal:new";
    let hub = start(&settings).await.unwrap();
    let attempt = Attempt::begin(&setup, &hub).await;
    assert!(attempt.complete(&hub).await.text.contains("`invalid_client`"));
    setup.write("secret", "new\n");
    assert!(attempt.complete(&hub).await.text.contains("the access token is invalid"));
    let attempt = attempt.with("/access", setup.claims("hub"));
    assert_eq!(claims(&attempt.complete(&hub).await.json())["aud"], "hub");
    assert_eq!(
        attempt.with("/id/nonce", json!("other")).complete(&hub).await.code(),
        "sign_in_rejected"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn an_issuer_that_has_failed_is_asked_again() {
    let setup = Setup::new().await;
    let hub = start(&setup.settings()).await.unwrap();
    setup.issuer.state().fault = Fault::Down;
    assert_eq!(post(&hub, BEGIN, &Value::Null).await.code(), "issuer_unavailable");
    setup.issuer.state().fault = Fault::None;
    let attempt = Attempt::begin(&setup, &hub).await;
    for fault in [Fault::Down, Fault::Redirect, Fault::Oversized, Fault::Garbage] {
        setup.issuer.state().fault = fault;
        assert_eq!(attempt.complete(&hub).await.code(), "issuer_unavailable", "{fault:?}");
    }
    setup.issuer.state().fault = Fault::None;
    assert_eq!(attempt.complete(&hub).await.status, 200);
}

#[tokio::test(flavor = "multi_thread")]
async fn a_session_needs_a_user_name() {
    let setup = Setup::new().await;
    let mut settings = setup.settings();
    settings.username_claim = Some("email".to_owned());
    let hub = start(&settings).await.unwrap();
    let mut attempt = Attempt::begin(&setup, &hub).await;
    assert_eq!(attempt.complete(&hub).await.status, 200);
    assert!(
        attempt
            .with("/id/email", Value::Null)
            .complete(&hub)
            .await
            .text
            .contains("the claim `email`")
    );
    attempt.order["id"]["email_verified"] = json!(false);
    assert!(attempt.complete(&hub).await.text.contains("has not verified"));
}

#[tokio::test(flavor = "multi_thread")]
async fn an_issuer_on_loopback_needs_no_key_file() {
    let setup = Setup::new().await;
    let mut command = Command::new(program("counterpart-hub"));
    command.args([
        "serve",
        "--listen",
        "127.0.0.1:0",
        "--jwt-issuer",
        &setup.issuer.url,
        "--username-claim",
        "sub",
    ]);
    let hub = Program::start(command.arg("--kubeconfig").arg(setup.kubeconfig()));
    let request = reqwest::Client::builder()
        .no_proxy()
        .build()
        .unwrap()
        .get(format!("{}/api/portal/user", hub.url));
    let response =
        request.bearer_auth(setup.issuer.sign(&setup.claims("hub"))).send().await.unwrap();
    assert_eq!(
        response.json::<Value>().await.unwrap()["name"],
        format!("{}#ada", setup.issuer.url)
    );
}

/// A response for each problem of the three operations, with the id of its operation.
pub(crate) async fn problems() -> Vec<(&'static str, Reply)> {
    let setup = Setup::new().await;
    let mut settings = setup.settings();
    settings.oidc_client_secret_file = Some(setup.write("secret", "secret"));
    let hub = start(&settings).await.unwrap();
    let without_issuer = start(&with_issuer_name(setup.settings())).await.unwrap();
    let mut replies = Vec::new();
    let mut note = |operation, code: &str, reply: Reply| {
        assert_eq!(reply.code(), code, "{operation}: {reply:?}");
        replies.push((operation, reply));
    };
    setup.issuer.state().fault = Fault::Down;
    for (operation, path) in OPERATIONS {
        note(
            operation,
            "sign_in_not_configured",
            post(&without_issuer, path, &valid_body(path)).await,
        );
        note(operation, "issuer_unavailable", post(&hub, path, &valid_body(path)).await);
    }
    setup.issuer.state().fault = Fault::None;
    for &(operation, path) in &OPERATIONS[1..] {
        note(operation, "sign_in_rejected", post(&hub, path, &valid_body(path)).await);
        note(operation, "invalid_body", post(&hub, path, &json!({})).await);
        let request = |media_type| Request::post(path).header("content-type", media_type);
        note(
            operation,
            "unsupported_media_type",
            send(&hub, request("text/plain"), "{}".to_owned()).await,
        );
        // The body is only announced, because the hub would close the connection while it is being
        // sent.
        let large = request("application/json").header("content-length", "20000");
        note(operation, "body_too_large", send(&hub, large, String::new()).await);
    }
    std::fs::remove_file(setup.folder.path().join("secret")).unwrap();
    for (operation, path) in OPERATIONS {
        note(operation, "internal", post(&hub, path, &valid_body(path)).await);
    }
    replies
}

fn valid_body(path: &str) -> Value {
    match path {
        COMPLETE => json!({ "code": "unknown", "verifier": "v".repeat(43), "nonce": "n" }),
        RENEW => json!({ "refreshToken": "unknown" }),
        _ => Value::Null,
    }
}

/// An issuer, and the files of its hubs.
struct Setup {
    issuer: Issuer,
    folder: TempDir,
}

impl Setup {
    async fn new() -> Self {
        let setup = Self { issuer: Issuer::start().await, folder: tempfile::tempdir().unwrap() };
        setup.rotate_key();
        setup
    }

    fn rotate_key(&self) {
        self.write("keys", &self.issuer.rotate_key());
    }

    fn write(&self, name: &str, content: &str) -> PathBuf {
        let path = self.folder.path().join(name);
        std::fs::write(&path, content).unwrap();
        path
    }

    /// The settings of a hub that trusts this issuer.
    fn settings(&self) -> Settings {
        let keys = KeySource::Jwks(self.folder.path().join("keys"));
        let expected = ExpectedClaims { issuer: self.issuer.url.clone(), audience: "hub".into() };
        Settings {
            listen: vec!["127.0.0.1:0".parse().unwrap()],
            provider_hosts: AddressPolicy::new(["127.0.0.1".to_owned()]),
            ..Settings::new(self.kubeconfig(), keys, expected)
        }
    }

    fn kubeconfig(&self) -> PathBuf {
        let kubeconfig = json!({
            "clusters": [{ "name": "none", "cluster": { "server": self.issuer.url } }],
            "users": [{ "name": "none", "user": { "token": "none" } }],
            "contexts": [{ "name": "none", "context": { "cluster": "none", "user": "none" } }],
            "current-context": "none",
        });
        self.write("kubeconfig", &kubeconfig.to_string())
    }

    fn claims(&self, audience: &str) -> Value {
        let expiry = SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_secs() + 3600;
        json!({ "iss": self.issuer.url, "aud": audience, "sub": "ada", "email": "ada@example.com", "exp": expiry })
    }
}

/// A sign-in that the user has completed at the issuer.
#[derive(Clone)]
struct Attempt {
    /// Becomes the code.
    order: Value,
    /// The rest of the request `CompleteSignIn`.
    body: Value,
    scope: String,
}

impl Attempt {
    async fn begin(setup: &Setup, hub: &RunningServer) -> Self {
        let attempt = post(hub, BEGIN, &Value::Null).await.json();
        let (endpoint, query) =
            attempt["authorizationURL"].as_str().unwrap().split_once('?').unwrap();
        let query = parse_query(query);
        assert_eq!(endpoint, format!("{}/authorize", setup.issuer.url));
        assert_eq!((&*query["response_type"], &*query["code_challenge_method"]), ("code", "S256"));
        assert_eq!(attempt["state"], query["state"]);
        let mut id = setup.claims(&query["client_id"]);
        (id["nonce"], id["azp"]) = (json!(query["nonce"]), json!(query["client_id"]));
        let challenge = &query["code_challenge"];
        let redirect = &query["redirect_uri"];
        Self {
            order: json!({ "challenge": challenge, "redirect": redirect, "id": id, "access": null, "refresh": null }),
            body: json!({ "verifier": attempt["verifier"], "nonce": attempt["nonce"] }),
            scope: query["scope"].clone(),
        }
    }

    /// Changes a part of the order.
    fn with(&self, pointer: &str, value: Value) -> Self {
        let mut changed = self.clone();
        *changed.order.pointer_mut(pointer).unwrap() = value;
        changed
    }

    async fn complete(&self, hub: &RunningServer) -> Reply {
        let mut body = self.body.clone();
        body["code"] = json!(self.order.to_string());
        post(hub, COMPLETE, &body).await
    }
}

/// The claims of a session's bearer token.
fn claims(session: &Value) -> Value {
    let part = session["token"].as_str().unwrap().split('.').nth(1).unwrap();
    serde_json::from_slice(&BASE64_URL_SAFE_NO_PAD.decode(part).unwrap()).unwrap()
}

/// `null` sends no body.
async fn post(hub: &RunningServer, path: &str, body: &Value) -> Reply {
    let body = if body.is_null() { String::new() } else { body.to_string() };
    send(hub, Request::post(path).header("content-type", "application/json"), body).await
}

async fn send(hub: &RunningServer, request: http::request::Builder, body: String) -> Reply {
    let mut request = request.body(body).unwrap();
    *request.uri_mut() = format!("http://{}{}", hub.address(), request.uri()).parse().unwrap();
    let client = Client::builder(TokioExecutor::new()).build_http();
    let (parts, body) = client.request(request).await.unwrap().into_parts();
    let text = String::from_utf8(body.collect().await.unwrap().to_bytes().into()).unwrap();
    Reply { status: parts.status.as_u16(), headers: parts.headers, text }
}

async fn start(settings: &Settings) -> Result<RunningServer, Failure> {
    Box::pin(counterpart_hub::start(settings.clone())).await
}

/// Replaces the issuer's URL with a plain name, so that nobody can sign in.
fn with_issuer_name(mut settings: Settings) -> Settings {
    "tests".clone_into(&mut settings.expected.issuer);
    settings
}
