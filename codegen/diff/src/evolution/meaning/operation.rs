//! Operations, and the responses that generated code sends for them.

use counterpart_model::{
    Fault, FaultAnswer, Operation, PathTemplate, Phase, PreparedId, RejectRule, RequestBody, Served,
};

use super::super::graph::{Fact, Node, Part, Role, Spelled};
use super::super::topic::Topic;
use super::Builder;

impl<'c> Builder<'c, '_> {
    /// The node of an operation.
    pub(super) fn operation(&mut self, operation: &'c Operation) -> Node {
        let Operation {
            method,
            path: PathTemplate { query, text: _, segments: _ },
            served,
            parameters,
            body,
            responses,
            errors,
            faults,
            security,
            policy,
            names,
            origin,
            deprecated,
            // They are compared as a part of the remainder.
            servers: _,
            // A new trait is reported separately.
            service: _,
            tags: _,
            docs: _,
        } = operation;
        let mut node = Node::default();
        route(&mut node, method.as_str(), &operation.path_with_patterns());
        node.values(
            Topic::FixedQuery,
            query.iter().map(|(name, value)| format!("`{name}={value}`")),
        );
        node.quoted(Topic::OperationId, [&names.wire]);
        self.remark(&mut node, Topic::RustName, &format!("{}, {}", names.method, names.request));
        self.remark_state(&mut node, Topic::Deprecated, *deprecated);
        let handler = match served {
            Served::Itself => "its own".to_owned(),
            Served::By(other) => format!("the one of `{other}`"),
        };
        node.value(Topic::Handler, Some(handler));
        self.security(&mut node, security);
        parameters
            .iter()
            .for_each(|parameter| self.parameter(&mut node, parameter, &operation.path));
        if let Some(body) = body {
            self.body(&mut node, body);
        }
        responses.iter().for_each(|response| self.response(&mut node, response));
        // `default` can be both.
        let errors = errors
            .iter()
            .filter(|case| responses.iter().all(|response| response.status != case.status));
        errors.for_each(|case| self.error(&mut node, case));
        self.faults(&mut node, faults);
        order_of_checks(&mut node, &self.contract.phases, operation);
        self.policy(&mut node, policy, &operation.path);
        self.locate(&mut node, origin.span);
        node
    }

    fn body(&mut self, operation: &mut Node, body: &'c RequestBody) {
        let RequestBody { required, media, origin, json_form: _, field: _, choice: _, docs: _ } =
            body;
        let mut node = Node { role: Role::Body, ..Node::default() };
        node.state(Topic::Required, *required);
        self.media(&mut node, media);
        self.locate(&mut node, origin.span);
        operation.part(Part::Request("request body".to_owned()), self.graph.add(node));
    }

    /// Adds what generated code responds when a request cannot be handled.
    fn faults(&mut self, node: &mut Node, faults: &[FaultAnswer]) {
        let mut answers: Vec<PreparedId> = Vec::new();
        for FaultAnswer { fault, parameter, answer } in faults {
            let topic = Topic::Refusal(match parameter {
                Some(parameter) => format!("an invalid parameter `{parameter}`"),
                None => fault_words(*fault).to_owned(),
            });
            if let Some(answer) = self.answer(node, &topic, *answer) {
                node.fact(topic, Fact::Dependent(answer));
            }
            if *fault == Fault::Parameter && !answers.contains(answer) {
                answers.push(*answer);
            }
        }
        // The first invalid parameter decides, which only matters where parameters have different
        // responses.
        if answers.len() > 1 {
            let names = faults.iter().filter_map(|fault| fault.parameter.clone());
            node.fact(Topic::OrderOfParameters, Fact::Order(names.collect()));
        }
    }
}

/// Adds method and path. The names of path parameters are not sent, so they make no difference
/// here.
pub(super) fn route(node: &mut Node, method: &str, path: &str) {
    node.value(Topic::Method, Some(method));
    // The name of a parameter is not sent, but its pattern decides which paths match.
    let without_name = |piece: &str| match piece.split_once('}') {
        Some((inner, literal)) => match inner.split_once('=') {
            Some((_, pattern)) => format!("={pattern}{literal}"),
            None => literal.to_owned(),
        },
        None => piece.to_owned(),
    };
    let key = path.split('{').map(without_name).collect::<Vec<_>>().join("{}");
    node.fact(Topic::Path, Fact::Spelled(Spelled { key, text: format!("`{path}`") }));
}

/// The position of a parameter among those of the path, counted from 1.
pub(super) fn position_in_path(path: &PathTemplate, name: &str) -> Option<usize> {
    path.parameters().position(|other| other == name).map(|at| at + 1)
}

/// Adds the order of the checks that can fail for the operation.
fn order_of_checks(node: &mut Node, phases: &[Phase], operation: &Operation) {
    let fails = |phase: &&Phase| {
        let mut rejects = operation.policy.reject.iter();
        match phase {
            Phase::Reject => rejects.any(|reject| reject.rule != RejectRule::Empty),
            Phase::RejectShape => rejects.any(|reject| reject.rule == RejectRule::Empty),
            phase => {
                operation.faults.iter().any(|answer| faults_of(**phase).contains(&answer.fault))
            }
        }
    };
    let phases = phases.iter().filter(fails).map(|phase| phase_words(*phase).to_owned());
    node.fact(Topic::OrderOfChecks, Fact::Order(phases.collect()));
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
