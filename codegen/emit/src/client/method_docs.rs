//! The documentation of an operation's method.
//!
//! A caller's code names neither the request nor the error enum, so an editor shows only this text.

use counterpart_model::Operation;

use crate::operations::{Input, output, request_fields};
use crate::print::docs::{Paragraphs, one_line};
use crate::scope::Scope;
use crate::server::operation_docs;

/// The text of the operation, a list of the arguments, and links to the result and the errors.
pub(super) fn method_docs(
    operation: &Operation,
    inputs: &[Input<'_>],
    scope: &mut Scope<'_>,
) -> Paragraphs {
    let mut docs = operation_docs(operation);
    if let Some(url) = scope.contract.own_url(operation) {
        docs = docs.and(format!("This operation has its own server, `{}`.", one_line(&url)));
    }

    let item = |input: &Input<'_>| input.docs.clone().with_label(&format!("`{}`", input.field));
    let arguments: Vec<_> = inputs.iter().filter(|input| input.is_required).map(item).collect();
    if !arguments.is_empty() {
        let lead = match request_fields(operation, scope) {
            Some(fields) => format!("Arguments (passed in [`{fields}`]):"),
            None => "Arguments:".to_owned(),
        };
        docs = docs.and(lead).and_list(arguments);
    }

    let result = linked_type(&output(operation, scope).ty);
    if operation.errors.is_empty() {
        docs.and(format!("Returns {result} on success. This operation has no documented errors."))
    } else {
        docs.and(format!(
            "Returns {result} on success. See [`{}`] for the documented errors.",
            operation.names.error
        ))
    }
}

/// A Rust type as Markdown. `Vec<types::Pet>` links to `Pet`, where rustdoc would choose `Vec`.
/// The path of a user's type is no link, since that type may be private.
fn linked_type(ty: &str) -> String {
    let mut paths = ty.split(['<', '>', '(', ')', ',', ' ']);
    match paths.find(|path| path.starts_with("types::")) {
        Some(schema) if schema != ty => format!("[`{ty}`]({schema})"),
        None if !ty.chars().all(char::is_alphanumeric) => format!("`{ty}`"),
        _ => format!("[`{ty}`]"),
    }
}
