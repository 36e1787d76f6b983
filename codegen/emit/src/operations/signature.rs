//! The inputs and the output of an operation, as a caller sees them.

use counterpart_model::{
    Operation, Parameter, ParameterStyle, Place, Presence, RequestBody, Response, Status, Type,
};

use super::content::body_type;
use super::parameter::parameter_docs;
use super::{place_in_request, request_fields};
use crate::context::scope::Scope;
use crate::print::docs::{Paragraphs, one_line};

/// A parameter or the body.
pub(crate) struct Input<'c> {
    /// The field of the request.
    pub field: &'c str,
    /// The type, without the `Option` of an optional input.
    pub ty: String,
    pub docs: Paragraphs,
    pub is_required: bool,
    pub is_deprecated: bool,
    pub kind: InputKind,
}

/// How an argument becomes the request's field.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum InputKind {
    /// The argument has the field's type.
    Plain,
    /// The field is a `String`, which the argument converts into.
    Text,
    /// The field wraps the argument in `Unchecked`.
    Unchecked,
}

impl Input<'_> {
    /// Returns true if the argument for a required input is `impl Into<String>`.
    pub(crate) fn takes_text(&self) -> bool {
        self.kind == InputKind::Text
    }
}

/// What awaiting a call gives.
pub(crate) struct Output {
    pub ty: String,
    /// The path of the function that takes it from the response enum.
    pub from_response: String,
}

/// All inputs. The required ones come first, in the order of the request's constructor.
pub(crate) fn inputs<'c>(operation: &'c Operation, scope: &mut Scope<'_>) -> Vec<Input<'c>> {
    // The file imports the types that its scope has seen, and a struct of fields hides them.
    let mut hidden = request_fields(operation, scope).map(|_| scope.for_another_file());

    let mut inputs = Vec::new();
    for parameter in &operation.parameters {
        let is_required = parameter.presence == Presence::Required;
        let scope = hidden.as_mut().filter(|_| is_required).unwrap_or(scope);
        // An alias of `String` is spelled out, so that its argument also accepts a `&str`.
        let is_text = is_string(&parameter.ty)
            || matches!(scope.resolved(&parameter.ty), Type::Text(text) if text.is_string());
        inputs.push(Input {
            field: &parameter.name.rust,
            ty: if is_text { "String".to_owned() } else { scope.ty(&parameter.ty) },
            docs: with_empty_list(parameter_docs(parameter, scope), parameter, scope),
            is_required,
            is_deprecated: parameter.deprecated,
            kind: if is_text { InputKind::Text } else { InputKind::Plain },
        });
    }
    if let Some(body) = &operation.body {
        let scope = hidden.as_mut().filter(|_| body.required).unwrap_or(scope);
        let stem = format!("{}Body", operation.names.stem);
        let ty = body_type(&body.media, body.choice.as_ref(), &stem, scope);
        inputs.push(Input {
            field: &body.field,
            ty: ty.unwrap_or_else(|| "()".to_owned()),
            docs: Paragraphs::of_or(&body.docs, "The request body."),
            is_required: body.required,
            is_deprecated: false,
            kind: body_kind(operation, body),
        });
    }

    inputs.sort_by_key(|input| {
        (!input.is_required, input.is_required.then(|| argument_order(operation, input.field)))
    });
    inputs
}

/// Warns in the setter of an optional query list that an empty one isn't the same as none.
fn with_empty_list(docs: Paragraphs, parameter: &Parameter, scope: &Scope<'_>) -> Paragraphs {
    use ParameterStyle::{Form, PipeDelimited, SpaceDelimited};

    let is_optional_list = parameter.place == Place::Query
        && parameter.presence != Presence::Required
        && matches!(parameter.style, Form { .. } | SpaceDelimited | PipeDelimited)
        && matches!(scope.contract.types.behind(&parameter.ty), Type::Array(_));
    if !is_optional_list {
        return docs;
    }
    docs.and(format!(
        "An empty list is sent as `{}=`, which usually matches nothing. `None` omits the \
         parameter.",
        one_line(&parameter.name.wire)
    ))
}

/// The key by which the required input in this field is sorted among the arguments.
pub(crate) fn argument_order<'f>(operation: &Operation, field: &'f str) -> (usize, &'f str) {
    let name = field.trim_start_matches("r#");
    (place_in_request(operation, name), name)
}

/// The body if all successes have the same type of body, and otherwise the response enum. A header
/// field that a response gains therefore changes no output.
pub(crate) fn output(operation: &Operation, scope: &mut Scope<'_>) -> Output {
    let response = &operation.names.response;
    let inner = |ty| Output { ty, from_response: format!("{response}::into_inner") };
    if operation.policy.pass_through.is_some() {
        return inner(scope.import("counterpart::PassedResponse"));
    }

    let body_of = |response: &Response, scope: &mut Scope<'_>| {
        let stem = format!("{}{}", operation.names.stem, response.rust);
        body_type(&response.media, response.choice.as_ref(), &stem, scope)
    };
    // Another scope compares the types, since this one would import what it has seen.
    let mut spelling = scope.for_another_file();
    let mut bodies: Vec<_> =
        operation.responses.iter().map(|one| body_of(one, &mut spelling)).collect();
    bodies.dedup();

    // A caller has to tell a redirect or a 304 from a 204, although none has a body.
    let is_redirect =
        |one: &Response| matches!(one.status, Status::Exact(300..) | Status::Range(3));
    let has_outcomes = operation.responses.len() > 1 && operation.responses.iter().any(is_redirect);
    if bodies.len() > 1 || has_outcomes {
        return Output {
            ty: response.clone(),
            from_response: "::std::convert::identity".to_owned(),
        };
    }
    match operation.responses.first().and_then(|first| body_of(first, scope)) {
        Some(ty) => inner(ty),
        None => Output { ty: "()".to_owned(), from_response: "drop".to_owned() },
    }
}

fn body_kind(operation: &Operation, body: &RequestBody) -> InputKind {
    if operation.policy.defer_constraints {
        return InputKind::Unchecked;
    }
    match body.media.first().and_then(|media| media.content.single_type()) {
        Some(ty) if body.choice.is_none() && is_string(ty) => InputKind::Text,
        _ => InputKind::Plain,
    }
}

/// Returns true if the Rust type is `String` itself, by default or as the user's custom type.
fn is_string(ty: &Type) -> bool {
    match ty.own() {
        Some(custom) => custom.path == "String",
        None => matches!(ty, Type::Text(text) if text.is_string()),
    }
}
