//! `$id`, `$anchor` and `$dynamicAnchor`, which OpenAPI 3.1 allows as names of schemas.

use crate::load::reference::{has_scheme, join, percent_decode};
use crate::load::{Document, Node, Version, Workspace};
use std::collections::HashMap;
use std::path::Path;

#[derive(Debug, Default)]
pub(super) struct Identifiers<'w> {
    /// Schemas by absolute `$id`.
    ids: HashMap<String, Node<'w>>,
    /// All `$anchor` and `$dynamicAnchor` keywords, by name.
    anchors: HashMap<&'w str, Vec<Node<'w>>>,
    /// All `$dynamicAnchor` keywords, by name.
    dynamic: HashMap<&'w str, Vec<Node<'w>>>,
}

impl<'w> Identifiers<'w> {
    /// Collects the identifiers of all documents. OpenAPI 3.0 has none.
    pub(super) fn of(workspace: &'w Workspace, version: Version) -> Self {
        let mut found = Self::default();
        if version == Version::V3_0 {
            return found;
        }
        let mut ids = Vec::new();
        for node in workspace.documents().flat_map(Document::nodes) {
            let (Some(key), Some(text)) = (node.key(), node.as_str()) else { continue };
            match key {
                "$id" if !text.starts_with('#') => ids.push(node),
                "$anchor" => found.anchors.entry(text).or_default().push(node),
                "$dynamicAnchor" => {
                    found.anchors.entry(text).or_default().push(node);
                    found.dynamic.entry(text).or_default().push(node);
                }
                _ => {}
            }
        }
        for id in ids {
            let Some(schema) = id.parent() else { continue };
            let uri = base(workspace, schema);
            found.ids.entry(uri).or_insert(schema);
        }
        found
    }

    pub(super) fn dynamic(&self, name: &str) -> &[Node<'w>] {
        self.dynamic.get(name).map_or_default(Vec::as_slice)
    }

    /// The anchors with this name in one schema resource.
    pub(super) fn anchors(&self, name: &str, resource: Node<'w>) -> Vec<Node<'w>> {
        let all = self.anchors.get(name).map_or_default(Vec::as_slice);
        all.iter().copied().filter(|anchor| self.resource(*anchor) == resource).collect()
    }

    pub(super) fn names(&self) -> impl Iterator<Item = &'w str> {
        self.anchors.keys().copied()
    }

    /// The schema with this `$id`.
    pub(super) fn schema(&self, uri: &str) -> Option<Node<'w>> {
        self.ids.get(uri).copied()
    }

    /// The schema resource that contains a node: the closest schema with an `$id`, or the whole
    /// document.
    pub(super) fn resource(&self, node: Node<'w>) -> Node<'w> {
        if self.ids.is_empty() {
            return node.document().root();
        }
        node.ancestors()
            .find(|node| own_id(*node).is_some())
            .unwrap_or_else(|| node.document().root())
    }
}

pub(super) fn own_id(node: Node<'_>) -> Option<Node<'_>> {
    node.get("$id").filter(|id| id.as_str().is_some_and(|text| !text.starts_with('#')))
}

/// The base URI for references in a node: the path of the document, combined with each outer `$id`.
pub(super) fn base(workspace: &Workspace, node: Node<'_>) -> String {
    let path = workspace.path(node.source()).unwrap_or_else(|| Path::new(""));
    let around: Vec<Node<'_>> = node.ancestors().collect();
    let ids = around.into_iter().rev().filter_map(|node| own_id(node)?.as_str());
    ids.fold(path.display().to_string(), |base, id| {
        absolute(&base, id.split('#').next().unwrap_or_default())
    })
}

/// Combines a reference with its base, which is a URI or a path.
pub(super) fn absolute(base: &str, reference: &str) -> String {
    if reference.is_empty() {
        return base.to_owned();
    }
    if has_scheme(reference) {
        return reference.to_owned();
    }
    if !has_scheme(base) {
        return join(Path::new(base), reference).display().to_string();
    }
    let (scheme, rest) = base.split_once("://").unwrap_or((base, ""));
    let (host, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
    if let Some(other) = reference.strip_prefix("//") {
        return format!("{scheme}://{other}");
    }
    if reference.starts_with('/') {
        return format!("{scheme}://{host}{reference}");
    }
    let (folder, _) = path.rsplit_once('/').unwrap_or_default();
    let reference = percent_decode(reference).unwrap_or_else(|| reference.to_owned());

    // A `Path` would use the platform's separator.
    let mut segments = Vec::new();
    for segment in folder.split('/').chain(reference.split('/')) {
        match segment {
            "" | "." => {}
            ".." => {
                segments.pop();
            }
            name => segments.push(name),
        }
    }
    format!("{scheme}://{host}/{}", segments.join("/"))
}
