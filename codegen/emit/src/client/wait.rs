//! Methods for operations whose work continues after the response: they poll until it has ended.

use counterpart_model::interface::Difference;
use counterpart_model::{
    Content, Format, Literal, LongRunning, Operation, Response, Shape, Status, Type,
};

use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::literal::{integer, string};
use crate::scope::Scope;

/// Prints the method, if the operation starts such work.
pub(super) fn print_wait_method(operation: &Operation, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let Some(rule) = &operation.policy.long_running else { return };
    let contract = scope.contract;
    let Some(poll) = contract.operations.get(rule.poll) else { return };
    let Some(accepted) =
        operation.responses.iter().find(|response| response.status == Status::Exact(rule.status))
    else {
        return;
    };
    let Some((state, running)) = running(poll, rule, scope) else { return };
    let names = &operation.names;
    let (future, conversion) = if scope.interface.has(Difference::WaitOutcomes) {
        (scope.import("counterpart::client::WaitFuture"), "")
    } else {
        (scope.import("counterpart::client::Waiting"), ".into_legacy()")
    };
    let polling = scope.import("counterpart::client::Polling");
    let request = &names.request;
    let response = &names.response;
    let error = &names.error;
    let polled = format!("{}, {}, {}", poll.names.request, poll.names.response, poll.names.error);
    let method = format!("{}_wait", names.method.trim_start_matches("r#"));
    let docs = format!(
        "Calls `{}`, then polls `{}` until the work has ended.",
        names.wire, poll.names.wire
    );
    sheet.blank();
    sheet.docs(&Paragraphs::sentence(docs));
    crate::deprecation::print_for_method(operation, scope, sheet);
    sheet.open(format!(
        "pub fn {method}(&self, request: &{request}) -> {future}<'_, {response}, {error}, \
         {polled}> {{"
    ));
    let interval = integer(rule.interval_ms.into());
    let wait = integer(rule.wait_ms.into());
    sheet.open("self.0.wait(");
    sheet.line("request,");
    sheet.line(format!("{polling} {{ interval_ms: {interval}, wait_ms: {wait} }},"));
    print_poll_request(operation, accepted, (poll, rule), scope, sheet);
    sheet.code(format!("|response| matches!(response, {state} if {running}),"));
    sheet.close(format!("){conversion}"));
    sheet.close("}");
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
