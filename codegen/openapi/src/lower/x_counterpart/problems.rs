//! Reads `problems`: the problem codes of a contract.

use super::super::context::Lowering;
use super::faults::error_status;
use counterpart_document::load::Node;
use counterpart_model::{Effect, Retry, RetryWhen};

#[derive(Debug)]
pub(crate) struct Registry<'a> {
    pub(crate) node: Node<'a>,
    pub(crate) media_type: &'a str,
    /// The schema of problems without a schema of their own.
    pub(crate) schema: Option<Node<'a>>,
    /// The beginning of `type` URIs.
    pub(crate) type_base: Option<&'a str>,
    /// Codes that every operation can return.
    pub(crate) everywhere: Vec<(&'a str, Node<'a>)>,
    pub(crate) codes: Vec<CodeEntry<'a>>,
    /// Codes with invalid entries, which are already reported.
    pub(crate) unread: Vec<&'a str>,
}

impl<'a> Registry<'a> {
    /// All codes, including those with invalid entries.
    pub(crate) fn listed(&self) -> impl Iterator<Item = &'a str> {
        self.codes.iter().map(|entry| entry.code).chain(self.unread.iter().copied())
    }
}

#[derive(Debug, Clone)]
pub(crate) struct CodeEntry<'a> {
    pub(crate) code: &'a str,
    pub(crate) node: Node<'a>,
    pub(crate) status: u16,
    pub(crate) title: Option<&'a str>,
    /// A sentence that explains the problem.
    pub(crate) means: Option<&'a str>,
    pub(crate) schema: Option<Node<'a>>,
    /// Properties in addition to those of the schema.
    pub(crate) members: Vec<ExtensionMember<'a>>,
    /// Names and definitions of response headers.
    pub(crate) headers: Vec<(&'a str, Node<'a>)>,
    /// Whether and when callers should retry.
    pub(crate) retry: Option<Retry>,
    /// Whether the failed request had an effect.
    pub(crate) effect: Option<Effect>,
}

/// A property that a problem code adds to the common schema.
#[derive(Debug, Clone, Copy)]
pub(crate) struct ExtensionMember<'a> {
    pub(crate) name: &'a str,
    pub(crate) schema: Node<'a>,
    pub(crate) required: bool,
    pub(crate) means: Option<&'a str>,
    pub(crate) node: Node<'a>,
}

const PROBLEMS: &[&str] =
    &["discriminator", "type-base", "media-type", "schema", "everywhere", "codes"];
const CODE: &[&str] =
    &["status", "title", "means", "schema", "members", "headers", "retry", "effect"];

/// Reads the codes, if there are any, and the name of the property that contains them.
pub(super) fn read<'a>(
    lowering: &mut Lowering<'a>,
    node: Node<'a>,
) -> Option<(Option<Registry<'a>>, Option<&'a str>)> {
    let node = lowering.x_object(node, PROBLEMS)?;
    let mut text = |member| node.get(member).and_then(|value| lowering.x_string(value));
    let discriminator = text("discriminator");
    let media_type = text("media-type").unwrap_or("application/problem+json");
    let type_base = text("type-base");
    let everywhere = node.get("everywhere").map_or_default(|node| lowering.x_texts(node));
    let Some(codes) = node.get("codes").and_then(|codes| lowering.x_map(codes)) else {
        return Some((None, discriminator));
    };
    let mut entries = Vec::new();
    let mut unread = Vec::new();
    for member in codes.members() {
        match code(lowering, member.name, member.value) {
            Some(entry) => entries.push(entry),
            None => unread.push(member.name),
        }
    }
    let schema = node.get("schema");
    let registry =
        Registry { node, media_type, schema, type_base, everywhere, codes: entries, unread };
    Some((Some(registry), discriminator))
}

fn code<'a>(lowering: &mut Lowering<'a>, code: &'a str, node: Node<'a>) -> Option<CodeEntry<'a>> {
    let object = lowering.x_object(node, CODE)?;
    let written = lowering.x_member(object, "status")?;
    let status = error_status(lowering, written)?;
    let mut text = |member| object.get(member).and_then(|value| lowering.x_string(value));
    let title = text("title");
    let means = text("means");
    Some(CodeEntry {
        code,
        node,
        status,
        title,
        means,
        schema: object.get("schema"),
        members: object.get("members").map_or_default(|node| members(lowering, node)),
        headers: object.get("headers").map_or_default(|node| headers(lowering, node)),
        retry: object.get("retry").and_then(|node| retry(lowering, node)),
        effect: lowering.x_choice(object, "effect", &["none", "partial", "unknown"]).map(
            |effect| match effect {
                "none" => Effect::None,
                "partial" => Effect::Partial,
                _ => Effect::Unknown,
            },
        ),
    })
}

fn members<'a>(lowering: &mut Lowering<'a>, node: Node<'a>) -> Vec<ExtensionMember<'a>> {
    let Some(node) = lowering.x_map(node) else { return Vec::new() };
    let mut members = Vec::new();
    for member in node.members() {
        let Some(object) = lowering.x_object(member.value, &["schema", "required", "means"]) else {
            continue;
        };
        let Some(schema) = lowering.x_member(object, "schema") else { continue };
        let required = lowering.x_flag(object, "required");
        let means = object.get("means").and_then(|value| lowering.x_string(value));
        members.push(ExtensionMember {
            name: member.name,
            schema,
            required,
            means,
            node: member.value,
        });
    }
    members
}

fn headers<'a>(lowering: &mut Lowering<'a>, node: Node<'a>) -> Vec<(&'a str, Node<'a>)> {
    let Some(node) = lowering.x_map(node) else { return Vec::new() };
    node.members().map(|member| (member.name, member.value)).collect()
}

fn retry<'a>(lowering: &mut Lowering<'a>, node: Node<'a>) -> Option<Retry> {
    let node = lowering.x_object(node, &["when", "after", "at-most"])?;
    lowering.x_member(node, "when")?;
    let when = match lowering.x_choice(node, "when", &["same-request", "fresh-read"])? {
        "same-request" => RetryWhen::SameRequest,
        _ => RetryWhen::FreshRead,
    };
    let after_ms = node.get("after").and_then(|node| lowering.x_duration(node));
    let at_most = node.get("at-most").and_then(|node| lowering.x_number(node));
    Some(Retry { when, after_ms, at_most: at_most.and_then(|times| u32::try_from(times).ok()) })
}
