//! The public API of `counterpart-oidc`. Forged and malformed tokens are in `src/tests`.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod callers;
mod challenges;
mod grpc;
mod keycloak;
mod keys;
mod keys_url;
mod local_issuer;
mod proxy;
mod two_issuers;

use std::io::Write;
use std::sync::{Arc, Mutex};

use counterpart::server::Token;
use counterpart_oidc::{Caller, Oidc};
use serde_json::Value;
use tracing::Level;
use tracing::subscriber::DefaultGuard;

/// Returns the caller, or the reason for the 401.
async fn caller(oidc: &Oidc, token: &str) -> Result<Caller, String> {
    oidc.caller(Some(&Token::new(token))).await.map_err(|reason| reason.to_string())
}

/// Posts a form to a token endpoint, and returns the response.
async fn request_tokens(url: &str, form: &str) -> Value {
    let request =
        reqwest::Client::builder().tls_certs_only([]).no_proxy().build().unwrap().post(url);
    let request = request.header("Content-Type", "application/x-www-form-urlencoded");
    let text = request.body(form.to_owned()).send().await.unwrap().text().await.unwrap();
    assert!(text.contains("access_token"), "{text}");
    serde_json::from_str(&text).unwrap()
}

/// What the current thread logs.
#[derive(Clone, Default)]
struct Log(Arc<Mutex<Vec<u8>>>);

impl Log {
    fn capture() -> (Self, DefaultGuard) {
        Self::capture_at(Level::INFO)
    }

    fn capture_at(level: Level) -> (Self, DefaultGuard) {
        // While there's only one subscriber, `tracing` disables an event for all threads if a
        // thread without a subscriber reaches it first.
        let _ = tracing::subscriber::set_global_default(tracing_subscriber::registry());

        let log = Self::default();
        let writer = log.clone();
        let subscriber =
            tracing_subscriber::fmt().with_max_level(level).with_ansi(false).without_time();
        let subscriber = subscriber.with_writer(move || writer.clone()).finish();
        (log, tracing::subscriber::set_default(subscriber))
    }

    /// Returns the lines since the last call.
    fn take(&self) -> String {
        String::from_utf8(std::mem::take(&mut self.0.lock().unwrap())).unwrap()
    }
}

impl Write for Log {
    fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
        self.0.lock().unwrap().write(bytes)
    }

    fn flush(&mut self) -> std::io::Result<()> {
        Ok(())
    }
}
