//! `serve` takes requests straight to a plain service. Neither callers nor handlers can tell that
//! from axum's router.

use super::serving::{Running, http_2, rest, soon};
use axum::Router;
use axum::body::Body;
use axum::extract::{ConnectInfo, MatchedPath, OriginalUri};
use axum::middleware::map_response;
use axum::response::Response;
use counterpart::server::{
    Call, Exchange, Failure, Handler, HandlerFuture, Operation, Options, Service, Surface,
};
use counterpart::{problems, request, responses};
use http::StatusCode;
use std::net::SocketAddr;

request! { pub struct Any: GET "/pets/{id}" {} }
request! { pub struct Remove: DELETE "/pets/{id}" {} }
request! { pub struct Mine: POST "/pets/mine" {} }
request! { pub struct Archive: POST "/toys/{id}:archive" {} }
request! { pub struct Toy: GET "/toys/{id}" {} }
request! { pub struct Beta: GET "/status?beta=true" {} }
request! { pub struct Status: GET "/status" {} }
request! { pub struct Layered: GET "/layered" {} }
request! { pub struct Probe: HEAD "/file" {} }
request! { pub struct Start: POST "/file" {} }
request! { pub struct Cached: GET "/file" {} }
responses! {
    pub enum Seen {
        200 Ok(String) = json("application/json") => value,
        202 Accepted,
        204 NoContent,
        304 NotModified,
    }
}
problems! {
    pub enum Never {}
}

static SURFACE: Surface = Surface {
    contract: "shortcut",
    version: "1.0.0",
    phases: &[],
    schemes: &[],
    responses: &[],
    service_errors: &[],
    operations: &[
        Operation { id: "any", ..Operation::of::<Any, Seen>() },
        Operation { id: "remove", ..Operation::of::<Remove, Seen>() },
        Operation { id: "mine", ..Operation::of::<Mine, Seen>() },
        Operation { id: "archive", ..Operation::of::<Archive, Seen>() },
        Operation { id: "toy", ..Operation::of::<Toy, Seen>() },
        Operation { id: "beta", ..Operation::of::<Beta, Seen>() },
        Operation { id: "status", ..Operation::of::<Status, Seen>() },
        Operation { id: "layered", ..Operation::of::<Layered, Seen>() },
        Operation { id: "probe", ..Operation::of::<Probe, Seen>() },
        Operation { id: "start", ..Operation::of::<Start, Seen>() },
        Operation { id: "cached", ..Operation::of::<Cached, Seen>() },
    ],
};

/// Responds with the extensions of the request.
struct Mirror;

impl Handler for Mirror {
    fn call<'a>(&'a self, exchange: Exchange<'a>) -> HandlerFuture<'a> {
        exchange.respond(|call: Call, _: Status| {
            let extensions = call.extensions();
            let route = extensions.get::<MatchedPath>().map_or("none", MatchedPath::as_str);
            let OriginalUri(target) = extensions.get().unwrap();
            let peer = extensions.get::<ConnectInfo<SocketAddr>>().unwrap().ip();
            let seen = format!("{} {route} {target} {peer} {}", call.operation(), extensions.len());
            let response = match call.operation() {
                "probe" | "start" => Seen::Accepted,
                "remove" => Seen::NoContent,
                "cached" => Seen::NotModified,
                _ => Seen::Ok(seen),
            };
            std::future::ready(Ok::<_, Failure<Never>>(response))
        })
    }
}

fn forbid(router: Router) -> Router {
    router.layer(map_response(async |_: Response| StatusCode::FORBIDDEN))
}

fn service() -> Service {
    let mut options = Options::default();
    options.target_limit = 30;
    Service::new(&SURFACE, Mirror)
        .with_options(options)
        .with_layers(|operation| operation.id == "layered", forbid)
}

/// The lines of a response without its date, in alphabetical order.
async fn response(server: &Running, request: &str) -> Vec<String> {
    let request =
        format!("{request} HTTP/1.1\r\nhost: a\r\nx-request-id: 1\r\nconnection: close\r\n\r\n");
    let response = rest(server.send(&request).await).await;
    let mut lines: Vec<_> =
        response.lines().filter(|line| !line.starts_with("date:")).map(str::to_owned).collect();
    lines.sort();
    lines
}

#[tokio::test]
async fn responses_are_those_through_the_router() {
    let plain = Running::new(service(), |_| ()).await;
    let routed = Running::new(Router::from(service()), |_| ()).await;
    let pets = [
        "/pets/7",
        "/pets/mine",
        "/pets/%6Dine",
        "/p%65ts/7",
        "/pets/",
        "/pets/7?a-target-that-is-too-long",
    ];
    let others = ["/toys/7", "/toys/7:archive", "/status", "/status?beta=true", "/layered", "/"];
    for target in pets.into_iter().chain(others) {
        for method in ["GET", "HEAD", "POST", "DELETE", "QUERY"] {
            let request = format!("{method} {target}");
            assert_eq!(
                response(&plain, &request).await,
                response(&routed, &request).await,
                "{request}"
            );
        }
    }
    let seen = plain.get("/pets/7?a").await;
    assert!(seen.contains("any /pets/{id} /pets/7?a 127.0.0.1 "), "{seen}");
}

/// The status and the header fields of a response, without its date.
async fn head_in_http_2(server: &Running, request: &str) -> (StatusCode, http::HeaderMap) {
    let (method, path) = request.split_once(' ').unwrap();
    let request = http::Request::builder()
        .method(method)
        .uri(format!("http://a{path}"))
        .header("x-request-id", "1");
    let mut client = http_2(server.address).await;
    let mut response =
        soon(client.send_request(request.body(Body::empty()).unwrap())).await.unwrap();
    response.headers_mut().remove("date");
    (response.status(), response.headers().clone())
}

#[tokio::test]
async fn lengths_in_http_2_are_those_through_the_router() {
    let plain = Running::new(service(), |_| ()).await;
    let routed = Running::new(Router::from(service()), |_| ()).await;
    for (request, status, has_length) in [
        ("GET /pets/7", 200, true),
        ("HEAD /pets/7", 200, true),
        ("POST /file", 202, true),
        ("HEAD /file", 202, false),
        ("DELETE /pets/7", 204, false),
        ("GET /file", 304, false),
    ] {
        let head = head_in_http_2(&plain, request).await;
        assert_eq!(head.0, status);
        assert_eq!(head.1.contains_key("content-length"), has_length, "{request}");
        assert_eq!(head, head_in_http_2(&routed, request).await, "{request}");
    }
}

#[tokio::test]
async fn a_head_operation_does_not_call_its_resource_empty() {
    let server = Running::new(service(), |_| ()).await;
    assert_eq!(
        response(&server, "HEAD /file").await,
        ["", "HTTP/1.1 202 Accepted", "connection: close", "x-request-id: 1"]
    );
}

#[tokio::test]
async fn metrics_name_the_operation() {
    let server = Running::with(service(), counterpart::server::Serve::with_metrics).await;
    server.get("/pets/7").await;
    let metrics = server.get("/metrics").await;
    assert!(
        metrics.contains(r#"requests_total{operation="any",status="200",code="none"} 1"#),
        "{metrics}"
    );
}

#[tokio::test]
async fn layers_of_a_router_are_not_skipped() {
    let server = Running::new(forbid(service().into()), |_| ()).await;
    assert!(server.get("/pets/7").await.starts_with("HTTP/1.1 403 "));
}
