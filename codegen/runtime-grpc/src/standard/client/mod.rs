//! The part of a client that is the same for every service.

mod any_problem;
mod attempts;
mod call_error;
mod limits;
mod messages;
mod observed;
mod paging;
mod request_stream;
mod retries;
mod try_request;

use std::fmt;
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use counterpart_core::forwarding::{IncomingCall, REQUEST_ID, upstream_time};
use futures_core::Stream;
use prost::Message;
use tokio::time::Instant;
use tonic::body::Body;
use tonic::client::{Grpc, GrpcService};
use tonic::codegen::http::uri::{PathAndQuery, Uri};
use tonic::codegen::{Body as HttpBody, StdError};
use tonic::metadata::errors::InvalidMetadataValue;
use tonic::metadata::{AsciiMetadataKey, AsciiMetadataValue};
use tonic::{Code, GrpcMethod, Request, Response, Status, TimeoutExpired};
use tonic_prost::ProstEncoder;

pub use self::any_problem::AnyProblem;
use self::attempts::Attempts;
pub use self::call_error::CallError;
use self::limits::Limits;
pub use self::messages::Messages;
use self::observed::{Observed, RequestError};
pub use self::paging::{ListItems, ListPages, PageFields};
use self::request_stream::StreamSlot;
use self::retries::SharedPolicy;
pub use self::retries::{MethodName, Retries};
pub use self::try_request::try_request;
use super::MethodError;
use super::codec::{Count, LimitedCodec, SharedEncoder};
use crate::decoded_size::{DecodedLimit, MessageSizes};
use crate::interruption::CancelOnDrop;
use crate::span::RpcSpan;
use crate::timeout::{MAX_TIMEOUT, requested_timeout};

/// A service that a client can send requests through: a `Channel` or a [`Server`](super::Server),
/// optionally wrapped in layers and interceptors.
///
/// The `tls` feature uses rustls. To use another library, such as OpenSSL, replace the channel with
/// a hyper client. Build a `hyper_util::client::legacy::Client` with `http2_only(true)` and a
/// connector for that library that advertises `h2` via ALPN. Pass it to
/// `Client::with_origin(hyper_client, uri)`, where `uri` is a `Uri` such as `https://shop.example`.
///
/// `Client::new` won't work here, because its requests only include a path, and hyper also needs
/// the scheme and host. You can use any other HTTP/2 tower service that satisfies this trait's
/// bounds.
pub trait Transport:
    GrpcService<
        Body,
        Future: Send,
        Error: Into<StdError>,
        ResponseBody: HttpBody<Data = Bytes, Error: Into<StdError> + Send> + Send + 'static,
    > + Clone
    + Send
    + Sync
{
}

impl<T> Transport for T
where
    T: GrpcService<Body> + Clone + Send + Sync,
    T::Future: Send,
    T::ResponseBody: HttpBody<Data = Bytes> + Send + 'static,
    <T::ResponseBody as HttpBody>::Error: Into<StdError> + Send,
{
}

/// A method of a generated client.
#[derive(Debug, Clone, Copy)]
pub struct Method {
    /// `/service/method`
    pub path: &'static str,
    /// The timeout in the contract.
    pub timeout: Option<Duration>,
}

/// The content of a generated client.
#[derive(Clone)]
pub struct Client<T> {
    /// The transport, with compression and limits.
    pub grpc: Grpc<Observed<T>>,
    /// Replaces the timeouts of the contract.
    pub timeout: Option<Duration>,
    /// Set if `grpc` limits the size of requests.
    pub has_request_limit: bool,
    decoded_limit: DecodedLimit,
    /// The time by which every call must end, whatever its own timeout is.
    forwarded_deadline: Option<Instant>,
    /// How much of a response stream the forwarded deadline covers.
    stream_coverage: Coverage,
    metadata: Vec<(AsciiMetadataKey, AsciiMetadataValue)>,
    retries: Option<Arc<SharedPolicy>>,
    /// Names the server in spans. It is empty for a channel, which does not reveal its address.
    origin: Uri,
}

/// The part of a call that a forwarded deadline covers.
#[derive(Clone, Copy)]
enum Coverage {
    WholeCall,
    /// Everything up to the response headers.
    Opening,
}

impl<T: Transport> Client<T> {
    /// A client without a timeout and without metadata.
    pub fn new(transport: T, origin: Uri, sizes: &'static MessageSizes) -> Self {
        let grpc = Grpc::with_origin(Observed(transport), origin.clone());
        Self {
            grpc,
            timeout: None,
            has_request_limit: false,
            decoded_limit: DecodedLimit::new(sizes),
            forwarded_deadline: None,
            stream_coverage: Coverage::WholeCall,
            metadata: Vec::new(),
            retries: None,
            origin,
        }
    }

