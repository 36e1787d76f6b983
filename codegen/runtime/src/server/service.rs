//! The tower service of a contract.

use super::access::cross_site::CrossSite;
use super::content::receive::{self, is_patch};
use super::context::{Context, sent_path, sent_uri};
use super::handling::error_mapping::ErrorMappings;
use super::handling::handler::Handler;
use super::handling::write::WriteState;
use super::options::{DECODED_LIMIT, Options};
use super::phase_groups::Plan;
use super::receiver::SelectedPath;
use super::refusals::error_response::ErrorContext;
use super::refusals::refusal::{Refusal, RefusalHook};
use super::refusals::rejection::Rejection;
use super::refusals::response_text;
use super::request_id;
use super::responses::response::ProblemCode;
use super::routing::base_paths::BasePaths;
use super::routing::captures::Captures;
use super::routing::entrance::{Entrance, Match};
use super::routing::layers::{self, Entered, Layers};
use super::routing::nesting::hidden_operation;
use super::routing::route::{Found, Routes};
use super::routing::router::SkippedRouter;
use super::running::{ResponseFuture, finish};
use super::surface::{Operation, ServiceError, Surface};
use crate::json::Mode;
use axum::body::Body;
use counterpart_core::coverage;
use counterpart_core::guards::budget::Budget;
use counterpart_core::guards::cross_site::TrustedOrigins;
use http::request::Parts;
use http::{Method, Request, Response, Uri};
use std::convert::Infallible;
use std::fmt;
use std::marker::PhantomData;
use std::panic::Location;
use std::sync::atomic::AtomicBool;
use std::sync::{Arc, OnceLock};
use std::task::Poll;
use std::time::Instant;

#[derive(Clone)]
pub(super) struct Inner {
    pub(super) surface: &'static Surface,
    routes: Arc<Routes>,
    pub(super) base_paths: BasePaths,
    /// True if operations are matched against the path that includes axum's `nest` prefixes.
    matches_original_uri: bool,
    /// The phases of each operation.
    plans: Vec<Arc<Plan>>,
    pub(super) handler: Arc<dyn Handler>,
    /// The type of the router, by which `counterpart coverage` recognizes test doubles.
    router_type: &'static str,
    pub(super) options: Options,
    /// The memory for requests that don't come from `serve`.
    pub(super) budget: Arc<Budget>,
    pub(super) cross_site: CrossSite,
    /// Only tolerant services and receivers of webhooks are not strict.
    pub(super) mode: Mode,
    /// Set once the log has explained a 403 for a caller whose authenticator reported no scopes.
    pub(super) has_explained_scopes: Arc<AtomicBool>,
    layers: Layers,
    on_refusal: Option<Arc<RefusalHook>>,
}

/// A tower service that serves a contract. Created by a generated router's `into_service` method.
///
/// It can be wrapped in layers and nested in other services. It also converts into an
/// [`axum::Router`], which can be merged with others.
///
/// An operation's responses carry its `&'static `[`Operation`](super::Operation) as an extension,
/// and problems with a code also carry a [`ProblemCode`]. Layers can use these to count responses
/// without parsing bodies.
///
/// A webhook router returns a `Service<`[`NeedsSignatureCheck`](super::NeedsSignatureCheck)`>`,
/// which can't be served yet.
///
/// # When a caller leaves
///
/// A request is *abandoned* when its caller disconnects, its [deadline](Options::deadline) expires,
/// or a layer drops it. The handler of a safe method such as `GET` is then dropped, and so is one
/// that has called [`cancel_when_abandoned`](super::Call::cancel_when_abandoned). Any other handler
/// that has begun keeps running, so that a write isn't left half done. The deadline still cancels
/// `PUT` and `DELETE`.
///
/// A disconnect from `serve` doesn't affect the request. After any other event, the handler
/// continues on a task of its own. That's outside your layers, so it loses their permits and
/// task-local values. With other servers, await [`wait_for_writes`](super::wait_for_writes) before
/// you exit.
///
/// Such a handler gets five minutes, and five more whenever an older one of its operation has
/// finished meanwhile. While an operation has 1,000 abandoned handlers, new requests get a 503.
#[derive(Clone)]
pub struct Service<S = ()> {
    pub(super) inner: Arc<Inner>,
    state: PhantomData<S>,
}

