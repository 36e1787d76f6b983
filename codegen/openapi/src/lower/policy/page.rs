//! The policy `page`: pagination with cursors.

use super::super::context::Lowering;
use super::super::operation::Site;
use super::cursor::CursorMember;
use super::gate::items_of;
use super::{parameter, pointer};
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_document::load::Node;
use counterpart_model::{
    Bind, Cursor, CursorType, Direction, Kind, Member, Name, Operation, Page, Presence, Text, Type,
};

/// Reads the policy, and changes the type of the parameter to a cursor. The property with the next
/// cursor follows later, in [`cursor`](super::cursor).
pub(super) fn lower<'a>(
    lowering: &mut Lowering<'a>,
    site: &Site<'a>,
    node: Node<'a>,
    operation: &mut Operation,
) -> Option<(Page, CursorMember<'a>)> {
    let node = lowering.x_object(node, &["items", "next", "limit", "cursor"])?;
    let answer = pointer::answer(lowering, operation, None, node)?;
    let at = lowering.x_member(node, "items")?;
    let (_, items) = pointer::member(lowering, &answer, at)?;
    let item = items_of(lowering, &items.ty, at)?;
    let at = lowering.x_member(node, "next")?;
    let (object, next) = pointer::member(lowering, &answer, at)?;
    let limit = node.get("limit").and_then(|node| limit(lowering, node, operation));
    let written = lowering.x_member(node, "cursor")?;
    let cursor = cursor(lowering, site, written, operation)?;
    let text = next_holds(lowering, &next, at)?;
    let ty = CursorType { position: cursor.position.clone(), text };
    let is_nullable = is_nullable(lowering, &next.ty);
    let member = CursorMember { object, wire: next.name.wire.clone(), ty, is_nullable, at };
    Some((Page { items: items.name, next: next.name, item, limit, cursor }, member))
}

fn limit<'a>(lowering: &mut Lowering<'a>, node: Node<'a>, operation: &Operation) -> Option<Name> {
    let node = lowering.x_object(node, &["parameter"])?;
    let named = lowering.x_member(node, "parameter")?;
    let parameter =
        parameter(lowering, operation, named, |parameter| parameter.kind == Kind::Whole)?;
    Some(parameter.name.clone())
}

fn cursor<'a>(
    lowering: &mut Lowering<'a>,
    site: &Site<'a>,
    node: Node<'a>,
    operation: &mut Operation,
) -> Option<Cursor> {
    let node = lowering.x_object(node, &["parameter", "position", "bind"])?;
    let named = lowering.x_member(node, "parameter")?;
    let found = parameter(lowering, operation, named, |_| true)?.clone();
    let Some(text) = text(lowering, &found.ty) else {
        unfit(lowering, named, "a cursor must be a string without `pattern` or `format`");
        return None;
    };
    if let Some(why) = never_absent(
        &found.presence,
        "the first page has no cursor, so the cursor cannot be required",
    ) {
        unfit(lowering, named, why);
        return None;
    }
    let schema = lowering.x_member(node, "position")?;
    let position =
        lowering.schemas.lower(schema, &site.hint().then("Position"), Direction::default());
    let bind = match node.get("bind") {
        Some(node) => bind(lowering, node),
        None => vec![Bind::Caller, Bind::Operation, Bind::Path],
    };
    for parameter in &mut operation.parameters {
        if parameter.name == found.name {
            parameter.ty = Type::Cursor(Box::new(CursorType {
                position: position.clone(),
                text: text.clone(),
            }));
        }
    }
    Some(Cursor { parameter: found.name, position, bind })
}

fn bind<'a>(lowering: &mut Lowering<'a>, node: Node<'a>) -> Vec<Bind> {
    let mut all = Vec::new();
    for (word, at) in lowering.x_texts(node) {
        if !lowering.x_known(at, word, &["caller", "operation", "path"]) {
            continue;
        }
        all.push(match word {
            "caller" => Bind::Caller,
            "operation" => Bind::Operation,
            _ => Bind::Path,
        });
    }
    all
}

fn is_nullable(lowering: &Lowering<'_>, ty: &Type) -> bool {
    matches!(lowering.schemas.target(ty), Type::Nullable(_))
}

/// The restrictions of a string, if it can contain a cursor. It may allow `null`.
fn text(lowering: &Lowering<'_>, ty: &Type) -> Option<Text> {
    let ty = if let Type::Nullable(inner) = lowering.schemas.target(ty) { &**inner } else { ty };
    match lowering.schemas.target(ty) {
        Type::Text(text) if text.format.is_none() && text.patterns.is_empty() => Some(text.clone()),
        _ => None,
    }
}

/// Checks the property for the next cursor.
fn next_holds<'a>(lowering: &mut Lowering<'a>, next: &Member, at: Node<'a>) -> Option<Text> {
    let required = "the last page has no next cursor, so the cursor cannot be required";
    let ends_with_null = next.presence == Presence::Required && is_nullable(lowering, &next.ty);
    if let Some(why) = never_absent(&next.presence, required).filter(|_| !ends_with_null) {
        unfit(lowering, at, why);
        return None;
    }
    let text = text(lowering, &next.ty);
    if text.is_none() {
        unfit(lowering, at, "a cursor must be a string without `pattern` or `format`");
    }
    text
}

/// The reason why a parameter or property with this presence cannot contain a cursor.
fn never_absent(presence: &Presence, required: &'static str) -> Option<&'static str> {
    match presence {
        Presence::Required => Some(required),
        Presence::Defaulted(_) => {
            Some("a cursor cannot have a default, because only the server creates cursors")
        }
        Presence::Optional => None,
    }
}

fn unfit(lowering: &mut Lowering<'_>, at: Node<'_>, why: &str) {
    lowering.diagnostics.push(
        Diagnostic::error(codes::policy::CURSOR, why).at(at.span(), "cannot contain a cursor"),
    );
}
