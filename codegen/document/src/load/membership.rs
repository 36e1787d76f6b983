//! Decides which of the referenced files belong to the contract.
//!
//! A third party's document can refer to any file, such as `prod.env`, and a contract's files are
//! bundled, copied and quoted. So a file only belongs to it if it's Markdown for a `description`,
//! or if some reference finds a [definition](is_definition) in it.

use std::collections::{BTreeMap, HashSet};
use std::path::{Path, PathBuf};

use counterpart_diagnostic::{Diagnostic, Diagnostics, SourceId, Span, codes};

use super::definition::{
    is_definition, is_notation, is_only_prose, is_only_type, is_schema_file, is_schema_keyword,
};
use super::descriptions::is_markdown;
use super::place::{Kind, Place};
use super::reference::{Base, Reference, is_reference, percent_decode};
use super::{Files, Lookup, Node, Workspace};

pub(super) const HELP: &str =
    "refer to an OpenAPI object such as a schema, or, for a description, to a Markdown file";

/// What to try for a reference whose place is unknown, as in an unused part of a file.
const ANY_KIND: [Kind; 7] = [
    Kind::Schema,
    Kind::Parameter,
    Kind::Response,
    Kind::RequestBody,
    Kind::PathItem,
    Kind::Operation,
    Kind::SecurityScheme,
];

/// A file of the contract with content that no definition vouches for, so it could be private.
#[derive(Debug, Clone)]
pub struct Unvouched {
    pub path: PathBuf,
    /// The first reference to the file.
    pub reference: Span,
    /// True for Markdown. Any other such file has parts that no reference reaches.
    pub is_description: bool,
}

/// Returns the files that belong to the contract, and warns about the others. A reference that
/// needs a definition gets no warning, since following it is an error.
pub(super) fn members(
    workspace: &Workspace,
    files: &dyn Files,
    diagnostics: &mut Diagnostics,
) -> (HashSet<SourceId>, Vec<Unvouched>) {
    let root = workspace.root();
    let mut search = Search {
        workspace,
        files,
        members: HashSet::from([root.source()]),
        references: root.document().nodes().filter(|node| is_reference(*node)).collect(),
        waiting: Vec::new(),
        seen: HashSet::new(),
        followed: HashSet::new(),
        optional: BTreeMap::new(),
        joined: Vec::new(),
        targets: HashSet::new(),
    };
    // A file that only has schemas can have any structure.
    if root.get("openapi").or(root.get("swagger")).is_some() {
        search.waiting.push((root, Place::Root));
    }
    search.run();

    for (source, reference) in search.optional {
        if let Some(path) = workspace.path(source).filter(|_| !search.members.contains(&source)) {
            diagnostics.push(
                Diagnostic::warning(codes::load::UNRELATED_FILE, refusal(path))
                    .at(reference, "the file is neither bundled nor copied")
                    .help(HELP),
            );
        }
    }
    let unvouched = search.joined.into_iter().filter_map(|(file, root)| {
        root.is_none_or(|root| !is_covered(root, &search.targets)).then_some(file)
    });
    (search.members, unvouched.collect())
}

/// Returns true if every value in a node is inside one of the targets, apart from a document's heading.
fn is_covered<'w>(node: Node<'w>, targets: &HashSet<Node<'w>>) -> bool {
    let is_container = node.is_object() || node.is_array();
    let is_heading = matches!(node.key(), Some("openapi" | "swagger" | "info" | "$schema"))
        && node.parent() == Some(node.document().root());
    targets.contains(&node)
        || is_heading
        || is_container && node.children().all(|one| is_covered(one, targets))
}

pub(super) fn refusal(path: &Path) -> String {
    format!("refused to use `{}`: no reference finds an OpenAPI definition in it", path.display())
}

