//! Contracts of gRPC.

use std::collections::BTreeMap;

use counterpart_model::rpc::{
    Cardinality, Code, Contract, DeclaredError, Detail, Enum, EnumValue, Field, FieldKind, Input,
    Message, Method, Output, Problems, StrictMethod, StrictService, Validation,
};

use super::super::graph::{Component, Graph, Node, NodeId, Part};
use super::super::topic::Topic;
use super::{Meaning, Operation, grpc_rules};

/// Adds a contract to the graph.
pub(in super::super) fn add<'c>(contract: &'c Contract, graph: &mut Graph) -> Meaning<'c> {
    // Imports and modules decide where types are in Rust.
    let Contract {
        strict_services,
        services,
        messages,
        enums,
        errors: _,
        rules: _,
        documents: _,
        packages: _,
        extern_packages: _,
        extern_types: _,
        prost: _,
        name: _,
        version: _,
        version_span: _,
        field_guards: _,
    } = contract;
    let outside = graph.add(Node::default());
    let mut builder = Builder { contract, graph, types: BTreeMap::new(), waiting: Vec::new() };
    let mut operations = Vec::new();
    for service in strict_services {
        for method in &service.methods {
            let node = builder.method(service, method);
            operations.push(Operation {
                name: &method.name.wire,
                service: Some(&service.name.wire),
                node,
            });
        }
    }
    for service in services {
        for method in &service.methods {
            let node = builder.standard_method(method);
            operations.push(Operation {
                name: &method.name.wire,
                service: Some(&service.name.wire),
                node,
            });
        }
    }
    while let Some((name, node)) = builder.waiting.pop() {
        let filled = builder.named(name);
        builder.graph.fill(node, filled);
    }
    let names =
        messages.iter().map(|message| &message.name).chain(enums.iter().map(|one| &one.name));
    Meaning { operations, outside, components: names.map(|name| short(&name.wire)).collect() }
}

struct Builder<'c, 'g> {
    contract: &'c Contract,
    graph: &'g mut Graph,
    /// Messages and enumerations by their full name.
    types: BTreeMap<&'c str, NodeId>,
    /// Those whose node is still empty.
    waiting: Vec<(&'c str, NodeId)>,
}

impl<'c> Builder<'c, '_> {
    fn method(&mut self, service: &'c StrictService, method: &'c StrictMethod) -> NodeId {
        let StrictMethod {
            operation,
            version,
            effect,
            timeout,
            validation,
            input,
            output,
            errors: _,
            name: _,
            pascal: _,
            upper: _,
            docs: _,
            origin: _,
        } = method;
        let mut node = Node::default();
        node.quoted("stable name", [operation]);
        node.value("version", Some(format!("{}.{}", version.0, version.1)));
        node.value("effect", Some(effect.word()));
        node.value("deadline", Some(format!("{} s", timeout.as_secs_f64())));
        node.state("validated by the handler", *validation == Validation::Handler);
        self.messages(&mut node, input, output);
        self.service(&mut node, service);
        for code in service.codes(method) {
            let problem = self.code(code);
            node.part(Part::Response(format!("problem code `{}`", code.name.wire)), problem);
        }
        self.graph.add(node)
    }

    fn standard_method(&mut self, method: &'c Method) -> NodeId {
        let Method {
            // No signature depends on them. `diff` reads them from the descriptors.
            bindings: _,
            // Published fingerprints don't include it, so `diff` reads this from there too.
            idempotency: _,
            errors,
            timeout,
            validation,
            input,
            output,
            deprecated: _,
            name: _,
            client_function: _,
            error_type: _,
            docs: _,
            origin: _,
        } = method;
        let mut node = Node::default();
        node.value("deadline", timeout.map(|timeout| format!("{} s", timeout.as_secs_f64())));
        node.value(
            "errors",
            Some(if errors.is_some() { "the declared ones" } else { "any status" }),
        );
        node.state("validated by the handler", *validation == Validation::Handler);
        self.messages(&mut node, input, output);
        for error in errors.iter().flatten().filter_map(|at| self.contract.errors.get(*at)) {
            let part = self.declared_error(error);
            node.part(Part::Response(format!("error `{}`", error.name)), part);
        }
        self.graph.add(node)
    }

    fn messages(&mut self, node: &mut Node, input: &'c Input, output: &'c Output) {
        let request = match input {
            Input::One(_) => "one message",
            Input::Stream(_) => "a stream",
        };
        node.value("request", Some(request));
        node.part(Part::Request("request".to_owned()), self.holding(&input.message().wire));
        // Events are described by their message.
        let response = match output {
            Output::One(_) => "one message",
            Output::Stream(_) => "a stream",
            Output::Events(_) => "a stream of events",
        };
        node.value("response", Some(response));
        node.part(Part::Response("response".to_owned()), self.holding(&output.message().wire));
    }

