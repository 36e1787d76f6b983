//! Pages through the typed client: several calls become one stream, whatever the row filter
//! removes.

use counterpart_test_http::{HttpMessage, Origin};
use provider_bundles::operations::ListProviderBundleVersionsError;
use serde_json::{Value, json};

use crate::people::HETZNER;
use crate::stub_server::{BUNDLE, EXAMPLES, StubServer, id};

/// A server that cuts pages from a list. The cursor is the key of the last item.
fn catalogue(items: Vec<Value>, key: &'static str) -> Origin {
    let text =
        move |item: &Value| item[key].as_str().map_or_else(|| item[key].to_string(), str::to_owned);
    Origin::new(move |request: &HttpMessage| {
        let limit = request.query("limit").and_then(|limit| limit.parse().ok()).unwrap_or(50);
        let behind = request
            .query("cursor")
            .and_then(|cursor| items.iter().position(|item| text(item) == cursor));
        let first = behind.map_or(0, |index| index + 1);
        let page: Vec<_> = items.iter().skip(first).take(limit).cloned().collect();
        let mut body = json!({ "items": page });
        if first + page.len() < items.len() {
            body["next_cursor"] = json!("there is more");
        }
        HttpMessage::response(200).with_json("application/json", &body)
    })
}

/// Items like the first one in the operation's example, with changes.
fn items(operation: &str, count: u32, change: impl Fn(&mut Value, u32)) -> Vec<Value> {
    let page = EXAMPLES.success(operation).response.json.clone().unwrap_or_default();
    (0..count)
        .map(|index| {
            let mut item = page["items"][0].clone();
            change(&mut item, index);
            item
        })
        .collect()
}

fn nth(index: u32) -> Value {
    json!(format!("0198c2f4-0000-7000-8000-{index:012}"))
}

/// Bundles, of which Grace may see every third.
fn bundles() -> Vec<Value> {
    items("ListProviderBundles", 7, |item, index| {
        item["slug"] = json!(format!("bundle-{index}"));
        item["id"] = if index % 3 == 2 { json!(HETZNER) } else { nth(index) };
    })
}

/// The slugs that a user sees, and the number of requested pages.
async fn seen_by(name: &str, limit: i32) -> (Vec<String>, usize) {
    let stub = StubServer::new(catalogue(bundles(), "slug"));
    let client = stub.client_of(name);
    let mut pages = client.list_provider_bundles().limit(limit).items();
    let mut slugs = Vec::new();
    while let Some(item) = pages.next().await {
        slugs.push(item.expect("a bundle").slug.as_str().to_owned());
    }
    assert!(pages.next().await.is_none(), "a stream that has ended stays ended");
    (slugs, stub.origin.requests().len())
}

#[tokio::test]
async fn a_stream_contains_all_items_of_all_pages() {
    let all: Vec<_> = (0..7).map(|index| format!("bundle-{index}")).collect();
    assert_eq!(seen_by("ada", 3).await, (all.clone(), 3));
    assert_eq!(seen_by("ada", 7).await, (all.clone(), 1));
    assert_eq!(seen_by("oscar", 1).await, (all, 7));
}

#[tokio::test]
async fn short_and_empty_pages_have_a_next_cursor() {
    let some = ["bundle-2".to_owned(), "bundle-5".to_owned()];
    assert_eq!(seen_by("grace", 3).await, (some.to_vec(), 3));
    // With one row on each page, five of seven pages are empty.
    assert_eq!(seen_by("grace", 1).await, (some.to_vec(), 7));
    assert_eq!(seen_by("eve", 2).await, (Vec::new(), 4));
}

#[tokio::test]
async fn the_other_pages() {
    let clouds = items("ListClouds", 5, |item, index| {
        item["slug"] = json!(format!("cloud-{index}"));
        item["id"] = nth(index);
    });
    let client = StubServer::new(catalogue(clouds, "slug")).client_of("ada");
    let mut pages = client.list_clouds().limit(2).items();
    for index in 0..5 {
        let cloud = pages.next().await.expect("another one").expect("a Cloud");
        assert_eq!(cloud.slug.as_str(), format!("cloud-{index}"));
    }
    assert!(pages.next().await.is_none());

    let roster = items("ListProviderBundleClouds", 3, |item, index| item["cloud_id"] = nth(index));
    let client = StubServer::new(catalogue(roster, "cloud_id")).client_of("ada");
    let mut pages = client.list_provider_bundle_clouds(id(BUNDLE)).limit(1).items();
    for index in 0..3 {
        let row = pages.next().await.expect("another one").expect("a row");
        assert_eq!(json!(row.cloud_id.get().to_string()), nth(index));
    }
    assert!(pages.next().await.is_none());

    let history =
        items("ListProviderBundleVersions", 3, |item, index| item["version"] = json!(3 - index));
    let client = StubServer::new(catalogue(history, "version")).client_of("ada");
    let mut pages = client.list_provider_bundle_versions(id(BUNDLE)).limit(2).items();
    for version in [3, 2, 1] {
        assert_eq!(
            *pages.next().await.expect("another one").expect("a version").version.get(),
            version
        );
    }
    assert!(pages.next().await.is_none());
}

#[tokio::test]
async fn the_stream_of_pages_ends_with_the_first_problem() {
    let client = StubServer::new(catalogue(bundles(), "slug")).client_of("eve");
    let mut pages = client.list_provider_bundle_versions(id(BUNDLE)).limit(2).items();
    let error = pages.next().await.expect("an outcome").expect_err("eve sees nothing");
    let Some(ListProviderBundleVersionsError::PermissionDenied(problem)) = error.problem() else {
        panic!("{error:?}");
    };
    assert_eq!(problem.detail, "the caller does not hold observe on this provider_bundle");
    assert!(pages.next().await.is_none());
}
