//! Descriptions in Markdown files: `description: { $ref: intro.md }`.
//!
//! OpenAPI doesn't allow such a reference, but bundlers replace it with the file's text.

use std::path::Path;

use counterpart_diagnostic::{Diagnostic, Sources, codes};

use super::edit::Value;
use super::reference::{Base, Reference};
use super::{Document, Lookup, Node, Workspace};

/// Replaces each such reference with its text, or with an empty string if the file can't be read.
pub(super) fn inline(workspace: &mut Workspace, sources: &Sources) {
    let mut edits = Vec::new();
    for node in workspace.documents().flat_map(Document::nodes) {
        let Some(file) = markdown_file(node) else { continue };
        let text = match workspace.lookup(node.source(), file) {
            Some(Lookup::Document(document)) => Ok(document.source()),
            Some(Lookup::Broken(source, _)) => Ok(source),
            Some(Lookup::Failed(failure)) => Err(failure.diagnostic(None)),
            None => continue,
        };
        let text = text.map(|source| sources.get(source).text()).map_err(|cause| {
            let message = format!("failed to read a description: {}", cause.message);
            Diagnostic::unsupported(codes::load::DESCRIPTION_FILE, message)
                .at(node.span(), "the description is empty")
                .help("refer to a UTF-8 file, by a path that's relative to this one")
        });
        edits.push((node.identity(), text));
    }

    for (node, text) in edits {
        let Some((document, diagnostics)) = workspace.edit(node.source) else { continue };
        let text = text.map_err(|remark| diagnostics.push(remark)).unwrap_or_default();
        // Generated code mustn't depend on the editor or the checkout.
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n");
        if document.replace_reference(node.node, &Value::string(text)).is_err() {
            return;
        }
    }
}

fn markdown_file(node: Node<'_>) -> Option<&str> {
    let text = node.get("$ref").filter(|_| node.key() == Some("description"))?.as_str()?;
    let Base::File(file) = Reference::parse(text).base else { return None };
    let extension = Path::new(file).extension()?.to_ascii_lowercase();
    (extension == "md" || extension == "markdown" || extension == "mdx").then_some(file)
}
