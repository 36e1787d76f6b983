//! The `wait` method, which polls until a long-running operation finishes.

use counterpart_model::{
    Content, Format, Literal, LongRunning, Operation, Presence, Response, Shape, Status, Type,
};

use crate::context::scope::Scope;
use crate::operations::{has_named_fields, response_variant};
use crate::print::docs::one_line;
use crate::print::literal::{integer, string};
use crate::print::{NO_WRAP, Sheet, template};

/// How a client polls a long-running operation.
pub(super) struct Polling<'c> {
    operation: &'c Operation,
    rule: &'c LongRunning,
    /// The operation that reports progress.
    pub poll: &'c Operation,
    /// The response to `operation` that says the work has started.
    accepted: &'c Response,
    /// The result of [`running_pattern`].
    running: String,
}

impl<'c> Polling<'c> {
    /// Returns `None` unless the operation is long-running.
    pub(super) fn for_operation<'s: 'c>(
        operation: &'c Operation,
        scope: &mut Scope<'s>,
    ) -> Option<Self> {
        let rule = operation.policy.long_running.as_ref()?;
        let poll = scope.contract.operations.get(rule.poll)?;
        let status = Status::Exact(rule.status);
        let accepted = operation.responses.iter().find(|response| response.status == status)?;
        let running = running_pattern(poll, rule, scope)?;
        Some(Self { operation, rule, poll, accepted, running })
    }

    pub(super) fn print_wait_method(&self, scope: &mut Scope<'_>, sheet: &mut Sheet) {
        let wait = scope.import("counterpart::client::Wait");
        let request = &self.operation.names.request;
        let poll_request = &self.poll.names.request;
        let poll_id = one_line(&self.poll.names.wire);

        sheet.blank();
        template!(
            sheet,
            "
            /// Sends the request, then polls `{poll_id}` until the operation finishes.
            pub fn wait(self) -> {wait}<{request}, {poll_request}> {{
                self.0.into_wait(
                    {arguments}
                )
            }}
            ",
            arguments => self.print_arguments(scope, sheet),
        );
    }

    /// Prints the arguments that tell the runtime when to poll, what to send, and whether the work
    /// is still running.
    pub(super) fn print_arguments(&self, scope: &mut Scope<'_>, sheet: &mut Sheet) {
        let polling = scope.import("counterpart::client::Polling");
        let interval_ms = integer(self.rule.interval_ms.into());
        let wait_ms = integer(self.rule.wait_ms.into());
        let accepted = body_pattern(self.operation, self.accepted);
        let poll_request = self.poll_request(scope);
        let running = &self.running;

        template!(
            sheet,
            "
            {polling} {{ interval_ms: {interval_ms}, wait_ms: {wait_ms} }},{NO_WRAP}
            |response| match response {{
                {accepted} => Some({poll_request}),
                {other_responses}
            }},
            |response| matches!(response, {running}),
            ",
            other_responses => if self.operation.responses.len() > 1 {
                sheet.line("_ => None,");
            },
        );
    }

    /// Returns an expression like `GetJobRequest { id: body.job_id.clone(), verbose: None }`.
    fn poll_request(&self, scope: &Scope<'_>) -> String {
        let request = &self.poll.names.request;
        let id_field = &self.rule.poll_parameter.rust;
        let id_property = &self.rule.id.rust;

        let mut clone = ".clone()";
        let mut other_fields = String::new();
        for parameter in &self.poll.parameters {
            if parameter.name != self.rule.poll_parameter {
                let field = &parameter.name.rust;
                other_fields.push_str(&format!(", {field}: None"));
            } else if is_copy(&parameter.ty, scope) {
                clone = "";
            }
        }
        format!("{request} {{ {id_field}: body.{id_property}{clone}{other_fields} }}")
    }
}

/// Returns true for a `Copy` scalar, or a newtype around one.
fn is_copy(ty: &Type, scope: &Scope<'_>) -> bool {
    let mut ty = scope.resolved(ty);
    if let Type::Named(id) = ty
        && let Shape::Newtype(inner) = &scope.contract.types.get(*id).shape
    {
        ty = scope.resolved(inner);
    }
    match ty {
        Type::Integer(_) | Type::Number(_) | Type::Boolean => true,
        Type::Text(text) => text.format == Some(Format::Uuid),
        _ => false,
    }
}

/// Returns a pattern that matches `response` and binds its `body`.
fn body_pattern(operation: &Operation, response: &Response) -> String {
    let variant = response_variant(operation, response);
    let fields = if has_named_fields(response) { " { body, .. }" } else { "(body)" };
    format!("{variant}{fields}")
}

/// Returns a pattern that matches a poll's response while the work is running, such as
/// `GetJobResponse::Ok(body) if body.state == types::State::Running`.
fn running_pattern(poll: &Operation, rule: &LongRunning, scope: &mut Scope<'_>) -> Option<String> {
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

        let pattern = body_pattern(poll, response);
        let field = &member.name.rust;
        let value = running_value(&rule.running_value, &member.ty, scope);
        return Some(if member.presence == Presence::Required {
            format!("{pattern} if body.{field} == {value}")
        } else {
            format!("{pattern} if body.{field} == Some({value})")
        });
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
