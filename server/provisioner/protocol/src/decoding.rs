//! Decodes extension objects leniently: `null` counts as absent, and a malformed property doesn't
//! affect the others.
//!
//! Generated types reject the whole object in both cases, so each property is first tried on its
//! own. That way, property names only appear in the contract.

use counterpart::Decode;
use serde_json::{Map, Value, json};

use crate::types::Effect;

/// An extension object, split into its valid and malformed properties.
#[derive(Debug)]
pub struct Decoded<T> {
    /// The properties that match the contract. One bad item makes a whole list malformed.
    pub valid: T,
    /// Has a placeholder for each malformed property. For a list, that's its valid items.
    pub malformed: T,
    /// A message for each malformed property. It omits the value, which could contain a secret.
    pub warnings: Vec<String>,
}

/// Decodes one of the contract's objects. A value that isn't an object counts as empty.
pub fn decode<T: Decode + Default>(object: &Value) -> Decoded<T> {
    let Decoded { valid, malformed, warnings } = split::<T>(&[], object);
    Decoded {
        valid: decode_at(&[], &valid.into()).unwrap_or_default(),
        malformed: decode_at(&[], &malformed.into()).unwrap_or_default(),
        warnings,
    }
}

/// Splits the properties of the object at the `parent` path within a `T`.
fn split<T: Decode>(parent: &[&str], object: &Value) -> Decoded<Map<String, Value>> {
    let mut parts = Decoded { valid: Map::new(), malformed: Map::new(), warnings: Vec::new() };
    let properties = object.as_object().into_iter().flatten();
    for (name, value) in properties.filter(|(_, value)| !value.is_null()) {
        let path = [parent, &[name.as_str()]].concat();
        if decode_at::<T>(&path, value).is_some() {
            parts.valid.insert(name.clone(), value.clone());
            continue;
        }

        let Some((placeholder, expected)) = expected_type::<T>(&path, value) else { continue };
        if placeholder.is_object() && value.is_object() {
            let nested = split::<T>(&path, value);
            parts.valid.insert(name.clone(), nested.valid.into());
            parts.malformed.insert(name.clone(), nested.malformed.into());
            parts.warnings.extend(nested.warnings);
        } else {
            let path = path.join(".");
            parts.malformed.insert(name.clone(), placeholder);
            parts
                .warnings
                .push(format!("the provisioner sent a malformed `{path}`: expected {expected}"));
        }
    }
    parts
}

/// Returns a placeholder that `T` accepts instead of a malformed value, and describes its type.
/// Returns `None` for a property that isn't in the contract.
fn expected_type<T: Decode>(path: &[&str], malformed: &Value) -> Option<(Value, &'static str)> {
    // No known property is a boolean, while unknown ones accept any value.
    if decode_at::<T>(path, &json!(true)).is_some() {
        return None;
    }

    let items = malformed.as_array().into_iter().flatten();
    let candidates = [
        (json!(""), "a string"),
        (items.filter(|item| item.is_string()).cloned().collect(), "a list of strings"),
        (json!({}), "an object"),
        (json!(Effect::AsDescribed), "`keep-data`, `may-delete-data` or `creates-missing`"),
    ];
    candidates.into_iter().find(|(placeholder, _)| decode_at::<T>(path, placeholder).is_some())
}

/// Strictly decodes a `T` that only contains `value`, at `path`.
fn decode_at<T: Decode>(path: &[&str], value: &Value) -> Option<T> {
    let object = path.iter().rfold(value.clone(), |inner, name| json!({ *name: inner }));
    counterpart::decode(object.to_string().as_bytes()).ok()
}
