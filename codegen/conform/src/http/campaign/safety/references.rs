//! Finds the values of a writing request that refer to resources.
//!
//! After `POST /folders {"notes": [1]}`, note 1 has left its folder, and is deleted with the new
//! one. No document says so, which makes every reference to an existing resource a risk.
//!
//! The search looks at the finished request, so it does not matter whether a value is an example,
//! a limit or a fault. The module `referents` decides whose resource a reference means.

use counterpart_model::{Format, Method, Place, Presence, Shape, Text, Type};
use counterpart_values::json::{constant, scalar};
use counterpart_values::names::{is_id, is_name, stem, words};
use counterpart_values::resources::{Address, ItemPath, last_segment, match_path};
use counterpart_values::union::actual_type;
use serde_json::{Map, Value};

use super::fields::Kind;
use crate::http::campaign::knowledge::Knowledge;
use crate::http::draft::{Carrier, Draft, Encoding, Spot};
use crate::http::operation_index::OperationIndex;
use crate::http::provenance::is_unguessable;
use crate::http::resources::State;

/// Words that may follow the name of a kind: `noteIds`, `note_url`, `note_set`.
const SUFFIXES: [&str; 22] = [
    "id", "ids", "uuid", "uuids", "guid", "pk", "pks", "ref", "refs", "url", "urls", "uri", "href",
    "link", "links", "name", "names", "slug", "slugs", "key", "set", "list",
];
/// Properties that refer to the kind of the property around them: `{"notes": {"add": [1]}}`.
const CONTAINERS: [&str; 6] = ["data", "items", "add", "remove", "set", "connect"];
/// Words that make a number of resources out of the name of a kind: `maxNotes`.
const QUANTITIES: [&str; 6] = ["max", "min", "num", "number", "total", "count"];
/// Words for a reference that do not tell its kind.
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
    /// The missing parameter or property whose default has the value, and that default.
    pub(crate) default: Option<(Spot, Value)>,
}

/// What a reference may identify.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Referent {
    /// A resource of one of these kinds. There is none for a collection without a path for its
    /// items.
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

struct Search<'k, 'c> {
    known: &'k Knowledge<'c>,
    /// False for `PATCH`, which leaves a missing property as it is.
    applies_defaults: bool,
    found: Vec<Reference>,
}

impl<'c> Knowledge<'c> {
    /// The references in the query, the header fields and the body of a request, from first to
    /// last. The request need not be valid.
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
                spot: Spot { input: index, pointer: String::new() },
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

    /// Removes the id and the name of the resource that the request writes, which have their own
    /// rules.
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
            let is_outer_namesake = |kind: &&ItemPath| {
                target.is_some_and(|own| own.noun == kind.noun && own.depth > kind.depth)
            };
            let kinds: Vec<ItemPath> = if is_post && key.kind == Kind::Id {
                self.resources.kinds.paths.iter().filter(is_outer_namesake).cloned().collect()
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

    /// What the values of a parameter or property refer to, by its name. `outer` is the same for
    /// the property around it.
    fn referent(&self, name: &str, outer: Option<&Referent>) -> Option<Referent> {
        let words = words(name);
        let is_among = |word: &String, list: &[&str]| list.contains(&word.as_str());
        if words.first().is_some_and(|first| is_among(first, &QUANTITIES)) {
            return None;
        }

        // `{"note": {"id": 1}}`
        let is_part = is_name(name)
            || matches!(&words[..], [only] if is_among(only, &SUFFIXES) || is_among(only, &CONTAINERS));
        if is_part && let Some(outer @ Referent::Kinds(_)) = outer {
            return Some(outer.clone());
        }

        // `pinnedNoteIds` may refer to pinned notes or to notes, and `notesToAdd` to notes.
        let ends_noun = |end: &usize| {
            words.get(*end).is_none_or(|next| is_among(next, &SUFFIXES) || next == "to")
        };
        let mut nouns = Vec::new();
        for end in (1..=words.len()).filter(ends_noun) {
            nouns.extend((0..end).map(|start| stem(&words[start..end].join("-"))));
        }
        let whole = stem(name);
        let is_meant = |kind: &&ItemPath| {
            !whole.is_empty() && (nouns.contains(&kind.noun) || kind.is_referred_by(&whole))
        };
        let kinds: Vec<ItemPath> =
            self.resources.kinds.paths.iter().filter(is_meant).cloned().collect();
        if !kinds.is_empty() || nouns.iter().any(|noun| self.resources.kinds.is_collection(noun)) {
            return Some(Referent::Kinds(kinds));
        }

        let is_relative = words.last().is_some_and(|last| is_among(last, &RELATIVES));
        (is_id(name) || name == "pk" || is_relative).then_some(Referent::Any)
    }

    /// The resource in a URL or a path. Its host, its base path and further segments are ignored.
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

    /// What a value refers to whose name does not tell.
    fn referent_by_value(&self, position: &Position<'_>, value: &Value) -> Option<Referent> {
        let text = &scalar(value)?;

        // A word that is also the id of a resource is usually just a word.
        if self.provenance.is_borrowed(text) && (position.is_in_list || is_unguessable(text)) {
            let has_it = |kind: &&ItemPath| {
                let mut found = self.resources.at(kind, State::Found);
                found.any(|address| address.ids.last().is_some_and(|id| id == text))
            };
            let kinds: Vec<ItemPath> =
                self.resources.kinds.paths.iter().filter(has_it).cloned().collect();
            if !kinds.is_empty() && text.parse::<u32>().is_err() {
                return Some(Referent::Kinds(kinds));
            }
            if !kinds.is_empty() {
                return Some(Referent::Any);
            }
        }

        // Most lists of integers without a maximum are lists of ids.
        let has_type_of_id = match position.ty {
            Some(Type::Integer(limits)) => position.is_in_list && limits.maximum >= i32::MAX.into(),
            Some(Type::Text(Text { format: Some(Format::Uuid), .. })) => true,
            // A server that expects URLs or names may take the fault `7` for an id.
            Some(Type::Text(Text { format, .. })) => {
                !value.is_string() && (position.is_in_list || *format == Some(Format::Uri))
            }
            _ => false,
        };
        has_type_of_id.then_some(Referent::Any)
    }
}

impl<'d> Search<'d, '_> {
    fn visit(&mut self, mut position: Position<'d>, value: &Value) {
        position.ty = position.ty.map(|ty| actual_type(&self.known.validator, ty, value));

        // A server may take anything that is no object for an empty one.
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
        let declared = match position.ty {
            Some(Type::Named(id) | Type::Boxed(id)) => match &known.contract.types.get(*id).shape {
                Shape::Object(object) => object.members.as_slice(),
                _ => &[],
            },
            _ => &[],
        };

        // `{"type": "notes", "id": "1"}`, as in JSON:API
        let tag = properties.get("type").and_then(Value::as_str);
        let tagged = tag.filter(|_| !position.name.is_empty());
        let tagged = tagged.and_then(|tag| known.referent(tag, None));
        let outer = tagged.as_ref().or(position.referent.as_ref());
        let below = |name: &str, ty: Option<&'d Type>| Position {
            spot: position.spot.below(name),
            name: name.to_owned(),
            ty,
            referent: known.referent(name, outer),
            // `[{"id": 1}]` is a list of ids, but `[{"productId": 1}]` one of other things.
            is_in_list: position.is_in_list && SUFFIXES.contains(&name),
            default: position.default.clone(),
        };

