//! Tokens of an identity provider that is not ours, the npm package `oidc-provider`.

use std::net::SocketAddr;
use std::path::Path;
use std::process::{Command, Stdio};

use counterpart_provider_bundles_tests::process::{World, bundle, eventually};
use counterpart_test_support::components::component;
use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::programs::Program;
use serde_json::Value;

const SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/issuer/issuer.mjs");
const CLIENT: &str = "deploy@example.com";
const BUNDLES: &str = "/v1/provider-bundles";

struct Issuer {
    address: SocketAddr,
    _process: Program,
}

impl Issuer {
    /// Each start has a new key, with which it signs at once.
    fn start(modules: &Path, address: SocketAddr, algorithm: &str) -> Self {
        let mut command = Command::new("node");
        command.arg(SCRIPT).arg(modules).args([&address.port().to_string(), algorithm]).stdout(Stdio::null());
        Self { address, _process: Program::start(&mut command) }
    }

    async fn token(&self, audience: &str) -> String {
        let client = reqwest::Client::builder().tls_certs_only([]).no_proxy().build().unwrap();
        let response = eventually("the issuer listens", async || {
            let request = client.post(format!("http://{}/token", self.address)).basic_auth(CLIENT, Some("secret"));
            let request = request.header("Content-Type", "application/x-www-form-urlencoded");
            request.body(format!("grant_type=client_credentials&resource=api:{audience}")).send().await.ok()
        })
        .await;
        let body: Value = serde_json::from_str(&response.text().await.unwrap()).unwrap();
        assert!(body["access_token"].is_string(), "{body}");
        body["access_token"].as_str().unwrap().to_owned()
    }
}

#[tokio::test]
async fn the_url_of_an_issuer_suffices_and_its_new_key_works_at_once() {
    let Some(modules) = component("COUNTERPART_OIDC_PROVIDER") else { return };
    let (world, address) = (World::new(), reserve_address());
    let issuer = Issuer::start(&modules, address, "PS256");
    let (first, foreign) = (issuer.token("provider-bundles").await, issuer.token("another-api").await);
    let id = world.done(&["subject", CLIENT]);
    world.write("relationships.yaml", format!("relationships: |-\n  platform:plexsphere#admin@user:{id}"));
    let mut command = world.serving();
    command.env_remove("COUNTERPART_JWT_SECRET_FILE").env("COUNTERPART_JWT_ISSUER", format!("http://{address}"));
    command.env("COUNTERPART_JWT_TYPE", "at+jwt");
    let server = world.start(command);

    let created = server.caller().with_token(&first).create(BUNDLES, bundle("shop", 1)).await;
    let target = format!("{BUNDLES}/{created}");
    let versions = server.caller().with_token(&first).get(&format!("{target}/versions")).await;
    assert!(versions.text.contains("user:==deploy=40example=2Ecom"), "{}", versions.text);
    assert_eq!(server.caller().with_token(&foreign).get(&target).await.status, 401);

    drop(issuer);
    let issuer = Issuer::start(&modules, address, "ES384");
    let second = issuer.token("provider-bundles").await;
    assert_eq!(server.caller().with_token(&second).get(&target).await.status, 200);
    assert_eq!(server.caller().with_token(&first).get(&target).await.status, 401);

    let log = server.stop().await;
    assert!(log.contains("the token is for another audience") && log.contains("no key has the token's"), "{log}");
}
