//! Gives the type `Cursor` to properties that contain one, after all schemas are lowered.

use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};
use counterpart_document::load::Node;
use counterpart_model::references::in_type;
use counterpart_model::{CursorType, Shape, Type, TypeId, Types};

/// The property of a response that contains the next cursor.
#[derive(Debug)]
pub(in super::super) struct CursorMember<'a> {
    pub(super) object: TypeId,
    pub(super) wire: String,
    pub(super) ty: CursorType,
    pub(super) is_nullable: bool,
    pub(super) at: Node<'a>,
}

/// Gives the properties their type. `main` changes references to aliases into references to the
/// types behind them.
pub(in super::super) fn apply(
    members: &[&CursorMember<'_>],
    types: &mut Types,
    main: &mut dyn FnMut(&mut TypeId),
    diagnostics: &mut Diagnostics,
) {
    for cursor in members {
        let mut id = cursor.object;
        let mut ty = Type::Cursor(Box::new(cursor.ty.clone()));
        if cursor.is_nullable {
            ty = Type::Nullable(Box::new(ty));
        }
        main(&mut id);
        in_type(&mut ty, main);
        if types.get(id).direction.request {
            unfit(diagnostics, cursor, "a schema with a cursor cannot be used in requests");
        }
        let Shape::Object(object) = &mut types.get_mut(id).shape else { continue };
        let Some(member) = object.members.iter_mut().find(|member| member.name.wire == cursor.wire)
        else {
            continue;
        };
        let without_null =
            if let Type::Nullable(inner) = &member.ty { &**inner } else { &member.ty };
        if matches!(without_null, Type::Cursor(_)) && member.ty != ty {
            unfit(
                diagnostics,
                cursor,
                "two operations use different positions for the same cursor",
            );
        }
        member.ty = ty;
    }
}

fn unfit(diagnostics: &mut Diagnostics, cursor: &CursorMember<'_>, why: &str) {
    diagnostics.push(
        Diagnostic::error(codes::policy::CURSOR, why)
            .at(cursor.at.span(), "cannot contain a cursor")
            .help("use a separate schema for this response"),
    );
}
