//! Converts a contract to a [`Graph`] of everything that has a meaning.
//!
//! All structs of the model are destructured without `..`, so that a new field does not compile until it is decided
//! whether a change of it is a change of the contract. Four kinds of fields are skipped: texts for people, positions in
//! documents, names in Rust, and everything that follows from other fields.

mod content;
mod grpc;
mod grpc_rules;
mod operation;
mod policy;
mod problem;
mod response;
mod rule;
mod schema;

use std::collections::BTreeSet;

use counterpart_model::{Contract, Outside, OutsideAnswer, PreparedId, Scheme, SchemeKind, TypeId};

use super::graph::{Graph, Node, NodeId};
pub(super) use grpc::add as add_grpc;
pub(super) use schema::TYPE;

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

/// Adds a contract to the graph. `shared` are the kinds of authentication that [`shared_kinds`] found.
pub(super) fn add<'c>(contract: &'c Contract, shared: &BTreeSet<String>, graph: &mut Graph) -> Meaning<'c> {
    let Contract {
        types,
        problems,
        outside,
        operations,
        webhooks,
        // Servers say where the API is deployed, not what it does.
        servers: _,
        // These are looked up by the operations that use them.
        answers: _,
        schemes: _,
        services: _,
        phases: _,
        // Names, versions and texts.
        name: _,
        title: _,
        docs: _,
        origin: _,
        version: _,
        compact: _,
    } = contract;
    let mut builder = Builder {
        contract,
        shared,
        graph,
        definitions: vec![None; types.len()],
        problems: vec![None; problems.len()],
        waiting: Vec::new(),
    };
    let operations = operations.iter().map(|operation| {
        let service = contract.services.get(operation.service.0 as usize).filter(|_| operation.is_served());
        let node = builder.operation(operation);
        Operation { name: &operation.names.wire, service: service.map(|service| service.wire.as_str()), node }
    });
    let mut operations: Vec<_> = operations.collect();
    // Callers receive webhooks, so their changes concern the version of clients.
    let webhook = |one: &'c counterpart_model::Operation| Operation {
        node: builder.operation(one),
        name: &one.names.wire,
        service: None,
    };
    operations.extend(webhooks.operations.iter().map(webhook));
    let outside = builder.outside(outside);
    builder.finish();
    let components = types.iter().map(|(_, definition)| definition.name.wire.as_str()).collect();
    Meaning { operations, outside, components }
}

struct Builder<'c, 'g> {
    contract: &'c Contract,
    shared: &'g BTreeSet<String>,
    graph: &'g mut Graph,
    /// The node of each definition that was referred to.
    definitions: Vec<Option<NodeId>>,
    problems: Vec<Option<NodeId>>,
    /// Definitions whose node is still empty: references are followed one after the other, not inside each other.
    waiting: Vec<(TypeId, NodeId)>,
}

impl<'c> Builder<'c, '_> {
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
        let mut node = Node::default();
        for OutsideAnswer { outside, answer } in answers {
            let when = match outside {
                Outside::NoPath => "an unknown path",
                Outside::NoMethod => "an unknown method",
                Outside::SlowRequest => "a request that arrives too slowly",
                Outside::LongTarget => "a request target that is too long",
                Outside::LargeHeaders => "headers that are too large",
                Outside::Overload => "a request during overload",
            };
            node.value(format!("response to {when}"), self.answer(*answer));
        }
        self.graph.add(node)
    }

    /// A response that generated code sends by itself: `409 "stale"`.
    fn answer(&self, id: PreparedId) -> Option<String> {
        let answer = self.contract.answers.get(id.0 as usize)?;
        let code = answer.code.as_ref().map(|code| format!(" `{code}`"));
        Some(format!("{}{}", answer.status, code.unwrap_or_default()))
    }
}

/// The kinds of authentication that several security schemes of one contract share: only those schemes need their name
/// to be told apart, and may therefore not be renamed.
pub(super) fn shared_kinds(contracts: [&Contract; 2]) -> BTreeSet<String> {
    let mut shared = BTreeSet::new();
    for contract in contracts {
        let mut seen = BTreeSet::new();
        let kinds = contract.schemes.iter().map(|scheme| kind_of(&scheme.kind));
        shared.extend(kinds.filter(|kind| !seen.insert(kind.clone())));
    }
    shared
}

fn scheme(scheme: &Scheme, shared: &BTreeSet<String>) -> String {
    let Scheme { name, kind, docs: _, origin: _ } = scheme;
    let kind = kind_of(kind);
    if shared.contains(&kind) { format!("{kind} (`{}`)", name.wire) } else { kind }
}

fn kind_of(kind: &SchemeKind) -> String {
    use counterpart_model::ApiKeyPlace::{Cookie, Header, Query};
    match kind {
        SchemeKind::Bearer => "HTTP Bearer".to_owned(),
        SchemeKind::Basic => "HTTP Basic".to_owned(),
        SchemeKind::Http(scheme) => format!("HTTP {scheme}"),
        SchemeKind::ApiKey(Query, name) => format!("API key in query parameter `{name}`"),
        SchemeKind::ApiKey(Header, name) => format!("API key in header `{name}`"),
        SchemeKind::ApiKey(Cookie, name) => format!("API key in cookie `{name}`"),
        SchemeKind::MutualTls => "mutual TLS".to_owned(),
    }
}
