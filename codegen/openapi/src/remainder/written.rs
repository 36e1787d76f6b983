//! Copies a document's values into a [`WrittenDocument`].
//!
//! Everything is copied unless it's known to have no effect, so a new keyword needs no code here.

use std::collections::{HashMap, HashSet};

use counterpart_diagnostic::{Diagnostics, Span};
use counterpart_document::load::place::{ADDITIONAL_OPERATIONS, Kind, Place};
use counterpart_document::load::{Node, Workspace};
use counterpart_document::resolve::{Position, Resolver};
use counterpart_model::{
    Method, Remainder, Treatment, WrittenDocument, WrittenEntry, WrittenValue,
};

use super::stable_hasher::StableHasher;
use crate::Lowered;
use crate::files::own_name;
use crate::lower::schema::is_keyword;

/// Keywords that only document, and the versions, which are compared separately.
const DOCUMENTATION: &[&str] = &[
    "$comment",
    "contact",
    "description",
    "example",
    "examples",
    "externalDocs",
    "license",
    "openapi",
    "summary",
    "swagger",
    "tags",
    "termsOfService",
    "title",
    "version",
];

/// Keywords that no comparison covers. Listing one only matters if its operation has other changes
/// too, since any change in an otherwise unchanged operation is reported.
const IGNORED: &[&str] = &[
    "$self",
    "allowEmptyValue",
    "bearerFormat",
    "defaultMapping",
    "deviceAuthorization",
    "itemEncoding",
    "jsonSchemaDialect",
    "links",
    "nodeType",
    "oauth2MetadataUrl",
    "prefixEncoding",
    "scopes",
];

/// Keywords whose default is `false`.
const FLAGS: &[&str] = &[
    "allowEmptyValue",
    "allowReserved",
    "attribute",
    "deprecated",
    "exclusiveMaximum",
    "exclusiveMinimum",
    "nullable",
    "readOnly",
    "required",
    "uniqueItems",
    "wrapped",
    "writeOnly",
];

/// Keywords whose keys are names, besides those that [`Place::All`] covers.
const MAPS: &[&str] = &["dependentRequired", "mapping", "variables"];

/// Adds the document's values to its remainder, so that a comparison also reports the changes that
/// it can't judge.
pub fn add_written_values(lowered: &Lowered<'_>, remainder: &mut Remainder) {
    let generated = lowered.contract.all_operations().map(|operation| operation.origin.span);
    let skipped = remainder.skipped.iter().map(|operation| operation.content.span);
    let operations: HashSet<Span> = generated.chain(skipped).collect();

    let version = lowered.resolver.version();
    let copy = |workspace: &Workspace| {
        let copier = Copier {
            resolver: Resolver::new(workspace, version),
            operations: &operations,
            ignored: lowered.omissions.ignored.clone(),
            values: Vec::new(),
            indices: HashMap::new(),
            waiting: Vec::new(),
            components: Vec::new(),
            used: HashSet::new(),
        };
        let layout = [workspace.is_converted(), workspace.is_split(), lowered.contract.compact];
        WrittenDocument { values: copier.run(), notation: format!("{version:?} {layout:?}") }
    };
    let workspace = lowered.resolver.workspace();
    remainder.written = Some(copy(workspace));
    remainder.swagger = workspace.swagger().map(copy);
}

/// A value, and where in the structure of OpenAPI it's used.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Use<'w> {
    node: Node<'w>,
    place: Place,
    /// True for `components` and its sections.
    lists_components: bool,
}

