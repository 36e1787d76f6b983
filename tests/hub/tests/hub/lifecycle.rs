//! The life of a platform, with the commands of `docs/hub/operating.md` and
//! `docs/hub/writing-a-provider.md` in order.
//!
//! Hubs and the provider are the real programs, and reach the control plane without a relay. On
//! kcp, this covers TLS and the authority in the kubeconfigs of providers. `template.rs` covers
//! `counterpart new`.

mod through_hub;

use counterpart_hub_tests::{PROVIDERS, Program, World, can_restart, eventually};
use counterpart_test_support::components::component;
use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::programs::program;
use http::Request;
use serde_json::{Value, json};
use std::path::Path;
use std::process::Command;

const GROUP: &str = "quickstart.providers.kedge.faros.sh";
const SHOP: &str = "root:kedge:tenants:acme:shop";
const PROVIDER_OBJECTS: &str = "root:kedge:system:providers";
const PROVIDER_WORKSPACE: &str = "root:kedge:providers:quickstart";

#[tokio::test(flavor = "multi_thread")]
async fn a_platform_keeps_the_objects_of_its_tenants_through_an_upgrade_and_a_crash() {
    let Some(kubectl) = component("COUNTERPART_KUBECTL") else { return };
    if !can_restart() {
        return;
    }
    let mut platform = Platform::prepare(World::empty().await, &kubectl);
    let leader = platform.start_hub().await;
    let identity = platform.world.next_leader("").await;
    let _follower = platform.start_hub().await;

    platform.add_provider().await;
    let provider = platform.start_provider().await;
    platform.add_tenant().await;
    platform.enable().await;
    platform.greet("v1alpha1", "Grace").await;
    let mut objects = platform.greetings("v1alpha1").await;
    assert_eq!(objects.len(), 1);

    drop(provider);
    platform.add_version();
    let _provider = platform.start_provider().await;
    assert_eq!(platform.greetings("v1").await, objects, "the new version serves the old objects");
    platform.greet("v1", "Alan").await;
    objects = platform.greetings("v1alpha1").await;
    assert_eq!(objects.len(), 2, "the old version serves the new objects");

    platform.crash(leader).await;
    platform.world.next_leader(&identity).await;
    platform.wait_for_reason(PROVIDER_OBJECTS, "provider latecomer", "Provisioned").await;
    platform.wait_for_backend(&["Alan", "Grace"]).await;
    assert_eq!(platform.greetings("v1").await, objects);
    platform.greet("v1", "Edsger").await;

    platform.replace_token().await;
    platform.greet("v1", "Barbara").await;
    platform.wait_for_backend(&["Alan", "Barbara", "Edsger", "Grace"]).await;

    objects = platform.greetings("v1").await;
    platform.kubectl(PROVIDER_OBJECTS, "delete provider quickstart --wait=false").await;
    platform.wait_for_reason(PROVIDER_OBJECTS, "provider quickstart", "InUse").await;
    assert_eq!(platform.greetings("v1").await, objects, "the guard keeps the API");
    platform.remove_by_force().await;
}

/// A world, and the shell of an operator in its folder.
struct Platform {
    world: World,
    /// The address of the control plane, without a workspace.
    server: String,
    provider_port: u16,
}

impl Platform {
    fn prepare(world: World, kubectl: &Path) -> Self {
        let mut platform =
            Self { world, server: String::new(), provider_port: reserve_address().port() };
        let folder = platform.world.folder.path();
        std::fs::create_dir(folder.join("bin")).unwrap();
        std::os::unix::fs::symlink(kubectl, folder.join("bin/kubectl")).unwrap();
        for name in ["counterpart-hub", "quickstart"] {
            std::os::unix::fs::symlink(program(name), folder.join("bin").join(name)).unwrap();
        }
        platform.write(
            "provider.yaml",
            include_str!("../../../../server/hub/quickstart/provider.yaml"),
        );
        platform.take_credentials();
        platform
    }

    /// Does what kcp does with its `admin.kubeconfig` at each start.
    fn take_credentials(&mut self) {
        self.write("admin.kubeconfig", &self.world.admin_kubeconfig());
        let server =
            "kubectl config view --minify --output 'jsonpath={.clusters[0].cluster.server}'";
        self.run(&format!("{server} | sed 's|/clusters/.*||'"))
            .unwrap()
            .trim()
            .clone_into(&mut self.server);
    }

    /// Requests go to this hub from now on.
    async fn start_hub(&mut self) -> Program {
        let hub = self.spawn(
            "counterpart-hub serve --kubeconfig admin.kubeconfig --listen 127.0.0.1:0 \
             --jwt-issuer tests --jwt-audience hub --jwt-secret-file secret",
        );
        self.world.url.clone_from(&hub.url);
        assert_eq!(self.world.get("/healthz", None).await.status, 200);
        self.world.wait_until_ready().await;
        hub
    }

