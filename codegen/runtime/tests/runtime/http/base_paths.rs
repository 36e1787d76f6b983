//! A service below base paths has the same operations alone, in a router, and under `serve`.

use super::serving::Running;
use axum::Router;
use axum::body::{Body, to_bytes};
use counterpart::client::Transport;
use counterpart::server::{
    Call, Exchange, Failure, Handler, HandlerFuture, Operation, Service, Surface,
};
use counterpart::{problems, request, responses};
use std::future::{Ready, ready};

request! { pub struct Root: GET "/" {} }
request! { pub struct Versions: GET "/v1/versions" {} }
request! { pub struct Health: GET "/healthz" {} }
request! {
    pub struct Pet: GET "/pets/{id}" {
        pub id: String = path("id") => required string,
    }
}
request! {
    pub struct File: GET "/files/{name}" {
        pub name: String = path("name").segments("**").reserved() => required string,
    }
}
responses! {
    pub enum Seen {
        200 Ok(String) = json("application/json") => value,
    }
}
problems! {
    pub enum Never {}
}

static SURFACE: Surface = Surface {
    contract: "base-paths",
    version: "1.0.0",
    phases: &[],
    schemes: &[],
    responses: &[],
    service_errors: &[],
    operations: &[
        Operation { id: "root", ..Operation::of::<Root, Seen>() },
        Operation { id: "versions", ..Operation::of::<Versions, Seen>() },
        Operation { id: "health", ..Operation::of::<Health, Seen>() },
        Operation { id: "pet", ..Operation::of::<Pet, Seen>() },
        Operation { id: "file", ..Operation::of::<File, Seen>() },
    ],
};

/// Responds with the operation and its parameter.
struct Mirror;

fn seen(call: &Call, value: &str) -> Ready<Result<Seen, Failure<Never>>> {
    ready(Ok(Seen::Ok(format!("{} {value}", call.operation()).trim().to_owned())))
}

impl Handler for Mirror {
    fn call<'a>(&'a self, exchange: Exchange<'a>) -> HandlerFuture<'a> {
        match exchange.operation() {
            "pet" => exchange.respond(|call: Call, pet: Pet| seen(&call, &pet.id)),
            "file" => exchange.respond(|call: Call, file: File| seen(&call, &file.name)),
            _ => exchange.respond(|call: Call, _: Root| seen(&call, "")),
        }
    }
}

fn service(base_paths: &[&str]) -> Service {
    Service::new(&SURFACE, Mirror).with_base_paths(base_paths)
}

/// Each case has what the handler has seen, or `None` for a 404.
async fn check(base_paths: &[&str], cases: &[(&str, Option<&str>)]) {
    let service = service(base_paths);
    let layered = service.clone().with_layers(|_| true, |router| router);
    let plain = Running::new(service.clone(), |_| ()).await;
    let routed = Running::new(Router::from(service.clone()), |_| ()).await;
    for (path, expected) in cases {
        let text = format!("\"{}\"", expected.unwrap_or("Not Found"));
        for service in [&service, &layered] {
            let request = http::Request::get(*path).body(Body::empty()).unwrap();
            let operation = service.operation_for(request.method(), request.uri());
            assert_eq!(operation.is_some(), expected.is_some(), "{path}");

            let Ok(response) = service.handle(request).await;
            let body = to_bytes(response.into_body(), usize::MAX).await.unwrap();
            assert!(String::from_utf8_lossy(&body).contains(&text), "{path}: {body:?}");
        }
        for server in [&plain, &routed] {
            let response = server.get(path).await;
            assert!(response.contains(&text), "{path}: {response}");
        }
    }
}

#[tokio::test]
async fn operations_are_only_below_a_base_path() {
    let cases = [
        ("/api/v1/pets/7", Some("pet 7")),
        ("/api/v1/pets/a%20b", Some("pet a b")),
        ("/api/v1/files/a/b", Some("file a/b")),
        ("/api/v1/", Some("root")),
        ("/api/v1", Some("root")),
        ("/%7Bx%7D/caf%C3%A9/pets/7", Some("pet 7")),
        ("/api/v1pets/7", None),
        ("/api/v10/pets/7", None),
        ("/pets/7", None),
        ("/", None),
    ];
    check(&["api/v1/", "/api/v1", "/{x}/café"], &cases).await;
    check(&[], &[("/pets/7", Some("pet 7"))]).await;
}

#[tokio::test]
async fn the_longest_base_path_with_an_operation_applies() {
    let cases = [
        ("/pets/7", Some("pet 7")),
        ("/v1/pets/7", Some("pet 7")),
        ("/v1/versions", Some("versions")),
        ("/v1/v1/versions", Some("versions")),
        ("/files/pets/7", Some("pet 7")),
        ("/files/a", Some("file a")),
        ("/v1/toys", None),
    ];
    check(&["", "/v1", "/files"], &cases).await;
}

#[tokio::test]
async fn an_operation_replaces_only_a_health_page_with_its_whole_path() {
    for (path, body) in [("/healthz", "ok"), ("/v1/healthz", "\"health\"")] {
        let server = Running::with(service(&["/v1"]), |server| server.with_health(path)).await;
        assert!(server.get(path).await.ends_with(body), "{path}");
    }
}

#[tokio::test]
async fn as_a_transport_a_service_adds_a_base_path_where_one_is_missing() {
    for (base_paths, line, expected) in [
        (&["/api/v1"][..], "GET /pets/a%20b?c=d", "\"pet a b\""),
        (&["/api/v1"], "GET /", "\"root\""),
        (&["/api/v1"], "GET http://localhost/pets/7", "\"pet 7\""),
        (&["/api/v1"], "GET /api/v1/pets/7", "\"pet 7\""),
        (&["/api/v1"], "PUT /pets/7", "\"Method Not Allowed\""),
        (&["/api/v1"], "PUT /api/v1/pets/7", "\"Method Not Allowed\""),
        (&["/api/v1"], "GET /toys", "\"Not Found\""),
        (&["/v1"], "GET /v1/versions", "\"versions\""),
        (&["/v1", "/v1/files"], "GET /files/pets/7", "\"file pets/7\""),
        (&["/files"], "GET /files/pets/7", "\"pet 7\""),
    ] {
        let (method, target) = line.split_once(' ').unwrap();
        let request = http::Request::builder().method(method).uri(target);
        let request = request.body(counterpart::Body::empty()).unwrap();
        let response = service(base_paths).send(request).await.unwrap();
        let body = response.into_body().bytes(1_000).await.unwrap();
        assert!(String::from_utf8_lossy(&body).contains(expected), "{line}: {body:?}");
    }
}
