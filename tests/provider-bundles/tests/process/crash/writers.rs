//! 64 clients patch one bundle at the same time.

use counterpart_provider_bundles_tests::process::{Caller, World, bundle, content};
use counterpart_test_support::random::sample_or_all;
use serde_json::Value;
use std::collections::BTreeMap;
use tokio::task::JoinSet;

/// Successful patches of each client.
const ACCEPTED: usize = 3;

#[tokio::test(flavor = "multi_thread")]
async fn every_successful_patch_is_one_version_and_others_are_conflicts() {
    let world = World::new();
    let server = world.serve();
    let ada = world.caller(&server, "ada");
    let id = ada.create("/v1/provider-bundles", bundle("contended", 0)).await;
    // Conflicts grow with the square of this number.
    let count: usize = sample_or_all(16, 64);
    let mut writers = JoinSet::new();
    for number in 0..count {
        writers.spawn(write(ada.clone(), format!("/v1/provider-bundles/{id}"), number));
    }
    let mut accepted = BTreeMap::from([(1, content(0))]);
    let mut stale = 0;
    while let Some(written) = writers.join_next().await {
        let (own, lost) = written.unwrap();
        for (version, content) in own {
            assert!(
                accepted.insert(version, content).is_none(),
                "version {version} was answered twice"
            );
        }
        stale += lost;
    }
    let last = 1 + count * ACCEPTED;
    assert_eq!(accepted.keys().copied().collect::<Vec<_>>(), (1..=last as u64).collect::<Vec<_>>());
    assert!(stale > 0, "no writer ever lost a race");
    assert_eq!(versions(&ada, &id).await, accepted);
    let updates = audited(&world, "provider_bundle.update");
    assert_eq!(updates, count * ACCEPTED);
    server.stop().await;
}

/// Patches until enough requests have succeeded. Returns their content by version, and the number
/// of conflicts.
async fn write(caller: Caller, target: String, writer: usize) -> (Vec<(u64, Value)>, usize) {
    let mut accepted = Vec::new();
    let mut stale = 0;
    while accepted.len() < ACCEPTED {
        let content = content(1 + writer * ACCEPTED + accepted.len());
        let answer = caller.ask("PATCH", &target, content.clone()).await;
        if answer.status == 200 {
            let json = answer.json();
            assert_eq!(json["provider_packages"], content["provider_packages"]);
            accepted.push((json["latest_version"].as_u64().unwrap(), content));
        } else {
            answer.check(409, "provider_bundle_stale");
            stale += 1;
        }
    }
    (accepted, stale)
}

/// All versions of a bundle.
pub(super) async fn versions(caller: &Caller, id: &str) -> BTreeMap<u64, Value> {
    let mut all = BTreeMap::new();
    let mut cursor = String::new();
    loop {
        let page = caller
            .get(&format!("/v1/provider-bundles/{id}/versions?limit=200{cursor}"))
            .await
            .json();
        for row in page["items"].as_array().unwrap() {
            let mut content = row.clone();
            let version = row["version"].as_u64().unwrap();
            content.as_object_mut().unwrap().retain(|name, _| name.starts_with("provider_"));
            all.insert(version, content);
        }
        match page["next_cursor"].as_str() {
            Some(next) => cursor = format!("&cursor={next}"),
            None => return all,
        }
    }
}

/// The number of audit entries with this relation.
fn audited(world: &World, relation: &str) -> usize {
    super::audit::rows(world).iter().filter(|row| row["relation"] == relation).count()
}