impl Service {
    /// Creates the service of a contract. Generated routers call this.
    #[doc(hidden)]
    pub fn new(surface: &'static Surface, handler: impl Handler) -> Self {
        let plans = surface
            .operations
            .iter()
            .map(|operation| Arc::new(Plan::new(surface, operation)))
            .collect();
        let router_type = coverage::server_type(&handler);
        let routes = Arc::new(Routes::new(surface.operations));
        let handler = Arc::new(handler);
        let options = Options::default();
        let layers = Vec::new();
        let on_refusal = None;
        let has_explained_scopes = Arc::default();
        let inner = Inner {
            surface,
            routes,
            base_paths: BasePaths::default(),
            matches_original_uri: false,
            plans,
            handler,
            router_type,
            options,
            budget: Budget::shared().clone(),
            cross_site: CrossSite::new(surface),
            mode: Mode::Strict,
            has_explained_scopes,
            layers,
            on_refusal,
        };
        Self { inner: Arc::new(inner), state: PhantomData }
    }
}

impl<S> Service<S> {
    pub(super) fn into_state<T>(self) -> Service<T> {
        Service { inner: self.inner, state: PhantomData }
    }

    /// Accepts these unambiguous deviations from the document, which real clients send:
    ///
    /// - `True`, `TRUE` and `1`, or `False`, `FALSE` and `0`, for a boolean outside JSON.
    /// - `null` for an optional, non-nullable property, which is treated as absent. This doesn't
    ///   apply to a `PATCH` or a merge patch, where it means "erase".
    /// - A number with leading zeros, such as `007`, in a parameter or a text body, unless the
    ///   schema also allows strings or objects. Permissions apply to the number, but layers see the
    ///   path as it was sent, so don't compare it as text there.
    /// - In a query parameter, a UTC offset without its colon, such as `+0200`. The handler gets
    ///   `+02:00`. A time without any offset is still rejected.
    /// - `ids=1&ids=2` for a query parameter that's a comma-separated list (`explode: false`).
    /// - A value that matches several `oneOf` variants. The best match is used, as long as it
    ///   preserves every property that the other matches would.
    /// - A body without a `Content-Type`, if the operation only takes raw bytes and either lists
    ///   `application/octet-stream` or has a single media type that isn't a range like `image/*`.
    ///
    /// All other rules apply to the resulting value, so a dropped `null` doesn't count toward
    /// `required` or `minProperties`. Valid requests decode to the same values either way.
    ///
    /// This has no effect on webhook receivers, which decode requests the same way clients decode
    /// responses.
    #[must_use]
    pub fn tolerant(self) -> Self {
        self.change(|inner| {
            if inner.mode == Mode::Strict {
                inner.mode = Mode::Lenient;
            }
        })
    }

    /// Serves the operations under each of the given base paths, and nowhere else. An empty path
    /// means the root.
    ///
    /// ```
    /// # use counterpart::server::Service;
    /// fn with_versions(service: Service) -> Service {
    ///     service.with_base_paths(["/v1.43", "/v1.56", ""])
    /// }
    /// ```
    ///
    /// Base paths are matched literally, and can't contain parameters. If several match a request,
    /// the longest one that leads to an operation wins. Handlers and layers see the path as it was
    /// sent. Calling this again replaces the list, and an empty list serves only the root.
    ///
    /// A client that uses the service as its transport doesn't need a base URL: the longest base
    /// path is prepended to any path that doesn't already match an operation.
    #[must_use]
    pub fn with_base_paths(self, paths: impl IntoIterator<Item = impl AsRef<str>>) -> Self {
        self.change(|inner| inner.base_paths = BasePaths::new(paths))
    }

