//! All examples of the contract through the generated server and client, and with them all its
//! problem codes.

use counterpart_build::Build;
use counterpart_build::coverage::{Coverage, State};
use counterpart_test_http::{
    HttpMessage, Origin, Tolerance, check_request, check_response, example_request,
    example_response,
};
use counterpart_test_support::examples::Example;
use counterpart_test_support::records::Records;
use counterpart_test_support::root;
use serde_json::{Value, json};

use crate::people::Backend;
use crate::stub_server::{EXAMPLES, StubServer, good, minted};

/// The examples contain this cursor; real ones are encrypted.
const CURSOR: &str = "AQFrMWJ0c2x1Zy1wYWdlLTI";

fn code(example: &Example) -> &str {
    example.response.json.as_ref().and_then(|body| body["code"].as_str()).unwrap_or_default()
}

/// Whether generated code responds without calling the handler. Ada has all permissions, so only a
/// handler denies her something.
fn is_fault(example: &Example) -> bool {
    let is_ada = example.request.headers.iter().any(|(_, value)| value == "Bearer ada");
    match code(example) {
        "permission_denied" => !is_ada,
        "unauthenticated"
        | "authz_unavailable"
        | "cursor_binding_mismatch"
        | "request_body_too_large"
        | "slug_immutable"
        | "provider_immutable"
        | "empty_patch" => true,
        code => code.starts_with("invalid_") || code.ends_with("_not_provisioned"),
    }
}

fn stub(example: &Example) -> StubServer {
    let mut stub = if is_fault(example) {
        StubServer::success(&example.operation)
    } else {
        StubServer::new(Origin::always(example_response(example)))
    };
    match code(example) {
        "authz_unavailable" => stub.backend = Backend::Down,
        "provider_bundles_not_provisioned" => stub.disabled = Some("provider-bundles"),
        "clouds_not_provisioned" => stub.disabled = Some("clouds"),
        _ => {}
    }
    stub
}

/// The request of an example, with a valid cursor of Ada's.
async fn request_with_cursor(example: &Example) -> HttpMessage {
    if !example.path.contains(CURSOR) {
        return example_request(example);
    }
    let of_another = example.case == "invalid_cursor_of_another_operation";
    let operation = if of_another { "ListClouds" } else { &*example.operation };
    example_request(example).to(&example.path.replace(CURSOR, &minted(operation).await))
}

/// The position that an operation's cursor contains: that of the last item on the first page.
fn position(operation: &str) -> String {
    let page = EXAMPLES.success(operation).response.json.clone().unwrap_or_default();
    let last = page["items"].as_array().and_then(|items| items.last()).cloned().unwrap_or_default();
    let keys = [&last["cloud_id"], &last["version"], &last["slug"]];
    match keys.into_iter().find(|key| !key.is_null()) {
        Some(Value::String(text)) => text.clone(),
        key => key.unwrap_or(&Value::Null).to_string(),
    }
}

/// Target and body of an example as the generated types encode them. Two examples test values that
/// are normalised.
fn normalized(example: &Example) -> (String, Option<Value>) {
    let mut body = example.request.json.clone();
    let mut target = example.path.replace(CURSOR, &position(&example.operation));
    match &*example.case {
        "found_in_upper_case" => target.clone_from(&EXAMPLES.get(&example.operation, "found").path),
        "created_sorted_and_trimmed" => {
            if let Some(body) = &mut body {
                body["display_name"] = json!("AWS Europe");
            }
        }
        _ => {}
    }
    (target, body)
}

/// Sends the example's request to the server, compares the response, and returns it.
async fn check_server(example: &Example) -> HttpMessage {
    let stub = stub(example);
    let response = stub.send(&request_with_cursor(example).await).await;
    let requests = stub.origin.requests();
    let has_rows = matches!(&*example.operation, "ListProviderBundles" | "ListClouds");
    if is_fault(example) {
        check_response(example, &response, Tolerance::Texts);
        // Permissions for the rows of a page are checked after the handler has returned them.
        let calls = usize::from(has_rows && code(example) == "authz_unavailable");
        assert_eq!(
            requests.len(),
            calls,
            "{}/{}: calls of the handler",
            example.operation,
            example.case
        );
    } else {
        check_response(example, &response, Tolerance::Cursors);
        let [sent] = &*requests else {
            panic!("{}/{}: {requests:?}", example.operation, example.case)
        };
        let (target, body) = normalized(example);
        check_request(example, sent, &target, body.as_ref());
    }
    response
}

/// Has the client decode the example's response, and compares what the server encodes from it.
async fn check_client(example: &Example) {
    let stub = StubServer::new(Origin::always(example_response(example)));
    let request = good(&example.operation);
    let mut example = example.clone();
    if let Some(body) = example.response.json.as_mut().filter(|body| body["instance"].is_string()) {
        body["instance"] = json!(request.path());
    }
    check_response(&example, &stub.send(&request).await, Tolerance::Cursors);
    assert_eq!(stub.origin.requests().len(), 1, "{}/{}", example.operation, example.case);
}

#[tokio::test]
async fn every_example_in_both_directions() {
    let check_server = |example| async move { drop(check_server(example).await) };
    EXAMPLES.check_both_directions(check_server, check_client).await;
}

#[tokio::test]
async fn every_problem_code_of_every_operation_has_an_example() {
    let provoke = async || {
        for example in EXAMPLES.0.iter().filter(|example| example.status >= 400) {
            check_server(example).await;
        }
    };
    let test = "examples::every_problem_code_of_every_operation_has_an_example";
    let Some(records) = Records::of(test, provoke).await else { return };
    let contract =
        Build::new(root().join("contracts/provider-bundles/openapi.yaml")).name("provider-bundles");
    let report = Coverage::default()
        .contract(&contract)
        .unwrap()
        .handlers("wire::proxy")
        .report(records.folder())
        .unwrap();
    assert!(report.is_complete(), "{report}");
    assert_eq!(report.lines(State::Undeclared), [""; 0]);
    let provoked = report.lines(State::Provoked);
    let of_clouds = provoked
        .iter()
        .filter(|line| line.contains("Cloud ") || line.contains(" ListClouds "))
        .count();
    assert_eq!((provoked.len() - of_clouds, of_clouds), (67, 51));
}
