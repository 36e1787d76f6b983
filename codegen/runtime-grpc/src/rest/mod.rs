//! REST transcoding for gRPC services, based on each method's `google.api.http` option.
//!
//! ```no_run
//! # use counterpart_grpc::{RestBindings, standard as grpc};
//! # use tonic::{service::Routes, transport::Error};
//! # async fn serve(bindings: RestBindings, routes: Routes) -> Result<(), Error> {
//! # let listener = tokio::net::TcpListener::bind("127.0.0.1:8080").await.unwrap();
//! // `bindings` is the generated crate's `REST_BINDINGS`.
//! let router = grpc::rest::server(bindings).add_routes(routes);
//! router.serve_with_incoming(grpc::incoming(listener)).await
//! # }
//! ```
//!
//! The layer transcodes each HTTP request into a gRPC request for the inner service, so
//! authenticators, interceptors and later layers only see gRPC. The message isn't read until the
//! service asks for it, which happens after authentication and counts toward the deadline. Bodies
//! use the same format as grpc-gateway.
//!
//! | Request | Result |
//! |---|---|
//! | gRPC or gRPC-Web | Calls the service |
//! | Connect, with [`accept_connect`](RestLayer::accept_connect) | Calls the method |
//! | Matches a binding | Calls the method, or 400 if input would be [dropped](#rejected-input) |
//! | Matches a binding's path, but not its HTTP method | 405 |
//! | A form from an [untrusted site](RestLayer::trusted_origins) | 415, or 403 for an `HttpBody` |
//! | An `HttpBody` with a `Content-Encoding` | 415 |
//! | Anything else | Falls through to your own routes in tonic's `Routes`, if any |
//!
//! Without `accept_connect`, Connect clients still receive errors in Connect's format, and can make
//! unary JSON calls to methods without a custom route, though `Connect-Timeout-Ms` is ignored.
//! Their other calls are rejected with an error that points to gRPC-Web.
//!
//! # Rejected input
//!
//! Unless the server is [`lenient`](RestLayer::lenient), it responds with 400 if any part of a
//! request wouldn't reach the handler, such as a misspelled field, or if a `PATCH` has no fields to
//! update. Field names that the message reserves are skipped, since older callers still send
//! retired fields.
//!
//! | Request | Error message |
//! |---|---|
//! | `{"titel": "Emma"}` | `titel: unknown field` |
//! | `{"access": "STAF_ONLY"}` | ``access: `Access` has no value `STAF_ONLY` `` |
//! | `{"title": "a", "title": "b"}` | `title: it is given more than once` |
//! | `?validateonly=true` | `the request has no such field` |
//! | `?validateOnly=true`, with `body: "*"` | `this field belongs in the body` |
//! | a body for a route without `body`, except `{}` | `this route takes no body` |
//! | a body whose `name` contradicts the path | `` `name` has another value in the path`` |
//! | `?pages[1]=a&pages[01]=b` | `it is given more than once` |
//! | `titel` in an update mask or a read mask | `` `Book` has no field `titel` `` |
//! | `PATCH` with `{}` and without a mask | `it names no field to update` |

// A request finds its method in `routes`, or else goes to `own_routes`. `request` and `message`
// build the call from the body and the `parameters`, with `losses` for a strict server, `masks`
// for the masks that are sent, and `update_mask` for one that is not. `response` and `error`
// convert the result. `connect` serves that protocol with the same pieces. `cross_site` keeps
// other sites' forms out of both.
mod builder;
mod connect;
mod cross_site;
mod error;
mod frames;
mod losses;
mod mask_paths;
mod masks;
mod merge;
mod message;
mod own_routes;
mod parameters;
mod request;
mod response;
mod routes;
mod settings;
mod update_mask;

use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use bytes::Bytes;
use tokio::time::Instant;
use tonic::Status;
use tonic::body::Body;
use tonic::codegen::{Body as HttpBody, Service, StdError, http};
use tonic_web::GrpcWebLayer;
use tower_layer::Layer;

pub use self::builder::{Builder, server};
use self::connect::{ConnectCall, Protocol};
pub(crate) use self::request::Translated;
use self::response::Reply;
use self::routes::{Matched, Routes, Unmatched};
use self::settings::Settings;
use crate::RestBindings;
use crate::json::Names;
use crate::serving::OwnRoute;
use crate::shared_port::{bar_from_services, is_grpc};
use crate::unread_body::close_if_unread;

type Responding<E> = Pin<Box<dyn Future<Output = Result<http::Response<Body>, E>> + Send>>;

