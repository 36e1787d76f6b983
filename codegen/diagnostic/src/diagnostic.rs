//! One diagnostic, and the list that every stage fills.

use crate::{Code, Loss, LossKind, Span, codes};
use std::collections::HashSet;

/// The consequence of a diagnostic, most severe first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Severity {
    /// Nothing is generated.
    Error,
    /// One part of the document, such as an operation, is skipped. Everything else is generated.
    Skipped,
    /// Everything is generated, but the document should be corrected.
    Warning,
    /// Everything is generated, except that one feature of the document is ignored.
    Unsupported,
}

impl std::fmt::Display for Severity {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::Error => "error",
            Self::Skipped => "skipped",
            Self::Warning => "warning",
            Self::Unsupported => "unsupported",
        })
    }
}

/// A position in a document, with a short text next to it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Label {
    pub span: Span,
    pub text: String,
}

/// A message to the author of a document.
///
/// The `message` names what is wrong, in lower case and without a full stop: "`maxLength` has no
/// effect on `type: integer`". The text of the first label says what happens as a result, such as
/// "ignored", and `help` how to fix it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Diagnostic {
    pub code: &'static Code,
    pub severity: Severity,
    pub message: String,
    /// Positions in documents. The first one is the primary position.
    pub labels: Vec<Label>,
    /// Further facts.
    pub notes: Vec<String>,
    /// How to fix the problem.
    pub help: Option<String>,
}

impl Diagnostic {
    /// A problem because of which nothing can be generated.
    pub fn error(code: &'static Code, message: impl Into<String>) -> Self {
        Self::new(Severity::Error, code, message)
    }

    /// A problem because of which a part of the document is skipped.
    pub fn skipped(code: &'static Code, message: impl Into<String>) -> Self {
        Self::new(Severity::Skipped, code, message)
    }

    /// A problem that does not prevent generation.
    pub fn warning(code: &'static Code, message: impl Into<String>) -> Self {
        Self::new(Severity::Warning, code, message)
    }

    /// A feature that is ignored because it is not supported.
    pub fn unsupported(code: &'static Code, message: impl Into<String>) -> Self {
        Self::new(Severity::Unsupported, code, message)
    }

    fn new(severity: Severity, code: &'static Code, message: impl Into<String>) -> Self {
        Self {
            code,
            severity,
            message: message.into(),
            labels: Vec::new(),
            notes: Vec::new(),
            help: None,
        }
    }

    /// Adds a label. The first one marks the primary position.
    #[must_use]
    pub fn at(mut self, span: Span, text: impl Into<String>) -> Self {
        self.labels.push(Label { span, text: text.into() });
        self
    }

    /// Adds a note.
    #[must_use]
    pub fn note(mut self, note: impl Into<String>) -> Self {
        self.notes.push(note.into());
        self
    }

    /// Sets the help text, which explains how to fix the problem.
    #[must_use]
    pub fn help(mut self, help: impl Into<String>) -> Self {
        self.help = Some(help.into());
        self
    }

    /// If a name or a line contains a character that the author cannot see, names it as the cause
    /// and replaces the help.
    #[must_use]
    pub fn unless_invisible(mut self, text: &str) -> Self {
        let Some(character) = crate::invisible_character(text) else { return self };
        self.message = format!("{}, because of {character}", self.message);
        self.help("remove this character, or replace it with an ordinary space")
    }

    /// The code, the primary position and the message, which identify a diagnostic in one run.
    pub(crate) fn key(&self) -> (&'static str, Option<Span>, &str) {
        (self.code.id, self.labels.first().map(|label| label.span), &self.message)
    }
}

/// The diagnostics of one stage, in the order in which they were found.
#[derive(Debug, Default, Clone, PartialEq, Eq)]
pub struct Diagnostics {
    all: Vec<Diagnostic>,
    losses: Losses,
    lost: Vec<Loss>,
}

/// Types and checks of the document that generated code lacks. The diagnostics name the places.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Losses {
    /// Schemas that accept any JSON value instead of having a type.
    pub types: usize,
    /// Keywords that are not enforced.
    pub checks: usize,
}

/// The codes about keywords that restrict values and are not enforced.
const DROPPED_CHECKS: &[&Code] = &[
    codes::resolve::IGNORED_SIBLINGS,
    codes::lower::MISTYPED_KEYWORD,
    codes::lower::UNKNOWN_KEYWORD,
    codes::lower::UNKNOWN_FORMAT,
    codes::lower::UNKNOWN_ENCODING,
    codes::lower::PATTERN_SYNTAX,
    codes::lower::PATTERN_NOT_LINEAR,
    codes::lower::PATTERN_TOO_LARGE,
    codes::lower::MULTIPLE,
    codes::lower::ROUNDED_DECIMAL,
    codes::operation::BINARY_SCHEMA,
    codes::operation::BODY_ASSERTIONS,
    codes::operation::PROBLEM_SCHEMA,
];

fn is_dropped_check(diagnostic: &Diagnostic) -> bool {
    DROPPED_CHECKS.iter().any(|code| code.id == diagnostic.code.id)
}

