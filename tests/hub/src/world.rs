//! A control plane with a hub.

use crate::control_plane::{Account, Scope};
use crate::host::{Host, Start, external_kubeconfig};
use crate::{Program, Relay, eventually};
use counterpart_hub::{AddressPolicy, RunningServer, Settings};
use counterpart_identity::{ExpectedClaims, Grant, KeySource, PrincipalType, Secret, mint};
use counterpart_test_support::components::skip;
use http::{HeaderMap, Method, Request};
use http_body_util::BodyExt;
use hyper_util::client::legacy::Client;
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::rt::TokioExecutor;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, SystemTime};
use tempfile::TempDir;

pub const LEASE: &str = "/clusters/root:kedge:system:controllers/apis/coordination.k8s.io/v1/namespaces/default/leases/counterpart-hub";
const SECRET: &[u8] = b"a secret of thirty-two bytes for tests";

/// The response of the hub.
#[derive(Debug, Clone)]
pub struct Reply {
    pub status: u16,
    pub headers: HeaderMap,
    pub text: String,
}

impl Reply {
    /// The body, or `null` if it is not JSON.
    pub fn json(&self) -> Value {
        serde_json::from_str(&self.text).unwrap_or_default()
    }

    /// The code of the problem; empty without one.
    pub fn code(&self) -> String {
        self.json()["code"].as_str().unwrap_or_default().to_owned()
    }
}

pub struct World {
    pub admin: Account,
    /// Between the hub and the control plane.
    pub relay: Relay,
    /// The address of the hub.
    pub url: String,
    pub kubeconfig: PathBuf,
    pub folder: TempDir,
    /// For the next [`restart`](Self::restart) or [`spawn_hub`](Self::spawn_hub).
    pub request_timeout: Duration,
    /// For the next [`restart`](Self::restart).
    pub settings: Settings,
    /// The hub knows no certificate authority to put into the kubeconfigs of providers, so they
    /// need a relay too.
    provider_relay: Relay,
    client: Client<HttpConnector, String>,
    server: Option<RunningServer>,
    /// Comes last, so that the hub is dropped before the next test gets the control plane.
    host: Host,
}

impl World {
    /// Starts a control plane and a hub, and waits until the hub is ready.
    pub async fn start() -> Self {
        let mut world = Self::without_hub().await;
        world.restart().await;
        world.wait_until_ready().await;
        world
    }

    /// Like [`start`](Self::start), for a test that [stops the control
    /// plane](Self::stop_control_plane). With an external one, the test is listed as skipped.
    pub async fn start_restartable() -> Option<Self> {
        if can_restart() { Some(Self::start().await) } else { None }
    }

    /// A control plane without providers and tenants. On kcp, it may have the workspaces and kinds
    /// that a hub installs.
    pub async fn without_hub() -> Self {
        Self::on_host(Host::reserve(Start::Clean).await).await
    }

    /// A control plane on which no hub has run. On kcp, this takes longer than
    /// [`without_hub`](Self::without_hub).
    pub async fn empty() -> Self {
        Self::on_host(Host::reserve(Start::Empty).await).await
    }

    /// Takes the text of an administrator's kubeconfig, and starts no hub.
    pub async fn on_control_plane(text: &str) -> Self {
        Self::on_host(Host::given(text)).await
    }

    async fn on_host(host: Host) -> Self {
        let text = &host.kubeconfig();
        let folder = tempfile::tempdir().unwrap();
        let relay = Relay::start(text).await;
        let kubeconfig = folder.path().join("kubeconfig");
        std::fs::write(&kubeconfig, relay.kubeconfig("")).unwrap();
        std::fs::write(folder.path().join("secret"), SECRET).unwrap();
        let provider_relay = Relay::start(text).await;
        let keys = KeySource::Secret(folder.path().join("secret"));
        let mut settings = Settings {
            listen: vec!["127.0.0.1:0".parse().unwrap()],
            provider_server_url: Some(provider_relay.url().to_owned()),
            provider_hosts: AddressPolicy::new(["127.0.0.1".to_owned()]),
            ..Settings::new(&kubeconfig, keys, expected())
        };
        settings.limits.drain_timeout = Duration::from_millis(100);
        Self {
            admin: Account::open(text, Scope::ControlPlane).await,
            relay,
            url: String::new(),
            kubeconfig,
            folder,
            request_timeout: Duration::from_mins(1),
            settings,
            provider_relay,
            // The hub closes a connection whose request it has not read completely, so none is used
            // twice.
            client: Client::builder(TokioExecutor::new()).pool_max_idle_per_host(0).build_http(),
            server: None,
            host,
        }
    }

