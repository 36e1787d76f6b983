//! Puts the effect of a request into a generated response.

use counterpart_model::{Format, HeaderField, Literal, Type};
use counterpart_values::Side;
use serde_json::Value;

use super::ids::{set, typed};
use super::page::Page;
use super::page_facts::Facts;
use super::{Effect, declared};
use crate::digits::{constant, is_valid, literal};
use crate::resources::{Kind, list_in};
use crate::values::Composer;

impl Effect<'_> {
    /// Whether the response is the same as without state.
    pub(crate) fn is_empty(&self) -> bool {
        let Self::Repeated(values) = self else { return false };
        values.as_object().is_none_or(serde_json::Map::is_empty)
    }

    /// The body of a response, from the one that it has without state. The error is the reason why
    /// there is no valid one.
    pub(crate) fn body(
        &self,
        composer: &mut Composer<'_, '_>,
        ty: &Type,
        generated: &Literal,
    ) -> Result<Literal, String> {
        let mut body = constant(generated).unwrap_or_default();
        match self {
            Self::Repeated(values) => {
                repeat(composer, ty, &mut body, values);
                // The values are valid one by one, but may break a rule for the whole object.
                if !is_valid(composer.validator(), ty, &body) {
                    return Ok(generated.clone());
                }
            }
            // Such a body is a confirmation, or the new id.
            Self::Shown(_, resource) | Self::Created(_, resource, _)
                if resource.is_object() && !body.is_object() =>
            {
                return Ok(self.bare_id(composer, ty).map_or_else(|| generated.clone(), literal));
            }
            Self::Shown(kind, resource) | Self::Created(kind, resource, _) => {
                let (wrapper, inner) = kind.unwrapped(composer.types(), ty);
                let place = Vec::from_iter(wrapper);
                let example = place.iter().try_fold(&body, |body, name| body.get(name));
                let shown = match example.filter(|_| !kind.is_shown_by(composer.types(), inner)) {
                    Some(example) => confirmation(composer, (kind, resource), inner, example),
                    None => resource.clone(),
                };
                set(&mut body, &place, shown);
            }
            Self::Listed(kind, page) => write_page(composer, (kind, page), ty, &mut body)?,
        }

        let parts = declared::parts(composer, Side::Response, ty, &body);
        composer.repaired(ty, parts)
    }

    /// The value of a header field, or none if it is not sent. `None` if the effect does not
    /// concern it.
    pub(crate) fn header(
        &self,
        composer: &Composer<'_, '_>,
        field: &HeaderField,
    ) -> Option<Vec<String>> {
        let Self::Listed(kind, page) = self else { return None };
        Facts { composer, kind, page }.header(field)
    }

    /// The id of a new resource, if the whole body is an integer or a UUID.
    fn bare_id(&self, composer: &Composer<'_, '_>, ty: &Type) -> Option<Value> {
        let Self::Created(_, _, address) = self else { return None };
        let is_id = match composer.types().behind(ty) {
            Type::Text(text) => text.format == Some(Format::Uuid),
            other => matches!(other, Type::Integer(_)),
        };
        typed(composer.validator(), ty, address.ids.last().filter(|_| is_id)?)
    }
}

/// Takes over the values of a request wherever a property of that name allows them.
fn repeat(composer: &Composer<'_, '_>, ty: &Type, body: &mut Value, values: &Value) {
    if !body.is_object() {
        return;
    }

    for member in declared::members(composer, ty, body) {
        let name = &member.name.wire;
        let value = values.get(name).filter(|_| composer.validator().is_sent(member));
        match (value, body.get_mut(name)) {
            (Some(value), _) if is_valid(composer.validator(), &member.ty, value) => {
                body[name] = value.clone();
            }
            (Some(value), Some(inner)) => repeat(composer, &member.ty, inner, value),
            _ => {}
        }
    }
}

/// A body of another type than the resource has. It gets the properties of the resource that it
/// declares, and keeps its own, such as a `message`.
fn confirmation(
    composer: &Composer<'_, '_>,
    (kind, resource): (&Kind, &Value),
    ty: &Type,
    generated: &Value,
) -> Value {
    let types = composer.types();
    let Some(generated) = generated.as_object() else { return resource.clone() };
    let mut properties = generated.clone();
    properties
        .retain(|name, _| kind.property(types, name).is_none() && !kind.writable.contains(name));

    for name in types.properties_of(ty).map(|member| &member.name.wire) {
        properties.extend(resource.get(name).map(|value| (name.clone(), value.clone())));
    }
    properties.into()
}

fn write_page(
    composer: &mut Composer<'_, '_>,
    (kind, page): (&Kind, &Page),
    ty: &Type,
    body: &mut Value,
) -> Result<(), String> {
    let Some((place, item_type)) = list_in(composer.types(), ty, &kind.path) else { return Ok(()) };

    // The search for a valid value is limited, so each item gets its own.
    let mut items = Vec::new();
    for item in &page.items {
        let is_scalar =
            matches!(composer.types().behind(item_type), Type::Text(_) | Type::Integer(_));
        let id = is_scalar.then(|| typed(composer.validator(), item_type, &item.id)).flatten();
        let parts = declared::parts(
            composer,
            Side::Response,
            item_type,
            id.as_ref().unwrap_or(&item.value),
        );
        items.extend(constant(&composer.repaired(item_type, parts)?));
    }

    Facts { composer, kind, page }.write_body(ty, body, &place);
    set(body, &place, items.into());
    Ok(())
}
