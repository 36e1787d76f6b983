//! Valid tokens, and many invalid ones.

// These three files are shared with the crate that verifies the tokens.
#[path = "../../../../../codegen/runtime-oidc/src/tests/asymmetric.rs"]
mod asymmetric;
#[path = "../../../../../codegen/runtime-oidc/src/tests/hostile.rs"]
mod hostile;
#[path = "../../../../../codegen/runtime-oidc/src/tests/tokens.rs"]
mod tokens;

#[cfg(feature = "discovery")]
mod discovery;
mod reload;
mod rules;

use self::tokens::*;
use super::*;
use serde_json::{Value, json};
use std::path::PathBuf;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::{Duration, UNIX_EPOCH};

const LONGEST_TOKEN: usize = 16 << 10;

fn expected() -> ExpectedClaims {
    ExpectedClaims { issuer: "issuer".to_owned(), audience: "catalogue".to_owned() }
}

/// A temporary file, deleted when it is dropped.
struct TestFile(PathBuf);

impl TestFile {
    fn new(content: &[u8]) -> Self {
        static NEXT: AtomicU32 = AtomicU32::new(0);
        let name =
            format!("identity-{}-{}", std::process::id(), NEXT.fetch_add(1, Ordering::Relaxed));
        let file = Self(std::env::temp_dir().join(name));
        file.write(content);
        file
    }

    fn write(&self, content: &[u8]) {
        std::fs::write(&self.0, content).unwrap();
    }
}

impl Drop for TestFile {
    fn drop(&mut self) {
        let _ = std::fs::remove_file(&self.0);
    }
}

fn open_verifier(source: KeySource) -> Result<TokenVerifier, InvalidKeys> {
    TokenVerifier::open_with(source, expected(), TokenRules::default())
}

fn verifier_with_secret() -> TokenVerifier {
    let file = TestFile::new(SECRET);
    open_verifier(KeySource::Secret(file.0.clone())).unwrap()
}

fn verifier_with_key_set(set: &Value) -> Result<TokenVerifier, InvalidKeys> {
    let file = TestFile::new(set.to_string().as_bytes());
    open_verifier(KeySource::Jwks(file.0.clone()))
}

#[test]
fn minted_tokens_are_accepted_until_they_expire() {
    let grant = Grant {
        subject: "reconciler",
        principal_type: PrincipalType::ServiceIdentity,
        from: now(),
        ttl: Duration::from_mins(1),
    };
    let token = mint(&Secret::parse(SECRET).unwrap(), &expected(), &grant);
    let verifier = verifier_with_secret();
    let at = |seconds| {
        verifier
            .verify(&token, now() + Duration::from_secs(seconds))
            .map(|caller| caller.to_string())
    };
    assert_eq!(at(0).unwrap(), "service_identity:reconciler");
    assert_eq!(at(89).unwrap(), "service_identity:reconciler");
    assert_eq!(at(90).unwrap_err(), TokenError::Expired);
    assert_eq!(
        verifier.verify(&token, UNIX_EPOCH).map(|caller| caller.to_string()).unwrap(),
        at(0).unwrap()
    );
}

