//! A caller cannot find out whether an object exists: unknown objects and objects without access
//! look the same.

use counterpart_provider_bundles_tests::service::{UNKNOWN, World, attached, bundle, own};
use counterpart_store::AuditRow;
use counterpart_test_http::{HttpMessage, exchange};
use serde_json::{Value, json};

use crate::draft::{OPERATIONS, Operation};

/// Everything that can be observed about a request, with IDs removed.
#[derive(Debug, PartialEq, Eq)]
struct Given {
    line: String,
    headers: Vec<(String, String)>,
    body: String,
    /// Authorization checks.
    asked: Vec<String>,
    /// Calls of the database.
    read: Vec<&'static str>,
    /// Audit entries.
    rows: Vec<String>,
}

fn written(row: &AuditRow, id: &str) -> String {
    let object = row.object.replace(id, "<id>");
    let correlated = row.correlation_id.is_some();
    format!(
        "{} {} {} {object} {:?} {correlated} {:?}",
        row.relation, row.operation, row.subject, row.decision, row.fields
    )
}

/// Sends a request about an object over TCP and returns what can be observed.
async fn given(world: &World, request: HttpMessage, id: &str) -> Given {
    let before = world.log().await.len();
    world.forget();
    let answer = exchange(world.serve(), &request.with("X-Request-Id", "the-same")).await;
    let asked = world.checker.taken();
    let read = world.store.taken();
    let correlation_id = answer.json()["correlation_id"].as_str().unwrap_or_default().to_owned();
    assert_eq!(
        (answer.status(), &*answer.code(), correlation_id.len()),
        (403, "permission_denied", 26),
        "{answer:?}"
    );
    let body = String::from_utf8_lossy(&answer.body).into_owned();
    assert!(
        body.contains(r#""reason":"out_of_scope""#) && body.contains(r#""relation_path":[]"#),
        "{body}"
    );
    let mut headers = answer.headers.clone();
    headers.retain(|(name, _)| !name.eq_ignore_ascii_case("date"));
    let rows = world.log().await.split_off(before);
    Given {
        line: answer.line,
        headers,
        body: body.replace(&correlation_id, "<ulid>").replace(id, "<id>"),
        asked,
        read,
        rows: rows.iter().map(|row| written(row, id)).collect(),
    }
}

/// Requests of an operation about an object: without a body, with a valid one and with an invalid
/// one.
fn requests(world: &World, who: &str, operation: Operation, id: &str) -> Vec<HttpMessage> {
    let request = world.request(who, operation.method, &operation.path(id));
    if !operation.has_body() {
        return vec![request];
    }
    let json = |body: &Value| request.clone().with_json("application/json", body);
    vec![
        json(&json!({ "display_name": "Mine" })),
        json(&json!({ "slug": 1, "x": 2 })),
        request.clone().with("Content-Type", "text/plain").with_body("{"),
    ]
}

/// A service in which Mia owns a bundle and a Cloud, and the IDs of a bundle and a Cloud that she
/// may not see.
async fn world() -> (World, String, String) {
    let world = World::new().await;
    let foreign = world.bundle(bundle("foreign")).await;
    let own_bundle = world.bundle(bundle("mine")).await;
    let foreign_cloud = world.cloud(attached("foreign", &foreign)).await;
    let own_cloud = world.cloud(own("mine")).await;
    for relationship in [
        format!("provider_bundle:{own_bundle}#bundle_admin@user:mia"),
        format!("cloud:{own_cloud}#cloud_admin@user:mia"),
    ] {
        world.grant(&relationship).await;
    }
    (world, foreign, foreign_cloud)
}

#[tokio::test]
async fn an_unknown_id_looks_like_one_without_access() {
    let (world, foreign, foreign_cloud) = world().await;
    // A deleted object leaves no relationships, and those of a new object have not been written
    // yet.
    let gone = world.bundle(bundle("gone")).await;
    assert_eq!(
        world
            .ask("ada", "DELETE", &format!("/v1/provider-bundles/{gone}"), Value::Null)
            .await
            .status(),
        204
    );
    world.drain().await;
    let created = world.create("/v1/provider-bundles", bundle("new")).await.json();
    let new = created["id"].as_str().expect("an id").to_owned();
    for operation in OPERATIONS.into_iter().filter(|operation| operation.has_id()) {
        let (callers, ids): (&[_], Vec<_>) = if operation.is_of_clouds() {
            // Relationships of the platform do not apply to Clouds.
            (&["eve", "mia", "bot", "oscar", "zoe"], vec![&foreign_cloud])
        } else {
            (&["eve", "mia", "bot"], vec![&foreign, &gone, &new])
        };
        for who in callers {
            let unknown = requests(&world, who, operation, UNKNOWN);
            for (index, request) in unknown.into_iter().enumerate() {
                let unknown = given(&world, request, UNKNOWN).await;
                assert!(unknown.read.is_empty(), "the database was asked: {unknown:?}");
                assert_eq!(unknown.rows.len(), 1, "{unknown:?}");
                for id in &ids {
                    let request = requests(&world, who, operation, id).remove(index);
                    assert_eq!(
                        given(&world, request, id).await,
                        unknown,
                        "{who} {} {id}",
                        operation.name
                    );
                }
            }
        }
    }
}

#[tokio::test]
async fn missing_permissions_are_named_only_for_visible_objects() {
    let (world, foreign, _) = world().await;
    let checks = |operation: &str, who: &str, asked: &[String]| {
        let weaker = operation != "GetProviderBundle" && operation != "ListProviderBundleVersions";
        let manage = format!("user:{who} manage provider_bundle");
        let observe = format!("user:{who} observe provider_bundle");
        let expected = if weaker { vec![manage, observe] } else { vec![observe] };
        assert_eq!(asked, expected, "{operation}");
    };
    for operation in
        OPERATIONS.into_iter().filter(|operation| operation.has_id() && !operation.is_of_clouds())
    {
        for id in [&*foreign, UNKNOWN] {
            let request = requests(&world, "eve", operation, id).remove(0);
            checks(operation.name, "eve", &given(&world, request, id).await.asked);
        }
    }
}

#[tokio::test]
async fn a_reference_to_an_unknown_bundle_looks_like_one_without_access() {
    let (world, foreign, _) = world().await;
    let cloud = world.cloud(own("shop")).await;
    world.grant(&format!("cloud:{cloud}#cloud_admin@user:carl")).await;
    let created = world.create("/v1/provider-bundles", bundle("new")).await.json();
    let new = created["id"].as_str().expect("an id").to_owned();
    let path = format!("/v1/clouds/{cloud}");
    let naming = |id: &str, pin: Value| {
        let mut body = json!({ "provider_bundle_id": id });
        if !pin.is_null() {
            body["provider_bundle_version"] = pin;
        }
        world.request("carl", "PATCH", &path).with_json("application/json", &body)
    };
    for pin in [Value::Null, json!(1), json!(99)] {
        let unknown = given(&world, naming(UNKNOWN, pin.clone()), UNKNOWN).await;
        assert_eq!(unknown.asked, ["user:carl manage cloud", "user:carl observe provider_bundle"]);
        assert_eq!(unknown.read, ["cloud"], "no bundle was looked for");
        for id in [&foreign, &new] {
            assert_eq!(given(&world, naming(id, pin.clone()), id).await, unknown, "{id} {pin}");
        }
    }
    // Users who may create Clouds see all bundles whose relationships have been written.
    for slug in ["free", "shop"] {
        let create = |id: &str| {
            let body = attached(slug, id);
            world.request("ada", "POST", "/v1/clouds").with_json("application/json", &body)
        };
        let unknown = given(&world, create(UNKNOWN), UNKNOWN).await;
        assert!(unknown.read.is_empty(), "no change was begun: {unknown:?}");
        assert_eq!(given(&world, create(&new), &new).await, unknown, "{slug}");
    }
}

#[tokio::test]
async fn listings_contain_only_visible_objects() {
    let (world, ..) = world().await;
    let empty = World::new().await;
    for path in ["/v1/provider-bundles", "/v1/clouds"] {
        let some = world.get("eve", path).await;
        let none = empty.get("eve", path).await;
        assert_eq!((some.status(), &some.body), (200, &none.body), "{path}");
        assert_eq!(none.json(), json!({ "items": [] }), "{path}");
        let own = world.get("mia", path).await.json();
        let slugs: Vec<_> =
            own["items"].as_array().into_iter().flatten().map(|item| &item["slug"]).collect();
        assert_eq!(slugs, ["mine"], "{path}");
    }
}
