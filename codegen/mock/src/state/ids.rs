//! Chooses the id of a new resource, and writes the values of its path into it.

use counterpart_model::{Member, Place, Type};
use counterpart_values::names::{is_id, stem, words};
use counterpart_values::resources::{Address, ItemPath, fits_in_path, item_paths, key_names};
use counterpart_values::{Validator, uuid};
use serde_json::{Map, Value};

use super::{Refusal, Request};
use crate::digits::{escaped, scalar};
use crate::resources::{Kind, proto_names};
use crate::values::Composer;

/// The number of random ids that are tried, for a type that allows no serial number.
const TRIES: usize = 50;

/// The properties in which a resource has its own URL.
const OWN_URLS: [&str; 4] = ["url", "self", "href", "selflink"];

impl Request<'_, '_> {
    /// The id that the caller has chosen for a new resource, if a path can have it.
    pub(super) fn chosen_id(&self, kind: &Kind, resource: &Value) -> Option<String> {
        let in_query = || {
            if self.composer.document.is_from_protos() {
                return proto_names::chosen_id(self.operation, self.sent);
            }
            let names = key_names(&kind.path);
            let mut parameters = self.sent.parameters_of(self.operation);
            let (_, id) = parameters.find(|(parameter, _)| {
                parameter.place == Place::Query && names.contains(&stem(&parameter.name.wire))
            })?;
            scalar(id)
        };

        // Clients in languages without optional values send 0 for an id that they do not have.
        let is_unset = |id: &String| id == "0" && is_id(&kind.path.parameter);
        let id = kind.id_in(resource).or_else(in_query).filter(|id| !is_unset(id))?;
        self.can_address(kind, &id).then_some(id)
    }

    /// Whether a request can have this id in its path. Percent-encoding hides a slash, but no dots.
    pub(super) fn can_address(&self, kind: &Kind, id: &str) -> bool {
        let validator = self.composer.validator();
        !matches!(id, "" | "." | "..")
            && kind.parameter.as_ref().is_none_or(|ty| typed(validator, ty, id).is_some())
    }

    /// The address with the next free id, and the number of that id among those of its kind.
    pub(super) fn free_address(
        &mut self,
        kind: &Kind,
        resource: &Value,
    ) -> Result<(Address, u64), Refusal> {
        let key = kind.key.iter().map(|(_, ty)| ty);
        let own: Vec<&Type> = key.chain(&kind.parameter).collect();
        let all: Vec<&Type> = own.iter().copied().chain(&kind.other_parameters).collect();
        let name = kind.key.as_ref().and_then(|(place, _)| place.last());
        let name = name.unwrap_or(&kind.path.parameter);

        // Callers may have taken some ids, but not more than there are resources.
        let first = self.store.next_number(&kind.path.template);
        let taken = self.store.count();

        // If the types contradict each other, at least the resource's own path has to work.
        for types in [all, own, Vec::from_iter(&kind.parameter)] {
            for number in (first..).take(taken + TRIES) {
                let Some(id) = new_id(&mut self.composer, name, &types, number) else { break };

                let address = kind.address(&self.ids, resource, id);
                if self.store.get(&address).is_none() {
                    return Ok((address, number));
                }
            }
        }
        Err(Refusal::Full(format!("the last ID allowed by `{}`", kind.path.parameter)))
    }

    /// Sets the properties that the address of a resource determines: its id, and those of its
    /// parents.
    pub(super) fn write_address(&self, kind: &Kind, address: &Address, resource: &mut Value) {
        let types = self.composer.types();
        let validator = self.composer.validator();
        let Some(properties) = resource.as_object_mut() else { return };
        let parents = item_paths(self.operation);
        let parents =
            parents.iter().zip(&self.ids).filter(|(one, _)| one.template != kind.path.template);

        for member in kind.views.iter().flat_map(|view| types.properties_of(&view.ty)) {
            let name = &member.name.wire;
            let parent = parents.clone().rfind(|(path, _)| {
                // A property `list` may have the id of the list, or something else.
                names_parent(path, name)
                    || stem(name) == path.noun && !properties.contains_key(name)
            });
            let is_url = OWN_URLS.contains(&words(name).concat().as_str())
                && kind.parameter.is_some()
                && !kind.writable.contains(name);

            let text = match parent {
                _ if kind.is_named_by_path && name == "name" => proto_names::name(address),
                _ if is_url => self.visit.origin.clone() + &self.visit.path_of(kind, address),
                // `parentId` in `/folders/{id}/folders` is a parent's, but `folderId` is its own.
                Some((_, id)) if !is_own_id(kind, name) => id.clone(),
                _ => continue,
            };
            properties.extend(typed(validator, &member.ty, &text).map(|id| (name.clone(), id)));
        }

        if let (Some((place, ty)), Some(id)) = (&kind.key, address.ids.last()) {
            set(resource, place, typed(validator, ty, id).unwrap_or_else(|| id.as_str().into()));
        }
    }

