//! Tenants enable and disable providers.

use counterpart_hub_tests::{
    Backend, ENTRIES, ProviderAccess, Reply, World, catalogue_entry, eventually, token,
};
use http::Request;
use hub::client::Client;
use hub::operations::DisableProviderResponse;
use hub::types::{EnablementState, ProviderName, WorkspaceName};
use serde_json::{Value, json};

const TENANT: (&str, &str) = ("acme", "shop");
const BINDINGS: &str = "/apis/apis.kcp.io/v1alpha2/apibindings";
const EXPORTS: &str = "/apis/apis.kcp.io/v1alpha2/apiexports";
/// The kind that `World::add_provider` exports for `quickstart`.
pub(crate) const GREETINGS: &str = "greetings.quickstart.example.com";

/// A provider, and a workspace that `ada` administers.
struct Shop {
    world: World,
    provider: ProviderAccess,
    cluster: String,
}

impl Shop {
    async fn open() -> Self {
        let world = World::start().await;
        let backend = Backend::start().await;
        let provider =
            world.add_provider("quickstart", catalogue_entry("quickstart", &backend.url)).await;
        let cluster = world.add_tenant(TENANT, "ada").await;
        Self { world, provider, cluster }
    }

    /// Enables a provider, and repeats the request while the control plane is working. Without a
    /// body, the request has no header field but the token.
    async fn enable(&self, provider: &str, body: Option<Value>) -> Reply {
        eventually("the control plane has decided", async || {
            let mut request = Request::post(format!(
                "/api/orgs/acme/workspaces/shop/providers/{provider}/enable"
            ))
            .header("authorization", format!("Bearer {}", token("ada")));
            if body.is_some() {
                request = request.header("content-type", "application/json");
            }
            let text = body.as_ref().map_or_default(Value::to_string);
            let reply = self.world.send(request.body(text).unwrap()).await;
            (!reply.headers.contains_key("retry-after")).then_some(reply)
        })
        .await
    }

    /// Accepts claims of `quickstart` with `X-Kedge-Reviewed`, and retries like [`Self::enable`].
    async fn enable_reviewed(&self, reviewed: &str, resources: &[&str]) -> Reply {
        eventually("the control plane has decided", async || {
            let request =
                Request::post("/api/orgs/acme/workspaces/shop/providers/quickstart/enable")
                    .header("authorization", format!("Bearer {}", token("ada")))
                    .header("content-type", "application/json")
                    .header("x-kedge-reviewed", reviewed);
            let reply =
                self.world.send(request.body(accepting(resources).to_string()).unwrap()).await;
            (!reply.headers.contains_key("retry-after")).then_some(reply)
        })
        .await
    }

    /// The value of `X-Kedge-Reviewed` for the current state of `quickstart`.
    async fn review(&self) -> String {
        let (provider, item) =
            (self.world.listed("quickstart").await, self.item("quickstart").await);
        let digests = [&provider["claimsDigest"], &item["decisionsDigest"]];
        digests.into_iter().filter_map(Value::as_str).collect::<Vec<_>>().join(".")
    }

    async fn disable(&self, provider: &str) {
        let path = format!("{provider}/disable");
        eventually("it is disabled", async || {
            self.world.tenant("ada", TENANT, &path, None).await.status == 204
        })
        .await;
    }

    /// The item of a provider in the list of the workspace, or `null`.
    async fn item(&self, provider: &str) -> Value {
        let list = self.world.tenant("ada", TENANT, "enabled", None).await.json();
        list["items"]
            .as_array()
            .unwrap()
            .iter()
            .find(|item| item["provider"] == provider)
            .cloned()
            .unwrap_or_default()
    }

    async fn binding(&self, name: &str) -> Option<Value> {
        self.world.admin.get(&format!("/clusters/{}{BINDINGS}/{name}", self.cluster)).await
    }

    /// Creates a binding past the hub.
    async fn bind(&self, name: &str, path: &str, export: &str) {
        let binding = json!({
            "apiVersion": "apis.kcp.io/v1alpha2",
            "kind": "APIBinding",
            "metadata": { "name": name },
            "spec": { "reference": { "export": { "path": path, "name": export } } },
        });
        self.world.admin.create(&format!("/clusters/{}{BINDINGS}", self.cluster), &binding).await;
    }

