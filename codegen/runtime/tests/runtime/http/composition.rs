//! Several services in one router, and layers around some operations.

use super::harness::{logged, run};
use super::shop::Shop;
use super::wire::exchange;
use axum::Router;
use axum::middleware::{Next, from_fn, map_response};
use counterpart::server::{REQUEST_ID, log_response};
use http::{HeaderValue, Request, Response, StatusCode};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use tower_service::Service as _;

async fn status(router: &Router, method: &str, path: &str) -> u16 {
    let request =
        Request::builder().method(method).uri(path).body(axum::body::Body::empty()).unwrap();
    router.clone().call(request).await.unwrap().status().as_u16()
}

/// A service of a contract with a single operation.
fn ping() -> counterpart::server::Service {
    super::ping::Router.into_service()
}

#[test]
fn merged_services() {
    run(async {
        for router in [
            Router::new().merge(Shop::default().service()).merge(ping()),
            Router::from(ping()).merge(Shop::default().service()),
        ] {
            let router = router.route("/health", axum::routing::get(async || "ok"));
            for (method, path, expected) in [
                ("GET", "/ping", 204),
                ("HEAD", "/ping", 204),
                ("PUT", "/ping", 405),
                ("DELETE", "/v1/pets/1", 204),
                ("GET", "/v1/odd/207...a", 207),
                ("PUT", "/v1/pets/1", 405),
                // the other service has the path with another method
                ("POST", "/v1/pets/1", 204),
                ("GET", "/health", 200),
                ("GET", "/nowhere", 404),
            ] {
                assert_eq!(status(&router, method, path).await, expected, "{method} {path}");
            }
        }
    });
}

/// Adds a value to the header `x-layers`.
fn marked(router: Router, name: &'static str) -> Router {
    router.layer(map_response(move |mut response: Response<axum::body::Body>| async move {
        response.headers_mut().append("x-layers", HeaderValue::from_static(name));
        response
    }))
}

#[tokio::test]
async fn a_selector_that_matches_nothing_logs_its_location() {
    for (tag, warnings) in [("pets", 0), ("Pets", 2)] {
        let log = logged(async {
            let service = Shop::default().service().without(tag);
            service.with_layers(|operation| operation.service == tag, |router| router)
        })
        .await;
        let lines = log.lines().filter(|line| line.contains("WARN") && line.contains(file!()));
        assert_eq!(lines.count(), warnings, "{log}");
    }
}

#[test]
fn layers_of_operations() {
    let service = Shop::default().service();
    let service = service
        .with_layers(|operation| operation.service == "pets", |router| marked(router, "pets"));
    let service = service
        .with_layers(|operation| operation.id == "DeletePet", |router| marked(router, "delete"));
    // options that are set later apply too
    let service = service.without("more");
    run(async {
        for (request, expected) in [
            ("DELETE /v1/pets/1", "204 delete pets"),
            ("GET /v1/pets", "401 pets"),
            ("POST /v1/fail/not", "501"),
            ("GET /nowhere", "404"),
        ] {
            let response = exchange(&service, request).await;
            let layers = response.lines().filter_map(|line| line.strip_prefix("x-layers: "));
            let seen: Vec<_> = response.lines().take(1).chain(layers).collect();
            assert_eq!(seen.join(" "), expected, "{request}");
        }
    });
}

#[tokio::test]
async fn layers_of_operations_are_built_once() {
    let built = Arc::new(AtomicUsize::new(0));
    let count = built.clone();
    let layer = tower_layer::layer_fn(move |route: axum::routing::Route| {
        count.fetch_add(1, Ordering::Relaxed);
        route
    });
    let router = Router::from(ping().with_layers(|_| true, |router| router.layer(layer.clone())));
    let before = built.load(Ordering::Relaxed);
    assert_eq!(status(&router, "GET", "/ping").await, 204);
    assert_eq!(built.load(Ordering::Relaxed), before);
    assert_ne!(before, 0);
}

#[tokio::test]
async fn the_response_of_a_layer_has_the_id_and_the_operation_of_its_request() {
    let limit = from_fn(async |_: axum::extract::Request, _: Next| StatusCode::TOO_MANY_REQUESTS);
    // It replaces the response of the operation, and tells the id that this had.
    let replace = from_fn(async |request: axum::extract::Request, next: Next| {
        let id = next.run(request).await.headers()[REQUEST_ID].clone();
        (StatusCode::TOO_MANY_REQUESTS, [("x-inner-id", id)])
    });
    let limited = ping().with_layers(|_| true, |router| router.layer(limit.clone()));
    let replaced = ping().with_layers(|_| true, |router| router.layer(replace.clone()));

    let respond = async |service: &counterpart::server::Service, id: &str| {
        let request = Request::get("/ping").header(REQUEST_ID, id);
        let Ok(response) = service.handle(request.body(axum::body::Body::empty()).unwrap()).await;
        let logged = log_response(&http::Method::GET, &response, std::time::Duration::ZERO);
        assert_eq!((logged.operation, logged.status), (service.surface().operations[0].id, 429));
        response.into_parts().0.headers
    };
    assert_eq!(respond(&limited, "mine").await[REQUEST_ID], "mine");
    assert_eq!(respond(&limited, "not valid").await[REQUEST_ID].len(), 32);
    let headers = respond(&replaced, "not valid").await;
    assert_eq!(headers[REQUEST_ID], headers["x-inner-id"]);
}
