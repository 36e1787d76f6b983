//! Starting, and following an issuer's keys.

use std::time::Duration;

use counterpart_oidc::Oidc;
use counterpart_test_support::components::component;
use counterpart_test_support::issuer::{CLIENT, Issuer, SECRET};
use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::wait::eventually;

use crate::local_issuer::{LocalIssuer, Source};
use crate::{Log, caller, request_tokens};

/// Moves Tokio's clock forward. It runs in between, or every request would time out at once.
async fn skip(time: Duration) {
    tokio::task::yield_now().await;
    tokio::time::pause();
    tokio::time::advance(time).await;
    tokio::time::resume();
}

/// Requests an access token from the real issuer.
async fn token(issuer: &Issuer, audience: &str) -> String {
    let form = format!(
        "grant_type=client_credentials&client_id={CLIENT}&client_secret={SECRET}&\
         resource=api:{audience}"
    );
    request_tokens(&issuer.token_url(), &form).await["access_token"].as_str().unwrap().to_owned()
}

#[tokio::test]
async fn invalid_settings_fail_at_once() {
    let valid = || Oidc::builder("https://id.invalid", "shop");
    for (builder, expected) in [
        (Oidc::builder("http://id.invalid", "shop"), "invalid issuer `http://id.invalid`"),
        (Oidc::builder("http://localhost.invalid", "shop"), "invalid issuer"),
        (Oidc::builder("id.invalid", "shop"), "invalid issuer"),
        (Oidc::builder("https://id.invalid", ""), "the audience is empty"),
        (valid().roles_from("realm_access.roles"), "invalid roles pointer"),
        (valid().audience_alias(""), "an audience alias is empty"),
        (valid().keys_from("http://id.invalid"), "invalid keys URL `http://id.invalid`"),
        (valid().keys_from(""), "invalid keys URL"),
        (valid().keys_from("id.invalid:8080").allow_insecure_http(), "invalid keys URL"),
        (valid().keys_from("file:///keys").allow_insecure_http(), "invalid keys URL"),
        (Oidc::builder("", "shop").keys_from("https://id.invalid"), "the issuer is empty"),
    ] {
        // The first poll has the result, so nothing is fetched.
        let error = tokio::select! {
            biased;
            started = builder.start() => started.unwrap_err().to_string(),
            () = async {} => String::new(),
        };
        assert!(error.starts_with(expected), "{expected}: {error}");
    }
}

#[tokio::test]
async fn starting_waits_for_keys_and_logs_each_failure() {
    for source in [Source::Discovery, Source::KeysUrl] {
        let (log, _guard) = Log::capture();
        let issuer = LocalIssuer::start(None).await;
        let starting = tokio::spawn(issuer.settings(source).start());
        eventually("it tries again", async || issuer.fetches() >= 2).await;
        assert!(!starting.is_finished());

        issuer.publish(Some(1));
        let oidc = starting.await.unwrap().unwrap();
        assert!(caller(&oidc, &issuer.token(1)).await.is_ok());
        let log = log.take();
        assert_eq!(log.matches("503 Service Unavailable").count(), issuer.fetches() - 1, "{log}");
    }
}

#[tokio::test]
async fn test_tokens_and_untyped_tokens_can_be_told_from_access_tokens() {
    let issuer = LocalIssuer::start(Some(1)).await;
    let builder = Oidc::builder(&issuer.url, "shop").require_at_jwt();
    let oidc = builder.clone().start().await.unwrap();

    assert!(caller(&oidc, &issuer.token(1)).await.unwrap_err().contains("`typ`"));
    let test_token = builder.for_tests().1.token("ada").sign();
    assert_eq!(caller(&oidc, &test_token).await.unwrap_err(), "the token has no `kid`");
}

#[tokio::test]
async fn an_unknown_key_is_fetched_at_most_once_in_five_seconds() {
    for source in [Source::Discovery, Source::KeysUrl] {
        let issuer = LocalIssuer::start(Some(1)).await;
        let oidc = issuer.settings(source).start().await.unwrap();

        issuer.publish(Some(2));
        let token = issuer.token(2);
        let (first, second) = tokio::join!(caller(&oidc, &token), caller(&oidc, &token));
        assert!(first.is_ok() && second.is_ok());

        issuer.publish(Some(3));
        assert!(caller(&oidc, &issuer.token(3)).await.is_err());
        assert_eq!(issuer.fetches(), 2);

        skip(Duration::from_secs(5)).await;
        assert!(caller(&oidc, &issuer.token(3)).await.is_ok());
    }
}

#[tokio::test]
async fn keys_outlast_an_outage_and_end_when_they_are_withdrawn() {
    for source in [Source::Discovery, Source::KeysUrl] {
        let (log, _guard) = Log::capture();
        let issuer = LocalIssuer::start(Some(1)).await;
        let oidc = issuer.settings(source).start().await.unwrap();

        issuer.publish(None);
        skip(Duration::from_secs(301)).await;
        eventually("the refresh fails", async || log.take().contains("not reloaded")).await;
        assert!(caller(&oidc, &issuer.token(1)).await.is_ok());

        issuer.publish(Some(2));
        skip(Duration::from_secs(301)).await;
        eventually("the key ends", async || caller(&oidc, &issuer.token(1)).await.is_err()).await;
    }
}

#[tokio::test]
async fn the_tokens_of_a_real_issuer_pass_before_and_after_a_rotation() {
    let Some(modules) = component("COUNTERPART_OIDC_PROVIDER") else { return };
    let address = reserve_address();
    let issuer = Issuer::start(&modules, address, "PS256");
    let builder = Oidc::builder(format!("http://{address}"), "shop").require_at_jwt();
    let oidc = builder.start().await.unwrap();

    let first = token(&issuer, "shop").await;
    assert_eq!(caller(&oidc, &first).await.unwrap().subject(), CLIENT);
    let foreign = caller(&oidc, &token(&issuer, "bank").await).await;
    assert_eq!(foreign.unwrap_err(), "the token is for another audience");

    drop(issuer);
    let issuer = Issuer::start(&modules, address, "ES384");
    assert!(caller(&oidc, &token(&issuer, "shop").await).await.is_ok());
    assert!(caller(&oidc, &first).await.is_err());
}

#[tokio::test]
async fn a_real_issuer_at_another_address_serves_two_audiences() {
    let Some(modules) = component("COUNTERPART_OIDC_PROVIDER") else { return };
    let address = reserve_address();
    let issuer = Issuer::start_with_public_url(&modules, address, "https://id.invalid");
    let builder = Oidc::builder("https://id.invalid", "web").audience_alias("job").require_at_jwt();
    let oidc = builder.keys_from(format!("http://{address}/jwks")).start().await.unwrap();

    for (audience, is_valid) in [("web", true), ("job", true), ("bank", false)] {
        let result = caller(&oidc, &token(&issuer, audience).await).await;
        assert_eq!(result.is_ok(), is_valid, "{audience}: {result:?}");
    }
}
