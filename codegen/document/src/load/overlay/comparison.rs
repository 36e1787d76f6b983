//! Detects comparisons of a query that can select several values, such as `@.tags[*] == 'admin'`.

use counterpart_diagnostic::{Diagnostic, ErrorFor, Span, codes};

use super::query::{Operand, Segment, Selector};

/// A comparison that only looks at the first of several values.
pub(super) struct PluralComparison {
    query: String,
    /// The same test for all values, if there's a simple way to write it.
    replacement: Option<String>,
}

impl PluralComparison {
    /// Checks a comparison. Each operand comes with its text.
    pub(super) fn detect(operands: [(&Operand, &str); 2], sign: &str) -> Option<Self> {
        let [left, right] = operands;
        // `@.tags[*] != 'admin'` usually means that no tag is `admin`.
        let (negation, sign) = if sign == "!=" { ("!", "==") } else { ("", sign) };
        let sides = [(left, right.1, true), (right, left.1, false)];
        sides.into_iter().find_map(|((operand, text), other, is_left)| {
            let Operand::Query(query) = operand else { return None };
            let last = query.segments.iter().rposition(|segment| !segment.is_singular())?;
            let (before, [plural, after @ ..]) = query.segments.split_at(last) else { return None };

            let root = if query.is_absolute { '$' } else { '@' };
            let inner = format!("@{}", joined(after));
            let sides = if is_left { [&inner, sign, other] } else { [other, sign, &inner] };
            // In a nested filter, the other operand's `@` would refer to something else.
            let can_nest = !plural.is_deep
                && matches!(plural.selectors[..], [Selector::All])
                && !other.starts_with('@');
            let replacement = can_nest
                .then(|| format!("{negation}{root}{}[?{}]", joined(before), sides.join(" ")));
            Some(Self { query: text.to_owned(), replacement })
        })
    }

    pub(super) fn warning(&self, path: Span) -> Diagnostic {
        let message =
            format!("`{}` can select several values, but a comparison needs one", self.query);
        let help = match &self.replacement {
            Some(test) => format!("to compare every value, use a nested filter: `[?{test}]`"),
            None => {
                "to compare every value, use a nested filter such as `[?@.tags[?@ == 'admin']]`"
                    .to_owned()
            }
        };
        Diagnostic::warning(codes::load::OVERLAY_COMPARISON, message)
            .at(path, "only the first value would be compared")
            .help(help)
            .error_for(ErrorFor::Everyone)
    }
}

fn joined(segments: &[Segment]) -> String {
    segments.iter().map(|segment| segment.text.as_str()).collect()
}
