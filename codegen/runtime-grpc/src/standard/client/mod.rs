//! The part of a client that is the same for every service.

mod call_error;
mod messages;

use std::fmt;
use std::time::Duration;

use bytes::Bytes;
use futures_core::Stream;
use prost::Message;
use tokio::time::Instant;
use tonic::body::Body;
use tonic::client::{Grpc, GrpcService};
use tonic::codegen::http::uri::PathAndQuery;
use tonic::codegen::{Body as HttpBody, StdError};
use tonic::metadata::errors::InvalidMetadataValue;
use tonic::metadata::{AsciiMetadataKey, AsciiMetadataValue};
use tonic::{CancellationHandle, GrpcMethod, Request, Response, Status};
use tonic_prost::ProstCodec;

pub use self::call_error::CallError;
pub use self::messages::Messages;
use super::MethodError;
use crate::timeout::{MAX_TIMEOUT, requested_timeout};

/// What a client sends its requests to: a `Channel`, a [`Server`](super::Server), or either behind layers and interceptors.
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
    pub grpc: Grpc<T>,
    /// Replaces the timeouts of the contract.
    pub timeout: Option<Duration>,
    metadata: Vec<(AsciiMetadataKey, AsciiMetadataValue)>,
}

impl<T: Transport> Client<T> {
    /// A client without a timeout and without metadata.
    pub fn new(grpc: Grpc<T>) -> Self {
        Self { grpc, timeout: None, metadata: Vec::new() }
    }

    /// Sends a value with every request that has none for this key.
    ///
    /// # Panics
    ///
    /// If `key` is not a valid name for text metadata.
    pub fn set_metadata(&mut self, key: &'static str, value: &str) -> Result<(), InvalidMetadataValue> {
        let mut value = AsciiMetadataValue::try_from(value)?;
        // Most such values are credentials.
        value.set_sensitive(true);
        let key = AsciiMetadataKey::from_bytes(key.as_bytes()).expect("the key is a valid name for text metadata");
        self.metadata.retain(|(other, _)| *other != key);
        self.metadata.push((key, value));
        Ok(())
    }

    /// One request message, one response message.
    pub async fn unary<Q, R, E>(&self, method: Method, mut request: Request<Q>) -> Result<Response<R>, CallError<E>>
    where
        Q: Message + 'static,
        R: Message + Default + 'static,
        E: MethodError,
    {
        let deadline = self.prepare(method, &mut request);
        within(deadline, async { self.ready().await?.unary(request, method.path(), ProstCodec::default()).await }).await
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
        let deadline = self.prepare(method, &mut request);
        let _requests = CancelOnDrop(Some(request.cancellation_handle()));
        let call = async { self.ready().await?.client_streaming(request, method.path(), ProstCodec::default()).await };
        within(deadline, call).await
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
        let deadline = self.prepare(method, &mut request);
        let call = async { self.ready().await?.server_streaming(request, method.path(), ProstCodec::default()).await };
        Ok(within(deadline, call).await?.map(|messages| Messages::new(messages, deadline, None)))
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
        let deadline = self.prepare(method, &mut request);
        let requests = CancelOnDrop(Some(request.cancellation_handle()));
        let call = async { self.ready().await?.streaming(request, method.path(), ProstCodec::default()).await };
        Ok(within(deadline, call).await?.map(|messages| Messages::new(messages, deadline, Some(requests))))
    }

    /// Adds the client's metadata and timeout to a request, and returns its deadline.
    fn prepare<Q>(&self, method: Method, request: &mut Request<Q>) -> Option<Instant> {
        for (key, value) in &self.metadata {
            if !request.metadata().contains_key(key) {
                request.metadata_mut().insert(key.clone(), value.clone());
            }
        }
        // Layers for tracing and metrics read this.
        let (service, name) = method.path.trim_start_matches('/').split_once('/').unwrap_or_default();
        request.extensions_mut().insert(GrpcMethod::new(service, name));
        let timeout = requested_timeout(request.metadata()).or_else(|| {
            let timeout = self.timeout.or(method.timeout).filter(|timeout| *timeout < MAX_TIMEOUT)?;
            request.set_timeout(timeout);
            Some(timeout)
        });
        timeout.map(|timeout| Instant::now() + timeout)
    }

    async fn ready(&self) -> Result<Grpc<T>, Status> {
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
    fn path(self) -> PathAndQuery {
        PathAndQuery::from_static(self.path)
    }
}

async fn within<T, E: MethodError>(
    deadline: Option<Instant>,
    call: impl Future<Output = Result<T, Status>>,
) -> Result<T, CallError<E>> {
    let result = match deadline {
        Some(deadline) => tokio::time::timeout_at(deadline, call).await.map_err(|_| CallError::timeout())?,
        None => call.await,
    };
    result.map_err(|status| CallError::from_status_with_deadline(status, deadline))
}

/// Stops a request stream. The connection would otherwise keep sending it after the caller has lost interest.
#[derive(Debug)]
struct CancelOnDrop(Option<CancellationHandle>);

impl Drop for CancelOnDrop {
    fn drop(&mut self) {
        if let Some(handle) = self.0.take() {
            handle.cancel();
        }
    }
}
