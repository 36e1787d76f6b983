//! The context of a call, which handlers receive as their first argument.

use crate::message::Write;
use crate::server::access::caller::Caller;
use crate::server::access::signature::RawBody;
use crate::server::context::Context;
use crate::server::policies::audit::{AuditEntry, AuditOutcome, EventEntry};
use crate::server::policies::record::{Record, Recorded, Transaction};
use crate::server::responses::response::write_response;
use counterpart_formats::forwarding::IncomingCall;
use http::{HeaderMap, Uri};
use std::fmt;
use std::marker::PhantomData;
use std::sync::Arc;
use std::time::{Duration, Instant};

/// A permission on a type of object. Generated code implements it for each permission that the
/// contract names.
pub trait Permission: Send + Sync + 'static {
    /// The type of object.
    const OBJECT: &'static str;
    /// The name of the permission.
    const PERMISSION: &'static str;
}

/// Proof that the authorization check passed. Only the runtime can create it, so a handler that
/// takes a `Call<Granted<P>>` cannot be called without the check.
pub struct Granted<P> {
    id: String,
    caller: Caller,
    permission: PhantomData<fn() -> P>,
}

impl<P: Permission> Granted<P> {
    /// The type of the object that was checked.
    pub fn object(&self) -> &'static str {
        P::OBJECT
    }

    /// The id of the object that was checked.
    pub fn id(&self) -> &str {
        &self.id
    }

    /// The caller that was granted access.
    pub fn caller(&self) -> &Caller {
        &self.caller
    }
}

impl<P: Permission> fmt::Debug for Granted<P> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Granted({} may {} {}:{})", self.caller, P::PERMISSION, P::OBJECT, self.id)
    }
}

/// A proof that earlier phases leave for the handler.
pub trait Witness: Sized + Send {
    /// Creates the proof; `None` if the phase has not run.
    #[doc(hidden)]
    fn take(context: &Context, caller: &Caller, id: Option<String>) -> Option<Self>;
}

impl Witness for () {
    fn take(context: &Context, _: &Caller, _: Option<String>) -> Option<Self> {
        context.operation().gate.is_none().then_some(())
    }
}

impl<P: Permission> Witness for Granted<P> {
    fn take(context: &Context, caller: &Caller, id: Option<String>) -> Option<Self> {
        let gate = context.operation().gate?;
        let same = gate.object == P::OBJECT && gate.permission == P::PERMISSION;
        let id = id.filter(|_| same)?;
        let caller = caller.clone();
        Some(Self { id, caller, permission: PhantomData })
    }
}

/// The context of a call: the caller, the id of the request, the deadline, and the proof of earlier
/// phases.
///
/// ```
/// # use api::prelude::*;
/// # struct Portal;
/// # impl Api for Portal {
/// async fn list_repositories(
///     &self,
///     call: Call,
///     _: ListRepositoriesRequest,
/// ) -> ListRepositoriesResult {
///     tracing::info!(caller = call.caller().subject(), "listing");
///     Ok(Vec::new())
/// }
/// # async fn order_repository(&self, _: Call, _: OrderRepositoryRequest) -> OrderRepositoryResult {
/// #     Err(types::Refusal::new("no orders today").into())
/// # }
/// # }
/// ```
///
/// To pass it to several handlers, clone it. Every clone refers to the same call. A call with the
/// proof [`Granted`] cannot be cloned.
#[derive(Clone)]
pub struct Call<W = ()> {
    pub(crate) context: Arc<Context>,
    pub(crate) caller: Caller,
    pub(crate) object: Option<String>,
    pub(crate) witness: W,
}

impl<W> Call<W> {
    /// The authenticated caller.
    pub fn caller(&self) -> &Caller {
        &self.caller
    }

    /// The id of the request, which is also in the response and in the log.
    pub fn request_id(&self) -> &str {
        self.context.request_id.as_str()
    }

    /// The time after which the response is dropped. Long work should stop by then. Pass-through
    /// operations have none.
    pub fn deadline(&self) -> Option<Instant> {
        self.context.handler_deadline()
    }