    /// Limits the memory of each decoded response.
    #[must_use]
    pub fn with_decoded_limit(mut self, bytes: usize) -> Self {
        self.decoded_limit.bytes = bytes;
        self
    }

    /// Returns a client with this retry policy and a new retry budget.
    #[must_use]
    pub fn with_retries(&self, retries: Retries) -> Self {
        Self { retries: Some(Arc::new(SharedPolicy::new(retries))), ..self.clone() }
    }

    /// Returns a client whose calls all end shortly before `call`'s deadline.
    #[must_use]
    pub fn with_deadline_from(&self, call: &impl IncomingCall) -> Self {
        let deadline = upstream_time(call).map(|time| Instant::now() + time.min(MAX_TIMEOUT));
        Self { forwarded_deadline: deadline, stream_coverage: Coverage::WholeCall, ..self.clone() }
    }

    /// Like [`with_deadline_from`](Self::with_deadline_from), but response streams only have to
    /// open in time.
    #[must_use]
    pub fn with_opening_deadline_from(&self, call: &impl IncomingCall) -> Self {
        Self { stream_coverage: Coverage::Opening, ..self.with_deadline_from(call) }
    }

    /// Returns a client that sends `call`'s request ID, if it has one.
    #[must_use]
    pub fn with_request_id_from(&self, call: &impl IncomingCall) -> Self {
        let mut client = self.clone();
        if let Some(id) = IncomingCall::request_id_of(call) {
            // A value that arrived in a header is always valid metadata.
            let _ = client.set_metadata(REQUEST_ID, id);
        }
        client
    }

    /// Returns a client that sends `call`'s `authorization` value instead of its own.
    #[must_use]
    pub fn with_token_from(&self, call: &impl IncomingCall) -> Self {
        let mut client = self.clone();
        // An anonymous caller must not gain the service's own privileges.
        client.metadata.retain(|(key, _)| key != "authorization");
        if let Some(token) = call.authorization() {
            // A value that arrived in a header is always valid metadata.
            let _ = client.set_metadata("authorization", token);
        }
        client
    }

    /// Sends a value with every request that has none for this key.
    ///
    /// # Panics
    ///
    /// If `key` is not a valid name for text metadata.
    pub fn set_metadata(
        &mut self,
        key: &'static str,
        value: &str,
    ) -> Result<(), InvalidMetadataValue> {
        let mut value = AsciiMetadataValue::try_from(value)?;
        // Most such values are credentials.
        value.set_sensitive(true);
        let key = AsciiMetadataKey::from_bytes(key.as_bytes())
            .expect("the key is a valid name for text metadata");
        self.metadata.retain(|(other, _)| *other != key);
        self.metadata.push((key, value));
        Ok(())
    }

    /// One request message, one response message.
    pub async fn unary<Q, R, E>(
        &self,
        method: Method,
        mut request: Request<Q>,
    ) -> Result<Response<R>, CallError<E>>
    where
        Q: Message + 'static,
        R: Message + Default + 'static,
        E: MethodError,
    {
        let mut limits = self.prepare(method, Coverage::WholeCall, &mut request);
        let attempts = Attempts::new(method, self.retries.as_deref(), limits.deadline);
        let call = pin!(attempts.run(
            request.map(Arc::new),
            |_| true,
            |request| async move {
                let codec = self.codec::<SharedEncoder<Q>, R>(method, Count::One);
                self.ready().await?.unary(request, method.path(), codec).await
            }
        ));
        let response = limits.apply::<_, E>(call).await?;
        limits.span.end(Code::Ok);
        Ok(response)
    }

    /// A request stream, one response message.
    pub async fn client_stream<S, R, E>(
        &self,
        method: Method,
        mut request: Request<S>,
    ) -> Result<Response<R>, CallError<E>>
    where
        S: Stream<Item: Message + 'static> + Send + 'static,
        R: Message + Default + 'static,
        E: MethodError,
    {
        let mut limits = self.prepare(method, Coverage::WholeCall, &mut request);
        let _requests = CancelOnDrop::new(&mut request);
        let attempts = Attempts::new(method, None, limits.deadline);
        let request = request.map(StreamSlot::new);
        let call = pin!(attempts.run(request, StreamSlot::is_filled, |request| async move {
            let codec = self.codec::<ProstEncoder<S::Item>, R>(method, Count::One);
            let request = request.map(StreamSlot::lend);
            self.ready().await?.client_streaming(request, method.path(), codec).await
        }));
        let response = limits.apply::<_, E>(call).await?;
        limits.span.end(Code::Ok);
        Ok(response)
    }