    pub fn is_on_kcp(&self) -> bool {
        !matches!(self.host, Host::Embedded(_))
    }

    /// The text of the administrator's kubeconfig for the workspace `root`, without a relay.
    pub fn admin_kubeconfig(&self) -> String {
        self.host.kubeconfig()
    }

    /// The relay whose address is in the kubeconfigs of providers.
    pub fn provider_relay(&self) -> &Relay {
        &self.provider_relay
    }

    /// Ends the control plane without warning: kcp gets SIGKILL. Open watches end, and relays
    /// respond with 502.
    pub async fn stop_control_plane(&mut self) {
        self.host.stop().await;
    }

    /// Starts it again with the same address and data. The administrator gets a new token, which
    /// [`admin`](Self::admin) has at once, and the file of the hub after
    /// [`renew_kubeconfig`](Self::renew_kubeconfig).
    pub async fn start_control_plane(&mut self) {
        self.host.start().await;
        let text = self.host.kubeconfig();
        self.admin = Account::open(&text, Scope::ControlPlane).await;
        self.relay.change_user(&text).await;
        self.provider_relay.change_user(&text).await;
    }

    /// Replaces the file [`kubeconfig`](Self::kubeconfig) with one that has the present token.
    pub fn renew_kubeconfig(&self) {
        let next = self.kubeconfig.with_extension("next");
        std::fs::write(&next, self.relay.kubeconfig("")).unwrap();
        std::fs::rename(next, &self.kubeconfig).unwrap();
    }

    pub async fn wait_until_ready(&self) {
        eventually("the hub is ready", async || {
            (self.get("/readyz", None).await.status == 200).then_some(())
        })
        .await;
    }

    /// Starts a hub in a process of its own, to which requests go from now on.
    pub fn spawn_hub(&mut self, program: &Path, kubeconfig: &Path) -> Program {
        let mut command = Command::new(program);
        command.args([
            "serve",
            "--listen",
            "127.0.0.1:0",
            "--jwt-issuer",
            "tests",
            "--jwt-secret-file",
            "secret",
        ]);
        command.arg(format!("--request-timeout={}s", self.request_timeout.as_secs().max(5)));
        command
            .args(["--provider-server-url", self.provider_relay.url(), "--kubeconfig"])
            .arg(kubeconfig);
        let hub = Program::start(command.current_dir(&self.folder));
        self.url.clone_from(&hub.url);
        hub
    }

    /// Starts another relay to the control plane, and returns it with the path of its kubeconfig.
    pub async fn other_relay(&self) -> (Relay, PathBuf) {
        let relay = Relay::start(&self.provider_relay.kubeconfig("")).await;
        let path = self.folder.path().join("other-kubeconfig");
        std::fs::write(&path, relay.kubeconfig("")).unwrap();
        (relay, path)
    }

    /// Waits until a replica other than `former` has the lease, and returns its identity.
    pub async fn next_leader(&self, former: &str) -> String {
        eventually("there is a new leader", async || {
            let lease = self.admin.get(LEASE).await?;
            lease["spec"]["holderIdentity"]
                .as_str()
                .filter(|holder| *holder != former)
                .map(str::to_owned)
        })
        .await
    }

    /// Ends the hub, and starts another one.
    pub async fn restart(&mut self) {
        self.end().await;
        self.settings.kubeconfig.clone_from(&self.kubeconfig);
        self.settings.limits.request_timeout = self.request_timeout;
        let server = counterpart_hub::start(self.settings.clone()).await.unwrap();
        self.url = format!("http://{}", server.address());
        self.server = Some(server);
    }

    /// Ends the hub.
    pub async fn end(&mut self) {
        if let Some(server) = self.server.take() {
            server.stop().await;
        }
    }

    pub async fn get(&self, path: &str, token: Option<&str>) -> Reply {
        let mut request = Request::get(path);
        if let Some(token) = token {
            request = request.header("authorization", format!("Bearer {token}"));
        }
        self.send(request.body(String::new()).unwrap()).await
    }

    /// Sends a request whose URI is only a path.
    pub async fn send(&self, mut request: Request<String>) -> Reply {
        *request.uri_mut() = format!("{}{}", self.url, request.uri()).parse().unwrap();
        let response = self.client.request(request).await.unwrap();
        let (parts, body) = response.into_parts();
        let bytes = body.collect().await.unwrap().to_bytes();
        let text = String::from_utf8_lossy(&bytes).into_owned();
        Reply { status: parts.status.as_u16(), headers: parts.headers, text }
    }

