//! The context of a call, which handlers receive as their first argument.

use crate::message::Write;
use crate::server::access::caller::Caller;
use crate::server::access::signature::RawBody;
use crate::server::context::Context;
use crate::server::policies::audit::{AuditEntry, AuditOutcome, EventEntry};
use crate::server::policies::record::{Record, Recorded, Transaction};
use crate::server::responses::response::write_response;
use counterpart_core::forwarding::IncomingCall;
use http::{HeaderMap, Uri};
use std::fmt;
use std::marker::PhantomData;
use std::sync::Arc;
use std::time::{Duration, Instant};

/// A permission on an object type. Generated code implements this for each permission in the
/// contract.
pub trait Permission: Send + Sync + 'static {
    /// The object type.
    const OBJECT: &'static str;
    /// The permission name.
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
    /// Returns the type of the object that was checked.
    pub fn object(&self) -> &'static str {
        P::OBJECT
    }

    /// Returns the ID of the object that was checked.
    pub fn id(&self) -> &str {
        &self.id
    }

    /// Returns the caller that was granted access.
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

/// The context of the call being handled: the caller, request ID and deadline, plus proof of any
/// authorization check that it passed.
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
/// Clone it to pass it to several handlers. Every clone refers to the same call. A call that
/// carries a [`Granted`] proof can't be cloned.
#[derive(Clone)]
pub struct Call<W = ()> {
    pub(crate) context: Arc<Context>,
    pub(crate) caller: Caller,
    pub(crate) object: Option<String>,
    pub(crate) witness: W,
}

impl<W> Call<W> {
    /// Returns the authenticated caller.
    pub fn caller(&self) -> &Caller {
        &self.caller
    }

    /// Returns the request ID, which also appears in the response and the log.
    pub fn request_id(&self) -> &str {
        self.context.request_id.as_str()
    }

    /// Returns the deadline, after which the handler's response is discarded. Pass-through
    /// operations have no deadline.
    pub fn deadline(&self) -> Option<Instant> {
        self.context.handler_deadline()
    }

    /// Returns the time until the [deadline](Self::deadline), or zero if it has passed.
    ///
    /// To apply the deadline to upstream calls, use the client's `with_deadline_from(&call)`. Don't
    /// do that in a write with several steps, which it could leave half done.
    pub fn time_left(&self) -> Option<Duration> {
        // The server enforces the deadline with tokio's clock, which tests can pause.
        Some(self.deadline()?.saturating_duration_since(tokio::time::Instant::now().into_std()))
    }

    /// Drops this call's handler as soon as its caller leaves or its deadline expires, instead of
    /// [letting it finish](crate::server::Service#when-a-caller-leaves).
    ///
    /// Call this first in a long poll or a costly computation behind `POST`.
    pub fn cancel_when_abandoned(&self) {
        self.context.write.cancel_when_abandoned();
    }

    /// Returns the proof that the call passed its authorization check.
    pub fn witness(&self) -> &W {
        &self.witness
    }

    /// Returns the operation ID.
    pub fn operation(&self) -> &'static str {
        self.context.operation().id
    }

    /// Returns the request headers.
    pub fn headers(&self) -> &HeaderMap {
        &self.context.parts.headers
    }

    /// Returns the request URI. It includes the service's own [base
    /// path](crate::server::Service::with_base_paths), but not a nested router's prefix, unless the
    /// service [matches the original URI](crate::server::Service::match_original_uri).
    ///
    /// To get the path with that prefix, read axum's `OriginalUri` from `extensions()`. The host is
    /// in the `Host` header, or in `uri().authority()` for HTTP/2.
    pub fn uri(&self) -> &Uri {
        &self.context.parts.uri
    }

    /// Returns the raw request body. It's only available if the request went through a
    /// [`Receiver`](crate::webhooks::Receiver) or
    /// [`with_signature_check`](crate::server::Service::with_signature_check).
    pub fn raw_body(&self) -> Option<&[u8]> {
        self.context.parts.extensions.get::<RawBody>().map(|RawBody(bytes)| &**bytes)
    }

    /// Returns the request extensions added by tower layers.
    ///
    /// To supply an extension in a test, add an `axum::Extension(value)` layer to an axum router,
    /// and pass that router to `Client::new`. In-process requests have no `ConnectInfo`, so add
    /// `Extension(ConnectInfo(address))` the same way. axum's `MockConnectInfo` won't work, because
    /// only the extractor reads it.
    pub fn extensions(&self) -> &http::Extensions {
        self.context.extensions()
    }

    /// Picks the caller's preferred media type based on the `Accept` header. Returns `None` if none
    /// of them are acceptable.
    ///
    /// If there's no `Accept` header, returns the first entry in `media_types`.
    #[doc(alias = "negotiate")]
    pub fn preferred(&self, media_types: &[&'static str]) -> Option<&'static str> {
        crate::server::content::accept::preferred(&self.context.parts.headers, media_types)
    }

    /// Consumes the call, returning its authorization proof.
    pub fn into_witness(self) -> W {
        self.witness
    }

    /// Writes the audit entry and event in the same transaction as the change, and returns the
    /// response wrapped in [`Recorded`]. The generated trait only accepts recorded responses, so
    /// you can't forget either one.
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

    /// Creates an audit entry for a request that the handler itself denies with the given problem.
    /// Denials from the operation's authorization check are recorded automatically.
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

    fn request_id_of(call: &Self) -> Option<&str> {
        Some(call.request_id())
    }
}

impl<W> fmt::Debug for Call<W> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Call({} by {}, {})", self.operation(), self.caller, self.request_id())
    }
}