    /// Returns the time until the [deadline](Self::deadline), or zero if it has passed.
    ///
    /// To apply the deadline to upstream calls, use the client's `with_deadline_from(&call)`.
    pub fn time_left(&self) -> Option<Duration> {
        // The server enforces the deadline with tokio's clock, which tests can pause.
        Some(self.deadline()?.saturating_duration_since(tokio::time::Instant::now().into_std()))
    }

    /// The proof of earlier phases.
    pub fn witness(&self) -> &W {
        &self.witness
    }

    /// The id of the operation.
    pub fn operation(&self) -> &'static str {
        self.context.operation().id
    }

    /// The header fields of the request.
    pub fn headers(&self) -> &HeaderMap {
        &self.context.parts.headers
    }

    /// The target of the request. It has the service's own
    /// [base path](crate::server::Service::with_base_paths), but not the prefix of a nested router,
    /// unless the service [matches the original URI](crate::server::Service::match_original_uri).
    ///
    /// For the path with that prefix, read axum's `OriginalUri` from `extensions()`. The host is in
    /// the header field `Host`, or with HTTP/2 in `uri().authority()`.
    pub fn uri(&self) -> &Uri {
        &self.context.parts.uri
    }

    /// The bytes of the body as they arrived. Only requests that have passed a
    /// [`Receiver`](crate::webhooks::Receiver) or
    /// [`with_signature_check`](crate::server::Service::with_signature_check) keep them.
    pub fn raw_body(&self) -> Option<&[u8]> {
        self.context.parts.extensions.get::<RawBody>().map(|RawBody(bytes)| &**bytes)
    }

    /// Values that tower layers have added to the request.
    ///
    /// To supply such a value in a test, add `axum::Extension(value)` as a layer of an axum router,
    /// and pass that router to `Client::new`. Without a connection, a request has no `ConnectInfo`,
    /// so add `Extension(ConnectInfo(address))` in this way. axum's `MockConnectInfo` does not
    /// work, since only an extractor reads it.
    pub fn extensions(&self) -> &http::Extensions {
        self.context.extensions()
    }

    /// The media type that the caller prefers, according to `Accept`; `None` if it accepts none of
    /// them.
    ///
    /// Without an `Accept`, it is the first of `media_types`.
    pub fn preferred(&self, media_types: &[&'static str]) -> Option<&'static str> {
        crate::server::content::accept::preferred(&self.context.parts.headers, media_types)
    }

    /// Takes the proof out of the call.
    pub fn into_witness(self) -> W {
        self.witness
    }

    /// Writes the audit entry and the event in the transaction of the change, and returns the
    /// response wrapped in [`Recorded`]. The contract's trait only accepts recorded responses, so
    /// neither can be forgotten.
    pub async fn record<R: Record, T: Transaction>(
        &self,
        transaction: &mut T,
        response: R,
        audit: R::Audit,
        event: R::Event,
    ) -> Result<Recorded<R>, T::Error> {
        let event = EventEntry::of(&self.context, &crate::json::encode(&event));
        let entry = AuditEntry::of(
            &self.context,
            &self.caller,
            self.object.clone(),
            AuditOutcome::Succeeded,
        );
        let entry = entry.map(|entry| entry.with_context(&audit));
        transaction.append(entry, event).await?;
        Ok(Recorded::new(response))
    }

    /// Creates the audit entry for a denial that the handler itself has decided, with the problem
    /// that it returns. Denials of the operation's own authorization check are recorded without the
    /// handler.
    pub fn denial(
        &self,
        object: &'static str,
        id: impl Into<String>,
        problem: &impl Write,
    ) -> Option<AuditEntry> {
        let response = write_response(&self.context, problem, false);
        let outcome = AuditOutcome::Failed(response.status());
        let entry = AuditEntry::of(&self.context, &self.caller, Some(id.into()), outcome)?;
        Some(AuditEntry { object, ..entry }.with_problem(&response))
    }
}

impl<W> IncomingCall for Call<W> {
    fn time_left(&self) -> Option<Duration> {
        self.time_left()
    }

    fn authorization(&self) -> Option<&str> {
        self.headers().get(http::header::AUTHORIZATION)?.to_str().ok()
    }
}

impl<W> fmt::Debug for Call<W> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Call({} by {}, {})", self.operation(), self.caller, self.request_id())
    }
}
