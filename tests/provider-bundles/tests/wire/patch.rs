//! Patches: absent properties stay unchanged, `null` is rejected, and the caller can check
//! constraints before sending.

use counterpart_test_http::{Origin, Tolerance, check_response, example_request, example_response};
use provider_bundles::operations::PatchProviderBundleError;
use provider_bundles::types::{DisplayName, ProviderBundlePatchRequest};
use serde_json::json;

use crate::stub_server::{BUNDLE, EXAMPLES, StubServer, good, id};

#[tokio::test]
async fn absent_properties_are_not_sent() {
    let example = EXAMPLES.get("PatchProviderBundle", "renamed");
    let stub = StubServer::new(Origin::always(example_response(example)));
    let name = DisplayName::new("  AWS Europe, all regions ").expect("a name");
    let body = ProviderBundlePatchRequest::new().with_display_name(name);
    let outcome = stub.client_of("ada").patch_provider_bundle(id(BUNDLE), body).await;
    let bundle = outcome.expect("the bundle");
    assert_eq!(bundle.display_name.as_str(), "AWS Europe, all regions");
    assert_eq!(
        stub.origin.requests()[0].json(),
        json!({ "display_name": "AWS Europe, all regions" })
    );
}

#[tokio::test]
async fn empty_patches_are_rejected() {
    let stub = StubServer::success("PatchProviderBundle");
    let body = ProviderBundlePatchRequest::new();
    let outcome = stub.client_of("ada").patch_provider_bundle(id(BUNDLE), body).await;
    let error = outcome.expect_err("a rejection");
    let Some(PatchProviderBundleError::EmptyPatch(problem)) = error.problem() else {
        panic!("{error:?}");
    };
    assert!(!problem.detail.is_empty());
    assert!(stub.origin.requests().is_empty());
}

#[tokio::test]
async fn null_is_rejected_for_every_property() {
    let stub = StubServer::success("PatchCloud");
    for member in [
        "display_name",
        "provider_bundle_id",
        "provider_bundle_version",
        "provider_packages",
        "provider_config_api_version",
    ] {
        let request = good("PatchCloud").with_json("application/json", &json!({ member: null }));
        let answer = stub.send(&request).await;
        assert_eq!((answer.status(), &*answer.code()), (400, "invalid_body"), "{member}");
    }
    assert!(stub.origin.requests().is_empty());
}

#[tokio::test]
async fn all_violated_constraints_are_in_one_response() {
    let example = EXAMPLES.get("PatchProviderBundle", "invalid_provider_bundle");
    let stub = StubServer::success("PatchProviderBundle");
    let request = example_request(example);
    let answer = stub.send(&request).await;
    check_response(example, &answer, Tolerance::Texts);
    let detail = answer.json()["detail"].as_str().unwrap_or_default().to_owned();
    // The problems are in the order of the body. The empty name breaks two rules.
    let places: Vec<_> =
        detail.split("; ").filter_map(|sentence| sentence.split(' ').next()).collect();
    assert_eq!(places, ["/display_name", "/display_name", "/provider_packages"], "{detail}");
}
