//! Descriptions in Markdown files: `description: { $ref: intro.md }`.
//!
//! OpenAPI doesn't allow such a reference, but bundlers replace it with the file's text.

use std::path::Path;

use counterpart_diagnostic::{Diagnostic, Sources, codes};

use super::edit::Value;
use super::reference::{Base, Reference};
use super::{Document, Lookup, MAX_BYTES, Node, Workspace};

/// Replaces each such reference with its text, or with an empty string if the file can't be read.
pub(super) fn inline(workspace: &mut Workspace, sources: &Sources) {
    let mut edits = Vec::new();
    let mut total = 0;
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
        // Many references to one file would multiply its size.
        total += text.as_ref().map_or(0, |text| text.len() as u64);
        if total > MAX_BYTES {
            edits.push((node.identity(), Err(too_long(node))));
        } else {
            edits.push((node.identity(), text));
        }
    }

    for (node, text) in edits {
        let Some((document, diagnostics)) = workspace.edit(node.source) else { continue };
        let text = text.map_err(|remark| diagnostics.push(remark)).unwrap_or_default();
        // Generated code mustn't depend on the editor or the checkout.
        let text = text.replace("\r\n", "\n").replace('\r', "\n");
        if document.replace_reference(node.node, &Value::string(text)).is_err() {
            return;
        }
    }
}

fn too_long(description: Node<'_>) -> Diagnostic {
    let message = format!("the descriptions from files exceed {} MiB in total", MAX_BYTES >> 20);
    Diagnostic::unsupported(codes::load::DESCRIPTION_FILE, message)
        .at(description.span(), "the description is empty")
        .help("refer to long files less often")
}

fn markdown_file(node: Node<'_>) -> Option<&str> {
    let text = node.get("$ref").filter(|_| node.key() == Some("description"))?.as_str()?;
    let Base::File(file) = Reference::parse(text).base else { return None };
    is_markdown(Path::new(file)).then_some(file)
}

pub(super) fn is_markdown(path: &Path) -> bool {
    let extension = path.extension().unwrap_or_default().to_ascii_lowercase();
    extension == "md" || extension == "markdown" || extension == "mdx"
}
