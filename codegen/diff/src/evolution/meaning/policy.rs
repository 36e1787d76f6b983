//! Policies: what `x-counterpart` specifies in addition to requests and responses.

use counterpart_model::{
    Aggregate, Audit, AuditPlace, AuditWhen, Bind, Cursor, Event, Gate, GateId, LongRunning, Page,
    PassThrough, PassedMethods, PathTemplate, Policy, Reject, RejectRule, Rows,
};

use super::super::graph::{Fact, Node, Part, Role, Spelled};
use super::super::topic::Topic;
use super::Builder;
use super::keywords::json;
use super::operation::position_in_path;

impl<'c> Builder<'c, '_> {
    /// Adds the policies of an operation.
    pub(super) fn policy(&mut self, node: &mut Node, policy: &'c Policy, path: &PathTemplate) {
        let Policy {
            body_limit,
            gate,
            rows,
            audit,
            event,
            page,
            paging: _,
            long_running,
            reject,
            defer_constraints,
            pass_through,
        } = policy;
        node.data.body_limit = *body_limit;
        node.value(Topic::BodyLimit, body_limit.map(|limit| format!("{limit} bytes")));
        if let Some(gate) = gate {
            node.fact(Topic::Permission, permission(gate, path));
        }
        node.value(Topic::ItemPermission, rows.as_ref().map(rows_words));
        if let Some(audit) = audit {
            self.audit(node, audit);
        }
        if let Some(event) = event {
            self.event(node, event);
        }
        if let Some(page) = page {
            self.page(node, page);
        }
        if let Some(work) = long_running {
            self.long_running(node, work);
        }
        node.value("pass-through", pass_through.as_ref().map(pass_through_words));
        self.reject(node, reject);
        let by = if *defer_constraints { "the handler" } else { "generated code" };
        node.value(Topic::LimitChecker, Some(by));
    }

    fn audit(&mut self, operation: &mut Node, audit: &'c Audit) {
        let Audit { relation, when, place, context } = audit;
        let mut node = Node { role: Role::Audit, ..Node::default() };
        node.quoted("relation", [relation]);
        node.value("time", Some(audit_time(*when)));
        node.value("writer", Some(audit_writer(*place)));
        for member in context {
            let property = self.member(member);
            node.part(Part::Property(member.name.wire.clone()), property);
        }
        operation.part(Part::Section("audit record".to_owned()), self.graph.add(node));
    }

    fn event(&mut self, operation: &mut Node, event: &'c Event) {
        let Event { name, ty, aggregate } = event;
        let mut node = Node { role: Role::Event, ..Node::default() };
        let aggregate = match aggregate {
            Aggregate::Path(parameter) => format!("path parameter `{parameter}`"),
            Aggregate::Const(id) => format!("always `{id}`"),
            Aggregate::Event(property) => format!("property `{}`", property.wire),
        };
        node.value("id of the aggregate", Some(aggregate));
        self.schema(&mut node, ty);
        operation.part(Part::Section(format!("event `{}`", name.wire)), self.graph.add(node));
    }

    fn page(&mut self, operation: &mut Node, page: &'c Page) {
        // The type of an item follows from the response.
        let Page { items, next, limit, cursor: Cursor { parameter, position, bind }, item: _ } =
            page;
        let mut node = Node { role: Role::Protocol, ..Node::default() };
        node.quoted("property with the items", [&items.wire]);
        node.quoted("property with the next cursor", [&next.wire]);
        node.quoted("parameter that limits a page", limit.as_ref().map(|limit| &limit.wire));
        node.quoted("parameter that takes the cursor", [&parameter.wire]);
        node.values("binding of the cursor", bind.iter().copied().map(bind_words));
        self.schema(&mut node, position);
        operation.part(Part::Section("pagination".to_owned()), self.graph.add(node));
    }

    fn long_running(&mut self, operation: &mut Node, work: &LongRunning) {
        let LongRunning {
            status,
            id,
            poll,
            poll_parameter,
            running_field,
            running_value,
            interval_ms,
            wait_ms,
        } = work;
        let mut node = Node { role: Role::Protocol, ..Node::default() };
        let poll =
            self.contract.operations.get(*poll).map_or_default(|poll| poll.names.wire.as_str());
        node.value("status of the first response", Some(status));
        node.quoted("property with the id", [&id.wire]);
        node.quoted("operation that reports the state", [poll]);
        node.quoted("parameter that takes the id", [&poll_parameter.wire]);
        let running = format!("`{}` is {}", running_field.wire, json(running_value));
        node.value("condition for unfinished work", Some(running));
        node.value("time between two polls", Some(format!("{interval_ms} ms")));
        node.value("longest wait", Some(format!("{wait_ms} ms")));
        operation.part(Part::Section("long-running work".to_owned()), self.graph.add(node));
    }

    /// Adds rejected properties. The first rule that holds decides about the response, so that
    /// their order counts.
    fn reject(&mut self, node: &mut Node, rules: &[Reject]) {
        let mut order = Vec::new();
        for Reject { rule, problem, answer: _, docs: _ } in rules {
            let subject = match rule {
                RejectRule::Member(name) => format!("`{name}`"),
                RejectRule::Empty => "an empty request body".to_owned(),
            };
            let code = self.contract.problems.get(problem.0 as usize).map(|problem| &problem.code);
            node.quoted(Topic::Rejection(subject.clone()), code);
            order.push(subject);
        }
        node.fact(Topic::OrderOfRejections, Fact::Order(order));
    }
}

fn permission(gate: &Gate, path: &PathTemplate) -> Fact {
    let Gate { object, id, permission } = gate;
    let words = |id: String| format!("`{}` for `{}` ({id})", permission.wire, object.wire);
    let (key, text) = match id {
        GateId::Path(name) => {
            (format!("{:?}", position_in_path(path, name)), format!("path parameter `{name}`"))
        }
        GateId::Const(id) => (format!("`{id}`"), format!("`{id}`")),
    };
    Fact::Spelled(Spelled { key: words(key), text: words(text) })
}

fn pass_through_words(pass_through: &PassThrough) -> String {
    let PassThrough { rest, methods } = pass_through;
    let methods = match methods {
        PassedMethods::Own => "its own method",
        PassedMethods::Any => "all methods",
    };
    format!("`{rest}` with {methods}")
}

fn rows_words(rows: &Rows) -> String {
    let Rows { items, object, id, permission } = rows;
    format!("`{}` for `{}` (`{}.{}`)", permission.wire, object.wire, items.wire, id.wire)
}

fn audit_time(when: AuditWhen) -> &'static str {
    match when {
        AuditWhen::Success => "after success",
        AuditWhen::Granted => "after access is granted",
        AuditWhen::Always => "always",
    }
}

fn audit_writer(place: AuditPlace) -> &'static str {
    match place {
        AuditPlace::Adapter => "generated code",
        AuditPlace::Transaction => "the handler, in its transaction",
    }
}

fn bind_words(bind: Bind) -> String {
    let words = match bind {
        Bind::Caller => "caller",
        Bind::Operation => "operation",
        Bind::Path => "path parameters",
    };
    words.to_owned()
}
