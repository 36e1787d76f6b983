//! Detects names that differ in the proto and are the same in Rust.

use std::collections::BTreeMap;

use counterpart_diagnostic::{Diagnostic, Diagnostics, Span, codes};

/// The names in a Rust scope.
#[derive(Default)]
pub(super) struct Scope {
    taken: BTreeMap<String, Owner>,
}

struct Owner {
    wire: String,
    span: Span,
}

impl Scope {
    /// The place of the item that has a name.
    pub(super) fn span_of(&self, rust: &str) -> Option<Span> {
        self.taken.get(rust).map(|owner| owner.span)
    }

    /// Adds a name. If it is already used, reports it and returns false.
    pub(super) fn take(
        &mut self,
        rust: &str,
        wire: &str,
        span: Span,
        diagnostics: &mut Diagnostics,
    ) -> bool {
        let Some(other) = self.taken.insert(rust.to_owned(), Owner { wire: wire.to_owned(), span })
        else {
            return true;
        };
        let message = format!("`{wire}` and `{}` are both named `{rust}` in Rust", other.wire);
        diagnostics.push(
            Diagnostic::error(codes::proto::NAME_CLASH, message)
                .at(span, "declared here")
                .at(other.span, "also declared here")
                .help("rename one of them"),
        );
        false
    }
}
