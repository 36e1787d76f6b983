//! Tokens of another issuer, as an authenticator that tries two `Oidc` values sees them.

use serde_json::json;
use tracing::Level;

use crate::local_issuer::{LocalIssuer, Source, sign};
use crate::{Log, caller};

const UNKNOWN_KEY: &str = "no key has the token's `kid`";

#[tokio::test]
async fn only_the_issuer_and_its_aliases_cause_a_reload() {
    for source in [Source::Discovery, Source::KeysUrl] {
        let issuer = LocalIssuer::start(Some(1)).await;
        let oidc = issuer.settings(source).issuer_alias("alias").start().await.unwrap();
        issuer.publish(Some(2));

        for name in [json!("https://else.example"), json!(null), json!([issuer.url]), json!("")] {
            assert_eq!(caller(&oidc, &sign(2, &name)).await.unwrap_err(), UNKNOWN_KEY, "{name}");
        }
        assert_eq!(issuer.fetches(), 1);

        // The foreign tokens haven't started the pause between reloads either.
        assert!(caller(&oidc, &sign(2, &json!("alias"))).await.is_ok());
    }
}

#[tokio::test]
async fn only_the_first_foreign_token_is_logged_at_info() {
    let issuer = LocalIssuer::start(Some(1)).await;
    let oidc = issuer.settings(Source::Discovery).start().await.unwrap();
    let (log, _guard) = Log::capture_at(Level::DEBUG);

    let foreign = json!("https://else.example");
    for (token, level, reason, is_quoted) in [
        (sign(2, &foreign), "INFO", "another issuer and an unknown key", false),
        (sign(2, &foreign), "DEBUG", "another issuer and an unknown key", false),
        (sign(1, &foreign), "INFO", "another issuer received=", true),
        (issuer.token(2), "INFO", UNKNOWN_KEY, false),
    ] {
        assert!(caller(&oidc.clone(), &token).await.is_err());

        let log = log.take();
        let lines: Vec<_> = log.lines().filter(|line| line.contains("is rejected")).collect();
        assert_eq!(lines.len(), 1, "{log}");
        assert!(lines[0].trim_start().starts_with(level) && lines[0].contains(reason), "{log}");
        assert_eq!(log.contains("else.example"), is_quoted, "{log}");
    }
}
