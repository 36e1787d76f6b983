//! The values of a writing request by which a server may select an existing resource.
//!
//! `POST /jobs {"name": "nightly"}` replaces the job of that name on many servers, and no document
//! says so. A run guesses such names from the names of properties, and learns further ones from the
//! server.

use std::collections::HashMap;
use std::sync::LazyLock;

use counterpart_model::{Method, Operation, Shape, Type};
use counterpart_values::json::scalar;
use counterpart_values::names::{is_id, is_name, stem};
use counterpart_values::resources::{Address, ItemPath, item_paths, template};
use serde_json::Value;

use crate::http::campaign::builder::free_part;
use crate::http::campaign::knowledge::Knowledge;
use crate::http::draft::{Carrier, Draft, Encoding, Spot, step};
use crate::http::operation_index::OperationIndex;
use crate::http::provenance::{default_text, is_varied};
use crate::http::resources::Resources;

/// The stems of the objects that hold the properties of the resource itself, rather than those of a
/// part.
pub(crate) static WRAPPERS: LazyLock<[String; 7]> = LazyLock::new(|| {
    ["metadata", "data", "attributes", "properties", "resource", "item", "record"].map(stem)
});

/// A value without structure outside the path.
#[derive(Debug, Clone)]
pub(crate) struct Field {
    pub(crate) spot: Spot,
    /// The same for all items of an array and for all media types: `metadata/name`.
    pub(crate) place: String,
    /// The name of the closest parameter or property.
    pub(crate) name: String,
    /// For a missing name, its default.
    pub(crate) value: Value,
    /// `None` for the value of an enumeration, and if the schema does not describe the field.
    pub(crate) ty: Option<Type>,
    pub(crate) kind: Kind,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    /// The id in the path of the resource, at the top of the request. The guard can look it up.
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
}

impl<'c> Knowledge<'c> {
    /// All values without structure outside the path of a request, without their kinds.
    pub(crate) fn scalars(&self, draft: &Draft<'c>) -> Vec<Field> {
        let types: HashMap<Spot, &Type> =
            self.leaves(draft).into_iter().map(|(spot, leaf)| (spot, leaf.ty)).collect();
        let mut fields = Vec::new();

        for (index, input) in draft.layout.inputs.iter().enumerate() {
            let is_wanted =
                !draft.layout.path.contains(&index) && input.encoding() != Encoding::Bytes;
            if let Some(value) = draft.value(index).filter(|_| is_wanted) {
                collect_fields(
                    Spot { input: index, pointer: String::new() },
                    input.name,
                    value,
                    &mut fields,
                );
            }
        }

        fields.iter_mut().for_each(|field| field.ty = types.get(&field.spot).copied().cloned());
        fields
    }

    /// The strings, ids and names of a request. It need not be valid.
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

