//! Parameters of an operation, including those of its path item.

// How the files fit together:
//
// This file merges the path item's parameters with the operation's, and reads each one: `in`,
// `required`, `schema` or `content`, `explode`, `allowReserved` and `allowEmptyValue`. It reports
// `Accept`, `Content-Type` and `Authorization` headers as ignored, and adds undeclared path
// parameters.
//
// - `kind.rs` decides a parameter's *kind*: whether its text is parsed as a string, number,
//   boolean, array or object. `either.rs` does so for `oneOf` and `anyOf`.
// - `style.rs` decides which `style`, such as `deepObject`, is allowed for a location and a kind.
//   It also has the defaults for `style` and `explode`.
// - `segments.rs` lets a path parameter contain slashes, for `{parent=projects/*}` and
//   `x-ms-skip-url-encoding`.
// - `misplaced.rs` reports an unknown `in`, such as `formData` or `body` in OpenAPI 3.
// - `field.rs` names the request's fields, also if two parameters have the same name.

mod either;
mod field;
pub(super) mod kind;
mod misplaced;
mod segments;
pub(super) mod style;

pub(super) use field::BODY;

use super::body::media;
use super::context::{Lowering, Reported, origin, resolved_docs};
use super::operation::Site;
use super::overlay;
use super::path;
use super::schema::Hint;
use super::wire_name;
use counterpart_diagnostic::{Action, Diagnostic, codes};
use counterpart_document::load::Node;
use counterpart_model::{
    Content, Direction, Docs, Kind, Name, Origin, Parameter, ParameterStyle, Place, Presence, Text,
    Type,
};

const PARAMETER: &[&str] = &[
    "name",
    "in",
    "description",
    "required",
    "deprecated",
    "allowEmptyValue",
    "style",
    "explode",
    "allowReserved",
    "schema",
    "content",
    "example",
    "examples",
    "$ref",
    "summary",
];

/// A parameter of the document, before its schema is lowered.
#[derive(Clone)]
struct Written<'a> {
    name: &'a str,
    place: Place,
    node: Node<'a>,
    docs: Docs,
    origin: Origin,
    /// The name of the component that the operation refers to.
    component: Option<Hint>,
}

/// The parameters of an operation. Those of the path item come first.
pub(super) fn lower<'a>(
    lowering: &mut Lowering<'a>,
    site: &Site<'a>,
) -> Result<Vec<Parameter>, Reported> {
    let mut parameters = Vec::new();
    let (merged, mut failed) = merged(lowering, site);
    for written in merged {
        if written.place == Place::Path
            && !site.template.parameters().any(|name| name == written.name)
        {
            unused(lowering, site, &written);
            continue;
        }
        match parameter(lowering, site, &written) {
            Ok(mut parameter) => {
                segments::apply_extension(lowering, written.node, &mut parameter);
                // The values of an enumeration show where it begins or ends.
                if written.place == Place::Path
                    && path::shares_segment(&site.template, written.name)
                    && let Some(words) = kind::words(&lowering.schemas, &parameter.ty)
                {
                    parameter.kind = words;
                }
                parameters.push(parameter);
            }
            Err(Reported) => failed = true,
        }
    }
    undeclared(lowering, site, &mut parameters);
    segments::apply_patterns(site, &mut parameters);
    field::name(&mut parameters);
    if failed { Err(Reported) } else { Ok(parameters) }
}

/// Combines the parameters of the path item with those of the operation, which take precedence. The
/// `bool` is true if one of them has an error.
fn merged<'a>(lowering: &mut Lowering<'a>, site: &Site<'a>) -> (Vec<Written<'a>>, bool) {
    let mut all: Vec<Written<'a>> = Vec::new();
    let mut failed = false;
    for item in &site.path_item {
        all.extend(declared(lowering, *item, &mut failed));
    }
    for own in declared(lowering, site.operation, &mut failed) {
        match all.iter_mut().find(|known| known.place == own.place && known.name == own.name) {
            Some(known) => *known = own,
            None => all.push(own),
        }
    }
    (all, failed)
}

