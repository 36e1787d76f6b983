//! Finds the properties that policies refer to.

use super::super::context::Lowering;
use super::super::schema::Schemas;
use counterpart_core::formats::json_pointer;
use counterpart_diagnostic::nearest_name;
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_document::load::Node;
use counterpart_model::{Media, Member, Object, Operation, Status, Type, TypeId};

pub(super) fn object<'s>(schemas: &'s Schemas<'_>, ty: &Type) -> Option<(TypeId, &'s Object)> {
    match schemas.target(ty) {
        Type::Named(id) | Type::Boxed(id) => Some((*id, schemas.get(*id).shape.object()?)),
        Type::Nullable(inner) => object(schemas, inner),
        _ => None,
    }
}

/// The JSON body of a response. Without a `status`, that of the successful response.
pub(super) fn answer<'a>(
    lowering: &mut Lowering<'a>,
    operation: &Operation,
    status: Option<u16>,
    at: Node<'a>,
) -> Option<Type> {
    let wanted = operation.responses.iter().filter(|response| match (status, response.status) {
        (Some(status), Status::Exact(known)) => status == known,
        (Some(_), _) => false,
        (None, Status::Exact(known)) => (200..300).contains(&known),
        (None, Status::Range(hundreds)) => hundreds == 2,
        (None, Status::Default) => true,
    });
    let json = wanted.flat_map(|response| &response.media).find_map(Media::json).cloned();
    if json.is_none() {
        let message = format!("`{}` has no suitable JSON response", operation.names.wire);
        lowering.diagnostics.push(
            Diagnostic::error(codes::policy::RESPONSE, message)
                .at(at.place(), "refers to the response"),
        );
    }
    json
}

/// The property for a JSON pointer with a single name, such as `/items`.
pub(super) fn member<'a>(
    lowering: &mut Lowering<'a>,
    ty: &Type,
    pointer: Node<'a>,
) -> Option<(TypeId, Member)> {
    let text = lowering.x_string(pointer)?;
    let name = text.strip_prefix('/').map(json_pointer::unescape);
    let Some(name) = name.filter(|_| text.matches('/').count() == 1) else {
        nowhere(
            lowering,
            pointer,
            "expected a slash followed by a property name, such as `/items`",
            &[],
        );
        return None;
    };
    let Some((id, object)) = object(&lowering.schemas, ty) else {
        nowhere(
            lowering,
            pointer,
            &format!("`{text}` refers to a value that is not an object"),
            &[],
        );
        return None;
    };
    let found = object.members.iter().find(|member| member.name.wire == name).cloned();
    if found.is_none() {
        let known: Vec<String> =
            object.members.iter().map(|member| member.name.wire.clone()).collect();
        nowhere(lowering, pointer, &format!("unknown property `{text}`"), &known);
    }
    found.map(|member| (id, member))
}

fn nowhere(lowering: &mut Lowering<'_>, pointer: Node<'_>, message: &str, known: &[String]) {
    let mut diagnostic =
        Diagnostic::error(codes::policy::POINTER, message).at(pointer.span(), "not found");
    let wrong = pointer.as_str().unwrap_or_default().trim_start_matches('/');
    if let Some(meant) = nearest_name(wrong, known.iter().map(String::as_str)) {
        diagnostic = diagnostic.help(format!("did you mean `/{meant}`?"));
    }
    lowering.diagnostics.push(diagnostic);
}