    /// Matches operations against the full request path, including the prefixes that axum's `nest`
    /// and `nest_service` strip.
    ///
    /// Use this when you mount the service on a nested route and the document lists full paths.
    /// Without it, the service below would see `/admin/users` as `/users`, and respond with 404. If
    /// the document has both paths, it responds with 500 and logs why.
    ///
    /// ```
    /// # use counterpart::server::Service;
    /// use axum::Router;
    /// use axum::routing::get_service;
    ///
    /// fn app(service: Service) -> Router {
    ///     let service = service.match_original_uri();
    ///     Router::new().nest("/admin", Router::new().route("/users", get_service(service)))
    /// }
    /// ```
    ///
    /// The request's URI is replaced with axum's `OriginalUri`, so middleware that rewrites it must
    /// wrap the outermost router. If the document omits a common prefix such as `/api`, pass that
    /// to [`with_base_paths`](Self::with_base_paths).
    ///
    /// A service that is converted into an `axum::Router` already has routes for the full paths, so
    /// `merge` that router instead of nesting it.
    #[must_use]
    pub fn match_original_uri(self) -> Self {
        self.change(|inner| inner.matches_original_uri = true)
    }

    /// Reads requests as a client reads responses, so open enumerations and unions keep what they
    /// do not list. Generated receivers of webhooks call this, because their owner cannot change
    /// the sender.
    #[doc(hidden)]
    #[must_use]
    pub fn read_as_client(self) -> Self {
        self.change(|inner| inner.mode = Mode::Response)
    }

    /// Like [`read_as_client`](Self::read_as_client), for a tolerant client.
    #[doc(hidden)]
    #[must_use]
    pub fn read_as_tolerant_client(self) -> Self {
        self.change(|inner| inner.mode = Mode::Tolerant)
    }

    /// Replaces the default options.
    #[must_use]
    pub fn with_options(self, options: Options) -> Self {
        self.change(|inner| {
            inner.budget =
                options.buffered_bytes.map_or_else(|| Budget::shared().clone(), Budget::new);
            inner.options = options;
        })
    }

    /// Lets pages from these origins, such as `https://app.example`, write with the user's
    /// credentials. Calling this again replaces the list.
    ///
    /// A page on any site can make a browser send a `POST` without a CORS preflight, if it has no
    /// token and its body is a form, plain text or absent. If an operation's `security` accepts a
    /// cookie, Basic authentication or a client certificate, the service responds with 403 to such
    /// a request from another site. Subdomains of one site count as the same site.
    ///
    /// Browsers only name the site to HTTPS and loopback addresses. Elsewhere, the service compares
    /// the last two labels of `Origin` with those of `Host` or `X-Forwarded-Host`. It can't do that
    /// for a loopback address or a name without a dot, so make your proxy keep the host.
    ///
    /// A token, an API key or a header such as `X-CSRF-Token` counts as proof of a preflight, so a
    /// proxy that adds one has to check `Origin` itself.
    ///
    /// An invalid origin is ignored with a warning.
    #[doc(alias = "csrf")]
    #[must_use]
    pub fn with_trusted_origins(self, origins: impl IntoIterator<Item = impl AsRef<str>>) -> Self {
        let mut trusted = TrustedOrigins::default();
        for origin in origins {
            if let Err(error) = trusted.add(origin.as_ref()) {
                tracing::warn!("{error}");
            }
        }
        self.change(|inner| inner.cross_site.trusted = trusted)
    }

    /// Disables all operations with the given tag. Callers receive the contract's "not provisioned"
    /// problem, which defaults to a 501 response.
    ///
    /// Only an operation's first tag counts. Pass a constant from the generated `operation_tags`
    /// module, so that the compiler notices a rename. If no operation matches, this logs a warning.
    #[must_use]
    #[track_caller]
    pub fn without(self, tag: &str) -> Self {
        if !self.inner.surface.operations.iter().any(|operation| operation.service == tag) {
            let place = Location::caller();
            tracing::warn!(%place, "no operation's first tag is `{tag}`, so nothing is disabled");
        }

        self.change(|inner| {
            for plan in inner.plans.iter_mut().filter(|plan| plan.operation.service == tag) {
                *plan = Arc::new(Plan::not_provisioned(inner.surface, plan.operation));
            }
        })
    }

