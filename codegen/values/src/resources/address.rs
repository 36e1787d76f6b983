//! The path of one resource.

use counterpart_core::formats::uri::percent_encoded;
use percent_encoding::percent_decode_str;

use super::paths::ItemPath;

/// A resource: an item path and the values of its parameters.
///
/// Addresses are ordered by their ids first, so those that start with the same ids are adjacent.
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub struct Address {
    /// From left to right, without percent-encoding.
    pub ids: Vec<String>,
    /// See [`ItemPath::template`].
    pub template: String,
}

impl Address {
    /// The resource to which the first of these ids lead.
    pub fn new(path: &ItemPath, ids: &[String]) -> Self {
        Self {
            template: path.template.clone(),
            ids: ids.iter().take(path.depth).cloned().collect(),
        }
    }

    /// The resource with an id, below the parents to which the first of these ids lead.
    pub fn below(path: &ItemPath, parents: &[String], id: String) -> Self {
        Self {
            template: path.template.clone(),
            ids: parents.iter().take(path.depth - 1).cloned().chain([id]).collect(),
        }
    }

    /// `/pets/7`
    pub fn path(&self) -> String {
        let ids = self.ids.iter().map(|id| percent_encoded(id)).chain([String::new()]);
        self.template.split("{}").zip(ids).map(|(literal, id)| literal.to_owned() + &id).collect()
    }

    /// Whether another resource is this one, or is below it.
    pub fn contains(&self, other: &Self) -> bool {
        other.template.starts_with(&self.template) && other.ids.starts_with(&self.ids)
    }
}

/// Returns false for a text that clients, proxies and routers treat as a part of the path's
/// structure.
pub fn fits_in_path(text: &str) -> bool {
    !matches!(text, "" | "." | "..")
        && !text.contains(|c: char| c == '/' || c == '\\' || c.is_control())
}

/// The inverse of [`percent_encoded`]. Invalid UTF-8 is replaced.
pub fn percent_decoded(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}