/// The parameters of one object, without duplicates.
fn declared<'a>(lowering: &mut Lowering<'a>, of: Node<'a>, failed: &mut bool) -> Vec<Written<'a>> {
    let mut all: Vec<Written<'a>> = Vec::new();
    for node in lowering.list(of, "parameters") {
        let written = match written(lowering, node) {
            Ok(Some(written)) => written,
            Ok(None) => continue,
            Err(Reported) => {
                *failed = true;
                continue;
            }
        };
        let known =
            all.iter().find(|known| known.place == written.place && known.name == written.name);
        match known {
            Some(known) => lowering.diagnostics.push(
                Diagnostic::warning(
                    codes::operation::PARAMETER_TWICE,
                    format!("duplicate parameter `{}`", written.name),
                )
                .at(written.origin.span, "ignored")
                .at(known.origin.span, "first declared here"),
            ),
            None => all.push(written),
        }
    }
    all
}

/// A parameter, or `None` if OpenAPI ignores it.
fn written<'a>(
    lowering: &mut Lowering<'a>,
    reference: Node<'a>,
) -> Result<Option<Written<'a>>, Reported> {
    let resolved = lowering.follow(reference).ok_or(Reported)?;
    let node = lowering.object(resolved.node).ok_or(Reported)?;
    let name = lowering.required_text(node, "name")?;
    let place = match lowering.required_text(node, "in")? {
        "path" => Place::Path,
        "query" => Place::Query,
        "header" => Place::Header,
        "cookie" => Place::Cookie,
        "querystring" => return Err(newer(lowering, node)),
        other => return Err(misplaced::report(lowering, node, other)),
    };
    lowering.known(node, "a parameter", PARAMETER);
    lowering.known_aside(node);
    let name = match place {
        Place::Header => wire_name::of_header(lowering, name, node.place()),
        Place::Cookie => wire_name::trimmed(lowering, name),
        Place::Query => wire_name::of_field(lowering, name, node.place()),
        Place::Path => name,
    };
    if place == Place::Header && is_reserved(name) {
        report_reserved(lowering, name, node);
        return Ok(None);
    }
    let docs = resolved_docs(&resolved);
    let component = Hint::referenced(lowering.resolver, &resolved, "Parameter");
    Ok(Some(Written { name, place, node, docs, origin: origin(node), component }))
}

fn is_reserved(name: &str) -> bool {
    ["accept", "content-type", "authorization"]
        .iter()
        .any(|reserved| name.eq_ignore_ascii_case(reserved))
}

fn report_reserved<'a>(lowering: &mut Lowering<'a>, name: &str, node: Node<'a>) {
    let message = format!(
        "header parameter `{name}` is ignored: OpenAPI describes it with media types or security \
         schemes instead"
    );
    let mut diagnostic = Diagnostic::unsupported(codes::operation::PARAMETER_RESERVED, message)
        .at(node.place(), "no effect");
    if name.eq_ignore_ascii_case("authorization") {
        diagnostic = diagnostic.help(
            "use a security scheme, or call `.with_credential(Credential::bearer(token))` on the \
             client (`with_header` for operations with `security: []`)",
        );
        // What it means depends on the operation's `security`.
        lowering.skipped.authorization = Some((node, diagnostic));
    } else {
        lowering.diagnostics.push(diagnostic);
    }
}

fn newer<'a>(lowering: &mut Lowering<'a>, node: Node<'a>) -> Reported {
    lowering.report(
        Diagnostic::skipped(
            codes::operation::NEWER_CONSTRUCT,
            "`in: querystring` is an unsupported OpenAPI 3.2 feature",
        )
        .at(node.place(), "operations with this parameter are skipped"),
    )
}

fn parameter<'a>(
    lowering: &mut Lowering<'a>,
    site: &Site<'a>,
    written: &Written<'a>,
) -> Result<Parameter, Reported> {
    let Written { name, place, node, .. } = *written;
    let hint = written.component.clone().unwrap_or_else(|| site.hint().then(name));
    let required = required(lowering, written);
    let (style, kind, ty, schema) = match node.get("content") {
        Some(content) => {
            let styled = ["schema", "style", "explode", "allowReserved"];
            lowering.unused(node, &styled, "`content` defines the parameter's format");
            content_form(lowering, written, content, &hint)?
        }
        None => schema_form(lowering, written, &hint)?,
    };
    let presence = match schema {
        _ if place == Place::Path => Presence::Required,
        Some(schema) => lowering.schemas.presence(schema, required),
        None if required => Presence::Required,
        None => Presence::Optional,
    };
    let is_json = match &style {
        ParameterStyle::Content(media) => matches!(media.content, Content::Json(_)),
        _ => false,
    };
    let json_kind =
        (is_json && place == Place::Query).then(|| kind::json_kind(&lowering.schemas, &ty));
    Ok(Parameter {
        name: Name::new(name, ""),
        docs: written.docs.clone(),
        origin: written.origin.clone(),
        place,
        style,
        kind,
        json_kind,
        ty,
        presence,
        allow_reserved: node.get("content").is_none()
            && lowering.flag(node, "allowReserved", false),
        segments: None,
        allow_empty: lowering.flag(node, "allowEmptyValue", false),
        deprecated: lowering.flag(node, "deprecated", false),
    })
}