    /// Wraps the selected operations in tower layers, outside any layers they already have. To
    /// apply a layer to all requests, wrap the service itself.
    ///
    /// Select operations with the constants in the generated `operation_ids` and `operation_tags`
    /// modules, so that a rename can't silently remove a guard. If `selects` matches no operation,
    /// this logs a warning.
    ///
    /// `wrap` is called once per operation, so each operation gets its own instance of any limit.
    /// Responses produced by a layer still include the request ID, and are attributed to the
    /// operation in logs and metrics.
    ///
    /// ```
    /// # use counterpart::server::Service;
    /// use axum::http::{HeaderValue, header::CACHE_CONTROL};
    /// use axum::middleware::map_response;
    ///
    /// async fn forbid_caching<B>(mut response: axum::http::Response<B>) -> axum::http::Response<B> {
    ///     response.headers_mut().insert(CACHE_CONTROL, HeaderValue::from_static("no-store"));
    ///     response
    /// }
    ///
    /// fn with_private_list(service: Service) -> Service {
    ///     service.with_layers(
    ///         |operation| operation.id == api::operation_ids::LIST_REPOSITORIES,
    ///         |router| router.layer(map_response(forbid_caching::<axum::body::Body>)),
    ///     )
    /// }
    /// ```
    #[must_use]
    #[track_caller]
    pub fn with_layers(
        self,
        selects: impl Fn(&Operation) -> bool,
        wrap: impl Fn(axum::Router) -> axum::Router,
    ) -> Self {
        let place = Location::caller();
        self.change(|inner| {
            if layers::add(&mut inner.layers, inner.surface.operations, selects, wrap) == 0 {
                tracing::warn!(%place, "the selector matches no operation, so it guards nothing");
            }
        })
    }

    /// Customizes the responses that the service generates itself, such as rejections of invalid
    /// requests. Return `None` from the callback to send the contract's response.
    ///
    /// ```
    /// use counterpart::server::{Refusal, RefusalReason, Service};
    /// use axum::response::{IntoResponse, Response};
    ///
    /// fn plain_text(refusal: &Refusal<'_>) -> Option<Response> {
    ///     match refusal.reason() {
    ///         RefusalReason::Service(_) => Some((refusal.status, refusal.detail()).into_response()),
    ///         RefusalReason::Fault(_) => None,
    ///     }
    /// }
    ///
    /// fn customise(service: Service) -> Service {
    ///     service.on_refusal(plain_text)
    /// }
    /// ```
    ///
    /// The callback runs for every rejection, for the service's 404 and 405 responses, and for the
    /// 500 caused by an internal error or panic. It doesn't see the cause of that 500, or any
    /// documented errors that a handler returns.
    ///
    /// Your response isn't validated against the document. Rejection messages are in English. The
    /// callback can't see the request headers, so use a layer to translate them based on
    /// `Accept-Language`.
    #[doc(alias = "on_rejection")]
    #[must_use]
    pub fn on_refusal<F>(self, respond: F) -> Self
    where
        F: Fn(&Refusal<'_>) -> Option<Response<Body>> + Send + Sync + 'static,
    {
        self.change(|inner| inner.on_refusal = Some(Arc::new(respond)))
    }

    pub(super) fn with_error_mappings(self, mappings: &ErrorMappings) -> Self {
        self.change(|inner| {
            for plan in &mut inner.plans {
                let error_mappings = mappings.clone();
                *plan =
                    Arc::new(Plan { error_mappings, ..Plan::new(inner.surface, plan.operation) });
            }
        })
    }

    fn change(self, change: impl FnOnce(&mut Inner)) -> Self {
        let mut inner = Arc::unwrap_or_clone(self.inner);
        change(&mut inner);
        Self { inner: Arc::new(inner), state: PhantomData }
    }

    /// Builds the contract's response for an error outside of any operation. This is useful in
    /// layers, for example to reject requests while the server is overloaded.
    pub fn error_response(&self, error: ServiceError, path: &str, detail: &str) -> Response<Body> {
        self.inner.error_context(None, path, "").response(Rejection::service(error, detail))
    }

    /// Returns the service's current options.
    pub fn options(&self) -> &Options {
        &self.inner.options
    }

    /// Returns a description of the contract.
    pub fn surface(&self) -> &'static Surface {
        self.inner.surface
    }
}

