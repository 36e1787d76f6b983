//! The `into_json_body` method, for request bodies whose JSON and multipart variants have the same
//! fields.
//!
//! It isn't a `From` implementation, which would conflict with one that a user has already written.

use counterpart_model::{
    Additional, Content, Media, Member, Object, Operation, Part, Presence, Type,
};

use crate::context::scope::Scope;
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::literal::joined;

pub(super) fn print_conversion(operation: &Operation, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    if scope.sides.server()
        && let Some(body) = &operation.body
        && let Some(choice) = &body.choice
        && body.media.iter().any(|media| matches!(media.content, Content::Multipart(_)))
        // Comparing types imports their names, which this file may not use.
        && let Some((ty, arms)) = conversion(&body.media, &mut scope.for_another_file())
    {
        sheet.blank();
        sheet.open(format!("impl {choice} {{"));
        sheet.docs(&Paragraphs::sentence(
            "Returns the body as the JSON variant's type, whichever media type it was sent in.",
        ));
        sheet.line("#[allow(deprecated)]");
        sheet.open(format!("pub fn into_json_body(self) -> {ty} {{"));
        sheet.open("match self {");
        arms.into_iter().for_each(|arm| sheet.code(arm));
        sheet.close("}");
        sheet.close("}");
        sheet.close("}");
    }
}

/// Returns the JSON's struct and a match arm for each variant, if they can all be converted.
fn conversion(media: &[Media], scope: &mut Scope<'_>) -> Option<(String, Vec<String>)> {
    let json = media.iter().find_map(Media::json)?;
    let &Type::Named(id) = scope.resolved(json) else { return None };
    let definition = scope.contract.types.get(id);
    let object = definition.shape.object()?;
    // Another contract's struct may be `#[non_exhaustive]`, or box other fields.
    if definition.choices.import.as_ref().is_some_and(|import| import.is_borrowed) {
        return None;
    }

    let name = scope.ty(json);
    let mut arms = Vec::new();
    for one in media {
        let value = match &one.content {
            Content::Json(ty) | Content::Form { ty, .. } if ty == json => "body".to_owned(),
            Content::Multipart(parts) => {
                let rest = definition.choices.undeclared_field.iter();
                let rest = rest
                    .map(|field| format!("{field}: counterpart::UndeclaredProperties::default()"));
                let all = std::iter::once(fields(object, parts, scope)?).chain(rest);
                format!("{name} {{ {} }}", joined(all))
            }
            _ => return None,
        };
        arms.push(format!("Self::{}(body) => {value},", one.rust));
    }
    Some((name, arms))
}

fn fields(object: &Object, parts: &[Part], scope: &mut Scope<'_>) -> Option<String> {
    let is_pinned = |part: &&Part| object.pin(&part.name.wire).is_some();
    let count = parts.len() - parts.iter().filter(is_pinned).count();
    if count == 0 || count != object.members.len() {
        return None;
    }

    let mut fields = Vec::new();
    for member in &object.members {
        let part = parts.iter().find(|part| part.name.wire == member.name.wire)?;
        fields.push(format!("{}: {}", member.name.rust, field_value(part, member, scope)?));
    }
    if let Additional::Kept { field, .. } = &object.additional {
        fields.push(format!("{field}: std::collections::BTreeMap::new()"));
    }
    Some(joined(fields))
}

/// Returns the expression that converts a part to a property's field.
fn field_value(part: &Part, member: &Member, scope: &mut Scope<'_>) -> Option<String> {
    let (Content::Text(sent) | Content::Json(sent)) = &part.content else { return None };
    let field = format!("body.{}", part.name.rust);
    let is_required = part.presence == Presence::Required;
    let (sends_null, sent) = without_null(sent, scope);
    let (mut adds_option, mut expected) = without_null(&member.ty, scope);
    let mut expects_null = sends_null && adds_option;
    if part.repeated {
        let Type::Array(array) = expected else { return None };
        (expects_null, expected) = without_null(&array.items, scope);
    } else {
        adds_option &= !sends_null;
    }
    if sends_null != expects_null || scope.ty(&sent) != scope.ty(&expected) {
        return None;
    }

    let value = if !adds_option {
        field.clone()
    } else if is_required || part.repeated {
        format!("Some({field})")
    } else {
        format!("{field}.map(Some)")
    };
    match (is_required, member.presence == Presence::Required) {
        (true, false) => Some(format!("Some({value})")),
        (false, true) => None,
        (false, false) if part.repeated => {
            Some(format!("(!{field}.is_empty()).then_some({value})"))
        }
        _ => Some(value),
    }
}

/// Returns whether a type is nullable, and the type of its other values.
fn without_null(ty: &Type, scope: &Scope<'_>) -> (bool, Type) {
    match scope.resolved(ty) {
        Type::Nullable(inner) => (true, scope.resolved(inner).clone()),
        ty => (false, ty.clone()),
    }
}
