//! Operations, and the responses that generated code sends for them.

use std::collections::BTreeSet;

use counterpart_model::{
    Alternative, Fault, FaultAnswer, Operation, PathTemplate, Phase, PreparedId, RejectRule, RequestBody, Security,
    Served,
};

use super::super::graph::{Fact, Node, NodeId, Part};
use super::{Builder, scheme};

impl<'c> Builder<'c, '_> {
    /// The node of an operation.
    pub(super) fn operation(&mut self, operation: &'c Operation) -> NodeId {
        let Operation {
            method,
            path: PathTemplate { text, query, segments: _ },
            served,
            parameters,
            body,
            responses,
            errors,
            faults,
            security,
            policy,
            // Operations are found by their name. A new trait is a difference of its own.
            names: _,
            service: _,
            docs: _,
            origin: _,
            deprecated: _,
        } = operation;
        let mut node = Node::default();
        node.value("method", Some(method.as_str()));
        node.value("path", Some(format!("`{text}`")));
        node.values("fixed query parameter", query.iter().map(|(name, value)| format!("`{name}={value}`")));
        let handler = match served {
            Served::Itself => "its own".to_owned(),
            Served::By(other) => format!("the one of `{other}`"),
        };
        node.value("handler", Some(handler));
        self.security(&mut node, security);
        parameters.iter().for_each(|parameter| self.parameter(&mut node, parameter));
        if let Some(body) = body {
            self.body(&mut node, body);
        }
        responses.iter().for_each(|response| self.response(&mut node, response));
        // `default` can be both.
        let errors = errors.iter().filter(|case| responses.iter().all(|response| response.status != case.status));
        errors.for_each(|case| self.error(&mut node, case));
        self.faults(&mut node, faults);
        order_of_checks(&mut node, &self.contract.phases, operation);
        self.policy(&mut node, policy);
        self.graph.add(node)
    }

    fn body(&mut self, operation: &mut Node, body: &'c RequestBody) {
        let RequestBody { required, media, field: _, choice: _, docs: _, origin: _ } = body;
        let mut node = Node::default();
        node.state("required", *required);
        self.media(&mut node, media);
        operation.part(Part::Request("request body".to_owned()), self.graph.add(node));
    }

    fn security(&mut self, node: &mut Node, security: &Security) {
        // With or without `security: []`, every caller is accepted.
        let Security { alternatives, ignores_credentials: _ } = security;
        let words = alternatives.iter().map(|Alternative { schemes }| {
            let schemes: BTreeSet<String> = schemes.iter().map(|(id, scopes)| self.scheme(id.0, scopes)).collect();
            let words: Vec<String> = schemes.into_iter().collect();
            if words.is_empty() { "none".to_owned() } else { words.join(" and ") }
        });
        node.values("authentication", words.collect::<Vec<_>>());
    }

    fn scheme(&self, id: u32, scopes: &[String]) -> String {
        let words = self.contract.schemes.get(id as usize).map(|found| scheme(found, self.shared)).unwrap_or_default();
        let scopes: BTreeSet<&str> = scopes.iter().map(String::as_str).collect();
        let scopes: Vec<&str> = scopes.into_iter().collect();
        if scopes.is_empty() { words } else { format!("{words} with scopes {}", scopes.join(", ")) }
    }

    /// Adds what generated code responds when a request cannot be handled.
    fn faults(&mut self, node: &mut Node, faults: &[FaultAnswer]) {
        let mut answers: Vec<PreparedId> = Vec::new();
        for FaultAnswer { fault, parameter, answer } in faults {
            let words = match parameter {
                Some(parameter) => format!("response to an invalid parameter `{parameter}`"),
                None => format!("response to {}", fault_words(*fault)),
            };
            if let Some(answer) = self.answer(*answer) {
                node.fact(words, Fact::Dependent(answer));
            }
            if *fault == Fault::Parameter && !answers.contains(answer) {
                answers.push(*answer);
            }
        }
        // The first invalid parameter decides, which only matters where parameters have different responses.
        if answers.len() > 1 {
            let names = faults.iter().filter_map(|fault| fault.parameter.clone());
            node.fact("parameters", Fact::Order(names.collect()));
        }
    }
}

/// Adds the order of the checks that can fail for the operation.
fn order_of_checks(node: &mut Node, phases: &[Phase], operation: &Operation) {
    let fails = |phase: &&Phase| {
        let mut rejects = operation.policy.reject.iter();
        match phase {
            Phase::Reject => rejects.any(|reject| reject.rule != RejectRule::Empty),
            Phase::RejectShape => rejects.any(|reject| reject.rule == RejectRule::Empty),
            phase => operation.faults.iter().any(|answer| faults_of(**phase).contains(&answer.fault)),
        }
    };
    let phases = phases.iter().filter(fails).map(|phase| phase_words(*phase).to_owned());
    node.fact("checks", Fact::Order(phases.collect()));
}

fn fault_words(fault: Fault) -> &'static str {
    match fault {
        Fault::Unauthenticated => "a request without valid credentials",
        Fault::NotProvisioned => "a request while the API is disabled",
        Fault::Parameter => "an invalid parameter",
        Fault::CursorInvalid => "an invalid cursor",
        Fault::CursorForeign => "another caller's cursor",
        Fault::Denied => "a request without permission",
        Fault::GateUnavailable => "a request whose permission cannot be checked",
        Fault::NotAcceptable => "an `Accept` header that no media type matches",
        Fault::MediaType => "an unsupported media type",
        Fault::TooLarge => "a request body that is too large",
        Fault::Unreadable => "a request body that is malformed",
        Fault::Shape => "a request body with wrong types or unknown properties",
        Fault::Constraint => "a request body that breaks a limit of its schema",
        Fault::Timeout => "a request that takes too long",
        Fault::Panic => "a request during which the server crashes",
        Fault::Answer => "a request for which the server breaks the contract",
    }
}

fn phase_words(phase: Phase) -> &'static str {
    match phase {
        Phase::Unauthenticated => "authentication",
        Phase::NotProvisioned => "availability",
        Phase::Parameter => "parameters",
        Phase::Cursor => "cursor",
        Phase::Gate => "permission",
        Phase::NotAcceptable => "`Accept` header",
        Phase::MediaType => "media type",
        Phase::TooLarge => "size",
        Phase::Unreadable => "syntax",
        Phase::Reject => "rejected properties",
        Phase::Shape => "types",
        Phase::Constraint => "limits",
        Phase::RejectShape => "empty request body",
    }
}

/// The faults that a phase can find.
fn faults_of(phase: Phase) -> &'static [Fault] {
    match phase {
        Phase::Unauthenticated => &[Fault::Unauthenticated],
        Phase::NotProvisioned => &[Fault::NotProvisioned],
        Phase::Parameter => &[Fault::Parameter],
        Phase::Cursor => &[Fault::CursorInvalid, Fault::CursorForeign],
        Phase::Gate => &[Fault::Denied, Fault::GateUnavailable],
        Phase::NotAcceptable => &[Fault::NotAcceptable],
        Phase::MediaType => &[Fault::MediaType],
        Phase::TooLarge => &[Fault::TooLarge],
        Phase::Unreadable => &[Fault::Unreadable],
        Phase::Shape => &[Fault::Shape],
        Phase::Constraint => &[Fault::Constraint],
        Phase::Reject | Phase::RejectShape => &[],
    }
}
