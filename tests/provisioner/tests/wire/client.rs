//! The typed client rejects requests and responses that the contract does not allow.

use counterpart::client::ErrorKind;
use counterpart_test_http::{HttpMessage, Origin, example_response};
use provisioner::client::{Client, Error};
use provisioner::operations::{GetOperationError, InspectError};
use provisioner::types::{InspectRequest, OperationId};
use provisioner::version::V0_2_0;
use serde_json::{Value, json};

use crate::scene::{EXAMPLES, Scene, good};

fn inspect() -> InspectRequest {
    counterpart::decode(&good("Inspect").body).expect("an inspect request")
}

fn operation() -> OperationId {
    let id = "d41f7c06-52b9-4e8a-a6d3-0c97e15b8f24".parse::<counterpart::Uuid>().expect("a UUID");
    OperationId::new(id).expect("an id")
}

/// Returns the client's error for a response.
async fn error_for(response: HttpMessage) -> Error<InspectError> {
    let client = Client::new(Origin::always(response).transport(), V0_2_0);
    client.inspect(inspect()).await.expect_err("the call fails")
}

fn changed(case: &str, change: impl Fn(&mut Value)) -> HttpMessage {
    let answer = example_response(EXAMPLES.get("Inspect", case));
    let mut body = answer.json();
    change(&mut body);
    let media_type = answer.header("content-type").unwrap_or("application/json").to_owned();
    answer.with_json(&media_type, &body)
}

#[tokio::test]
async fn the_client_rejects_undocumented_responses() {
    for (answer, pointer) in [
        (changed("present", |body| body["depth"] = json!(1)), "/depth"),
        (changed("present", |body| body["results"][0]["depth"] = json!(1)), "/results/0/depth"),
        (
            changed("present", |body| body["results"][0]["state"] = json!("gone")),
            "/results/0/state",
        ),
        (changed("present", |body| body["results"][0]["spec"] = json!(null)), "/results/0/spec"),
        (
            changed("unknown", |body| body["results"][0]["reason"] = json!(null)),
            "/results/0/reason",
        ),
        (changed("absent", |body| body["results"] = json!({})), "/results"),
    ] {
        let error = error_for(answer).await;
        assert_eq!(error.kind(), ErrorKind::InvalidResponse, "{pointer}: {error}");
        let violations = error.violations();
        assert!(violations.iter().any(|text| text.starts_with(pointer)), "{violations:?}");
    }
}

#[tokio::test]
async fn errors_without_code() {
    let error = error_for(example_response(EXAMPLES.get("Inspect", "no_resources"))).await;
    let Some(InspectError::BadRequest(problem)) = error.problem() else { panic!("{error:?}") };
    assert_eq!((problem.violations.len(), &*problem.instance), (1, "/inspect"));

    let error = error_for(example_response(EXAMPLES.get("Inspect", "broken"))).await;
    assert_eq!(error.problem(), Some(&InspectError::InternalServerError), "{error}");

    let scene =
        Scene::new(Origin::always(example_response(EXAMPLES.get("GetOperation", "unknown"))));
    let error = scene.client().get_operation(operation()).await.expect_err("the ID is unknown");
    assert_eq!(error.problem(), Some(&GetOperationError::NotFound), "{error}");
}

#[tokio::test]
async fn a_problem_of_another_type_is_none_of_the_contract() {
    for answer in [
        changed("no_resources", |body| body["type"] = json!("https://example.com/another")),
        HttpMessage::response(404).with("Content-Type", "text/plain").with_body("no such page"),
        HttpMessage::response(503),
    ] {
        let error = error_for(answer.clone()).await;
        let is_unexpected =
            matches!(error.kind(), ErrorKind::Undocumented | ErrorKind::InvalidResponse);
        assert!(is_unexpected, "{answer:?}: {error:?}");
    }
}
