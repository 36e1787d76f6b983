//! A request stream whose source can fail.

use std::error::Error;
use std::sync::Arc;

use futures_core::Stream;
use tonic::codegen::tokio_stream::StreamExt as _;
use tonic::{Request, Status};

use super::observed::RequestError;

/// Turns a stream of `Result`s into the request stream of a standard service's method.
///
/// The first `Err` cancels the call, so the server doesn't take the messages before it for a
/// complete request. The call then fails with `CANCELLED`, and the error is its
/// [`source`](Error::source).
///
/// Use it for any source that can fail, such as a file or a handler's
/// [`Receiver`](crate::standard::Receiver): `client.upload(grpc::try_request(chunks)).await?`.
pub fn try_request<Q, E: Into<Box<dyn Error + Send + Sync>>>(
    messages: impl Stream<Item = Result<Q, E>>,
) -> Request<impl Stream<Item = Q>> {
    let mut request = Request::new(());
    let cancellation = request.cancellation_handle();
    let failure = RequestError::default();
    request.extensions_mut().insert(failure.clone());

    let cancel = move |error: E| {
        let mut status = Status::cancelled("the request stream failed");
        status.set_source(Arc::from(error.into()));
        failure.set(status);
        cancellation.clone().cancel();
    };
    let messages = messages.map(move |item| item.map_err(&cancel)).then(async |item| match item {
        Ok(message) => message,
        // The end of the stream would tell the server that the request is complete.
        Err(()) => std::future::pending().await,
    });
    request.map(|()| messages)
}
