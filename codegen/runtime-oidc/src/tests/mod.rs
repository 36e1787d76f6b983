//! Forged and malformed tokens. The `counterpart-identity` crate runs the same files against its
//! own verifier, so they only use the constant and the two constructors below.

mod asymmetric;
mod hostile;
mod tokens;

use self::tokens::*;
use crate::verification::{InvalidKeys, KeyFormat, Secret, TokenError, Verifier};
use crate::{Oidc, OidcBuilder};
use counterpart::server::Caller;
use serde_json::{Value, json};
use std::fmt;
use std::time::SystemTime;

const LONGEST_TOKEN: usize = 64 << 10;

/// One [`Oidc`] for each of the [`settings`]. They must all treat a token alike.
struct TestVerifier(Vec<Oidc>);

impl TestVerifier {
    fn new(format: KeyFormat, keys: &[u8]) -> Result<Self, InvalidKeys> {
        let mut all = Vec::new();
        for settings in settings() {
            let verifier = Verifier::new("keys".to_owned(), format, keys)?;
            all.push(Oidc::with_fixed_keys(settings, verifier));
        }
        if matches!(format, KeyFormat::Jwks) {
            all.push(with_fetched_keys(keys));
        }
        Ok(Self(all))
    }

    fn verify(&self, token: &str, now: SystemTime) -> Result<Caller, TokenError> {
        let mut results = self.0.iter().map(|oidc| {
            oidc.0.as_ref().unwrap().verify(token, now).map_err(|rejection| rejection.error)
        });
        let first = results.next().unwrap();
        for (index, other) in results.enumerate() {
            assert_eq!(format!("{other:?}"), format!("{first:?}"), "settings {}", index + 1);
        }
        first
    }
}

impl fmt::Debug for TestVerifier {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0[0].0.as_ref().unwrap().verifier.fmt(f)
    }
}

/// The defaults, followed by settings that admit the valid token and no hostile one.
fn settings() -> [OidcBuilder; 7] {
    let plain = || Oidc::builder("issuer", "catalogue");
    let aliased = || Oidc::builder("issuer", "shop").audience_alias("catalogue");
    [
        plain(),
        plain().audience_alias("shop"),
        aliased(),
        aliased().client_id_as_audience(),
        plain().require_scope_or_role(),
        plain().roles_from("/roles").require_scope_or_role(),
        plain().keys_from("http://keys.invalid").allow_insecure_http(),
    ]
}

/// Starts an [`Oidc`] that fetches this key set from a local server.
fn with_fetched_keys(keys: &[u8]) -> Oidc {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    runtime.block_on(async {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}/keys", listener.local_addr().unwrap());
        let router = axum::Router::new().route("/keys", axum::routing::get(keys.to_vec()));
        tokio::spawn(axum::serve(listener, router).into_future());
        Oidc::builder("issuer", "catalogue").keys_from(url).start().await.unwrap()
    })
}

fn verifier_with_secret() -> TestVerifier {
    TestVerifier::new(KeyFormat::Secret, SECRET).unwrap()
}

fn verifier_with_key_set(set: &Value) -> Result<TestVerifier, InvalidKeys> {
    TestVerifier::new(KeyFormat::Jwks, set.to_string().as_bytes())
}
