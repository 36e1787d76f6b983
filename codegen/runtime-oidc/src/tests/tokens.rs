//! Signs tokens for the issuer `issuer` and the audience `catalogue`.

use super::{Secret, TokenError, verifier_with_secret};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::{Value, json};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

pub(super) const SECRET: &[u8] = b"a secret of more than thirty-two bytes\n";
pub(super) const NOW: u64 = 1_800_000_000;

pub(super) fn now() -> SystemTime {
    UNIX_EPOCH + Duration::from_secs(NOW)
}

pub(super) fn encoded(text: impl AsRef<[u8]>) -> String {
    URL_SAFE_NO_PAD.encode(text)
}

/// Signs header and claims as they are, valid or not.
pub(super) fn sign_text(header: &str, claims: &str) -> String {
    let signed = format!("{}.{}", encoded(header), encoded(claims));
    let signature = encoded(Secret::parse(SECRET).unwrap().sign(signed.as_bytes()));
    format!("{signed}.{signature}")
}

pub(super) fn claims() -> Value {
    json!({
        "iss": "issuer", "aud": "catalogue", "sub": "alice", "principal_type": "user",
        "scope": "read", "exp": NOW + 60,
    })
}

/// Valid claims with one of them replaced; `null` removes it.
pub(super) fn claims_with(name: &str, value: Value) -> Value {
    let mut claims = claims();
    let members = claims.as_object_mut().unwrap();
    if value.is_null() {
        members.remove(name)
    } else {
        members.insert(name.to_owned(), value)
    };
    claims
}

pub(super) fn verify_claims(claims: &Value) -> Result<String, TokenError> {
    verify(&sign_text(r#"{"alg":"HS256"}"#, &claims.to_string()))
}

pub(super) fn verify(token: &str) -> Result<String, TokenError> {
    verifier_with_secret().verify(token, now()).map(|caller| caller.to_string())
}
