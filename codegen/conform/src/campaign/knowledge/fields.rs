//! Finds the fields of a write that a server may use to select an existing resource.
//!
//! Documents don't say which fields those are, so the run guesses from property names and learns
//! more from responses. `safety::names` checks the fields' values.

use std::collections::HashMap;
use std::sync::LazyLock;

use counterpart_model::{Method, Operation, Type};
use counterpart_values::json::scalar;
use counterpart_values::names::{is_id, is_name, stem};
use counterpart_values::resources::{ItemPath, item_paths, template};
use serde_json::Value;

use super::Knowledge;
use crate::draft::{Carrier, Draft, Encoding, Spot};
use crate::operation_index::OperationIndex;
use crate::provenance::default_text;
use crate::resources::Resources;

/// The name stems of objects that wrap the resource's own properties rather than a nested part.
pub(crate) static WRAPPERS: LazyLock<[String; 7]> = LazyLock::new(|| {
    ["metadata", "data", "attributes", "properties", "resource", "item", "record"].map(stem)
});

/// A scalar value outside the path.
#[derive(Debug, Clone)]
pub(crate) struct Field {
    pub(crate) spot: Spot,
    /// The same for all items of an array and for all media types: `metadata/name`.
    pub(crate) place: String,
    /// The name of the closest parameter or property.
    pub(crate) name: String,
    /// For a missing name, its default.
    pub(crate) value: Value,
    /// `None` for an enum value, or if the schema doesn't describe the field.
    pub(crate) ty: Option<Type>,
    pub(crate) kind: Kind,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    /// A top-level field that holds the ID used in the resource's path. The guard can look it up.
    Id,
    /// Identifies the resource, or is likely to.
    Name,
    Other,
}

/// What the server has shown about a field of a `POST`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Role {
    /// A request with the same value goes to the same resource.
    Selects,
    /// A request with the same value is refused, or adds another resource.
    DoesNotSelect,
}

/// The kind of resource that an operation writes, according to its path.
#[derive(Debug)]
pub(crate) struct Target {
    pub(crate) path: Option<ItemPath>,
    /// The stems of the segments of the operation's path.
    nouns: Vec<String>,
}

impl Target {
    pub(crate) fn new(resources: &Resources, operation: &Operation) -> Self {
        let path = resources
            .kinds
            .collected_by(operation)
            .cloned()
            .or_else(|| item_paths(operation).pop());
        let nouns =
            template(operation).split('/').map(stem).filter(|noun| !noun.is_empty()).collect();
        Self { path, nouns }
    }
}

impl Field {
    pub(crate) fn text(&self) -> String {
        scalar(&self.value).unwrap_or_default()
    }

    fn is_text_or_id(&self) -> bool {
        self.value.is_string() || (self.value.is_number() && is_id(&self.name))
    }
}

impl<'c> Knowledge<'c> {
    /// All of a request's scalars outside the path. Their kinds aren't set.
    pub(crate) fn scalars(&self, draft: &Draft<'c>) -> Vec<Field> {
        let types: HashMap<Spot, &Type> =
            self.leaves(draft).into_iter().map(|(spot, leaf)| (spot, leaf.ty)).collect();
        let mut fields = Vec::new();

        for (index, input) in draft.layout.inputs.iter().enumerate() {
            let is_wanted =
                !draft.layout.path.contains(&index) && input.encoding() != Encoding::Bytes;
            if let Some(value) = draft.value(index).filter(|_| is_wanted) {
                collect_fields(Spot::root(index), input.name, value, &mut fields);
            }
        }

        fields.iter_mut().for_each(|field| field.ty = types.get(&field.spot).copied().cloned());
        fields
    }

    /// The strings, IDs and names in a request, which may be invalid.
    pub(crate) fn fields(&self, at: OperationIndex, draft: &Draft<'c>) -> Vec<Field> {
        let mut fields = self.scalars(draft);
        let present = fields.len();
        fields.extend(self.defaults(draft));
        let mut kinds = HashMap::new();

        for (index, field) in fields.iter_mut().enumerate() {
            let guess =
                *kinds.entry(field.place.clone()).or_insert_with(|| self.guess_kind(at, field));
            let is_top =
                field.spot.pointer.matches('/').count() <= usize::from(is_body(draft, &field.spot));
            field.kind = match guess {
                Kind::Id if is_top && index < present => Kind::Id,
                _ if self.role(at, field) == Some(Role::Selects) => Kind::Name,
                // Such as `"email": true`.
                _ if field.value.is_boolean() && field.ty.is_none() => Kind::Other,
                Kind::Id | Kind::Name => Kind::Name,
                Kind::Other => Kind::Other,
            };
        }

        let kept = fields.into_iter().enumerate().filter(|(index, field)| {
            field.kind != Kind::Other || (*index < present && field.is_text_or_id())
        });
        kept.map(|(_, field)| field).collect()
    }

