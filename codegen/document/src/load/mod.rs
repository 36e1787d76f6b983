//! Reading JSON and YAML documents.
//!
//! `workspace.rs` finds a document's files, by the references that `reference.rs` recognizes.
//! Every command uses it, as do URL downloads and copies from git revisions. `membership.rs`
//! then drops the files that may be private, by the shapes in `definition.rs`.
//!
//! ```
//! use counterpart_diagnostic::{Diagnostics, Sources};
//! use counterpart_document::load::{Format, parse};
//!
//! let mut sources = Sources::default();
//! let mut diagnostics = Diagnostics::default();
//! let source = sources.add("openapi.yaml", "openapi: 3.1.0\ninfo: { title: Bundles }\n");
//! let document = parse(source, sources.get(source), Format::Yaml, &mut diagnostics).unwrap();
//! let title = document.root().at("/info/title").unwrap();
//! assert_eq!(title.as_str(), Some("Bundles"));
//! assert_eq!(title.pointer(), "/info/title");
//! assert_eq!(sources.get(source).position(title.span().start).line, 2);
//! ```

mod builder;
mod definition;
mod descriptions;
mod document;
mod edit;
mod files;
mod findings;
mod json;
mod membership;
mod names;
mod node;
mod overlay;
#[doc(hidden)]
pub mod place;
pub(crate) mod reference;
mod sections;
mod stream;
mod swagger;
mod version;
mod workspace;
mod yaml;

pub use document::{Document, Identity, NodeId};
pub use files::{Disk, Files, Public};
pub use membership::Unvouched;
pub use node::{Items, Kind, Member, Members, Node};
pub(crate) use overlay::other_files::help as overlay_reference_help;
#[doc(hidden)]
pub use reference::{ESCAPED_IN_FRAGMENT, normalize, with_base};
pub use stream::yaml_documents;
pub use version::Version;
pub(crate) use workspace::Lookup;
pub use workspace::{MAX_BYTES, MAX_FILES, Workspace, read_source};

use builder::Builder;
use counterpart_diagnostic::{
    Diagnostic, Diagnostics, Source, SourceId, Span, codes, invisible_character,
};
use findings::{Fault, Findings};
use std::ops::Range;

/// Maximum nesting of arrays and objects.
pub const MAX_DEPTH: usize = 512;

/// Maximum number of values in all documents of a contract.
pub const MAX_NODES: usize = 4_000_000;

/// Maximum number of values that aliases and merge keys can add to a document.
pub const MAX_COPIED: usize = 500_000;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Format {
    /// JSON as in RFC 8259.
    Json,
    /// YAML 1.2 with the core schema.
    Yaml,
}

impl Format {
    /// Detects the format by the extension of the file or, without a known one, by the first
    /// character. A `.json` file that begins like YAML is YAML: downloads are often saved under the
    /// wrong name.
    pub fn of(name: &str, text: &str) -> Self {
        let extension = name.rsplit_once('.').map(|(_, extension)| extension.to_ascii_lowercase());
        match extension.as_deref() {
            Some("json") if begins_like_yaml(text) => Self::Yaml,
            Some("json") => Self::Json,
            Some("yaml" | "yml") => Self::Yaml,
            _ if text.trim_start().starts_with(['{', '[']) => Self::Json,
            _ => Self::Yaml,
        }
    }
}

/// Returns true if a text begins with a comment, a marker of YAML, or a name without quotes and a
/// colon.
fn begins_like_yaml(text: &str) -> bool {
    let line = text.trim_start().lines().next().unwrap_or_default();
    let is_name = |name: &str| {
        !name.is_empty()
            && name.chars().all(|c| c.is_alphanumeric() || matches!(c, '-' | '_' | '$'))
    };
    ["#", "---", "%YAML"].iter().any(|start| line.starts_with(start))
        || line
            .split_once(':')
            .is_some_and(|(name, rest)| is_name(name) && (rest.is_empty() || rest.starts_with(' ')))
}

/// The error for a web page or XML, which a failed download leaves in place of a document.
fn markup(id: SourceId, text: &str) -> Option<Diagnostic> {
    let rest = text.trim_start();
    let tag = rest.strip_prefix('<').filter(|tag| {
        tag.starts_with(|c: char| c.is_ascii_alphabetic() || matches!(c, '!' | '?'))
    })?;
    let kind = if tag.starts_with("?xml") { "XML" } else { "an HTML page" };
    let diagnostic =
        Diagnostic::error(codes::load::MARKUP, format!("the file is {kind}, not JSON or YAML"));
    let help = "download the raw document, not a web page that displays it or asks you to log in";
    Some(diagnostic.at(Span::at(id, text.len() - rest.len()), "the markup begins here").help(help))
}

