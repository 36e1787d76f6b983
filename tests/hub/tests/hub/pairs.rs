//! Every documented problem of every operation occurs, and has the documented form.

use counterpart_hub_tests::{
    Backend, ENTRIES, ProviderAccess, Reply, Trouble, World, catalogue_entry, eventually, token,
};
use http::{Method, Request};
use hub_v2::TAXONOMY;
use serde_json::{Value, json};
use std::collections::BTreeSet;

const TENANT: (&str, &str) = ("acme", "shop");
const IN_WORKSPACE: [&str; 4] = ["ListEnabledProviders", "EnableProvider", "DisableProvider", "CreatePageToken"];

/// The problems that have occurred.
#[derive(Default)]
struct Ledger(BTreeSet<(&'static str, u16, String)>);

impl Ledger {
    fn note(&mut self, operation: &'static str, code: &str, reply: &Reply) {
        let body = reply.json();
        assert_eq!(reply.code(), code, "{operation}: {reply:?}");
        assert_eq!(body["status"], reply.status, "{operation}: {reply:?}");
        assert_eq!(reply.headers["content-type"], "application/problem+json");
        assert!(body["title"].is_string() && body["detail"].is_string() && body["instance"].is_string(), "{body}");
        let is_retryable =
            ["control_plane_unavailable", "provider_not_provisioned", "disable_in_progress", "provider_not_ready"];
        assert_eq!(reply.headers.contains_key("retry-after"), is_retryable.contains(&code), "{operation}: {reply:?}");
        self.0.insert((operation, reply.status, code.to_owned()));
    }
}

/// A request that would succeed, before a part of it is changed.
struct Draft {
    operation: &'static str,
    method: Method,
    path: String,
    headers: Vec<(&'static str, String)>,
    body: String,
}

impl Draft {
    fn new(operation: &'static str, provider: &str) -> Self {
        let (org, workspace) = TENANT;
        let tenant = format!("/api/orgs/{org}/workspaces/{workspace}/providers");
        let (method, path) = match operation {
            "ListProviders" => (Method::GET, "/api/providers".to_owned()),
            "HeartbeatProvider" => (Method::POST, format!("/api/providers/{provider}/heartbeat")),
            "ListEnabledProviders" => (Method::GET, format!("{tenant}/enabled")),
            "EnableProvider" => (Method::POST, format!("{tenant}/{provider}/enable")),
            "DisableProvider" => (Method::POST, format!("{tenant}/{provider}/disable")),
            "CreatePageToken" => (Method::POST, format!("{tenant}/{provider}/token")),
            "CallMcp" => (Method::POST, crate::mcp::path("default")),
            "ProxyProviderUi" => (Method::GET, format!("/ui/providers/{provider}/main.js")),
            _ => (Method::GET, format!("/services/providers/{provider}/x")),
        };
        let headers = vec![
            ("authorization", format!("Bearer {}", token("ada"))),
            ("x-kedge-org", org.to_owned()),
            ("x-kedge-workspace", workspace.to_owned()),
            ("content-type", "application/json".to_owned()),
        ];
        Self { operation, method, path, headers, body: "{}".to_owned() }
    }
    /// Replaces a header field; an empty value removes it.
    fn with(mut self, name: &'static str, value: &str) -> Self {
        self.headers.retain(|(own, _)| *own != name);
        self.headers.extend((!value.is_empty()).then(|| (name, value.to_owned())));
        self
    }
    fn body(self, body: impl Into<String>) -> Self {
        Self { body: body.into(), ..self }
    }
    async fn fails(self, code: &str, world: &World, ledger: &mut Ledger) {
        let request = Request::builder().method(self.method).uri(self.path);
        let request = self.headers.iter().fold(request, |request, (name, value)| request.header(*name, value));
        let reply = world.send(request.body(self.body).unwrap()).await;
        ledger.note(self.operation, code, &reply);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn every_problem_of_every_operation() {
    let mut ledger = Ledger::default();
    unavailable(&mut ledger).await;
    let mut world = World::start().await;
    let backend = Backend::start().await;
    let provider = world.add_provider("quickstart", catalogue_entry("quickstart", &backend.url)).await;
    world.add_tenant(TENANT, "ada").await;
    callers(&world, &provider, &mut ledger).await;
    bodies(&world, &provider, &mut ledger).await;
    enabling(&world, &backend, &mut ledger).await;
    disabling(&world, &mut ledger).await;
    proxies(&world, &backend, &mut ledger).await;
    timeout(&mut world, &mut ledger).await;
    let documented: BTreeSet<_> =
        TAXONOMY.iter().map(|(operation, status, code)| (*operation, *status, (*code).to_owned())).collect();
    assert_eq!(ledger.0, documented, "problems that occurred, and those that are documented");
}

/// The control plane does not respond, or with nonsense.
async fn unavailable(ledger: &mut Ledger) {
    let mut world = World::without_hub().await;
    world.relay.cause(Trouble::Outage);
    world.restart().await;
    for operation in ["ListProviders", "HeartbeatProvider", "ProxyProviderUi", "ProxyProviderBackend"] {
        Draft::new(operation, "quickstart").fails("internal", &world, ledger).await;
    }
    for operation in IN_WORKSPACE.into_iter().chain(["CallMcp"]) {
        Draft::new(operation, "quickstart").fails("control_plane_unavailable", &world, ledger).await;
    }
    world.relay.cause(Trouble::Garbage);
    for operation in IN_WORKSPACE.into_iter().chain(["CallMcp"]) {
        Draft::new(operation, "quickstart").fails("internal", &world, ledger).await;
    }
}

async fn callers(world: &World, provider: &ProviderAccess, ledger: &mut Ledger) {
    let draft = |operation| Draft::new(operation, "quickstart");
    for operation in [
        "ListProviders",
        "HeartbeatProvider",
        "ListEnabledProviders",
        "EnableProvider",
        "DisableProvider",
        "ProxyProviderBackend",
        "CreatePageToken",
        "CallMcp",
    ] {
        draft(operation).with("authorization", "Bearer forged").fails("unauthenticated", world, ledger).await;
    }
    draft("ListProviders").with("authorization", "").fails("unauthenticated", world, ledger).await;
    let other = world.provision("other").await;
    let foreign = format!("Bearer {}", other.token);
    draft("HeartbeatProvider").with("authorization", &foreign).fails("not_this_provider", world, ledger).await;
    assert_eq!(world.heartbeat("quickstart", &provider.token, "{}").await.status, 200);
    for operation in IN_WORKSPACE {
        draft(operation).with("x-kedge-org", "").fails("tenant_header_missing", world, ledger).await;
        draft(operation).with("x-kedge-workspace", "").fails("tenant_header_missing", world, ledger).await;
        draft(operation).with("x-kedge-org", "else").fails("tenant_mismatch", world, ledger).await;
        let bob = format!("Bearer {}", token("bob"));
        draft(operation).with("authorization", &bob).fails("not_a_member", world, ledger).await;
    }
    let bob = format!("Bearer {}", token("bob"));
    draft("CallMcp").with("authorization", &bob).fails("not_a_member", world, ledger).await;
    Draft { path: crate::mcp::path("deleted"), ..draft("CallMcp") }.fails("mcp_server_not_found", world, ledger).await;
    for org in ["else", "root:kedge", "Acme"] {
        draft("ProxyProviderBackend").with("x-kedge-org", org).fails("not_a_member", world, ledger).await;
    }
    let anonymous = draft("ProxyProviderBackend").with("authorization", "");
    anonymous.fails("not_a_member", world, ledger).await;
}

async fn bodies(world: &World, provider: &ProviderAccess, ledger: &mut Ledger) {
    for operation in ["HeartbeatProvider", "EnableProvider", "CallMcp"] {
        let token = if operation == "HeartbeatProvider" { provider.token.clone() } else { token("ada") };
        let draft = || Draft::new(operation, "quickstart").with("authorization", &format!("Bearer {token}"));
        draft().body("{").fails("invalid_body", world, ledger).await;
        draft().body("[]").fails("invalid_body", world, ledger).await;
        draft().body(r#"{"more":1}"#).fails("invalid_body", world, ledger).await;
        // The body is only announced, because the hub would close the connection while it is being sent.
        draft().with("content-length", "2000000").body("").fails("body_too_large", world, ledger).await;
        draft().with("content-type", "text/plain").fails("unsupported_media_type", world, ledger).await;
    }
    for operation in ["HeartbeatProvider", "EnableProvider", "CreatePageToken"] {
        for name in ["unknown", "Not-A-Name"] {
            Draft::new(operation, name).fails("provider_not_found", world, ledger).await;
        }
    }
}

async fn enabling(world: &World, backend: &Backend, ledger: &mut Ledger) {
    let draft = |provider: &str| Draft::new("EnableProvider", provider);
    let claim = json!({ "acceptedClaims": [{ "resource": "secrets" }] }).to_string();
    draft("quickstart").body(claim).fails("claim_not_declared", world, ledger).await;
    let bare = json!({ "displayName": "bare", "ui": { "url": backend.url } });
    world.add_provider("bare", bare).await;
    draft("bare").fails("provider_has_no_export", world, ledger).await;
    let mut spec = catalogue_entry("dependent", &backend.url);
    spec["dependencies"] = json!([{ "name": "quickstart" }]);
    world.add_provider("dependent", spec).await;
    draft("dependent").fails("dependencies_missing", world, ledger).await;
    let late = world.provision("late").await;
    late.enter_catalogue("late", catalogue_entry("late", &backend.url)).await;
    world.listed("late").await;
    draft("late").fails("provider_not_provisioned", world, ledger).await;

    late.export_api().await;
    let cluster = world.add_tenant(TENANT, "ada").await;
    let bindings = format!("/clusters/{cluster}/apis/apis.kcp.io/v1alpha2/apibindings");
    let export = json!({ "path": "root:kedge:system:controllers", "name": "providers.kedge.faros.sh" });
    let binding = json!({
        "apiVersion": "apis.kcp.io/v1alpha2",
        "kind": "APIBinding",
        "metadata": { "name": "late" },
        "spec": { "reference": { "export": export } },
    });
    world.admin.create(&bindings, &binding).await;
    draft("late").fails("binding_name_taken", world, ledger).await;
    Draft::new("DisableProvider", "late").fails("not_a_provider_binding", world, ledger).await;
}

async fn disabling(world: &World, ledger: &mut Ledger) {
    for provider in ["quickstart", "dependent"] {
        let enabled = world.tenant("ada", TENANT, &format!("{provider}/enable"), Some(json!({}))).await;
        assert_eq!(enabled.status, 200, "{enabled:?}");
    }
    Draft::new("DisableProvider", "quickstart").fails("required_by_others", world, ledger).await;
    let cluster = world.add_tenant(TENANT, "ada").await;
    let greeting = json!({
        "apiVersion": "dependent.example.com/v1",
        "kind": "Greeting",
        "metadata": { "name": "morning", "finalizers": ["example.com/keep"] },
    });
    let greetings = format!("/clusters/{cluster}/apis/dependent.example.com/v1/greetings");
    world.admin.create(&greetings, &greeting).await;
    assert_eq!(world.tenant("ada", TENANT, "dependent/disable", None).await.status, 202);
    Draft::new("EnableProvider", "dependent").fails("disable_in_progress", world, ledger).await;
    world.admin.patch(&format!("{greetings}/morning"), &json!({ "metadata": { "finalizers": null } })).await;
}

async fn proxies(world: &World, backend: &Backend, ledger: &mut Ledger) {
    for operation in ["ProxyProviderUi", "ProxyProviderBackend"] {
        Draft::new(operation, "unknown").fails("provider_not_found", world, ledger).await;
    }
    Draft::new("ProxyProviderBackend", "bare").fails("provider_has_no_backend", world, ledger).await;
    let headless = json!({ "displayName": "headless", "backend": { "url": backend.url } });
    world.add_provider("headless", headless).await;
    Draft::new("ProxyProviderUi", "headless").fails("provider_has_no_ui", world, ledger).await;
    let gone = world.add_provider("gone", catalogue_entry("gone", "http://127.0.0.1:1")).await;
    for operation in ["ProxyProviderUi", "ProxyProviderBackend"] {
        Draft::new(operation, "gone").fails("provider_unreachable", world, ledger).await;
    }
    let elsewhere = json!({ "spec": { "ui": { "url": "http://169.254.169.254" } } });
    gone.account.patch(&format!("{ENTRIES}/gone"), &elsewhere).await;
    eventually("the address is refused", async || {
        (world.listed("gone").await["ready"] == Value::Bool(false)).then_some(())
    })
    .await;
    for operation in ["ProxyProviderUi", "ProxyProviderBackend"] {
        Draft::new(operation, "gone").fails("provider_not_ready", world, ledger).await;
    }
}

async fn timeout(world: &mut World, ledger: &mut Ledger) {
    world.request_timeout = std::time::Duration::from_secs(10);
    world.restart().await;
    world.wait_until_ready().await;
    // This provider has sent no heartbeat that could expire. Without a caller to look up in the control plane, the hub
    // begins to wait at once, so the provider's timeout comes before the deadline of the request.
    let never = world.get("/services/providers/headless/never", None).await;
    ledger.note("ProxyProviderBackend", "provider_timed_out", &never);
}