    /// The stems of the properties that hold the ID of a resource, which may have no path.
    pub(crate) fn key_names(&self, path: Option<&ItemPath>) -> Vec<String> {
        path.map_or_else(|| vec!["id".to_owned()], |path| self.resources.kinds.key_names(path))
    }

    /// What's known about a field. An update is assumed to treat it the same way as the operation
    /// that creates the resource.
    pub(crate) fn role(&self, at: OperationIndex, field: &Field) -> Option<Role> {
        let operation = self.operation(at);
        let path = item_paths(operation).pop().filter(|_| operation.method != Method::Post);
        let creator = path.and_then(|path| self.creators.get(&path.template).copied());
        let role = self.operations[creator.unwrap_or(at)].roles.get(&field.place).copied();
        role.filter(|role| *role == Role::Selects || !self.operations[at].needs_unique_names)
    }

    /// Guesses a field's kind from its name and position.
    pub(crate) fn guess_kind(&self, at: OperationIndex, field: &Field) -> Kind {
        let target = &self.operations[at].target;
        let name = stem(&field.name);
        // True for `name`, `metadata/name` and `job/name`, but not for `owner/name`.
        let mut parents = field.place.rsplit('/').skip(1).map(stem);
        if !parents.all(|parent| target.nouns.contains(&parent) || WRAPPERS.contains(&parent)) {
            return Kind::Other;
        }

        if self.key_names(target.path.as_ref()).contains(&name) {
            return Kind::Id;
        }

        // Renaming a resource with `newName` may replace another one.
        let name = name.trim_prefix("new");
        let mut unqualified =
            target.nouns.iter().filter_map(|noun| name.strip_prefix(noun.as_str())).chain([name]);
        if !unqualified.any(is_name) {
            return Kind::Other;
        }

        // If users have a path, `username` is a reference, unless the operation writes a user.
        let mut referred = self.resources.kinds.referred_by(&field.name).peekable();
        let is_reference =
            referred.peek().is_some() && referred.all(|other| Some(other) != target.path.as_ref());
        if is_reference { Kind::Other } else { Kind::Name }
    }

    /// The omitted parameters and body properties that default to a string.
    fn defaults(&self, draft: &Draft<'c>) -> Vec<Field> {
        let mut declared = Vec::new();
        for (index, input) in draft.layout.inputs.iter().enumerate() {
            let root = Spot::root(index);

            match (input.carrier, self.contract.types.behind(&input.ty)) {
                (Carrier::Parameter(parameter), ty) => {
                    declared.push((root, input.name, ty, &parameter.presence));
                }
                (Carrier::Body(_), body) => {
                    for member in self.contract.types.members_of(body) {
                        let name = member.name.wire.as_str();
                        let ty = self.contract.types.behind(&member.ty);
                        declared.push((root.below(name), name, ty, &member.presence));
                    }
                }
                _ => {}
            }
        }

        // `PATCH` leaves a missing property as it is.
        let applies = draft.layout.operation.method != Method::Patch;
        declared
            .into_iter()
            .filter(|(spot, _, ty, _)| {
                applies && matches!(ty, Type::Text(_)) && draft.at(spot).is_none_or(Value::is_null)
            })
            .filter_map(|(spot, name, ty, presence)| {
                let place = name.to_owned();
                let name = name.to_owned();
                let value = default_text(presence)?.into();
                Some(Field { spot, place, name, value, ty: Some(ty.clone()), kind: Kind::Other })
            })
            .collect()
    }
}

fn is_body(draft: &Draft<'_>, spot: &Spot) -> bool {
    draft
        .layout
        .inputs
        .get(spot.input)
        .is_some_and(|input| matches!(input.carrier, Carrier::Body(_)))
}

/// The scalars in part of a response.
pub(crate) fn fields_in(value: &Value) -> Vec<Field> {
    let mut fields = Vec::new();
    collect_fields(Spot::root(0), "", value, &mut fields);
    fields
}

/// Collects the scalars at or below a spot, without their types and kinds.
fn collect_fields(spot: Spot, place: &str, value: &Value, fields: &mut Vec<Field>) {
    match value {
        Value::Object(members) => {
            for (name, value) in members {
                let place = if place.is_empty() { name.clone() } else { format!("{place}/{name}") };
                collect_fields(spot.below(name), &place, value, fields);
            }
        }
        Value::Array(items) => {
            for (index, item) in items.iter().enumerate() {
                collect_fields(spot.below(&index.to_string()), place, item, fields);
            }
        }
        Value::Null => {}
        _ => {
            let name = place.rsplit('/').next().unwrap_or_default().to_owned();
            let place = place.to_owned();
            fields.push(Field {
                spot,
                place,
                name,
                value: value.clone(),
                ty: None,
                kind: Kind::Other,
            });
        }
    }
}
