//! Operations that cannot be mocked and other parts that are ignored, with the reasons.

use std::fmt;

use counterpart_build::{DeclaredOperation, LoadedDocument, UnreadOperation};
use counterpart_diagnostic::codes::{load, lower, operation};
use counterpart_diagnostic::render::escape;
use counterpart_diagnostic::{Code, Diagnostic, Diagnostics, Severity, Sources};
use counterpart_model::{Operation, Served};
use itertools::Itertools;

use crate::reply::has_final_response;

/// The unsupported features that callers of a mock notice. Most others only concern generated code.
const NOTICEABLE: [&Code; 4] = [
    lower::UNKNOWN_KEYWORD,
    lower::UNKNOWN_TYPE,
    operation::UNKNOWN_MEMBER,
    operation::OWN_SERVERS,
];

/// An operation that cannot be mocked.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Gap {
    /// The method, in capitals.
    pub method: String,
    /// The path, as in the document.
    pub path: String,
    /// The reason, as a sentence without its full stop.
    pub reason: String,
}

impl fmt::Display for Gap {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} {} cannot be mocked: {}",
            self.method,
            escape(&self.path),
            escape(&self.reason)
        )
    }
}

/// Whether requests reach an operation of the model, and it has a response to send.
pub(crate) fn is_mocked(operation: &Operation) -> bool {
    operation.is_served() && has_final_response(operation)
}

pub(crate) fn find(loaded: &LoadedDocument) -> Vec<Gap> {
    let gap = |declared: DeclaredOperation<'_>| {
        let reason = match declared.model {
            Ok(operation) if is_mocked(operation) => return None,
            Ok(Operation { served: Served::By(other), .. }) => {
                format!(
                    "its requests are indistinguishable from `{other}`, which handles them instead"
                )
            }
            Ok(operation) if operation.responses.is_empty() => {
                "it declares no responses".to_owned()
            }
            Ok(_) => "it only succeeds with a 1xx status, such as a WebSocket upgrade".to_owned(),
            Err(UnreadOperation { cause: Some(cause), .. }) => with_line(&cause, &loaded.sources),
            Err(_) => "it isn't supported; run `counterpart check` for details".to_owned(),
        };
        Some(Gap { method: declared.method?, path: declared.path.to_owned(), reason })
    };
    loaded.declared_operations().into_iter().filter_map(gap).collect()
}

/// The distinct diagnostics that skip or ignore something and are not the reason of a gap, the most
/// severe first.
pub(crate) fn omissions(gaps: &[Gap], found: &Diagnostics, sources: &Sources) -> Vec<String> {
    let of = |severity| found.iter().filter(move |diagnostic| diagnostic.severity == severity);
    let of_files = [load::UNRELATED_FILE, load::OVERLAY_TARGET, load::OVERLAY_PATH];
    of(Severity::Skipped)
        .chain(of(Severity::Unsupported).filter(|diagnostic| NOTICEABLE.contains(&diagnostic.code)))
        .unique_by(|diagnostic| &diagnostic.message)
        .chain(found.iter().filter(|diagnostic| of_files.contains(&diagnostic.code)))
        .map(|diagnostic| with_line(diagnostic, sources))
        .filter(|omission| gaps.iter().all(|gap| gap.reason != *omission))
        .collect()
}

fn with_line(diagnostic: &Diagnostic, sources: &Sources) -> String {
    let Some(label) = diagnostic.labels.first() else { return diagnostic.message.clone() };
    let source = sources.get(label.span.source);
    format!("{} ({}:{})", diagnostic.message, source.name(), source.position(label.span.start).line)
}
