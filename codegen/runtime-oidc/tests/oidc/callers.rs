//! What a token's claims make of its caller, and which claims reject it.

use counterpart_oidc::{Claims, Oidc, OidcBuilder, Roles};
use serde_json::json;

use crate::{Log, caller};

fn shop() -> OidcBuilder {
    Oidc::builder("https://id.example", "shop")
}

#[tokio::test]
async fn scopes_come_from_scope_and_scp() {
    let (oidc, issuer) = shop().for_tests();
    for (name, value, expected) in [
        ("scope", json!("read  write"), [true, true]),
        ("scope", json!(["read"]), [true, false]),
        ("scp", json!("write"), [false, true]),
        ("scp", json!(["read", 7, "write"]), [true, true]),
        ("scp", json!(["read write"]), [false, false]),
        ("scope", json!({"read": true}), [false, false]),
        ("scopes", json!("read"), [false, false]),
    ] {
        let token = issuer.token("ada").claim(name, value.clone()).sign();
        let ada = caller(&oidc, &token).await.unwrap();
        assert_eq!(["read", "write"].map(|scope| ada.has_scope(scope)), expected, "{name} {value}");
        assert!(!ada.has_scope(""));
        assert_eq!(ada.get::<Claims>().unwrap()[name], value);
    }
}

#[tokio::test]
async fn roles_and_scopes_stay_apart() {
    let (oidc, issuer) = shop().roles_from("/https:~1~1shop.example/roles").for_tests();
    for (claim, expected) in [
        (json!({"roles": ["clerk", 7, "admin"]}), &["admin", "clerk"][..]),
        (json!({"roles": "shop admin"}), &["shop admin"]),
        (json!({"roles": {"admin": true}}), &[]),
        (json!("admin"), &[]),
    ] {
        let token = issuer.token("ada").scopes(["read"]).claim("https://shop.example", claim);
        let ada = caller(&oidc, &token.sign()).await.unwrap();
        assert_eq!(ada.get::<Roles>().unwrap().iter().collect::<Vec<_>>(), expected);
        assert!(ada.has_scope("read") && !ada.has_scope("admin"));
    }
}

#[tokio::test]
async fn a_subject_is_any_short_text_without_control_characters() {
    let (oidc, issuer) = shop().for_tests();
    for (subject, is_valid) in
        [("CN=Zoë B", true), ("", false), ("a\nb", false), (&"x".repeat(1025), false)]
    {
        let found = caller(&oidc, &issuer.token(subject).sign()).await.ok();
        let expected = is_valid.then(|| format!("user:{subject}"));
        assert_eq!(found.map(|caller| caller.to_string()), expected);
    }
}

#[tokio::test]
async fn aliases_and_required_claims_apply() {
    let (oidc, issuer) =
        shop().issuer_alias("id.example").require_claim("hd", "acme").require_at_jwt().for_tests();
    let ada = issuer.token("ada").claim("hd", "acme");
    for (token, is_valid) in [
        (ada.clone(), true),
        (ada.clone().claim("iss", "id.example"), true),
        (ada.clone().claim("iss", "else.example"), false),
        (ada.clone().claim("hd", json!(["acme"])), false),
        (ada.clone().without_claim("hd"), false),
        (ada.claim("exp", 0), false),
    ] {
        assert_eq!(caller(&oidc, &token.sign()).await.is_ok(), is_valid, "{token:?}");
    }
}

#[tokio::test]
async fn client_id_only_replaces_a_missing_audience_on_request() {
    let (oidc, issuer) = shop().for_tests();
    let machine = issuer.token("job").without_claim("aud").claim("client_id", "shop");
    assert!(caller(&oidc, &machine.sign()).await.is_err());

    let (oidc, issuer) = shop().client_id_as_audience().for_tests();
    let machine = issuer.token("job").without_claim("aud").claim("client_id", "shop");
    for (token, is_valid) in [
        (machine.clone(), true),
        (machine.clone().claim("aud", "shop").claim("client_id", "other"), true),
        (machine.clone().claim("aud", "other"), false),
        (machine.clone().claim("aud", json!([])), false),
        (machine.clone().claim("aud", json!(null)), false),
        (machine.clone().claim("client_id", "other"), false),
        (machine.clone().claim("client_id", json!(["shop"])), false),
        (machine.without_claim("client_id"), false),
    ] {
        assert_eq!(caller(&oidc, &token.sign()).await.is_ok(), is_valid, "{token:?}");
    }
}

