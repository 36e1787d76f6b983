//! One diagnostic, and the list that every stage fills.

use crate::{Action, Code, Loss, LossKind, ServerRule, Span, codes};
use std::collections::HashSet;

/// How a diagnostic affects generation, most severe first.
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

/// Who can't generate code from a contract that has a certain warning.
///
/// Stages report such a mistake as a warning, and still produce a model. It only becomes an error in
/// the version that code is generated from, since published versions and old revisions can't be
/// corrected.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ErrorFor {
    /// Crates with a server. Clients of a third party's API aren't stopped.
    Servers,
    /// Crates with a server, unless `accept` lists the code.
    ServersUnlessAccepted,
    /// Crates with a server and SDKs, unless `accept` lists the code.
    OwnersUnlessAccepted,
    Everyone,
}

/// A span in a document, with a short description.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Label {
    pub span: Span,
    pub text: String,
}

/// An error or warning about a document.
///
/// The `message` says what's wrong, in lowercase and without a final period: "`maxLength` has no
/// effect on `type: integer`". The first label gives the consequence, such as "ignored", and `help`
/// gives the fix.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Diagnostic {
    pub code: &'static Code,
    pub severity: Severity,
    pub message: String,
    /// The relevant source locations. The first label is the primary one.
    pub labels: Vec<Label>,
    /// Additional context.
    pub notes: Vec<String>,
    /// How to fix the problem.
    pub help: Option<String>,
    /// The overlay actions that apply the help, in order.
    pub actions: Vec<Action>,
    /// Who gets an error instead.
    pub error_for: Option<ErrorFor>,
}

impl Diagnostic {
    /// Creates an error, which prevents all code generation.
    pub fn error(code: &'static Code, message: impl Into<String>) -> Self {
        Self::new(Severity::Error, code, message)
    }

    /// Creates a diagnostic for a part of the document that's skipped.
    pub fn skipped(code: &'static Code, message: impl Into<String>) -> Self {
        Self::new(Severity::Skipped, code, message)
    }

    /// Creates a warning, which doesn't prevent generation.
    pub fn warning(code: &'static Code, message: impl Into<String>) -> Self {
        Self::new(Severity::Warning, code, message)
    }

    /// Creates a diagnostic for an unsupported feature that's ignored.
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
            actions: Vec::new(),
            error_for: match code.server_rule {
                ServerRule::Plain => None,
                ServerRule::Acceptable => Some(ErrorFor::ServersUnlessAccepted),
                ServerRule::Error => Some(ErrorFor::Servers),
            },
        }
    }

    /// Exempts this instance from its code's [`ServerRule`], because it leaves nothing unprotected.
    #[must_use]
    pub fn harmless(mut self) -> Self {
        self.error_for = None;
        self
    }

    /// Makes this instance an error for those who generate code from the contract, where its code
    /// doesn't say so.
    #[must_use]
    pub fn error_for(mut self, affected: ErrorFor) -> Self {
        self.error_for = Some(affected);
        self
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
    pub fn help(self, help: impl Into<String>) -> Self {
        Self { help: Some(help.into()), actions: Vec::new(), ..self }
    }

    /// Sets the help text, and the overlay actions that apply it.
    #[must_use]
    pub fn help_with_actions(self, help: &str, actions: &[Action]) -> Self {
        Self { actions: actions.to_vec(), ..self.help(help) }
    }

    /// Replaces the help with "did you mean", if one of the `candidates` is close to `written`.
    #[must_use]
    pub fn suggest<'c>(self, written: &str, candidates: impl IntoIterator<Item = &'c str>) -> Self {
        match crate::nearest_name(written, candidates) {
            Some(meant) => self.help(format!("did you mean `{meant}`?")),
            None => self,
        }
    }

    /// Returns the help as it's printed, followed by its overlay actions.
    pub fn full_help(&self) -> Option<String> {
        let help = self.help.clone()?;
        if self.actions.is_empty() {
            return Some(help);
        }
        let actions: Vec<_> = self.actions.iter().map(Action::to_string).collect();
        Some(format!("{help}; in an overlay: `{}`", actions.join("`, `")))
    }

    /// If `text` contains an invisible character, reports it as the cause and replaces the help.
    #[must_use]
    pub fn unless_invisible(mut self, text: &str) -> Self {
        let Some(character) = crate::invisible_character(text) else { return self };
        self.message = format!("{}, because of {character}", self.message);
        self.help("remove this character, or replace it with a regular space")
    }

    /// The code, the primary position and the message, which identify a diagnostic in one run.
    pub fn key(&self) -> (&'static str, Option<Span>, &str) {
        (self.code.id, self.labels.first().map(|label| label.span), &self.message)
    }
}

