//! Contracts that are split into several files.
//!
//! A root entry that only refers to a whole file, or to a schema of the same name in another file,
//! *is* that schema. [`Entries`] implements this rule, which is called *merging*, and the functions
//! here refer to values across files.

mod entries;
mod family;

pub(crate) use entries::Entries;
pub(crate) use family::{Family, FamilyMember};

use std::path::Component;

use counterpart_document::load::{ESCAPED_IN_FRAGMENT, Node, Workspace};
use percent_encoding::utf8_percent_encode;

/// Returns a value's key, or its file's stem if it's a whole file.
pub(crate) fn own_name<'a>(workspace: &'a Workspace, node: Node<'a>) -> Option<&'a str> {
    if node.parent().is_some() {
        return node.key();
    }
    workspace.path(node.source())?.file_stem()?.to_str()
}

/// Returns the text of a reference to `target` from the file that contains `from`.
pub(crate) fn reference_to(workspace: &Workspace, from: Node<'_>, target: Node<'_>) -> String {
    let pointer = fragment(&target.pointer());
    if from.source() == target.source() {
        return format!("#{pointer}");
    }

    let [from, to] = [from, target].map(|node| -> Vec<Component<'_>> {
        workspace.path(node.source()).into_iter().flat_map(std::path::Path::components).collect()
    });
    let shared = from.iter().zip(&to).take_while(|(one, other)| one == other).count();
    let up = from.iter().skip(shared + 1).map(|_| "..".into());
    let down = to.iter().skip(shared).map(|name| name.as_os_str().to_string_lossy());
    let file = fragment(&up.chain(down).collect::<Vec<_>>().join("/"));
    if pointer.is_empty() { file } else { format!("{file}#{pointer}") }
}

/// Advises adding pairs of a value and a reference to a discriminator's `mapping`.
pub(crate) fn mapping_advice(discriminator: Node<'_>, entries: &[(&str, String)]) -> String {
    let quoted = |text: &str| format!("'{}'", text.replace('\'', "''"));
    let entry = |(value, target): &(&str, String)| format!("{}: {}", quoted(value), quoted(target));
    let entries = entries.iter().map(entry).collect::<Vec<_>>().join(", ");
    if discriminator.get("mapping").is_some() {
        format!("set `{entries}` in the discriminator's `mapping`")
    } else {
        format!("add `mapping: {{ {entries} }}` to the discriminator")
    }
}

/// Percent-encodes a JSON pointer as the fragment of a URI.
pub(crate) fn fragment(pointer: &str) -> String {
    utf8_percent_encode(pointer, ESCAPED_IN_FRAGMENT).to_string()
}
