//! Operations that were skipped, and the skipped parts of the others.

use std::collections::HashSet;

use counterpart_diagnostic::Span;
use counterpart_document::load::Node;
use counterpart_document::resolve::Position;
use counterpart_model::{
    Content, Details, ErrorKind, Fingerprint, HeaderField, Media, Operation, Origin, PathPart,
    SkippedOperation, Type, UnreadPart,
};

use super::{Reader, servers, targets, text};
use crate::{declared_operations, literal};

const RESTRICTIONS: &[&str] = &[
    "properties",
    "items",
    "allOf",
    "anyOf",
    "oneOf",
    "enum",
    "const",
    "pattern",
    "minLength",
    "maxLength",
];

/// A media type of the contract.
struct KnownMedia<'c> {
    name: &'c str,
    /// True for bytes and plain text, which replace a schema that cannot be used.
    is_opaque: bool,
}

impl<'w> Reader<'_, 'w> {
    pub(super) fn skipped_operations(&mut self) {
        let root = self.resolver.workspace().root();
        let generated: HashSet<Span> =
            self.contract.all_operations().map(|operation| operation.origin.span).collect();
        let webhooks = if root.get("webhooks").is_some() { "webhooks" } else { "x-webhooks" };
        for (section, is_webhook) in [("paths", false), ("x-ms-paths", false), (webhooks, true)] {
            for item in root.values_of(section) {
                let key = item.key().unwrap_or_default();
                let path = if is_webhook { format!("/{key}") } else { key.to_owned() };
                let items = targets(self.resolver, item, Position::PathItem);
                let operations = items.iter().copied().flat_map(declared_operations);
                for (method, node) in operations.filter(|_| !path.starts_with("x-")) {
                    // The origin of an operation that's a `$ref` is its target.
                    let mut places = targets(self.resolver, node, Position::Object).into_iter();
                    if places.any(|target| generated.contains(&target.place())) {
                        continue;
                    }
                    let name = text(node, "operationId")
                        .map_or_else(|| format!("{method} {key}"), str::to_owned);
                    let content = self.operation_fingerprint(node, &items);
                    let mut details = Details::default();
                    details.sunset = sunset(node);
                    self.keep(&Origin { span: node.place(), pointer: node.pointer() }, details);
                    self.found.skipped.push(SkippedOperation {
                        name,
                        method,
                        path: path.clone(),
                        is_webhook,
                        content,
                    });
                }
            }
        }
    }

    /// Includes the parameters, servers and security that the operation inherits.
    fn operation_fingerprint(
        &mut self,
        operation: Node<'w>,
        path_items: &[Node<'w>],
    ) -> Fingerprint {
        let shared =
            path_items.iter().flat_map(|item| [item.get("parameters"), item.get("servers")]);
        let security =
            operation.get("security").or_else(|| self.resolver.workspace().root().get("security"));
        let nodes: Vec<Node<'w>> = shared.chain([security, Some(operation)]).flatten().collect();
        Fingerprint { hash: self.fingerprints.of(&nodes), span: operation.place() }
    }

    pub(super) fn operation(&mut self, operation: &Operation) {
        for parameter in &operation.parameters {
            let details = self.node(&parameter.origin).map(|node| self.keywords(node));
            self.keep(&parameter.origin, details.unwrap_or_default());
        }
        if let Some(body) = &operation.body {
            self.message(&body.origin, &known(&body.media), &[]);
        }
        for response in &operation.responses {
            self.message(&response.origin, &known(&response.media), &response.headers);
        }
        for case in &operation.errors {
            let (media, headers) = match &case.kind {
                ErrorKind::Coded(id) => {
                    let Some(problem) = self.contract.problems.get(id.0 as usize) else { continue };
                    (
                        vec![KnownMedia { name: &problem.media_type, is_opaque: false }],
                        &problem.headers,
                    )
                }
                ErrorKind::Codeless { media, headers, .. } => (known(media), headers),
                ErrorKind::Bare { headers } => (Vec::new(), headers),
            };
            // `default` can be both.
            if operation.responses.iter().all(|response| response.status != case.status) {
                self.message(&case.origin, &media, headers);
            }
        }
        if let Some(node) = self.node(&operation.origin) {
            let details = self.operation_details(operation, node);
            self.keep(&operation.origin, details);
        }
    }

    fn operation_details(&mut self, operation: &Operation, node: Node<'w>) -> Details {
        let mut details = Details::default();
        let holder = [Some(node), node.parent()]
            .into_iter()
            .flatten()
            .find(|holder| holder.get("servers").is_some());
        details.servers = holder.map_or_default(servers);
        details.sunset = sunset(node);
        if let Some(body) = node.get("requestBody").filter(|_| operation.body.is_none()) {
            details.unread.push((UnreadPart::Body, self.fingerprint(body)));
        }
        for callback in node.values_of("callbacks") {
            let name = callback.key().unwrap_or_default();
            let urls = targets(self.resolver, callback, Position::Object)
                .into_iter()
                .flat_map(Node::members);
            let urls = urls.filter(|url| !url.name.starts_with("x-"));
            details.callbacks.extend(urls.map(|url| (name.to_owned(), url.name.to_owned())));
            if !self.has_webhook(name) {
                details
                    .unread
                    .push((UnreadPart::Callback(name.to_owned()), self.fingerprint(callback)));
            }
        }
        details
    }

    fn has_webhook(&self, name: &str) -> bool {
        let segments =
            self.contract.webhooks.operations.iter().flat_map(|webhook| &webhook.path.segments);
        segments
            .flat_map(|segment| &segment.parts)
            .any(|part| matches!(part, PathPart::Literal(own) if own == name))
    }

    /// Reads the details of a request body or response.
    fn message(&mut self, origin: &Origin, known: &[KnownMedia<'_>], headers: &[HeaderField]) {
        let Some(node) = self.node(origin) else { return };
        let mut details = self.keywords(node);
        // A response has no media type in the contract if HTTP allows no body for it.
        for media in node.values_of("content").filter(|_| !known.is_empty()) {
            let name = media.key().unwrap_or_default();
            let is_copy_of = |other: &KnownMedia<'_>| {
                let other = media
                    .parent()
                    .and_then(|content| content.get(other.name))
                    .filter(|_| !other.is_opaque);
                other.is_some_and(|other| literal(other) == literal(media))
            };
            let fingerprint = match known.iter().find(|known| known.name == name) {
                Some(known) if known.is_opaque && self.has_structure(media) => {
                    self.fingerprint(media)
                }
                Some(_) => continue,
                // Its changes are judged at the other media type.
                None if known.iter().any(is_copy_of) => {
                    Fingerprint { hash: 0, span: media.place() }
                }
                None => self.fingerprint(media),
            };
            details.unread.push((UnreadPart::Media(name.to_owned()), fingerprint));
        }
        for header in node.values_of("headers") {
            let name = header.key().unwrap_or_default();
            if headers.iter().all(|known| known.name.wire != name)
                && !name.eq_ignore_ascii_case("content-type")
            {
                details
                    .unread
                    .push((UnreadPart::Header(name.to_owned()), self.fingerprint(header)));
            }
        }
        self.keep(origin, details);
    }

    /// Returns true if the schema of a media type describes more than any string.
    fn has_structure(&self, media: Node<'w>) -> bool {
        let schemas = media
            .get("schema")
            .into_iter()
            .flat_map(|node| targets(self.resolver, node, Position::Schema));
        schemas.flat_map(Node::members).any(|member| match member.name {
            "type" => member.value.as_str() != Some("string"),
            name => RESTRICTIONS.contains(&name),
        })
    }

    fn fingerprint(&mut self, node: Node<'w>) -> Fingerprint {
        Fingerprint { hash: self.fingerprints.of(&[node]), span: node.place() }
    }
}

fn sunset(operation: Node<'_>) -> Option<String> {
    text(operation, "x-sunset").or_else(|| text(operation.parent()?, "x-sunset")).map(str::to_owned)
}

fn known(media: &[Media]) -> Vec<KnownMedia<'_>> {
    let is_opaque = |content: &Content| match content {
        Content::Text(Type::Text(text)) => text.is_plain(),
        content => *content == Content::Bytes,
    };
    media
        .iter()
        .map(|media| KnownMedia { name: &media.media_type, is_opaque: is_opaque(&media.content) })
        .collect()
}
