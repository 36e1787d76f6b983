//! Diagnostics of a single document, limited in number so that a hostile document cannot flood the
//! output.

use super::{MAX_DEPTH, MAX_NODES};
use counterpart_diagnostic::{Code, Diagnostic, Diagnostics, SourceId, Span, codes};

/// Further diagnostics with the same code are counted, but not shown.
const MAX_PER_CODE: usize = 50;

/// A diagnostic after which reading cannot continue. It is boxed to keep `Result`s small.
pub(super) struct Fault(pub(super) Box<Diagnostic>);

impl From<Diagnostic> for Fault {
    fn from(diagnostic: Diagnostic) -> Self {
        Self(Box::new(diagnostic))
    }
}

pub(super) struct Findings {
    source: SourceId,
    found: Vec<Diagnostic>,
    counts: Vec<(&'static Code, usize)>,
}

impl Findings {
    pub(super) fn new(source: SourceId) -> Self {
        Self { source, found: Vec::new(), counts: Vec::new() }
    }

    /// A range of this document.
    pub(super) fn span(&self, start: usize, end: usize) -> Span {
        let offset = |at: usize| u32::try_from(at).unwrap_or(u32::MAX);
        Span::new(self.source, offset(start), offset(end))
    }

    /// Adds a diagnostic, unless there are too many with its code.
    pub(super) fn push(&mut self, diagnostic: Diagnostic) {
        let code = diagnostic.code;
        if !self.counts.iter().any(|(known, _)| *known == code) {
            self.counts.push((code, 0));
        }
        for (known, count) in &mut self.counts {
            if *known == code {
                *count += 1;
                if *count <= MAX_PER_CODE {
                    self.found.push(diagnostic);
                }
                return;
            }
        }
    }

    /// Returns the diagnostics, with a note about those that are not shown.
    pub(super) fn finish(mut self, diagnostics: &mut Diagnostics) {
        for (code, count) in &self.counts {
            let last = self.found.iter_mut().rev().find(|diagnostic| diagnostic.code == *code);
            if let (Some(last), Some(more)) = (last, count.checked_sub(MAX_PER_CODE + 1)) {
                last.notes.push(format!("{} more similar diagnostics are not shown", more + 1));
            }
        }
        for diagnostic in self.found {
            diagnostics.push(diagnostic);
        }
    }
}

pub(super) fn too_deep(place: Span) -> Fault {
    Diagnostic::error(
        codes::load::TOO_DEEP,
        format!("arrays and objects are nested more than {MAX_DEPTH} levels deep"),
    )
    .at(place, "exceeds the limit")
    .help("move inner schemas to `components` and refer to them with `$ref`")
    .into()
}

pub(super) fn too_many(place: Span) -> Fault {
    Diagnostic::error(
        codes::load::LIMIT,
        format!("the document contains more than {MAX_NODES} values"),
    )
    .at(place, "limit exceeded here")
    .help("split it into smaller contracts")
    .into()
}