        for (name, value) in properties {
            if let Some(member) = declared.iter().find(|member| member.name.wire == *name) {
                self.visit(below(name, Some(&member.ty)), value);
                continue;
            }

            let ty = if let Some(Type::Map(map)) = position.ty { Some(&map.values) } else { None };
            let entry = below(name, ty);
            if declared.is_empty() && position.referent.is_some() && entry.referent.is_none() {
                // In a map, the names or the values are the ids: `{"notes": {"1": true}}`.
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
            // It may also take a `null` that the schema forbids for a missing property.
            let is_missing = properties.get(name).is_none_or(|value| {
                value.is_null() && known.validator.check(&member.ty, value).is_err()
            });
            if self.applies_defaults && has_default && is_missing {
                self.visit_default(below(name, Some(&member.ty)), &member.presence);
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
        // `"includeNotes": true` is no id, but a server may take `true` in place of one for 1.
        let is_valid = |ty: &Type| self.known.validator.check(ty, value).is_ok();
        if value.is_boolean() && position.ty.is_none_or(is_valid) {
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

/// The ids that a lenient server may read in a value, first the value as it is.
///
/// `true`, `1.5`, `" 1"`, `"1!"`, `"7,1"` and 2⁵³ + 1, cut to 32 bits, all become 1 somewhere.
pub(crate) fn readings(value: &Value) -> Vec<String> {
    let Some(text) = scalar(value) else { return Vec::new() };
    let mut readings = vec![text.clone()];
    if let Value::Bool(value) = value {
        readings.push(u8::from(*value).to_string());
    }

    for item in text.split(',').map(str::trim) {
        readings.push(item.to_owned());

        let unsigned = item.strip_prefix(['-', '+']).unwrap_or(item);
        let rest = unsigned.trim_start_matches(|c: char| c.is_ascii_digit());
        let start = item.strip_suffix(rest).unwrap_or(item);
        // The digits with which a UUID or a hash begins are no number.
        let is_whole_id = rest.contains(char::is_alphabetic) && is_unguessable(item);
        let Some(number) = start.parse::<i128>().ok().filter(|_| !is_whole_id) else { continue };

        readings.push(number.to_string());
        if rest.starts_with('.') {
            // The server may round up.
            readings.push(
                number.saturating_add(if item.starts_with('-') { -1 } else { 1 }).to_string(),
            );
        }
        // Cut to 32 bits, the limit 9007199254740993 is 1, but a random number stays large.
        if !is_unguessable(start) && u32::try_from(number.unsigned_abs()).is_err() {
            readings.push(number.rem_euclid(1 << 32).to_string());
        }
    }

    let mut distinct = Vec::new();
    for reading in readings {
        if !reading.is_empty() && !distinct.contains(&reading) {
            distinct.push(reading);
        }
    }
    distinct
}
