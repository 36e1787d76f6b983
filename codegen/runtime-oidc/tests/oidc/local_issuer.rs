//! An issuer in this process, whose keys a test controls.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};

use axum::Router;
use axum::extract::Request;
use axum::http::StatusCode;
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use counterpart_oidc::{Oidc, OidcBuilder};
use ring::signature::{Ed25519KeyPair, KeyPair};
use serde_json::{Value, json};
use tokio::net::TcpListener;

/// How an [`Oidc`] finds the keys.
#[derive(Clone, Copy)]
pub(crate) enum Source {
    Discovery,
    KeysUrl,
}

/// An issuer behind a firewall that requires a `User-Agent`. A number identifies each of its keys.
#[derive(Default)]
pub(crate) struct LocalIssuer {
    pub(crate) url: String,
    /// The only key that it publishes. Without one, it responds with 503.
    published: Mutex<Option<u8>>,
    fetches: AtomicUsize,
}

impl LocalIssuer {
    pub(crate) async fn start(published: Option<u8>) -> Arc<Self> {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let configuration = json!({"issuer": url, "jwks_uri": format!("{url}/keys")}).to_string();
        let issuer = Arc::new(Self { url, published: published.into(), ..Self::default() });

        let served = issuer.clone();
        let router = Router::new()
            .route("/.well-known/openid-configuration", get(configuration))
            .route("/keys", get(move || std::future::ready(served.key_set())))
            .layer(middleware::from_fn(require_user_agent));
        tokio::spawn(axum::serve(listener, router).into_future());
        issuer
    }

    /// Returns settings that admit this issuer's tokens.
    pub(crate) fn settings(&self, source: Source) -> OidcBuilder {
        let settings = Oidc::builder(&self.url, "shop");
        match source {
            Source::Discovery => settings,
            Source::KeysUrl => settings.keys_from(self.keys_url()),
        }
    }

    pub(crate) fn keys_url(&self) -> String {
        format!("{}/keys", self.url)
    }

    pub(crate) fn publish(&self, key: Option<u8>) {
        *self.published.lock().unwrap() = key;
    }

    pub(crate) fn fetches(&self) -> usize {
        self.fetches.load(Ordering::Relaxed)
    }

    /// Signs a token without a `typ` header.
    pub(crate) fn token(&self, key: u8) -> String {
        sign(key, &json!(self.url))
    }

    fn key_set(&self) -> Result<String, StatusCode> {
        self.fetches.fetch_add(1, Ordering::Relaxed);
        let id = self.published.lock().unwrap().ok_or(StatusCode::SERVICE_UNAVAILABLE)?;
        let x = URL_SAFE_NO_PAD.encode(key_pair(id).public_key());
        let key = json!({"kty": "OKP", "crv": "Ed25519", "kid": id.to_string(), "x": x});
        Ok(json!({"keys": [key]}).to_string())
    }
}

/// Signs a token for the audience `shop`, with any value as its `iss` claim.
pub(crate) fn sign(key: u8, issuer: &Value) -> String {
    let header = json!({"alg": "EdDSA", "kid": key.to_string()});
    let claims = json!({"iss": issuer, "aud": "shop", "sub": "ada", "exp": u32::MAX});
    let signed = [header, claims].map(|part| URL_SAFE_NO_PAD.encode(part.to_string())).join(".");
    format!("{signed}.{}", URL_SAFE_NO_PAD.encode(key_pair(key).sign(signed.as_bytes())))
}

fn key_pair(id: u8) -> Ed25519KeyPair {
    Ed25519KeyPair::from_seed_unchecked(&[id; 32]).unwrap()
}

async fn require_user_agent(request: Request, next: Next) -> Response {
    if !request.headers().contains_key("user-agent") {
        return StatusCode::FORBIDDEN.into_response();
    }
    next.run(request).await
}
