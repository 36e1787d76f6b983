//! HTTP health endpoints, the shutdown delay and the limit on open files.

use std::net::SocketAddr;

use axum::Router;
use axum::routing::{get, post};
use counterpart_grpc::serving::Lifecycle;
use counterpart_grpc::{RestBindings, rest_bindings};
use tokio::net::TcpListener;
use tonic::service::{InterceptorLayer, Routes};
use tonic_health::ServingStatus;
use tonic_health::server::health_reporter;
use tower_http::cors::CorsLayer;

use crate::generated::services::grpc::{self, Status};
use crate::generated::services::{FILE_DESCRIPTOR_SET, shop};
use crate::http1::{CLOSE, Caller};
use crate::shop::{Shop, connect, item};

const WILDCARD: RestBindings = rest_bindings! {
    FILE_DESCRIPTOR_SET;
    "GET" "/{name}" => "/shop.v1.Shop/Get",
    "POST" "/healthz" => "/shop.v1.Shop/Get",
};
const EXACT: RestBindings = rest_bindings! {
    FILE_DESCRIPTOR_SET; "GET" "/healthz" => "/shop.v1.Shop/Get",
};

/// Starts a plain server, or with `bindings`, a REST server.
async fn serve(routes: Routes, bindings: &[RestBindings]) -> (SocketAddr, Lifecycle) {
    let routes = routes.add_service(shop::service(Shop::default()));
    let lifecycle = Lifecycle::new(&routes).await;
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    let incoming = grpc::incoming(listener);

    if let [first, others @ ..] = bindings {
        let builder = lifecycle.attach(grpc::rest::server(*first));
        let builder = others.iter().copied().fold(builder, grpc::rest::Builder::with_bindings);
        tokio::spawn(builder.add_routes(routes).serve_with_incoming(incoming));
    } else {
        let server = lifecycle.attach(grpc::server()).add_routes(routes);
        tokio::spawn(server.serve_with_incoming(incoming));
    }
    (address, lifecycle)
}

async fn request(caller: &mut Caller, path: &str) -> String {
    caller.send(&format!("GET {path} HTTP/1.1\r\nhost: shop\r\n\r\n")).await;
    caller.response().await
}

/// Returns the status and the body, as in `200 ok`.
async fn probe(address: SocketAddr, path: &str) -> String {
    let response = request(&mut Caller::connect(address).await, path).await;
    format!("{} {}", &response[9..12], response.split_once("\r\n\r\n").unwrap().1)
}

#[tokio::test]
async fn readiness_follows_the_grpc_health_status() {
    for bindings in [&[][..], &[WILDCARD]] {
        let (mut health, service) = health_reporter();
        let (address, _) = serve(Routes::new(service), bindings).await;
        assert_eq!(probe(address, "/readyz?from=proxy").await, "200 ok");

        for (status, expected) in [
            (Some(ServingStatus::NotServing), "503 not serving"),
            (Some(ServingStatus::Unknown), "503 not serving"),
            (Some(ServingStatus::Serving), "200 ok"),
            (None, "503 not serving"),
        ] {
            match status {
                Some(status) => health.set_service_status("", status).await,
                None => health.clear_service_status("").await,
            }
            assert_eq!(probe(address, "/readyz").await, expected, "{status:?}");
            assert_eq!(probe(address, "/healthz").await, "200 ok");
        }

        let (address, _) = serve(Routes::default(), bindings).await;
        assert_eq!(probe(address, "/readyz").await, "503 not serving", "no health service");
    }
}