/// The first marker of a merge conflict.
fn merge_conflict(id: SourceId, text: &str) -> Option<Span> {
    let mut starts = text.match_indices("<<<<<<< ").map(|(at, _)| at);
    let start = starts.find(|at| *at == 0 || text.as_bytes().get(at - 1) == Some(&b'\n'))?;
    Some(Span::at(id, start))
}

/// Names an invisible character in the line of a syntax error.
fn with_invisible_cause(mut fault: Diagnostic, text: &str) -> Diagnostic {
    let at = fault.labels.first().map_or(0, |label| label.span.start as usize);
    if fault.code == codes::load::YAML_SYNTAX
        && let Some(source) = fault.labels.first().map(|label| label.span.source)
        && let Some(cause) = invisible_after_name(text, at)
    {
        // The character can also be content of a block scalar, so the parser's position stays.
        let stops = std::mem::take(&mut fault.labels);
        let mut fault =
            fault.at(Span::at(source, cause), "YAML requires a regular space after the colon");
        fault.labels.extend(stops);
        return fault.unless_invisible(text.get(cause..).unwrap_or_default());
    }
    let start = text.get(..at).and_then(|before| before.rfind('\n')).map_or(0, |end| end + 1);
    let line = text.get(start..).unwrap_or_default();
    // Such characters are ordinary content in strings, so only the indentation and the place of the
    // error count.
    let indentation: String =
        line.chars().take_while(|c| *c == ' ' || !c.is_ascii() && !c.is_alphanumeric()).collect();
    let found: String = text.get(at..).unwrap_or_default().chars().take(1).collect();
    fault.unless_invisible(&(indentation + &found))
}

/// The offset of an invisible character after the colon of a name. It makes the name part of a
/// value, which the parser may only notice in the next line with content, so both the line of the
/// error and the one before it count.
fn invisible_after_name(text: &str, error: usize) -> Option<usize> {
    let line_end = text.get(error..)?.find('\n').map_or(text.len(), |length| error + length);
    let mut start = line_end + 1;
    let lines = text.get(..line_end)?.rsplit('\n').map(|line| {
        start -= line.len() + 1;
        (start, line)
    });
    let with_content =
        lines.filter(|(_, line)| !line.trim().is_empty() && !line.trim_start().starts_with('#'));
    with_content.take(2).find_map(|(start, line)| {
        let (name, rest) = line.split_once(':')?;
        let next: String = rest.chars().take(1).collect();
        invisible_character(&next).map(|_| start + name.len() + 1)
    })
}

/// Reads a document. Returns `None` and adds an error if the syntax is invalid.
pub fn parse(
    id: SourceId,
    source: &Source,
    format: Format,
    diagnostics: &mut Diagnostics,
) -> Option<Document> {
    parse_part(id, source, format, 0..source.text().len(), diagnostics)
}

/// Like [`parse`], for one of the [`yaml_documents`] of a file. JSON is always read whole.
pub fn parse_part(
    id: SourceId,
    source: &Source,
    format: Format,
    part: Range<usize>,
    diagnostics: &mut Diagnostics,
) -> Option<Document> {
    if let Some(markup) = markup(id, source.text()) {
        diagnostics.push(markup);
        return None;
    }
    let mut builder = Builder::new(id, source.shared_text());
    let mut findings = Findings::new(id);
    let read = match format {
        Format::Json => json::scan(source.text(), &mut builder, &mut findings),
        Format::Yaml => yaml::read(source.text(), part, &mut builder, &mut findings),
    };
    builder.report_duplicates(&mut findings);
    let whole = read.is_ok();
    if let Err(Fault(fault)) = read {
        let conflict = merge_conflict(id, source.text());
        findings.push(match conflict {
            Some(place)
                if [codes::load::YAML_SYNTAX, codes::load::JSON_SYNTAX].contains(&fault.code) =>
            {
                Diagnostic::error(fault.code, "the file has an unresolved merge conflict")
                    .at(place, "the conflict begins here")
                    .help("keep one version and remove the conflict markers")
            }
            _ => with_invisible_cause(*fault, source.text()),
        });
    }
    findings.finish(diagnostics);
    whole.then(|| builder.finish()).flatten()
}