    async fn add_provider(&self) {
        self.kubectl(PROVIDER_OBJECTS, "apply -f provider.yaml").await;
        self.wait_for_reason(PROVIDER_OBJECTS, "provider quickstart", "Provisioned").await;
        assert!(self.kubectl(PROVIDER_OBJECTS, "get providers").await.contains("quickstart"));
        self.run(
            "counterpart-hub kubeconfig --kubeconfig admin.kubeconfig quickstart > \
             provider.kubeconfig",
        )
        .unwrap();
        let file = self.read("provider.kubeconfig");
        assert_eq!(
            file.contains("certificate-authority-data"),
            self.server.starts_with("https://")
        );
    }

    async fn start_provider(&self) -> Program {
        self.start_provider_with(&format!("--hub-url {}", self.world.url)).await
    }

    /// Runs `init` and `serve`, as a new pod does.
    async fn start_provider_with(&self, hub_flags: &str) -> Program {
        let port = self.provider_port;
        let schemas = if self.world.folder.path().join("schemas").exists() {
            "--schemas schemas"
        } else {
            ""
        };
        self.run(&format!("quickstart init --url http://127.0.0.1:{port} {schemas}")).unwrap();
        let provider =
            self.spawn(&format!("quickstart serve --address 127.0.0.1 --port {port} {hub_flags}"));
        self.wait_for_reason(PROVIDER_WORKSPACE, "catalogentry quickstart", "EndpointsResolved")
            .await;
        assert!(
            self.kubectl(PROVIDER_WORKSPACE, "get catalogentries").await.contains("quickstart")
        );
        eventually("it is ready", async || self.world.listed("quickstart").await["ready"] == true)
            .await;
        provider
    }

    async fn add_tenant(&self) {
        for (parent, name) in [("root:kedge:tenants", "acme"), ("root:kedge:tenants:acme", "shop")]
        {
            let metadata = json!({ "name": name });
            self.apply(
                parent,
                &json!({ "apiVersion": "tenancy.kcp.io/v1alpha1", "kind": "Workspace", "metadata": metadata }),
            )
            .await;
            self.kubectl(
                parent,
                &format!("wait workspace {name} --for=jsonpath={{.status.phase}}=Ready"),
            )
            .await;
        }
        let grant = "create clusterrolebinding ada --clusterrole=cluster-admin --user=ada";
        if self.world.is_on_kcp() {
            self.kubectl(SHOP, grant).await;
        } else {
            // The command sends protobuf, which the embedded control plane does not read.
            let object = self.kubectl(SHOP, &format!("{grant} --dry-run=client -o json")).await;
            self.apply(SHOP, &serde_json::from_str(&object).unwrap()).await;
        }
    }

    async fn enable(&self) {
        let claims = json!({ "acceptedClaims": [{ "resource": "configmaps" }] });
        self.request_until(200, "quickstart/enable", Some(claims)).await;
        let metadata = json!({ "name": "greetings", "namespace": "default" });
        let data = json!({ "signature": "Acme" });
        self.apply(
            SHOP,
            &json!({ "apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": data }),
        )
        .await;
    }

    /// Creates a greeting, and waits until the controller has written a message.
    async fn greet(&self, version: &str, recipient: &str) {
        let name = recipient.to_lowercase();
        let greeting = json!({
            "apiVersion": format!("{GROUP}/{version}"),
            "kind": "Greeting",
            "metadata": { "name": name },
            "spec": { "recipient": recipient },
        });
        self.apply(SHOP, &greeting).await;
        let path = format!("/clusters/{SHOP}/apis/{GROUP}/{version}/greetings/{name}");
        let message = eventually("the controller writes a message", async || {
            self.world.admin.get(&path).await?["status"]["message"].as_str().map(str::to_owned)
        })
        .await;
        assert!(message.starts_with(&format!("Hello, {recipient}!")), "{message}");
    }

    /// The identity and the content of each greeting, read in one version of the kind.
    async fn greetings(&self, version: &str) -> Vec<Value> {
        let list = self.kubectl(SHOP, &format!("get greetings.{version}.{GROUP} -o json")).await;
        let list: Value = serde_json::from_str(&list).unwrap();
        let summary = |item: &Value| {
            assert_eq!(item["apiVersion"], format!("{GROUP}/{version}"));
            json!({ "uid": item["metadata"]["uid"], "spec": item["spec"] })
        };
        list["items"].as_array().unwrap().iter().map(summary).collect()
    }

    /// The next `init` adds `v1`, and makes it the version in which objects are stored.
    fn add_version(&self) {
        let mut definition: Value =
            serde_saphyr::from_str(&quickstart::manifest().schemas[0]).unwrap();
        let mut old = definition["spec"]["versions"][0].take();
        let mut new = old.clone();
        (old["storage"], new["name"]) = (json!(false), json!("v1"));
        definition["spec"]["versions"] = json!([old, new]);
        std::fs::create_dir(self.world.folder.path().join("schemas")).unwrap();
        self.write("schemas/greetings.yaml", &definition.to_string());
    }