struct Copier<'c, 'w> {
    resolver: Resolver<'w>,
    /// The positions of the operations that are compared, including skipped ones.
    operations: &'c HashSet<Span>,
    /// The positions of the keys that lowering ignores.
    ignored: HashSet<Span>,
    values: Vec<WrittenValue>,
    indices: HashMap<Use<'w>, usize>,
    /// The values whose entries haven't been copied yet.
    waiting: Vec<(usize, Use<'w>)>,
    /// The same for lists of components, which come last.
    components: Vec<(usize, Use<'w>)>,
    /// The values that can be reached without going through those lists.
    used: HashSet<Node<'w>>,
}

impl<'w> Copier<'_, 'w> {
    fn run(mut self) -> Vec<WrittenValue> {
        let node = self.resolver.workspace().root();
        self.index(Use { node, place: Place::Root, lists_components: false });
        while let Some((index, value)) = self.waiting.pop() {
            self.used.extend(self.chain(value.node));
            self.fill(index, value, &HashSet::new());
        }

        let used = std::mem::take(&mut self.used);
        while let Some((index, value)) = self.waiting.pop().or_else(|| self.components.pop()) {
            self.fill(index, value, &used);
        }
        self.values
    }

    /// Returns an object followed by everything that it refers to in turn.
    fn chain(&self, node: Node<'w>) -> Vec<Node<'w>> {
        match self.resolver.follow_silently(node, Position::Schema) {
            Some(resolved) => resolved.through.into_iter().chain([resolved.node]).collect(),
            None => vec![node],
        }
    }

    fn target(&self, node: Node<'w>) -> Node<'w> {
        self.chain(node).pop().unwrap_or(node)
    }

    /// Returns the index of a value. All plain references to a value share its index.
    fn index(&mut self, mut value: Use<'w>) -> usize {
        let is_plain = |link: &Node<'_>| {
            link.get("$ref").is_some() && link.members().all(|one| !has_effect(one.value))
        };
        if !is_ignored_reference(value.node, value.place) {
            let mut chain = self.chain(value.node).into_iter();
            value.node = chain.find(|link| !is_plain(link)).unwrap_or(value.node);
        }

        let next = self.values.len();
        let index = *self.indices.entry(value).or_insert(next);
        if index == next {
            let target = self.target(value.node);
            let (span, is_array) = (target.place(), target.is_array());
            let file_hash = self.resolver.workspace().refused_file_hash(target);
            self.values.push(WrittenValue {
                span,
                hash: None,
                file_hash,
                entries: Vec::new(),
                is_array,
            });
            let queue =
                if value.lists_components { &mut self.components } else { &mut self.waiting };
            queue.push((index, value));
        }
        index
    }

    fn fill(&mut self, index: usize, value: Use<'w>, used: &HashSet<Node<'w>>) {
        let hash = self.hash_as_whole(value);
        let mut entries = if hash.is_some() { Vec::new() } else { self.entries(value) };
        for (entry, node) in &mut entries {
            if used.contains(&self.target(*node)) {
                entry.treatment = Treatment::UsedElsewhere;
            }
        }
        if let Some(copy) = self.values.get_mut(index) {
            copy.hash = hash;
            copy.entries = entries.into_iter().map(|(entry, _)| entry).collect();
        }
    }

    /// Returns `None` for a value whose entries are compared one by one.
    fn hash_as_whole(&self, Use { node, place, .. }: Use<'w>) -> Option<u64> {
        let key = node.key().filter(|_| !matches!(place, Place::One(_) | Place::All(_)));
        let is_data = place == Place::Data && key != Some("enum");
        let target = if is_data { node } else { self.target(node) };
        let is_set = target.is_array() && target.items().all(|item| item.scalar_text().is_some());
        match key {
            _ if is_data => Some(hash(target)),
            // The values are descriptions.
            Some("scopes") => Some(sum(target.members().map(|scope| hash_text(scope.name)))),
            Some("defaultMapping") => {
                let schema = self.resolver.resolve_mapping(node, &mut Diagnostics::default());
                let name = schema.and_then(|schema| own_name(self.resolver.workspace(), schema));
                Some(name.map_or_else(|| hash(node), hash_text))
            }
            Some("enum" | "security") if target.is_array() => Some(sum(target.items().map(hash))),
            _ if is_set && !target.is_empty() => Some(sum(target.items().map(hash))),
            _ => target.scalar_text().map(|_| hash(target)),
        }
    }

    /// Returns the entries of a value and of its targets, each with its own value.
    fn entries(&mut self, parent: Use<'w>) -> Vec<(WrittenEntry, Node<'w>)> {
        let chain = self.chain(parent.node);
        let is_map = matches!(parent.place, Place::All(_))
            || (parent.place == Place::Prose && MAPS.contains(&parent.node.key().unwrap_or("")));

        let mut entries = Vec::new();
        for link in &chain {
            let is_unreached =
                *link != parent.node && is_ignored_reference(parent.node, parent.place);
            for node in link.children() {
                let name = node.key().unwrap_or_default();
                let place = node.key().map_or(parent.place.item(), |name| {
                    if is_map && parent.place == Place::Prose {
                        Place::Prose
                    } else {
                        parent.place.member_in_any_version(name)
                    }
                });
                let is_keyword = !is_map && node.key().is_some();
                let counts = match name {
                    "$ref" | "$dynamicRef" if node.as_str().is_some() => chain.len() == 1,
                    _ if is_keyword => has_effect(node),
                    _ => !(name.starts_with("x-") && has_extensions(parent.place)),
                };
                if !counts {
                    continue;
                }

                // Additional operations are listed with the other ones.
                let mut values = vec![(node, place)];
                if place == Place::All(Kind::Operation) {
                    let operations = self.target(node).members().filter(|one| one.name != "$ref");
                    values = operations.map(|one| (one.value, place.item())).collect();
                }
                for (node, place) in values {
                    let mut entry = WrittenEntry { is_keyword, ..self.entry(node, place, parent) };
                    if self.ignored.contains(&entry.span)
                        || (is_keyword && is_ignored(name, parent))
                    {
                        entry.treatment = Treatment::Ignored;
                    } else if is_unreached {
                        entry.treatment = Treatment::Unreached;
                    }
                    entries.push((entry, node));
                }
            }
        }
        entries
    }

    fn entry(&mut self, node: Node<'w>, place: Place, parent: Use<'w>) -> WrittenEntry {
        let name = node.key().unwrap_or_default();
        let target = self.target(node);
        let lists_paths = place == Place::All(Kind::PathItem);
        let lists_components = matches!(parent.place, Place::Root | Place::Components)
            && matches!(place, Place::Components | Place::All(_))
            && !(lists_paths && parent.place == Place::Root);
        let is_operation = place == Place::One(Kind::Operation);

        // Only a union of events has their names in the model.
        if name == "itemSchema" && target.get("oneOf").or(target.get("anyOf")).is_none() {
            self.ignored.extend(target.at("/properties/event").map(Node::place));
        }
        let is_skipped = is_operation
            && !Method::KEYS.contains(&name)
            && [node, target].iter().all(|one| !self.operations.contains(&one.place()));
        // Each entry of a top-level section is judged by itself.
        let is_unreached = is_ignored_reference(node, place) && !lists_paths && !lists_components;

        let mut value = Use { node, place, lists_components };
        if parent.place == Place::Prose && parent.node.key() == Some("mapping") {
            let schema = self.resolver.resolve_mapping(node, &mut Diagnostics::default());
            value = Use { node: schema.unwrap_or(node), place: Place::One(Kind::Schema), ..value };
        }
        WrittenEntry {
            key: self.key(node, place),
            span: node.place(),
            value: self.index(value),
            treatment: if is_skipped || is_unreached {
                Treatment::Unreached
            } else {
                Treatment::Read
            },
            is_keyword: false,
            is_optional: is_operation
                || parent.lists_components
                || parent.place == Place::All(Kind::PathItem),
        }
    }

    /// Returns a key that survives reordering an array, and renaming a path parameter.
    fn key(&self, node: Node<'w>, place: Place) -> String {
        let target = self.target(node);
        let text = |name| target.get(name).and_then(Node::scalar_text).unwrap_or_default();
        match (node.key(), place) {
            (Some(path), Place::One(Kind::PathItem)) if path.starts_with('/') => {
                path.split(['{', '}']).step_by(2).collect::<Vec<_>>().join("{}")
            }
            (Some(name), _) => name.to_owned(),
            (None, Place::One(Kind::Parameter)) => format!("{} {}", text("in"), text("name")),
            (None, _) => match own_name(self.resolver.workspace(), target) {
                Some(name) => name.to_owned(),
                None => hash(target).to_string(),
            },
        }
    }
}

/// Returns true for a reference where OpenAPI allows none, and lowering doesn't follow one.
fn is_ignored_reference(node: Node<'_>, place: Place) -> bool {
    let is_ignored = match (place, node.key()) {
        (Place::One(_), _) | (Place::All(Kind::Schema), Some("properties")) | (_, None) => false,
        (Place::Data, Some(name)) => name == "enum",
        _ => true,
    };
    is_ignored && node.get_str("$ref").is_some()
}

fn is_ignored(keyword: &str, parent: Use<'_>) -> bool {
    // Swagger 2.0 allows `collectionFormat` in `items`.
    let is_unknown = !is_keyword(keyword) && keyword != "collectionFormat";
    IGNORED.contains(&keyword) || (parent.place == Place::One(Kind::Schema) && is_unknown)
}

/// Returns true for the maps in which a key that starts with `x-` isn't a name.
fn has_extensions(place: Place) -> bool {
    matches!(place, Place::All(Kind::PathItem | Kind::Response))
}

/// Returns false for documentation, an extension, a `$ref`, and a keyword that has its default.
fn has_effect(value: Node<'_>) -> bool {
    match value.key().unwrap_or_default() {
        "$ref" => false,
        "x-ms-paths" | "x-webhooks" => true,
        name if name.starts_with("x-") => ADDITIONAL_OPERATIONS.contains(&name),
        "minItems" | "minLength" | "minProperties" => value.as_u64() != Some(0),
        "additionalProperties" => value.as_bool() != Some(true),
        "parameters" | "required" if value.is_array() => !value.is_empty(),
        name if FLAGS.contains(&name) => value.as_bool() != Some(false),
        name => !DOCUMENTATION.contains(&name),
    }
}

/// Hashes a value as data, whatever the order of its properties.
fn hash(node: Node<'_>) -> u64 {
    let mut hasher = StableHasher::default();
    match node.as_f64() {
        Some(number) => hasher.write_u64(number.to_bits()),
        None => hasher.write_str(node.kind().noun()),
    }
    hasher.write_optional_str(node.as_str());
    hasher.write_bool(node.as_bool() == Some(true));
    node.items().for_each(|item| hasher.write_u64(hash(item)));
    let members = node.members().map(|one| hash_text(one.name).wrapping_mul(hash(one.value) | 1));
    hasher.write_u64(sum(members));
    hasher.finish()
}

fn hash_text(text: &str) -> u64 {
    let mut hasher = StableHasher::default();
    hasher.write_str(text);
    hasher.finish()
}

/// Combines hashes in a way that doesn't depend on their order.
fn sum(hashes: impl Iterator<Item = u64>) -> u64 {
    hashes.fold(0, u64::wrapping_add)
}
