//! Methods for operations whose work continues after the response: they poll until it has ended.

use counterpart_model::{
    Content, Format, Literal, LongRunning, Operation, Response, Shape, Status, Type,
};

use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::literal::{integer, string};
use crate::scope::Scope;

/// The work that an operation starts.
pub(super) struct Work<'c> {
    operation: &'c Operation,
    rule: &'c LongRunning,
    /// The operation that reports the state of the work.
    pub poll: &'c Operation,
    /// The response that accepts the work.
    accepted: &'c Response,
    /// The pattern of a response to `poll` while the work continues, with its guard.
    running: String,
}

impl<'c> Work<'c> {
    pub(super) fn of<'s: 'c>(operation: &'c Operation, scope: &mut Scope<'s>) -> Option<Self> {
        let rule = operation.policy.long_running.as_ref()?;
        let poll = scope.contract.operations.get(rule.poll)?;
        let is_accepting = |response: &&Response| response.status == Status::Exact(rule.status);
        let accepted = operation.responses.iter().find(is_accepting)?;
        let (pattern, guard) = running(poll, rule, scope)?;
        Some(Self { operation, rule, poll, accepted, running: format!("{pattern} if {guard}") })
    }

    /// Prints the three arguments with which the runtime polls.
    pub(super) fn print_arguments(&self, scope: &mut Scope<'_>, sheet: &mut Sheet) {
        let polling = scope.import("counterpart::client::Polling");
        let interval = integer(self.rule.interval_ms.into());
        let wait = integer(self.rule.wait_ms.into());
        sheet.line(format!("{polling} {{ interval_ms: {interval}, wait_ms: {wait} }},"));
        print_poll_request(self.operation, self.accepted, (self.poll, self.rule), scope, sheet);
        sheet.code(format!("|response| matches!(response, {}),", self.running));
    }

    /// Prints the method `wait` of the call.
    pub(super) fn print_method(&self, scope: &mut Scope<'_>, sheet: &mut Sheet) {
        let wait = scope.import("counterpart::client::Wait");
        let start = &self.operation.names.request;
        let poll = &self.poll.names;
        sheet.blank();
        sheet.docs(&Paragraphs::sentence(format!(
            "Sends the request, then polls `{}` until the operation finishes.",
            poll.wire
        )));
        sheet.open(format!("pub fn wait(self) -> {wait}<{start}, {}> {{", poll.request));
        sheet.open("self.0.into_wait(");
        self.print_arguments(scope, sheet);
        sheet.close(")");
        sheet.close("}");
    }
}

/// Prints the closure that makes the polling request from the response that accepted the work.
fn print_poll_request(
    operation: &Operation,
    accepted: &Response,
    (poll, rule): (&Operation, &LongRunning),
    scope: &Scope<'_>,
    sheet: &mut Sheet,
) {
    let pattern = pattern(&operation.names.response, accepted);
    let others = poll.parameters.iter().filter(|parameter| parameter.name != rule.poll_parameter);
    let id = poll.parameters.iter().find(|parameter| parameter.name == rule.poll_parameter);
    let copied = id.is_some_and(|parameter| is_copy(&parameter.ty, scope));
    let clone = if copied { "" } else { ".clone()" };
    let mut fields = vec![format!("{}: body.{}{clone}", rule.poll_parameter.rust, rule.id.rust)];
    fields.extend(others.map(|parameter| format!("{}: None", parameter.name.rust)));
    let request = format!("Some({} {{ {} }})", poll.names.request, fields.join(", "));
    sheet.open("|response| match response {");
    sheet.code(format!("{pattern} => {request},"));
    if operation.responses.len() > 1 {
        sheet.line("_ => None,");
    }
    sheet.close("},");
}

/// Returns true if the Rust type is `Copy`.
fn is_copy(ty: &Type, scope: &Scope<'_>) -> bool {
    let plain = |ty: &Type| match ty {
        Type::Integer(_) | Type::Number(_) | Type::Boolean => true,
        Type::Text(text) => text.format == Some(Format::Uuid),
        _ => false,
    };
    match scope.resolved(ty) {
        Type::Named(id) => match &scope.contract.types.get(*id).shape {
            Shape::Newtype(inner) => plain(scope.resolved(inner)),
            _ => false,
        },
        ty => plain(ty),
    }
}

fn pattern(name: &str, response: &Response) -> String {
    let tuple = matches!(response.status, Status::Exact(_)) && response.headers.is_empty();
    if tuple {
        format!("{name}::{}(body)", response.rust)
    } else {
        format!("{name}::{} {{ body, .. }}", response.rust)
    }
}

/// The response to a poll while the work continues: its pattern, and the condition on its body.
fn running(
    poll: &Operation,
    rule: &LongRunning,
    scope: &mut Scope<'_>,
) -> Option<(String, String)> {
    for response in &poll.responses {
        let [media] = response.media.as_slice() else { continue };
        let Content::Json(ty) = &media.content else { continue };
        let (Type::Named(id) | Type::Boxed(id)) = scope.resolved(ty) else { continue };
        let contract = scope.contract;
        let Shape::Object(object) = &contract.types.get(*id).shape else { continue };
        let Some(member) = object.members.iter().find(|member| member.name == rule.running_field)
        else {
            continue;
        };
        let field = format!("body.{}", rule.running_field.rust);
        let value = running_value(&rule.running_value, &member.ty, scope);
        let optional = member.presence != counterpart_model::Presence::Required;
        let value = if optional { format!("Some({value})") } else { value };
        return Some((pattern(&poll.names.response, response), format!("{field} == {value}")));
    }
    None
}

fn running_value(value: &Literal, ty: &Type, scope: &mut Scope<'_>) -> String {
    match (value, scope.resolved(ty)) {
        (Literal::String(text), Type::Text(_)) => string(text),
        (Literal::Boolean(value), _) => value.to_string(),
        _ => crate::types::typed_value(value, ty, scope).1,
    }
}