/// The transcoding layer added by [`server`]. Use it directly in tests, or with a server other than
/// tonic's.
#[derive(Debug, Clone)]
pub struct RestLayer {
    routes: Arc<Routes>,
    settings: Arc<Settings>,
    /// Whether [`Builder`] has layers that may require HTTP/2 between this one and the program's
    /// own routes.
    has_later_layers: bool,
}

impl RestLayer {
    /// Creates a layer from a generated crate's `REST_BINDINGS`.
    pub fn new(bindings: RestBindings) -> Self {
        let layer =
            Self { routes: Arc::default(), settings: Arc::default(), has_later_layers: false };
        layer.with_bindings(bindings)
    }

    /// Adds another contract's routes. If two routes match the same requests, the one added first
    /// wins.
    #[must_use]
    pub fn with_bindings(mut self, bindings: RestBindings) -> Self {
        Arc::make_mut(&mut self.routes).add(bindings);
        self
    }

    /// Also serves the [Connect protocol](https://connectrpc.com/docs/protocol) for every method in
    /// the bindings: binary and JSON messages, `GET`, and all kinds of streams.
    ///
    /// The service sees each call as gRPC, so errors, validation, authentication, deadlines and
    /// metrics work the same way. These rules apply to a request for `/package.Service/Method`:
    ///
    /// | Request | Result |
    /// |---|---|
    /// | Has `Connect-Protocol-Version` | Connect |
    /// | `application/proto` or `application/connect+…` | Connect |
    /// | `GET` with an `encoding` or `connect` parameter | Connect |
    /// | Any other `POST` of JSON, or of an `HttpBody` | REST |
    /// | Any other `POST` that isn't gRPC or gRPC-Web | 415 |
    ///
    /// A page on another site can send a `GET` or a form without a CORS preflight. So `GET` is
    /// refused with 405 unless the method is unary and its `idempotency_level` is
    /// `NO_SIDE_EFFECTS`.
    ///
    /// For a page on another origin, pass a CORS layer to [`Builder::front_layer`]. To let the page
    /// read metadata, expose its names, with `trailer-` in front of a unary call's trailers.
    ///
    /// - JSON requests are checked like REST requests, so use [`lenient`](Self::lenient) if clients
    ///   may have newer protos than the server. Responses omit default values.
    /// - With the `gzip` feature, requests may be compressed. Responses never are.
    /// - The service's `max_decoding_message_size` limits each message, both before and after
    ///   decompression. A larger one fails with `out_of_range`.
    /// - A message that can't be decoded fails with `invalid_argument`.
    /// - A request stream reaches the handler as it arrives, and its
    ///   [`body_timeout`](Self::body_timeout) only limits a pause inside a message.
    /// - If a call fails before its response starts, its trailers are sent as headers.
    /// - Services that aren't in the bindings, such as health checks, need gRPC or gRPC-Web.
    #[must_use]
    pub fn accept_connect(self) -> Self {
        self.with(|settings| settings.accepts_connect = true)
    }

    /// Sets the timeout for receiving a whole REST or Connect request body. The default is 30
    /// seconds. If you set a service's own `body_timeout`, that also limits each pause.
    #[must_use]
    pub fn body_timeout(self, body_timeout: Duration) -> Self {
        self.with(|settings| settings.body_timeout = body_timeout)
    }

    /// Sets how long a service has to start responding before the call fails with
    /// `DEADLINE_EXCEEDED`. Applies to all protocols.
    #[must_use]
    pub fn timeout(self, timeout: Duration) -> Self {
        self.with(|settings| settings.timeout = Some(timeout))
    }

    /// Ignores [input that wouldn't reach the handler](self#rejected-input), as grpc-gateway does.
    /// Note that a request with a misspelled `validateOnly` is then carried out for real.
    #[must_use]
    pub fn lenient(self) -> Self {
        self.with(|settings| settings.is_strict = false)
    }

    /// Allows a query parameter that isn't a request field, such as a `key` already checked by a
    /// proxy.
    #[must_use]
    pub fn ignore_parameter(self, name: impl Into<String>) -> Self {
        self.with(|settings| settings.ignored_parameters.push(name.into()))
    }

    /// Uses proto field names in responses: `page_size` instead of `pageSize`. Requests can always
    /// use either form, and the OpenAPI document only lists `pageSize`.
    #[must_use]
    pub fn proto_field_names(self) -> Self {
        self.with(|settings| settings.names = Names::Proto)
    }

    /// Prefixes response metadata as grpc-gateway does, so `etag` is sent as `Grpc-Metadata-Etag`
    /// instead of `Etag`.
    #[must_use]
    pub fn prefix_metadata(self) -> Self {
        self.with(|settings| settings.prefixes_metadata = true)
    }

