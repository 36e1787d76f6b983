//! Files of schemas that several contracts refer to. They need not be OpenAPI documents.

use counterpart_diagnostic::{Diagnostic, Diagnostics, Span, codes};
use counterpart_document::load::Node;
use counterpart_model::{Contract, Docs, Webhooks};

use super::context::{Lowering, docs, origin};
use super::paging::PageReport;
use super::schema::FinishedSchemas;
use super::{Lowered, document, x_counterpart};
use crate::remainder::Omissions;

const LISTS: [&str; 3] = ["/components/schemas", "/$defs", "/definitions"];

/// A file with one of these at its top is a schema itself.
const KEYWORDS: [&str; 7] = ["$ref", "allOf", "anyOf", "enum", "oneOf", "properties", "type"];

/// The schemas that a file lists with their names: in `components`, `$defs` or `definitions`, or
/// else at its top.
pub(super) fn listed_schemas(root: Node<'_>) -> Vec<(&str, Node<'_>)> {
    let mut lists: Vec<Node<'_>> = LISTS.iter().filter_map(|pointer| root.at(pointer)).collect();
    if lists.is_empty() && root.get("components").is_none() && !is_schema(root) {
        lists.push(root);
    }
    let has_version = root.get("openapi").is_some();
    let is_section =
        |name: &str| name.starts_with("x-") || has_version && document::ROOT.contains(&name);
    let members = lists.into_iter().flat_map(Node::members);
    // At the top of a file, there can also be `$schema`, extensions and sections of OpenAPI.
    let schemas = members.filter(|member| {
        member.value.parent() != Some(root) || member.value.is_object() && !is_section(member.name)
    });
    schemas.map(|member| (member.name, member.value)).collect()
}

pub(super) fn is_schema(root: Node<'_>) -> bool {
    KEYWORDS.iter().any(|keyword| root.get(keyword).is_some())
}

/// Lowers the schemas of the root document, and nothing else of it.
pub(super) fn lower(lowering: Lowering<'_>) -> (Lowered<'_>, Diagnostics) {
    let Lowering { resolver, root, schemas, mut diagnostics, options, .. } = lowering;
    let has_inline_parents = schemas.has_inline_parents();
    let FinishedSchemas { types, unenforced, families } = schemas.finish(&mut diagnostics);
    if types.is_empty() {
        diagnostics.push(
            Diagnostic::warning(codes::operation::NO_OPERATIONS, "the file has no schemas")
                .at(Span::at(root.source(), root.span().start as usize), "no types are generated")
                .help("move the schemas to `components.schemas`, or remove `components`"),
        );
    }
    diagnostics.sort();
    let info = root.get("openapi").and(root.get("info"));
    let text = |key: &str| info.and_then(|info| info.get(key)).and_then(Node::scalar_text);
    let contract = Contract {
        name: document::name(&options.name),
        title: text("title").unwrap_or(&options.name).to_owned(),
        docs: Docs { summary: None, description: info.and_then(|info| docs(info).description) },
        origin: origin(info.unwrap_or(root)),
        version: document::version(text("version").unwrap_or("0.0.0")),
        servers: Vec::new(),
        types,
        problems: Vec::new(),
        answers: Vec::new(),
        outside: Vec::new(),
        phases: x_counterpart::default_order(),
        services: Vec::new(),
        operations: Vec::new(),
        webhooks: Webhooks::default(),
        schemes: Vec::new(),
        compact: false,
        unusable_responses: std::collections::BTreeMap::new(),
    };
    let lowered = Lowered {
        contract,
        unknown_selections: Vec::new(),
        unselected: Vec::new(),
        selected_webhooks: 0,
        has_inline_parents,
        pages: PageReport::default(),
        is_for_progenitor: options.is_for_progenitor(),
        exclusion: None,
        omissions: Omissions::new(unenforced, &diagnostics, false),
        resolver,
        registry: None,
        families,
        is_merged: options.merges_files(),
    };
    (lowered, diagnostics)
}