#[test]
fn further_claims_are_only_returned_for_valid_tokens() {
    let claims = claims_with("groups", json!(["staff"]));
    let token = sign_text(r#"{"alg":"HS256"}"#, &claims.to_string());
    let verifier = verifier_with_secret();
    let valid = verifier.verify_with_claims(&token, now()).unwrap();
    assert_eq!((valid.caller.subject(), Value::Object(valid.claims)), ("alice", claims));
    let later = now() + Duration::from_hours(1);
    assert_eq!(verifier.verify_with_claims(&token, later).unwrap_err(), TokenError::Expired);
}

#[test]
fn another_audience_replaces_the_expected_one() {
    let verify = |claims: Value| {
        let token = sign_text(r#"{"alg":"HS256"}"#, &claims.to_string());
        verifier_with_secret().verify_for_audience(&token, "portal", now()).map(drop)
    };
    assert_eq!(verify(claims_with("aud", json!("portal"))), Ok(()));
    assert_eq!(verify(claims()), Err(TokenError::Audience));
}

#[test]
fn the_principal_type_can_be_in_another_claim_or_missing() {
    let file = TestFile::new(SECRET);
    let principal_type = PrincipalTypeClaim::Optional("kind".to_owned());
    let rules = TokenRules { principal_type, ..TokenRules::default() };
    let verifier =
        TokenVerifier::open_with(KeySource::Secret(file.0.clone()), expected(), rules).unwrap();
    let verify = |kind: Value| {
        let mut claims = claims_with("principal_type", Value::Null);
        claims
            .as_object_mut()
            .unwrap()
            .extend((!kind.is_null()).then(|| ("kind".to_owned(), kind)));
        let token = sign_text(r#"{"alg":"HS256"}"#, &claims.to_string());
        verifier.verify(&token, now()).map(|caller| caller.to_string())
    };
    assert_eq!(verify(Value::Null).unwrap(), "user:alice");
    assert_eq!(verify(json!("service_identity")).unwrap(), "service_identity:alice");
    assert_eq!(verify(json!("robot")), Err(TokenError::PrincipalType));
    assert_eq!(verify(json!(["user"])), Err(TokenError::PrincipalType));
}

#[test]
fn subjects_of_common_issuers_are_accepted() {
    let file = TestFile::new(SECRET);
    let principal_type = PrincipalTypeClaim::Optional("kind".to_owned());
    let rules = TokenRules { principal_type, ..TokenRules::default() };
    let verifier =
        TokenVerifier::open_with(KeySource::Secret(file.0.clone()), expected(), rules).unwrap();
    for (subject, is_valid) in
        [("ada@example.com", true), ("repo:acme/shop", true), ("", false), ("a\nb", false)]
    {
        let token =
            sign_text(r#"{"alg":"HS256"}"#, &claims_with("sub", json!(subject)).to_string());
        assert_eq!(verifier.verify(&token, now()).is_ok(), is_valid, "{subject:?}");
    }
}

#[test]
fn a_required_principal_type_must_be_a_known_name() {
    let mut with_null = claims();
    with_null["principal_type"] = Value::Null;
    let wrong = [json!(null), json!("group"), json!("User"), json!(["user"])];
    for claims in wrong.map(|value| claims_with("principal_type", value)).iter().chain([&with_null])
    {
        assert_eq!(verify_claims(claims), Err(TokenError::Claim("principal_type")), "{claims}");
    }
}

#[test]
fn subjects_that_cannot_be_object_ids_are_rejected() {
    for subject in ["a", "Alice-1", "idp|00u/1_2=+", &"x".repeat(1024)] {
        assert_eq!(
            verify_claims(&claims_with("sub", json!(subject))).unwrap(),
            format!("user:{subject}")
        );
    }
    let long = "x".repeat(1025);
    for subject in
        ["", "*", "user:alice", "group#member", "a@b", "a.b", "a b", "é", "a\n", "a\0", &long]
    {
        assert_eq!(
            verify_claims(&claims_with("sub", json!(subject))),
            Err(TokenError::Claim("sub")),
            "{subject:?}"
        );
    }
}

#[test]
fn secrets_have_a_minimum_length_and_are_never_printed() {
    assert!(Secret::parse(&[b'x'; 31]).is_err());
    assert!(Secret::parse(b"0123456789012345678901234567890\n").is_err());
    let signature = |bytes: &[u8]| Secret::parse(bytes).unwrap().sign(b"text");
    let [plain, one, two] =
        ["", "\n", "\n\n"].map(|end| signature(format!("{}{end}", "x".repeat(32)).as_bytes()));
    assert!(plain == one && one != two);
    let shown = format!("{:?} {:?}", Secret::parse(SECRET).unwrap(), verifier_with_secret());
    assert!(!shown.contains("thirty"), "{shown}");
    let token = sign_text(r#"{"alg":"HS256"}"#, &claims_with("sub", json!("*")).to_string());
    let error = verify(&token).unwrap_err();
    assert!(token.split('.').all(|part| !error.to_string().contains(part)));
}