impl Service {
    fn is_same(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.inner, &other.inner)
    }

    /// Returns `true` if a request would be routed to a pass-through operation. Servers use this to
    /// exempt the request from their own time and size limits.
    pub fn is_pass_through(&self, method: &Method, uri: &Uri) -> bool {
        self.inner.path_in_contract(method, uri).is_some_and(|path| {
            self.inner.routes.is_pass_through(
                method.as_str(),
                path,
                uri.query().unwrap_or_default(),
            )
        })
    }

    /// Returns the operation that a request would be routed to, if any.
    ///
    /// The path must include one of the service's base paths, but not a nested router's prefix.
    pub fn operation_for(&self, method: &Method, uri: &Uri) -> Option<&'static Operation> {
        let path = self.inner.path_in_contract(method, uri)?;
        match self.inner.routes.find(method.as_str(), path, uri.query().unwrap_or_default()) {
            Found::Operation(index, _) => self.inner.surface.operations.get(index),
            Found::OtherMethods(_) | Found::Nothing => None,
        }
    }

    /// Puts a base path in front of the path of a client's request, as a base URL would.
    #[cfg(feature = "client")]
    pub(crate) fn add_base_path<B>(&self, request: &mut Request<B>) {
        let Inner { base_paths, routes, .. } = &*self.inner;
        if let Some(uri) = base_paths.prefixed(routes, request.method(), request.uri()) {
            *request.uri_mut() = uri;
        }
    }

    /// Handles a request. Unlike tower's `call`, this doesn't require a mutable reference.
    ///
    /// The path must include one of the service's base paths, but not a nested router's prefix. If
    /// the request came through an axum router, literal path segments aren't percent-decoded,
    /// because axum chose the route's middleware without decoding them: `/%70ets` gets a 404.
    ///
    /// # Routing requests to another implementation
    ///
    /// Middleware can't replace a service's handlers, but it can forward requests to another
    /// service. Build one service per implementation, such as
    /// `let beta = Router { api: Beta }.into_service()`, and pass `beta` to axum's
    /// `from_fn_with_state`. To forward a request, import axum's `IntoResponse` and return
    /// `beta.handle(request).await.into_response()` instead of calling `next.run`.
    ///
    /// Forwarded requests skip the router's remaining layers, and use the authenticator, options
    /// and `with_layers` configured on `beta`. If you nest the router under a prefix, add the
    /// middleware to the inner router. If only the data differs, such as a tenant's database, keep
    /// one service and pass the data as an extension.
    pub fn handle(&self, request: Request<Body>) -> ResponseFuture {
        self.handle_from(Entrance::detect(request.extensions()), request)
    }

    /// Like [`handle`](Self::handle), but decodes literal path segments even behind an axum router.
    /// The mock server calls this, since it has no per-route middleware.
    #[doc(hidden)]
    pub fn handle_directly(&self, request: Request<Body>) -> ResponseFuture {
        self.handle_from(Entrance::Direct, request)
    }

    pub(super) fn handle_from(&self, entrance: Entrance, request: Request<Body>) -> ResponseFuture {
        let (mut parts, body) = request.into_parts();
        let inner = &self.inner;
        let entered = parts.extensions.remove::<Entered>();

        // A request that returns from this service's own layers was admitted on its way in, and
        // those layers may have rewritten its URI on purpose.
        let is_returning = entered.as_ref().is_some_and(|own| self.is_same(&own.service));
        let entrance = if is_returning { Entrance::Direct } else { entrance };
        if inner.matches_original_uri && !is_returning {
            parts.uri = sent_uri(&parts).clone();
        }
        receive::reserve(&mut parts.extensions, &body, &inner.budget);

        let rejection = match inner.find(entrance, &parts) {
            Ok(Target { plan, layers: Some(layers), .. })
                if !entered
                    .as_ref()
                    .is_some_and(|own| is_returning && own.operation == plan.operation.id) =>
            {
                let operation = plan.operation;
                let request_id = entered.map_or_default(|outer| outer.request_id);
                let entered =
                    Entered { service: self.clone(), operation: operation.id, request_id };
                let request = Request::from_parts(parts, body);
                return ResponseFuture::layered(layers::pass(layers, operation, entered, request));
            }
            Ok(target) if entered.is_some() => {
                let response = self.start(target, parts, body, None);
                if let (Some(entered), Some(context)) = (entered, response.context()) {
                    entered.request_id.get_or_init(|| context.request_id.clone());
                }
                return response;
            }
            Ok(target) => return self.start(target, parts, body, None),
            Err(rejection) => rejection,
        };
        let request_id = request_id::of(&parts.headers, inner.options.accepts_request_ids);
        let response =
            inner.error_context(None, sent_path(&parts), request_id.as_str()).response(rejection);
        let has_unread_body = !http_body::Body::is_end_stream(&body);
        ResponseFuture::ready(finish(response, &parts, &request_id, has_unread_body))
    }

    /// The operation of a request, if axum's router would take it to the route of that operation,
    /// and it has no layers.
    #[cfg(feature = "serve")]
    pub(super) fn find_straight(&self, method: &Method, uri: &Uri) -> Option<Target<'_>> {
        let inner = &self.inner;
        let path = inner.path_in_contract(method, uri)?;
        let (index, mut captures) = inner.routes.find_straight(method.as_str(), path)?;
        inner.base_paths.rebase(&mut captures, path, uri);
        let has_layers = inner.layers.get(index).is_some_and(Option::is_some);
        let plan = inner.plans.get(index).filter(|_| !has_layers && !inner.is_too_long(uri))?;
        Some(Target { plan, layers: None, captures })
    }

    /// Starts the operation of a request.
    #[inline]
    pub(super) fn start(
        &self,
        target: Target<'_>,
        parts: Parts,
        body: Body,
        skipped_router: Option<SkippedRouter>,
    ) -> ResponseFuture {
        let inner = &self.inner;
        let context = Arc::new(Context {
            plan: target.plan.clone(),
            captures: target.captures,
            request_id: request_id::of(&parts.headers, inner.options.accepts_request_ids),
            deadline: inner
                .options
                .deadline
                .and_then(|duration| Instant::now().checked_add(duration)),
            checks_responses: inner.options.checks_responses,
            mode: match inner.mode {
                Mode::Lenient if is_patch(&parts) => Mode::LenientPatch,
                mode => mode,
            },
            decoded_limit: inner.options.decoded_limit.unwrap_or(DECODED_LIMIT),
            body_watch: OnceLock::new(),
            budget: inner.budget.clone(),
            reservation: OnceLock::new(),
            write: WriteState::default(),
            skipped_router,
            parts,
        });
        ResponseFuture::running(inner.clone(), context, body)
    }
}