    /// Kills the leader and the control plane while another provider is being added. Only the
    /// control plane comes back.
    async fn crash(&mut self, leader: Program) {
        self.world.create_provider("latecomer").await;
        drop(leader);
        self.world.stop_control_plane().await;
        eventually("the hub is not ready", async || {
            self.world.get("/readyz", None).await.status == 503
        })
        .await;
        assert_eq!(self.world.get("/healthz", None).await.status, 200);
        self.world.start_control_plane().await;
        self.take_credentials();
        self.world.wait_until_ready().await;
    }

    /// The provider keeps running, and reads its new kubeconfig.
    async fn replace_token(&self) {
        self.kubectl(PROVIDER_WORKSPACE, "delete secret provider-token").await;
        let former = self.read("provider.kubeconfig");
        let renewed = eventually("there is a new kubeconfig", async || {
            let text = self
                .run("counterpart-hub kubeconfig --kubeconfig admin.kubeconfig quickstart")
                .ok()?;
            (text != former).then_some(text)
        })
        .await;
        self.write("provider.kubeconfig", &renewed);
    }

    async fn remove_by_force(&self) {
        let annotate = "annotate provider quickstart admin.kedge.faros.sh/delete-with-tenants=true";
        self.kubectl(PROVIDER_OBJECTS, annotate).await;
        eventually("the provider is gone", async || {
            self.world.admin.names(PROVIDERS).await == ["latecomer"]
        })
        .await;
        eventually("the tenant sees that", async || {
            self.request_until(200, "enabled", None).await["items"][0]["state"] == "broken"
        })
        .await;
        self.request_until(204, "quickstart/disable", None).await;
    }

    /// Repeats a request of Ada about the providers of her workspace.
    async fn request_until(&self, status: u16, path: &str, body: Option<Value>) -> Value {
        eventually(&format!("`{path}` responds with {status}"), async || {
            let reply = self.world.tenant("ada", ("acme", "shop"), path, body.clone()).await;
            (reply.status == status).then(|| reply.json())
        })
        .await
    }

    /// Waits until the provider's backend, called through the hub, lists a message for each
    /// recipient.
    async fn wait_for_backend(&self, recipients: &[&str]) {
        let token = self
            .run("counterpart-hub token --jwt-issuer tests --jwt-secret-file secret --subject ada")
            .unwrap();
        eventually("the backend lists the greetings", async || {
            let request = Request::get("/services/providers/quickstart/greetings")
                .header("authorization", format!("Bearer {}", token.trim()))
                .header("x-kedge-org", "acme")
                .header("x-kedge-workspace", "shop");
            let reply = self.world.send(request.body(String::new()).unwrap()).await;
            reply.status == 200 && recipients.iter().all(|recipient| reply.text.contains(recipient))
        })
        .await;
    }

    async fn wait_for_reason(&self, workspace: &str, object: &str, reason: &str) {
        self.kubectl(
            workspace,
            &format!("wait {object} '--for=jsonpath={{.status.conditions[0].reason}}={reason}'"),
        )
        .await;
    }

    async fn apply(&self, workspace: &str, object: &Value) {
        self.write("object.json", &object.to_string());
        self.kubectl(workspace, "apply -f object.json").await;
    }

    /// Repeats the command until it succeeds, since kcp takes a moment to serve a new kind.
    async fn kubectl(&self, workspace: &str, arguments: &str) -> String {
        let line = format!("kubectl --server \"$KCP/clusters/{workspace}\" {arguments}");
        eventually(&line, async || {
            // kubectl would remember that a kind or a version is missing.
            let failed = |error: &String| {
                eprintln!("{error}");
                let _ = std::fs::remove_dir_all(self.world.folder.path().join(".kube"));
            };
            self.run(&line).inspect_err(failed).ok()
        })
        .await
    }

    /// Returns the output of a command, or else its errors.
    fn run(&self, line: &str) -> Result<String, String> {
        let output = self.shell(line).output().unwrap();
        let [stdout, stderr] =
            [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
        if output.status.success() { Ok(stdout) } else { Err(format!("{line}: {stderr}")) }
    }

    fn spawn(&self, line: &str) -> Program {
        Program::start(&mut self.shell(&format!("exec {line}")))
    }

    fn shell(&self, line: &str) -> Command {
        let folder = self.world.folder.path();
        let mut shell = Command::new("/bin/sh");
        shell.args(["-c", line]).current_dir(folder).env("HOME", folder);
        shell.env("PATH", format!("{}/bin:{}", folder.display(), std::env::var("PATH").unwrap()));
        shell.env("KCP", &self.server).env("KUBECONFIG", "admin.kubeconfig");
        shell.env("KEDGE_PROVIDER_KUBECONFIG", "provider.kubeconfig");
        shell
    }

    fn read(&self, file: &str) -> String {
        std::fs::read_to_string(self.world.folder.path().join(file)).unwrap()
    }

    fn write(&self, file: &str, text: &str) {
        std::fs::write(self.world.folder.path().join(file), text).unwrap();
    }
}
