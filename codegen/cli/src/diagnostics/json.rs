//! Diagnostics as JSON lines, for editors and scripts.

use std::collections::HashMap;

use counterpart_diagnostic::{Diagnostic, Diagnostics, Label, LossKind, Sources};
use serde::Serialize;

use crate::diff::json::to_text;

/// Renders each diagnostic as a JSON object on a line of its own.
pub(super) fn lines(diagnostics: &Diagnostics, sources: &Sources) -> String {
    let mut missing: HashMap<_, Vec<&str>> = HashMap::new();
    for loss in diagnostics.lost_parts().filter(|loss| loss.kind == LossKind::Operation) {
        missing.entry(loss.cause.as_ref().map(Diagnostic::key)).or_default().push(&loss.name);
    }

    let mut out = String::new();
    for diagnostic in diagnostics {
        let labels: Vec<_> =
            diagnostic.labels.iter().map(|label| JsonLabel::new(label, sources)).collect();
        let line = Line {
            code: diagnostic.code.id,
            severity: diagnostic.severity.to_string(),
            message: &diagnostic.message,
            location: labels.first().map_or_default(|label| label.location),
            labels,
            notes: &diagnostic.notes,
            help: diagnostic.full_help(),
            missing_operations: missing.get(&Some(diagnostic.key())).map(Vec::as_slice),
        };
        out += &to_text(&line);
        out.push('\n');
    }
    out
}

#[derive(Serialize)]
struct Line<'a> {
    code: &'a str,
    severity: String,
    message: &'a str,
    /// The primary label's location, or nulls if there are no labels.
    #[serde(flatten)]
    location: Location<'a>,
    labels: Vec<JsonLabel<'a>>,
    notes: &'a [String],
    help: Option<String>,
    /// The operations that are skipped because of this diagnostic.
    #[serde(skip_serializing_if = "Option::is_none")]
    missing_operations: Option<&'a [&'a str]>,
}

#[derive(Serialize)]
struct JsonLabel<'a> {
    text: &'a str,
    #[serde(flatten)]
    location: Location<'a>,
}

/// A range in a file. Lines and columns start at one, columns count characters, and the end is
/// exclusive.
#[derive(Clone, Copy, Default, Serialize)]
struct Location<'a> {
    file: Option<&'a str>,
    line: Option<usize>,
    column: Option<usize>,
    end_line: Option<usize>,
    end_column: Option<usize>,
}

impl<'a> JsonLabel<'a> {
    fn new(label: &'a Label, sources: &'a Sources) -> Self {
        let source = sources.get(label.span.source);
        let start = source.position(label.span.start);
        let end = source.position(label.span.end);
        let location = Location {
            file: Some(source.name()),
            line: Some(start.line),
            column: Some(start.column),
            end_line: Some(end.line),
            end_column: Some(end.column),
        };
        Self { text: &label.text, location }
    }
}

#[cfg(test)]
mod tests {
    use counterpart_diagnostic::Span;
    use counterpart_diagnostic::codes::resolve::DANGLING;

    use super::*;

    #[test]
    fn each_diagnostic_is_one_object_on_one_line() {
        let mut sources = Sources::default();
        let source = sources.add("openapi.yaml", "ü: \"x\"\nb: 2\n");
        let mut diagnostics = Diagnostics::default();
        diagnostics.push(
            Diagnostic::error(DANGLING, "`\"x\"` is \\ wrong\n")
                .at(Span::new(source, 4, 7), "here")
                .at(Span::new(source, 8, 9), "\u{1f600}\u{1b}\u{9b}\u{202e}")
                .note("a note")
                .help("some help"),
        );
        diagnostics.push(Diagnostic::unsupported(DANGLING, "no place"));

        assert_eq!(
            lines(&diagnostics, &sources).lines().collect::<Vec<_>>(),
            [
                r#"{"code":"CP1001","severity":"error","message":"`\"x\"` is \\ wrong\n","file":"openapi.yaml","line":1,"column":4,"end_line":1,"end_column":7,"labels":[{"text":"here","file":"openapi.yaml","line":1,"column":4,"end_line":1,"end_column":7},{"text":"😀\u001b\u009b\u202e","file":"openapi.yaml","line":2,"column":1,"end_line":2,"end_column":2}],"notes":["a note"],"help":"some help"}"#,
                r#"{"code":"CP1001","severity":"unsupported","message":"no place","file":null,"line":null,"column":null,"end_line":null,"end_column":null,"labels":[],"notes":[],"help":null}"#,
            ]
        );
    }

    #[test]
    fn diagnostics_with_one_cause_are_not_merged() {
        let mut sources = Sources::default();
        let source = sources.add("openapi.yaml", "a\n".repeat(60));
        let mut diagnostics = Diagnostics::default();
        for line in 0..60 {
            let span = Span::new(source, 2 * line, 2 * line + 1);
            diagnostics.push(Diagnostic::skipped(DANGLING, "`a` is wrong").at(span, "ignored"));
        }

        assert_eq!(lines(&diagnostics, &sources).lines().count(), 60);
    }
}
