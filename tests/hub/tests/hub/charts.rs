//! The charts of the hub and of the provider template, and the programs in the pods that they
//! describe.

mod composition;
mod front;
mod kubernetes;
mod node;
mod overrides;
mod rollbacks;

use self::front::Front;
use self::node::{Node, Pod};
use crate::delivery::{PodCluster, revoke_token};
use counterpart_hub_tests::{ENTRIES, PROVIDERS, Reply, World, eventually};
use counterpart_test_support::charts::helm::{
    Helm, Installation, copy_folder, documented, items, text, variables,
};
use counterpart_test_support::charts::image::{Image, can_run_containers};
use counterpart_test_support::root;
use http::{Method, Request};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::path::PathBuf;

const HUB: &str = "server/hub/service";
const TEMPLATE: &str = "codegen/cli/templates/provider";

fn hub(changes: &Value) -> Installation {
    let values = json!({ "image": "hub", "kubeconfig": { "secretName": "kcp" }, "issuer": { "url": "https://id.example" } });
    let chart = root().join(HUB).join("chart");
    Installation {
        name: "counterpart-hub",
        namespace: "counterpart",
        chart,
        values: with(values, changes),
    }
}

fn provider(changes: &Value) -> Installation {
    let chart = root().join(TEMPLATE).join("chart");
    Installation {
        name: "quickstart",
        namespace: "kedge",
        chart,
        values: with(json!({ "image": "provider" }), changes),
    }
}

fn with(mut values: Value, changes: &Value) -> Value {
    values.as_object_mut().unwrap().extend(changes.as_object().unwrap().clone());
    values
}

#[test]
fn mistakes_in_values_are_named() {
    let Some(helm) = Helm::find() else { return };
    for (installation, expected) in [
        (hub(&json!({ "image": "" })), "set image"),
        (hub(&json!({ "kubeconfig": {} })), "set kubeconfig.secretName"),
        (hub(&json!({ "issuer": {} })), "set issuer.url"),
        (
            hub(&json!({ "issuer": { "url": "https://id.example", "authority": "ca.pem" } })),
            "BEGIN CERTIFICATE",
        ),
        (hub(&json!({ "ingress": { "enabled": true } })), "set publicUrl"),
        (
            hub(&json!({ "providers": { "cluster": { "secretName": "other" } } })),
            "set providers.hosts",
        ),
        (hub(&json!({ "providers": { "throughHub": true } })), "set publicUrl"),
        (hub(&json!({ "providers": { "namspace": "kedge" } })), "namspace"),
        (hub(&json!({ "fullnameOverride": "My.Hub" })), "fullnameOverride"),
        (provider(&json!({ "extraEnv": [{ "PORT": "80" }] })), "extraEnv"),
        (provider(&json!({ "image": "" })), "set image"),
        (provider(&json!({ "hub": { "ulr": "http://hub" } })), "ulr"),
    ] {
        let error = helm.render(&installation).map(drop).unwrap_err();
        assert!(error.contains(expected), "{expected}: {error}");
    }
}

#[test]
fn the_chart_of_the_hub_has_a_value_for_each_setting() {
    let Some(helm) = Helm::find() else { return };
    let complete = hub(&json!({
        "publicUrl": "https://hub.example.com:8443",
        "problemTypeBase": "urn:a:",
        "ingress": { "enabled": true, "className": "nginx", "tlsSecretName": "tls" },
        "issuer": {
            "url": "https://id.example", "audience": "a", "authority": "-----BEGIN CERTIFICATE-----\nc", "keys": "{}", "clientId": "1", "scopes": ["d"],
            "clientSecret": { "secretName": "e" }, "groupsClaim": "f", "groupsPrefix": "oidc: ", "principalTypeClaim": "g",
            "aliases": ["id.example"], "tokenType": "at+jwt", "requiredClaims": ["l=m"],
            "kubectlClientId": "j", "usernameClaim": "email", "usernamePrefix": "-",
        },
        "providers": {
            "cluster": { "secretName": "h" }, "hosts": ["*.i"], "authority": "-----BEGIN CERTIFICATE-----", "serverUrl": "https://k", "requests": 1,
            "throughHub": true,
        },
        "publicAuthority": "-----BEGIN CERTIFICATE-----",
        "passThrough": false,
        "requestTimeout": "1m",
        "toolTimeout": "2m",
        "idleTimeout": "75s",
        "headerBytes": 65536,
    }));
    assert_eq!(helm.lint(&complete), Ok(()));
    let release = helm.render(&complete).unwrap();
    let mut expected = documented("counterpart-hub", "serve", "COUNTERPART_");
    expected.remove("COUNTERPART_");
    // A shared secret is for development.
    assert!(expected.remove("COUNTERPART_JWT_SECRET_FILE"));
    // Kubernetes stops routing to a terminating pod by itself.
    assert!(expected.remove("COUNTERPART_SHUTDOWN_DELAY"));
    expected.extend(
        ["COUNTERPART_CLOSED_BACKENDS", "SSL_CERT_DIR", "SSL_CERT_FILE"].map(str::to_owned),
    );
    assert_eq!(variables(&release), expected);

    let rule = &release.find("Ingress").unwrap()["spec"]["rules"][0];
    assert_eq!(rule["host"], "hub.example.com");
    assert_eq!(
        rule["http"]["paths"][0]["backend"]["service"]["name"],
        release.find("Service").unwrap()["metadata"]["name"]
    );
    assert_eq!(release.find("Role"), None, "the providers run in another cluster");
    assert_eq!(release.pod()["automountServiceAccountToken"], false);
}

