//! One diagnostic for each kind of finding. Definitions repeat the same schemas hundreds of times.

use counterpart_diagnostic::{Diagnostic, Diagnostics, Span, codes};

/// Diagnostics in the order of their first places.
#[derive(Debug, Default)]
pub(crate) struct Findings {
    all: Vec<Finding>,
}

#[derive(Debug)]
struct Finding {
    first: Diagnostic,
    repetitions: usize,
}

impl Findings {
    /// Counts a diagnostic if there is one with its message already.
    pub(crate) fn add(&mut self, diagnostic: Diagnostic) {
        match self.all.iter_mut().find(|finding| finding.first.message == diagnostic.message) {
            Some(finding) => finding.repetitions += 1,
            None => self.all.push(Finding { first: diagnostic, repetitions: 0 }),
        }
    }

    pub(crate) fn unsupported(&mut self, message: impl Into<String>, place: Span) {
        self.add(
            Diagnostic::unsupported(codes::crd::UNSUPPORTED, message).at(place, "not supported"),
        );
    }

    pub(crate) fn report(self, diagnostics: &mut Diagnostics) {
        for Finding { first, repetitions } in self.all {
            diagnostics.push(match repetitions {
                0 => first,
                1 => first.note("this also applies to one more place"),
                more => first.note(format!("this also applies to {more} more places")),
            });
        }
    }
}
