//! Audit entries: each denial has one, other failures have none.

use counterpart_provider_bundles_tests::service::{World, attached, bundle};
use counterpart_store::{AuditLog, AuditRow, Decision, Outbox, Store, Verdict};
use serde_json::{Value, json};

use crate::draft::{Draft, OPERATIONS};
use crate::samples::Samples;
use crate::troubles::troubles;

/// Everything that a change would write.
async fn kept(world: &World) -> String {
    let database = world.database();
    let bundles = database.bundles(None, 200).await.expect("bundles");
    let clouds = database.clouds(None, 200).await.expect("Clouds");
    let events: Vec<_> =
        database.events(None, 1000).await.expect("events").iter().map(|event| event.id).collect();
    format!("{bundles:?} {clouds:?} {events:?}")
}

#[tokio::test]
async fn failed_requests_change_nothing_and_only_denials_are_logged() {
    let samples = Samples::new().await;
    let before = kept(&samples.world).await;
    let mut denials = 0;
    for operation in OPERATIONS {
        for trouble in troubles(operation) {
            let mut draft = Draft::new(operation, &samples);
            (trouble.spoil)(&mut draft, &samples);
            let length = samples.world.log().await.len();
            let answer = samples.send(&draft).await;
            let rows = samples.world.log().await.split_off(length);
            let name = format!("{} where {}", operation.name, trouble.name);
            if trouble.code != "permission_denied" {
                assert!(rows.is_empty(), "{name}: {rows:?}");
                continue;
            }
            let [row] = &*rows else { panic!("{name}: {rows:?}") };
            assert_eq!(
                (row.decision, &*row.operation, row.item_count),
                (Decision::Denied, operation.name, None)
            );
            assert_eq!(
                row.correlation_id.as_deref(),
                answer.json()["correlation_id"].as_str(),
                "{name}"
            );
            assert_eq!(Some(&*row.request_id), answer.header("x-request-id"), "{name}");
            assert!(row.fields.is_empty(), "{name}");
            denials += 1;
        }
        assert_eq!(kept(&samples.world).await, before, "{}", operation.name);
    }
    // Ten authorization checks. In addition, two operations can each name a denied bundle in two
    // ways.
    assert_eq!(denials, 10 + 4);
    assert!(matches!(samples.world.database().verify().await, Ok(Verdict::Sound(_))));
}

fn shown(row: &AuditRow) -> (String, String, String, Option<i64>, String) {
    let decision = format!("{} {:?}", row.subject, row.decision);
    (
        format!("{} {}", row.relation, row.operation),
        decision,
        row.object.clone(),
        row.item_count,
        row.fields.join(" "),
    )
}

#[tokio::test]
async fn each_success_is_one_audit_entry() {
    let world = World::new().await;
    let mut expected = Vec::new();
    let mut expect = |what: &str, who: &str, object: &str, count: Option<i64>, fields: &str| {
        expected.push((
            what.to_owned(),
            format!("{who} Granted"),
            object.to_owned(),
            count,
            fields.to_owned(),
        ));
    };
    let id = world.bundle(bundle("aws")).await;
    expect(
        "provider_bundle.create CreateProviderBundle",
        "user:ada",
        &format!("provider_bundle:{id}"),
        None,
        "",
    );
    let cloud = world.cloud(attached("shop", &id)).await;
    expect("cloud.create CreateCloud", "user:ada", &format!("cloud:{cloud}"), None, "");
    let own = format!("provider_bundle:{id}");
    let object = format!("cloud:{cloud}");
    world.grant(&format!("{own}#viewer@service_identity:bot")).await;

    let path = format!("/v1/provider-bundles/{}", id.to_uppercase());
    for (who, target, relation, count) in [
        ("oscar", path.clone(), "provider_bundle.read GetProviderBundle", None),
        (
            "bot",
            format!("{path}/versions?limit=1"),
            "provider_bundle.read ListProviderBundleVersions",
            Some(1),
        ),
        ("ada", format!("{path}/clouds"), "provider_bundle.read ListProviderBundleClouds", Some(1)),
    ] {
        assert_eq!(world.get(who, &target).await.status(), 200, "{target}");
        let subject =
            if who == "bot" { "service_identity:bot".to_owned() } else { format!("user:{who}") };
        expect(relation, &subject, &own, count, "");
    }
    // Rows that the filter has removed are not counted.
    for (who, target, relation, object, count) in [
        (
            "eve",
            "/v1/provider-bundles",
            "provider_bundle.read ListProviderBundles",
            "provider_bundle",
            0,
        ),
        (
            "ada",
            "/v1/provider-bundles",
            "provider_bundle.read ListProviderBundles",
            "provider_bundle",
            1,
        ),
        ("oscar", "/v1/clouds", "cloud.read ListClouds", "cloud", 0),
    ] {
        assert_eq!(world.get(who, target).await.status(), 200, "{target}");
        expect(relation, &format!("user:{who}"), object, Some(count), "");
    }
    let cloud_path = format!("/v1/clouds/{cloud}");
    for (method, target, body, relation, object, fields) in [
        ("GET", &cloud_path, Value::Null, "cloud.read GetCloud", &object, ""),
        (
            "PATCH",
            &path,
            json!({ "display_name": "A" }),
            "provider_bundle.update PatchProviderBundle",
            &own,
            "display_name",
        ),
        (
            "PATCH",
            &cloud_path,
            json!({ "provider_bundle_version": 1 }),
            "cloud.update PatchCloud",
            &object,
            "provider_bundle_version",
        ),
        ("DELETE", &cloud_path, Value::Null, "cloud.delete DeleteCloud", &object, ""),
        ("DELETE", &path, Value::Null, "provider_bundle.delete DeleteProviderBundle", &own, ""),
    ] {
        assert!(world.ask("ada", method, target, body).await.status() < 300, "{method} {target}");
        expect(relation, "user:ada", object, None, fields);
    }
    let log = world.log().await;
    assert_eq!(log.iter().map(shown).collect::<Vec<_>>(), expected);
    assert!(log.iter().all(|row| row.correlation_id.is_none() && !row.request_id.is_empty()));
}
