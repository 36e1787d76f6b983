//! `--required-claim`

use counterpart_provider_bundles_tests::process::{World, run};
use serde_json::json;

use super::token_with;

#[tokio::test(flavor = "multi_thread")]
async fn only_tokens_with_all_required_claims_are_accepted() {
    let world = World::new();
    world.write("settings.toml", r#"required_claim = ["hd=example.com", "ou=OU=Staff,DC=x"]"#);
    let mut by_flags = world.serving();
    by_flags.args(["--required-claim", "hd=example.com", "--required-claim=ou=OU=Staff,DC=x"]);
    let mut by_variable = world.serving();
    by_variable.env("COUNTERPART_REQUIRED_CLAIM", "hd = example.com\r\nou=OU=Staff,DC=x\r\n");
    let mut by_file = world.serving();
    by_file.args(["--config", "settings.toml"]);

    let staff = "OU=Staff,DC=x";
    for command in [by_flags, by_variable, by_file] {
        let server = world.start(command);
        for (claims, expected) in [
            (json!({ "hd": "example.com", "ou": staff }), 200),
            (json!({ "hd": "other.example", "ou": staff }), 401),
            (json!({ "hd": "Example.com", "ou": staff }), 401),
            (json!({ "hd": ["example.com"], "ou": staff }), 401),
            (json!({ "hd": null, "ou": staff }), 401),
            (json!({ "hd": "example.com", "ou": "OU=Staff" }), 401),
            (json!({ "hd": "example.com" }), 401),
        ] {
            let caller = server.caller().with_token(&token_with(&world, &claims));
            assert_eq!(caller.get("/v1/clouds").await.status, expected, "{claims}");
        }

        let log = server.stop().await;
        assert!(log.contains("claim `hd` is missing") && !log.contains("other.example"), "{log}");
    }
}

#[test]
fn a_mistake_does_not_turn_the_check_off() {
    let world = World::new();
    for (value, message) in [
        ("", "not a name and a value"),
        ("hd", "not a name and a value"),
        ("hd=", "not a name and a value"),
        ("=example.com", "not a name and a value"),
        ("hd=a\nhd=b", "`hd` has two values"),
    ] {
        let (code, text) = run(world.serving().env("COUNTERPART_REQUIRED_CLAIM", value));
        assert!(code == Some(2) && text.contains(message), "{value:?}: {text}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_misspelled_variable_does_not_leave_the_server_open() {
    let world = World::new();
    for (typo, intended) in [
        ("COUNTERPART_REQUIRED_CLAIMS", "COUNTERPART_REQUIRED_CLAIM"),
        ("COUNTERPART_RELATIONSHIP_FILE", "COUNTERPART_RELATIONSHIPS_FILE"),
        ("COUNTERPART_JWT_TYP", "COUNTERPART_JWT_TYPE"),
        ("COUNTERPART_PROVIDER_BUNDLE", "COUNTERPART_PROVIDER_BUNDLES"),
    ] {
        let (code, text) = run(world.serving().env_remove(intended).env(typo, "value"));
        let message = format!("`{typo}` looks like `{intended}`");
        assert!(code == Some(2) && text.contains(&message), "{text}");
    }

    let log = world.serve_with(&[("OUTBOX_INTERVALL", "1s")]).stop().await;
    assert!(log.contains("unknown setting") && log.contains("OUTBOX_INTERVALL"), "{log}");
}

#[tokio::test]
async fn client_id_replaces_a_missing_audience_only_with_its_flag() {
    let world = World::new();
    let token = token_with(&world, &json!({ "aud": null, "client_id": "provider-bundles" }));
    for (settings, expected) in [(&[][..], 401), (&[("JWT_CLIENT_ID_AS_AUDIENCE", "true")], 200)] {
        let server = world.serve_with(settings);
        assert_eq!(server.caller().with_token(&token).get("/v1/clouds").await.status, expected);
        assert_eq!(server.stop().await.contains("(none)"), expected == 401);
    }
}
