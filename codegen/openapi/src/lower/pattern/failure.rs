//! Reasons why a pattern is not enforced.

use counterpart_diagnostic::{Diagnostic, codes::lower as codes};

#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::lower) enum Failure {
    /// It is not a valid regular expression.
    Syntax {
        /// The index of the invalid character.
        at: usize,
        what: String,
    },
    /// It needs backtracking, which can take exponential time.
    NotLinear {
        /// The index of the unsupported part.
        at: usize,
        /// The name of this part.
        what: &'static str,
    },
    TooLarge,
    /// It is only too large for a progenitor-style client.
    TooLargeForProgenitor,
}

impl Failure {
    pub(super) fn syntax(at: usize, what: &str) -> Self {
        Self::Syntax { at, what: what.to_owned() }
    }

    /// Adapts the index for a failure in a part of a pattern.
    pub(super) fn shifted(self, shift: isize) -> Self {
        match self {
            Self::Syntax { at, what } => Self::Syntax { at: at.saturating_add_signed(shift), what },
            Self::NotLinear { at, what } => {
                Self::NotLinear { at: at.saturating_add_signed(shift), what }
            }
            Self::TooLarge | Self::TooLargeForProgenitor => self,
        }
    }

    pub(in crate::lower) fn diagnostic(&self, ecma: &str) -> Diagnostic {
        const LONGEST: usize = 80;
        let mut shown: String = ecma.chars().take(LONGEST).collect();
        if ecma.chars().nth(LONGEST).is_some() {
            shown.push('…');
        }
        match self {
            Self::Syntax { at, what } => Diagnostic::unsupported(
                codes::PATTERN_SYNTAX,
                format!("pattern `{shown}` is invalid and not enforced: {what}"),
            )
            .note(format!("at character {}", at + 1))
            .help("fix the pattern, using JavaScript (ECMA-262) syntax"),
            Self::NotLinear { at, what } => Diagnostic::unsupported(
                codes::PATTERN_NOT_LINEAR,
                format!("pattern `{shown}` is not enforced because it uses {what}"),
            )
            .note(format!("at character {}", at + 1))
            .help(
                "use several patterns in `allOf`, or exclude values with `not`, which gives the \
                 string its own type",
            ),
            Self::TooLargeForProgenitor => Diagnostic::unsupported(
                codes::PATTERN_TOO_LARGE,
                format!("pattern `{shown}` is not enforced because it is too large for progenitor"),
            )
            .help("use fewer repetitions, and limit the length with `maxLength`"),
            Self::TooLarge => Diagnostic::unsupported(
                codes::PATTERN_TOO_LARGE,
                format!("pattern `{shown}` is not enforced because it is too large when compiled"),
            )
            .help("use fewer repetitions, and limit the length with `maxLength`"),
        }
    }
}
