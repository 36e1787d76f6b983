//! Reads the requests of standard and strict services, within their limits on memory and time.
//!
//! tonic's reader allocates whatever length a caller announces, and keeps its largest buffer for as
//! long as a stream is open. No budget could account for that, so tonic only gets a request's head.
//!
//! `body` charges and times the bytes, also for REST and Connect. [`MessageReader`] decodes them,
//! `codec` connects to tonic, and `settings` has the limits.

mod body;
mod codec;
mod settings;

use std::fmt;
use std::future::poll_fn;
use std::sync::Arc;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use bytes::{Bytes, BytesMut};
use counterpart_core::guards::budget::Reservation;
use prost::{DecodeError, Message};
use tonic::body::Body;
use tonic::codec::CompressionEncoding;
use tonic::codegen::http::Request;
use tonic::codegen::http::uri::PathAndQuery;
use tonic::{Code, Status};

pub(crate) use self::body::RequestBody;
#[cfg(feature = "rest")]
pub(crate) use self::body::too_slow;
pub use self::codec::ResponseFuture;
pub(crate) use self::codec::{Once, refuse_unless_grpc};
pub(crate) use self::settings::{MessageSettings, message_setters};
use crate::decoded_size::Direction;
use crate::field_guards::MethodGuards;
use crate::frames::Frame;
pub(crate) use crate::standard::codec::Count;
use crate::standard::codec::{Input, SHORT_MESSAGE, several_messages};

pub(crate) const DEFAULT_BODY_TIMEOUT: Duration = Duration::from_secs(30);

/// The part of the memory budget that a request holds, until this is dropped.
#[derive(Debug)]
pub(crate) struct Charge {
    _measured: Reservation,
    _bound: Reservation,
}

pub(crate) struct MessageReader<Q> {
    body: RequestBody,
    count: Count,
    settings: Arc<MessageSettings>,
    path: Option<PathAndQuery>,
    encoding: Option<CompressionEncoding>,
    decode: fn(Input<'_>) -> Result<Q, DecodeError>,
    encode: fn(&Q) -> Vec<u8>,
    guards: Option<&'static MethodGuards>,
    /// The status for a message that can't be decoded. gRPC prescribes `INTERNAL`.
    pub(crate) corrupt_code: Code,
    /// The latest message's share of [`MessageSettings::bounds`].
    bound: Reservation,
    /// What the latest message was charged in the budget, and in the bounds.
    last_size: usize,
    last_bound: usize,
}

/// Omits the unread bytes, which can contain secrets.
impl<Q> fmt::Debug for MessageReader<Q> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("MessageReader").field("path", &self.path).finish_non_exhaustive()
    }
}

impl<Q: Message + Default> MessageReader<Q> {
    /// Takes the body out of a request. The box keeps each future of the call from copying this.
    pub(crate) fn new(
        request: &mut Request<Body>,
        count: Count,
        settings: Arc<MessageSettings>,
    ) -> Box<Self> {
        let pause = Some(settings.body_timeout.unwrap_or(DEFAULT_BODY_TIMEOUT));
        let explain: fn(Status) -> Status = match count {
            Count::One => std::convert::identity,
            Count::Many => |_| Status::aborted("the request stream was cut off"),
        };
        let corrupt_code = Code::Internal;
        // The REST layer times its own reading, and its errors have to reach the caller.
        #[cfg(feature = "rest")]
        let (pause, explain, corrupt_code) =
            match request.extensions().get::<crate::rest::Translated>() {
                Some(translated) => {
                    translated.service.set(&settings);
                    (None, std::convert::identity as _, translated.corrupt_code)
                }
                None => (pause, explain, corrupt_code),
            };

        let is_named = |encoding: &CompressionEncoding| {
            request.headers().get("grpc-encoding").is_some_and(|name| *name == encoding.to_string())
        };
        Box::new(Self {
            encoding: settings.accepted_encodings.iter().copied().find(is_named),
            path: request.uri().path_and_query().cloned(),
            body: RequestBody::new(std::mem::take(request.body_mut()), &settings, pause, explain),
            count,
            decode: |input| Q::decode(input),
            encode: Q::encode_to_vec,
            guards: settings.field_guards.method(request.uri().path()),
            corrupt_code,
            bound: Reservation::for_request(Arc::clone(&settings.bounds)),
            last_size: 0,
            last_bound: 0,
            settings,
        })
    }
}

impl<Q> MessageReader<Q> {
    /// Reads a request that isn't a stream to its end, and returns its message for `accept`.
    pub(crate) async fn only_message(&mut self) -> Result<Bytes, Status> {
        let message = poll_fn(|context| self.poll_encoded(context)).await?;
        let message = message.ok_or_else(|| Status::internal("the request has no message"))?;
        match poll_fn(|context| self.poll_encoded(context)).await? {
            None => Ok(message),
            Some(_) => Err(several_messages()),
        }
    }

