//! Every documented problem of every operation occurs, and has the documented form.

use crate::enablement::{GREETINGS, export_greetings_of};
use crate::resilience::report_health;
use counterpart_build::Build;
use counterpart_build::coverage::{Coverage, State};
use counterpart_hub_tests::{
    Backend, ENTRIES, PROVIDERS, ProviderAccess, Reply, Trouble, World, catalogue_entry,
    eventually, external_turn, token,
};
use counterpart_test_support::records::Records;
use counterpart_test_support::root;
use http::{Method, Request};
use hub::counterpart::server::{
    Caller, Exchange, Failure, HandlerFuture, SecurityRequirement, Unauthenticated, Unimplemented,
};
use hub::server::{
    Authenticator, Credentials, ProvidersHandlers, ProxiesHandlers, Router, ToolsHandlers,
};
use serde_json::{Value, json};

const TENANT: (&str, &str) = ("acme", "shop");
const IN_WORKSPACE: [&str; 4] =
    ["ListEnabledProviders", "EnableProvider", "DisableProvider", "CreatePageToken"];
const PROXIES: [&str; 2] = ["ProxyProviderUi", "ProxyProviderBackend"];
const METADATA: [&str; 2] = ["DescribeHubResource", "DescribeMcpResource"];
const PORTAL: [&str; 3] = ["ListKinds", "DescribeCluster", "CountObjects"];
const WELL_KNOWN: &str = "/.well-known/oauth-protected-resource";