    /// Creates a greeting in the group of a provider, and returns its path.
    async fn greet(&self, provider: &str, metadata: Value) -> String {
        let list = format!("/clusters/{}/apis/{provider}.example.com/v1/greetings", self.cluster);
        eventually("the kind is served", async || self.world.admin.get(&list).await).await;
        let path = format!("{list}/{}", metadata["name"].as_str().unwrap());
        let version = format!("{provider}.example.com/v1");
        self.world
            .admin
            .create(
                &list,
                &json!({ "apiVersion": version, "kind": "Greeting", "metadata": metadata }),
            )
            .await;
        path
    }
}

/// Adds a kind such as [`GREETINGS`] to the export of a provider.
pub(crate) async fn export_greetings_of(provider: &ProviderAccess, kind: &str) {
    let group = kind.strip_prefix("greetings.").unwrap();
    let name = format!("v1.{kind}");
    let object = json!({ "type": "object", "x-kubernetes-preserve-unknown-fields": true });
    let schema = json!({
        "apiVersion": "apis.kcp.io/v1alpha1",
        "kind": "APIResourceSchema",
        "metadata": { "name": name },
        "spec": {
            "group": group,
            "scope": "Cluster",
            "names": { "plural": "greetings", "singular": "greeting", "kind": "Greeting", "listKind": "GreetingList" },
            "versions": [{ "name": "v1", "served": true, "storage": true, "schema": object }],
        },
    });
    provider.account.create("/apis/apis.kcp.io/v1alpha1/apiresourceschemas", &schema).await;
    let export = format!("{EXPORTS}/{}.example.com", provider.name);
    let mut resources = provider.account.get(&export).await.unwrap()["spec"]["resources"].take();
    let added =
        json!({ "group": group, "name": "greetings", "schema": name, "storage": { "crd": {} } });
    resources.as_array_mut().unwrap().push(added);
    provider.account.patch(&export, &json!({ "spec": { "resources": resources } })).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_tenant_creates_objects_until_the_provider_is_disabled() {
    let shop = Shop::open().await;
    let world = &shop.world;
    let greetings = format!("/clusters/{}/apis/quickstart.example.com/v1/greetings", shop.cluster);
    assert_eq!(world.admin.get(&greetings).await, None);
    let expected = json!({
        "provider": "quickstart",
        "bindingName": "quickstart",
        "state": "enabled",
        "acceptedClaims": [{ "group": "", "resource": "configmaps", "verbs": ["get", "list"] }],
        "rejectedClaims": [],
        "undecidedClaims": [],
        "decisionsDigest": "pCmSaiTTx3C010LcNXXlROsHcz7EQ23RhlYejkWwSV0",
    });
    let enable = || shop.enable("quickstart", Some(accepting(&["configmaps"])));
    for reply in futures::future::join_all([enable(), enable(), enable(), enable()]).await {
        assert_eq!(
            (reply.status, reply.json()),
            (200, expected.clone()),
            "simultaneous requests agree"
        );
    }
    assert_eq!(shop.item("quickstart").await, expected);

    let greeting = shop
        .greet("quickstart", json!({ "name": "morning", "finalizers": ["example.com/keep"] }))
        .await;
    let removing = eventually("the finalizer is named", async || {
        let reply = world.tenant("ada", TENANT, "quickstart/disable", None).await;
        assert_eq!(
            (reply.status, &reply.json()["state"]),
            (202, &json!("disabling")),
            "a finalizer blocks it"
        );
        reply.json()["message"].as_str()?.contains("example.com/keep").then_some(reply)
    })
    .await;
    assert!(removing.headers.contains_key("retry-after"));
    let refused = world.tenant("ada", TENANT, "quickstart/enable", Some(json!({}))).await;
    assert_eq!(refused.code(), "disable_in_progress");
    world.admin.patch(&greeting, &json!({ "metadata": { "finalizers": null } })).await;
    shop.disable("quickstart").await;
    assert_eq!(shop.item("quickstart").await, Value::Null);

    only_bindings_of_providers_are_deleted(&shop).await;
    the_generated_client_works(world).await;
}

async fn only_bindings_of_providers_are_deleted(shop: &Shop) {
    shop.bind("platform", "root:kedge:system:controllers", "providers.kedge.faros.sh").await;
    assert_eq!(
        shop.world.tenant("ada", TENANT, "platform/disable", None).await.code(),
        "not_a_provider_binding"
    );
    assert_eq!(
        shop.binding("platform").await.unwrap()["metadata"]["deletionTimestamp"],
        Value::Null
    );
}

async fn the_generated_client_works(world: &World) {
    let client = Client::new(world.url.as_str()).with_bearer(token("ada"));
    let org = || WorkspaceName::new(TENANT.0).unwrap();
    let ws = || WorkspaceName::new(TENANT.1).unwrap();
    eventually("it is enabled", async || {
        let name = ProviderName::new("quickstart").unwrap();
        client.enable_provider(org(), ws(), name).await.unwrap().state == EnablementState::Enabled
    })
    .await;

    let enabled = client.list_enabled_providers(org(), ws()).await.unwrap();
    let item = &enabled.items[0];
    assert_eq!((item.provider.as_str(), &item.state), ("quickstart", &EnablementState::Enabled));
    assert_eq!(item.rejected_claims[0].resource, "configmaps");

    eventually("it is disabled", async || {
        let response = client.disable_provider(org(), ws(), "quickstart").await.unwrap();
        response == DisableProviderResponse::NoContent
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_request_with_an_outdated_review_changes_nothing_but_a_retry_passes() {
    let shop = Shop::open().await;
    let is_refused = async |reviewed: &str, resources: &[&str]| {
        let before = shop.item("quickstart").await;
        let reply = shop.enable_reviewed(reviewed, resources).await;
        assert_eq!((reply.status, reply.code().as_str()), (409, "claims_changed"), "{reply:?}");
        assert_eq!(shop.item("quickstart").await["acceptedClaims"], before["acceptedClaims"]);
    };

    // The second request finds the binding of the first, as a retry after a 202 does.
    let not_enabled = shop.review().await;
    for _ in 0..2 {
        assert_eq!(shop.enable_reviewed(&not_enabled, &["configmaps"]).await.status, 200);
    }
    is_refused(&not_enabled, &[]).await;

    let granted = shop.review().await;
    for _ in 0..2 {
        assert_eq!(shop.enable_reviewed(&granted, &[]).await.json()["acceptedClaims"], json!([]));
    }
    is_refused(&granted, &["configmaps"]).await;

    let revoked = shop.review().await;
    shop.disable("quickstart").await;
    is_refused(&revoked, &[]).await;

    // The provider widens its claim, and then withdraws it.
    for claims in [json!([{ "resource": "configmaps", "verbs": ["get", "delete"] }]), json!([])] {
        let reviewed = shop.review().await;
        let entry = json!({ "spec": { "apiExport": { "permissionClaims": claims } } });
        shop.provider.account.patch(&format!("{ENTRIES}/quickstart"), &entry).await;
        eventually("the hub lists the new claims", async || shop.review().await != reviewed).await;
        is_refused(&reviewed, &["configmaps"]).await;
    }
}

fn accepting(resources: &[&str]) -> Value {
    json!({ "acceptedClaims": resources.iter().map(|resource| json!({ "resource": resource })).collect::<Vec<_>>() })
}

/// The accepted, rejected and undecided claims of an item, as `resource:verb,verb`.
fn claims(item: &Value) -> [String; 3] {
    let text = |claim: &Value| {
        let verbs: Vec<_> =
            claim["verbs"].as_array().unwrap().iter().map(|verb| verb.as_str().unwrap()).collect();
        format!("{}:{}", claim["resource"].as_str().unwrap(), verbs.join(","))
    };
    let list = |name: &str| {
        item[name].as_array().into_iter().flatten().map(text).collect::<Vec<_>>().join(" ")
    };
    ["acceptedClaims", "rejectedClaims", "undecidedClaims"].map(list)
}

#[tokio::test(flavor = "multi_thread")]
async fn only_accepted_claims_are_shown_as_accepted() {
    let shop = Shop::open().await;
    let enable = async |body: Option<Value>| claims(&shop.enable("quickstart", body).await.json());
    let reading = "configmaps:get,list";
    assert_eq!(enable(None).await, ["", reading, reading]);
    assert_eq!(enable(Some(json!({}))).await, ["", reading, ""]);
    assert_eq!(enable(None).await, ["", reading, ""]);
    let wider = json!({ "acceptedClaims": [{ "resource": "configmaps", "verbs": ["*"] }] });
    assert_eq!(shop.enable("quickstart", Some(wider)).await.code(), "invalid_body");
    assert_eq!(enable(Some(accepting(&["configmaps"]))).await, [reading, "", ""]);

    // The provider asks for more, at first only in the catalogue.
    let more = json!([
        { "group": "", "resource": "configmaps", "verbs": ["get", "list", "delete"] },
        { "group": "", "resource": "secrets", "verbs": ["get"] },
    ]);
    let widened = "configmaps:get,list,delete";
    let both = "configmaps:get,list,delete secrets:get";
    let entry = json!({ "spec": { "apiExport": { "permissionClaims": more } } });
    shop.provider.account.patch(&format!("{ENTRIES}/quickstart"), &entry).await;
    eventually("the claims are undecided", async || {
        claims(&shop.item("quickstart").await) == [reading, both, both]
    })
    .await;
    assert!(
        shop.item("quickstart").await["message"]
            .as_str()
            .unwrap()
            .contains("`configmaps`, `secrets`")
    );
    assert_eq!(enable(None).await, [reading, both, both]);
    let early =
        shop.world.tenant("ada", TENANT, "quickstart/enable", Some(accepting(&["secrets"]))).await;
    assert_eq!(early.code(), "provider_not_provisioned");
    assert_eq!(
        enable(Some(json!({}))).await,
        ["", both, ""],
        "a claim can be rejected before it is exported"
    );

    let export = json!({ "spec": { "permissionClaims": more } });
    shop.provider.account.patch(&format!("{EXPORTS}/quickstart.example.com"), &export).await;
    assert_eq!(enable(Some(accepting(&["secrets"]))).await, ["secrets:get", widened, ""]);
    let decided = shop.binding("quickstart").await.unwrap()["spec"]["permissionClaims"].take();
    assert_eq!(
        (&decided[0]["state"], &decided[1]["state"]),
        (&json!("Rejected"), &json!("Accepted"))
    );
    eventually("nothing is left to report", async || {
        let item = shop.item("quickstart").await;
        claims(&item) == ["secrets:get", widened, ""] && item["message"].is_null()
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_naming_conflict_is_refused_and_costs_no_object() {
    let shop = Shop::open().await;
    let twin =
        shop.world.add_provider("twin", catalogue_entry("twin", &Backend::start().await.url)).await;
    shop.world.enable(TENANT, "quickstart").await;
    shop.world.enable(TENANT, "twin").await;
    let first = shop.greet("quickstart", json!({ "name": "morning" })).await;
    let second = shop.greet("twin", json!({ "name": "noon" })).await;

    // An upgrade brings the conflict to a binding that works.
    export_greetings_of(&twin, GREETINGS).await;
    eventually("the conflict is reported", async || shop.item("twin").await["message"].is_string())
        .await;
    assert_eq!(shop.enable("twin", None).await.json()["state"], "enabled");
    assert!(shop.world.admin.get(&second).await.is_some());

    shop.disable("twin").await;
    eventually("a refusal leaves no binding", async || {
        let refused = shop.enable("twin", None).await;
        assert_eq!(refused.code(), "naming_conflict", "{refused:?}");
        shop.binding("twin").await.is_none()
    })
    .await;

    // Earlier hubs left such a binding behind. Its kind without a conflict can have objects.
    shop.bind("twin", "root:kedge:providers:twin", "twin.example.com").await;
    let third = shop.greet("twin", json!({ "name": "evening" })).await;
    let refused = shop.enable("twin", None).await;
    assert_eq!(refused.code(), "naming_conflict");
    assert!(
        refused.json()["detail"].as_str().unwrap().contains("remains until Disable"),
        "{refused:?}"
    );
    assert_eq!(shop.item("twin").await["state"], "broken");
    assert_eq!(
        shop.world.tenant("ada", TENANT, "twin/token", None).await.code(),
        "provider_not_enabled"
    );
    for object in [first, third] {
        assert_eq!(
            shop.world.admin.get(&object).await.unwrap()["metadata"]["deletionTimestamp"],
            Value::Null
        );
    }
}
