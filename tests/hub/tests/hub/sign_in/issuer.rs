//! An issuer that sends whatever tokens a test orders, and fails on request.
//!
//! Codes and refresh tokens are the orders, as JSON: `id` and `access` are the claims of the
//! tokens, `refresh` is the next refresh token, and `challenge` and `redirect` are what the request
//! has to match.

use axum::Router;
use axum::extract::{Request, State};
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::{get, post};
use base64::prelude::{BASE64_STANDARD, BASE64_URL_SAFE_NO_PAD as BASE64_URL, Engine};
use counterpart_hub_tests::Backend;
use http::{HeaderMap, StatusCode};
use ring::digest::{SHA256, digest};
use ring::rand::SystemRandom;
use ring::signature::{ECDSA_P256_SHA256_FIXED_SIGNING as ES256, EcdsaKeyPair, KeyPair};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Fault {
    None,
    Down,
    /// To an endpoint that would work.
    Redirect,
    /// A valid response with a megabyte of spaces.
    Oversized,
    Garbage,
}

pub(crate) struct Issuer {
    pub(crate) url: String,
    state: Shared,
}

pub(crate) struct IssuerState {
    pub(super) fault: Fault,
    /// `client:secret`, or only the name of a public client.
    pub(super) client: &'static str,
    pub(super) discoveries: usize,
    /// The address of a proxy in front of the issuer.
    pub(crate) public_url: Option<String>,
    key: EcdsaKeyPair,
}

type Shared = Arc<Mutex<IssuerState>>;

impl Issuer {
    pub(crate) async fn start() -> Self {
        let state = IssuerState {
            fault: Fault::None,
            client: "hub",
            discoveries: 0,
            public_url: None,
            key: new_key(),
        };
        let state = Arc::new(Mutex::new(state));
        let routes = Router::new()
            .route("/.well-known/openid-configuration", get(configuration))
            .route("/keys", get(keys))
            .route("/token", post(faulty_token))
            .route("/moved", post(token))
            .route_layer(middleware::from_fn(require_user_agent));
        Self { url: Backend::serve(routes.with_state(state.clone())).await.url, state }
    }

    pub(crate) fn state(&self) -> MutexGuard<'_, IssuerState> {
        self.state.lock().unwrap()
    }

    pub(crate) fn sign(&self, claims: &Value) -> String {
        sign(&self.state().key, claims)
    }

    /// Signs with a new key from now on, and returns the key set.
    pub(super) fn rotate_key(&self) -> String {
        let mut state = self.state();
        state.key = new_key();
        key_set(&state.key)
    }
}

pub(super) fn parse_query(query: &str) -> BTreeMap<String, String> {
    reqwest::Url::parse(&format!("query:?{query}")).unwrap().query_pairs().into_owned().collect()
}

/// Refuses the requests that AWS WAF's common rules refuse.
async fn require_user_agent(request: Request, next: Next) -> Response {
    if !request.headers().contains_key("user-agent") {
        return StatusCode::FORBIDDEN.into_response();
    }
    next.run(request).await
}

async fn configuration(State(state): State<Shared>, headers: HeaderMap) -> Response {
    let mut state = state.lock().unwrap();
    if state.fault == Fault::Down {
        return StatusCode::SERVICE_UNAVAILABLE.into_response();
    }
    state.discoveries += 1;
    let url = state
        .public_url
        .clone()
        .unwrap_or_else(|| format!("http://{}", headers["host"].to_str().unwrap()));
    let configuration = json!({
        "issuer": url,
        "authorization_endpoint": format!("{url}/authorize"),
        "token_endpoint": format!("{url}/token"),
        "jwks_uri": format!("{url}/keys"),
        "scopes_supported": ["openid", "email"],
    });
    respond(StatusCode::OK, configuration.to_string())
}

async fn keys(State(state): State<Shared>) -> Response {
    respond(StatusCode::OK, key_set(&state.lock().unwrap().key))
}

async fn faulty_token(State(state): State<Shared>, headers: HeaderMap, body: String) -> Response {
    let fault = state.lock().unwrap().fault;
    match fault {
        Fault::Down => {
            respond(StatusCode::SERVICE_UNAVAILABLE, json!({ "error": "server_error" }).to_string())
        }
        Fault::Redirect => Redirect::temporary("/moved").into_response(),
        Fault::Garbage => respond(StatusCode::OK, "[]".to_owned()),
        Fault::None | Fault::Oversized => token(State(state), headers, body).await,
    }
}

async fn token(State(state): State<Shared>, headers: HeaderMap, body: String) -> Response {
    let state = state.lock().unwrap();
    let form = parse_query(&body);
    let field = |name: &str| form.get(name).map(String::as_str);
    let basic = format!("Basic {}", BASE64_STANDARD.encode(state.client));
    if field("client_id") != Some(state.client)
        && headers.get("authorization").is_none_or(|own| own != &basic)
    {
        return respond(StatusCode::UNAUTHORIZED, json!({ "error": "invalid_client" }).to_string());
    }
    let order = field("code").or(field("refresh_token")).unwrap();
    let order: Value = serde_json::from_str(order).unwrap_or_default();
    let challenge = field("code_verifier")
        .map(|verifier| BASE64_URL.encode(digest(&SHA256, verifier.as_bytes())));
    if order.is_null()
        || order["challenge"] != json!(challenge)
        || order["redirect"] != json!(field("redirect_uri"))
    {
        return respond(
            StatusCode::BAD_REQUEST,
            json!({ "error": "invalid_grant", "error_description": body }).to_string(),
        );
    }
    let signed = |name: &str| order[name].is_object().then(|| sign(&state.key, &order[name]));
    let tokens = json!({
        // The hub doesn't use these fields, so it must accept any form, and a missing `token_type`.
        "expires_in": "3599",
        "scope": ["openid"],
        "id_token": signed("id"),
        "access_token": signed("access").unwrap_or_else(|| "opaque".to_owned()),
        "refresh_token": order["refresh"],
    });
    let padding = " ".repeat(if state.fault == Fault::Oversized { 1 << 20 } else { 0 });
    respond(StatusCode::OK, format!("{tokens}{padding}"))
}

fn respond(status: StatusCode, json: String) -> Response {
    (status, [("content-type", "application/json")], json).into_response()
}

fn new_key() -> EcdsaKeyPair {
    let document = EcdsaKeyPair::generate_pkcs8(&ES256, &SystemRandom::new()).unwrap();
    EcdsaKeyPair::from_pkcs8(&ES256, document.as_ref(), &SystemRandom::new()).unwrap()
}

fn key_set(key: &EcdsaKeyPair) -> String {
    let (x, y) = key.public_key().as_ref()[1..].split_at(32);
    let x = BASE64_URL.encode(x);
    let y = BASE64_URL.encode(y);
    json!({ "keys": [{ "kty": "EC", "crv": "P-256", "kid": key_id(key), "x": x, "y": y }] })
        .to_string()
}

fn key_id(key: &EcdsaKeyPair) -> String {
    BASE64_URL.encode(&key.public_key().as_ref()[..16])
}

fn sign(key: &EcdsaKeyPair, claims: &Value) -> String {
    let header = json!({ "alg": "ES256", "kid": key_id(key) });
    let signed = format!(
        "{}.{}",
        BASE64_URL.encode(header.to_string()),
        BASE64_URL.encode(claims.to_string())
    );
    let signature = key.sign(&SystemRandom::new(), signed.as_bytes()).unwrap();
    format!("{signed}.{}", BASE64_URL.encode(signature))
}