struct Search<'w> {
    workspace: &'w Workspace,
    files: &'w dyn Files,
    members: HashSet<SourceId>,
    /// The references in the members. Those that the search doesn't reach are followed last.
    references: Vec<Node<'w>>,
    waiting: Vec<(Node<'w>, Place)>,
    seen: HashSet<(Node<'w>, Place)>,
    followed: HashSet<Node<'w>>,
    /// For each file, a reference to it that the contract can do without.
    optional: BTreeMap<SourceId, Span>,
    /// The members other than the root document, each with its content unless it's Markdown.
    joined: Vec<(Unvouched, Option<Node<'w>>)>,
    /// The values that references lead to from the root document.
    targets: HashSet<Node<'w>>,
}

impl<'w> Search<'w> {
    fn run(&mut self) {
        loop {
            if let Some((node, place)) = self.waiting.pop() {
                self.visit(node, place);
            } else if let Some(reference) = self.references.pop() {
                if !self.followed.contains(&reference) {
                    self.follow(reference, None);
                }
            } else {
                return;
            }
        }
    }

    fn visit(&mut self, node: Node<'w>, place: Place) {
        if !self.seen.insert((node, place)) {
            return;
        }
        for child in node.children() {
            match child.key() {
                Some(key) if child.as_str().is_some() && is_reference(child) => {
                    let expected = match key {
                        "$ref" => place,
                        "operationRef" => Place::One(Kind::Operation),
                        _ => Place::One(Kind::Schema),
                    };
                    self.follow(child, Some(expected));
                }
                _ if child.is_empty() => {}
                Some("x-counterpart") => {}
                Some(key) => self.waiting.push((child, place.member_in_any_version(key))),
                None => self.waiting.push((child, place.item())),
            }
        }
    }

    /// Adds a reference's file if it qualifies, and continues at the target.
    fn follow(&mut self, reference: Node<'w>, place: Option<Place>) {
        self.followed.insert(reference);
        let Some(Reference { base, fragment }) = reference.as_str().map(Reference::parse) else {
            return;
        };
        let (source, root) = match base {
            Base::Same => (reference.source(), Some(reference.document().root())),
            Base::File(file) => match self.workspace.lookup(reference.source(), file) {
                Some(Lookup::Document(document)) => (document.source(), Some(document.root())),
                Some(Lookup::Broken(source, _)) => (source, None),
                Some(Lookup::Failed(_)) | None => return,
            },
            Base::Remote(_) => return,
        };
        let target = root.map(|root| Target::find(root, fragment));

        if !self.members.contains(&source) {
            let Some(path) = self.workspace.path(source) else { return };
            let is_description = reference.parent().and_then(Node::key) == Some("description")
                && matches!(place, None | Some(Place::Prose | Place::Data));
            let file =
                Unvouched { path: path.to_owned(), reference: reference.span(), is_description };
            if is_description && is_markdown(&self.files.real_path(path)) {
                self.members.insert(source);
                self.joined.push((file, None));
                return;
            }

            let is_found = !is_description && target.is_some_and(|one| self.qualifies(one, place));
            // Data is refused in a revision too, or it would differ from the same file on disk.
            let is_public = self.files.is_public(path) && !is_for_data(reference, place);
            if !is_found && !is_public {
                if !needs_definition(place) {
                    self.optional.entry(source).or_insert(reference.span());
                }
                return;
            }
            self.members.insert(source);
            self.joined.push((file, root));
            let nodes = root.into_iter().flat_map(|root| root.document().nodes());
            self.references.extend(nodes.filter(|node| is_reference(*node)));
        }
        let node = target.and_then(|target| target.node);
        let is_reached = place.is_some() || reference.source() == self.workspace.root().source();
        self.targets.extend(node.filter(|_| is_reached));
        self.waiting.extend(node.zip(place));
    }

    fn qualifies(&self, target: Target<'w>, place: Option<Place>) -> bool {
        let Target { root, node, container } = target;
        let Some(place) = place else {
            let kinds = ANY_KIND.into_iter().flat_map(|kind| [Place::One(kind), Place::All(kind)]);
            return node.is_some_and(is_notation)
                || kinds.chain([Place::Prose]).any(|place| self.qualifies(target, Some(place)));
        };

        // `{}` and `true` are schemas, and a file with nothing else has nothing to hide.
        let is_trivial =
            root.as_bool().is_some() || root.is_empty() && (root.is_object() || root.is_array());
        // A misspelled name or an empty schema can be among definitions.
        let has_neighbors = match (place, container) {
            (Place::One(kind), Some(container)) => is_definition(container, Place::All(kind)),
            _ => false,
        };
        // These shapes are too common to vouch for anything else in a file.
        let is_plain = || {
            self.is_security(root)
                || place == Place::Prose && is_only_prose(root)
                || place == Place::One(Kind::Schema) && is_only_type(root)
        };
        let has_only_security =
            || root.is_object() && root.members().all(|entry| self.is_security(entry.value));
        node.is_some_and(|node| is_definition(node, place))
            || node == Some(root) && is_plain()
            || node == Some(root) && place == Place::One(Kind::Schema) && is_schema_file(root)
            || node.is_some() && place == Place::Prose && has_only_security()
            || is_trivial
            || has_neighbors
            || place != Place::Data && is_definition(root, Place::Root)
    }

    /// Returns true for a security requirement, or a list of them. Its keys are the contract's own.
    fn is_security(&self, node: Node<'_>) -> bool {
        let root = self.workspace.root();
        let schemes = root.at("/components/securitySchemes").or(root.get("securityDefinitions"));
        let mut entries = node.items().chain([node]).flat_map(Node::members).peekable();
        entries.peek().is_some()
            && entries.all(|entry| {
                entry.value.is_array() && schemes.is_some_and(|all| all.get(entry.name).is_some())
            })
    }
}

fn needs_definition(place: Option<Place>) -> bool {
    !matches!(
        place,
        None | Some(Place::Prose | Place::Data | Place::One(Kind::Example | Kind::Link))
    )
}

/// Returns true for a reference in place of an example, an extension, or a value such as `enum`.
fn is_for_data(reference: Node<'_>, place: Option<Place>) -> bool {
    let is_value = |keyword: &str| {
        let place = Place::One(Kind::Schema).member_in_any_version(keyword);
        is_schema_keyword(keyword) && !needs_definition(Some(place))
    };
    place == Some(Place::Data)
        || !needs_definition(place) && reference.parent().and_then(Node::key).is_some_and(is_value)
}

/// Where a reference's fragment leads.
#[derive(Clone, Copy)]
struct Target<'w> {
    root: Node<'w>,
    node: Option<Node<'w>>,
    /// The value that contains the target, or that lacks it.
    container: Option<Node<'w>>,
}

impl<'w> Target<'w> {
    fn find(root: Node<'w>, fragment: &str) -> Self {
        let fragment = percent_decode(fragment).unwrap_or_else(|| fragment.to_owned());
        if let Some((outer, _)) = fragment.rsplit_once('/') {
            return Self { root, node: root.at(&fragment), container: root.at(outer) };
        }
        if fragment.is_empty() {
            return Self { root, node: Some(root), container: None };
        }

        let is_anchor = |node: &Node<'_>| {
            matches!(node.key(), Some("$anchor" | "$dynamicAnchor"))
                && node.as_str() == Some(&fragment)
        };
        let node = root.document().nodes().find(is_anchor).and_then(Node::parent);
        Self { root, node, container: Some(root) }
    }
}
