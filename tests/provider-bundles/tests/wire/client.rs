//! Results of the typed client for documented and undocumented responses.

use std::time::Duration;

use counterpart::client::ErrorKind;
use counterpart_test_http::{HttpMessage, Origin, example_response};
use provider_bundles::prelude::*;
use provider_bundles::problem::ProviderBundleReferenced;
use provider_bundles::version::V1_0_0;
use serde_json::json;

use crate::proxy::Behavior;
use crate::stub_server::{BUNDLE, CLOUD, EXAMPLES, StubServer, id};

fn found() -> HttpMessage {
    example_response(EXAMPLES.get("GetCloud", "found"))
}

#[tokio::test]
async fn responses_have_typed_header_fields() {
    let example = EXAMPLES.success("CreateProviderBundle");
    let stub = StubServer::success("CreateProviderBundle");
    let body = counterpart::decode(&example.request.body).expect("the example's request");
    let outcome = stub.client_of("ada").create_provider_bundle(body).reply().await;
    let CreateProviderBundleResponse::Created { location, body } =
        outcome.expect("a bundle").into_value();
    assert_eq!(location, format!("/v1/provider-bundles/{}", body.id.get()));
    let outcome = StubServer::success("DeleteProviderBundle")
        .client_of("ada")
        .delete_provider_bundle(id(BUNDLE))
        .reply()
        .await;
    assert_eq!(outcome.expect("a deletion").into_value(), DeleteProviderBundleResponse::NoContent);
}

#[tokio::test]
async fn problems_are_variants_with_properties() {
    for (case, clouds) in
        [("provider_bundle_referenced", Some(2)), ("provider_bundle_referenced_late", None)]
    {
        let stub = StubServer::new(Origin::always(example_response(
            EXAMPLES.get("DeleteProviderBundle", case),
        )));
        let outcome = stub.client_of("ada").delete_provider_bundle(id(BUNDLE)).await;
        let error = outcome.expect_err("a problem");
        let Some(DeleteProviderBundleError::ProviderBundleReferenced(problem)) = error.problem()
        else {
            panic!("{error:?}");
        };
        assert_eq!(problem.referencing_clouds, clouds, "{case}");
        assert_eq!(
            (ProviderBundleReferenced::STATUS, ProviderBundleReferenced::CODE),
            (409, "provider_bundle_referenced")
        );
    }
    let outcome = StubServer::success("GetCloud").client_of("mallory").get_cloud(id(CLOUD)).await;
    let error = outcome.expect_err("a problem");
    assert!(matches!(error.problem(), Some(GetCloudError::Unauthenticated(_))), "{error:?}");
    let mut stub = StubServer::success("GetCloud");
    stub.behavior = Behavior::Panics;
    let outcome = stub.client_of("ada").get_cloud(id(CLOUD)).await;
    let error = outcome.expect_err("a problem");
    let Some(GetCloudError::Internal(problem)) = error.problem() else { panic!("{error:?}") };
    assert!(!problem.detail.contains("panic"), "what happened inside is nobody's business");
}

/// The client's error for a response that no generated server would send.
async fn told(answer: HttpMessage) -> client::Error<GetCloudError> {
    let client = Client::new(Origin::always(answer).transport(), V1_0_0).with_bearer("ada");
    client.without_repetition().get_cloud(id(CLOUD)).await.expect_err("no answer of the contract")
}

#[tokio::test]
async fn undocumented_responses() {
    let problem = example_response(EXAMPLES.get("GetCloud", "cloud_not_found"));
    let mut of_another = problem.json();
    of_another["code"] = json!("provider_bundle_not_found");
    for undocumented in [
        HttpMessage::response(418).with("Content-Type", "text/plain").with_body("a teapot"),
        problem.clone().with_json("application/problem+json", &of_another),
        // A documented code with another status.
        HttpMessage { line: "HTTP/1.1 409 Conflict".to_owned(), ..problem.clone() },
        HttpMessage::response(404)
            .with("Content-Type", "text/html")
            .with_body("<h1>Not Found</h1>"),
        HttpMessage::response(502),
    ] {
        let error = told(undocumented.clone()).await;
        assert_eq!(error.kind(), ErrorKind::Undocumented, "{undocumented:?}: {error:?}");
        assert_eq!(error.status().expect("a status"), undocumented.status());
        assert_eq!(**error.body().expect("a body"), *undocumented.body);
    }
}

#[tokio::test]
async fn responses_that_violate_the_contract() {
    let mut unknown = found().json();
    let mut wrong = found().json();
    let mut pair = found().json();
    unknown["colour"] = json!("green");
    wrong["slug"] = json!("Not A Slug");
    pair.as_object_mut().expect("a Cloud").remove("provider_bundle_version");
    // Response objects are open: a newer server may send more properties.
    let client = Client::new(
        Origin::always(found().with_json("application/json", &unknown)).transport(),
        V1_0_0,
    );
    client.get_cloud(id(CLOUD)).await.expect("a Cloud, whatever its colour");
    for (answer, pointer) in [
        (found().with_json("application/json", &wrong), "/slug"),
        (found().with_json("application/json", &pair), "provider_bundle_version"),
        (found().with_body("{"), "JSON"),
    ] {
        let error = told(answer).await;
        assert_eq!(error.kind(), ErrorKind::InvalidResponse, "{error:?}");
        assert_eq!(error.status().expect("a status"), 200);
        assert!(error.violations().join("; ").contains(pointer), "{:?}", error.violations());
    }
}

#[tokio::test]
async fn timeouts_and_missing_servers() {
    let mut stub = StubServer::success("GetCloud");
    stub.behavior = Behavior::Sleeps;
    let client = stub.client_of("ada").with_timeout(Duration::from_millis(50));
    let error = client.get_cloud(id(CLOUD)).await.expect_err("no response");
    assert_eq!(error.kind(), ErrorKind::TimedOut, "{error:?}");
    // The listener is closed at the end of this statement, so no server listens on its port.
    let port = std::net::TcpListener::bind("127.0.0.1:0")
        .and_then(|socket| socket.local_addr())
        .expect("a port");
    let client = Client::new(format!("http://{port}"), V1_0_0).without_repetition();
    let error = client.get_cloud(id(CLOUD)).await.expect_err("no server");
    assert_eq!(error.kind(), ErrorKind::Transport, "{error:?}");
}
