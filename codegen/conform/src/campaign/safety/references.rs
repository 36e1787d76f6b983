//! Finds the values in a write that refer to other resources.
//!
//! `POST /folders {"notes": [1]}` may move note 1 to the new folder, and deleting the folder then
//! deletes the note. Documents don't say so, which makes any reference to existing data a risk.
//!
//! The search runs on the finished request, so it covers examples, boundary values and invalid
//! values alike. `referents` determines who owns the referenced resource.

use counterpart_model::{Format, Method, Place, Presence, Text, Type};
use counterpart_values::json::{constant, scalar};
use counterpart_values::names::{is_id, is_name, stem, words};
use counterpart_values::resources::{Address, ItemPath, last_segment, match_path};
use counterpart_values::union::actual_type;
use serde_json::{Map, Value};

use crate::campaign::knowledge::Knowledge;
use crate::campaign::knowledge::fields::Kind;
use crate::draft::{Carrier, Draft, Encoding, Spot};
use crate::operation_index::OperationIndex;
use crate::provenance::is_unguessable;
use crate::resources::State;

/// Words that may follow the name of a kind: `noteIds`, `note_url`, `note_set`.
const SUFFIXES: [&str; 22] = [
    "id", "ids", "uuid", "uuids", "guid", "pk", "pks", "ref", "refs", "url", "urls", "uri", "href",
    "link", "links", "name", "names", "slug", "slugs", "key", "set", "list",
];
/// Properties that refer to the kind of the property around them: `{"notes": {"add": [1]}}`.
const CONTAINERS: [&str; 6] = ["data", "items", "add", "remove", "set", "connect"];
/// Prefixes that turn a kind's name into a quantity: `maxNotes`.
const QUANTITIES: [&str; 6] = ["max", "min", "num", "number", "total", "count"];
/// Words that indicate a reference but not its kind.
const RELATIVES: [&str; 4] = ["parent", "parents", "child", "children"];

/// A value that may identify a resource.
#[derive(Debug, Clone)]
pub(crate) struct Reference {
    pub(crate) spot: Spot,
    /// The name of the closest parameter or property.
    pub(crate) name: String,
    pub(crate) value: Value,
    /// `None` if the schema does not describe the value.
    pub(crate) ty: Option<Type>,
    pub(crate) referent: Referent,
    pub(crate) is_in_list: bool,
    /// If the value comes from a default, the omitted parameter or property and its whole default.
    pub(crate) default: Option<(Spot, Value)>,
}

/// What a reference may identify.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Referent {
    /// A resource of one of these kinds. The list is empty if the collection's items have no path.
    Kinds(Vec<ItemPath>),
    /// The resource that a URL or a path names.
    Url(ItemPath, Address),
    /// A resource of any kind, as for `assigneeId`.
    Any,
}

impl Reference {
    /// Identifies the reference among those of its operation.
    pub(crate) fn key(&self) -> (String, String) {
        (self.name.clone(), scalar(&self.value).unwrap_or_default())
    }

    pub(crate) fn kinds(&self) -> &[ItemPath] {
        match &self.referent {
            Referent::Kinds(kinds) => kinds,
            Referent::Url(kind, _) => std::slice::from_ref(kind),
            Referent::Any => &[],
        }
    }
}

/// A place in a request, with what its names suggest.
#[derive(Clone)]
struct Position<'d> {
    spot: Spot,
    name: String,
    ty: Option<&'d Type>,
    referent: Option<Referent>,
    is_in_list: bool,
    default: Option<(Spot, Value)>,
}

impl<'d> Position<'d> {
    fn property(&self, name: &str, ty: Option<&'d Type>, referent: Option<Referent>) -> Self {
        Self {
            spot: self.spot.below(name),
            name: name.to_owned(),
            ty,
            referent,
            // `[{"id": 1}]` is a list of IDs, but `[{"productId": 1}]` isn't.
            is_in_list: self.is_in_list && SUFFIXES.contains(&name),
            default: self.default.clone(),
        }
    }
}

