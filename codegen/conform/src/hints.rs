//! Parts of a document that help to build requests, and that the model does not keep.

use std::collections::{HashMap, HashSet};

use counterpart_build::UnreadOperation;
use counterpart_core::media_type::lowercase_essence;
use counterpart_diagnostic::Span;
use counterpart_document::load::Node;
use counterpart_document::resolve::{Position, Resolver};
use counterpart_model::{Contract, Member, Node as ModelNode, Operation, Origin, TypeId};
use counterpart_openapi::node_at;
use counterpart_values::json::constant;
use counterpart_values::numerals::is_number_format;
use counterpart_values::resources::percent_decoded;
use serde_json::Value;

use crate::operation_index::{OperationIndex, indexed};

/// The examples, links and `readOnly` properties of a document, from
/// [`Document::open`](crate::http::Document::open).
#[derive(Debug, Clone, Default)]
pub struct Hints {
    /// By the position of a parameter, a request body or a property.
    examples: HashMap<Span, Vec<Value>>,
    read_only: HashSet<Span>,
    /// The names of the strings that have the format of a number. Each comes with the position
    /// of an operation whose request has it.
    numerals: HashSet<(Span, String)>,
    pub(crate) links: Vec<Link>,
    /// By the index of an operation. The model only has the first tag.
    pub(crate) tags: Vec<Vec<String>>,
    pub(crate) unread: Vec<UnreadOperation>,
    /// About the actions of overlays that have no effect.
    pub(crate) warnings: Vec<String>,
    pub(crate) is_from_protos: bool,
    /// `None` for protos.
    pub(crate) texts: Option<crate::overlay::Texts>,
}

/// An entry of `links`.
#[derive(Debug, Clone)]
pub(crate) struct Link {
    pub(crate) source: OperationIndex,
    pub(crate) target: OperationIndex,
    /// Names of parameters and of properties of the request body, each with a runtime expression or
    /// a constant.
    pub(crate) values: Vec<(String, Value)>,
}

impl Hints {
    pub(crate) fn collect(resolver: &Resolver<'_>, contract: &Contract) -> Self {
        let reader = Reader { resolver, contract };
        let mut hints = Self::default();
        for (source, operation) in indexed(contract) {
            let parameters = operation.parameters.iter().map(|parameter| &parameter.origin);
            for origin in parameters.chain(operation.body.as_ref().map(|body| &body.origin)) {
                let Some(node) =
                    node_at(resolver.workspace(), origin).and_then(|node| reader.follow(node))
                else {
                    continue;
                };
                let holders = [node].into_iter().chain(node.values_of("content"));
                let examples = holders.flat_map(|holder| reader.examples(holder));
                hints.examples.insert(origin.span, examples.collect());

                if let Some(name) = node.get_str("name")
                    && node.get("schema").is_some_and(|schema| reader.is_numeral(schema))
                {
                    hints.numerals.insert((operation.origin.span, name.to_owned()));
                }
            }
            for (name, schema) in reader.parts(operation) {
                if reader.is_numeral(schema) {
                    hints.numerals.insert((operation.origin.span, name.to_owned()));
                }
            }
            hints.links.extend(reader.links(source, operation));
            let tags =
                node_at(resolver.workspace(), &operation.origin).and_then(|node| node.get("tags"));
            hints.tags.push(
                tags.into_iter()
                    .flat_map(Node::items)
                    .filter_map(Node::as_str)
                    .map(str::to_owned)
                    .collect(),
            );
        }

        let mut numerals: HashMap<TypeId, Vec<&str>> = HashMap::new();
        for (id, definition) in
            contract.types.iter().filter(|(_, definition)| definition.direction.request)
        {
            for Member { name, origin, .. } in definition.members() {
                let node = node_at(resolver.workspace(), origin);
                if node.is_some_and(|node| reader.is_numeral(node)) {
                    numerals.entry(id).or_default().push(&name.wire);
                }
                if node.is_some_and(|node| reader.is_read_only(node)) {
                    hints.read_only.insert(origin.span);
                }
                let schemas = node.map_or_default(|node| reader.schemas(node));
                hints
                    .examples
                    .insert(origin.span, schemas.into_iter().flat_map(schema_examples).collect());
            }
        }
        hints.add_numeral_properties(contract, &numerals);
        hints
    }

    /// Gives the names of the properties that hold numbers to each operation that uses their type.
    fn add_numeral_properties(&mut self, contract: &Contract, names: &HashMap<TypeId, Vec<&str>>) {
        if names.is_empty() {
            return;
        }
        for operation in &contract.operations {
            contract.visit_operation(operation, &mut |node| {
                let ModelNode::Definition(id, _) = node else { return };
                for name in names.get(&id).into_iter().flatten() {
                    self.numerals.insert((operation.origin.span, (*name).to_owned()));
                }
            });
        }
    }

    /// The examples of a parameter, a request body or a property. They need not be valid.
    pub(crate) fn examples(&self, origin: &Origin) -> &[Value] {
        self.examples.get(&origin.span).map_or_default(Vec::as_slice)
    }

    pub(crate) fn all_examples(&self) -> impl Iterator<Item = &Value> {
        self.examples.values().flatten()
    }

