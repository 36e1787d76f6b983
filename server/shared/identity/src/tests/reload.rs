//! Key files that change while the server runs.

use super::asymmetric::{p256, p256_jwk, rsa, rsa_jwk, with_rsa};
use super::*;

#[test]
fn an_unusable_file_keeps_the_previous_keys() {
    let file = TestFile::new(SECRET);
    let verifier = open_verifier(KeySource::Secret(file.0.clone())).unwrap();
    let old = sign_text(r#"{"alg":"HS256"}"#, &claims().to_string());
    assert_eq!(verifier.reload(), Reload::Unchanged);
    for broken in [&b""[..], b"short"] {
        file.write(broken);
        assert!(matches!(verifier.reload(), Reload::Failed(_)));
        assert_eq!(verifier.reload(), Reload::Unchanged, "the same fault is reported once");
        assert!(verifier.verify(&old, now()).is_ok());
    }
    file.write(b"another secret of thirty-two bytes or more");
    assert_eq!(verifier.reload(), Reload::Replaced);
    assert_eq!(verifier.verify(&old, now()).unwrap_err(), TokenError::Signature);
    std::fs::remove_file(&file.0).unwrap();
    assert!(matches!(verifier.reload(), Reload::Failed(_)));
    file.write(SECRET);
    assert_eq!(verifier.reload(), Reload::Replaced);
    assert!(verifier.verify(&old, now()).is_ok());
}

#[test]
fn errors_contain_the_path() {
    let file = TestFile::new(b"short");
    let name = file.0.display().to_string();
    let opened = |source| open_verifier(source).unwrap_err().to_string();
    let invalid = opened(KeySource::Secret(file.0.clone()));
    assert_eq!(invalid, format!("{name}: the secret has 5 bytes; at least 32 are required"));
    assert!(opened(KeySource::Jwks(file.0.clone())).starts_with(&name));
    assert!(opened(KeySource::Jwks(file.0.join("none"))).starts_with(&name));
}

#[tokio::test(start_paused = true)]
async fn new_keys_are_in_force_within_ten_seconds() {
    let file = TestFile::new(SECRET);
    let verifier = open_verifier(KeySource::Secret(file.0.clone())).unwrap();
    let old = sign_text(r#"{"alg":"HS256"}"#, &claims().to_string());
    let watching = tokio::spawn(verifier.clone().watch());
    file.write(b"another secret of thirty-two bytes or more");
    tokio::time::sleep(Duration::from_secs(9)).await;
    assert!(verifier.verify(&old, now()).is_err());
    watching.abort();
}

#[tokio::test(start_paused = true)]
async fn a_token_that_names_a_new_key_loads_it_at_most_once_in_five_seconds() {
    let file = TestFile::new(json!({"keys": [p256_jwk(&p256())]}).to_string().as_bytes());
    let verifier = open_verifier(KeySource::Jwks(file.0.clone())).unwrap();
    let rotate_and_verify = async |id: &str| {
        let mut key = rsa_jwk(&rsa());
        key["kid"] = json!(id);
        // As PowerShell saves it.
        let saved = format!("\u{feff}{}\r\n", json!({"keys": [key]}));
        file.write(&saved.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>());
        let header = encoded(json!({"alg": "RS256", "kid": id}).to_string());
        let text = format!("{header}.{}", encoded(claims_with("exp", json!(NOW * 9)).to_string()));
        let token = format!("{text}.{}", encoded(with_rsa(&rsa())(text.as_bytes())));
        verifier.verify_request(Some(&counterpart::server::Token::new(token))).await.is_ok()
    };
    assert!(rotate_and_verify("first").await);
    assert!(!rotate_and_verify("second").await);
    tokio::time::sleep(Duration::from_secs(5)).await;
    assert!(rotate_and_verify("second").await);
}