/// Path parameters are always required, with a diagnostic if the document does not say so.
fn required<'a>(lowering: &mut Lowering<'a>, written: &Written<'a>) -> bool {
    let required = lowering.flag(written.node, "required", false);
    if written.place == Place::Path && !required {
        lowering.diagnostics.push(
            Diagnostic::warning(
                codes::operation::PARAMETER_OPTIONAL_PATH,
                format!("path parameter `{}` must be required", written.name),
            )
            .at(written.origin.span, "treated as required")
            .help("add `required: true`"),
        );
    }
    required || written.place == Place::Path
}

/// Style, kind and type of a parameter, and the schema that can have a default value.
type Form<'a> = (ParameterStyle, Kind, Type, Option<Node<'a>>);

fn schema_form<'a>(
    lowering: &mut Lowering<'a>,
    written: &Written<'a>,
    hint: &Hint,
) -> Result<Form<'a>, Reported> {
    let node = written.node;
    let schema = node.get("schema");
    let ty = if let Some(schema) = schema {
        lowering.schemas.lower(schema, hint, Direction { request: true, response: false })
    } else {
        let lack =
            if lowering.is_swagger() { "no `type`" } else { "neither `schema` nor `content`" };
        lowering.diagnostics.push(
            Diagnostic::warning(
                codes::operation::MISSING_MEMBER,
                format!("parameter `{}` has {lack}", written.name),
            )
            .at(written.origin.span, "treated as a string"),
        );
        Type::Text(Text::default())
    };
    let named = lowering.text(node, "style");
    let explode = node.get("explode").and_then(Node::as_bool);
    let Some(style) = style::style(written.place, named, explode) else {
        let why = format!("`style: {}` is not allowed in this location", named.unwrap_or_default());
        let help =
            "specify the style that the server expects, or remove `style` to use the default";
        return Err(lowering.report(unserializable(written, &why).help(help)));
    };
    let kind = match kind::kind(&lowering.schemas, &ty) {
        Ok(kind) => kind::with_words(&lowering.schemas, &style, &ty, kind),
        Err(why) => return Err(styleless(lowering, written, why)),
    };
    if let Some(objection) = style::objection(&style, &kind, written.name) {
        return Err(styleless(lowering, written, objection));
    }
    if matches!(style, ParameterStyle::Cookie { .. }) && lowering.options.is_for_progenitor() {
        return Err(lowering.report(
            Diagnostic::skipped(
                codes::operation::PARAMETER_STYLE,
                "progenitor-style clients don't support `style: cookie`",
            )
            .at(written.origin.span, "the operation is skipped")
            .help("generate Counterpart's native client"),
        ));
    }
    Ok((style, kind, ty, schema))
}

fn styleless(lowering: &mut Lowering<'_>, written: &Written<'_>, why: &str) -> Reported {
    let advice = if lowering.is_swagger() {
        AS_STRING.to_owned()
    } else {
        format!(
            "if the server expects JSON, use `content: {{ application/json: … }}`; otherwise, \
             {AS_STRING}"
        )
    };
    let actions = as_string(lowering, written, "schema");
    lowering.report(unserializable(written, why).help_with_actions(&advice, &actions))
}

fn unserializable(written: &Written<'_>, why: &str) -> Diagnostic {
    let message = format!("parameter `{}` cannot be serialized: {why}", written.name);
    Diagnostic::skipped(codes::operation::PARAMETER_STYLE, message)
        .at(written.origin.span, "the operation is skipped")
}

const AS_STRING: &str = "declare it as a string and serialize the value yourself";

