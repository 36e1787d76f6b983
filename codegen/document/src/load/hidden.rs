//! Keeps a contract from taking hidden files, such as `.env`.
//!
//! A third party's document can refer to any file, whose content would end up in generated code and
//! snapshots. So a file with a hidden path is only used if it's a document.

use std::path::Path;

use counterpart_diagnostic::{Diagnostic, Diagnostics, Sources, Span, codes};

use super::descriptions::is_markdown;
use super::{Format, parse};

pub(super) const HELP: &str = "remove the reference, or, if the file isn't secret, move it to a \
                               path in which no name starts with a dot";

/// Returns true if a file's name says that it's JSON, YAML or Markdown.
pub fn has_document_extension(path: &Path) -> bool {
    let name = path.to_string_lossy().to_ascii_lowercase();
    [".json", ".yaml", ".yml", ".md"].iter().any(|end| name.ends_with(end)) || is_markdown(path)
}

/// Returns true if a file has a document's extension, or contains a JSON or YAML object.
pub(super) fn is_document(path: &Path, bytes: &[u8]) -> bool {
    if has_document_extension(path) {
        return true;
    }
    let Ok(text) = str::from_utf8(bytes) else { return false };

    // The text stays out of the contract's sources, so that no diagnostic can quote it.
    let mut sources = Sources::default();
    let name = path.display().to_string();
    let format = Format::of(&name, text);
    let id = sources.add(name, text);
    let document = parse(id, sources.get(id), format, &mut Diagnostics::default());
    document.is_some_and(|document| document.root().is_object())
}

/// The warning for a refused file. Unlike a missing file, it's reported even if no stage follows
/// the reference.
pub(super) fn warning(path: &Path, reference: Span) -> Diagnostic {
    let message =
        format!("refused to use `{}`, a hidden file that isn't a document", path.display());
    Diagnostic::warning(codes::load::HIDDEN_FILE, message)
        .at(reference, "treated as a reference to a missing file")
        .help(HELP)
}