/// The operation of a request.
pub(super) struct Target<'s> {
    plan: &'s Arc<Plan>,
    layers: Option<&'s axum::Router>,
    captures: Captures,
}

impl Inner {
    pub(super) fn error_context<'a>(
        &'a self,
        operation: Option<&'static Operation>,
        instance: &'a str,
        request_id: &'a str,
    ) -> ErrorContext<'a> {
        ErrorContext {
            surface: self.surface,
            on_refusal: self.on_refusal.as_deref(),
            operation,
            instance,
            request_id,
        }
    }

    /// Records an error for `counterpart coverage`.
    pub(super) fn record_error(&self, operation: &Operation, response: &Response<Body>) {
        let status = response.status().as_u16();
        let code = response.extensions().get::<ProblemCode>();
        let error =
            code.map_or_else(|| status.to_string(), |ProblemCode(code)| format!("{status} {code}"));
        coverage::record(self.surface.contract, operation.id, &error, self.router_type);
    }

    fn is_too_long(&self, target: &Uri) -> bool {
        target
            .path_and_query()
            .is_some_and(|target| target.as_str().len() > self.options.target_limit)
    }

    #[inline]
    fn path_in_contract<'u>(&self, method: &Method, uri: &'u Uri) -> Option<&'u str> {
        self.base_paths.strip(&self.routes, method, uri)
    }

    /// Finds the operation of a request.
    fn find(&self, entrance: Entrance, parts: &Parts) -> Result<Target<'_>, Rejection> {
        if self.is_too_long(&parts.uri) {
            return Err(Rejection::service(
                ServiceError::UriTooLong,
                response_text::TARGET_TOO_LONG,
            ));
        }
        let query = parts.uri.query().unwrap_or_default();
        let selected = parts.extensions.get::<SelectedPath>();
        let method = parts.method.as_str();
        let not_found =
            || Rejection::service(ServiceError::PathNotFound, response_text::PATH_NOT_FOUND);
        let path = match selected {
            Some(selected) => selected.0,
            None if entrance.hides_doubled_slash(parts) => return Err(not_found()),
            None => self.path_in_contract(&parts.method, &parts.uri).ok_or_else(not_found)?,
        };
        let may_run = |index: usize, captures: &Captures| {
            // A webhook's operation doesn't depend on the request's path.
            selected.is_some()
                || self.surface.operations.get(index).is_some_and(|operation| {
                    entrance.admits(&self.routes, &Match { operation, path, captures }, parts)
                })
        };
        let found = match self.routes.find(method, path, query) {
            Found::Operation(index, mut captures) if may_run(index, &captures) => {
                self.plans.get(index).map(|plan| {
                    if selected.is_some() {
                        captures.keep(path);
                    }
                    self.base_paths.rebase(&mut captures, path, &parts.uri);
                    let layers = self.layers.get(index).and_then(Option::as_ref);
                    Target { plan, layers, captures }
                })
            }
            Found::OtherMethods(allow) => return Err(Rejection::method_not_allowed(&allow)),
            Found::Operation(..) | Found::Nothing => None,
        };
        let target = found.ok_or_else(not_found)?;
        if entrance != Entrance::Direct && !self.matches_original_uri && selected.is_none() {
            self.check_nesting(target.plan.operation, parts)?;
        }
        Ok(target)
    }

    /// Fails if the request was meant for another operation than the one that was `found`.
    fn check_nesting(&self, found: &Operation, parts: &Parts) -> Result<(), Rejection> {
        let hidden = hidden_operation(&self.routes, self.surface.operations, parts);
        let Some(meant) = hidden.filter(|meant| meant.id != found.id) else { return Ok(()) };
        tracing::error!(
            path = meant.request.path,
            other_operation = found.id,
            help = "call `match_original_uri()` on the service",
            "axum's `nest` has stripped a part of the operation's path, so the request would run \
             another operation"
        );
        Err(Rejection::internal())
    }
}

impl tower_service::Service<Request<Body>> for Service {
    type Response = Response<Body>;
    type Error = Infallible;
    type Future = ResponseFuture;

    fn poll_ready(&mut self, _: &mut std::task::Context<'_>) -> Poll<Result<(), Infallible>> {
        Poll::Ready(Ok(()))
    }

    fn call(&mut self, request: Request<Body>) -> Self::Future {
        self.handle(request)
    }
}

impl<S> fmt::Debug for Service<S> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Service({} {})", self.inner.surface.contract, self.inner.surface.version)
    }
}
