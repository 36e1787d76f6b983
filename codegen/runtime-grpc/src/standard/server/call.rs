//! The context of a call.

use std::any::Any;
use std::fmt;
use std::ops::Deref;
use std::panic::Location;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::Duration;

use counterpart_core::forwarding::{IncomingCall, REQUEST_ID};
use tokio::time::Instant;
use tonic::codegen::http::Uri;
use tonic::metadata::{KeyAndValueRef, MetadataMap};
use tonic::{Code, Request, Status};

use super::Settings;
use super::write::Progress;
use crate::call_labels::{CallLabels, ErrorLabels};
use crate::coverage::record_standard;
use crate::timeout::requested_timeout;

/// tonic's server has a timer for the deadline too, and reports `CANCELLED` when it fires. Ours has
/// to be earlier.
const HEAD_START: Duration = Duration::from_millis(2);

/// The context of the call being handled.
///
/// It dereferences to a tonic request with the message removed, which provides `metadata()`,
/// `extensions()`, `remote_addr()` and, with TLS, `peer_certs()`. Cloning is cheap, and every clone
/// refers to the same call.
///
/// On a Unix socket, `call.remote_addr()` is `None`. Instead, `call.extensions()` contains tonic's
/// `transport::server::UdsConnectInfo`, whose `peer_cred` identifies the caller's user and process.
#[derive(Clone)]
pub struct Call(Arc<Shared>);

struct Shared {
    request: Request<()>,
    uri: Uri,
    deadline: Option<Instant>,
    settings: Arc<Settings>,
    naming: Naming,
    progress: Progress,
    caller: OnceLock<Box<dyn Any + Send + Sync>>,
    reply: Mutex<Reply>,
}

/// What a call needs in order to report its declared error.
pub(super) struct Naming {
    /// `None` if the call is neither logged nor counted.
    pub(super) labels: Option<Arc<CallLabels>>,
    pub(super) recognize: fn(&Status) -> Option<&'static str>,
}

/// The parts of the response that are not returned by the handler.
#[derive(Default)]
struct Reply {
    headers: MetadataMap,
    trailers: MetadataMap,
    has_sent_headers: bool,
    has_warned: bool,
    /// Set if a message of a request stream was refused. It ends the call, whatever the handler
    /// returns.
    rejection: Option<Status>,
}

impl Call {
    pub(super) fn new(
        uri: Uri,
        request: Request<()>,
        settings: Arc<Settings>,
        naming: Naming,
    ) -> Self {
        let deadline =
            requested_timeout(request.metadata()).map(|timeout| Instant::now() + timeout);
        Self(Arc::new(Shared {
            request,
            uri,
            deadline,
            settings,
            naming,
            progress: Progress::default(),
            caller: OnceLock::new(),
            reply: Mutex::default(),
        }))
    }

    /// Returns the fully qualified service name, such as `etcdserverpb.KV`.
    pub fn service(&self) -> &str {
        split_path(self.0.uri.path()).0
    }

    /// Returns the method name, such as `Put`.
    pub fn method(&self) -> &str {
        split_path(self.0.uri.path()).1
    }

    /// Returns the caller's deadline, if it set one. The call fails when the deadline expires, but
    /// its handler [may keep running](super::Server#when-a-caller-leaves).
    pub fn deadline(&self) -> Option<Instant> {
        self.0.deadline
    }

    /// Returns the time until the [deadline](Self::deadline), or zero if it has passed.
    ///
    /// To apply the deadline to upstream calls, use the client's `with_deadline_from(&call)`.
    pub fn time_left(&self) -> Option<Duration> {
        Some(self.deadline()?.saturating_duration_since(Instant::now()))
    }

    /// Drops this call's handler as soon as its caller leaves or its deadline expires, instead of
    /// [letting it finish](super::Server#when-a-caller-leaves).
    ///
    /// Call this first in a long poll. Otherwise, its abandoned handlers count as writes, and can
    /// reach the limit at which its method refuses calls.
    pub fn cancel_when_abandoned(&self) {
        self.0.progress.allow_cancellation();
    }

    /// Returns the value produced by the [authenticator](super::Server::authenticate), or `None` if
    /// it isn't of type `C`.
    pub fn caller<C: Any>(&self) -> Option<&C> {
        self.0.caller.get()?.downcast_ref()
    }

    /// Modifies the response headers (the initial metadata).
    ///
    /// Headers that are set after a response stream has [opened](super::Responses::open) are sent
    /// with the trailers, and a warning is logged.
    ///
    /// Keys must be lowercase, or `insert` panics.
    ///
    /// Over REST, the metadata is sent as HTTP headers such as `Cache-Control`, including on error
    /// responses. Connection-level headers such as `Transfer-Encoding` are prefixed with
    /// `Grpc-Metadata-`. So is `Content-Encoding`, unless the response is an `HttpBody`. Any
    /// `Content-Type`, `Content-Length` or `Grpc-*` header set by the handler is dropped. gRPC-Web
    /// drops those three as well, along with `Content-Encoding` and connection-level headers.
    #[track_caller]
    pub fn edit_headers<T>(&self, edit: impl FnOnce(&mut MetadataMap) -> T) -> T {
        let mut reply = self.reply();
        if reply.has_sent_headers {
            self.warn_of_late_headers(&mut reply);
        }
        edit(&mut reply.headers)
    }

