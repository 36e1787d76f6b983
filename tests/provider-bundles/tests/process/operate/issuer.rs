//! Tokens of an identity provider that is not ours, the npm package `oidc-provider`.

use counterpart_provider_bundles_tests::process::{World, bundle};
use counterpart_test_support::components::component;
use counterpart_test_support::issuer::{CLIENT, Issuer, SECRET};
use counterpart_test_support::ports::reserve_address;
use serde_json::Value;

const BUNDLES: &str = "/v1/provider-bundles";

async fn token(issuer: &Issuer, audience: &str) -> String {
    let client = reqwest::Client::builder().tls_certs_only([]).no_proxy().build().unwrap();
    let request = client.post(issuer.token_url()).basic_auth(CLIENT, Some(SECRET));
    let request = request.header("Content-Type", "application/x-www-form-urlencoded");
    let response = request
        .body(format!("grant_type=client_credentials&resource=api:{audience}"))
        .send()
        .await
        .unwrap();
    let body: Value = serde_json::from_str(&response.text().await.unwrap()).unwrap();
    assert!(body["access_token"].is_string(), "{body}");
    body["access_token"].as_str().unwrap().to_owned()
}

#[tokio::test]
async fn the_url_of_an_issuer_suffices_and_its_new_key_works_at_once() {
    let Some(modules) = component("COUNTERPART_OIDC_PROVIDER") else { return };
    let world = World::new();
    let address = reserve_address();
    let issuer = Issuer::start(&modules, address, "PS256");
    let first = token(&issuer, "provider-bundles").await;
    let foreign = token(&issuer, "another-api").await;
    let id = world.done(&["subject", CLIENT]);
    world.write(
        "relationships.yaml",
        format!("relationships: |-\n  platform:plexsphere#admin@user:{id}"),
    );
    let mut command = world.serving();
    command
        .env_remove("COUNTERPART_JWT_SECRET_FILE")
        .env("COUNTERPART_JWT_ISSUER", format!("http://{address}"));
    command.env("COUNTERPART_JWT_TYPE", "at+jwt");
    let server = world.start(command);

    let created = server.caller().with_token(&first).create(BUNDLES, bundle("shop", 1)).await;
    let target = format!("{BUNDLES}/{created}");
    let versions = server.caller().with_token(&first).get(&format!("{target}/versions")).await;
    assert!(versions.text.contains("user:==deploy=40example=2Ecom"), "{}", versions.text);
    assert_eq!(server.caller().with_token(&foreign).get(&target).await.status, 401);

    drop(issuer);
    let issuer = Issuer::start(&modules, address, "ES384");
    let second = token(&issuer, "provider-bundles").await;
    assert_eq!(server.caller().with_token(&second).get(&target).await.status, 200);
    assert_eq!(server.caller().with_token(&first).get(&target).await.status, 401);

    let log = server.stop().await;
    assert!(
        log.contains("the token is for another audience") && log.contains("no key has the token's"),
        "{log}"
    );
}