/// The diagnostics from a generator stage, in the order they were found.
#[derive(Debug, Default, Clone, PartialEq, Eq)]
pub struct Diagnostics {
    all: Vec<Diagnostic>,
    losses: Losses,
    lost: Vec<Loss>,
}

/// Counts the types and checks missing from generated code. The diagnostics give their locations.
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
    codes::load::OVERLAY_REFERENCE,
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

    /// Adds to the counts of untyped schemas and of dropped checks that no diagnostic code implies.
    pub fn count_losses(&mut self, types: usize, checks: usize) {
        self.losses.types += types;
        self.losses.checks += checks;
    }

    pub fn losses(&self) -> Losses {
        self.losses
    }

    /// Adds a diagnostic and records it as the reason that the named part is missing.
    pub fn push_loss(&mut self, kind: LossKind, name: String, diagnostic: Diagnostic) {
        self.mark_loss(kind, name, Some(diagnostic.clone()));
        self.push(diagnostic);
    }

    /// Records a missing part whose diagnostic is added separately.
    pub fn mark_loss(&mut self, kind: LossKind, name: String, cause: Option<Diagnostic>) {
        self.lost.push(Loss { kind, name, cause });
    }

    /// Returns the parts missing from generated code. Operations are always included, while other
    /// parts are left out if their diagnostic was accepted or removed.
    pub fn lost_parts(&self) -> impl Iterator<Item = &Loss> {
        let reported: HashSet<_> = self.all.iter().map(Diagnostic::key).collect();
        self.lost.iter().filter(move |loss| {
            loss.kind == LossKind::Operation
                || loss.cause.as_ref().is_some_and(|cause| reported.contains(&cause.key()))
        })
    }

    /// Replaces each diagnostic for which `amended` returns `Some`.
    pub fn amend(&mut self, amended: impl Fn(&Diagnostic) -> Option<Diagnostic>) {
        for diagnostic in &mut self.all {
            if let Some(new) = amended(diagnostic) {
                *diagnostic = new;
            }
        }
    }

    /// Appends the diagnostics from another stage.
    pub fn extend(&mut self, others: Self) {
        self.count_losses(others.losses.types, others.losses.checks);
        self.all.extend(others.all);
        self.lost.extend(others.lost);
    }

    /// Returns `true` if any diagnostic is an error, which prevents generation.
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

    /// Keeps only the diagnostics that match a predicate. Doesn't affect [`losses`](Self::losses).
    pub fn retain(&mut self, is_kept: impl FnMut(&Diagnostic) -> bool) {
        self.all.retain(is_kept);
    }

    /// Removes the diagnostics with these codes. Doesn't affect [`losses`](Self::losses).
    pub fn remove_codes(&mut self, removed: &[&Code]) {
        self.all.retain(|diagnostic| removed.iter().all(|code| code.id != diagnostic.code.id));
    }

    /// Removes the warnings and unsupported features with these codes. Errors and skipped parts are
    /// kept, because they mean that generated code is missing.
    pub fn accept(&mut self, accepted: &[&Code]) {
        self.all.retain(|diagnostic| {
            matches!(diagnostic.severity, Severity::Error | Severity::Skipped)
                || accepted.iter().all(|code| code.id != diagnostic.code.id)
        });
    }

    /// Sorts by the primary position, then by code. Diagnostics without a position come first.
    ///
    /// Duplicates with the same text and positions are removed and only counted once. They occur
    /// because a shared response is read once per operation, and because Swagger schemas are copied
    /// for each media type.
    pub fn sort(&mut self) {
        self.all.sort_by_key(|diagnostic| {
            (diagnostic.labels.first().map(|label| label.span), diagnostic.code.id)
        });
        let mut seen = HashSet::new();
        self.all.retain(|diagnostic| {
            let places: Vec<Span> = diagnostic.labels.iter().map(|label| label.span).collect();
            let words =
                (diagnostic.message.clone(), diagnostic.notes.clone(), diagnostic.full_help());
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
