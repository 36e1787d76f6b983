//! No request reaches a handler past the layers of its route, or past a required scope.

use super::harness::run;
use super::ping::{PingError, PingRequest, PingResponse};
use axum::Router;
use axum::body::Body;
use axum::extract::{MatchedPath, Request};
use axum::middleware::{Next, from_fn, map_request};
use axum::response::Response;
use counterpart::request;
use counterpart::server::{
    ApiKeyPlace, AuthenticationFuture, Call, Caller, Exchange, Failure, Handler, HandlerFuture,
    Operation, Phase, PresentedCredentials, Scheme, SchemeKind, Service, Surface,
};
use fastrand::Rng;
use http::StatusCode;
use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};
use tower_service::Service as _;

request! { pub struct Any: GET "/pets/{id}" {} }
request! { pub struct Mine: GET "/pets/mine" {} }
request! { pub struct Search: POST "/pets/search" {} }
request! { pub struct Archive: POST "/pets/{id}:archive" {} }
request! { pub struct Long: GET "/{a}/{b}/{c}/{d}/{e}/{f}/{g}/{h}/{i}/{j}/{k}/{l}/{m}/{n}/{o}/{p}/{q}/{r}/{s}/{t}/{u}/{v}/{w}/{x}/{y}/{z}" {} }

const PING: Operation = Operation { id: "ping", ..Operation::of::<PingRequest, PingResponse>() };

static SURFACE: Surface = Surface {
    contract: "guards",
    version: "1.0.0",
    phases: &[Phase::Unauthenticated],
    schemes: &[
        Scheme { name: "a", kind: SchemeKind::ApiKey(ApiKeyPlace::Query, "a") },
        Scheme { name: "b", kind: SchemeKind::ApiKey(ApiKeyPlace::Query, "b") },
        Scheme { name: "c", kind: SchemeKind::ApiKey(ApiKeyPlace::Query, "c") },
    ],
    responses: &[],
    service_errors: &[],
    operations: &[
        PING,
        Operation { id: "any", ..Operation::of::<Any, PingResponse>() },
        Operation { id: "mine", ..Operation::of::<Mine, PingResponse>() },
        Operation { id: "search", ..Operation::of::<Search, PingResponse>() },
        Operation { id: "archive", ..Operation::of::<Archive, PingResponse>() },
        Operation { id: "long", ..Operation::of::<Long, PingResponse>() },
    ],
};

/// Accepts every request, and records the scopes that were required.
#[derive(Clone, Default)]
struct Open(Arc<Mutex<Vec<&'static str>>>);

async fn pong(_: Call, _: PingRequest) -> Result<PingResponse, Failure<PingError>> {
    Ok(PingResponse::NoContent)
}

impl Handler for Open {
    fn call<'a>(&'a self, exchange: Exchange<'a>) -> HandlerFuture<'a> {
        exchange.respond(pong)
    }

    fn authenticate<'a>(
        &'a self,
        credentials: PresentedCredentials<'a>,
    ) -> AuthenticationFuture<'a> {
        self.0.lock().unwrap().extend(credentials.requirement().scopes);
        let caller = Caller::new("user", "ada").with_scopes(self.0.lock().unwrap().clone());
        Box::pin(async { Ok(caller) })
    }
}

fn service() -> Service {
    Service::new(&SURFACE, Open::default())
}

async fn send(router: &Router, method: &str, path: &str) -> Response {
    router
        .clone()
        .call(Request::builder().method(method).uri(path).body(Body::empty()).unwrap())
        .await
        .unwrap()
}

fn operation(response: &Response) -> Option<&'static str> {
    response.extensions().get::<&Operation>().map(|operation| operation.id)
}

/// A router whose responses contain the route that its `route_layer` has seen.
fn watched() -> Router {
    Router::from(service()).route_layer(from_fn(
        async |route: MatchedPath, request: Request, next: Next| {
            let mut response = next.run(request).await;
            response.extensions_mut().insert(route);
            response
        },
    ))
}

fn respell(path: &str, random: &mut Rng) -> String {
    let rest = path.bytes().skip(1).map(|byte| match random.u8(..20) {
        0 => format!("%{byte:02x}"),
        1 => format!("%{byte:02X}"),
        2 => format!(
            "{}{}",
            char::from(byte),
            random.choice(["/", "/.", "/../", ";", "%", "%25", "?"]).unwrap()
        ),
        _ => char::from(byte).to_string(),
    });
    format!("/{}", rest.collect::<String>())
}

