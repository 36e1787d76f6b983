//! Finds the resource, its id, and the items of a list in the type of a body.
//!
//! The rules of `conform` look at values. So they get an *outline*: a value with the properties of
//! the type, each of which has its own place as its content. The outline of a page is
//! `{"total": "total", "result": {"pets": ["result", "pets"]}}`.

use counterpart_model::{Media, Operation, PropertyPath, Status, Type, Types};
use counterpart_values::names::stem;
use counterpart_values::resources::{Identifier, Identity, ItemPath, id_in, lists_in, resource_in};
use serde_json::Value;

/// The number of nested objects that an outline shows.
const DEPTH: usize = 2;

/// The type of the first successful response that is one value.
pub(crate) fn success_type(operation: &Operation) -> Option<&Type> {
    let is_success =
        |status| matches!(status, Status::Exact(200..300) | Status::Range(2) | Status::Default);
    let responses = operation.responses.iter().filter(|response| is_success(response.status));
    value_type(responses.flat_map(|response| &response.media))
}

/// The type of the request body, if that is one value.
pub(crate) fn request_type(operation: &Operation) -> Option<&Type> {
    value_type(operation.request_media().iter())
}

/// The property that has the resource in an envelope, such as `data`.
pub(crate) fn wrapper(types: &Types, ty: &Type, path: &ItemPath) -> Option<String> {
    let body = outline(types, ty, &[]);
    let resource = resource_in(&body, path);
    let (name, _) = body.as_object()?.iter().find(|(_, one)| std::ptr::eq(*one, resource))?;

    // `{"name": …, "data": {…}}` is a resource with data. The `code` of an envelope is a status.
    let is_named = identifiers(types, ty, path).iter().any(|one| one.place != stem("code"));
    (!is_named || id_in(resource, path).is_some()).then(|| name.clone())
}

/// The properties that the last parameter of a path may stand for, the likeliest first. The text of
/// each is its name.
pub(super) fn identifiers(types: &Types, ty: &Type, path: &ItemPath) -> Vec<Identifier> {
    Identity::new(path, &[], &outline(types, ty, &[]), &Value::Null).aliases().to_vec()
}

/// The place of the resources in the body of a list, and their type.
pub(crate) fn list_in<'t>(
    types: &'t Types,
    ty: &'t Type,
    path: &ItemPath,
) -> Option<(PropertyPath, &'t Type)> {
    let body = outline(types, ty, &[]);
    let lists = lists_in(&body).into_iter().filter_map(|names| {
        let place: PropertyPath = names.iter().filter_map(Value::as_str).map(Into::into).collect();
        let item = types.item_at(ty, &place)?;
        Some((place, item))
    });

    let usual = ["data", "items", "results", "entries", "values", "content", "records"].map(stem);
    let name = |place: &PropertyPath| stem(place.last().map_or_default(String::as_str));
    let messages = ["errors", "warnings", "messages", "links"].map(stem);
    lists
        .filter(|(place, _)| name(place) == path.noun || !messages.contains(&name(place)))
        .min_by_key(|(place, item)| {
            let is_scalar = types.properties_of(item).next().is_none();
            (name(place) != path.noun, !usual.contains(&name(place)), is_scalar)
        })
}

/// Whether two types are equal, apart from aliases and `null`.
pub(super) fn is_same(types: &Types, one: &Type, other: &Type) -> bool {
    match (types.behind(one), types.behind(other)) {
        (Type::Named(one) | Type::Boxed(one), Type::Named(other) | Type::Boxed(other)) => {
            one == other
        }
        (one, other) => one == other,
    }
}

/// JSON is preferred, as it is for the response.
fn value_type<'m>(mut media: impl Iterator<Item = &'m Media> + Clone) -> Option<&'m Type> {
    let json = media.clone().find_map(Media::json);
    json.or_else(|| media.find_map(|one| one.content.single_type()))
}

fn outline(types: &Types, ty: &Type, place: &[&str]) -> Value {
    if matches!(types.behind(ty), Type::Array(_)) {
        return place.iter().copied().collect();
    }

    let mut properties = types.properties_of(ty).peekable();
    if place.len() == DEPTH || properties.peek().is_none() {
        return place.last().copied().into();
    }
    properties
        .map(|member| {
            let name = member.name.wire.as_str();
            (name, outline(types, &member.ty, &[place, &[name]].concat()))
        })
        .collect()
}
