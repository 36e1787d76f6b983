//! Names for the places of a document, as its author knows them.

use super::{Node, Workspace};
use counterpart_diagnostic::{Sources, Span};

/// The average length of a line, in bytes, from which a file counts as minified.
const MINIFIED_LINE: usize = 1000;

impl Workspace {
    /// The operation or component that contains a value, and the properties that lead to it:
    /// `listPets`, `GET /pets` or `Pet.owner.name`.
    pub fn name_of(&self, node: Node<'_>) -> String {
        let mut names = Vec::new();
        for outer in node.ancestors() {
            if let Some(name) = self.own_name(outer) {
                names.push(name);
                break;
            }
            if is_property(outer) {
                names.extend(outer.key().map(str::to_owned));
            }
        }
        names.reverse();
        names.join(".")
    }

    /// Names the operations and components of each minified file, for diagnostics.
    pub(super) fn name_minified_parts(&self, sources: &mut Sources) {
        for document in self.documents() {
            let text = sources.get(document.source()).text().trim_end();
            if text.lines().nth(text.len() / MINIFIED_LINE + 1).is_some() {
                continue;
            }
            let entries = document.root().members().flat_map(|section| section.value.members());
            // The first part that contains a position names it, so the inner ones come first.
            for part in entries.flat_map(|entry| entry.value.members().chain([entry])) {
                if let Some(name) = self.own_name(part.value) {
                    sources.name_part(Span { end: part.value.span().end, ..part.name_span }, name);
                }
            }
        }
    }

    /// The name of an operation, a path, a component or a whole file.
    fn own_name(&self, node: Node<'_>) -> Option<String> {
        if let Some(id) = node.get("operationId").and_then(Node::scalar_text) {
            return Some(id.to_owned());
        }

        let below_root = node.ancestors().filter(|outer| outer.parent().is_some()).take(4);
        let keys: Vec<&str> = below_root.map(Node::key).collect::<Option<_>>()?;
        match keys.as_slice() {
            [] => Some(self.path(node.source())?.file_stem()?.to_string_lossy().into_owned()),
            [method, path, "paths" | "x-ms-paths" | "webhooks"] if node.is_object() => {
                Some(format!("{} {path}", method.to_uppercase()))
            }
            [name, _, "components"] | [name, "paths" | "definitions" | "$defs" | "parameters"] => {
                Some((*name).to_owned())
            }
            _ => None,
        }
    }
}

/// Returns true for an entry of `properties`. A property can have that name itself.
fn is_property(node: Node<'_>) -> bool {
    node.parent().is_some_and(|map| map.key() == Some("properties") && !is_property(map))
}
