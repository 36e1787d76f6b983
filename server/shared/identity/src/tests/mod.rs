//! Valid tokens, and many invalid ones.

mod asymmetric;
#[cfg(feature = "discovery")]
mod discovery;
mod hostile;
mod reload;
mod rules;

use super::*;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::{Value, json};
use std::path::PathBuf;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

const SECRET: &[u8] = b"a secret of more than thirty-two bytes\n";
const NOW: u64 = 1_800_000_000;

fn now() -> SystemTime {
    UNIX_EPOCH + Duration::from_secs(NOW)
}

fn expected() -> ExpectedClaims {
    ExpectedClaims { issuer: "issuer".to_owned(), audience: "catalogue".to_owned() }
}

fn encoded(text: impl AsRef<[u8]>) -> String {
    URL_SAFE_NO_PAD.encode(text)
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

fn verifier_with_secret() -> TokenVerifier {
    let file = TestFile::new(SECRET);
    TokenVerifier::open(KeySource::Secret(file.0.clone()), expected()).unwrap()
}

/// Signs header and claims as they are, valid or not.
fn sign_text(header: &str, claims: &str) -> String {
    let signed = format!("{}.{}", encoded(header), encoded(claims));
    let signature = encoded(Secret::parse(SECRET).unwrap().sign(signed.as_bytes()));
    format!("{signed}.{signature}")
}

fn claims() -> Value {
    json!({"iss": "issuer", "aud": "catalogue", "sub": "alice", "principal_type": "user", "exp": NOW + 60})
}

/// Valid claims with one of them replaced; `null` removes it.
fn claims_with(name: &str, value: Value) -> Value {
    let mut claims = claims();
    let members = claims.as_object_mut().unwrap();
    if value.is_null() {
        members.remove(name)
    } else {
        members.insert(name.to_owned(), value)
    };
    claims
}

fn verify_claims(claims: &Value) -> Result<String, TokenError> {
    verify(&sign_text(r#"{"alg":"HS256"}"#, &claims.to_string()))
}

fn verify(token: &str) -> Result<String, TokenError> {
    verifier_with_secret().verify(token, now()).map(|caller| caller.to_string())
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
    let claim = PrincipalTypeClaim::Optional("kind".to_owned());
    let verifier =
        TokenVerifier::open_for(KeySource::Secret(file.0.clone()), expected(), claim).unwrap();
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
    let claim = PrincipalTypeClaim::Optional("kind".to_owned());
    let verifier =
        TokenVerifier::open_for(KeySource::Secret(file.0.clone()), expected(), claim).unwrap();
    for (subject, is_valid) in
        [("ada@example.com", true), ("repo:acme/shop", true), ("", false), ("a\nb", false)]
    {
        let token =
            sign_text(r#"{"alg":"HS256"}"#, &claims_with("sub", json!(subject)).to_string());
        assert_eq!(verifier.verify(&token, now()).is_ok(), is_valid, "{subject:?}");
    }
}

#[test]
fn claims_of_the_wrong_type_or_value_are_rejected() {
    use TokenError::{Audience, Claim, Expired, Issuer, NotYetValid};
    let exp = Claim("exp");
    let table = [
        ("exp", json!(null), exp),
        ("exp", json!("1800000060"), exp),
        ("exp", json!(true), exp),
        ("exp", json!([NOW + 60]), exp),
        ("exp", json!(-1), exp),
        ("exp", json!(1e300), exp),
        ("exp", json!(u64::MAX), exp),
        ("exp", json!(NOW - 30), Expired),
        ("exp", json!(0), Expired),
        ("exp", json!(0.5), Expired),
        ("nbf", json!(NOW + 31), NotYetValid),
        ("nbf", json!("0"), Claim("nbf")),
        ("nbf", json!(-1), Claim("nbf")),
        ("nbf", json!({}), Claim("nbf")),
        ("nbf", json!(1e99), Claim("nbf")),
        ("iss", json!(null), Claim("iss")),
        ("iss", json!(["issuer"]), Claim("iss")),
        ("iss", json!("other"), Issuer),
        ("iss", json!("issuer "), Issuer),
        ("aud", json!(null), Claim("aud")),
        ("aud", json!(1), Claim("aud")),
        ("aud", json!({"0": "catalogue"}), Claim("aud")),
        ("aud", json!(["catalogue", 1]), Claim("aud")),
        ("aud", json!([]), Audience),
        ("aud", json!("catalogues"), Audience),
        ("aud", json!(["other"]), Audience),
        ("sub", json!(null), Claim("sub")),
        ("sub", json!(7), Claim("sub")),
        ("principal_type", json!(null), Claim("principal_type")),
        ("principal_type", json!("group"), Claim("principal_type")),
        ("principal_type", json!("User"), Claim("principal_type")),
        ("principal_type", json!(["user"]), Claim("principal_type")),
    ];
    for (name, value, expected_error) in table {
        assert_eq!(
            verify_claims(&claims_with(name, value.clone())),
            Err(expected_error),
            "{name} {value}"
        );
    }
    let accepted = [
        ("exp", json!(NOW - 29)),
        ("exp", json!(1_800_000_060.5)),
        ("exp", json!(253_402_300_799_u64)),
        ("nbf", json!(NOW + 30)),
        ("nbf", json!(0)),
        ("aud", json!(["other", "catalogue"])),
        ("anything", json!({"else": [1, 2]})),
    ];
    for (name, value) in accepted {
        assert_eq!(
            verify_claims(&claims_with(name, value.clone())).unwrap(),
            "user:alice",
            "{name} {value}"
        );
    }
    // `null` does not count as a missing claim
    for name in ["nbf", "exp", "iss", "aud", "sub", "principal_type"] {
        let mut claims = claims();
        claims[name] = Value::Null;
        assert_eq!(verify_claims(&claims), Err(Claim(name)));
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