    fn declared_error(&mut self, error: &'c DeclaredError) -> NodeId {
        let DeclaredError { name, status, reason, domain, detail, message, docs: _ } = error;
        let mut node = Node { name: Some(Component::Problem(name.clone())), ..Node::default() };
        node.value("gRPC status", Some(status.wire));
        node.quoted("reason", reason);
        node.quoted("domain", domain);
        node.quoted("message", message);
        if let Some(detail) = detail {
            // The name is sent, in the URL of the type.
            node.quoted("detail", [&detail.wire]);
            node.part(Part::Schema, self.reference(&detail.wire));
        }
        self.graph.add(node)
    }

    /// Adds the facts that all methods of a service share.
    fn service(&mut self, node: &mut Node, service: &'c StrictService) {
        let StrictService {
            protocol: (major, minor),
            problems,
            methods: _,
            name: _,
            package: _,
            short: _,
            transport: _,
            snake: _,
            docs: _,
            origin: _,
        } = service;
        let Problems { domain, detail, codes: _, code_enum: _ } = problems;
        // The fields are those of the message.
        let Detail {
            message,
            code: _,
            text: _,
            retryable: _,
            retry_after: _,
            outcome: _,
            outcomes: _,
            others: _,
        } = detail;
        node.value("protocol version", Some(format!("{major}.{minor}")));
        node.quoted("error domain", [domain]);
        node.part(Part::Response("error details".to_owned()), self.holding(&message.wire));
    }

    fn code(&mut self, code: &Code) -> NodeId {
        let Code { name, status, retry, number: _, upper: _, docs: _, origin: _ } = code;
        let mut node =
            Node { name: Some(Component::Problem(name.wire.clone())), ..Node::default() };
        node.value("gRPC status", Some(status));
        node.value("retry", Some(retry.word()));
        self.graph.add(node)
    }

    fn holding(&mut self, name: &'c str) -> NodeId {
        let mut node = Node::default();
        node.part(Part::Schema, self.reference(name));
        self.graph.add(node)
    }

    fn reference(&mut self, name: &'c str) -> NodeId {
        if let Some(node) = self.types.get(name) {
            return *node;
        }
        let node = self.graph.add(Node::default());
        self.types.insert(name, node);
        self.waiting.push((name, node));
        node
    }

    fn named(&mut self, name: &'c str) -> Node {
        let mut node = Node::default();
        if let Some(message) = self.contract.message(name) {
            node.name = Some(Component::Message(short(name).to_owned()));
            node.value(Topic::TYPE, Some("message"));
            let Message { fields, oneofs: _, name: _, docs: _, origin: _ } = message;
            grpc_rules::add_to_message(self.contract, message, &mut node);
            for field in fields {
                let part = self.field(message, field);
                node.part(Part::Field(field.name.wire.clone()), part);
            }
        } else if let Some(found) = self.contract.enumeration(name) {
            node.name = Some(Component::Enum(short(name).to_owned()));
            node.value(Topic::TYPE, Some("enum"));
            let Enum { values, name: _, docs: _, origin: _ } = found;
            let value = |EnumValue { name, number, docs: _, origin: _ }: &EnumValue| {
                format!("`{}` = {number}", name.wire)
            };
            node.values(Topic::ENUM, values.iter().map(value));
        } else {
            // A type of another package, such as `google.protobuf.Timestamp`.
            node.quoted(Topic::TYPE, [name]);
        }
        node
    }

    fn field(&mut self, message: &Message, field: &'c Field) -> NodeId {
        let Field {
            number,
            kind,
            cardinality,
            oneof,
            secret,
            opaque,
            required,
            default,
            boxed: _,
            deprecated: _,
            name: _,
            variant: _,
            docs: _,
            origin: _,
        } = field;
        let mut node = Node::default();
        node.value(Topic::FieldNumber, Some(number));
        node.value("occurrence", Some(occurrence(cardinality)));
        let group = oneof.and_then(|at| message.oneofs.get(at));
        node.quoted("group", group.map(|group| &group.name.wire));
        node.quoted("default", default);
        node.state("secret", *secret);
        node.state("opaque", *opaque);
        node.state(Topic::Required, *required);
        grpc_rules::add_to_field(self.contract, message, field, &mut node);
        let schema = match kind {
            FieldKind::Scalar(scalar) => {
                let mut schema = Node::default();
                schema.value(Topic::TYPE, Some(scalar.word()));
                self.graph.add(schema)
            }
            FieldKind::Message(name) | FieldKind::Enum(name) => self.reference(&name.wire),
        };
        node.part(Part::Schema, schema);
        self.graph.add(node)
    }
}

fn occurrence(cardinality: &Cardinality) -> String {
    match cardinality {
        Cardinality::Implicit => "once".to_owned(),
        Cardinality::Optional => "optional".to_owned(),
        Cardinality::Required => "required".to_owned(),
        Cardinality::Repeated => "repeated".to_owned(),
        Cardinality::Map(key) => format!("map by {}", key.word()),
    }
}

fn short(full_name: &str) -> &str {
    full_name.rsplit('.').next().unwrap_or(full_name)
}
