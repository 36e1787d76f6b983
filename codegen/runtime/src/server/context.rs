//! The parts of a request that are known before its body arrives.

use super::content::receive;
use super::handling::write::WriteState;
use super::phase_groups::Plan;
use super::policies::policy::{Canonical, GateId};
use super::request_id::RequestId;
use super::routing::captures::Captures;
use super::routing::router::SkippedRouter;
use super::surface::Operation;
use crate::json::decoding::meter::Room;
use crate::json::{Mode, Tape, Value};
use crate::message::Place;
use crate::message::body::BodyError;
use crate::message::body::watch::Watch;
use crate::message::fields::{Fields, Sources};
use crate::message::percent::{Plus, decode};
use crate::message::query_repair::with_joined_lists;
use axum::extract::OriginalUri;
use counterpart_core::guards::budget::{Budget, Reservation};
use std::borrow::Cow;
use std::fmt;
use std::sync::{Arc, OnceLock};
use std::time::Instant;

/// The parts of a request that are known before its body arrives.
pub struct Context {
    pub(super) plan: Arc<Plan>,
    pub(super) parts: http::request::Parts,
    pub(super) captures: Captures,
    pub(super) request_id: RequestId,
    pub(super) deadline: Option<Instant>,
    pub(super) checks_responses: bool,
    pub(super) mode: Mode,
    pub(super) decoded_limit: usize,
    /// Set if the handler reads the body, or parts of it.
    pub(super) body_watch: OnceLock<Arc<Watch>>,
    pub(super) skipped_router: Option<SkippedRouter>,
    /// The memory of the service, which applies unless the request comes from `serve`.
    pub(super) budget: Arc<Budget>,
    /// Set if the body is too small for a reservation, but the decoded request needs one.
    pub(super) reservation: OnceLock<Arc<Reservation>>,
    pub(super) write: WriteState,
}

/// The target and the header fields are omitted, because they contain credentials.
impl fmt::Debug for Context {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Context")
            .field("operation", &self.operation().id)
            .field("request_id", &self.request_id)
            .finish_non_exhaustive()
    }
}

/// The memory stays taken until the handler has returned and has dropped its `Call`.
impl Room for Context {
    fn grant(&self, bytes: usize) -> bool {
        self.reservation().grant(bytes)
    }

    fn give_back(&self, bytes: usize) {
        self.reservation().give_back(bytes);
    }

    fn limit(&self) -> Option<usize> {
        Some(self.decoded_limit)
    }
}

/// The room for the items of a stream. The context holds it, so it cannot be the context itself.
#[derive(Debug)]
pub(super) struct ItemRoom {
    reservation: Arc<Reservation>,
    limit: usize,
}

impl Room for ItemRoom {
    fn grant(&self, bytes: usize) -> bool {
        self.reservation.grant(bytes)
    }

    fn give_back(&self, bytes: usize) {
        self.reservation.give_back(bytes);
    }

    fn limit(&self) -> Option<usize> {
        Some(self.limit)
    }
}

/// The target that the client sent. In a nested service, the path of the request lacks the prefix.
pub(super) fn sent_uri(parts: &http::request::Parts) -> &http::Uri {
    parts.extensions.get::<OriginalUri>().map_or(&parts.uri, |original| &original.0)
}

pub(super) fn sent_path(parts: &http::request::Parts) -> &str {
    sent_uri(parts).path()
}

