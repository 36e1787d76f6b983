//! Tests the portal with the real service, within one process.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use counterpart::client::TestDouble;
use counterpart::{Json, Uuid};
use counterpart_provider_bundles_tests::service::{Fault, World, attached, bundle, own};
use portal::{CreateError, Portal, PortalError, Promotion, RetryPolicy, TargetVersion};
use provider_bundles::operations::{ListCloudsRequest, ListProviderBundlesRequest};
use provider_bundles::types::{
    CloudId, CloudProvider, CloudProviderPackage, DisplayName, PackageSource, PackageVersion,
    ProviderBundleCreateRequest, ProviderBundleId, ProviderConfigApiVersion, ProviderPackages,
    Slug, VersionNumber,
};
use serde_json::json;
use std::sync::Arc;
use std::time::Duration;

fn portal(world: &World, who: &str) -> Portal {
    with_timeout(world, who, Duration::from_mins(2))
}

/// A portal for calls that are repeated until the timeout.
fn impatient(world: &World, who: &str) -> Portal {
    with_timeout(world, who, Duration::from_millis(400))
}

fn with_timeout(world: &World, who: &str, timeout: Duration) -> Portal {
    let retry = RetryPolicy {
        first_pause: Duration::from_millis(5),
        max_pause: Duration::from_millis(20),
        timeout,
    };
    Portal::connect(world.service.clone(), world.people.token(who)).with_retry(retry)
}

fn request(slug: &str) -> ProviderBundleCreateRequest {
    let package = CloudProviderPackage {
        source: PackageSource::new("xpkg.example.com/acme/provider-aws").unwrap(),
        version: PackageVersion::new("v1.0.0").unwrap(),
    };
    ProviderBundleCreateRequest {
        display_name: DisplayName::new("A bundle").unwrap(),
        slug: Slug::new(slug).unwrap(),
        provider: CloudProvider::Aws,
        provider_packages: ProviderPackages::new(vec![package]).unwrap(),
        provider_config_api_version: ProviderConfigApiVersion::new("aws.example.com/v1").unwrap(),
    }
}

fn uuid(text: &str) -> Uuid {
    text.parse().unwrap()
}

/// Creates a bundle with two versions, and Clouds that use the first one.
async fn with_clouds(world: &World, clouds: &[&str]) -> (ProviderBundleId, Vec<CloudId>) {
    let id = world.bundle(bundle("shared")).await;
    world.drain().await;
    let mut ids = Vec::new();
    for slug in clouds {
        let cloud = world.cloud(attached(slug, &id)).await;
        ids.push(CloudId::new(uuid(&cloud)).unwrap());
    }
    world.drain().await;
    let target = format!("/v1/provider-bundles/{id}");
    let patched = world
        .ask(
            "ada",
            "PATCH",
            &target,
            json!({ "provider_config_api_version": "aws.example.com/v2" }),
        )
        .await;
    assert_eq!(patched.status(), 200);
    (ProviderBundleId::new(uuid(&id)).unwrap(), ids)
}

fn version(number: i64) -> VersionNumber {
    VersionNumber::new(number).unwrap()
}

#[tokio::test]
async fn create_waits_until_the_bundle_can_be_read() {
    let world = Arc::new(World::new().await);
    let portal = portal(&world, "ada");
    let consumer = tokio::spawn({
        let world = world.clone();
        async move {
            // The audit log records the creation, and then the first denied read.
            while world.log().await.len() < 2 {
                tokio::time::sleep(Duration::from_millis(5)).await;
            }
            world.drain().await;
        }
    });
    let bundle = portal.create_bundle(request("first")).await.unwrap();
    assert_eq!((bundle.slug.as_str(), *bundle.latest_version.get()), ("first", 1));
    consumer.await.unwrap();
}

#[tokio::test]
async fn create_returns_the_bundle_even_if_access_is_never_granted() {
    let world = World::new().await;
    let Err(CreateError::NotReadable(created)) =
        impatient(&world, "ada").create_bundle(request("first")).await
    else {
        panic!("no access was granted in this test")
    };
    assert_eq!(created.slug.as_str(), "first");
    let Err(CreateError::Create(_)) = portal(&world, "eve").create_bundle(request("second")).await
    else {
        panic!("eve may not create anything")
    };
}