    /// Reads a stream's next message for `accept`, and ends the charge for the previous one. Stop
    /// after `None` or an error.
    pub(crate) fn poll_next(
        &mut self,
        context: &mut Context<'_>,
    ) -> Poll<Result<Option<Bytes>, Status>> {
        self.body.release_frames();
        self.bound.resize(0);
        let message = ready!(self.poll_encoded(context))?;
        if message.is_none() {
            // Otherwise, an upload of one large message would be free while its handler stores it.
            // This can't fail, since the request is complete.
            self.body.reservation.add(self.last_size);
            self.bound.add(self.last_bound);
        }
        Poll::Ready(Ok(message))
    }

    /// Decodes and validates a message, and applies the method's field guards.
    #[inline]
    pub(crate) fn accept(
        &mut self,
        encoded: Bytes,
        check: impl FnOnce(&Q) -> Result<(), Status>,
    ) -> Result<Q, Status> {
        let guards = self.guards;
        let enums = guards.filter(|guards| !guards.enums.is_empty());
        // `decode` consumes the bytes. Its errors and the contract's own rules come first.
        let enums = enums.map(|guards| guards.check_enums(&encoded));

        let message = self.decode(encoded)?;
        check(&message)?;
        enums.transpose()?;
        match guards.filter(|guards| !guards.request.is_empty()) {
            Some(guards) => self.clear_output_only(message, guards),
            None => Ok(message),
        }
    }

    /// This follows validation, or a rule on an `OUTPUT_ONLY` field could refuse every request. It
    /// encodes the message again, since the received bytes can have a `oneof` member that a later
    /// one replaced, and that was never validated.
    fn clear_output_only(&self, message: Q, guards: &MethodGuards) -> Result<Q, Status> {
        let encoded = (self.encode)(&message);
        let filter = self.settings.field_guards.output_only;
        let filtered = filter.apply(guards.request, &encoded, guards.kept);
        if filtered.as_ref() == Some(&encoded) {
            return Ok(message);
        }

        drop((message, encoded));
        let decoded =
            filtered.and_then(|rest| (self.decode)(Input { rest: &rest, shared: None }).ok());
        decoded.ok_or_else(|| Status::internal("failed to clear the request's output-only fields"))
    }

    /// Charges the memory that a message will take, and then decodes it.
    fn decode(&mut self, encoded: Bytes) -> Result<Q, Status> {
        let decoded_size = self.measure(&encoded)?;
        if decoded_size > 0 {
            self.body.charge(decoded_size)?;
        }
        self.last_size = encoded.len() + decoded_size;

        let decoded = if encoded.len() > SHORT_MESSAGE {
            // This copies a slice of the connection's buffer, which a `bytes` field would keep.
            let shared = BytesMut::from(encoded).freeze();
            (self.decode)(Input { rest: &shared, shared: Some(&shared) })
        } else {
            (self.decode)(Input { rest: &encoded, shared: None })
        };
        decoded.map_err(|error| Status::new(self.corrupt_code, error.to_string()))
    }

    pub(crate) fn into_charge(self) -> Charge {
        Charge { _measured: self.body.reservation, _bound: self.bound }
    }

    fn poll_encoded(&mut self, context: &mut Context<'_>) -> Poll<Result<Option<Bytes>, Status>> {
        let limit = self.settings.max_request_size;
        Poll::Ready(match ready!(self.body.poll_frame(context, self.count, limit))? {
            Some(Frame { flags: 0, message: Some(message), .. }) => Ok(Some(message)),
            Some(frame) => {
                let message = codec::unpack(frame, self.encoding, limit)?;
                self.body.charge(message.len()).map(|()| Some(message))
            }
            // This is tonic's text, which clients may know.
            None if self.body.is_inside_frame() => {
                Err(Status::internal("Unexpected EOF decoding stream."))
            }
            None => Ok(None),
        })
    }

    /// Returns the size of a message's lists, maps and boxes, or zero if its bound is charged.
    fn measure(&mut self, encoded: &[u8]) -> Result<usize, Status> {
        let limit = self.settings.decoded_limit;
        let path = self.path.as_ref().map_or("", PathAndQuery::path);
        let bound = limit.upper_bound(path, Direction::Request, encoded.len());
        if bound <= limit.bytes.min(self.settings.largest_bound) && self.bound.resize(bound) {
            self.last_bound = bound;
            return Ok(0);
        }
        self.last_bound = 0;
        limit.measure(path, Direction::Request, encoded, self.corrupt_code)
    }
}
