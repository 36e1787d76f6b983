//! The document as an overlay sees it: with the earlier overlays applied, and before Swagger 2.0 is
//! converted.

use std::collections::BTreeMap;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use counterpart_build::LoadedDocument;
use counterpart_diagnostic::{Diagnostics, Sources, render};
use counterpart_document::load::{Document, Identity, Node, Version, Workspace};
use counterpart_document::resolve::{Position, Resolver};

use crate::response::is_in_range;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Dialect {
    Swagger,
    V3_0,
    V3_1,
}

/// The files of a document and its overlays as they were read, since they may have come from a
/// server.
#[derive(Debug, Clone)]
pub(crate) struct Texts {
    root: PathBuf,
    by_name: BTreeMap<String, Arc<str>>,
}

impl Texts {
    pub(crate) fn of(loaded: &LoadedDocument) -> Option<Self> {
        let root =
            loaded.workspace().files().next().filter(|_| !loaded.is_from_protos())?.to_owned();
        let by_name = loaded
            .sources
            .all()
            .iter()
            .map(|file| (file.name().to_owned(), file.shared_text()))
            .collect();
        Some(Self { root, by_name })
    }
}

#[derive(Debug)]
pub(super) struct Original {
    workspace: Workspace,
    dialect: Dialect,
}

impl Original {
    pub(super) fn load(texts: &Texts, overlays: &[PathBuf]) -> Result<Self, String> {
        let path = texts.root.as_path();
        let files = |file: &Path| -> io::Result<Vec<u8>> {
            let text = texts.by_name.get(&file.display().to_string()).ok_or(ErrorKind::NotFound)?;
            Ok(text.as_bytes().to_vec())
        };
        let mut sources = Sources::default();
        let mut diagnostics = Diagnostics::default();
        let Some(workspace) =
            Workspace::load_unconverted(path, overlays, &files, &mut sources, &mut diagnostics)
        else {
            return Err(diagnostics
                .iter()
                .map(|found| render::text_of(found, &sources, render::Style::Plain))
                .collect());
        };
        let dialect = match Version::of(workspace.root(), &mut diagnostics) {
            Some(Version::V3_0) => Dialect::V3_0,
            Some(Version::V3_1) => Dialect::V3_1,
            None if workspace.root().get("swagger").is_some() => Dialect::Swagger,
            None => return Err(format!("`{}` is not an OpenAPI document", path.display())),
        };
        Ok(Self { workspace, dialect })
    }

    pub(super) fn source(&self) -> Source<'_> {
        let version = if self.dialect == Dialect::V3_1 { Version::V3_1 } else { Version::V3_0 };
        Source { resolver: Resolver::new(&self.workspace, version), dialect: self.dialect }
    }
}

/// Finds values in the [`Original`]. Broken references were reported when the contract was read.
pub(super) struct Source<'w> {
    pub(super) resolver: Resolver<'w>,
    pub(super) dialect: Dialect,
}

impl<'w> Source<'w> {
    pub(super) fn root(&self) -> Node<'w> {
        self.resolver.workspace().root()
    }

    pub(super) fn node(&self, identity: Identity) -> Option<Node<'w>> {
        Some(self.resolver.workspace().document(identity.source)?.node(identity.node))
    }

    /// All values of all files.
    pub(super) fn nodes(&self) -> impl Iterator<Item = Node<'w>> + use<'w> {
        self.resolver.workspace().documents().flat_map(Document::nodes)
    }

    /// The object at the end of all references.
    pub(super) fn follow(&self, node: Node<'w>) -> Option<Node<'w>> {
        Some(self.resolver.follow_silently(node, Position::Object)?.node)
    }

    /// The schema to which this one refers directly.
    pub(super) fn step(&self, schema: Node<'w>) -> Option<Node<'w>> {
        let resolved = self.resolver.follow_silently(schema, Position::Schema)?;
        resolved.is_reference().then(|| resolved.direct_target())
    }

    /// Overlays do not reach the files to which the document refers.
    pub(super) fn is_editable(&self, node: Node<'_>) -> bool {
        node.source() == self.root().source()
    }

    /// `pets.yaml#/Pet/properties/name`
    pub(super) fn place(&self, node: Node<'_>) -> String {
        let file = self
            .resolver
            .workspace()
            .path(node.source())
            .and_then(Path::file_name)
            .unwrap_or_default();
        format!("{}#{}", file.to_string_lossy(), node.pointer())
    }
}

/// The entry of an operation's `responses` for a status such as `404` or `4XX`. It may be a
/// reference.
pub(super) fn response<'w>(operation: Node<'w>, status: &str) -> Option<Node<'w>> {
    let mut entries = operation.members_of("responses");
    Some(entries.find(|entry| entry.name.eq_ignore_ascii_case(status))?.value)
}

/// The schema of a response for a media type.
pub(super) fn schema<'w>(response: Node<'w>, media_type: &str) -> Option<Node<'w>> {
    match response.members_of("content").find(|media| is_in_range(media_type, media.name)) {
        Some(media) => media.value.get("schema"),
        None => swagger_schema(response),
    }
}

/// The schema that a response of Swagger 2.0 has for all media types. Documents of go-swagger also
/// refer to a definition in place of a response.
pub(super) fn swagger_schema(response: Node<'_>) -> Option<Node<'_>> {
    let is_definition = response.parent().and_then(Node::key) == Some("definitions");
    if is_definition { Some(response) } else { response.get("schema") }
}

/// Returns true if a value is `outer`, or is written inside it.
pub(super) fn is_within(node: Node<'_>, outer: Node<'_>) -> bool {
    node.ancestors().any(|one| one.identity() == outer.identity())
}

/// The items of a keyword such as `allOf`.
pub(super) fn items<'w>(node: Node<'w>, keyword: &str) -> Vec<Node<'w>> {
    node.items_of(keyword).collect()
}
