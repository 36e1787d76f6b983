//! Turns the warnings that are marked with [`ErrorFor`] into errors.
//!
//! Published versions, both sides of `diff` and a crate's copy of its document keep them as
//! warnings: an earlier release has accepted those, and nobody can correct them.

use counterpart_diagnostic::{Diagnostic, Diagnostics, ErrorFor, Severity};
use counterpart_emit::Sides;

use super::Subject;
use crate::settings::Settings;

pub(super) fn raise_errors(
    settings: &Settings,
    subject: Subject<'_>,
    diagnostics: &mut Diagnostics,
) {
    let is_current = subject == Subject::Current;
    let has_server =
        settings.sides != Sides::Client && !settings.only_types && !settings.is_for_progenitor();
    let is_owner = has_server || settings.is_sdk || settings.has_sdk_overlays;

    diagnostics.amend(|found| {
        let is_accepted = || settings.accepts(found.code);
        let is_error = match found.error_for? {
            ErrorFor::Servers => is_current && has_server,
            ErrorFor::ServersUnlessAccepted => is_current && has_server && !is_accepted(),
            ErrorFor::OwnersUnlessAccepted => is_current && is_owner && !is_accepted(),
            ErrorFor::Everyone => is_current || subject == Subject::Tool,
        };
        (is_error && found.severity != Severity::Error).then(|| as_error(found))
    });
}

fn as_error(warning: &Diagnostic) -> Diagnostic {
    let error = Diagnostic { severity: Severity::Error, ..warning.clone() };
    if warning.error_for != Some(ErrorFor::ServersUnlessAccepted) {
        return error;
    }
    error.note(format!(
        "a server wouldn't do what the contract says; if that's intended, or your handlers make up \
         for it, add {:?} to `accept` in `counterpart.toml`, or pass it to `--accept` or \
         `Build::accept`",
        warning.code.id
    ))
}