/// The actions that give a parameter a string in place of its `schema` or `content`.
fn as_string(lowering: &Lowering<'_>, written: &Written<'_>, keyword: &str) -> Vec<Action> {
    let workspace = lowering.resolver.workspace();
    let Some(path) = overlay::target(workspace, written.node) else { return Vec::new() };
    let removal = path.join(&overlay::member_step(keyword)).remove();
    if !lowering.is_swagger() {
        return vec![removal, path.update("{ schema: { type: string } }")];
    }

    // A `schema` that the conversion has made of `type` has only that word as its text.
    let is_written = written.node.get(keyword).is_some_and(|old| old.written().contains(':'));
    let update = path.update("{ type: string }");
    is_written.then_some(removal).into_iter().chain([update]).collect()
}

fn content_form<'a>(
    lowering: &mut Lowering<'a>,
    written: &Written<'a>,
    content: Node<'a>,
    hint: &Hint,
) -> Result<Form<'a>, Reported> {
    let mut members = content.members();
    let (Some(only), None) = (members.next(), members.next()) else {
        return Err(contentless(lowering, written, "expected exactly one media type"));
    };
    let Some((media, ty)) = media::of_parameter(lowering, only.name, only.value, hint) else {
        return Err(contentless(lowering, written, "only JSON and text are supported"));
    };
    let schema = only.value.get("schema");
    Ok((ParameterStyle::Content(Box::new(media)), Kind::Text, ty, schema))
}

fn contentless(lowering: &mut Lowering<'_>, written: &Written<'_>, why: &str) -> Reported {
    let actions = as_string(lowering, written, "content");
    lowering.report(
        Diagnostic::skipped(
            codes::operation::PARAMETER_CONTENT,
            format!("unsupported `content` for parameter `{}`: {why}", written.name),
        )
        .at(written.origin.span, "the operation is skipped")
        .help_with_actions(AS_STRING, &actions),
    )
}

fn unused<'a>(lowering: &mut Lowering<'a>, site: &Site<'a>, written: &Written<'a>) {
    let placeholder = format!("{{{}}}", written.name);
    if path::colons_to_braces(site.path).is_some_and(|braced| braced.contains(&placeholder)) {
        // The colon in the path is the cause, and has its own warning.
        return;
    }

    let message = match site.webhook {
        Some(_) => format!(
            "path parameter `{}` has no effect: the sender takes a complete URL",
            written.name
        ),
        None => {
            format!("path parameter `{}` does not appear in `{}`", written.name, site.template.text)
        }
    };
    lowering.diagnostics.push(
        Diagnostic::warning(codes::operation::PATH_UNUSED, message)
            .at(written.origin.span, "ignored")
            .at(site.path_span, "this path"),
    );
}

/// Adds parameters that are in the path, but that the document does not declare.
fn undeclared<'a>(lowering: &mut Lowering<'a>, site: &Site<'a>, parameters: &mut Vec<Parameter>) {
    for name in site.template.parameters() {
        let declared = |known: &Parameter| known.place == Place::Path && known.name.wire == name;
        if parameters.iter().any(declared) {
            continue;
        }
        // A query template has a diagnostic of its own.
        if !name.starts_with(['?', '&']) || path::without_query_template(site.path).is_none() {
            report_undeclared(lowering, site, name);
        }
        parameters.push(Parameter {
            name: Name::new(name, ""),
            docs: Docs::default(),
            origin: origin(site.operation),
            place: Place::Path,
            style: ParameterStyle::Simple { explode: false },
            kind: Kind::Text,
            json_kind: None,
            ty: Type::Text(Text::default()),
            presence: Presence::Required,
            allow_reserved: false,
            segments: None,
            allow_empty: false,
            deprecated: false,
        });
    }
}

fn report_undeclared(lowering: &mut Lowering<'_>, site: &Site<'_>, name: &str) {
    let string = if lowering.is_swagger() { "type: string" } else { "schema: { type: string }" };
    let help = if segments::is_unread_pattern(lowering, name) {
        "if this is a pattern, generate Counterpart's native client".to_owned()
    } else {
        let name = overlay::yaml_string(name);
        format!("add `{{ name: {name}, in: path, required: true, {string} }}`")
    };
    lowering.diagnostics.push(
        Diagnostic::warning(
            codes::operation::PATH_UNDECLARED,
            format!("undeclared path parameter `{name}`"),
        )
        .at(site.path_span, "treated as a required string")
        .help(help),
    );
}
