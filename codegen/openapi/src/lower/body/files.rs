//! Reads the length of a file, and reports content that can be a file although its type is not one
//! for bytes. Another type would break programs, so the help has the change that leads to it.

use super::super::conjuncts::Property;
use super::super::context::Lowering;
use super::super::{overlay, status};
use super::media::{Medium, is_text};
use counterpart_diagnostic::{Action, Diagnostic, LossKind, Target, codes};
use counterpart_document::load::{Node, Version};
use counterpart_model::{Content, FileLength};
use std::collections::HashSet;

pub(super) const LENGTHS: &[&str] = &["minLength", "maxLength"];

/// Returns the lengths that any alternative of a request's file allows. Other content has none.
pub(super) fn length<'a>(
    lowering: &mut Lowering<'a>,
    medium: &Medium<'_, 'a>,
    content: &Content,
    schema: Option<Node<'a>>,
) -> FileLength {
    let is_upload = medium.direction.request && *content == Content::Bytes;
    let Some(schema) = schema.filter(|_| is_upload) else { return FileLength::default() };

    let alternatives = lowering.alternatives(schema);
    let of_alternative = |alternative| {
        let conjuncts = [schema, alternative].map(|one| lowering.conjuncts(one)).concat();
        let limits = |keyword| conjuncts.iter().filter_map(move |one| one.get(keyword)?.as_u64());
        let min = limits("minLength").max().filter(|min| *min > 0);
        FileLength { min, max: limits("maxLength").min() }
    };
    let loosest = |one: FileLength, other: FileLength| FileLength {
        min: one.min.min(other.min),
        max: one.max.zip(other.max).map(|(one, other)| one.max(other)),
    };
    alternatives.into_iter().map(of_alternative).reduce(loosest).unwrap_or_default()
}

/// Reports a part or a body that is no file, but has one among its alternatives.
pub(super) fn report_alternative<'a>(lowering: &mut Lowering<'a>, subject: &str, schema: Node<'a>) {
    let mut visited = HashSet::new();
    let mut waiting = vec![schema];
    while let Some(next) = waiting.pop() {
        if lowering.is_binary(next) {
            let message =
                format!("{subject} may be a file, but its generated type cannot hold binary data");
            let actions = if has_only_strings(lowering, schema) {
                as_file(lowering, schema)
            } else {
                Vec::new()
            };
            let warning = Diagnostic::warning(codes::operation::UNHELD_FILE, message)
                .at(next.place(), "read as a string")
                .help_with_actions("to send and receive bytes, describe it as a file", &actions);
            lowering.report_loss(LossKind::File, schema, warning);
            return;
        }
        for conjunct in lowering.conjuncts(next) {
            if visited.insert(conjunct.identity()) {
                let unions = ["oneOf", "anyOf"].into_iter().filter_map(|name| conjunct.get(name));
                waiting.extend(unions.flat_map(Node::items).chain(conjunct.get("items")));
            }
        }
    }
}

/// Reports a body with a range of media types that is read as JSON, but may be a file.
pub(super) fn report_range<'a>(lowering: &mut Lowering<'a>, medium: &Medium<'_, 'a>) {
    let Some(schema) = medium.node.get("schema") else { return };
    // An error's string is a message, not a file.
    let key = medium.node.parent().and_then(Node::parent).and_then(Node::key);
    let is_error = key.and_then(status::parse).and_then(status::is_error) == Some(true);
    let subject = format!("the body of `{}`", medium.name);
    let mut restrictions = ["enum", "const", "format", "pattern"].into_iter();
    if is_error
        || !is_text(lowering, Some(schema))
        || restrictions.any(|keyword| lowering.keyword(schema, keyword).is_some())
    {
        report_alternative(lowering, &subject, schema);
        return;
    }

    let advice = "specify the media type, or describe the body as a file to get its bytes";
    let message = format!("{subject} is read and written as a JSON string");
    let warning = Diagnostic::warning(codes::operation::UNHELD_FILE, message)
        .at(schema.place(), "this schema doesn't accept a file")
        .help_with_actions(advice, &as_file(lowering, schema));
    lowering.report_loss(LossKind::PossibleFile, schema, warning);
}

/// Reports a part that is text although its `contentEncoding` allows any bytes. For a list,
/// `schema` is that of its items.
pub(super) fn report_encoding<'a>(
    lowering: &mut Lowering<'a>,
    part: &Property<'a>,
    schema: Node<'a>,
) {
    let alternatives = lowering.alternatives(schema);
    let mut encodings =
        alternatives.iter().filter_map(|one| lowering.keyword(*one, "contentEncoding"));
    let Some(encoding) = encodings.find(|encoding| is_word_binary(*encoding)) else { return };

    let actions = if !has_only_strings(lowering, schema) {
        Vec::new()
    } else if encoding.parent() == Some(part.schema) && encoding.source() == lowering.root.source()
    {
        // A document with this habit has it in every upload.
        let written = overlay::quoted(encoding.as_str().unwrap_or_default());
        let all = Target::new(&format!("..properties[?@.contentEncoding == {written}]"));
        vec![all.update("{ format: binary }")]
    } else {
        as_file(lowering, schema)
    };
    let message =
        format!("part `{}` has `contentEncoding: binary`, but is treated as text", part.name);
    let warning = Diagnostic::warning(codes::operation::BINARY_ENCODING, message)
        .at(encoding.place(), "only UTF-8 files can be sent or received")
        .help_with_actions("add `format: binary`", &actions);
    lowering.report_loss(LossKind::File, part.schema, warning);
}

/// Returns true if a schema itself has `binary` as its `format` or `contentEncoding`.
pub(super) fn has_binary_keyword(schema: Node<'_>) -> bool {
    ["format", "contentEncoding"]
        .into_iter()
        .filter_map(|name| schema.get(name))
        .any(is_word_binary)
}

fn is_word_binary(value: Node<'_>) -> bool {
    value.as_str().is_some_and(|text| text.eq_ignore_ascii_case("binary"))
}

/// Returns true if a file can hold each alternative of a schema. An object or a list would be lost.
fn has_only_strings<'a>(lowering: &mut Lowering<'a>, schema: Node<'a>) -> bool {
    lowering.alternatives(schema).into_iter().all(|one| match lowering.type_besides_null(one) {
        Some(ty) => ty == "string",
        None => lowering.is_binary(one) || lowering.keyword(one, "contentEncoding").is_some(),
    })
}

/// The actions that make a schema that of a file.
fn as_file(lowering: &Lowering<'_>, schema: Node<'_>) -> Vec<Action> {
    let workspace = lowering.resolver.workspace();
    // OpenAPI 3.0 ignores keywords next to `$ref`, and other schemas may share the target.
    let reference = schema.get("$ref").filter(|_| lowering.resolver.version() == Version::V3_0);
    // An update can't replace a list of types.
    match reference.or(schema.get("type").filter(|types| types.is_array())) {
        Some(obstacle) => overlay::replace(workspace, obstacle, overlay::FILE),
        None => overlay::update(workspace, schema, overlay::FILE),
    }
}