#[test]
fn an_older_image_gets_closed_backends_whatever_values_are_reused() {
    let Some(helm) = Helm::find() else { return };
    for values in [json!({}), json!({ "providers": { "closedBackends": false } })] {
        let release = helm.render(&hub(&values)).unwrap();
        let closed = json!({ "name": "COUNTERPART_CLOSED_BACKENDS", "value": "true" });
        assert!(release.pod()["containers"][0]["env"].as_array().unwrap().contains(&closed));
    }
}

#[test]
fn only_the_value_false_turns_the_pass_through_off() {
    let Some(helm) = Helm::find() else { return };
    for (values, is_off) in [
        (json!({}), false),
        (json!({ "passThrough": null }), false),
        (json!({ "passThrough": false }), true),
    ] {
        let release = helm.render(&hub(&values)).unwrap();
        assert_eq!(variables(&release).contains("COUNTERPART_NO_PASS_THROUGH"), is_off, "{values}");
    }
}

#[test]
fn the_chart_of_a_provider_names_its_service_and_known_variables() {
    let Some(helm) = Helm::find() else { return };
    let values = json!({
        "service": { "port": 80 },
        "hub": { "authority": "a", "insecure": true, "token": { "secretName": "b" } },
        "bindGroups": ["c"],
    });
    let complete = Installation { name: "other", namespace: "tools", ..provider(&values) };
    assert_eq!(helm.lint(&complete), Ok(()));
    let release = helm.render(&complete).unwrap();
    let known =
        &documented("quickstart", "init", "KEDGE_") | &documented("quickstart", "serve", "KEDGE_");
    assert_eq!(&variables(&release) - &known, ["PORT".to_owned()].into());

    let init = &release.pod()["initContainers"][0];
    let keep = json!({ "name": "KEDGE_KEEP_REMOVED_KINDS", "value": "true" });
    assert!(items(&init["env"]).contains(&keep));
    assert_eq!(init["args"], json!(["init"]), "older images would reject a flag");

    let manifest = std::fs::read_to_string(root().join(TEMPLATE).join("manifest.yaml")).unwrap();
    let manifest = manifest
        .replace("quickstart.kedge.svc.cluster.local:8081", "other.tools.svc.cluster.local:80");
    assert_eq!(release.catalogue_entry(), serde_saphyr::from_str::<Value>(&manifest).unwrap());
}

/// A control plane, and a cluster in which the chart of the hub is installed.
struct Platform {
    hub: Pod,
    helm: Helm,
    node: Node,
    /// The verbs of the hub's Role.
    granted: BTreeSet<String>,
    world: World,
}

impl Platform {
    async fn install(helm: Helm) -> Self {
        // This hub only creates the workspace in which the stand-in for the cluster lives.
        let mut world = World::start().await;
        let cluster = PodCluster::create(&world, &["counterpart", "kedge"]).await;
        world.end().await;
        let kubeconfig = std::fs::read_to_string(&world.kubeconfig).unwrap();
        cluster.create_secret("counterpart", "kcp", ("kubeconfig", &kubeconfig)).await;
        let client =
            counterpart_hub::connect(&world.kubeconfig).await.unwrap().workspace(&cluster.id);
        let front = Front::start(client).await;

        let values = json!({ "issuer": { "url": front.issuer, "authority": front.certificate } });
        let release = helm.render(&hub(&values)).unwrap();
        front.enforce_role_of(&release);
        let verbs = items(&release.find("Role").unwrap()["rules"][0]["verbs"]);
        let granted = verbs.iter().map(|verb| text(verb).to_owned()).collect();
        let mut node = Node::new(cluster, front);
        let hub = node
            .start(&release, &Image::read(&root().join(HUB).join("Containerfile"), &root()))
            .await;
        world.url.clone_from(&hub.url);
        Self { hub, helm, node, granted, world }
    }