impl Diagnostics {
    /// Adds a diagnostic.
    pub fn push(&mut self, diagnostic: Diagnostic) {
        self.push_for_places(diagnostic, 1);
    }

    /// Adds a diagnostic that reports the same problem at several places.
    pub fn push_for_places(&mut self, diagnostic: Diagnostic, places: usize) {
        if is_dropped_check(&diagnostic) {
            self.losses.checks += places;
        }
        self.all.push(diagnostic);
    }

    /// Counts schemas that accept any JSON value, and dropped checks whose code does not tell so.
    pub fn count_losses(&mut self, types: usize, checks: usize) {
        self.losses.types += types;
        self.losses.checks += checks;
    }

    pub fn losses(&self) -> Losses {
        self.losses
    }

    /// Adds a diagnostic, and marks the part with this name as lost because of it.
    pub fn push_loss(&mut self, kind: LossKind, name: String, diagnostic: Diagnostic) {
        self.mark_loss(kind, name, Some(diagnostic.clone()));
        self.push(diagnostic);
    }

    /// Marks a part as lost because of a diagnostic that is added separately.
    pub fn mark_loss(&mut self, kind: LossKind, name: String, cause: Option<Diagnostic>) {
        self.lost.push(Loss { kind, name, cause });
    }

    /// The parts that generated code lacks: all operations, and the other parts whose diagnostics
    /// were neither accepted nor removed.
    pub fn lost_parts(&self) -> impl Iterator<Item = &Loss> {
        let reported: HashSet<_> = self.all.iter().map(Diagnostic::key).collect();
        self.lost.iter().filter(move |loss| {
            loss.kind == LossKind::Operation
                || loss.cause.as_ref().is_some_and(|cause| reported.contains(&cause.key()))
        })
    }

    /// Replaces each diagnostic for which the function returns another one.
    pub fn amend(&mut self, amended: impl Fn(&Diagnostic) -> Option<Diagnostic>) {
        for diagnostic in &mut self.all {
            if let Some(new) = amended(diagnostic) {
                *diagnostic = new;
            }
        }
    }

    /// Adds the diagnostics of another stage.
    pub fn extend(&mut self, others: Self) {
        self.count_losses(others.losses.types, others.losses.checks);
        self.all.extend(others.all);
        self.lost.extend(others.lost);
    }

    /// Returns `true` if there is an error, so that nothing can be generated.
    pub fn has_errors(&self) -> bool {
        self.all.iter().any(|diagnostic| diagnostic.severity == Severity::Error)
    }

    pub fn iter(&self) -> std::slice::Iter<'_, Diagnostic> {
        self.all.iter()
    }

    pub fn is_empty(&self) -> bool {
        self.all.is_empty()
    }

    pub fn len(&self) -> usize {
        self.all.len()
    }

    /// The number of diagnostics with this severity.
    pub fn count(&self, severity: Severity) -> usize {
        self.all.iter().filter(|diagnostic| diagnostic.severity == severity).count()
    }

    /// Keeps only the diagnostics that pass a test. The [`losses`](Self::losses) stay as they are.
    pub fn retain(&mut self, is_kept: impl FnMut(&Diagnostic) -> bool) {
        self.all.retain(is_kept);
    }

    /// Removes the diagnostics with these codes. The [`losses`](Self::losses) stay as they are.
    pub fn remove_codes(&mut self, removed: &[&Code]) {
        self.all.retain(|diagnostic| removed.iter().all(|code| code.id != diagnostic.code.id));
    }

    /// Removes the warnings and unsupported features with these codes. Errors and skipped parts
    /// stay, because generated code lacks what they name.
    pub fn accept(&mut self, accepted: &[&Code]) {
        self.all.retain(|diagnostic| {
            matches!(diagnostic.severity, Severity::Error | Severity::Skipped)
                || accepted.iter().all(|code| code.id != diagnostic.code.id)
        });
    }

    /// Sorts by the primary position, then by code. Diagnostics without a position come first.
    ///
    /// Of those with the same words and positions, one is kept and counted. A shared response is
    /// read for each of its operations, and the copies of a schema for the media types of a Swagger
    /// document share their position.
    pub fn sort(&mut self) {
        self.all.sort_by_key(|diagnostic| {
            (diagnostic.labels.first().map(|label| label.span), diagnostic.code.id)
        });
        let mut seen = HashSet::new();
        self.all.retain(|diagnostic| {
            let places: Vec<Span> = diagnostic.labels.iter().map(|label| label.span).collect();
            let words =
                (diagnostic.message.clone(), diagnostic.notes.clone(), diagnostic.help.clone());
            let is_new = seen.insert((diagnostic.code.id, diagnostic.severity, words, places));
            if !is_new && is_dropped_check(diagnostic) {
                self.losses.checks = self.losses.checks.saturating_sub(1);
            }
            is_new
        });
    }
}

impl<'a> IntoIterator for &'a Diagnostics {
    type Item = &'a Diagnostic;
    type IntoIter = std::slice::Iter<'a, Diagnostic>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}