    /// Modifies the trailers, which are sent with the status after the response.
    ///
    /// Over REST, they're sent as `Grpc-Trailer-*` if the request includes `TE: trailers` and the
    /// response isn't a stream. If the call fails, they're also sent as headers.
    pub fn edit_trailers<T>(&self, edit: impl FnOnce(&mut MetadataMap) -> T) -> T {
        edit(&mut self.reply().trailers)
    }

    pub(super) fn respond_by(&self) -> Option<Instant> {
        self.0.deadline.map(|deadline| deadline.checked_sub(HEAD_START).unwrap_or(deadline))
    }

    pub(super) fn settings(&self) -> &Settings {
        &self.0.settings
    }

    pub(super) fn progress(&self) -> &Progress {
        &self.0.progress
    }

    pub(super) fn set_caller(&self, caller: Box<dyn Any + Send + Sync>) {
        // The authenticator runs once.
        let _ = self.0.caller.set(caller);
    }

    pub(super) fn reject(&self, status: Status) {
        self.reply().rejection.get_or_insert(status);
    }

    pub(super) fn take_rejection(&self) -> Option<Status> {
        self.reply().rejection.take()
    }

    pub(super) fn take_headers(&self) -> MetadataMap {
        let mut reply = self.reply();
        reply.has_sent_headers = true;
        std::mem::take(&mut reply.headers)
    }

    /// Returns the declared error that a client would decode this status as.
    pub(crate) fn declared_error(&self, status: &Status) -> Option<&'static str> {
        (self.0.naming.recognize)(status)
    }

    /// Records the call's error for logs and metrics. Only the first one counts.
    pub(super) fn label_error(&self, code: Code, name: impl FnOnce() -> Option<&'static str>) {
        if let Some(labels) = &self.0.naming.labels {
            labels.error.get_or_init(|| ErrorLabels { code, declared_name: name() });
        }
    }

    /// The status that ends the response, with all metadata that has not been sent. `None` stands
    /// for a plain `OK`.
    pub(super) fn final_status(&self, error: Option<Status>) -> Option<Status> {
        let error = error.map(|status| self.settings().messages.field_guards.clear_details(status));
        if let Some(status) = &error {
            record_standard(self, status);
            self.label_error(status.code(), || self.declared_error(status));
        }
        let mut reply = self.reply();
        if reply.headers.is_empty() && reply.trailers.is_empty() {
            return error;
        }
        let Reply { headers, trailers, .. } = std::mem::take(&mut *reply);
        let mut status = error.unwrap_or_else(|| Status::ok(""));
        append_metadata(status.metadata_mut(), &headers);
        append_metadata(status.metadata_mut(), &trailers);
        Some(status)
    }

    /// Logs at most one warning per call, with the handler's source location.
    #[track_caller]
    fn warn_of_late_headers(&self, reply: &mut Reply) {
        let place = Location::caller();
        if !std::mem::replace(&mut reply.has_warned, true) {
            tracing::warn!(
                service = self.service(),
                method = self.method(),
                %place,
                help = "set headers before calling `open()` on the response stream",
                "too late to change the response headers; new headers may arrive as trailers"
            );
        }
    }

    fn reply(&self) -> MutexGuard<'_, Reply> {
        self.0.reply.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl IncomingCall for Call {
    fn time_left(&self) -> Option<Duration> {
        self.time_left()
    }

    fn authorization(&self) -> Option<&str> {
        self.metadata().get("authorization")?.to_str().ok()
    }

    fn request_id_of(call: &Self) -> Option<&str> {
        call.metadata().get(REQUEST_ID)?.to_str().ok()
    }
}

impl Deref for Call {
    type Target = Request<()>;

    fn deref(&self) -> &Request<()> {
        &self.0.request
    }
}

/// Omits the metadata, because it contains credentials.
impl fmt::Debug for Call {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Call").field("path", &self.0.uri.path()).finish_non_exhaustive()
    }
}

/// `/service/method`
pub(super) fn split_path(path: &str) -> (&str, &str) {
    path.strip_prefix('/').and_then(|path| path.split_once('/')).unwrap_or_default()
}

fn append_metadata(target: &mut MetadataMap, source: &MetadataMap) {
    for entry in source.iter() {
        match entry {
            KeyAndValueRef::Ascii(key, value) => target.append(key.clone(), value.clone()),
            KeyAndValueRef::Binary(key, value) => target.append_bin(key.clone(), value.clone()),
        };
    }
}
