//! Properties next to `$ref`.

use super::Resolver;
use crate::load::{Member, Node, Version, overlay_reference_help};
use counterpart_diagnostic::{Diagnostic, Diagnostics, LossKind, codes};

/// The kind of object that contains a reference. It determines which other properties are allowed.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Position {
    /// A schema. OpenAPI 3.1 allows all keywords next to `$ref`, OpenAPI 3.0 none. Lowering
    /// applies `readOnly` and `writeOnly` anyway.
    Schema,
    /// A path item, which allows other properties.
    PathItem,
    /// Any other object, such as a parameter or response.
    Object,
}

impl Position {
    /// Returns `true` if other properties next to `$ref` have an effect.
    #[must_use]
    pub fn keeps_siblings(self, version: Version) -> bool {
        match self {
            Self::Schema => version == Version::V3_1,
            Self::PathItem => true,
            Self::Object => false,
        }
    }
}

/// Reports properties next to `$ref` that are ignored.
pub(super) fn report(
    node: Node<'_>,
    target: Option<Node<'_>>,
    position: Position,
    resolver: &Resolver<'_>,
    diagnostics: &mut Diagnostics,
) {
    if position.keeps_siblings(resolver.version) || node.len() < 2 {
        return;
    }
    let ignored: Vec<Member<'_>> =
        node.members().filter(|member| is_ignored(member.name, position)).collect();
    if ignored.is_empty() {
        return;
    }
    let names: Vec<String> = ignored.iter().map(|member| format!("`{}`", member.name)).collect();
    let verb = if names.len() == 1 { "is" } else { "are" };
    let message = format!("{} {verb} ignored next to `$ref`", names.join(", "));
    let is_overlaid = ignored.iter().any(|member| {
        !matches!(member.name, "title" | "example" | "deprecated")
            && has_overlay_value(member.value)
    });
    let code =
        if is_overlaid { codes::load::OVERLAY_REFERENCE } else { codes::resolve::IGNORED_SIBLINGS };
    let diagnostic =
        ignored.iter().fold(Diagnostic::unsupported(code, message), |diagnostic, member| {
            diagnostic.at(member.name_span, "has no effect here")
        });
    let is_in_target = |member: &Member<'_>| target.and_then(|it| it.get(member.name)).is_some();
    let diagnostic = match position {
        _ if is_overlaid => {
            let reference = node.get_str("$ref").unwrap_or_default();
            diagnostic.note("an overlay has added this").help(overlay_reference_help(reference))
        }
        Position::Object if ignored.iter().all(is_in_target) => {
            diagnostic.help("remove them, since the reference's target defines its own")
        }
        Position::Schema => diagnostic.help("move the `$ref` into `allOf`, or use OpenAPI 3.1"),
        Position::PathItem | Position::Object => {
            diagnostic.help("move them to the reference's target")
        }
    };
    // A target that builds on other schemas may have a property from there.
    let plain = target.filter(|it| it.get("allOf").or(it.get("$ref")).is_none());
    for property in node.members_of("properties") {
        if plain
            .is_some_and(|it| it.get("properties").and_then(|all| all.get(property.name)).is_none())
        {
            let name = resolver.workspace.name_of(property.value);
            diagnostics.mark_loss(LossKind::Field, name, Some(diagnostic.clone()));
        }
    }
    diagnostics.push(diagnostic);
}

fn has_overlay_value(node: Node<'_>) -> bool {
    node.is_from_overlay() || node.children().any(has_overlay_value)
}

/// Descriptions are always used, and extensions can have a meaning for other tools.
fn is_ignored(name: &str, position: Position) -> bool {
    match name {
        "$ref" | "summary" | "description" => false,
        "readOnly" | "writeOnly" => position != Position::Schema,
        "x-counterpart" => true,
        other => !other.starts_with("x-"),
    }
}
