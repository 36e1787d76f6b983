//! The number of allocations of a request cannot grow unnoticed.
#![allow(clippy::unwrap_used, clippy::panic, reason = "a test that cannot go on fails")]

use std::pin::pin;
use std::task::{Context, Poll, Waker};

use axum::body::Body;
use axum::http;
use counterpart::server::{Options, Service};
use counterpart_cost::generated;
use counterpart_cost::requests::{BASE_PATH, Request};

/// The allocations for the small request, including the strings and collections of its decoded
/// body.
const MOST: u64 = 27;

/// The service as in a release build.
fn service() -> Service {
    let mut options = Options::default();
    options.checks_responses = false;
    generated::service().with_options(options)
}

/// Counts from the call until the response is ready. Without axum's router, socket and runtime, the
/// features that other packages enable in those have no influence.
fn allocations(service: &Service, request: http::Request<Body>) -> u64 {
    let counts = allocation_counter::measure(|| {
        let response = pin!(service.handle(request)).poll(&mut Context::from_waker(Waker::noop()));
        let Poll::Ready(Ok(response)) = response else {
            panic!("the service waits for a body that is complete")
        };
        assert_eq!(response.status(), 200);
    });
    counts.count_total
}

#[test]
fn a_small_request_has_few_allocations() {
    let service = service();
    let count = || allocations(&service, Request::small().to_http().unwrap());
    // The first request compiles patterns.
    count();
    let count = count();
    assert!(count <= MOST, "the request has {count} allocations instead of {MOST}");

    let request = Request::small().below(BASE_PATH).to_http().unwrap();
    assert_eq!(allocations(&service.with_base_paths([BASE_PATH]), request), count);
}