    /// One request message, a response stream.
    pub async fn server_stream<Q, R, E>(
        &self,
        method: Method,
        mut request: Request<Q>,
    ) -> Result<Response<Messages<R, E>>, CallError<E>>
    where
        Q: Message + 'static,
        R: Message + Default + 'static,
        E: MethodError,
    {
        let mut limits = self.prepare(method, self.stream_coverage, &mut request);
        let attempts = Attempts::new(method, self.retries.as_deref(), limits.deadline)
            .with_opening_deadline(limits.opening_deadline);
        let call = pin!(attempts.run(
            request.map(Arc::new),
            |_| true,
            |request| async move {
                let codec = self.codec::<SharedEncoder<Q>, R>(method, Count::Many);
                self.ready().await?.server_streaming(request, method.path(), codec).await
            }
        ));
        let response = limits.apply::<_, E>(call).await?;
        Ok(response.map(|messages| Messages::new(messages, limits, None)))
    }

    /// A request stream, a response stream.
    pub async fn duplex<S, R, E>(
        &self,
        method: Method,
        mut request: Request<S>,
    ) -> Result<Response<Messages<R, E>>, CallError<E>>
    where
        S: Stream<Item: Message + 'static> + Send + 'static,
        R: Message + Default + 'static,
        E: MethodError,
    {
        let mut limits = self.prepare(method, self.stream_coverage, &mut request);
        let requests = CancelOnDrop::new(&mut request);
        let attempts = Attempts::new(method, None, limits.deadline);
        let request = request.map(StreamSlot::new);
        let call = pin!(attempts.run(request, StreamSlot::is_filled, |request| async move {
            let codec = self.codec::<ProstEncoder<S::Item>, R>(method, Count::Many);
            let request = request.map(StreamSlot::lend);
            self.ready().await?.streaming(request, method.path(), codec).await
        }));
        let response = limits.apply::<_, E>(call).await?;
        Ok(response.map(|messages| Messages::new(messages, limits, Some(requests))))
    }

    /// Adds the client's metadata, the trace and the timeout to a request, and returns what is
    /// needed to follow the call.
    fn prepare<Q>(&self, method: Method, coverage: Coverage, request: &mut Request<Q>) -> Limits {
        for (key, value) in &self.metadata {
            if !request.metadata().contains_key(key) {
                request.metadata_mut().insert(key.clone(), value.clone());
            }
        }
        let full_name = method.full_name();
        let span = RpcSpan::client(&full_name, Some(&self.origin), request.metadata_mut().as_mut());
        // The server mustn't learn of an opening deadline, or it would end the stream.
        let (time_left, opening_deadline) = match coverage {
            Coverage::WholeCall => (self.time_left(), None),
            Coverage::Opening => (None, self.forwarded_deadline),
        };
        let timeout = self.apply_timeout(method, time_left, request);
        if self.has_request_limit {
            request.extensions_mut().get_or_insert_default::<RequestError>();
        }
        let request_error = request.extensions().get().cloned();
        let deadline = timeout.map(|timeout| Instant::now() + timeout);
        Limits { method: full_name, deadline, opening_deadline, request_error, span }
    }

    /// Returns the call's timeout, and sets it on the request.
    fn apply_timeout<Q>(
        &self,
        method: Method,
        time_left: Option<Duration>,
        request: &mut Request<Q>,
    ) -> Option<Duration> {
        let requested = requested_timeout(request.metadata());
        let default = self.timeout.or(method.timeout).filter(|timeout| *timeout < MAX_TIMEOUT);
        let timeout = requested.or(default).into_iter().chain(time_left).min()?;
        if requested != Some(timeout) {
            request.set_timeout(timeout);
        }
        Some(timeout)
    }

    fn codec<E, R>(&self, method: Method, responses: Count) -> LimitedCodec<E, R> {
        LimitedCodec::new(responses, method.path, self.decoded_limit)
    }

    fn time_left(&self) -> Option<Duration> {
        Some(self.forwarded_deadline?.saturating_duration_since(Instant::now()))
    }

    async fn ready(&self) -> Result<Grpc<Observed<T>>, Status> {
        if self.time_left() == Some(Duration::ZERO) {
            return Err(Status::from_error(Box::new(TimeoutExpired(()))));
        }
        let mut grpc = self.grpc.clone();
        grpc.ready().await.map_err(|error| Status::from_error(error.into()))?;
        Ok(grpc)
    }
}

impl<T> fmt::Debug for Client<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Client").field("timeout", &self.timeout).finish_non_exhaustive()
    }
}

impl Method {
    /// Returns `package.Service/Method`.
    fn full_name(self) -> &'static str {
        self.path.trim_start_matches('/')
    }

    /// Adds the extension that tracing and metrics layers read. Adding it last means that most
    /// calls have no extensions to clone for each attempt.
    fn label<Q>(self, mut request: Request<Q>) -> Request<Q> {
        let (service, name) = self.full_name().split_once('/').unwrap_or_default();
        request.extensions_mut().insert(GrpcMethod::new(service, name));
        request
    }

    fn path(self) -> PathAndQuery {
        PathAndQuery::from_static(self.path)
    }
}
