//! However a service is mounted in an axum router, no spelling of a path skips a route's guard.

use super::harness::run;
use super::ping::{PingError, PingRequest, PingResponse};
use axum::Router;
use axum::body::Body;
use axum::extract::Request;
use axum::middleware::{Next, from_fn};
use axum::response::Response;
use axum::routing::{any_service, get, get_service};
use counterpart::request;
use counterpart::server::{
    Call, Exchange, Failure, Handler, HandlerFuture, Operation, Service, Surface,
};
use http::StatusCode;
use std::convert::Infallible;

request! { pub struct User: GET "/users/{id}" {} }
request! { pub struct Export: GET "/users/export" {} }
request! { pub struct Cafe: GET "/users/café" {} }
request! { pub struct Branch: GET "/users/café-{number}" {} }
request! { pub struct Dish: GET "/menü/{name}" {} }
request! { pub struct DeleteDish: DELETE "/admin/menü/{name}" {} }
request! { pub struct AdminUser: GET "/admin/users/{id}" {} }

static SURFACE: Surface = Surface {
    contract: "mounting",
    version: "1.0.0",
    phases: &[],
    schemes: &[],
    responses: &[],
    service_errors: &[],
    operations: &[
        Operation { id: "user", ..Operation::of::<User, PingResponse>() },
        Operation { id: "export", ..Operation::of::<Export, PingResponse>() },
        Operation { id: "cafe", ..Operation::of::<Cafe, PingResponse>() },
        Operation { id: "branch", ..Operation::of::<Branch, PingResponse>() },
        Operation { id: "dish", ..Operation::of::<Dish, PingResponse>() },
        Operation { id: "delete_dish", ..Operation::of::<DeleteDish, PingResponse>() },
        Operation { id: "admin_user", ..Operation::of::<AdminUser, PingResponse>() },
    ],
};

struct Pong;

async fn pong(_: Call, _: PingRequest) -> Result<PingResponse, Failure<PingError>> {
    Ok(PingResponse::NoContent)
}

impl Handler for Pong {
    fn call<'a>(&'a self, exchange: Exchange<'a>) -> HandlerFuture<'a> {
        exchange.respond(pong)
    }
}

fn service() -> Service {
    Service::new(&SURFACE, Pong)
}

/// A service whose requests pass through the internal router of `with_layers`.
fn layered() -> Service {
    service().with_layers(|_| true, |router| router)
}

fn guarded(router: Router) -> Router {
    router.route_layer(from_fn(async |_: Request, _: Next| StatusCode::FORBIDDEN))
}

/// Checks the operation that each path runs, or its status if it runs none.
fn check<S>(name: &str, mut app: S, prefix: &str, cases: &[(&str, &str)])
where
    S: tower_service::Service<Request, Response = Response, Error = Infallible>,
{
    run(async {
        for (path, expected) in cases {
            let request = Request::get(format!("{prefix}{path}")).body(Body::empty()).unwrap();
            let Ok(response) = app.call(request).await;
            let status = response.status();
            let operation = response.extensions().get::<&Operation>();
            let outcome = operation.map_or(status.as_str(), |operation| operation.id);
            assert_eq!(outcome, *expected, "{name}: {prefix}{path}");
        }
    });
}

/// Routers that serve `/users/{id}` through a handwritten parameter, each with a name and a prefix.
fn parameter_mounts() -> Vec<(&'static str, &'static str, Router)> {
    let route = |target| Router::new().route("/users/{id}", target);
    let based = get_service(service().with_base_paths(["/v1", ""]));
    let forward = async |request: Request| service().handle(request).await;
    vec![
        ("get_service", "", route(get_service(service()))),
        ("with_layers", "", route(get_service(layered()))),
        ("handler", "", route(get(forward))),
        ("converted", "", route(get_service(Router::from(service())))),
        ("route_service", "", Router::new().route_service("/users/{id}", service())),
        ("nest", "/acme", Router::new().nest("/{tenant}", route(get_service(service())))),
        ("nested router", "/v1", Router::new().nest_service("/v1", route(get_service(service())))),
        ("base path", "/v1", Router::new().route("/v1/users/{id}", based)),
    ]
}

/// Routers that pass a whole subtree to the service.
fn subtree_mounts() -> Vec<(&'static str, &'static str, Router)> {
    let based = service().with_base_paths(["/v1"]);
    vec![
        ("wildcard", "", Router::new().route("/{*rest}", any_service(service()))),
        ("short wildcard", "", Router::new().route("/users/{*rest}", any_service(service()))),
        ("nest_service", "/v1", Router::new().nest_service("/v1", service())),
        ("fallback_service", "", Router::new().fallback_service(service())),
        ("fallback with base path", "/v1", Router::new().fallback_service(based)),
    ]
}

#[test]
fn an_encoded_literal_does_not_skip_the_guard_of_a_sibling_route() {
    let cases = [
        ("/users/export", "403"),
        ("/users/%65xport", "404"),
        ("/%75sers/export", "404"),
        ("/users/7", "user"),
        ("/users/%37", "user"),
        ("/users/a%2Fb%C3%A9", "user"),
    ];
    for (name, prefix, router) in parameter_mounts().into_iter().chain(subtree_mounts()) {
        for sibling in [get_service(service()), get(async || "not migrated")] {
            let sibling = Router::new().route(&format!("{prefix}/users/export"), sibling);
            check(name, guarded(sibling).merge(router.clone()), prefix, &cases);
        }
    }
}

