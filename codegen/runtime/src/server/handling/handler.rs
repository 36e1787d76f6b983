//! The interface between the runtime and the router of a contract. Generated code implements it.

use super::exchange::Exchange;
use crate::server::access::authorization::{
    Check, CheckFuture, Denial, RowCheck, RowCheckFuture, Unavailable,
};
use crate::server::access::caller::Caller;
use crate::server::access::security::{
    AuthenticationFuture, PresentedCredentials, Unauthenticated,
};
use crate::server::policies::audit::{AuditEntry, AuditFuture};
#[cfg(feature = "cursors")]
use crate::server::policies::cursor_keys::CursorKeys;
use crate::server::responses::response::HandlerFuture;

/// Everything that the runtime calls in a router.
///
/// Generated code implements the methods that the contract needs. The others reject every request.
pub trait Handler: Send + Sync + 'static {
    /// Calls the handler of [`Exchange::operation`].
    fn call<'a>(&'a self, exchange: Exchange<'a>) -> HandlerFuture<'a>;

    /// Authenticates the caller.
    fn authenticate<'a>(
        &'a self,
        credentials: PresentedCredentials<'a>,
    ) -> AuthenticationFuture<'a> {
        drop(credentials);
        Box::pin(async { Err(Unauthenticated::new("the router has no authenticator").into()) })
    }

    /// Checks the permission of a caller for an object.
    fn check<'a>(&'a self, caller: &'a Caller, check: Check<'a>) -> CheckFuture<'a> {
        let _ = (caller, check);
        Box::pin(async { Err(Denial(None)) })
    }

    /// Checks the permission of a caller for several objects.
    fn check_rows<'a>(&'a self, caller: &'a Caller, rows: RowCheck<'a>) -> RowCheckFuture<'a> {
        let _ = (caller, rows);
        Box::pin(async { Err(Unavailable::new("the router has no authorization check")) })
    }

    /// Writes an audit entry.
    fn audit(&self, entry: AuditEntry) -> AuditFuture<'_> {
        drop(entry);
        Box::pin(async { Err(Unavailable::new("the router has no audit log")) })
    }

    /// The keys that seal cursors.
    #[cfg(feature = "cursors")]
    fn cursors(&self) -> Option<&CursorKeys> {
        None
    }
}
