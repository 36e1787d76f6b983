//! The life of a provider, when it and `kubectl` only know the address of the hub.

use super::{GROUP, Platform, SHOP};
use crate::clusters::{admin_token, kubeconfig};
use crate::forwarding::SecureBackend;
use counterpart_hub_tests::{ENTRIES, World, eventually, token};
use counterpart_test_support::components::component;
use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::programs::Program;
use serde_json::{Value, json};

#[tokio::test(flavor = "multi_thread")]
async fn a_provider_and_kubectl_only_need_the_address_of_the_hub() {
    let Some(kubectl) = component("COUNTERPART_KUBECTL") else { return };
    let mut platform = Platform::prepare(World::without_hub().await, &kubectl);
    // kubectl only sends a token over TLS.
    let address = reserve_address();
    let front = SecureBackend::start(&format!("http://{address}")).await;
    platform.write("hub-ca.pem", &front.authority);
    platform.write("hub.kubeconfig", &platform.world.admin_kubeconfig());
    let hub = platform.spawn(&format!(
        "counterpart-hub serve --kubeconfig hub.kubeconfig --listen {address} --jwt-issuer tests \
         --jwt-secret-file secret --public-url {} --public-ca-file hub-ca.pem \
         --kubeconfigs-through-hub",
        front.url
    ));
    platform.world.url.clone_from(&hub.url);
    platform.world.wait_until_ready().await;
    let authority = platform.world.folder.path().join("hub-ca.pem");
    let cluster = json!({ "server": front.url, "certificate-authority": authority });
    platform.write(
        "admin.kubeconfig",
        &kubeconfig(&cluster, &json!({ "token": admin_token(&platform.world) })),
    );
    platform.server.clone_from(&front.url);

    platform.add_provider().await;
    let minted: Value = serde_json::from_str(&platform.read("provider.kubeconfig")).unwrap();
    let id = platform.world.provision("quickstart").await.cluster;
    assert_eq!(minted["clusters"][0]["cluster"]["server"], format!("{}/clusters/{id}", front.url));
    let _provider = platform.start_provider_with(&format!("--hub-url {}", front.url)).await;
    let entry = format!("/clusters/{id}{ENTRIES}/quickstart");
    eventually("a heartbeat arrives with the authority of the kubeconfig", async || {
        platform
            .world
            .admin
            .get(&entry)
            .await
            .is_some_and(|entry| entry["status"]["reportedVersion"].is_string())
    })
    .await;
    platform.add_tenant().await;
    platform.enable().await;
    let for_user = platform
        .world
        .get("/api/portal/orgs/acme/workspaces/shop/cluster", Some(&token("ada")))
        .await;
    let expected = minted["clusters"][0]["cluster"]["certificate-authority-data"].as_str().unwrap();
    assert_eq!(for_user.json()["authority"], expected);
    platform.greet("v1alpha1", "Grace").await;
    platform.wait_for_backend(&["Grace"]).await;
    assert!(
        platform
            .kubectl(SHOP, &format!("api-resources --api-group {GROUP}"))
            .await
            .contains("greetings")
    );

    platform.write("watched", "");
    let watch = format!(
        "exec kubectl --server \"$KCP/clusters/{SHOP}\" get greetings --watch -o name >> watched"
    );
    let _watch = Program::start(&mut platform.shell(&watch));
    eventually("kubectl lists the greeting", async || platform.read("watched").contains("/grace"))
        .await;
    platform.greet("v1alpha1", "Alan").await;
    eventually("kubectl shows the new one", async || platform.read("watched").contains("/alan"))
        .await;
}