        let is_value = |field: &Field| {
            field.value.is_string() || (field.value.is_number() && is_id(&field.name))
        };
        let fields = fields.into_iter().enumerate();
        let kept = fields.filter(|(index, field)| {
            field.kind != Kind::Other || (*index < present && is_value(field))
        });
        kept.map(|(_, field)| field).collect()
    }

    /// The stems of the properties that hold the id of a resource, which may have no path.
    pub(crate) fn key_names(&self, path: Option<&ItemPath>) -> Vec<String> {
        path.map_or_else(|| vec!["id".to_owned()], |path| self.resources.kinds.key_names(path))
    }

    /// The kind of a field by its name and its place.
    pub(super) fn guess_kind(&self, at: OperationIndex, field: &Field) -> Kind {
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

        // A resource that gets the `newName` of another one may take its place.
        let name = name.strip_prefix("new").unwrap_or(&name);
        let mut unqualified =
            target.nouns.iter().filter_map(|noun| name.strip_prefix(noun.as_str())).chain([name]);
        // `username` refers to a user if there is a path for users, unless the operation writes
        // one.
        let is_reference = || {
            let mut referred = self.resources.kinds.referred_by(&field.name).peekable();
            referred.peek().is_some() && referred.all(|other| Some(other) != target.path.as_ref())
        };
        let is_own_name = unqualified.any(is_name) && !is_reference();
        if is_own_name { Kind::Name } else { Kind::Other }
    }

    /// The missing parameters and properties of the body for which the server takes a string from
    /// the document.
    fn defaults(&self, draft: &Draft<'c>) -> Vec<Field> {
        let mut declared = Vec::new();
        for (index, input) in draft.layout.inputs.iter().enumerate() {
            let spot = |pointer| Spot { input: index, pointer };

            match (input.carrier, self.contract.types.behind(&input.ty)) {
                (Carrier::Parameter(parameter), ty) => {
                    declared.push((spot(String::new()), input.name, ty, &parameter.presence));
                }
                (Carrier::Body(_), Type::Named(id) | Type::Boxed(id)) => {
                    let Shape::Object(object) = &self.contract.types.get(*id).shape else {
                        continue;
                    };
                    for member in &object.members {
                        let name = member.name.wire.as_str();
                        let ty = self.contract.types.behind(&member.ty);
                        declared.push((spot(step(name)), name, ty, &member.presence));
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

    /// Whether the user has given the value, or it is the id of a known resource to which the
    /// request refers.
    pub(crate) fn is_intended(&self, draft: &Draft<'c>, field: &Field) -> bool {
        let text = field.text();
        let is_known = |path| {
            self.resources.state(&Address::below(path, &draft.ids(), text.clone())).is_some()
        };
        self.plan.value(&field.name) == Some(&text)
            || match field.kind {
                Kind::Id => self.provenance.is_own_id(&text),
                Kind::Name => is_id(&field.name) && self.provenance.is_own_id(&text),
                Kind::Other => {
                    self.provenance.is_own_id(&text)
                        || self.resources.kinds.referred_by(&field.name).any(is_known)
                }
            }
    }

    /// Returns true if sending this name could overwrite an existing resource.
    pub(crate) fn is_risky_name(
        &self,
        at: OperationIndex,
        draft: &Draft<'c>,
        field: &Field,
    ) -> bool {
        field.kind == Kind::Name
            && !self.is_intended(draft, field)
            && self.role(at, field) != Some(Role::DoesNotSelect)
            && !self.is_unique(draft, field)
    }

    /// Returns true for an id that an existing resource may have, unless the server is known to
    /// refuse a duplicate.
    pub(crate) fn is_risky_id(&self, at: OperationIndex, draft: &Draft<'c>, field: &Field) -> bool {
        field.kind == Kind::Id
            && self.role(at, field) != Some(Role::DoesNotSelect)
            && !self.is_unique(draft, field)
    }

    pub(crate) fn is_unique(&self, draft: &Draft<'c>, field: &Field) -> bool {
        let text = field.text();
        let is_valid = || {
            let input =
                draft.layout.inputs.get(field.spot.input).zip(draft.value(field.spot.input));
            input.is_some_and(|(input, value)| self.validator.check(&input.ty, value).is_ok())
        };

        match &field.ty {
            _ if self.provenance.is_replacement(&text) => true,
            Some(ty @ Type::Text(_)) => {
                is_varied(&free_part(ty, &text)) && self.provenance.is_unique_name(&text)
            }
            Some(_) => self.provenance.is_unique_id(&text),
            // The type of a field is also unknown within a union that has a fault.
            None => !is_valid() && self.provenance.is_unique_name(&text),
        }
    }

    /// An update is taken to treat a field like the operation that creates its resource.
    fn role(&self, at: OperationIndex, field: &Field) -> Option<Role> {
        let operation = self.operations[at].operation;
        let path = item_paths(operation).pop().filter(|_| operation.method != Method::Post);
        let creator = path.and_then(|path| self.creators.get(&path.template).copied());
        let role = self.operations[creator.unwrap_or(at)].roles.get(&field.place).copied();
        role.filter(|role| *role == Role::Selects || !self.operations[at].needs_unique_names)
    }

    /// Whether the request lacks a field that selects the resource, so that the server may choose
    /// one by itself.
    pub(crate) fn lacks_selector(&self, at: OperationIndex, fields: &[Field]) -> bool {
        let mut selectors =
            self.operations[at].roles.iter().filter(|(_, role)| **role == Role::Selects);
        selectors.any(|(place, _)| fields.iter().all(|field| field.place != *place))
    }
}

fn is_body(draft: &Draft<'_>, spot: &Spot) -> bool {
    draft
        .layout
        .inputs
        .get(spot.input)
        .is_some_and(|input| matches!(input.carrier, Carrier::Body(_)))
}

/// The values without structure in a part of a response.
pub(crate) fn fields_in(value: &Value) -> Vec<Field> {
    let mut fields = Vec::new();
    collect_fields(Spot { input: 0, pointer: String::new() }, "", value, &mut fields);
    fields
}

/// Adds the values without structure that are at or below a place. Their types and kinds are not
/// known yet.
fn collect_fields(spot: Spot, place: &str, value: &Value, fields: &mut Vec<Field>) {
    let below =
        |name: &str| Spot { input: spot.input, pointer: spot.pointer.clone() + &step(name) };
    match value {
        Value::Object(members) => {
            for (name, value) in members {
                let place = if place.is_empty() { name.clone() } else { format!("{place}/{name}") };
                collect_fields(below(name), &place, value, fields);
            }
        }
        Value::Array(items) => {
            for (index, item) in items.iter().enumerate() {
                collect_fields(below(&index.to_string()), place, item, fields);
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