struct Search<'k, 'c> {
    known: &'k Knowledge<'c>,
    /// False for `PATCH`, which leaves a missing property as it is.
    applies_defaults: bool,
    found: Vec<Reference>,
}

impl<'c> Knowledge<'c> {
    /// The references in a request's query, headers and body, in order. The request may be invalid.
    pub(crate) fn references(&self, at: OperationIndex, draft: &Draft<'c>) -> Vec<Reference> {
        let operation = draft.layout.operation;
        let applies_defaults = operation.method != Method::Patch;
        let mut search = Search { known: self, applies_defaults, found: Vec::new() };

        for (index, input) in draft.layout.inputs.iter().enumerate() {
            if input.is_in(Place::Path) || input.encoding() == Encoding::Bytes {
                continue;
            }

            let value = draft.value(index);
            let referent = match input.carrier {
                // The properties of the body have names of their own.
                Carrier::Body(_) if value.is_none_or(Value::is_object) => None,
                // `PUT /folders/4/notes [1, 2]`
                Carrier::Body(_) => self.referent(last_segment(operation), None),
                _ => self.referent(input.name, None),
            };
            // `X-Request-Id` identifies no resource.
            let is_header = input.is_in(Place::Header) || input.is_in(Place::Cookie);
            if is_header && matches!(referent, None | Some(Referent::Any)) {
                continue;
            }

            let position = Position {
                spot: Spot::root(index),
                name: input.name.to_owned(),
                ty: Some(&input.ty),
                referent,
                is_in_list: false,
                default: None,
            };
            match (value, input.carrier) {
                (Some(value), _) => search.visit(position, value),
                (None, Carrier::Parameter(own)) => search.visit_default(position, &own.presence),
                (None, Carrier::Part(own)) => search.visit_default(position, &own.presence),
                (None, Carrier::Body(_)) => search.visit(position, &Value::Object(Map::new())),
            }
        }
        self.without_own_keys(at, draft, search.found)
    }

    /// Removes the written resource's own ID and name, which have separate checks.
    fn without_own_keys(
        &self,
        at: OperationIndex,
        draft: &Draft<'c>,
        mut references: Vec<Reference>,
    ) -> Vec<Reference> {
        if references.is_empty() {
            return references;
        }
        let target = self.operations[at].target.path.as_ref();
        let is_post = draft.layout.operation.method == Method::Post;
        let mut keys = self.fields(at, draft);
        keys.retain(|field| field.kind != Kind::Other);

        references.retain_mut(|reference| {
            let key = keys.iter().find(|field| field.spot == reference.spot);
            let Some(key) = key.filter(|_| !reference.is_in_list) else { return true };

            // `POST /folders/4/notes {"id": 1}` may add the existing `/notes/1` to the folder.
            let kinds = if is_post && key.kind == Kind::Id {
                self.kinds_where(|kind| {
                    target.is_some_and(|own| own.noun == kind.noun && own.depth > kind.depth)
                })
            } else if reference.kinds().iter().all(|kind| Some(kind) != target) {
                reference.kinds().to_vec()
            } else {
                Vec::new()
            };
            reference.referent = Referent::Kinds(kinds);
            !reference.kinds().is_empty()
        });
        references
    }

    /// Guesses from its name what a parameter or property refers to. `outer` is the enclosing
    /// property's referent.
    fn referent(&self, name: &str, outer: Option<&Referent>) -> Option<Referent> {
        let words = words(name);
        if words.first().is_some_and(|first| QUANTITIES.contains(&first.as_str())) {
            return None;
        }

        // `{"note": {"id": 1}}`
        let is_generic = match &words[..] {
            [only] => SUFFIXES.contains(&only.as_str()) || CONTAINERS.contains(&only.as_str()),
            _ => false,
        };
        if (is_generic || is_name(name))
            && let Some(outer @ Referent::Kinds(_)) = outer
        {
            return Some(outer.clone());
        }

        let nouns = possible_nouns(&words);
        let whole = stem(name);
        let kinds = self.kinds_where(|kind| {
            !whole.is_empty() && (nouns.contains(&kind.noun) || kind.is_referred_by(&whole))
        });
        if !kinds.is_empty() || nouns.iter().any(|noun| self.resources.kinds.is_collection(noun)) {
            return Some(Referent::Kinds(kinds));
        }

        let is_relative = words.last().is_some_and(|last| RELATIVES.contains(&last.as_str()));
        (is_id(name) || name == "pk" || is_relative).then_some(Referent::Any)
    }