#[tokio::test]
async fn lists_contain_all_pages() {
    let world = World::new().await;
    for slug in ["c", "a", "b"] {
        world.bundle(bundle(slug)).await;
    }
    world.drain().await;
    let (id, clouds) = with_clouds(&world, &["one", "two"]).await;
    let portal = portal(&world, "ada");
    let slugs: Vec<_> = portal
        .bundles()
        .await
        .unwrap()
        .into_iter()
        .map(|bundle| bundle.slug.into_inner())
        .collect();
    assert_eq!(slugs, ["a", "b", "c", "shared"]);
    let versions: Vec<_> =
        portal.versions(id).await.unwrap().iter().map(|version| *version.version.get()).collect();
    assert_eq!(versions, [2, 1]);
    let listed: Vec<_> =
        portal.bundle_clouds(id).await.unwrap().iter().map(|row| row.cloud_id).collect();
    assert_eq!(listed, clouds);
    assert_eq!(portal.clouds().await.unwrap().len(), 2);
    world.store.set(Some(Fault::Read));
    assert!(matches!(portal.bundles().await, Err(PortalError::ListBundles(_))));
}

#[tokio::test]
async fn lists_continue_past_many_pages_of_hidden_rows() {
    let server = TestDouble::default();
    let empty = (0..1001).map(|page| json!({ "items": [], "next_cursor": page.to_string() }));
    for page in empty.chain([json!({ "items": [] })]) {
        let page: Json = page.to_string().parse().unwrap();
        server.respond::<ListProviderBundlesRequest>(200, &page);
        server.respond::<ListCloudsRequest>(200, &page);
    }

    let portal = Portal::connect(server.clone(), "eve");
    assert_eq!(portal.bundles().await.unwrap(), []);
    assert_eq!(portal.clouds().await.unwrap(), []);
    assert_eq!(server.requests::<ListCloudsRequest>().len(), 1002);
}

#[tokio::test]
async fn a_promotion_is_repeated_after_a_concurrent_change() {
    let world = Arc::new(World::new().await);
    let (_, clouds) = with_clouds(&world, &["one"]).await;
    let portal = portal(&world, "ada");
    let cloud = clouds[0];
    world.store.before_change({
        let world = world.clone();
        async move {
            let target = format!("/v1/clouds/{}", cloud.get());
            assert_eq!(
                world
                    .ask("ada", "PATCH", &target, json!({ "display_name": "Else" }))
                    .await
                    .status(),
                200
            );
        }
    });
    let moved = portal.promote(cloud, TargetVersion::Latest).await.unwrap();
    assert_eq!(moved, Promotion::Moved { from: version(1), to: version(2) });
    assert_eq!(
        portal.promote(cloud, TargetVersion::Latest).await.unwrap(),
        Promotion::Unchanged(version(2))
    );
    let back = portal.promote(cloud, TargetVersion::Version(version(1))).await.unwrap();
    assert_eq!(back, Promotion::Moved { from: version(2), to: version(1) });
    world.store.set(Some(Fault::Stale));
    let stale = impatient(&world, "ada").promote(cloud, TargetVersion::Latest).await;
    assert!(matches!(stale, Err(PortalError::PatchCloud(_))));
}

#[tokio::test]
async fn clouds_without_a_bundle_cannot_be_promoted() {
    let world = World::new().await;
    let cloud = world.cloud(own("alone")).await;
    world.drain().await;
    let promoted = portal(&world, "ada")
        .promote(CloudId::new(uuid(&cloud)).unwrap(), TargetVersion::Latest)
        .await;
    assert!(matches!(promoted, Err(PortalError::BundleChanged)));
}

#[tokio::test]
async fn the_report_has_a_result_for_each_cloud() {
    let world = World::new().await;
    let (id, clouds) = with_clouds(&world, &["one", "two", "three"]).await;
    portal(&world, "ada").promote(clouds[1], TargetVersion::Latest).await.unwrap();
    world.grant(&format!("provider_bundle:{}#bundle_admin@user:mia", id.get())).await;
    for cloud in &clouds[..2] {
        world.grant(&format!("cloud:{}#cloud_admin@user:mia", cloud.get())).await;
    }
    let mut told = Vec::new();
    let report = portal(&world, "mia")
        .promote_all(id, TargetVersion::Latest, |progress| told.push(progress))
        .await
        .unwrap();
    assert_eq!((report.moved(), report.unchanged()), (1, 1));
    let failed: Vec<_> =
        report.failed().map(|(result, error)| (result.cloud, error.to_string())).collect();
    assert!(matches!(&*failed, [(cloud, _)] if *cloud == clouds[2]), "{failed:?}");
    assert_eq!(told.iter().map(|progress| progress.done).collect::<Vec<_>>(), [0, 1, 2, 3]);
    let text = report.to_string();
    assert!(text.starts_with("version 2: 1 moved, 1 unchanged, 1 failed\n"), "{text}");
    assert!(text.contains("\n  one: 1 -> 2") && text.contains("\n  two: unchanged"), "{text}");
}
