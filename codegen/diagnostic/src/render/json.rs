//! Diagnostics as JSON lines, for editors and scripts.

use crate::{Diagnostic, Diagnostics, Label, LossKind, Sources};
use std::collections::HashMap;
use std::fmt::Write as _;

/// Renders all diagnostics as one JSON object per line. If a diagnostic causes operations to be
/// skipped, `missing_operations` lists their names.
#[must_use]
pub fn json(diagnostics: &Diagnostics, sources: &Sources) -> String {
    let mut missing: HashMap<_, Vec<&str>> = HashMap::new();
    for loss in diagnostics.lost_parts().filter(|loss| loss.kind == LossKind::Operation) {
        missing.entry(loss.cause.as_ref().map(Diagnostic::key)).or_default().push(&loss.name);
    }

    let mut out = String::new();
    for diagnostic in diagnostics {
        out.push_str(&json_line(diagnostic, sources));
        if let Some(names) = missing.get(&Some(diagnostic.key())) {
            // The member goes before the closing brace.
            out.pop();
            out.push_str(",\"missing_operations\":");
            list(&mut out, names, |out, name| string(out, name));
            out.push('}');
        }
        out.push('\n');
    }
    out
}

/// Renders a diagnostic as a single-line JSON object.
///
/// Lines and columns start at one, and columns count characters. `end_line` and `end_column` are
/// the position after the last character. The position at the top level is the primary one, or
/// `null` if there is none.
#[must_use]
pub fn json_line(diagnostic: &Diagnostic, sources: &Sources) -> String {
    let mut out = String::from("{\"code\":");
    string(&mut out, diagnostic.code.id);
    out.push_str(",\"severity\":");
    string(&mut out, &diagnostic.severity.to_string());
    out.push_str(",\"message\":");
    string(&mut out, &diagnostic.message);
    match diagnostic.labels.first() {
        Some(label) => place(&mut out, label, sources),
        None => {
            out.push_str(
                ",\"file\":null,\"line\":null,\"column\":null,\"end_line\":null,\"end_column\":null",
            );
        }
    }
    out.push_str(",\"labels\":");
    list(&mut out, &diagnostic.labels, |out, label| {
        out.push_str("{\"text\":");
        string(out, &label.text);
        place(out, label, sources);
        out.push('}');
    });
    out.push_str(",\"notes\":");
    list(&mut out, &diagnostic.notes, |out, note| string(out, note));
    out.push_str(",\"help\":");
    match &diagnostic.help {
        Some(help) => string(&mut out, help),
        None => out.push_str("null"),
    }
    out.push('}');
    out
}

#[must_use]
pub fn json_object(members: &[(&str, &str)]) -> String {
    let mut out = String::from("{");
    for (at, (name, value)) in members.iter().enumerate() {
        if at > 0 {
            out.push(',');
        }
        string(&mut out, name);
        out.push(':');
        string(&mut out, value);
    }
    out.push('}');
    out
}

/// Writes the position of a label, beginning with a comma.
fn place(out: &mut String, label: &Label, sources: &Sources) {
    let source = sources.get(label.span.source);
    let start = source.position(label.span.start);
    let end = source.position(label.span.end);
    out.push_str(",\"file\":");
    string(out, source.name());
    for (name, number) in [
        ("line", start.line),
        ("column", start.column),
        ("end_line", end.line),
        ("end_column", end.column),
    ] {
        write!(out, ",\"{name}\":{number}").expect("a string takes everything");
    }
}

fn list<T>(out: &mut String, items: &[T], mut item: impl FnMut(&mut String, &T)) {
    out.push('[');
    for (at, found) in items.iter().enumerate() {
        if at > 0 {
            out.push(',');
        }
        item(out, found);
    }
    out.push(']');
}

/// Writes a string. Characters that would control a terminal are escaped.
fn string(out: &mut String, text: &str) {
    out.push('"');
    for found in text.chars() {
        match found {
            '"' => out.push_str("\\\""),
            '\\' => out.push_str("\\\\"),
            '\n' => out.push_str("\\n"),
            '\t' => out.push_str("\\t"),
            found if super::is_harmful(found) => {
                for unit in found.encode_utf16(&mut [0; 2]) {
                    write!(out, "\\u{unit:04x}").expect("a string takes everything");
                }
            }
            found => out.push(found),
        }
    }
    out.push('"');
}
