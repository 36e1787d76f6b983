//! Problems with a code. Operations share them, as they share schemas.

use counterpart_model::{
    Effect, MemberSource, Problem, ProblemId, ProblemMember, Retry, RetryWhen, Status,
};

use super::super::graph::{Component, Node, NodeId, Part, Role};
use super::super::topic::Topic;
use super::Builder;
use super::keywords::add_values;
use crate::constraints::{Constraint, JsonTypes};

impl<'c> Builder<'c, '_> {
    /// The node of a problem.
    pub(super) fn problem(&mut self, id: ProblemId, problem: &'c Problem) -> NodeId {
        if let Some(node) = self.problems.get(&id) {
            return *node;
        }
        // Title and detail are among the properties, the status is part of the response.
        let Problem {
            code,
            discriminator,
            media_type,
            members,
            closed,
            headers,
            retry,
            effect,
            status,
            rust,
            origin,
            title: _,
            detail: _,
            refusal_values: _,
            docs: _,
        } = problem;
        let name = Some(Component::Problem(code.clone()));
        let role = Role::Problem(Status::Exact(*status));
        let mut node = Node { name, role, origin: Some(origin.span), ..Node::default() };
        self.remark(&mut node, Topic::RustName, rust);
        node.quoted("property with the code", [discriminator]);
        node.quoted(Topic::MediaType, [self.media_type(media_type)]);
        node.data.media_type = Some(self.media_type(media_type));
        node.state(Topic::Closed, *closed);
        node.value(Topic::Advice, retry.as_ref().map(advice));
        node.value(Topic::Effect, effect.map(effect_words));
        for member in members {
            let property = self.problem_member(member);
            node.part(Part::Property(member.wire.clone()), property);
        }
        self.headers(&mut node, headers);
        let node = self.graph.add(node);
        self.problems.insert(id, node);
        node
    }

    fn problem_member(&mut self, member: &'c ProblemMember) -> NodeId {
        let ProblemMember { source, wire: _ } = member;
        let mut node = Node::default();
        match source {
            MemberSource::Pinned(value) => add_values(&mut node, [value]),
            MemberSource::Instance => {
                node.value(Topic::ENUM, Some("the path of the request"));
                node.data.constraints.push(Constraint::Type(JsonTypes::STRING));
            }
            MemberSource::Field(member) => return self.member(member),
        }
        self.graph.add(node)
    }
}

fn advice(retry: &Retry) -> String {
    let Retry { when, after_ms, at_most } = retry;
    let mut words = match when {
        RetryWhen::SameRequest => "send the same request again".to_owned(),
        RetryWhen::FreshRead => "read again before another attempt".to_owned(),
    };
    if let Some(after) = after_ms {
        words = format!("{words}, after {after} ms");
    }
    if let Some(times) = at_most {
        words = format!("{words}, at most {times} times");
    }
    words
}

fn effect_words(effect: Effect) -> &'static str {
    match effect {
        Effect::None => "none",
        Effect::Partial => "partial",
        Effect::Unknown => "unknown",
    }
}
