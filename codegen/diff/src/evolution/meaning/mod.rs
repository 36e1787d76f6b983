//! Converts a contract to a [`Graph`] of everything that has a meaning.
//!
//! All structs of the model are destructured without `..`, so that a new field does not compile
//! until it is decided whether a change of it is a change of the contract. Four kinds of fields are
//! skipped: texts for people, positions in documents, names in Rust, and everything that follows
//! from other fields. A graph for verdicts also has [`extras`].

mod content;
mod exploded;
mod extras;
mod grpc;
mod grpc_rules;
mod keywords;
mod operation;
mod policy;
mod problem;
mod response;
mod rule;
mod schema;
mod security;

use std::collections::{BTreeSet, HashMap};

use counterpart_model::{
    Contract, Outside, OutsideAnswer, PreparedId, ProblemId, Remainder, TypeId,
};

use super::graph::{Graph, Node, NodeId, Role};
use super::topic::Topic;
pub(super) use content::normalized_media_type;
pub(super) use grpc::add as add_grpc;
pub(super) use security::Schemes;

/// A contract in the graph.
#[derive(Debug)]
pub(super) struct Meaning<'c> {
    /// In the contract's order.
    pub operations: Vec<Operation<'c>>,
    /// Facts that hold outside any operation.
    pub outside: NodeId,
    /// The names of schemas, or of messages.
    pub components: BTreeSet<&'c str>,
}

/// An operation in the graph.
#[derive(Debug, Clone, Copy)]
pub(super) struct Operation<'c> {
    pub name: &'c str,
    /// The tag, or the service of gRPC, whose trait has a method for it.
    pub service: Option<&'c str>,
    pub node: NodeId,
}

/// Adds a contract to the graph, with the facts that the compiler's check of versions considers.
pub(super) fn add<'c>(contract: &'c Contract, schemes: &Schemes, graph: &mut Graph) -> Meaning<'c> {
    Builder::new(contract, None, schemes, graph).meaning()
}

/// Adds a whole document to the graph. Returns its meaning, and a node with all schemas under
/// `components`.
pub(super) fn add_for_verdicts<'c>(
    contract: &'c Contract,
    remainder: &'c Remainder,
    schemes: &Schemes,
    graph: &mut Graph,
) -> (Meaning<'c>, NodeId) {
    let mut builder = Builder::new(contract, Some(remainder), schemes, graph);
    let catalog = builder.catalog();
    (builder.meaning(), catalog)
}

struct Builder<'c, 'g> {
    contract: &'c Contract,
    /// Set if the graph is for verdicts.
    remainder: Option<&'c Remainder>,
    schemes: &'g Schemes,
    graph: &'g mut Graph,
    /// The node of each definition that was referred to.
    definitions: HashMap<TypeId, NodeId>,
    problems: HashMap<ProblemId, NodeId>,
    /// Definitions whose node is still empty: references are followed one after the other, not
    /// inside each other.
    waiting: Vec<(TypeId, NodeId)>,
}

impl<'c, 'g> Builder<'c, 'g> {
    fn new(
        contract: &'c Contract,
        remainder: Option<&'c Remainder>,
        schemes: &'g Schemes,
        graph: &'g mut Graph,
    ) -> Self {
        Self {
            contract,
            remainder,
            schemes,
            graph,
            definitions: HashMap::new(),
            problems: HashMap::new(),
            waiting: Vec::new(),
        }
    }

    fn meaning(mut self) -> Meaning<'c> {
        let Contract {
            types,
            outside,
            operations,
            webhooks,
            services,
            // The remainder has the servers, with all values of their variables.
            servers: _,
            // These are looked up by the operations that use them.
            problems: _,
            answers: _,
            schemes: _,
            phases: _,
            // Names, versions and texts.
            name: _,
            title: _,
            docs: _,
            origin: _,
            version: _,
            compact: _,
            unusable_responses: _,
        } = self.contract;
        let mut all = Vec::new();
        for operation in operations {
            let service =
                services.get(operation.service.0 as usize).filter(|_| operation.is_served());
            let node = self.operation(operation);
            let name = &operation.names.wire;
            let service = service.map(|service| service.wire.as_str());
            all.push(Operation { name, service, node: self.graph.add(node) });
        }
        // Callers receive webhooks, so their changes concern the version of clients.
        for webhook in &webhooks.operations {
            let mut node = self.operation(webhook);
            node.state(Topic::Webhook, true);
            if let Some(receiver) = webhooks.services.get(webhook.service.0 as usize) {
                self.remark(&mut node, "Rust trait", &receiver.rust);
            }
            all.push(Operation {
                name: &webhook.names.wire,
                service: None,
                node: self.graph.add(node),
            });
        }
        for skipped in self.remainder.into_iter().flat_map(|remainder| &remainder.skipped) {
            all.push(self.skipped_operation(skipped));
        }
        let outside = self.outside(outside);
        self.finish();
        let components =
            types.iter().map(|(_, definition)| definition.name.wire.as_str()).collect();
        Meaning { operations: all, outside, components }
    }

    fn finish(&mut self) {
        while let Some((id, node)) = self.waiting.pop() {
            let filled = self.definition(id);
            self.graph.fill(node, filled);
        }
    }

    /// A node that holds one schema.
    fn holding(&mut self, ty: &'c counterpart_model::Type) -> NodeId {
        let mut node = Node::default();
        self.schema(&mut node, ty);
        self.graph.add(node)
    }

    fn outside(&mut self, answers: &[OutsideAnswer]) -> NodeId {
        let mut node = Node {
            role: Role::Document,
            origin: Some(self.contract.origin.span),
            ..Node::default()
        };
        self.deployment(&mut node);
        for OutsideAnswer { outside, answer } in answers {
            let when = match outside {
                Outside::NoPath => "an unknown path",
                Outside::NoMethod => "an unknown method",
                Outside::SlowRequest => "a request that arrives too slowly",
                Outside::LongTarget => "a request target that is too long",
                Outside::LargeHeaders => "headers that are too large",
                Outside::Overload => "a request during overload",
            };
            let topic = Topic::Refusal(when.to_owned());
            let answer = self.answer(&mut node, &topic, *answer);
            node.value(topic, answer);
        }
        self.graph.add(node)
    }

    /// A response that generated code sends by itself: `409 "stale"`. The node records whether it
    /// has a code.
    fn answer(&self, node: &mut Node, refusal: &Topic, id: PreparedId) -> Option<String> {
        let answer = self.contract.answers.get(id.0 as usize)?;
        node.data.coded_refusals.extend(answer.code.is_some().then(|| refusal.clone()));
        let code = answer.code.as_ref().map(|code| format!(" `{code}`"));
        Some(format!("{}{}", answer.status, code.unwrap_or_default()))
    }
}
