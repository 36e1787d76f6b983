//! Conversion of a service into an axum router.

use super::service::{Entrance, ResponseFuture, Service};
use super::surface::Operation;
use crate::message::template::{Part, parts};
use axum::extract::{Request, State};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::Response;
use axum::routing::{MethodFilter, MethodRouter};
use std::collections::BTreeMap;
use std::convert::Infallible;
use std::task::{Context, Poll};

/// Axum panics if a route has more parameters. A wildcard stands for the rest of such a path.
const MOST_PARAMETERS: usize = 25;

/// The router has a route for each operation, so that it can be merged with other routers, also of other contracts.
///
/// ```text
/// let app = axum::Router::new()
///     .merge(pets)
///     .merge(axum::Router::from(admin).layer(RequireVpn))
///     .route("/health", get(|| async { "ok" }));
/// ```
///
/// Requests for other paths receive the response of the contract that was merged last, unless the router has a fallback.
///
/// Like all routes of axum, these match the literal parts of a path without decoding them: `/%70ets` is not `/pets`.
impl From<Service> for axum::Router {
    fn from(service: Service) -> Self {
        // The service also replaces axum's responses for unknown paths and methods. A fallback could do that too, but
        // axum refuses to merge two routers with fallbacks.
        let unknown = Mount { service: service.clone(), entrance: Entrance::Fallback };
        let mut router = Self::new().without_v07_checks().layer(from_fn_with_state(unknown, handle_instead));
        let operations = service.surface().operations;
        let known = Mount { service, entrance: Entrance::Route };
        // The response for other methods is part of a route and inside its layers, so it may run an operation. It has
        // to: axum takes `GET /pets/mine` to the route of `POST /pets/mine`, and not to that of `GET /pets/{id}`.
        let other_methods = MethodRouter::new().layer(from_fn_with_state(known.clone(), handle_instead));
        for (path, methods) in routes(operations) {
            let all =
                methods.into_iter().fold(other_methods.clone(), |all, method| all.on_service(method, known.clone()));
            router = router.route(&path, all);
        }
        router
    }
}

/// The service at one place of a router.
#[derive(Clone)]
struct Mount {
    service: Service,
    entrance: Entrance,
}

impl tower_service::Service<Request> for Mount {
    type Response = Response;
    type Error = Infallible;
    type Future = ResponseFuture;
    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        Poll::Ready(Ok(()))
    }
    fn call(&mut self, request: Request) -> Self::Future {
        self.service.handle_from(self.entrance, request)
    }
}

async fn handle_instead(State(mount): State<Mount>, request: Request, _: Next) -> Response {
    let Ok(response) = mount.service.handle_from(mount.entrance, request).await;
    response
}

/// The paths of the operations with their methods. The service itself distinguishes paths that axum cannot, such as
/// `/pets/{id}` and `/pets/{id}:archive`.
fn routes(operations: &'static [Operation]) -> Vec<(String, Vec<MethodFilter>)> {
    let mut routes: BTreeMap<String, (String, Vec<MethodFilter>)> = BTreeMap::new();
    for request in operations.iter().map(|operation| operation.request) {
        let path = request.path.split('?').next().unwrap_or_default();
        let method = request.method.parse::<http::Method>().ok().and_then(|method| method.try_into().ok());
        let path = path.strip_prefix('/').unwrap_or(path);
        let (mut shape, mut template) = (String::new(), String::new());
        for segment in path.split('/') {
            let name = parameter(segment);
            if name.is_some() && shape.matches("{}").count() == MOST_PARAMETERS {
                shape.push_str("{*}");
                template.push_str("/{*rest}");
                break;
            }
            shape.push_str(name.map_or(segment, |_| "{}"));
            template.push('/');
            template.push_str(&name.map_or_else(|| segment.to_owned(), |name| format!("{{{name}}}")));
            shape.push('/');
        }
        let (_, methods) = routes.entry(shape).or_insert((template, Vec::new()));
        if let Some(method) = method.filter(|method| !methods.contains(method)) {
            methods.push(method);
        }
    }
    routes.into_values().collect()
}

/// The name of the parameter that stands for a segment; `None` if the segment is literal text.
fn parameter(segment: &'static str) -> Option<&'static str> {
    let name = parts(segment).into_iter().find_map(|part| match part {
        Part::Parameter(name) => Some(name.trim_start_matches('*')),
        Part::Literal(_) => None,
    });
    name.map(|name| if name.is_empty() { "segment" } else { name })
}