    /// The resource that a URL or path identifies, ignoring the host, base path and extra segments.
    fn referent_in_url(&self, text: &str) -> Option<Referent> {
        let path = text.trim().split(['?', '#']).next().filter(|path| path.contains('/'))?;
        let segments: Vec<&str> = path.split('/').filter(|segment| !segment.is_empty()).collect();

        let mut matches = Vec::new();
        for kind in self.resources.kinds.paths.iter().filter(|kind| !kind.noun.is_empty()) {
            // The document has `/api/notes/{id}`, and the value may be `notes/1`.
            let start = kind.template.find("/{}").unwrap_or_default();
            let prefix = kind.template.get(..start).and_then(|text| text.rfind('/')).unwrap_or(0);
            let template = kind.template.get(prefix..).unwrap_or_default();

            for window in segments.windows(template.matches('/').count().max(1)) {
                if let Some(ids) = match_path(template, &format!("/{}", window.join("/"))) {
                    matches.push((kind, ids));
                }
            }
        }
        let (kind, ids) = matches.into_iter().max_by_key(|(kind, _)| kind.depth)?;
        Some(Referent::Url(kind.clone(), Address::new(kind, &ids)))
    }

    /// Guesses what a value refers to when its name gives no hint.
    fn referent_by_value(&self, position: &Position<'_>, value: &Value) -> Option<Referent> {
        let text = &scalar(value)?;

        // A word that is also the ID of a resource is usually just a word.
        if self.provenance.is_borrowed(text) && (position.is_in_list || is_unguessable(text)) {
            let kinds = self.kinds_where(|kind| {
                let mut found = self.resources.at(kind, State::Found);
                found.any(|address| address.ids.last().is_some_and(|id| id == text))
            });
            if !kinds.is_empty() {
                // Many kinds count from 1, so a number doesn't tell which one is meant.
                let is_number = text.parse::<u32>().is_ok();
                return Some(if is_number { Referent::Any } else { Referent::Kinds(kinds) });
            }
        }

        // Most lists of integers without a maximum are lists of IDs.
        let has_type_of_id = match position.ty {
            Some(Type::Integer(limits)) => position.is_in_list && limits.maximum >= i32::MAX.into(),
            Some(Type::Text(Text { format: Some(Format::Uuid), .. })) => true,
            // A server that expects URLs or names may treat the invalid value `7` as an ID.
            Some(Type::Text(Text { format, .. })) => {
                !value.is_string() && (position.is_in_list || *format == Some(Format::Uri))
            }
            // A server may read the list `[2]` as the object `{"id": 2}`, as serde does.
            Some(ty) => position.is_in_list && !self.contract.types.members_of(ty).is_empty(),
            None => false,
        };
        has_type_of_id.then_some(Referent::Any)
    }

    fn kinds_where(&self, predicate: impl Fn(&&ItemPath) -> bool) -> Vec<ItemPath> {
        self.resources.kinds.paths.iter().filter(predicate).cloned().collect()
    }
}

