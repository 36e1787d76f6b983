//! Completing a response before it is written: filtering rows, sealing cursors, writing audit
//! entries.

use crate::json::Encode;
use crate::message::InternalCause;
use crate::server::access::authorization::{RowCheck, Unavailable};
use crate::server::access::caller::Caller;
use crate::server::context::Context;
use crate::server::handling::guard::{Panicked, guarded};
use crate::server::handling::handler::Handler;
use crate::server::policies::audit::{AuditEntry, AuditOutcome};
use crate::server::refusals::rejection::Rejection;
use crate::server::refusals::response_text;
use crate::server::surface::Fault;
use tracing::Instrument;

/// Users' filters of logs name this target, so it does not follow the path of the module.
const LOG_TARGET: &str = "counterpart::server::completion";

/// The reason why a response cannot be completed. It has already been logged.
#[derive(Debug)]
pub struct CompletionError(Fault, InternalCause);

impl CompletionError {
    #[cfg(feature = "cursors")]
    fn logged(fault: Fault, reason: &str) -> Self {
        tracing::error!(target: LOG_TARGET, "{reason}");
        Self(fault, InternalCause::new(reason))
    }
}

impl From<CompletionError> for Rejection {
    fn from(error: CompletionError) -> Self {
        let detail = match error.0 {
            Fault::GateUnavailable => response_text::AUTHORIZATION_UNAVAILABLE,
            _ => response_text::INTERNAL,
        };
        Self::fault(error.0, detail).caused_by(error.1)
    }
}

fn unavailable(fault: Fault) -> impl FnOnce(Unavailable) -> CompletionError {
    move |unavailable| {
        // The fault only selects the response. In the log, `Panic` would suggest a bug.
        tracing::error!(target: LOG_TARGET, %unavailable, "the response cannot be completed");
        let cause = format!("the response cannot be completed: {unavailable}");
        CompletionError(fault, InternalCause::new(cause))
    }
}

fn panicked(Panicked(cause): Panicked) -> CompletionError {
    CompletionError(Fault::Panic, cause)
}

/// Completes a response.
pub struct Completion<'a> {
    pub(crate) handler: &'a dyn Handler,
    pub(crate) context: &'a Context,
    pub(crate) caller: &'a Caller,
    pub(crate) object: Option<&'a str>,
}

impl Completion<'_> {
    /// Removes the rows that the caller may not see, with a single check for all of them.
    pub async fn rows<T>(
        &self,
        rows: &mut Vec<T>,
        id: impl Fn(&T) -> String,
    ) -> Result<(), CompletionError> {
        let ids: Vec<String> = rows.iter().map(id).collect();
        let mut decisions = self.decide(&ids).await?.into_iter();
        rows.retain(|_| decisions.next() == Some(true));
        Ok(())
    }

    async fn decide(&self, ids: &[String]) -> Result<Vec<bool>, CompletionError> {
        let Some(rule) = self.context.operation().rows.filter(|_| !ids.is_empty()) else {
            return Ok(vec![true; ids.len()]);
        };
        let object = rule.object;
        let permission = rule.permission;
        let operation = self.context.operation().id;
        let check = RowCheck { object, ids, permission, operation };
        let span =
            tracing::debug_span!(target: LOG_TARGET, "gate", object, permission, rows = ids.len());
        let decisions = guarded(|| self.handler.check_rows(self.caller, check)).instrument(span);
        let decisions = decisions.await.map_err(panicked)?;
        let decisions = decisions.map_err(unavailable(Fault::GateUnavailable))?;
        if decisions.len() != ids.len() {
            let reason = "the row check must decide on every row";
            tracing::error!(target: LOG_TARGET, rows = ids.len(), decisions = decisions.len(), "{reason}");
            return Err(CompletionError(Fault::GateUnavailable, InternalCause::new(reason)));
        }
        Ok(decisions)
    }

    /// Writes the audit entry. The response waits until it is stored.
    pub async fn audit(&self, context: impl Encode) -> Result<(), CompletionError> {
        let entry = AuditEntry::of(
            self.context,
            self.caller,
            self.object.map(str::to_owned),
            AuditOutcome::Succeeded,
        );
        let Some(entry) = entry.map(|entry| entry.with_context(&context)) else { return Ok(()) };
        let written = guarded(|| self.handler.audit(entry)).await.map_err(panicked)?;
        written.map_err(unavailable(Fault::Panic))
    }

    /// Seals the cursor of the next page. Only positions can be sealed; text from a request is
    /// refused.
    #[cfg(feature = "cursors")]
    pub fn seal<P: Encode>(
        &self,
        next: &mut Option<crate::types::Cursor<P>>,
    ) -> Result<(), CompletionError> {
        let Some(cursor) = next else { return Ok(()) };
        let position = cursor.position().ok_or_else(|| {
            CompletionError::logged(
                Fault::Answer,
                "the handler returned a cursor without a position",
            )
        })?;
        let sealed = self
            .sealed(&crate::json::encode(position))
            .ok_or_else(|| CompletionError::logged(Fault::Panic, "the cursor cannot be sealed"))?;
        *cursor = crate::types::Cursor::sealed(sealed);
        Ok(())
    }

    #[cfg(feature = "cursors")]
    fn sealed(&self, position: &[u8]) -> Option<String> {
        let rule = self.context.operation().cursor?;
        let binding =
            crate::server::policies::cursor_keys::Binding::of(self.context, &rule, self.caller);
        self.handler.cursors()?.seal(position, rule.length, &binding)
    }
}