    async fn install_provider(&mut self, installation: &Installation) -> Pod {
        let context = root().join(TEMPLATE);
        let image = Image::read(&context.join("Containerfile"), &context);
        self.node.start(&self.helm.render(installation).unwrap(), &image).await
    }

    /// A request of `ada` without a body, and with these header fields besides her token.
    async fn send(&self, method: Method, path: &str, fields: &[(&str, &str)]) -> Reply {
        let token = format!("Bearer {}", self.node.front.token("ada"));
        let request = Request::builder().method(method).uri(path).header("authorization", token);
        let request =
            fields.iter().fold(request, |request, (name, value)| request.header(*name, *value));
        self.world.send(request.body(String::new()).unwrap()).await
    }

    async fn wait_until_listed(&self, vendor: &str) {
        eventually("the provider is ready", async || {
            let listed = self.send(Method::GET, "/api/providers", &[]).await.json();
            listed["items"][0]["vendor"] == vendor && listed["items"][0]["ready"] == true
        })
        .await;
    }

    async fn wait_for_backend(&self) {
        let workspace = [("x-kedge-org", "acme"), ("x-kedge-workspace", "shop")];
        eventually("the backend lists the greeting", async || {
            let reply = self
                .send(Method::GET, "/services/providers/quickstart/greetings", &workspace)
                .await;
            reply.json() == json!(["Hello, Grace!"])
        })
        .await;
    }
}

/// The chart of the template, with the manifest of the lifecycle's specification in place of its
/// own.
fn chart_with_specified_manifest(world: &World) -> PathBuf {
    let chart = world.folder.path().join("chart");
    copy_folder(&root().join(TEMPLATE).join("chart"), &chart);
    std::fs::write(chart.join("manifest.yaml"), include_str!("charts/kedge-style/manifest.yaml"))
        .unwrap();
    chart
}

#[tokio::test(flavor = "multi_thread")]
async fn the_rendered_pods_serve_a_tenant() {
    let Some(helm) = Helm::find().filter(|_| can_run_containers()) else { return };
    let mut platform = Box::pin(Platform::install(helm)).await;
    let object = serde_saphyr::from_str(include_str!("charts/kedge-style/provider.yaml")).unwrap();
    platform.world.admin.create(PROVIDERS, &object).await;
    let specified = Installation {
        chart: chart_with_specified_manifest(&platform.world),
        ..provider(&json!({}))
    };
    let pod = platform.install_provider(&specified).await;
    platform.wait_until_listed("kedge").await;
    let world = &platform.world;
    eventually("a heartbeat has arrived", async || {
        let entry = world
            .admin
            .get(&format!("/clusters/root:kedge:providers:quickstart{ENTRIES}/quickstart"))
            .await;
        entry.unwrap()["status"]["lastHeartbeat"].is_string()
    })
    .await;

    let tenant = world.add_tenant(("acme", "shop"), "ada").await;
    eventually("the provider is enabled", async || {
        let path = "/api/orgs/acme/workspaces/shop/providers/quickstart/enable";
        let reply = platform.send(Method::POST, path, &[]).await;
        // kcp takes a moment to learn of the member.
        assert!(matches!(reply.status, 200 | 202 | 403), "{reply:?}");
        reply.status == 200
    })
    .await;
    assert_eq!(
        world.greet(&tenant, "quickstart.providers.kedge.faros.sh", "Grace").await,
        "Hello, Grace!"
    );

    // A new token reaches the running pod.
    let cluster = &platform.node.cluster;
    let former = cluster.kubeconfig("quickstart-kubeconfig").await.unwrap();
    revoke_token(world, "quickstart").await;
    let kubeconfig = cluster.next_kubeconfig("quickstart-kubeconfig", &former).await;
    platform.node.refresh(&pod).await;
    platform.wait_for_backend().await;
    drop(pod);

    // An upgrade to the template as it is, with a Secret that was made by hand.
    let name = "kedge-provider-kubeconfig";
    cluster.create_secret("kedge", name, (name, &kubeconfig)).await;
    world
        .admin
        .patch(&format!("{PROVIDERS}/quickstart"), &json!({ "spec": { "secretName": "unused" } }))
        .await;
    eventually("the former copy is gone", async || {
        cluster.kubeconfig("quickstart-kubeconfig").await.is_none()
    })
    .await;
    let _pod = platform
        .install_provider(&provider(&json!({ "kubeconfig": { "secretName": name, "key": name } })))
        .await;
    platform.wait_until_listed("Example").await;
    platform.wait_for_backend().await;

    assert_eq!(platform.node.front.requested_verbs(), platform.granted);
    assert!(!platform.hub.log().contains("unknown setting"));
}