impl<'d> Search<'d, '_> {
    fn visit(&mut self, mut position: Position<'d>, value: &Value) {
        position.ty = position.ty.map(|ty| actual_type(&self.known.validator, ty, value));

        // A server may treat any non-object as an empty object.
        let is_absent = value.is_null() && !position.name.is_empty();
        if !value.is_object() && !is_absent {
            self.visit_object(&position, &Map::new());
        }

        match value {
            Value::Array(items) => {
                for (index, item) in items.iter().enumerate() {
                    // A server may unwrap a list that is sent in place of one value.
                    let ty = match position.ty {
                        Some(Type::Array(array)) => Some(&array.items),
                        Some(Type::Tuple(tuple)) => tuple.prefix.get(index).or(tuple.rest.as_ref()),
                        other => other,
                    };
                    let spot = position.spot.below(&index.to_string());
                    self.visit(Position { spot, ty, is_in_list: true, ..position.clone() }, item);
                }
            }
            Value::Object(properties) => self.visit_object(&position, properties),
            Value::Null => {}
            _ => self.visit_scalar(position, value),
        }
    }

    fn visit_object(&mut self, position: &Position<'d>, properties: &Map<String, Value>) {
        let known = self.known;
        let declared = position.ty.map_or_default(|ty| known.contract.types.members_of(ty));

        // `{"type": "notes", "id": "1"}`, as in JSON:API
        let tag = properties.get("type").and_then(Value::as_str);
        let tagged = tag.filter(|_| !position.name.is_empty());
        let tagged = tagged.and_then(|tag| known.referent(tag, None));
        let outer = tagged.as_ref().or(position.referent.as_ref());

        for (name, value) in properties {
            let member = declared.iter().find(|member| member.name.wire == *name);
            let ty = match position.ty {
                Some(Type::Map(map)) => Some(&map.values),
                _ => member.map(|member| &member.ty),
            };
            let entry = position.property(name, ty, known.referent(name, outer));
            if declared.is_empty() && position.referent.is_some() && entry.referent.is_none() {
                // In a map, the names or the values are the IDs: `{"notes": {"1": true}}`.
                let key = Position { ty: None, default: None, ..position.clone() };
                self.visit_scalar(key, &name.as_str().into());
                let referent = position.referent.clone();
                self.visit(Position { referent, ..entry }, value);
            } else {
                self.visit(entry, value);
            }
        }

        for member in declared {
            let name = &member.name.wire;
            let has_default = matches!(member.presence, Presence::Defaulted(_));
            // A server may treat an invalid `null` as a missing property.
            let is_missing = properties
                .get(name)
                .is_none_or(|value| value.is_null() && !known.is_valid(&member.ty, value));
            if self.applies_defaults && has_default && is_missing {
                self.visit_default(
                    position.property(name, Some(&member.ty), known.referent(name, outer)),
                    &member.presence,
                );
            }
        }
    }

    /// A default within a default is not followed, since a schema can contain itself.
    fn visit_default(&mut self, position: Position<'d>, presence: &Presence) {
        let Presence::Defaulted(literal) = presence else { return };
        if let Some(value) = constant(literal).filter(|_| position.default.is_none()) {
            let default = Some((position.spot.clone(), value.clone()));
            self.visit(Position { default, ..position }, &value);
        }
    }

    fn visit_scalar(&mut self, position: Position<'_>, value: &Value) {
        // `"includeNotes": true` isn't an ID, but where an ID is expected, `true` may become 1.
        if value.is_boolean() && position.ty.is_none_or(|ty| self.known.is_valid(ty, value)) {
            return;
        }

        let text = scalar(value).unwrap_or_default();
        let by_name = match &position.referent {
            None | Some(Referent::Any) => None,
            named => named.clone(),
        };
        let referent = self
            .known
            .referent_in_url(&text)
            .or(by_name)
            .or_else(|| self.known.referent_by_value(&position, value))
            .or(position.referent);
        let Some(referent) = referent else { return };

        self.found.push(Reference {
            spot: position.spot,
            name: position.name,
            value: value.clone(),
            ty: position.ty.cloned(),
            referent,
            is_in_list: position.is_in_list,
            default: position.default,
        });
    }
}

/// The stems of the nouns that a name may refer to. `pinnedNoteIds` may mean pinned notes or notes,
/// and `notesToAdd` means notes.
fn possible_nouns(words: &[String]) -> Vec<String> {
    let mut nouns = Vec::new();
    for end in 1..=words.len() {
        if words.get(end).is_none_or(|next| SUFFIXES.contains(&next.as_str()) || next == "to") {
            nouns.extend((0..end).map(|start| stem(&words[start..end].join("-"))));
        }
    }
    nouns
}