#[test]
fn only_parameters_may_be_encoded() {
    run(async {
        for (path, expected) in [
            ("/ping", Some("ping")),
            ("/%70ing", None),
            ("/pets/%6Dine", None),
            ("/pets/%37", Some("any")),
            ("/pets/search", Some("any")),
            (&"/x".repeat(26), Some("long")),
        ] {
            let response = send(&watched(), "GET", path).await;
            assert_eq!(operation(&response), expected, "{path}");
            assert_eq!(response.status(), expected.map_or(404, |_| 204), "{path}");
        }
    });
}

#[test]
fn however_a_path_is_spelled_it_passes_the_layers_of_its_route() {
    let other = || Router::new().route("/pets/search", axum::routing::put(async || ""));
    let routers = [
        ("", watched()),
        ("", watched().merge(other())),
        ("", other().merge(watched())),
        ("/api", Router::new().nest("/api", watched())),
    ];
    let long = "/x".repeat(26);
    let paths = ["/ping", "/pets/7", "/pets/mine", "/pets/search", "/pets/7:archive", &long];
    let mut random = Rng::with_seed(1);
    let mut reached = BTreeSet::new();
    run(async {
        for _ in 0..10_000 {
            let (prefix, router) = random.choice(&routers).unwrap();
            let method = random.choice(["GET", "HEAD", "POST", "PUT", "PURGE"]).unwrap();
            let path = format!("{prefix}{}", respell(random.choice(paths).unwrap(), &mut random));
            let response = send(router, method, &path).await;
            let Some(operation) = operation(&response) else { continue };
            let route = response.extensions().get::<MatchedPath>();
            assert!(route.is_some(), "{method} {path} has bypassed the layer");
            if ["ping", "mine", "search"].contains(&operation) {
                assert!(
                    route.unwrap().as_str().ends_with(operation),
                    "{method} {path} took {route:?}"
                );
            }
            reached.insert(operation);
        }
    });
    assert_eq!(reached.len(), SURFACE.operations.len());
}

#[test]
fn a_rewritten_path_passes_the_layers_of_its_new_operation() {
    let rewrite = map_request(async |mut request: Request| {
        *request.uri_mut() = http::Uri::from_static("/pets/mine");
        request
    });
    let forbid = from_fn(async |_: Request, _: Next| StatusCode::FORBIDDEN);
    let service = service()
        .with_layers(|operation| operation.id == "ping", |router| router.layer(rewrite.clone()))
        .with_layers(|operation| operation.id == "mine", |router| router.layer(forbid.clone()));
    run(async { assert_eq!(send(&service.into(), "GET", "/ping").await.status(), 403) });
}

/// The sorted scopes that the authenticator sees for one alternative of `security`.
async fn seen_scopes(schemes: &'static [(usize, &'static [&'static str])]) -> Vec<&'static str> {
    let operations = vec![Operation { security: vec![schemes].leak(), ..PING }].leak();
    let handler = Open::default();
    let service =
        Service::new(Box::leak(Box::new(Surface { operations, ..SURFACE })), handler.clone());
    assert_eq!(send(&service.into(), "GET", "/ping?a=1&b=1&c=1").await.status(), 204);
    let mut seen = handler.0.lock().unwrap().clone();
    seen.sort_unstable();
    seen
}

#[test]
fn the_authenticator_sees_the_scopes_of_all_schemes() {
    const SCOPES: [&[&str]; 4] = [&[], &["admin"], &["read"], &["write", "read"]];
    let mut random = Rng::with_seed(2);
    run(async {
        assert_eq!(seen_scopes(&[(0, &[]), (1, &["admin"])]).await, ["admin"]);
        for _ in 0..200 {
            let schemes =
                (0..random.usize(1..=3)).map(|index| (index, random.choice(SCOPES).unwrap()));
            let schemes = &*schemes.collect::<Vec<_>>().leak();
            let required: BTreeSet<&str> =
                schemes.iter().flat_map(|(_, scopes)| *scopes).copied().collect();
            assert_eq!(seen_scopes(schemes).await, Vec::from_iter(required), "{schemes:?}");
        }
    });
}