/// Checks that a response is the problem with this code, in the documented form.
fn check_problem(operation: &str, code: &str, reply: &Reply) {
    let body = reply.json();
    assert_eq!(reply.code(), code, "{operation}: {reply:?}");
    assert_eq!(body["status"], reply.status, "{operation}: {reply:?}");
    assert_eq!(reply.headers["content-type"], "application/problem+json");
    assert!(
        body["title"].is_string() && body["detail"].is_string() && body["instance"].is_string(),
        "{body}"
    );
    let is_retryable = [
        "control_plane_unavailable",
        "provider_not_provisioned",
        "disable_in_progress",
        "provider_not_ready",
        "provider_overloaded",
    ];
    assert_eq!(
        reply.headers.contains_key("retry-after"),
        is_retryable.contains(&code),
        "{operation}: {reply:?}"
    );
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
            "ListWorkspaces" => (Method::GET, "/api/workspaces".to_owned()),
            "DescribeHubResource" => (Method::GET, WELL_KNOWN.to_owned()),
            "DescribeMcpResource" => {
                (Method::GET, format!("{WELL_KNOWN}{}", crate::mcp::path("default")))
            }
            "DescribeUser" => (Method::GET, "/api/portal/user".to_owned()),
            "ListKinds" => (Method::GET, format!("/api/portal/providers/{provider}/kinds")),
            "DescribeCluster" => {
                (Method::GET, format!("/api/portal/orgs/{org}/workspaces/{workspace}/cluster"))
            }
            "CountObjects" => (
                Method::GET,
                format!("/api/inventory/orgs/{org}/workspaces/{workspace}/providers/{provider}"),
            ),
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

    /// Replaces a part of the path.
    fn at(self, part: &str, other: &str) -> Self {
        Self { path: self.path.replace(part, other), ..self }
    }

    async fn send(&self, world: &World) -> Reply {
        let request = Request::builder().method(&self.method).uri(&self.path);
        let request = self
            .headers
            .iter()
            .fold(request, |request, (name, value)| request.header(*name, value));
        world.send(request.body(self.body.clone()).unwrap()).await
    }

    async fn fails(self, code: &str, world: &World) {
        check_problem(self.operation, code, &self.send(world).await);
    }

    /// Repeats the request until the hub or the control plane has noticed a change.
    async fn comes_to_fail(self, code: &str, world: &World) {
        let reply = eventually(code, async || {
            Some(self.send(world).await).filter(|reply| reply.code() == code)
        })
        .await;
        check_problem(self.operation, code, &reply);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn every_problem_of_every_operation() {
    let _turn = if Records::is_second_process() { None } else { external_turn().await };
    let Some(records) = Records::of("pairs::every_problem_of_every_operation", provoke).await
    else {
        return;
    };
    let contract = Build::new(root().join("contracts/hub/openapi.yaml")).name("hub");
    // This operation only repeats the token.
    let coverage =
        Coverage::default().contract(&contract).unwrap().exempt("hub DescribeUser 500 internal");
    let report = coverage
        .handlers("counterpart_hub")
        .handlers("hub::pairs::Defect")
        .report(records.folder())
        .unwrap();
    assert!(report.is_complete(), "{report}");
    assert_eq!(report.lines(State::Undeclared), [""; 0]);
}

async fn provoke() {
    for (operation, reply) in Box::pin(crate::sign_in::problems()).await {
        check_problem(operation, &reply.code(), &reply);
    }
    let mut world = World::without_hub().await;
    unavailable(&mut world).await;
    let backend = Backend::start().await;
    let provider =
        world.add_public_provider("quickstart", catalogue_entry("quickstart", &backend.url)).await;
    world.add_tenant(TENANT, "ada").await;
    callers(&world, &provider).await;
    portal(&world).await;
    tools(&world).await;
    bodies(&world, &provider).await;
    enabling(&world, &backend).await;
    disabling(&world).await;
    conflicts(&world, &backend).await;
    proxies(&world, &backend).await;
    slow_providers(&mut world).await;
    nonsense(&world, &provider).await;
    defects(&mut world).await;
}

/// The control plane does not respond when the hub starts. Afterwards, the hub is ready.
async fn unavailable(world: &mut World) {
    world.relay.cause(Trouble::Outage);
    world.restart().await;
    let others = ["ListWorkspaces", "ListProviders", "HeartbeatProvider", "CallMcp"];
    for operation in IN_WORKSPACE.into_iter().chain(PROXIES).chain(PORTAL).chain(others) {
        Draft::new(operation, "quickstart").fails("control_plane_unavailable", world).await;
    }
    world.relay.cause(Trouble::None);
    world.restart().await;
    world.wait_until_ready().await;
}

/// The responses of the control plane have no meaning, and then there are none.
async fn nonsense(world: &World, provider: &ProviderAccess) {
    world.relay.cause(Trouble::Garbage);
    for operation in
        IN_WORKSPACE.into_iter().chain(["ListWorkspaces", "ProxyProviderBackend", "CallMcp"])
    {
        Draft::new(operation, "headless").fails("internal", world).await;
    }
    for operation in PORTAL {
        Draft::new(operation, "quickstart").fails("internal", world).await;
    }
    let heartbeat = Draft::new("HeartbeatProvider", "quickstart").body(r#"{"version":"next"}"#);
    heartbeat
        .with("authorization", &format!("Bearer {}", provider.token))
        .fails("internal", world)
        .await;
    // Since its restart, the hub has not read the key of page tokens.
    world.relay.cause(Trouble::Outage);
    let page =
        Request::get("/services/providers/headless/x").header("x-kedge-page-token", "unverifiable");
    check_problem(
        "ProxyProviderBackend",
        "control_plane_unavailable",
        &world.send(page.body(String::new()).unwrap()).await,
    );
    world.relay.cause(Trouble::None);
}

/// Handlers that match no operation of their router.
struct Defect;

macro_rules! defective {
    ($($handlers:ident),*) => {
        $(impl $handlers for Defect {
            fn dispatch<'a>(&'a self, exchange: Exchange<'a>) -> HandlerFuture<'a> {
                exchange.unknown()
            }
        })*
    };
}

defective!(ProvidersHandlers, ProxiesHandlers, ToolsHandlers);

impl Authenticator for Defect {
    async fn authenticate(
        &self,
        _: Credentials,
        _: SecurityRequirement,
    ) -> Result<Caller, Failure<Unauthenticated>> {
        Ok(Caller::new("user", "ada"))
    }
}

/// These operations answer from memory, so only a defect of the hub makes them fail. This replaces
/// the hub with its router.
async fn defects(world: &mut World) {
    let router = Router {
        sign_in: Unimplemented,
        workspaces: Unimplemented,
        enablement: Unimplemented,
        providers: Defect,
        proxies: Defect,
        tools: Defect,
        portal: Unimplemented,
        authenticator: Defect,
    };
    world.url =
        Backend::serve(axum::Router::new().fallback_service(router.into_service())).await.url;
    for operation in METADATA.into_iter().chain(["ListProviders", "ProxyProviderUi"]) {
        Draft::new(operation, "quickstart").fails("internal", world).await;
    }
}

async fn portal(world: &World) {
    for operation in PORTAL.into_iter().chain(["DescribeUser"]) {
        Draft::new(operation, "quickstart")
            .with("authorization", "Bearer forged")
            .fails("unauthenticated", world)
            .await;
    }
    Draft::new("ListKinds", "unknown").fails("provider_not_found", world).await;
    for operation in ["DescribeCluster", "CountObjects"] {
        let draft = || Draft::new(operation, "quickstart");
        let eve = format!("Bearer {}", token("eve"));
        draft().with("authorization", &eve).fails("not_a_member", world).await;
        draft().at("/shop/", "/shop:x/").fails("not_a_member", world).await;
    }
}

async fn callers(world: &World, provider: &ProviderAccess) {
    let draft = |operation| Draft::new(operation, "quickstart");
    for operation in [
        "ListWorkspaces",
        "ListProviders",
        "HeartbeatProvider",
        "ListEnabledProviders",
        "EnableProvider",
        "DisableProvider",
        "ProxyProviderBackend",
        "CreatePageToken",
        "CallMcp",
    ] {
        draft(operation)
            .with("authorization", "Bearer forged")
            .fails("unauthenticated", world)
            .await;
    }
    draft("ListProviders").with("authorization", "").fails("unauthenticated", world).await;
    let other = world.provision("other").await;
    let foreign = format!("Bearer {}", other.token);
    draft("HeartbeatProvider")
        .with("authorization", &foreign)
        .fails("not_this_provider", world)
        .await;
    report_health(world, provider, "1").await;
    for operation in IN_WORKSPACE {
        draft(operation).with("x-kedge-org", "else").fails("tenant_mismatch", world).await;
        let bob = format!("Bearer {}", token("bob"));
        draft(operation).with("authorization", &bob).fails("not_a_member", world).await;
    }
    let invalid = draft("ListWorkspaces").at("workspaces", "workspaces?organization=root:kedge");
    invalid.fails("not_a_member", world).await;
    for operation in ["CreatePageToken", "ProxyProviderBackend"] {
        draft(operation).fails("provider_not_enabled", world).await;
    }
    for org in ["else", "root:kedge", "Acme"] {
        draft("ProxyProviderBackend").with("x-kedge-org", org).fails("not_a_member", world).await;
    }
    let anonymous = draft("ProxyProviderBackend").with("authorization", "");
    anonymous.fails("not_a_member", world).await;
}

async fn tools(world: &World) {
    let draft = |operation| Draft::new(operation, "");
    let bob = format!("Bearer {}", token("bob"));
    draft("CallMcp").with("authorization", &bob).fails("not_a_member", world).await;
    draft("CallMcp")
        .with("origin", "https://other.example")
        .fails("origin_not_allowed", world)
        .await;
    for operation in ["CallMcp", "DescribeMcpResource"] {
        draft(operation).at("/default/", "/deleted/").fails("mcp_server_not_found", world).await;
        draft(operation).at(":tenants:", ":providers:").fails("not_a_member", world).await;
    }
    for (header, status) in [("tools/list", 400), ("tools/juggle", 404)] {
        let meta = json!({
            "io.modelcontextprotocol/protocolVersion": "2026-07-28",
            "io.modelcontextprotocol/clientInfo": { "name": "test", "version": "1" },
            "io.modelcontextprotocol/clientCapabilities": {},
        });
        let params = json!({ "_meta": meta });
        let message =
            json!({ "jsonrpc": "2.0", "id": 1, "method": "tools/juggle", "params": params });
        let request = draft("CallMcp").with("mcp-protocol-version", "2026-07-28");
        let reply = request.with("mcp-method", header).body(message.to_string()).send(world).await;
        assert!(reply.status == status && reply.json()["error"].is_object(), "{reply:?}");
    }
    for operation in METADATA {
        draft(operation).fails("sign_in_not_configured", world).await;
    }
}

async fn bodies(world: &World, provider: &ProviderAccess) {
    for operation in ["HeartbeatProvider", "EnableProvider", "CallMcp"] {
        let token =
            if operation == "HeartbeatProvider" { provider.token.clone() } else { token("ada") };
        let draft = || {
            Draft::new(operation, "quickstart").with("authorization", &format!("Bearer {token}"))
        };
        draft().body("{").fails("invalid_body", world).await;
        draft().body("[]").fails("invalid_body", world).await;
        draft().body(r#"{"more":1}"#).fails("invalid_body", world).await;
        // The body is only announced, because the hub would close the connection while it is being
        // sent.
        draft().with("content-length", "2000000").body("").fails("body_too_large", world).await;
        draft().with("content-type", "text/plain").fails("unsupported_media_type", world).await;
    }
    for operation in ["HeartbeatProvider", "EnableProvider", "CreatePageToken"] {
        for name in ["unknown", "Not-A-Name"] {
            Draft::new(operation, name).fails("provider_not_found", world).await;
        }
    }
}

async fn enabling(world: &World, backend: &Backend) {
    let draft = |provider: &str| Draft::new("EnableProvider", provider);
    let claim = json!({ "acceptedClaims": [{ "resource": "secrets" }] }).to_string();
    draft("quickstart").body(claim).fails("claim_not_declared", world).await;
    draft("quickstart").with("x-kedge-reviewed", "outdated").fails("claims_changed", world).await;
    let bare =
        json!({ "displayName": "bare", "ui": { "url": backend.url, "indexPath": "/never" } });
    world.add_provider("bare", bare).await;
    draft("bare").fails("provider_has_no_export", world).await;
    let mut spec = catalogue_entry("dependent", &backend.url);
    spec["dependencies"] = json!([{ "name": "quickstart" }]);
    world.add_provider("dependent", spec).await;
    draft("dependent").fails("dependencies_missing", world).await;
    let late = world.provision("late").await;
    late.enter_catalogue("late", catalogue_entry("late", &backend.url)).await;
    world.listed("late").await;
    draft("late").fails("provider_not_provisioned", world).await;

    late.export_api().await;
    let cluster = world.add_tenant(TENANT, "ada").await;
    let bindings = format!("/clusters/{cluster}/apis/apis.kcp.io/v1alpha2/apibindings");
    let export =
        json!({ "path": "root:kedge:system:controllers", "name": "providers.kedge.faros.sh" });
    let binding = json!({
        "apiVersion": "apis.kcp.io/v1alpha2",
        "kind": "APIBinding",
        "metadata": { "name": "late" },
        "spec": { "reference": { "export": export } },
    });
    world.admin.create(&bindings, &binding).await;
    draft("late").fails("binding_name_taken", world).await;
    Draft::new("DisableProvider", "late").fails("not_a_provider_binding", world).await;
}

async fn disabling(world: &World) {
    for provider in ["quickstart", "dependent"] {
        world.enable(TENANT, provider).await;
    }
    Draft::new("DisableProvider", "quickstart").fails("required_by_others", world).await;
    let cluster = world.add_tenant(TENANT, "ada").await;
    let greeting = json!({
        "apiVersion": "dependent.example.com/v1",
        "kind": "Greeting",
        "metadata": { "name": "morning", "finalizers": ["example.com/keep"] },
    });
    let greetings = format!("/clusters/{cluster}/apis/dependent.example.com/v1/greetings");
    eventually("the kind is served", async || world.admin.get(&greetings).await).await;
    world.admin.create(&greetings, &greeting).await;
    assert_eq!(world.tenant("ada", TENANT, "dependent/disable", None).await.status, 202);
    Draft::new("EnableProvider", "dependent").fails("disable_in_progress", world).await;
    world
        .admin
        .patch(&format!("{greetings}/morning"), &json!({ "metadata": { "finalizers": null } }))
        .await;
}

async fn conflicts(world: &World, backend: &Backend) {
    let twin = world.add_provider("twin", catalogue_entry("twin", &backend.url)).await;
    world.add_tenant(("acme", "bank"), "ada").await;
    world.enable(("acme", "bank"), "twin").await;
    export_greetings_of(&twin, GREETINGS).await;
    eventually("the control plane has read the export", async || {
        let greetings =
            "/clusters/root:kedge:tenants:acme:bank/apis/quickstart.example.com/v1/greetings";
        world.admin.get(greetings).await
    })
    .await;
    Draft::new("EnableProvider", "twin").comes_to_fail("naming_conflict", world).await;

    world.admin.delete(&format!("{PROVIDERS}/twin")).await;
    // This claim keeps the request from succeeding before the hub has seen the deletion.
    let claim = json!({ "acceptedClaims": [{ "resource": "secrets" }] }).to_string();
    eventually("the binding is gone", async || {
        world.tenant("ada", TENANT, "twin/disable", None).await.status == 204
    })
    .await;
    Draft::new("EnableProvider", "twin")
        .body(claim)
        .comes_to_fail("provider_being_deleted", world)
        .await;
    let kept = world.tenant("ada", ("acme", "bank"), "twin/enable", Some(json!({}))).await;
    assert_eq!(kept.status, 200, "a workspace that has the provider keeps it: {kept:?}");
}

/// The address of a server that closes each connection at once.
async fn closing_server() -> String {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(async move { while listener.accept().await.is_ok() {} });
    url
}

async fn proxies(world: &World, backend: &Backend) {
    for operation in PROXIES {
        Draft::new(operation, "unknown").fails("provider_not_found", world).await;
    }
    Draft::new("ProxyProviderBackend", "bare").fails("provider_has_no_backend", world).await;
    let headless = json!({ "displayName": "headless", "backend": { "url": backend.url } });
    world.add_public_provider("headless", headless).await;
    Draft::new("ProxyProviderUi", "headless").fails("provider_has_no_ui", world).await;
    let page = Draft::new("ProxyProviderUi", "dependent").at("main.js", "export.csv");
    page.fails("unauthenticated", world).await;
    let url = closing_server().await;
    let gone = world
        .add_provider(
            "gone",
            json!({ "displayName": "gone", "ui": { "url": url }, "backend": { "url": url } }),
        )
        .await;
    for operation in PROXIES {
        Draft::new(operation, "gone").fails("provider_unreachable", world).await;
    }
    // The hub of the tests only allows the host `127.0.0.1`.
    let elsewhere = json!({ "spec": { "ui": { "url": url.replace("127.0.0.1", "localhost") } } });
    gone.account.patch(&format!("{ENTRIES}/gone"), &elsewhere).await;
    eventually("the address is refused", async || {
        (world.listed("gone").await["ready"] == Value::Bool(false)).then_some(())
    })
    .await;
    for operation in PROXIES {
        Draft::new(operation, "gone").fails("provider_not_ready", world).await;
    }
}

/// On a busy machine, the first request can time out before the second arrives. Both are then
/// repeated.
async fn get_twice_at_once(world: &World, path: &str) -> [Reply; 2] {
    eventually("the requests overlap", async || {
        let (first, second) = tokio::join!(world.get(path, None), world.get(path, None));
        (first.status != second.status).then_some([first, second])
    })
    .await
}

/// Each provider has room for one request. Of two, one waits in vain and the other is refused.
async fn slow_providers(world: &mut World) {
    world.request_timeout = std::time::Duration::from_secs(10);
    world.settings.provider_requests = 1;
    world.restart().await;
    world.wait_until_ready().await;
    // These providers have sent no heartbeat that could expire. Without a caller to look up in the
    // control plane, the hub begins to wait at once, so the provider's timeout comes before the
    // deadline of the request.
    let (pages, backends) = tokio::join!(
        get_twice_at_once(world, "/ui/providers/bare/"),
        get_twice_at_once(world, "/services/providers/headless/never"),
    );
    for (operation, mut replies) in PROXIES.into_iter().zip([pages, backends]) {
        replies.sort_by_key(|reply| reply.status);
        check_problem(operation, "provider_overloaded", &replies[0]);
        check_problem(operation, "provider_timed_out", &replies[1]);
    }
}
