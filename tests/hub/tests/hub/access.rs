//! The control plane decides what a user may do, and providers are only available where they are
//! enabled.

mod manual;
mod tls;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use counterpart_hub_tests::{
    Backend, ENTRIES, Reply, Trouble, World, catalogue_entry, eventually, token,
};
use counterpart_plane::Plane;
use futures::future::join_all;
use http::Request;
use ring::hmac;
use serde_json::{Value, json};

const SHOP: (&str, &str) = ("acme", "shop");
const PROVIDERS: &str = "/api/orgs/acme/workspaces/shop/providers";
const RBAC: &str = "rbac.authorization.k8s.io";
const MANUAL: &str = include_str!("../../../../docs/hub/access.md");

pub(crate) fn token_with_claim(world: &World, name: &str, claim: &str, value: Value) -> String {
    let plain = token(name);
    let parts: Vec<_> = plain.split('.').collect();
    let mut claims: Value =
        serde_json::from_slice(&URL_SAFE_NO_PAD.decode(parts[1]).unwrap()).unwrap();
    claims[claim] = value;
    let signed = format!("{}.{}", parts[0], URL_SAFE_NO_PAD.encode(claims.to_string()));
    let key = hmac::Key::new(
        hmac::HMAC_SHA256,
        &std::fs::read(world.folder.path().join("secret")).unwrap(),
    );
    let signature = URL_SAFE_NO_PAD.encode(hmac::sign(&key, signed.as_bytes()));
    format!("{signed}.{signature}")
}

/// The holder of a token.
struct Visitor<'w> {
    world: &'w World,
    header: &'static str,
    credentials: String,
}

impl<'w> Visitor<'w> {
    fn user(world: &'w World, name: &str) -> Self {
        Self { world, header: "authorization", credentials: format!("Bearer {}", token(name)) }
    }

    /// A user whose token has one more claim.
    fn with_claim(world: &'w World, name: &str, claim: &str, value: Value) -> Self {
        let token = token_with_claim(world, name, claim, value);
        Self { world, header: "authorization", credentials: format!("Bearer {token}") }
    }

    async fn send(&self, request: http::request::Builder, body: String) -> Reply {
        self.world.send(request.header(self.header, &self.credentials).body(body).unwrap()).await
    }

    async fn get(&self, path: &str) -> Reply {
        self.send(Request::get(path), String::new()).await
    }

    async fn post(&self, action: &str) -> Reply {
        self.send(Request::post(format!("{PROVIDERS}/{action}")), String::new()).await
    }

    async fn accept_claim(&self, provider: &str) -> Reply {
        let request = Request::post(format!("{PROVIDERS}/{provider}/enable"))
            .header("content-type", "application/json");
        self.send(request, json!({ "acceptedClaims": [{ "resource": "configmaps" }] }).to_string())
            .await
    }

    async fn backend(&self, provider: &str) -> Reply {
        let request = Request::get(format!("/services/providers/{provider}/x"));
        self.send(
            request.header("x-kedge-org", SHOP.0).header("x-kedge-workspace", SHOP.1),
            String::new(),
        )
        .await
    }

    async fn page(&self, provider: &str) -> Self {
        let reply = self.post(&format!("{provider}/token")).await;
        assert_eq!(reply.status, 200, "{reply:?}");
        let credentials = reply.json()["token"].as_str().unwrap().to_owned();
        Self { world: self.world, header: "x-kedge-page-token", credentials }
    }

    /// `[mayEnable, mayDisable, usable]`, as soon as the control plane lets the user in.
    async fn rights(&self) -> Value {
        eventually("the user may enter", async || {
            let reply = self.get(&format!("{PROVIDERS}/enabled")).await;
            let list = reply.json();
            (reply.status == 200)
                .then(|| json!([list["mayEnable"], list["mayDisable"], list["usable"]]))
        })
        .await
    }
}

#[track_caller]
fn assert_lacks(reply: &Reply, right: &str) {
    assert_eq!(reply.code(), "not_a_member", "{reply:?}");
    assert!(reply.json()["detail"].as_str().unwrap().contains(right), "{reply:?}");
}

/// Creates the roles of the manual and one that can only enable, and grants them.
async fn grant_roles(world: &World, cluster: &str) {
    let lists = format!("/clusters/{cluster}/apis/{RBAC}/v1");
    let documents = MANUAL.split_once("```yaml\n").unwrap().1.split_once("```").unwrap().0;
    let mut roles: Vec<Value> =
        documents.split("---\n").map(|text| serde_saphyr::from_str(text).unwrap()).collect();
    let mut creator = roles[0].clone();
    creator["metadata"]["name"] = json!("creator");
    creator["rules"][1]["verbs"] = json!(["create"]);
    roles.push(creator);
    for role in &roles {
        world.admin.create(&format!("{lists}/clusterroles"), role).await;
    }
    for (binding, role, kind, name) in [
        ("reserved", "cluster-admin", "User", "system:eve"),
        ("staff", "quickstart-user", "Group", "oidc:staff"),
        ("users", "provider-user", "Group", "oidc:users"),
        ("manager", "provider-manager", "User", "linus"),
        ("creator", "creator", "User", "ken"),
    ] {
        grant(
            world,
            cluster,
            binding,
            role,
            json!({ "apiGroup": RBAC, "kind": kind, "name": name }),
        )
        .await;
    }
}

