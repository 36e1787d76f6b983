//! All examples of the contract, through the generated server and through the generated client.

use std::collections::BTreeSet;

use counterpart_test_http::{
    Origin, Tolerance, check_request, check_response, example_request, example_response,
};
use counterpart_test_support::examples::Example;
use provisioner::TAXONOMY;

use crate::scene::{EXAMPLES, Scene, good};

/// Whether the generated server responds without calling the handler.
fn is_fault(example: &Example) -> bool {
    example.status == 400 || example.case == "no_uuid"
}

/// Sends the example's request to the server and compares the response.
async fn check_server(example: &Example) {
    let origin = if is_fault(example) {
        Scene::success(&example.operation).origin
    } else {
        Origin::always(example_response(example))
    };
    let scene = Scene::new(origin);
    let response = scene.send(&example_request(example)).await;
    let requests = scene.origin.requests();
    if is_fault(example) {
        check_response(example, &response, Tolerance::Texts);
        assert!(
            requests.is_empty(),
            "{}/{}: the handler was called",
            example.operation,
            example.case
        );
    } else {
        check_response(example, &response, Tolerance::Cursors);
        let [sent] = &*requests else {
            panic!("{}/{}: {requests:?}", example.operation, example.case)
        };
        check_request(example, sent, &example.path, example.request.json.as_ref());
    }
}

/// Has the client decode the example's response, and compares what the server encodes from it.
async fn check_client(example: &Example) {
    let scene = Scene::new(Origin::always(example_response(example)));
    check_response(example, &scene.send(&good(&example.operation)).await, Tolerance::Cursors);
    assert_eq!(
        scene.origin.requests().len(),
        1,
        "{}/{}: the client retried",
        example.operation,
        example.case
    );
}

#[tokio::test]
async fn every_example_in_both_directions() {
    EXAMPLES.check_both_directions(check_server, check_client).await;
}

#[test]
fn every_response_of_every_operation_has_an_example() {
    let found: BTreeSet<_> =
        EXAMPLES.0.iter().map(|example| (&*example.operation, example.status)).collect();
    let documented = [
        ("Plan", 200),
        ("Plan", 202),
        ("Plan", 400),
        ("Plan", 500),
        ("Apply", 200),
        ("Apply", 202),
        ("Apply", 400),
        ("Apply", 500),
        ("Inspect", 200),
        ("Inspect", 400),
        ("Inspect", 500),
        ("GetOperation", 200),
        ("GetOperation", 404),
        ("GetOperation", 500),
    ];
    assert_eq!(found, documented.into_iter().collect());
    assert!(TAXONOMY.is_empty(), "the contract has no problem codes");
}
