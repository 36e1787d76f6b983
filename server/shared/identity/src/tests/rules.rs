//! The tokens of identity providers as they are.

use super::*;

fn verify_with(rules: TokenRules, header: &str, claims: &Value) -> Result<String, TokenError> {
    let file = TestFile::new(SECRET);
    let verifier =
        TokenVerifier::open_with(KeySource::Secret(file.0.clone()), expected(), rules).unwrap();
    verifier.verify(&sign_text(header, &claims.to_string()), now()).map(|caller| caller.to_string())
}

#[test]
fn an_ordinary_token_with_many_groups_names_a_user() {
    let groups = vec!["0c9f3a52-7d1e-4b8a-9f60-2e5d8c7b1a34"; 200];
    let claims = json!({"iss": "issuer", "aud": "catalogue", "sub": "a@b.c", "exp": NOW + 60, "groups": groups});
    let caller = verify_with(TokenRules::for_relationships(), r#"{"alg":"HS256"}"#, &claims);
    assert_eq!(caller.unwrap(), "user:==a=40b=2Ec");
}

#[test]
fn an_issuer_can_have_another_spelling() {
    let rules = TokenRules { issuer_aliases: vec!["alias".to_owned()], ..TokenRules::default() };
    let verify = |issuer: &str| {
        verify_with(rules.clone(), r#"{"alg":"HS256"}"#, &claims_with("iss", json!(issuer)))
    };
    assert!(verify("issuer").is_ok() && verify("alias").is_ok());
    assert_eq!(verify("other"), Err(TokenError::Issuer));
}

#[test]
fn access_tokens_can_be_required() {
    let rules = TokenRules { token_type: TokenType::AccessToken, ..TokenRules::default() };
    let verify = |header: &str| verify_with(rules.clone(), header, &claims());
    assert!(verify(r#"{"alg":"HS256","typ":"application/AT+JWT"}"#).is_ok());
    assert_eq!(verify(r#"{"alg":"HS256","typ":"JWT"}"#), Err(TokenError::Type));
    assert_eq!(verify(r#"{"alg":"HS256"}"#), Err(TokenError::Type));
}

#[test]
fn a_secret_that_was_saved_on_windows_verifies_with_and_without_its_marks() {
    let line = "\u{feff}a secret of more than thirty-two bytes\r";
    let file = TestFile::new(format!("{line}\n").as_bytes());
    let verifier = open_verifier(KeySource::Secret(file.0.clone())).unwrap();
    let token = sign_text(r#"{"alg":"HS256"}"#, &claims().to_string());
    assert!(verifier.verify(&token, now()).is_ok());

    let signed = token.rsplit_once('.').unwrap().0;
    let key = ring::hmac::Key::new(ring::hmac::HMAC_SHA256, line.as_bytes());
    let token = format!("{signed}.{}", encoded(ring::hmac::sign(&key, signed.as_bytes())));
    assert!(verifier.verify(&token, now()).is_ok());
}
