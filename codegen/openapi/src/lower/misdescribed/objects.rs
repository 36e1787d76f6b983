//! Finds nullable objects without properties in requests, which may stand for any type.

use super::super::{Options, overlay};
use counterpart_diagnostic::{Diagnostic, Diagnostics, LossKind, codes};
use counterpart_document::load::{Node, Workspace};
use counterpart_model::{Definition, Type, Types};

/// Needs the finished types, which tell where each one is used.
pub(in crate::lower) fn check(
    workspace: &Workspace,
    options: &Options,
    types: &Types,
    diagnostics: &mut Diagnostics,
) {
    if !options.is_tolerant_client || !options.is_client_only() {
        return;
    }

    for (_, definition) in types.iter().filter(|(_, one)| is_only_sent(one)) {
        for member in definition.members().iter().filter(|member| !member.read_only) {
            let Type::Nullable(inner) = &member.ty else { continue };
            let node = overlay::node_at(workspace, &member.origin);
            let is_map = matches!(**inner, Type::Map(_));
            let Some(keyword) = node.and_then(bare_type).filter(|_| is_map) else { continue };

            let name = format!("{}.{}", definition.name.rust, member.name.wire);
            let message = format!("`{name}` can only be sent as an object or `null`");
            let action = overlay::target(workspace, keyword).map(|path| path.remove());
            let warning = Diagnostic::warning(codes::lint::NULLABLE_OBJECT, message)
                .at(keyword.place(), "some frameworks write this for any nullable type")
                .help_with_actions("remove the `type` to send any JSON", action.as_slice());
            diagnostics.push_loss(LossKind::Object, name, warning);
        }
    }
}

/// A tolerant client has `Json` for such objects in responses, but `readOnly` and `writeOnly` give
/// requests a type of their own.
fn is_only_sent(definition: &Definition) -> bool {
    let is_split = definition.members().iter().any(|member| member.one_way.is_some());
    definition.direction.request && (!definition.direction.response || is_split)
}

/// Returns the `type` of a schema that says nothing about an object's contents.
fn bare_type(schema: Node<'_>) -> Option<Node<'_>> {
    let describes_contents = schema.members().any(|keyword| {
        keyword.name.to_ascii_lowercase().contains("propert")
            || matches!(keyword.name, "$ref" | "allOf" | "anyOf" | "oneOf")
    });
    schema.get("type").filter(|_| !describes_contents)
}
