//! Diagnostics as text, in the format of rustc.

use super::causes::by_cause;
use super::excerpt::Frame;
use super::{Role, Style, escape};
use crate::{Diagnostic, Diagnostics, Label, Severity, SourceId, Sources};

/// Renders all diagnostics, each followed by a blank line. Diagnostics with the same cause are
/// merged, and only their first few locations are shown.
#[must_use]
pub fn text(diagnostics: &Diagnostics, sources: &Sources, style: Style) -> String {
    let mut out = String::new();
    for diagnostic in by_cause(diagnostics) {
        out.push_str(&text_of(&diagnostic, sources, style));
        out.push('\n');
    }
    out
}

/// Renders a single diagnostic.
///
/// ```
/// use counterpart_diagnostic::render::{Style, text_of};
/// use counterpart_diagnostic::{Diagnostic, Sources, Span, codes};
///
/// let mut sources = Sources::default();
/// let source = sources.add("openapi.yaml", "openapi: 2.0\n");
/// let diagnostic = Diagnostic::error(codes::load::VERSION, "OpenAPI `2.0` is not supported")
///     .at(Span::new(source, 9, 12), "unsupported version")
///     .help("write `openapi: 3.1.0`");
/// assert_eq!(
///     text_of(&diagnostic, &sources, Style::Plain),
///     "error[CP0001]: OpenAPI `2.0` is not supported
///  --> openapi.yaml:1:10
///   |
/// 1 | openapi: 2.0
///   |          ^^^ unsupported version
///   |
///   = help: write `openapi: 3.1.0`
/// ");
/// ```
#[must_use]
pub fn text_of(diagnostic: &Diagnostic, sources: &Sources, style: Style) -> String {
    let role = role(diagnostic.severity);
    let heading = format!("{}[{}]", diagnostic.severity, diagnostic.code);
    let message = format!(": {}", escape(&diagnostic.message));
    let mut out =
        format!("{}{}\n", style.paint(role, &heading), style.paint(Role::Strong, &message));
    let lines = diagnostic
        .labels
        .iter()
        .map(|label| sources.get(label.span.source).position(label.span.start).line);
    let gutter = lines.max().map_or(1, |line| line.to_string().len());
    let frame = Frame { style, role, gutter };
    let named = with_part_names(diagnostic, sources);
    if let Some(primary) = named.labels.first() {
        places(frame, &named, primary, sources, &mut out);
    }
    for note in &diagnostic.notes {
        remark(frame, "note", note, &mut out);
    }
    if let Some(help) = &diagnostic.full_help() {
        remark(frame, "help", help, &mut out);
    }
    out
}

/// Adds its schema or operation to each label in a minified file.
fn with_part_names(diagnostic: &Diagnostic, sources: &Sources) -> Diagnostic {
    let mut named = diagnostic.clone();
    for label in &mut named.labels {
        if let Some(name) = sources.get(label.span.source).part_at(label.span.start) {
            label.text += &format!(" (in `{name}`)");
        }
    }
    named
}

/// One excerpt per document, beginning with the one of the primary position.
fn places(
    frame: Frame,
    diagnostic: &Diagnostic,
    primary: &Label,
    sources: &Sources,
    out: &mut String,
) {
    let mut documents: Vec<SourceId> = Vec::new();
    for label in &diagnostic.labels {
        if !documents.contains(&label.span.source) {
            documents.push(label.span.source);
        }
    }
    for (at, id) in documents.into_iter().enumerate() {
        let source = sources.get(id);
        let labels: Vec<&Label> =
            diagnostic.labels.iter().filter(|label| label.span.source == id).collect();
        let Some(first) = labels.first() else { continue };
        let arrow = if at == 0 { "-->" } else { ":::" };
        frame.place(arrow, source, source.position(first.span.start), out);
        frame.row(None, "", out);
        frame.excerpt(source, &labels, primary, out);
    }
    if diagnostic.help.is_some() || !diagnostic.notes.is_empty() {
        frame.row(None, "", out);
    }
}

/// Prints `= note: …`. Further lines are indented.
fn remark(frame: Frame, kind: &str, text: &str, out: &mut String) {
    let sign = format!("{:>width$}", "=", width = frame.gutter + 2);
    for (at, line) in text.lines().enumerate() {
        if at == 0 {
            out.push_str(&frame.style.paint(Role::Frame, &sign));
            out.push(' ');
            out.push_str(&frame.style.paint(Role::Strong, &format!("{kind}:")));
        } else {
            out.push_str(&" ".repeat(frame.gutter + 4 + kind.len()));
        }
        out.push(' ');
        out.push_str(&escape(line));
        out.push('\n');
    }
}

fn role(severity: Severity) -> Role {
    match severity {
        Severity::Error => Role::Error,
        Severity::Skipped => Role::Skipped,
        Severity::Warning => Role::Warning,
        Severity::Unsupported => Role::Unsupported,
    }
}

/// The number of diagnostics per severity, such as `2 errors, 1 warning`. Empty if there are no
/// diagnostics.
#[must_use]
pub fn summary(diagnostics: &Diagnostics) -> String {
    let words = [
        (Severity::Error, "error", "errors"),
        (Severity::Skipped, "skipped", "skipped"),
        (Severity::Warning, "warning", "warnings"),
        (Severity::Unsupported, "unsupported", "unsupported"),
    ];
    let counted =
        words.iter().filter_map(|(severity, one, many)| match diagnostics.count(*severity) {
            0 => None,
            1 => Some(format!("1 {one}")),
            count => Some(format!("{count} {many}")),
        });
    counted.collect::<Vec<_>>().join(", ")
}