async fn grant(world: &World, cluster: &str, name: &str, role: &str, subject: Value) {
    let binding = json!({
        "apiVersion": format!("{RBAC}/v1"),
        "kind": "ClusterRoleBinding",
        "metadata": { "name": name },
        "roleRef": { "apiGroup": RBAC, "kind": "ClusterRole", "name": role },
        "subjects": [subject],
    });
    world
        .admin
        .create(&format!("/clusters/{cluster}/apis/{RBAC}/v1/clusterrolebindings"), &binding)
        .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn roles_of_the_workspace_decide() {
    let mut world = World::start().await;
    let backend = Backend::start().await;
    for name in ["quickstart", "other"] {
        world.add_provider(name, catalogue_entry(name, &backend.url)).await;
    }
    world
        .add_provider("bare", json!({ "displayName": "bare", "backend": { "url": backend.url } }))
        .await;
    let cluster = world.add_tenant(SHOP, "ada").await;
    grant_roles(&world, &cluster).await;
    enabling_is_split_into_rights(&world).await;
    strangers_learn_nothing(&world).await;

    "teams".clone_into(&mut world.settings.groups_claim);
    "oidc:".clone_into(&mut world.settings.groups_prefix);
    world.restart().await;
    world.wait_until_ready().await;
    groups_use_providers(&world).await;
    page_tokens_carry_groups(&world, &cluster).await;
    workspaces_are_listed(&world).await;

    world.settings.username_claim = Some("email".to_owned());
    world.restart().await;
    world.wait_until_ready().await;
    another_claim_names_users(&world, &cluster).await;
}

async fn enabling_is_split_into_rights(world: &World) {
    let ken = Visitor::user(world, "ken");
    let linus = Visitor::user(world, "linus");
    assert_eq!(ken.rights().await, json!([true, false, []]));
    assert_eq!(linus.rights().await, json!([true, true, ["bare"]]));
    for provider in ["quickstart", "other"] {
        eventually("it is enabled", async || {
            ken.post(&format!("{provider}/enable")).await.status == 200
        })
        .await;
    }
    assert_eq!(ken.post("other/enable").await.status, 200, "a repetition changes nothing");
    assert_lacks(&ken.accept_claim("other").await, "`update` or `patch`");
    assert_lacks(&ken.post("other/disable").await, "`delete`");
    assert_lacks(&ken.post("other/token").await, "`use`");
    assert_eq!(
        linus.accept_claim("other").await.json()["acceptedClaims"][0]["resource"],
        "configmaps"
    );
    assert_eq!(
        Visitor::user(world, "ada").rights().await,
        json!([true, true, ["bare", "other", "quickstart"]])
    );
}

async fn strangers_learn_nothing(world: &World) {
    let missing =
        Visitor::user(world, "ada").get("/api/orgs/acme/workspaces/none/providers/enabled").await;
    let detail = missing.json()["detail"].as_str().unwrap().to_owned();
    for stranger in [
        Visitor::user(world, "eve"),
        Visitor::user(world, "system:eve"),
        Visitor::with_claim(world, "eve", "groups", json!(["system:masters", "system:kcp:admin"])),
    ] {
        assert_lacks(&stranger.get(&format!("{PROVIDERS}/enabled")).await, &detail);
        assert_lacks(&stranger.backend("quickstart").await, &detail);
        for action in
            ["quickstart/enable", "quickstart/disable", "quickstart/token", "unknown/token"]
        {
            assert_lacks(&stranger.post(action).await, &detail);
        }
    }
}

async fn groups_use_providers(world: &World) {
    let everything = Visitor::with_claim(world, "barbara", "teams", json!("users"));
    assert_eq!(everything.rights().await, json!([false, false, ["bare", "other", "quickstart"]]));
    assert_eq!(everything.backend("bare").await.json()["headers"]["x-kedge-workspace"], "shop");
    assert_lacks(&everything.post("bare/enable").await, "`create`");

    let grace = Visitor::with_claim(world, "grace", "teams", json!(["visitors", "staff"]));
    assert_eq!(grace.rights().await, json!([false, false, ["quickstart"]]));
    assert_eq!(grace.backend("quickstart").await.status, 200);
    for provider in ["other", "bare"] {
        assert_lacks(
            &grace.backend(provider).await,
            &format!("`use` on `apibindings.apis.kcp.io` with the name `{provider}`"),
        );
    }
    assert_lacks(&grace.post("quickstart/disable").await, "`delete`");
    // The answer for her other token is still remembered.
    for (claim, group) in [("teams", "visitors"), ("teams", "oidc:staff"), ("groups", "staff")] {
        let outside = Visitor::with_claim(world, "grace", claim, json!([group]));
        assert_eq!(outside.backend("quickstart").await.code(), "not_a_member", "{claim}: {group}");
    }
}

async fn page_tokens_carry_groups(world: &World, cluster: &str) {
    let groups: Vec<_> =
        (0..140).map(|number| format!("{number:036}")).chain(["staff".to_owned()]).collect();
    let grace = Visitor::with_claim(world, "grace", "teams", json!(groups));
    let page = grace.page("quickstart").await;
    assert_eq!(page.backend("quickstart").await.json()["headers"]["x-kedge-user"], "grace");
    assert!(page.credentials.len() < grace.credentials.len() + 200, "{}", page.credentials.len());
    for part in page.credentials.split(['.', '~']) {
        assert!(!String::from_utf8_lossy(&URL_SAFE_NO_PAD.decode(part).unwrap()).contains("staff"));
    }
    let own = Visitor::user(world, "ada").page("quickstart").await;
    let borrowed = format!("{}~{}", own.credentials, page.credentials.split_once('~').unwrap().1);
    assert_eq!(
        Visitor { credentials: borrowed, ..own }.backend("quickstart").await.code(),
        "unauthenticated"
    );

    world
        .admin
        .delete(&format!("/clusters/{cluster}/apis/{RBAC}/v1/clusterrolebindings/staff"))
        .await;
    eventually("the right ends", async || {
        page.backend("quickstart").await.code() == "not_a_member"
    })
    .await;
}

async fn another_claim_names_users(world: &World, cluster: &str) {
    let subject = json!({ "apiGroup": RBAC, "kind": "User", "name": "joan@example.com" });
    grant(world, cluster, "joan", "quickstart-user", subject).await;
    // The subject is that of the administrator, whose rights no longer follow from it.
    let joan = Visitor::with_claim(world, "ada", "email", json!("joan@example.com"));
    assert_eq!(joan.rights().await, json!([false, false, ["quickstart"]]));
    let names = json!({ "name": "joan@example.com", "groups": ["system:authenticated"] });
    assert_eq!(joan.get("/api/portal/user").await.json(), names);
    for visitor in [&joan, &joan.page("quickstart").await] {
        assert_eq!(
            visitor.backend("quickstart").await.json()["headers"]["x-kedge-user"],
            "joan@example.com"
        );
    }
    assert_eq!(Visitor::user(world, "ada").get("/api/providers").await.code(), "unauthenticated");
    let reserved = Visitor::with_claim(world, "eve", "email", json!("system:eve"));
    assert_eq!(reserved.backend("quickstart").await.code(), "not_a_member");
}

async fn workspaces_are_listed(world: &World) {
    let lobby = world.add_tenant(("abc", "lobby"), "ada").await;
    let everyone = json!({ "apiGroup": RBAC, "kind": "Group", "name": "system:authenticated" });
    grant(world, &lobby, "everyone", "system:kcp:workspace:access", everyone).await;
    let lobby = json!({ "org": "abc", "name": "lobby" });
    let shop = json!({ "org": "acme", "name": "shop" });
    let eve = Visitor::user(world, "eve");
    let barbara = Visitor::with_claim(world, "barbara", "teams", json!("users"));
    for (visitor, query, items) in [
        (&eve, "", json!([lobby])),
        (&barbara, "", json!([lobby, shop])),
        (&barbara, "?organization=acme", json!([shop])),
        (&barbara, "?organization=none", json!([])),
        (&eve, "?organization=acme", json!([])),
    ] {
        let expected = json!({ "items": items, "complete": true });
        let path = format!("/api/workspaces{query}");
        eventually(&format!("{path} is {expected}"), async || {
            visitor.get(&path).await.json() == expected
        })
        .await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_backend_is_available_from_enable_until_disable() {
    let world = World::start().await;
    let backend = Backend::start().await;
    let provider =
        world.add_provider("quickstart", catalogue_entry("quickstart", &backend.url)).await;
    let cluster = world.add_tenant(SHOP, "ada").await;
    let ada = Visitor::user(&world, "ada");
    ada.rights().await;
    assert_eq!(ada.post("quickstart/token").await.code(), "provider_not_enabled");
    simultaneous_requests_share_their_checks(&ada, &cluster, 403).await;

    world.enable(SHOP, "quickstart").await;
    simultaneous_requests_share_their_checks(&ada, &cluster, 200).await;
    assert_eq!(
        ada.get("/services/providers/quickstart/x").await.code(),
        "provider_not_enabled",
        "no workspace"
    );
    let page = ada.page("quickstart").await;
    assert_eq!(page.backend("quickstart").await.status, 200);
    let bindings = format!("/clusters/{cluster}/apis/apis.kcp.io/v1alpha2/apibindings");
    let spec = world.admin.get(&format!("{bindings}/quickstart")).await.unwrap()["spec"].take();
    assert!(matches!(ada.post("quickstart/disable").await.status, 202 | 204));
    for visitor in [&page, &ada] {
        assert_eq!(visitor.backend("quickstart").await.code(), "provider_not_enabled");
    }
    eventually("it is disabled", async || ada.post("quickstart/disable").await.status == 204).await;

    // The administrator does what another replica would do.
    assert_eq!(page.backend("quickstart").await.code(), "provider_not_enabled");
    let metadata = json!({ "name": "quickstart" });
    let binding = json!({ "apiVersion": "apis.kcp.io/v1alpha2", "kind": "APIBinding", "metadata": metadata, "spec": spec });
    world.admin.create(&bindings, &binding).await;
    eventually("the API is bound", async || {
        world
            .admin
            .get(&format!("{bindings}/quickstart"))
            .await
            .is_some_and(|own| own["status"]["phase"] == "Bound")
    })
    .await;
    assert_eq!(page.backend("quickstart").await.status, 200, "no refusal is remembered");
    world.admin.delete(&format!("{bindings}/quickstart")).await;
    eventually("access ends", async || {
        page.backend("quickstart").await.code() == "provider_not_enabled"
    })
    .await;

    let anonymous = async |path: &str| {
        world.get(&format!("/services/providers/quickstart{path}"), None).await.status
    };
    assert_eq!(anonymous("/hooks").await, 401);
    let annotations = json!({ "providers.kedge.faros.sh/public-paths": "/hooks" });
    provider
        .account
        .patch(
            &format!("{ENTRIES}/quickstart"),
            &json!({ "metadata": { "annotations": annotations } }),
        )
        .await;
    eventually("the annotation is in force", async || anonymous("/hooks").await == 200).await;
    for (path, status) in [
        ("/admin", 401),
        ("/hooks/a", 200),
        ("", 401),
        ("/hooks2", 401),
        ("/hooks/%2E./admin", 401),
    ] {
        assert_eq!(anonymous(path).await, status, "{path}");
    }
    world.enable(SHOP, "quickstart").await;
    assert_eq!(
        ada.backend("quickstart").await.status,
        200,
        "the annotation does not concern users"
    );
}

/// On its own, each request would need three of the control plane.
async fn simultaneous_requests_share_their_checks(
    visitor: &Visitor<'_>,
    cluster: &str,
    status: u16,
) {
    visitor.world.relay.cause(Trouble::None);
    for reply in join_all((0..100).map(|_| visitor.backend("quickstart"))).await {
        assert_eq!(reply.status, status, "{reply:?}");
    }
    let mut checks = visitor.world.relay.requests();
    checks.retain(|request| request.contains(cluster) || request.ends_with("/workspaces/shop"));
    assert!(checks.len() < 75, "{checks:?}");
}

/// kcp would need minutes for this many workspaces, so this always runs on the embedded control
/// plane.
#[tokio::test(flavor = "multi_thread")]
async fn the_search_for_workspaces_is_limited() {
    let plane = Plane::start(counterpart_plane::Settings::default()).await.unwrap();
    let mut world = World::on_control_plane(&plane.kubeconfig()).await;
    world.restart().await;
    world.wait_until_ready().await;
    world.add_tenant(SHOP, "ada").await;
    for number in 0..249 {
        let workspace = json!({
            "apiVersion": "tenancy.kcp.io/v1alpha1",
            "kind": "Workspace",
            "metadata": { "name": format!("team-{number}") },
            "spec": { "type": { "name": "universal", "path": "root" } },
        });
        world
            .admin
            .create(
                "/clusters/root:kedge:tenants:acme/apis/tenancy.kcp.io/v1alpha1/workspaces",
                &workspace,
            )
            .await;
    }
    world.add_tenant(("zenith", "lab"), "ada").await;
    let ada = Visitor::user(&world, "ada");
    world.relay.cause(Trouble::None);
    let first = json!({ "items": [{ "org": "acme", "name": "shop" }], "complete": false });
    assert_eq!(ada.get("/api/workspaces").await.json(), first);
    assert_eq!(
        world
            .relay
            .requests()
            .iter()
            .filter(|request| request.ends_with("/subjectaccessreviews"))
            .count(),
        250
    );
    let named = json!({ "items": [{ "org": "zenith", "name": "lab" }], "complete": true });
    assert_eq!(ada.get("/api/workspaces?organization=zenith").await.json(), named);
}