    /// Lets pages at these origins, such as `https://app.example`, post forms and uploads with the
    /// user's credentials. An invalid origin is logged and ignored.
    ///
    /// A browser attaches cookies, a client certificate and Basic, Digest, Negotiate or NTLM
    /// credentials by itself. So the server refuses a `POST` from any other site that has them and
    /// needs no CORS preflight, because its media type is absent, `text/plain` or a form.
    ///
    /// Over plain HTTP, browsers don't name the site, so the server compares the last two labels of
    /// `Origin` with those of `Host` or `X-Forwarded-Host`. It can't do that for a loopback address
    /// or a name without a dot.
    ///
    /// To let the page read the response, you still need a CORS layer.
    #[must_use]
    pub fn trusted_origins(self, origins: impl IntoIterator<Item = impl AsRef<str>>) -> Self {
        self.with(|settings| {
            for origin in origins {
                if let Err(error) = settings.trusted_origins.add(origin.as_ref()) {
                    tracing::warn!("{error}");
                }
            }
        })
    }

    fn with(mut self, change: impl FnOnce(&mut Settings)) -> Self {
        change(Arc::make_mut(&mut self.settings));
        self
    }
}

impl<S> Layer<S> for RestLayer {
    type Service = Rest<S>;

    fn layer(&self, inner: S) -> Rest<S> {
        Rest { inner, layer: self.clone() }
    }
}

/// A gRPC service that also responds to REST and gRPC-Web.
#[derive(Debug, Clone)]
pub struct Rest<S> {
    inner: S,
    layer: RestLayer,
}

impl<S, RequestBody, ResponseBody> Service<http::Request<RequestBody>> for Rest<S>
where
    S: Service<http::Request<Body>, Response = http::Response<ResponseBody>>,
    S::Future: Send + 'static,
    S::Error: Into<StdError> + Send + 'static,
    RequestBody: HttpBody<Data = Bytes> + Send + 'static,
    RequestBody::Error: Into<StdError>,
    ResponseBody: HttpBody<Data = Bytes> + Send + 'static,
    ResponseBody::Error: Into<StdError>,
{
    type Response = http::Response<Body>;
    type Error = S::Error;
    type Future = Pin<Box<dyn Future<Output = Result<Self::Response, S::Error>> + Send>>;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), S::Error>> {
        self.inner.poll_ready(context)
    }

    fn call(&mut self, request: http::Request<RequestBody>) -> Self::Future {
        close_if_unread(request.map(Body::new), |request| self.dispatch(request))
    }
}

impl<S, ResponseBody> Rest<S>
where
    S: Service<http::Request<Body>, Response = http::Response<ResponseBody>>,
    S::Future: Send + 'static,
    S::Error: Into<StdError> + Send + 'static,
    ResponseBody: HttpBody<Data = Bytes> + Send + 'static,
    ResponseBody::Error: Into<StdError>,
{
    /// Serves a request with the protocol that it asks for.
    fn dispatch(&mut self, mut request: http::Request<Body>) -> Responding<S::Error> {
        let layer = &self.layer;
        let mut inner = Timed { service: &mut self.inner, timeout: layer.settings.timeout };

        if is_grpc_web(request.headers()) {
            // Later layers receive gRPC, which needs this version.
            *request.version_mut() = http::Version::HTTP_2;
            let responding = GrpcWebLayer::new().layer(inner).call(request);
            return Box::pin(async { responding.await.map(response::for_grpc_web) });
        }
        // tonic would call a handler whatever the HTTP method is.
        let accepts_connect = layer.settings.accepts_connect;
        if is_grpc(request.headers())
            && (request.method() == http::Method::POST || !accepts_connect)
        {
            return inner.call(request);
        }

        if accepts_connect && let Some(route) = layer.routes.find_by_grpc_path(request.uri().path())
        {
            match connect::negotiate(&request, route) {
                Protocol::Connect(codec) => {
                    let call = connect::Call::new(route, &layer.settings, codec);
                    return call.serve(request, inner);
                }
                Protocol::Refused(response) => return respond(response),
                Protocol::Rest => {}
            }
        }

        let found = match request.extensions().get() {
            Some(OwnRoute) => Err(Unmatched::Path),
            None => layer.routes.find(request.method(), request.uri().path()),
        };
        let unmatched = match found {
            Ok(matched) => return translate(request, matched, &layer.settings, inner),
            Err(unmatched) => unmatched,
        };
        let connect = ConnectCall::of_request(&request);
        match unmatched {
            Unmatched::Method(allowed) => respond(error::wrong_method(&allowed, connect.as_ref())),
            Unmatched::Path => {
                bar_from_services(&mut request);
                if layer.has_later_layers {
                    own_routes::hide_version(&mut request);
                }
                let responding = inner.call(request);
                Box::pin(async move {
                    Ok(own_routes::convert(responding.await.map_err(Into::into), connect.as_ref()))
                })
            }
        }
    }
}

