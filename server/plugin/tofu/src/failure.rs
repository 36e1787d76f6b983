//! Errors of the contract for the failures of OpenTofu and of this machine.

use std::io;

use counterpart_plugin_sdk::extensions::NEEDS_RECOVERY;
use counterpart_plugin_sdk::problem::{Cancelled, Integrity, Invalid, Upstream};
use counterpart_plugin_sdk::{Outcome, settings};
use counterpart_tofu::Error;

use crate::settings::problems;

/// The error of any operation that receives a plan.
pub(crate) trait StackError:
    From<Invalid> + From<Integrity> + From<Upstream> + From<Cancelled>
{
}

impl<E: From<Invalid> + From<Integrity> + From<Upstream> + From<Cancelled>> StackError for E {}

/// For a failure before anything was changed.
pub(crate) fn unchanged<E: StackError>(error: Error) -> E {
    failure(Outcome::NothingChanged, error)
}

pub(crate) fn failure<E: StackError>(outcome: Outcome, error: Error) -> E {
    match error {
        Error::Cancelled => Cancelled::new(outcome, "OpenTofu has stopped").into(),
        Error::Settings(_) => Invalid { outcome, ..settings::invalid(problems(&error)) }.into(),
        Error::Module(message) => Invalid::new(outcome, message).into(),
        Error::State(_) | Error::OtherLineage(_) => {
            Integrity::new(outcome, error.to_string()).into()
        }
        _ => Upstream::new(outcome, error.to_string()).into(),
    }
}

/// Converts an interrupted apply's error, and tells the host that it already explains recovery.
pub(crate) fn interrupted(error: &Error) -> Upstream {
    // Only hosts that don't know the rule print this message.
    let message = "some resources may be unrecorded, so run `recover` first";
    let problems = vec![settings::warning("/module", NEEDS_RECOVERY, message)];
    Upstream { problems, ..Upstream::new(Outcome::PartlyChanged, error.to_string()) }
}

/// `task` completes "cannot …".
pub(crate) fn machine(task: &'static str) -> impl Fn(io::Error) -> Upstream {
    move |error| Upstream::new(Outcome::NothingChanged, format!("cannot {task}: {error}"))
}

/// `Describe` cannot tell the host, since it does not receive the settings.
pub(crate) fn unsupported(command: &str) -> Invalid {
    let message = format!(
        "`{command}` is unsupported for this stack; set `commands.{command}`, and run `apply`"
    );
    refusal(message)
}

/// The error for a request that's rejected before anything was changed.
pub(crate) fn refusal(message: impl Into<String>) -> Invalid {
    Invalid::new(Outcome::NothingChanged, message)
}
