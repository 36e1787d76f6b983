//! Splits a single-file document into several files, without changing its meaning.

use std::path::{Path, PathBuf};

use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_document::load::{Disk, Kind, Node, Workspace};
use counterpart_test_support::drift::write_if_changed;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Layout {
    Original,
    ListedModels,
    UnlistedModels,
    ListedFiles,
    UnlistedFiles,
    PathFiles,
}

impl Layout {
    pub(super) const SPLIT: [Self; 5] = [
        Self::ListedModels,
        Self::UnlistedModels,
        Self::ListedFiles,
        Self::UnlistedFiles,
        Self::PathFiles,
    ];

    pub(super) fn is_unlisted(self) -> bool {
        matches!(self, Self::UnlistedModels | Self::UnlistedFiles)
    }
}

const ROOT: &str = "openapi.json";
const SCHEMAS: &str = "#/components/schemas/";

/// Writes a document in a layout, in a directory below `folder`. Returns the root file.
pub(super) fn refile(document: &Path, layout: Layout, folder: &Path) -> PathBuf {
    let (mut sources, mut diagnostics) = (Sources::default(), Diagnostics::default());
    let workspace =
        Workspace::load_unconverted(document, &[], &Disk, &mut sources, &mut diagnostics).unwrap();
    assert!(!workspace.is_split(), "{}", document.display());

    let mut writer = Writer { layout, root: workspace.root(), files: Vec::new() };
    let root = writer.text(workspace.root(), ROOT);
    let folder = folder.join(format!("{layout:?}"));
    for (name, text) in writer.files.iter().chain([&(ROOT.to_owned(), root)]) {
        write_if_changed(&folder.join(name), text);
    }
    folder.join(ROOT)
}

struct Writer<'a> {
    layout: Layout,
    root: Node<'a>,
    files: Vec<(String, String)>,
}

impl<'a> Writer<'a> {
    /// Returns a value as JSON text for `file`.
    fn text(&mut self, node: Node<'a>, file: &str) -> String {
        match node.kind() {
            Kind::Null => "null".to_owned(),
            Kind::Bool(value) => value.to_string(),
            Kind::Number(number) => number.to_owned(),
            Kind::String(text) => quoted(&self.string(node, text, file)),
            Kind::Array => {
                let items: Vec<String> = node.items().map(|item| self.text(item, file)).collect();
                format!("[{}]", items.join(","))
            }
            Kind::Object if Some(node) == self.root.at("/components/schemas") => self.schemas(node),
            Kind::Object if node.parent() == self.root.get("paths") && self.is_moved_path(node) => {
                let name = format!("path{}.json", self.files.len());
                let text = self.object(node, &name);
                self.files.push((name.clone(), text));
                reference(&name)
            }
            Kind::Object => self.object(node, file),
        }
    }

    fn is_moved_path(&self, node: Node<'a>) -> bool {
        self.layout == Layout::PathFiles && node.key().is_some_and(|key| key.starts_with('/'))
    }

    fn object(&mut self, node: Node<'a>, file: &str) -> String {
        object(node.members().map(|member| (member.name, self.text(member.value, file))))
    }

    /// Moves the schemas, and returns what's left of their list.
    fn schemas(&mut self, list: Node<'a>) -> String {
        match self.layout {
            Layout::Original | Layout::PathFiles => return self.object(list, ROOT),
            Layout::ListedModels | Layout::UnlistedModels => {
                let text = self.object(list, "models.json");
                self.files.push(("models.json".to_owned(), text));
            }
            Layout::ListedFiles | Layout::UnlistedFiles => {
                for schema in list.members() {
                    let name = format!("{}.json", schema.name);
                    let text = self.text(schema.value, &name);
                    self.files.push((name, text));
                }
            }
        }
        let listed = list.members().filter(|_| !self.layout.is_unlisted());
        object(listed.map(|schema| (schema.name, reference(&self.moved(schema.name)))))
    }

    /// Adapts a string to the layout, if it's a reference.
    fn string(&self, node: Node<'a>, text: &str, file: &str) -> String {
        let mapping = node.parent().filter(|parent| parent.key() == Some("mapping"));
        let is_name =
            mapping.is_some() && self.root.at(&format!("/components/schemas/{text}")).is_some();
        if is_name && self.layout.is_unlisted() {
            return self.moved(text);
        }
        if !text.starts_with("#/") || mapping.is_none() && node.key() != Some("$ref") {
            return text.to_owned();
        }

        let keeps_schemas = matches!(self.layout, Layout::Original | Layout::PathFiles);
        match text.strip_prefix(SCHEMAS).filter(|_| !keeps_schemas) {
            Some(path) if file != ROOT || path.contains('/') || self.layout.is_unlisted() => {
                self.moved(path)
            }
            _ if file == ROOT => text.to_owned(),
            _ => format!("{ROOT}{text}"),
        }
    }

    /// Returns the reference to a moved schema, or to a part of it such as `Pet/properties/id`.
    fn moved(&self, path: &str) -> String {
        match (self.layout, path.split_once('/')) {
            (Layout::ListedModels | Layout::UnlistedModels, _) => format!("models.json#/{path}"),
            (_, Some((name, part))) => format!("{name}.json#/{part}"),
            (_, None) => format!("{path}.json"),
        }
    }
}

fn object<'n>(members: impl Iterator<Item = (&'n str, String)>) -> String {
    let members: Vec<_> = members.map(|(name, text)| format!("{}:{text}", quoted(name))).collect();
    format!("{{{}}}", members.join(",\n"))
}

fn reference(target: &str) -> String {
    object([("$ref", quoted(target))].into_iter())
}

fn quoted(text: &str) -> String {
    serde_json::Value::from(text).to_string()
}
