//! Finds resources in a body that wraps them.

use serde_json::Value;

use super::identity::id_in;
use super::paths::ItemPath;
use crate::names::stem;

/// The properties in which responses commonly have the resource.
pub const ENVELOPES: [&str; 2] = ["data", "result"];

/// The properties of an envelope that describe the response.
const METADATA: [&str; 6] = ["_links", "links", "_meta", "meta", "errors", "warnings"];

/// The items of the lists in a body: `[…]`, `{"users": […]}` or `{"_embedded": {"users": […]}}`.
pub fn items_in(body: &Value) -> impl Iterator<Item = &Value> {
    lists_in(body).into_iter().flatten()
}

/// The lists whose items [`items_in`] returns.
pub fn lists_in(body: &Value) -> Vec<&Vec<Value>> {
    let Some(properties) = body.as_object() else { return Vec::from_iter(body.as_array()) };
    let mut lists: Vec<_> = properties.values().filter_map(Value::as_array).collect();

    // Only an object without a list of its own is an envelope.
    let content = properties.iter().filter(|(name, _)| !METADATA.contains(&name.as_str()));
    let content = content.map(|(_, value)| value);
    if !content.clone().any(Value::is_array) {
        lists.extend(content.flat_map(lists_in));
    }
    lists
}

/// The resource in a body, which may be wrapped: `{"pet": {"id": 7}}`.
pub fn resource_in<'v>(body: &'v Value, path: &ItemPath) -> &'v Value {
    let Some(members) = body.as_object() else { return body };
    let mut wrapped = members
        .iter()
        .filter(|(name, _)| members.len() == 1 || is_wrapper(name, path))
        .map(|(_, value)| value)
        .filter(|value| value.is_object());
    let with_id =
        [body].into_iter().chain(wrapped.clone()).find(|object| id_in(object, path).is_some());
    with_id.or_else(|| wrapped.next()).unwrap_or(body)
}

fn is_wrapper(name: &str, path: &ItemPath) -> bool {
    ENVELOPES.contains(&name) || stem(name) == path.noun
}
