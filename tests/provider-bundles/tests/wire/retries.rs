//! The client retries only the problems that the contract marks as retryable, with the documented
//! delays.

use std::collections::BTreeSet;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::time::Duration;

use counterpart::client::Verdict;
use counterpart_test_http::{HttpMessage, Origin, example_response};
use provider_bundles::prelude::*;
use tokio::time::Instant;

use crate::stub_server::{BUNDLE, EXAMPLES, StubServer, good, id};

/// Calls the service without a network, so that the test can pause the clock.
async fn ask(stub: &StubServer, request: &HttpMessage) -> u16 {
    let mut http = http::Request::builder().method(request.method()).uri(request.target());
    for (name, value) in &request.headers {
        http = http.header(name, value);
    }
    let body = axum::body::Body::from(request.body.clone());
    let Ok(response) = stub.service().handle(http.body(body).expect("a request")).await;
    response.status().as_u16()
}

fn stub(origin: Origin) -> StubServer {
    let mut stub = StubServer::new(origin);
    // With a paused clock, a timeout would end every network request at once.
    stub.configure_client = |client| client.with_timeout(None);
    stub
}

#[tokio::test(start_paused = true)]
async fn only_retryable_problems_are_retried() {
    let mut tried = BTreeSet::new();
    for example in EXAMPLES.0.iter().filter(|example| example.status >= 400) {
        let code = example
            .response
            .json
            .as_ref()
            .and_then(|body| body["code"].as_str())
            .unwrap_or_default();
        if !tried.insert((&*example.operation, code)) {
            continue;
        }
        let stub = stub(Origin::always(example_response(example)));
        let start = Instant::now();
        let status = ask(&stub, &good(&example.operation)).await;
        assert_eq!(status, example.status, "{}/{}", example.operation, example.case);
        let times = stub.origin.requests().len();
        let waited = start.elapsed();
        let expected = if code == "authz_unavailable" {
            (4, Duration::from_secs(3))
        } else {
            (1, Duration::ZERO)
        };
        assert_eq!(
            (times, waited.as_secs()),
            (expected.0, expected.1.as_secs()),
            "{}/{}",
            example.operation,
            example.case
        );
    }
    assert_eq!(tried.len(), 67 + 51);
}

#[tokio::test(start_paused = true)]
async fn retries_stop_at_the_first_other_response() {
    let count = AtomicUsize::new(0);
    let unavailable = example_response(EXAMPLES.get("GetCloud", "authz_unavailable"));
    let found = example_response(EXAMPLES.get("GetCloud", "found"));
    let stub = stub(Origin::new(move |_| match count.fetch_add(1, Ordering::Relaxed) {
        0 | 1 => unavailable.clone(),
        _ => found.clone(),
    }));
    assert_eq!(ask(&stub, &good("GetCloud")).await, 200);
    assert_eq!(stub.origin.requests().len(), 3);
}

#[tokio::test(start_paused = true)]
async fn no_retry_if_the_server_asks_for_a_long_delay() {
    let answer =
        example_response(EXAMPLES.get("GetCloud", "authz_unavailable")).with("Retry-After", "3600");
    let stub = stub(Origin::always(answer));
    assert_eq!(ask(&stub, &good("GetCloud")).await, 503);
    assert_eq!(stub.origin.requests().len(), 1);
}

#[tokio::test(start_paused = true)]
async fn a_retried_delete_that_is_rejected_has_an_unknown_outcome() {
    for case in ["provider_bundle_not_found", "permission_denied"] {
        let is_first = AtomicBool::new(true);
        let rejection = EXAMPLES.get("DeleteProviderBundle", case);
        let origin = Origin::new(move |_| {
            if is_first.swap(false, Ordering::Relaxed) {
                HttpMessage::response(504)
            } else {
                example_response(rejection)
            }
        });
        let client = Client::new(origin.transport(), version::V1_0_0).with_timeout(None);

        for verdict in [Verdict::OutcomeUnknown, Verdict::Final] {
            let error = client.delete_provider_bundle(id(BUNDLE)).await.expect_err("a rejection");
            assert!(error.problem().is_some(), "{error}");
            assert_eq!(error.verdict(), verdict, "{case}");
        }
        assert_eq!(origin.requests().len(), 3);
    }
}