    /// A request of a user about the providers of a workspace: `enabled`, `quickstart/enable`.
    pub async fn tenant(
        &self,
        user: &str,
        workspace: (&str, &str),
        path: &str,
        body: Option<Value>,
    ) -> Reply {
        let (org, name) = workspace;
        let method = if path == "enabled" { Method::GET } else { Method::POST };
        let request = Request::builder()
            .method(method)
            .uri(format!("/api/orgs/{org}/workspaces/{name}/providers/{path}"))
            .header("authorization", format!("Bearer {}", token(user)))
            .header("x-kedge-org", org)
            .header("x-kedge-workspace", name)
            .header("content-type", "application/json");
        self.send(request.body(body.map_or_default(|body| body.to_string())).unwrap()).await
    }

    /// Enables a provider as `ada`, without any permission claim, and waits until its API can be
    /// used.
    pub async fn enable(&self, workspace: (&str, &str), provider: &str) {
        eventually("the provider is enabled", async || {
            let reply =
                self.tenant("ada", workspace, &format!("{provider}/enable"), Some(json!({}))).await;
            assert!(reply.status == 200 || reply.headers.contains_key("retry-after"), "{reply:?}");
            (reply.status == 200).then_some(())
        })
        .await;
    }

    /// Creates the workspace of an organization that a user administers, and returns its cluster.
    pub async fn add_tenant(&self, (org, name): (&str, &str), user: &str) -> String {
        self.add_workspace("root:kedge:tenants", org).await;
        let cluster = self.add_workspace(&format!("root:kedge:tenants:{org}"), name).await;
        let binding = json!({
            "apiVersion": "rbac.authorization.k8s.io/v1",
            "kind": "ClusterRoleBinding",
            "metadata": { "name": format!("member-{user}") },
            "roleRef": { "apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "cluster-admin" },
            "subjects": [{ "apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": user }],
        });
        let list =
            format!("/clusters/{cluster}/apis/rbac.authorization.k8s.io/v1/clusterrolebindings");
        self.admin.create(&list, &binding).await;
        if self.is_on_kcp() {
            self.wait_for_access(&cluster, user).await;
        }
        cluster
    }

    /// kcp authorizes with a cache of the role bindings.
    async fn wait_for_access(&self, cluster: &str, user: &str) {
        let reviews =
            format!("/clusters/{cluster}/apis/authorization.k8s.io/v1/subjectaccessreviews");
        let review = json!({
            "apiVersion": "authorization.k8s.io/v1",
            "kind": "SubjectAccessReview",
            "spec": { "user": user, "nonResourceAttributes": { "verb": "access", "path": "/" } },
        });
        eventually("the role is in force", async || {
            self.admin.request(Method::POST, &reviews, Some(&review)).await.1["status"]["allowed"]
                == true
        })
        .await;
    }

    async fn add_workspace(&self, parent: &str, name: &str) -> String {
        let list = format!("/clusters/{parent}/apis/tenancy.kcp.io/v1alpha1/workspaces");
        let workspace = json!({
            "apiVersion": "tenancy.kcp.io/v1alpha1",
            "kind": "Workspace",
            "metadata": { "name": name },
            "spec": { "type": { "name": "universal", "path": "root" } },
        });
        self.admin.create(&list, &workspace).await;
        eventually("the workspace is ready", async || {
            let workspace = self.admin.get(&format!("{list}/{name}")).await?;
            let is_ready = workspace["status"]["phase"] == "Ready";
            workspace["spec"]["cluster"].as_str().filter(|_| is_ready).map(str::to_owned)
        })
        .await
    }
}

/// Whether the tests start their control planes themselves. Otherwise, the running test is listed
/// as skipped.
pub fn can_restart() -> bool {
    let is_external = external_kubeconfig().is_some();
    if is_external {
        skip("a control plane that it can restart: the embedded one, or KCP_BIN");
    }
    !is_external
}

/// A token of the identity provider.
pub fn token(subject: &str) -> String {
    let from = SystemTime::now();
    let ttl = Duration::from_mins(10);
    let grant = Grant { subject, principal_type: PrincipalType::User, from, ttl };
    mint(&Secret::parse(SECRET).unwrap(), &expected(), &grant)
}

fn expected() -> ExpectedClaims {
    ExpectedClaims { issuer: "tests".to_owned(), audience: "hub".to_owned() }
}