    /// Gives a new resource its further ids, such as a `uuid` next to the `name` in its path.
    /// Examples would give all resources the same.
    pub(super) fn add_other_ids(&mut self, kind: &Kind, address: &Address, resource: &mut Value) {
        let types = self.composer.types();
        let Some(properties) = resource.as_object_mut() else { return };
        let members = kind.views.iter().flat_map(|view| types.properties_of(&view.ty));

        for Member { name, ty, .. } in members.filter(|one| is_own_id(kind, &one.name.wire)) {
            if properties.get(&name.wire).is_some_and(|id| !id.is_null()) {
                continue;
            }

            // A creation may respond with `todoId` for what the resource calls `id`.
            let is_key =
                is_id(&kind.path.parameter) && key_names(&kind.path).contains(&stem(&name.wire));
            let same = address.ids.last().filter(|_| is_key);
            let same = same.and_then(|id| typed(self.composer.validator(), ty, id));
            let id = same.or_else(|| {
                let id = new_id(&mut self.composer, &name.wire, &[ty], self.store.next_serial())?;
                typed(self.composer.validator(), ty, &id)
            });
            properties.extend(id.map(|id| (name.wire.clone(), id)));
        }
    }
}

/// The id that the first resource of a kind gets.
pub(crate) fn first_id(composer: &mut Composer<'_, '_>, kind: &Kind) -> Option<String> {
    let own = Vec::from_iter(&kind.parameter);
    let all = own.iter().copied().chain(&kind.other_parameters).collect();
    [all, own].iter().find_map(|types| new_id(composer, &kind.path.parameter, types, 1))
}

/// An id that all of these types allow: the number if possible, and else a random value.
fn new_id(
    composer: &mut Composer<'_, '_>,
    name: &str,
    types: &[&Type],
    number: u64,
) -> Option<String> {
    let definitions = composer.types();
    let counted = types.iter().filter_map(|ty| match definitions.behind(ty) {
        Type::Integer(limits) => {
            let step = i128::from(limits.multiple_of.unwrap_or(1)).max(1);
            let first = (limits.minimum.max(1) + step - 1) / step;
            Some(((first + i128::from(number) - 1) * step).to_string())
        }
        _ => None,
    });

    let mut candidates: Vec<String> = counted.chain([number.to_string()]).collect();
    let is_uuid = words(name).last().is_some_and(|word| word.ends_with("uid"));
    candidates.insert(if is_uuid { 0 } else { candidates.len() }, uuid(composer.random()));

    let mut candidates = candidates.into_iter();
    let mut sources = types.iter().cycle();
    (0..TRIES).find_map(|_| {
        let id = candidates.next().or_else(|| scalar(&composer.invented(sources.next()?)?))?;
        let is_valid = |ty: &&Type| typed(composer.validator(), ty, &id).is_some();
        (fits_in_path(&id) && types.iter().all(is_valid)).then_some(id)
    })
}

/// Whether a property identifies the resource itself: `id`, `uuid` or `todoId`.
pub(super) fn is_own_id(kind: &Kind, name: &str) -> bool {
    let name = stem(name);
    let word = name.trim_prefix(&kind.path.noun);
    !kind.is_singleton() && ["id", "uuid", "guid", "uid"].contains(&word)
}

/// Whether a property has the id of a parent: `userId` or `parentUserId`, but not `reviewerUserId`.
pub(super) fn names_parent(parent: &ItemPath, name: &str) -> bool {
    let name = stem(name);
    let name = name.trim_prefix("parent");
    name != parent.noun
        && (name.starts_with(&parent.noun) || name == parent.key)
        && parent.is_referred_by(name)
}

/// The value that a text in a path or a query stands for, if the type allows one.
pub(crate) fn typed(validator: &Validator<'_>, ty: &Type, text: &str) -> Option<Value> {
    // Integers that may be quoted allow both forms.
    let is_number = matches!(validator.types().behind(ty), Type::Integer(_) | Type::Number(_));
    let string = Some(Value::from(text));
    let parsed = text.parse().ok().filter(|value: &Value| value.is_number() || value.is_boolean());
    let readings = if is_number { [parsed, string] } else { [string, parsed] };
    readings.into_iter().flatten().find(|value| validator.check(ty, value).is_ok()).map(escaped)
}

/// Sets a nested property, and creates the objects around it.
pub(super) fn set(target: &mut Value, place: &[String], value: Value) {
    let slot = place.iter().fold(target, |outer, name| {
        if !outer.is_object() {
            *outer = Map::new().into();
        }
        &mut outer[name]
    });
    *slot = value;
}
