//! The values that a request writes.

use counterpart_model::{Place, Type, Types};
use counterpart_values::Side;
use counterpart_values::names::words;
use serde_json::{Map, Value};

use super::{Refusal, Request, declared};
use crate::digits::constant;
use crate::resources::Kind;

const JSON_PATCH: &str = "application/json-patch+json";

/// Each `copy` can double a resource, so a short patch could fill the memory.
const MAX_PATCHED_BYTES: usize = 4 << 20;

/// The resource in a request, without its envelope.
pub(super) struct Input<'d> {
    /// It lacks `readOnly`, `writeOnly` and undeclared properties.
    pub(super) value: Value,
    /// `None` for a multipart body, and for values in the query.
    pub(super) ty: Option<&'d Type>,
}

impl<'d> Request<'_, 'd> {
    /// `kind` is `None` if the request concerns no resource.
    pub(super) fn input(&self, kind: Option<&Kind>) -> Input<'d> {
        let types = self.composer.types();
        let Some(body) = &self.sent.body else {
            return Input { value: self.query_values(kind), ty: None };
        };
        let media = self.operation.request_media().get(body.media);
        let Some(ty) = media.and_then(|media| media.content.value_type()) else {
            return Input { value: body.value.clone(), ty: None };
        };

        let (wrapper, ty) = kind.map_or((None, ty), |kind| kind.unwrapped(types, ty));
        let resource = wrapper.map_or(Some(&body.value), |name| body.value.get(name));
        let value = resource.filter(|resource| !resource.is_null()).and_then(|resource| {
            constant(&declared::parts(&self.composer, Side::Request, ty, resource))
        });
        Input { value: value.unwrap_or_else(|| Map::new().into()), ty: Some(ty) }
    }

    /// A resource after the changes in the request.
    pub(super) fn patched(&self, kind: &Kind, mut resource: Value) -> Result<Value, Refusal> {
        let media = self.operation.request_media();
        if let Some(sent) = &self.sent.body
            && media.get(sent.media).is_some_and(|one| one.media_type == JSON_PATCH)
            && sent.value.is_array()
        {
            return apply_json_patch(resource, &sent.value).map_err(|reason| {
                Refusal::Conflict(format!("failed to apply the patch: {reason}"))
            });
        }

        let Input { mut value, ty } = self.input(Some(kind));
        if let (Some(mask), Some(changes)) = (self.update_mask(), value.as_object_mut()) {
            changes.retain(|name, _| mask.contains(&words(name)));
            // A field that the mask has and the body lacks is cleared.
            for (_, old) in resource
                .as_object_mut()
                .into_iter()
                .flatten()
                .filter(|(name, _)| mask.contains(&words(name)) && !changes.contains_key(*name))
            {
                *old = Value::Null;
            }
        }

        // An array is no change of an object, but a list of commands in an unknown language.
        if value.is_object() || !resource.is_object() {
            merge(self.composer.types(), ty.unwrap_or(&Type::Json), &mut resource, value);
        }
        Ok(resource)
    }

    /// The query parameters with the names of properties, for an operation that has no body.
    pub(super) fn query_values(&self, kind: Option<&Kind>) -> Value {
        let types = self.composer.types();
        let is_property =
            |name: &str| kind.is_some_and(|kind| kind.property(types, name).is_some());
        let parameters = self.sent.parameters_of(self.operation);
        parameters
            .filter(|(one, _)| one.place == Place::Query && is_property(&one.name.wire))
            .map(|(parameter, value)| (parameter.name.wire.clone(), value.clone()))
            .collect()
    }

    /// The words of each outermost field in `updateMask` (AIP-134). `None` stands for all fields.
    fn update_mask(&self) -> Option<Vec<Vec<String>>> {
        let mut parameters = self.sent.parameters_of(self.operation);
        let (_, mask) = parameters.find(|(one, _)| is_update_mask(&one.name.wire))?;
        let mask = mask.as_str().filter(|mask| !matches!(*mask, "" | "*"))?;
        Some(mask.split(',').filter_map(|path| path.split('.').next()).map(words).collect())
    }
}

pub(super) fn is_update_mask(parameter: &str) -> bool {
    words(parameter) == ["update", "mask"]
}

/// Applies a merge patch (RFC 7396), except that a declared property becomes `null` instead of
/// being removed. Responses omit it if they allow no `null`.
fn merge(types: &Types, ty: &Type, target: &mut Value, patch: Value) {
    let (Value::Object(target), true) = (&mut *target, patch.is_object()) else {
        *target = patch;
        return;
    };
    let Value::Object(changes) = patch else { return };

    for (name, change) in changes {
        let member = types.properties_of(ty).find(|member| member.name.wire == name);
        if change.is_null() && member.is_none() {
            target.remove(&name);
        } else {
            let ty = member.map_or(&Type::Json, |member| &member.ty);
            merge(types, ty, target.entry(name).or_insert(Value::Null), change);
        }
    }
}

/// Applies a JSON Patch (RFC 6902). The error is the reason why it fails.
fn apply_json_patch(mut resource: Value, patch: &Value) -> Result<Value, String> {
    use json_patch::PatchOperation::{Add, Remove, Replace, Test};

    let patch: json_patch::Patch =
        serde_json::from_value(patch.clone()).map_err(|error| error.to_string())?;
    let count = patch.len();
    for (index, step) in patch.iter().enumerate() {
        json_patch::patch(&mut resource, std::slice::from_ref(step))
            .map_err(|error| format!("step {} at `{}`: {}", index + 1, error.path, error.kind))?;

        // The store has to be able to read the result again, which limits its depth.
        let is_harmless = matches!(step, Remove(_) | Test(_))
            || matches!(step, Add(_) | Replace(_)) && step.path().count() == 1;
        if !is_harmless || index + 1 == count {
            let text = resource.to_string();
            if text.len() > MAX_PATCHED_BYTES || serde_json::from_str::<Value>(&text).is_err() {
                return Err("the resource would become too large or too deeply nested".to_owned());
            }
        }
    }
    Ok(resource)
}