#[tokio::test]
async fn only_an_exact_get_route_replaces_an_endpoint() {
    let own = async || "own";
    for (router, expected) in [
        (Router::new().route("/healthz", get(own)), "200 own"),
        (Router::new().nest("/healthz", Router::new().route("/", get(own))), "200 own"),
        (Router::new().route("/healthz", post(own)), "200 ok"),
        (Router::new().route("/{page}", get(own)), "200 ok"),
        (Router::new().route("/{*path}", get(own)), "200 ok"),
        (Router::new().fallback(own), "200 ok"),
    ] {
        for bindings in [&[][..], &[WILDCARD]] {
            let (address, _) = serve(router.clone().into(), bindings).await;
            assert_eq!(probe(address, "/healthz").await, expected, "{router:?}");
        }
    }

    let (address, _) = serve(Routes::new(health_reporter().1), &[WILDCARD, EXACT]).await;
    assert!(probe(address, "/healthz").await.starts_with(r#"200 {"name":"""#));
    assert!(probe(address, "/tea").await.starts_with(r#"200 {"name":"tea""#));
    assert_eq!(probe(address, "/readyz").await, "200 ok");
}

#[tokio::test]
async fn probes_pass_through_earlier_layers_but_not_later_ones() {
    let routes = Routes::new(health_reporter().1);
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    let refuse = InterceptorLayer::new(|_| Err(Status::unauthenticated("")));
    let builder = grpc::rest::server(WILDCARD).front_layer(CorsLayer::permissive());
    let builder = Lifecycle::new(&routes).await.attach(builder).layer(refuse);
    tokio::spawn(builder.add_routes(routes).serve_with_incoming(grpc::incoming(listener)));

    assert!(probe(address, "/tea").await.starts_with("401"));
    let response = request(&mut Caller::connect(address).await, "/readyz").await;
    assert!(response.ends_with("\r\nok") && response.contains("allow-origin"), "{response}");
}

#[tokio::test]
async fn a_form_cannot_call_a_method() {
    let (address, _) = serve(Routes::default(), &[]).await;
    let mut caller = Caller::connect(address).await;
    let response = caller.post("/shop.v1.Shop/Get", "text/plain", "\0\0\0\0\0").await;
    assert!(response.contains("grpc-status: 12"), "{response}");
}

#[tokio::test]
async fn during_the_shutdown_delay_http_1_responses_close_their_connection() {
    let own = Router::new().route("/tea", get(async || "own"));
    let routes = Routes::from(own).add_service(health_reporter().1);
    for bindings in [&[][..], &[WILDCARD]] {
        let (address, lifecycle) = serve(routes.clone(), bindings).await;
        let mut caller = Caller::connect(address).await;
        assert!(!request(&mut caller, "/tea").await.contains(CLOSE));

        lifecycle.begin_shutdown();
        let response = request(&mut caller, "/tea").await;
        assert!(response.starts_with("HTTP/1.1 200") && response.contains(CLOSE), "{response}");
        assert_eq!(probe(address, "/readyz").await, "503 shutting down");
        assert_eq!(probe(address, "/healthz").await, "200 ok");
        connect(address).await.get(item("tea", 1)).await.unwrap();
    }
}

#[test]
#[deny(ambiguous_glob_imports)]
fn a_glob_import_of_grpc_does_not_hide_a_package_named_serving() {
    mod tensorflow {
        pub(super) mod serving {
            pub(crate) const MODEL: &str = "resnet";
        }
    }
    use grpc::*;
    use tensorflow::*;

    assert_eq!(Request::new(serving::MODEL).into_inner(), "resnet");
}

#[cfg(target_os = "linux")]
#[tokio::test]
async fn the_soft_limit_on_open_files_is_raised() {
    use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};

    // A much lower limit would disturb the other tests in this process.
    let maximum = getrlimit(Resource::Nofile).maximum;
    let expected = maximum.unwrap_or(u64::MAX).min(1 << 20);
    setrlimit(Resource::Nofile, Rlimit { current: Some(expected - 1), maximum }).unwrap();

    tokio::spawn(async { Lifecycle::new(&Routes::default()).await }).await.unwrap();
    assert_eq!(getrlimit(Resource::Nofile), Rlimit { current: Some(expected), maximum });
}