impl Context {
    pub(super) fn operation(&self) -> &'static Operation {
        self.plan.operation
    }

    /// The handler of a pass-through operation has no deadline, because it may receive a body for a
    /// long time.
    pub(super) fn handler_deadline(&self) -> Option<Instant> {
        self.deadline.filter(|_| !self.plan.is_pass_through)
    }

    pub(super) fn watch_body(&self) -> Arc<Watch> {
        self.body_watch.get_or_init(Arc::default).clone()
    }

    /// Returns the reason why reading the request's body has failed in the handler, if it has.
    #[inline]
    pub(super) fn take_body_error(&self) -> Option<BodyError> {
        self.body_watch.get()?.take_error()
    }

    /// The request's share of the memory budget.
    fn reservation(&self) -> &Arc<Reservation> {
        receive::reservation(&self.parts.extensions).unwrap_or_else(|| {
            self.reservation.get_or_init(|| {
                #[cfg(feature = "serve")]
                if let Some(peer) = self.peer() {
                    return Arc::new(Reservation::for_connection(peer.usage.clone()));
                }
                Arc::new(Reservation::for_request(self.budget.clone()))
            })
        })
    }

    pub(super) fn room_for_items(&self) -> ItemRoom {
        ItemRoom { reservation: self.reservation().clone(), limit: self.decoded_limit }
    }

    /// The request's connection, if it comes from `serve`.
    #[cfg(feature = "serve")]
    pub(super) fn peer(&self) -> Option<&super::serving::Peer> {
        let skipped = self.skipped_router.as_ref().map(|router| &router.peer);
        skipped.or_else(|| self.parts.extensions.get())
    }

    /// The extensions of the request, including those of a router that it has skipped.
    pub(super) fn extensions(&self) -> &http::Extensions {
        self.skipped_router
            .as_ref()
            .map_or(&self.parts.extensions, |router| router.extensions(&self.parts))
    }

    /// The path of the request, as problems name it.
    pub(super) fn instance(&self) -> &str {
        sent_path(&self.parts)
    }

    /// Converts the parameters to JSON.
    pub(super) fn parameters(&self) -> Fields {
        let query = self.parts.uri.query().unwrap_or_default();
        let fields = self.parameters_with_query(query);
        if !fields.faults.is_empty()
            && self.mode.is_lenient()
            && let Some(query) = with_joined_lists(query, &fields)
        {
            return self.parameters_with_query(&query);
        }
        fields
    }

    fn parameters_with_query(&self, query: &str) -> Fields {
        let sources = Sources {
            method: self.parts.method.as_str(),
            path: &|name| self.capture(name),
            query,
            headers: &self.parts.headers,
        };
        let mut fields = Fields::read_with(&self.plan.layout, &sources);
        self.plan.traversal_check.apply(self.parts.uri.path(), &mut fields);
        fields
    }

    fn capture(&self, name: &str) -> Option<&str> {
        self.captures.get(name, self.parts.uri.path())
    }

    /// The text of a path parameter.
    pub(super) fn path(&self, name: &str) -> Option<String> {
        decode(&self.unpadded_capture(name)?, Plus::Itself).map(Cow::into_owned)
    }

    /// A tolerant server's handler reads `007` as 7, so permissions, audit entries and cursors have
    /// to refer to 7 too.
    fn unpadded_capture(&self, name: &str) -> Option<Cow<'_, str>> {
        let raw = self.capture(name)?;
        let rule = if self.mode.is_lenient() { self.path_parameter(name) } else { None };
        let number = rule.and_then(|rule| crate::message::unpadded(rule, raw));
        Some(number.map_or(Cow::Borrowed(raw), Cow::Owned))
    }

    fn path_parameter(&self, name: &str) -> Option<&'static crate::message::Parameter> {
        let mut fields = self.operation().request.fields.iter();
        fields.find(|field| field.place() == Place::Path && field.name() == name)
    }

    /// The text of a path parameter in the canonical form of its type.
    pub(super) fn typed_path(&self, name: &str, canonical: Canonical) -> Option<String> {
        let raw = self.unpadded_capture(name)?;
        let json = crate::message::json_of(self.path_parameter(name)?, &raw)?;
        let tape = Tape::new(json.as_bytes()).ok()?;
        canonical(Value::root(&tape))
    }

    /// The id of the object for which the operation requires a permission.
    pub(super) fn object_id(&self) -> Option<String> {
        match self.operation().gate?.id {
            GateId::Path(name) => self.path(name),
            GateId::Typed(name, canonical) => self.typed_path(name, canonical),
            GateId::Const(id) => Some(id.to_owned()),
        }
    }
}
