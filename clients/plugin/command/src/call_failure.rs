//! Why a call of a provider returned no result, in one form for all operations.

use std::time::Duration;

use counterpart_grpc::{CallError, Effect, Method, MethodError, Outcome};
use counterpart_plugin_launcher::extensions::NEEDS_RECOVERY;
use counterpart_plugin_launcher::transcode;
use plugin::types::OperationError;
use serde_json::{Value as Json, json};

/// The command that's sent to providers as `status` and `refresh` calls.
pub(crate) const RECOVER: &str = "recover";

#[derive(Debug)]
pub(crate) struct CallFailure {
    pub(crate) method: &'static Method,
    /// An error code of the contract, or `VIOLATION` or `UNAVAILABLE` if the provider has sent
    /// none.
    pub(crate) code: &'static str,
    pub(crate) outcome: Outcome,
    pub(crate) is_retryable: bool,
    pub(crate) retry_after: Option<Duration>,
    /// Message and details, without the fields above.
    pub(crate) detail: OperationError,
    /// Set if a cancelled or timed-out call left unrecorded resources behind.
    has_unrecorded: bool,
}

impl<E: MethodError> From<CallError<E>> for CallFailure {
    fn from(error: CallError<E>) -> Self {
        let is_retryable = error.is_retryable();
        let retry_after = error.retry_after();
        let outcome = if E::METHOD.effect == Effect::Mutate {
            error.outcome()
        } else {
            Outcome::NothingChanged
        };
        let (code, detail) = match error {
            // The contract `plugin-deploy` has a type of its own for the same message.
            CallError::Problem(problem) => (problem.code().name, transcode(&problem.into_detail())),
            CallError::Violation(violation) => {
                ("VIOLATION", message(format!("invalid response from the provider: {violation}")))
            }
            CallError::Transport(error) if error.is_timeout() => {
                ("TIMEOUT", message("the provider did not respond in time"))
            }
            CallError::Transport(_) => {
                ("UNAVAILABLE", message("lost the connection to the provider"))
            }
        };
        let has_unrecorded = false;
        Self { method: E::METHOD, code, outcome, is_retryable, retry_after, detail, has_unrecorded }
    }
}

impl CallFailure {
    /// The call was cancelled here, so the provider's own report cannot arrive any more.
    pub(crate) fn cancelled(method: &'static Method, has_changes: bool) -> Self {
        let outcome = match (method.effect, has_changes) {
            (Effect::Mutate, true) => Outcome::PartlyChanged,
            (Effect::Mutate, false) => Outcome::Unknown,
            _ => Outcome::NothingChanged,
        };
        Self::new(method, "CANCELLED", outcome, "cancelled")
    }

    /// The command was cancelled before the call was sent.
    pub(crate) fn not_begun(method: &'static Method) -> Self {
        Self::new(method, "CANCELLED", Outcome::NothingChanged, "cancelled")
    }

    /// The provider reported success, but its result cannot be used.
    pub(crate) fn violation(method: &'static Method, reason: &str) -> Self {
        let outcome = if method.effect == Effect::Mutate {
            Outcome::Unknown
        } else {
            Outcome::NothingChanged
        };
        Self::new(
            method,
            "VIOLATION",
            outcome,
            &format!("invalid response from the provider: {reason}"),
        )
    }

    fn new(method: &'static Method, code: &'static str, outcome: Outcome, text: &str) -> Self {
        Self {
            method,
            code,
            outcome,
            is_retryable: false,
            retry_after: None,
            detail: message(text),
            has_unrecorded: false,
        }
    }

    /// Mentions the unrecorded resources in the message, and suggests `recover`, not `refresh`.
    pub(crate) fn note_unrecorded(&mut self) {
        self.has_unrecorded = true;
        self.detail.message.push_str(", and some resources may be unrecorded");
    }

    /// Returns true if the provider's message already explains how to recover unrecorded resources.
    pub(crate) fn needs_recovery(&self) -> bool {
        self.detail.problems.iter().any(|problem| problem.rule == NEEDS_RECOVERY)
    }

    pub(crate) fn is_cancelled(&self) -> bool {
        self.code == "CANCELLED"
    }

    /// Whether the call has ended without its handler. grpc-go ends a call at its deadline by
    /// resetting the stream.
    pub(crate) fn is_cut_off(&self) -> bool {
        ["TIMEOUT", "UNAVAILABLE"].contains(&self.code)
    }

    /// The line that `--json` prints.
    pub(crate) fn to_json(&self) -> Json {
        json!({
            "event": "failed", "operation": self.method.operation, "code": self.code,
            "outcome": outcome_name(self.outcome), "retryable": self.is_retryable,
            "message": self.detail.message, "reference": self.detail.reference,
        })
    }

    /// One sentence about the failure, and one about its effect.
    pub(crate) fn to_text(&self) -> String {
        self.to_text_for(self.method.operation)
    }

    /// Like [`Self::to_text`], with the name by which the user knows the operation.
    pub(crate) fn to_text_for(&self, operation: &str) -> String {
        let Self { method, code, detail, .. } = self;
        let reference = if detail.reference.is_empty() {
            String::new()
        } else {
            format!(" ({})", detail.reference)
        };
        // Without the parentheses, the word after `CREDENTIAL:` would be redacted.
        let mut text = format!("`{operation}` failed ({code}): {}{reference}", detail.message);
        if method.effect == Effect::Mutate {
            text.push_str(match self.outcome {
                Outcome::NothingChanged => "; nothing was changed",
                Outcome::PartlyChanged => "; some changes were made",
                Outcome::Unknown => "; changes may have been made",
            });

            if self.outcome != Outcome::NothingChanged && !self.needs_recovery() {
                text.push_str(if operation == RECOVER {
                    ", so run `recover` again to see what's left"
                } else if self.has_unrecorded {
                    ", so run `recover` on this machine before you continue"
                } else {
                    ", so run `refresh` before you continue"
                });
            }
        }
        match self.retry_after {
            Some(wait) if self.is_retryable => {
                text.push_str(&format!("; try again in {} s", wait.as_secs().max(1)));
            }
            None if self.is_retryable => text.push_str("; you can try again"),
            _ => {}
        }
        text
    }
}

fn message(text: impl Into<String>) -> OperationError {
    OperationError { message: text.into(), ..OperationError::default() }
}

pub(crate) fn outcome_name(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::NothingChanged => "NOTHING_CHANGED",
        Outcome::PartlyChanged => "PARTLY_CHANGED",
        Outcome::Unknown => "UNKNOWN",
    }
}