    /// Whether a parameter or a property of the operation is a string with the format of a number.
    pub(crate) fn is_numeral(&self, operation: &Operation, name: &str) -> bool {
        self.numerals.contains(&(operation.origin.span, name.to_owned()))
    }

    pub(crate) fn is_read_only(&self, property: &Origin) -> bool {
        self.read_only.contains(&property.span)
    }
}

struct Reader<'r, 'w> {
    resolver: &'r Resolver<'w>,
    contract: &'r Contract,
}

impl<'w> Reader<'_, 'w> {
    /// Broken references were reported when the contract was read.
    fn follow(&self, node: Node<'w>) -> Option<Node<'w>> {
        Some(self.resolver.follow_silently(node, Position::Object)?.node)
    }

    /// A schema, and the one to which it refers.
    fn schemas(&self, node: Node<'w>) -> Vec<Node<'w>> {
        let target = self.resolver.follow_silently(node, Position::Schema);
        [node]
            .into_iter()
            .chain(target.map(|target| target.node).filter(|target| *target != node))
            .collect()
    }

    /// A schema, and all that apply with it through `$ref` and `allOf`.
    fn conjuncts(&self, schema: Node<'w>) -> Vec<Node<'w>> {
        self.nested(schema, &["allOf"])
    }

    /// A schema, and all to which `$ref` and these keywords lead.
    fn nested(&self, schema: Node<'w>, keywords: &[&str]) -> Vec<Node<'w>> {
        let mut all = Vec::new();
        let mut waiting = vec![schema];
        while let Some(next) = waiting.pop() {
            for schema in self.schemas(next) {
                if !all.contains(&schema) {
                    all.push(schema);
                    let values = keywords.iter().filter_map(|keyword| schema.get(keyword));
                    waiting.extend(values.flat_map(|value| value.items().chain([value])));
                }
            }
        }
        all
    }

    fn is_read_only(&self, schema: Node<'w>) -> bool {
        let mut conjuncts = self.conjuncts(schema).into_iter();
        conjuncts.any(|one| one.is_true("readOnly"))
    }

    fn is_numeral(&self, schema: Node<'w>) -> bool {
        let all = self.nested(schema, &["allOf", "anyOf", "oneOf", "items"]);
        let texts = |keyword| {
            let values = all.iter().filter_map(move |one| one.get(keyword));
            values.flat_map(|value| value.items().chain([value])).filter_map(Node::as_str)
        };
        texts("format").any(is_number_format) && texts("type").any(|ty| ty == "string")
    }

    /// The parts of the multipart bodies of an operation, with their schemas.
    fn parts(&self, operation: &Operation) -> Vec<(&'w str, Node<'w>)> {
        let Some(body) = &operation.body else { return Vec::new() };
        let content = node_at(self.resolver.workspace(), &body.origin)
            .and_then(|node| self.follow(node)?.get("content"));

        let mut parts = Vec::new();
        for media in content.into_iter().flat_map(Node::members) {
            let media_type = lowercase_essence(media.name);
            let schema = media.value.get("schema").filter(|_| media_type.starts_with("multipart/"));
            let conjuncts = schema.into_iter().flat_map(|schema| self.conjuncts(schema));
            let properties = conjuncts.flat_map(|one| one.members_of("properties"));
            parts.extend(properties.map(|one| (one.name, one.value)));
        }
        parts
    }

    /// The examples of a parameter or a media type, and then those of its schema.
    fn examples(&self, holder: Node<'w>) -> Vec<Value> {
        let named =
            holder.values_of("examples").filter_map(|example| self.follow(example)?.get("value"));
        let schemas = holder.get("schema").map_or_default(|schema| self.schemas(schema));
        let direct = holder.get("example").into_iter().chain(named).map(json);
        direct.chain(schemas.into_iter().flat_map(schema_examples)).collect()
    }

    fn links(&self, source: OperationIndex, operation: &Operation) -> Vec<Link> {
        let responses = operation.responses.iter().filter_map(|response| {
            self.follow(node_at(self.resolver.workspace(), &response.origin)?)
        });
        let links = responses.flat_map(|response| response.values_of("links"));
        links.filter_map(|link| self.link(source, self.follow(link)?)).collect()
    }

    fn link(&self, source: OperationIndex, link: Node<'w>) -> Option<Link> {
        let pointer = link.get_str("operationRef").and_then(|reference| reference.split_once('#'));
        let pointer = pointer.map(|(_, pointer)| percent_decoded(pointer));
        let (target, _) = indexed(self.contract).find(|(_, operation)| {
            link.get_str("operationId") == Some(&operation.names.wire)
                || pointer.as_ref() == Some(&operation.origin.pointer)
        })?;
        let members = link.members_of("parameters").chain(link.members_of("requestBody"));
        let values = members.map(|member| {
            let places = ["path.", "query.", "header.", "cookie."];
            let name = places
                .iter()
                .find_map(|place| member.name.strip_prefix(place))
                .unwrap_or(member.name);
            (name.to_owned(), json(member.value))
        });
        Some(Link { source, target, values: values.collect() })
    }
}

fn schema_examples(schema: Node<'_>) -> Vec<Value> {
    schema.get("example").into_iter().chain(schema.items_of("examples")).map(json).collect()
}

fn json(node: Node<'_>) -> Value {
    constant(&counterpart_openapi::literal(node)).unwrap_or_default()
}
