//! Reports content that can be a file, although its type is not one for bytes. Another type would
//! break programs, so the help has the change that leads to it.

use super::super::context::Lowering;
use super::super::overlay;
use super::super::schema::origin;
use super::media::{Medium, is_text};
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_document::load::{Node, Version};
use std::collections::HashSet;

/// Reports a part or a body that is no file, but has one among its alternatives.
pub(super) fn report_alternative<'a>(lowering: &mut Lowering<'a>, subject: &str, schema: Node<'a>) {
    let mut visited = HashSet::new();
    let mut waiting = vec![schema];
    while let Some(next) = waiting.pop() {
        if lowering.is_binary(next) {
            let message = format!("{subject} can be a file, but its type cannot hold one");
            let help = help(lowering, schema, "to send and receive bytes, describe it as a file");
            let warning = Diagnostic::warning(codes::operation::UNHELD_FILE, message);
            let warning = warning.at(next.place(), "read as a string").help(help);
            lowering.diagnostics.push(warning);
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
    let subject = format!("the body of `{}`", medium.name);
    let mut restrictions = ["enum", "const", "format", "pattern"].into_iter();
    if !is_text(lowering, Some(schema))
        || restrictions.any(|keyword| lowering.keyword(schema, keyword).is_some())
    {
        report_alternative(lowering, &subject, schema);
        return;
    }

    let advice = "name the media type, or describe the body as a file to get its bytes";
    let help = help(lowering, schema, advice);
    let message = format!("{subject} is read and written as a JSON string");
    let warning = Diagnostic::warning(codes::operation::UNHELD_FILE, message);
    lowering.diagnostics.push(warning.at(schema.place(), "a file is no valid value").help(help));
}

fn help<'a>(lowering: &mut Lowering<'a>, schema: Node<'a>, advice: &str) -> String {
    // OpenAPI 3.0 ignores keywords next to `$ref`.
    let referred = lowering.conjuncts(schema).first().copied();
    let target =
        referred.filter(|_| lowering.resolver.version() == Version::V3_0).unwrap_or(schema);
    let workspace = lowering.resolver.workspace();
    overlay::with_update(advice, workspace, &origin(target), "{ type: string, format: binary }")
}
