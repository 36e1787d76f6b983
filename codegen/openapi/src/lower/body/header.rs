//! Header fields of responses and of parts in `multipart` bodies.

use super::super::context::{Lowering, Reported, resolved_docs};
use super::super::names::{Claim, Scope, snake};
use super::super::parameter::{kind::kind, style};
use super::super::schema::Hint;
use super::super::wire_name;
use counterpart_diagnostic::{Diagnostic, LossKind, codes};
use counterpart_document::load::Node;
use counterpart_model::{Direction, HeaderField, Name, ParameterStyle, Presence, Text, Type};

const HEADER: &[&str] = &[
    "description",
    "required",
    "deprecated",
    "style",
    "explode",
    "schema",
    "content",
    "example",
    "examples",
    "$ref",
    "summary",
];

/// The header fields under `headers`.
pub(in super::super) fn lower<'a>(
    lowering: &mut Lowering<'a>,
    of: Node<'a>,
    hint: &Hint,
    direction: Direction,
) -> Result<Vec<HeaderField>, Reported> {
    let declared = lowering.map(of, "headers");
    fields(lowering, &declared, hint, direction)
}

/// The header fields with these names.
pub(in super::super) fn fields<'a>(
    lowering: &mut Lowering<'a>,
    declared: &[(&'a str, Node<'a>)],
    hint: &Hint,
    direction: Direction,
) -> Result<Vec<HeaderField>, Reported> {
    let mut fields = Vec::new();
    for (name, node) in declared {
        let name = wire_name::of_header(lowering, name, node.place());
        fields.extend(field(lowering, name, *node, &hint.then(name), direction)?);
    }
    let mut scope = Scope::new();
    // Fields that a variant has in addition to its header fields.
    scope.take("status");
    scope.take("body");
    let claim = |field: &HeaderField| {
        Claim::field(&field.name.wire).or(snake(&format!("{} header", field.name.wire)))
    };
    let names = scope.assign(&fields.iter().map(claim).collect::<Vec<_>>());
    fields.iter_mut().zip(names).for_each(|(field, rust)| field.name.rust = rust);
    Ok(fields)
}

/// Header fields of a problem. Generated code fills in constant ones, so they need no type.
pub(in super::super) fn pinned(
    lowering: &Lowering<'_>,
    mut fields: Vec<HeaderField>,
) -> Vec<HeaderField> {
    for field in &mut fields {
        if let Some(value) = lowering.schemas.constant(&field.ty) {
            field.ty = Type::Literal(value.clone());
        }
    }
    fields
}

/// A header field; `None` if it is ignored, which has a diagnostic.
fn field<'a>(
    lowering: &mut Lowering<'a>,
    name: &str,
    reference: Node<'a>,
    hint: &Hint,
    direction: Direction,
) -> Result<Option<HeaderField>, Reported> {
    let resolved = lowering.follow(reference).ok_or(Reported)?;
    let hint =
        &Hint::referenced(lowering.resolver, &resolved, "Header").unwrap_or_else(|| hint.clone());
    let node = lowering.object(resolved.node).ok_or(Reported)?;
    lowering.known(node, "a header", HEADER);
    lowering.known_aside(node);
    if name.eq_ignore_ascii_case("content-type") {
        return Ok(dropped(lowering, reference, name, "it's determined by the media type"));
    }
    if node.get("style").is_some_and(|style| style.as_str() != Some("simple")) {
        lowering.unused(node, &["style"], "headers always use the `simple` style");
    }
    if node.get("schema").is_some() {
        lowering.unused(node, &["content"], "`schema` is used instead");
    }
    let required = lowering.flag(node, "required", false);
    let schema = node.get("schema");
    let ty = match schema {
        Some(schema) => lowering.schemas.lower(schema, hint, direction),
        None if node.get("content").is_some() => {
            return Ok(dropped(
                lowering,
                reference,
                name,
                "headers with `content` are not supported",
            ));
        }
        None => Type::Text(Text::default()),
    };
    let explode = lowering.flag(node, "explode", false);
    let kind = match kind(&lowering.schemas, &ty) {
        Ok(kind) => kind,
        Err(why) => return Ok(dropped(lowering, reference, name, why)),
    };
    if let Some(objection) = style::objection(&ParameterStyle::Simple { explode }, &kind, name) {
        return Ok(dropped(lowering, reference, name, objection));
    }
    let presence = match schema {
        Some(schema) => lowering.schemas.presence(schema, required),
        None if required => Presence::Required,
        None => Presence::Optional,
    };
    Ok(Some(HeaderField {
        name: Name::new(name, ""),
        docs: resolved_docs(&resolved),
        ty,
        kind,
        explode,
        presence,
    }))
}

fn dropped(
    lowering: &mut Lowering<'_>,
    node: Node<'_>,
    name: &str,
    why: &str,
) -> Option<HeaderField> {
    let message = format!("header `{name}` is ignored: {why}");
    let diagnostic = Diagnostic::unsupported(codes::operation::HEADER_RESERVED, message)
        .at(node.place(), "no effect");
    if name.eq_ignore_ascii_case("content-type") {
        lowering.diagnostics.push(diagnostic);
    } else {
        let name = format!("{}.{name}", lowering.resolver.workspace().name_of(node));
        let diagnostic = diagnostic.help("declare it as a string to get its raw value");
        lowering.diagnostics.push_loss(LossKind::Field, name, diagnostic);
    }
    None
}