#[tokio::test]
async fn an_audience_alias_counts_for_aud_and_client_id() {
    let (log, _guard) = Log::capture();
    let settings = shop().audience_alias("web").audience_alias("job");
    let (oidc, issuer) = settings.clone().client_id_as_audience().for_tests();
    let ada = issuer.token("ada").without_claim("aud");
    for (token, is_valid) in [
        (ada.clone().claim("aud", "shop"), true),
        (ada.clone().claim("aud", "web"), true),
        (ada.clone().claim("aud", ["other", "job"]), true),
        (ada.clone().claim("client_id", "job"), true),
        (ada.clone().claim("aud", "web job"), false),
        (ada.clone().claim("aud", json!(["job", 1])), false),
        (ada.clone().claim("aud", "other").claim("client_id", "job"), false),
        (ada.clone().claim("client_id", ["job"]), false),
        (ada.claim("client_id", "other"), false),
    ] {
        assert_eq!(caller(&oidc, &token.sign()).await.is_ok(), is_valid, "{token:?}");
    }
    assert!(log.take().contains(r#"received="other" expected="shop or web or job""#));

    let (oidc, issuer) = settings.for_tests();
    let job = issuer.token("job").without_claim("aud").claim("client_id", "job");
    assert!(caller(&oidc, &job.sign()).await.is_err());
}

#[tokio::test]
async fn a_scope_or_a_role_can_be_required() {
    let settings = shop().require_scope_or_role();
    for (name, value, without_roles, with_roles) in [
        ("scope", json!("read"), true, true),
        ("scp", json!(["read"]), true, true),
        ("roles", json!(["clerk"]), false, true),
        ("roles", json!("clerk"), false, true),
        ("groups", json!(["clerk"]), false, false),
        ("scope", json!(" "), false, false),
        ("scope", json!(true), false, false),
        ("scp", json!([""]), false, false),
        ("roles", json!([]), false, false),
        ("roles", json!(""), false, false),
        ("roles", json!([7, null, " "]), false, false),
    ] {
        for (settings, is_valid) in [
            (shop(), true),
            (settings.clone(), without_roles),
            (settings.clone().roles_from("/roles"), with_roles),
        ] {
            let (oidc, issuer) = settings.for_tests();
            let token = issuer.token("app").claim(name, value.clone()).sign();
            assert_eq!(caller(&oidc, &token).await.is_ok(), is_valid, "{name} {value}");
        }
    }
}

#[tokio::test]
async fn the_log_says_why_a_role_does_not_count() {
    let (log, _guard) = Log::capture();
    let (oidc, issuer) = shop().require_scope_or_role().for_tests();

    assert!(caller(&oidc, &issuer.token("app").claim("roles", ["clerk"]).sign()).await.is_err());
    assert!(log.take().contains("roles only count with `roles_from`"));
}

#[tokio::test]
async fn only_its_own_verifier_accepts_a_test_token() {
    let (_, issuer) = shop().for_tests();
    for other in [shop().for_tests().0, Oidc::default()] {
        assert!(caller(&other, &issuer.token("ada").sign()).await.is_err());
        assert!(other.caller(None).await.is_err());
    }
}

#[tokio::test]
async fn the_log_quotes_only_signed_values() {
    let (log, _guard) = Log::capture();
    let (oidc, issuer) = shop().for_tests();
    let ada = issuer.token("ada");
    let forged = shop().for_tests().1.token("ada").claim("aud", "account");
    let shortened = format!(r#"received="{}…" expected="shop""#, "é".repeat(200));
    for (token, end) in [
        (ada.clone().claim("aud", json!(["a", "b"])), r#"received="[a, b]" expected="shop""#),
        (ada.clone().without_claim("aud"), r#"received="(none)" expected="shop""#),
        (ada.clone().claim("iss", "a\nb"), r#"received="a\\nb" expected="https://id.example""#),
        (ada.claim("aud", "é".repeat(201)), &shortened),
        (forged, "reason=the token's signature is invalid"),
    ] {
        let token = token.sign();
        assert!(caller(&oidc, &token).await.is_err());
        let line = log.take();
        assert!(line.lines().count() == 1 && line.trim_end().ends_with(end), "{line}");
        assert!(token.split('.').all(|part| !line.contains(part)), "{line}");
    }
}
