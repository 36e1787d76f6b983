//! `--problem-type-base`

use counterpart_provider_bundles_tests::process::{World, bundle};
use provider_bundles::prelude::*;
use serde_json::Value;

const BASE: &str = "https://docs.example.org/bundles/problems#";

#[tokio::test(flavor = "multi_thread")]
async fn problems_and_documents_have_the_base_of_the_operator() {
    let world = World::new();
    let server = world.serve_with(&[("PROBLEM_TYPE_BASE", BASE)]);
    let anonymous = server.caller();
    let eve = world.caller(&server, "eve");
    let documents =
        [anonymous.get("/openapi.json").await.text, anonymous.get("/openapi.yaml").await.text];
    assert!(documents.iter().all(|document| !document.contains("errors.example.com")));
    for (answer, name) in [
        (anonymous.get("/v1/clouds").await, "unauthenticated"),
        (anonymous.ask("PUT", "/readyz", Value::Null).await, "method-not-allowed"),
        (eve.ask("POST", "/v1/provider-bundles", bundle("denied", 0)).await, "permission-denied"),
    ] {
        assert_eq!(answer.json()["type"], format!("{BASE}{name}"));
    }
    assert!(
        documents.iter().all(|document| document.contains(&format!("{BASE}permission-denied")))
    );

    let client = Client::new(format!("http://{}", server.address()), version::V1_0_0);
    let error = client.with_bearer("not-a-token").list_clouds().await.unwrap_err();
    assert!(matches!(error.problem(), Some(ListCloudsError::Unauthenticated(_))), "{error:?}");
    server.stop().await;
}