#[test]
fn a_doubled_slash_after_a_prefix_does_not_skip_a_guard() {
    let converted = ("merge", "", Router::from(service()));
    let mounts = parameter_mounts().into_iter().chain(subtree_mounts()).chain([converted]);
    for (name, inner_prefix, router) in mounts {
        for prefix in ["/api", "/api/"] {
            let nested = Router::new().nest(prefix, router.clone());
            for app in [nested, Router::new().nest_service(prefix, router.clone())] {
                let name = format!("{name} under {prefix}");
                let path = format!("/api{inner_prefix}/users/7");
                check(&name, app.clone(), "", &[(&path, "user")]);

                for (slash, _) in path.match_indices('/') {
                    let (before, after) = path.split_at(slash);
                    let doubled = format!("{before}/{after}");
                    let tripled = format!("{before}//{after}");
                    check(&name, app.clone(), "", &[(&doubled, "404"), (&tripled, "404")]);
                }
            }
        }
    }

    let export = guarded(Router::new().route("/users/export", get_service(service())));
    let app = Router::new().nest("/api", export.fallback_service(service()));
    check("fallback", app, "/api", &[("/users/export", "403"), ("//users/export", "404")]);
}

#[test]
fn a_prefix_may_contain_a_doubled_slash() {
    let app = Router::new().nest_service("/api//v1", service());
    check("nest_service", app, "/api//v1", &[("/users/7?a=//", "user"), ("//users/7", "404")]);
}

#[test]
fn a_sibling_that_is_not_generated_keeps_its_guard() {
    let sibling = Router::new().route("/users/import", get(async || "not migrated"));
    let app = guarded(sibling).route("/users/{id}", get_service(service()));
    check("get_service", app, "", &[("/users/import", "403"), ("/users/%69mport", "user")]);
}

#[test]
fn a_handwritten_parameter_does_not_reach_a_non_ascii_literal() {
    let cases = [
        ("/users/caf%C3%A9", "404"),
        ("/users/caf%c3%a9", "404"),
        ("/users/café", "404"),
        ("/users/caf%c3%a9-1", "404"),
    ];
    for (name, prefix, router) in parameter_mounts() {
        check(name, router, prefix, &cases);
    }

    let nested = Router::new().nest_service("/{section}", service().match_original_uri());
    check("parameter in a prefix", nested, "", &[("/men%c3%bc/a", "404"), ("/users/7", "user")]);
}

#[test]
fn other_mounts_reach_a_non_ascii_literal_in_both_hex_cases() {
    let cases = [("/users/caf%C3%A9", "cafe"), ("/users/caf%c3%a9", "cafe")];
    for (name, prefix, router) in subtree_mounts() {
        check(name, router, prefix, &cases);
    }
    check("merge", Router::new().merge(service()), "", &cases);
    check("nest", Router::new().nest("/{tenant}", service().into()), "/acme", &cases);

    let literal = Router::new().route("/men%C3%BC/{name}", get_service(service()));
    check("literal route", literal, "", &[("/men%C3%BC/men%C3%BC", "dish")]);
    let partial = Router::new().route("/users/caf%C3%A9-{n}", get_service(service()));
    check("partial route", partial, "", &[("/users/caf%C3%A9-1", "branch")]);
}

#[test]
fn a_direct_call_decodes_literals() {
    let cases = [("/users/%65xport", "export"), ("/users/caf%c3%a9", "cafe")];
    check("plain", service(), "", &cases);
    check("with_layers", layered(), "", &cases);
}

#[test]
fn a_stripped_prefix_does_not_run_another_operation() {
    let cases = [("/admin/users/7", "500")];
    let mounts = [
        Router::new().nest("/admin", Router::new().route("/users/{id}", get_service(service()))),
        Router::new().nest("/admin/", layered().into()),
        Router::new().nest_service("/admin", service()),
    ];
    for mount in mounts {
        check("alone", mount.clone(), "", &cases);
        check("below a prefix", Router::new().nest("/api", mount.clone()), "/api", &cases);
        check("below a parameter", Router::new().nest("/{tenant}", mount), "/acme", &cases);
    }

    let nested = Router::new().nest_service("/admin", service());
    check("another method", nested, "/admin", &[("/men%C3%BC/a", "500")]);

    // These prefixes aren't the document's.
    let cases = [("/users/7", "user")];
    check("parameter", Router::new().nest_service("/{tenant}", service()), "/admin", &cases);
    check("other", Router::new().nest_service("/admin/v1", service()), "/admin/v1", &cases);
}

#[test]
fn a_nested_route_can_match_the_original_uri() {
    let app = |service: Service| {
        let users = Router::new().route("/users/{id}", get_service(service));
        users.clone().nest("/admin", users)
    };
    let cases = [
        ("/admin/users/7", "admin_user"),
        ("/admin/users/export", "admin_user"),
        ("/users/7", "user"),
        ("/users/%65xport", "404"),
        ("/users/caf%c3%a9", "404"),
    ];
    check("plain", app(service().match_original_uri()), "", &cases);
    check("with_layers", app(layered().match_original_uri()), "", &cases);

    let based = service().match_original_uri().with_base_paths(["/api"]);
    check("base path", Router::new().nest("/api", app(based)), "/api", &cases);
}
