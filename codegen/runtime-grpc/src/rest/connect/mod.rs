//! Serves the [Connect protocol](https://connectrpc.com/docs/protocol) by turning each call into
//! gRPC.
//!
//! | | Unary method | Streaming method |
//! |---|---|---|
//! | Media type | `application/CODEC` | `application/connect+CODEC` |
//! | Body | The bare message | Envelopes, which are framed like gRPC's messages |
//! | Error | An HTTP status and a JSON body | 200, with the error in the last envelope |
//! | Trailers | Headers that start with `Trailer-` | In the last envelope |
//!
//! `negotiation` decides whether a request is Connect. `request` and `response` convert the call,
//! and `error` has the error format, which REST also uses for Connect clients.

mod error;
mod negotiation;
mod request;
mod response;

use std::pin::pin;
use std::sync::Arc;

use tonic::body::Body;
use tonic::codegen::http::{HeaderValue, Request};
use tonic::codegen::{Service, StdError};

pub(super) use self::error::{ConnectCall, error_json};
pub(super) use self::negotiation::{Protocol, negotiate};
use super::request::deadline;
use super::routes::Route;
use super::settings::Settings;
use super::{Responding, respond, until};

/// The encoding of a call's messages, in both directions.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Codec {
    Proto,
    Json,
}

/// A call that is served as Connect, with everything needed to convert its request and response.
#[derive(Clone)]
pub(super) struct Call {
    /// Any route of the method. Its HTTP rule doesn't apply.
    route: Arc<Route>,
    settings: Arc<Settings>,
    codec: Codec,
}

impl Call {
    pub(super) fn new(route: &Arc<Route>, settings: &Arc<Settings>, codec: Codec) -> Self {
        Self { route: Arc::clone(route), settings: Arc::clone(settings), codec }
    }

    pub(super) fn serve<E: Into<StdError> + Send + 'static>(
        self,
        request: Request<Body>,
        mut service: impl Service<Request<Body>, Future = Responding<E>>,
    ) -> Responding<E> {
        let converted = request::to_grpc(&self, request)
            .and_then(|request| Ok((deadline(request.headers())?, request)));
        let (deadline, request) = match converted {
            Ok(converted) => converted,
            Err(status) => return respond(response::failure(&self, &status)),
        };
        let responding = service.call(request);

        Box::pin(async move {
            let converting = async {
                let response = responding.await.map_err(Into::<StdError>::into);
                response::convert(&self, response).await
            };
            // If `until` took the future itself, each call would copy it several times.
            let response = until(deadline, pin!(converting)).await;
            Ok(response.unwrap_or_else(|status| response::failure(&self, &status)))
        })
    }

    fn media_type(&self) -> HeaderValue {
        HeaderValue::from_static(self.codec.media_type(&self.route))
    }
}

impl Codec {
    /// Returns the media type of the method's requests and successful responses.
    fn media_type(self, route: &Route) -> &'static str {
        match (self, has_envelopes(route)) {
            (Self::Proto, false) => "application/proto",
            (Self::Json, false) => "application/json",
            (Self::Proto, true) => "application/connect+proto",
            (Self::Json, true) => "application/connect+json",
        }
    }
}

/// If either direction is a stream, both use envelopes.
fn has_envelopes(route: &Route) -> bool {
    route.has_stream
}
