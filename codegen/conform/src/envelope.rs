//! Finds bodies that aren't the object that their schema describes, although they may be valid.
//!
//! If no property is required, `{"data": {"label": "north"}}` satisfies a schema that declares
//! `label`, and a client decodes it as an empty object.

use std::cmp::Reverse;

use counterpart_model::{Object, Type};
use counterpart_values::json::step;
use counterpart_values::union::actual_type;
use serde_json::Value;

use crate::Validator;

/// The number of levels below the body in which the declared object is looked for.
const MAX_DEPTH: usize = 3;

/// The most declared properties that an envelope itself can have, such as `id` and `status`. A body
/// with more is the declared object, even if it has a fuller one, like a repository's template.
const MAX_SHARED: usize = 10;

/// A body that's something other than the declared object.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Misfit {
    /// The object is nested under these properties.
    Envelope(Vec<String>),
    /// The body has none of the declared properties, at any level.
    Unrelated,
}

impl Misfit {
    /// Returns `None` if the body fits, or if its type declares no properties.
    pub(crate) fn find(validator: &Validator<'_>, ty: &Type, body: &Value) -> Option<Self> {
        let object = object_type(validator, ty, body)?;
        let declared = names(object);
        let properties = body.as_object().filter(|all| !all.is_empty() && !declared.is_empty())?;
        let own = count(&declared, body);

        let mut nested = Vec::new();
        for (name, value) in properties {
            // A nested object may be meant to have the same properties, like a node's `parent`.
            let member = object.member(name);
            let inner = member.map(|member| &member.ty).or(object.additional.kept_values());
            let inner = inner.and_then(|ty| object_type(validator, ty, value));
            if inner.is_none() {
                collect(&declared, value, vec![name.clone()], &mut nested);
            }
        }

        let best = nested.into_iter().min_by_key(|(count, path)| (Reverse(*count), path.len()));
        match best {
            Some((count, path)) if count > own && own <= MAX_SHARED => Some(Self::Envelope(path)),
            _ => (own == 0 && object.additional.kept_values().is_none()).then_some(Self::Unrelated),
        }
    }

    /// Describes the body, as the object of a sentence.
    pub(crate) fn description(&self) -> String {
        match self {
            Self::Envelope(path) => {
                let pointer: String = path.iter().map(|name| step(name)).collect();
                format!("an envelope with the declared properties in `{pointer}`")
            }
            Self::Unrelated => "an object with none of the declared properties".to_owned(),
        }
    }
}

/// Returns the number of a body's properties that its type declares.
pub(crate) fn count_declared(validator: &Validator<'_>, ty: &Type, body: &Value) -> usize {
    object_type(validator, ty, body).map_or(0, |object| count(&names(object), body))
}

fn object_type<'t>(validator: &Validator<'t>, ty: &'t Type, value: &Value) -> Option<&'t Object> {
    validator.types().definition_of(actual_type(validator, ty, value))?.shape.object()
}

fn names(object: &Object) -> Vec<&str> {
    let members = object.members.iter().map(|member| member.name.wire.as_str());
    members.chain(object.pins.iter().map(|pin| pin.wire.as_str())).collect()
}

fn count(declared: &[&str], value: &Value) -> usize {
    declared.iter().filter(|name| value.get(name).is_some()).count()
}

/// Adds the number of declared properties in an object, and in each object within it.
fn collect(
    declared: &[&str],
    value: &Value,
    path: Vec<String>,
    all: &mut Vec<(usize, Vec<String>)>,
) {
    let Some(properties) = value.as_object().filter(|_| path.len() <= MAX_DEPTH) else { return };
    for (name, inner) in properties.iter().filter(|(_, inner)| inner.is_object()) {
        collect(declared, inner, [&path[..], std::slice::from_ref(name)].concat(), all);
    }
    all.push((count(declared, value), path));
}