/// Serves a request of REST with a gRPC service.
fn translate<E: Into<StdError> + Send + 'static>(
    request: http::Request<Body>,
    matched: Matched,
    settings: &Arc<Settings>,
    mut service: impl Service<http::Request<Body>, Future = Responding<E>>,
) -> Responding<E> {
    // Connect posts only to the gRPC path. On any other route, `connect=v1` can be a field and
    // `application/proto` an upload, so only the header counts there.
    let is_grpc_path = request.uri().path() == matched.route.grpc_uri.path();
    let connect = match ConnectCall::of_request(&request) {
        Some(ConnectCall::Json) => Some(&ConnectCall::Json),
        Some(call) if is_grpc_path => {
            return respond(call.unsupported(http::StatusCode::UNSUPPORTED_MEDIA_TYPE));
        }
        _ => None,
    };

    if cross_site::is_forgeable(&request, &settings.trusted_origins) {
        return respond(cross_site::refusal(&matched.route, connect));
    }
    if request::is_encoded(request.headers()) && matched.route.takes_upload() {
        return respond(error::encoded_upload(connect));
    }

    // tonic's server starts a timer after this call, and would report its expiry with the HTTP
    // status 200.
    let deadline = match request::deadline(request.headers()) {
        Ok(deadline) => deadline,
        Err(status) => return respond(error::refusal(&status, connect)),
    };
    let reply =
        Reply::new(Arc::clone(&matched.route), Arc::clone(settings), request.headers(), connect);
    let responding = service.call(request::to_grpc(request, matched, Arc::clone(settings)));

    Box::pin(async move {
        let converting = async {
            let response = responding.await.map_err(Into::<StdError>::into);
            reply.convert(response).await
        };
        Ok(until(deadline, converting).await.unwrap_or_else(|status| reply.failure(&status)))
    })
}

/// Waits for `work`, but no longer than the caller's deadline.
async fn until<T>(deadline: Option<Instant>, work: impl Future<Output = T>) -> Result<T, Status> {
    let Some(deadline) = deadline else { return Ok(work.await) };
    let result = tokio::time::timeout_at(deadline, work).await;
    result.map_err(|_| Status::deadline_exceeded("the deadline has passed"))
}

fn respond<E: Send + 'static>(response: http::Response<Body>) -> Responding<E> {
    Box::pin(std::future::ready(Ok(response)))
}

/// The service behind the layer, with the timeout of the server.
struct Timed<'s, S> {
    service: &'s mut S,
    timeout: Option<Duration>,
}

impl<S, B> Service<http::Request<Body>> for Timed<'_, S>
where
    S: Service<http::Request<Body>, Response = http::Response<B>>,
    S::Future: Send + 'static,
    S::Error: Send + 'static,
    B: HttpBody<Data = Bytes> + Send + 'static,
    B::Error: Into<StdError>,
{
    type Response = http::Response<Body>;
    type Error = S::Error;
    type Future = Responding<S::Error>;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), S::Error>> {
        self.service.poll_ready(context)
    }

    fn call(&mut self, request: http::Request<Body>) -> Self::Future {
        Box::pin(within(self.timeout, self.service.call(request)))
    }
}

/// Waits for the head of a gRPC response, but no longer than the timeout of the server.
async fn within<F, B, E>(
    timeout: Option<Duration>,
    responding: F,
) -> Result<http::Response<Body>, E>
where
    F: Future<Output = Result<http::Response<B>, E>>,
    B: HttpBody<Data = Bytes> + Send + 'static,
    B::Error: Into<StdError>,
{
    let result = match timeout {
        None => responding.await,
        Some(timeout) => match tokio::time::timeout(timeout, responding).await {
            Ok(result) => result,
            Err(_) => {
                return Ok(
                    Status::deadline_exceeded("the timeout of the server has passed").into_http()
                );
            }
        },
    };
    result.map(|response| response.map(Body::new))
}

/// tonic-web translates exactly these media types, and would pass others on unchanged.
fn is_grpc_web(headers: &http::HeaderMap) -> bool {
    let media_type = headers.get(http::header::CONTENT_TYPE).map(http::HeaderValue::as_bytes);
    let suffix = media_type.and_then(|name| name.strip_prefix(b"application/grpc-web"));
    matches!(suffix, Some(b"" | b"+proto" | b"-text" | b"-text+proto"))
}
