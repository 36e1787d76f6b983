//! Conversion of a service into an axum router.

use super::base_paths::BasePaths;
use super::entrance::Entrance;
use crate::message::encoded_template::spellings;
use crate::message::template::{Part, parts};
use crate::server::running::ResponseFuture;
use crate::server::service::Service;
use crate::server::surface::Operation;
use axum::body::Body;
use axum::extract::{Request, State};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::Response;
use axum::routing::{MethodFilter, MethodRouter, any_service};
use http::Extensions;
use http::request::Parts;
use std::collections::BTreeMap;
use std::convert::Infallible;
use std::pin::pin;
use std::sync::{OnceLock, Weak};
use std::task::{Context, Poll, Waker};
use tower_service::Service as _;

/// Axum panics if a route has more parameters. A wildcard stands for the rest of such a path.
const MOST_PARAMETERS: usize = 25;

/// The router has a route for each operation, so that it can be merged with other routers, also of
/// other contracts.
///
/// ```
/// use axum::extract::Request;
/// use axum::middleware::{Next, from_fn};
/// use axum::response::Response;
/// use axum::routing::get;
/// use counterpart::server::Service;
///
/// fn app(pets: Service, admin: Service) -> axum::Router {
///     axum::Router::new()
///         .merge(pets)
///         .merge(axum::Router::from(admin).layer(from_fn(log_path)))
///         .route("/health", get(|| async { "ok" }))
/// }
///
/// async fn log_path(request: Request, next: Next) -> Response {
///     tracing::info!(path = request.uri().path());
///     next.run(request).await
/// }
/// ```
///
/// Requests for other paths receive the response of the contract that was merged last, unless the
/// router has a fallback.
///
/// Like all routes of axum, these match the literal parts of a path without decoding them:
/// `/%70ets` is not `/pets`. Text that URLs do not allow also has routes in its encoded form:
/// `/caf%C3%A9` is `/café`.
impl From<Service> for axum::Router {
    fn from(service: Service) -> Self {
        // The service also replaces axum's responses for unknown paths and methods. A fallback
        // could do that too, but axum refuses to merge two routers with fallbacks.
        let unknown = Mount { service: service.clone(), entrance: Entrance::Fallback };
        let mut router =
            Self::new().without_v07_checks().layer(from_fn_with_state(unknown, handle_instead));
        let all_routes = routes(service.surface().operations, &service.inner.base_paths);
        let known = Mount { service, entrance: Entrance::GeneratedRoute };
        // The response for other methods is part of a route and inside its layers, so it may run an
        // operation. It has to: axum takes `GET /pets/mine` to the route of `POST /pets/mine`, and
        // not to that of `GET /pets/{id}`.
        let other_methods =
            MethodRouter::new().layer(from_fn_with_state(known.clone(), handle_instead));
        for Route { template, methods, is_open } in all_routes {
            // Axum adds `Allow` to responses for other methods, and a passed response must stay as
            // it is.
            let others = if is_open { any_service(known.clone()) } else { other_methods.clone() };
            let all = methods
                .into_iter()
                .fold(others, |all, method| all.on_service(method, known.clone()));
            router = router.route(&template, all);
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

impl Mount {
    fn handle(&self, mut request: Request) -> ResponseFuture {
        if request.extensions().get::<Tracer>().is_none() {
            return self.service.handle_from(self.entrance, request);
        }
        let mut response = Response::default();
        std::mem::swap(response.extensions_mut(), request.extensions_mut());
        ResponseFuture::ready(response)
    }
}

impl tower_service::Service<Request> for Mount {
    type Response = Response;
    type Error = Infallible;
    type Future = ResponseFuture;

    fn poll_ready(&mut self, _: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: Request) -> Self::Future {
        self.handle(request)
    }
}

async fn handle_instead(State(mount): State<Mount>, request: Request, _: Next) -> Response {
    let Ok(response) = mount.handle(request).await;
    response
}

/// The extension of a request that is not handled, but only brings back the extensions with which
/// it has arrived.
#[derive(Clone)]
struct Tracer;

/// The router that a request has not passed through. It adds the extensions of axum, such as
/// `MatchedPath`, on demand.
pub(crate) struct SkippedRouter {
    /// A handler that keeps its `Call` must not keep itself alive.
    router: Weak<axum::Router>,
    #[cfg(feature = "serve")]
    pub(crate) peer: crate::server::serving::Peer,
    extensions: OnceLock<Extensions>,
}

impl SkippedRouter {
    #[cfg(feature = "serve")]
    pub(crate) fn new(router: Weak<axum::Router>, peer: crate::server::serving::Peer) -> Self {
        Self { router, peer, extensions: OnceLock::new() }
    }

    pub(crate) fn extensions(&self, parts: &Parts) -> &Extensions {
        self.extensions.get_or_init(|| {
            let mut extensions = self.trace(parts).unwrap_or_else(|| parts.extensions.clone());
            extensions.remove::<Tracer>();
            #[cfg(feature = "serve")]
            self.peer.clone().add_to(&mut extensions);
            extensions
        })
    }

    fn trace(&self, parts: &Parts) -> Option<Extensions> {
        let mut request = Request::from_parts(parts.clone(), Body::empty());
        request.extensions_mut().insert(Tracer);
        let response = pin!(axum::Router::clone(&*self.router.upgrade()?).call(request));
        // The router has no layers, so nothing on the way waits.
        let Poll::Ready(Ok(response)) = response.poll(&mut Context::from_waker(Waker::noop()))
        else {
            return None;
        };
        Some(response.into_parts().0.extensions)
    }
}

/// A route of axum.
#[derive(Default)]
struct Route {
    template: String,
    methods: Vec<MethodFilter>,
    /// Set if an operation can take the other methods: one with an [`open_path`], or with a method
    /// that axum has no filter for, such as `QUERY`.
    is_open: bool,
}

/// The paths of the operations with their methods. The service itself distinguishes paths that axum
/// cannot, such as `/pets/{id}` and `/pets/{id}:archive`.
fn routes(operations: &'static [Operation], bases: &BasePaths) -> Vec<Route> {
    let mut routes: BTreeMap<String, Route> = BTreeMap::new();
    for request in operations
        .iter()
        .filter(|operation| open_path(operation).is_none())
        .map(|operation| operation.request)
    {
        let method =
            request.method.parse::<http::Method>().ok().and_then(|method| method.try_into().ok());
        let places = spellings(request.path).flat_map(|path| {
            let path = path.split('?').next().unwrap_or_default();
            let below = bases.iter().map(move |base| shape_and_template(base, path));
            let themselves = bases.iter().filter(move |base| path == "/" && !base.is_empty());
            below.chain(themselves.map(shape_and_template_of_base))
        });
        for (shape, template) in places {
            let route = routes.entry(shape).or_insert(Route { template, ..Route::default() });
            route.is_open |= method.is_none();
            if let Some(method) = method.filter(|method| !route.methods.contains(method)) {
                route.methods.push(method);
            }
        }
    }
    let paths = operations.iter().filter_map(open_path).flat_map(spellings);
    let paths = paths.flat_map(|path| bases.iter().map(move |base| (base, path)));
    let prefixes: Vec<String> =
        paths.map(|(base, path)| add_wildcard(&mut routes, base, path)).collect();
    for prefix in prefixes {
        // Axum refuses a parameter next to a wildcard, which leads to the service just as well.
        routes.retain(|shape, _| {
            !shape.strip_prefix(&prefix).is_some_and(|behind| behind.starts_with("{}"))
        });
        routes.iter_mut().for_each(|(shape, route)| route.is_open |= shape.starts_with(&prefix));
    }
    routes.into_values().collect()
}

/// The path up to the first parameter that can have several segments, if there is one.
fn open_path(operation: &Operation) -> Option<&'static str> {
    let request = operation.request;
    if operation.is_pass_through() {
        return Some(request.path);
    }
    let spanning = request.fields.iter().filter(|field| field.segments.is_some());
    let start =
        spanning.filter_map(|field| request.path.find(&format!("{{{}}}", field.name))).min();
    request.path.get(..start?)
}

/// Adds the routes for an [`open_path`], and returns its shape before the last segment.
fn add_wildcard(routes: &mut BTreeMap<String, Route>, base: &str, path: &'static str) -> String {
    let prefix = path.rsplit_once('/').map_or("", |(prefix, _)| prefix);
    let (shape, template) = if prefix.is_empty() {
        shape_and_template_of_base(base)
    } else {
        shape_and_template(base, prefix)
    };
    // A wildcard needs at least one character.
    for (shape_end, template_end) in [("", ""), ("/", "/"), ("{*}", "/{*rest}")] {
        let template = format!("{template}{template_end}");
        let follows_wildcard = shape.ends_with("{*}") && !shape_end.is_empty();
        if !template.is_empty() && !follows_wildcard {
            routes
                .entry(format!("{shape}{shape_end}"))
                .or_insert(Route { template, ..Route::default() });
        }
    }
    shape
}

/// The path without the names of its parameters, which identifies a route, and the path as axum
/// writes it.
fn shape_and_template(base: &str, path: &'static str) -> (String, String) {
    let (mut shape, mut template) = shape_and_template_of_base(base);
    for segment in path.trim_prefix('/').split('/') {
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
    (shape, template)
}

fn shape_and_template_of_base(base: &str) -> (String, String) {
    (format!("{base}/"), base.to_owned())
}

/// The name of the parameter that stands for a segment; `None` if the segment is literal text.
fn parameter(segment: &'static str) -> Option<&'static str> {
    let name = parts(segment).into_iter().find_map(|part| match part {
        Part::Parameter(name) => Some(name.trim_start_matches('*')),
        Part::Literal(_) => None,
    });
    name.map(|name| if name.is_empty() { "segment" } else { name })
}
