//! The documentation of an operation's method.
//!
//! A caller's code names neither the request nor the error enum, so an editor shows only this text.

use counterpart_model::{Operation, Status};

use crate::context::scope::Scope;
use crate::operations::{Input, output, request_fields};
use crate::print::docs::Paragraphs;
use crate::server::operation_docs;

/// Returns the operation's description, its arguments, and links to its result and errors.
pub(super) fn method_docs(
    operation: &Operation,
    inputs: &[Input<'_>],
    scope: &mut Scope<'_>,
) -> Paragraphs {
    let mut docs = operation_docs(operation);
    if let Some(url) = scope.contract.own_url(operation) {
        docs = docs.and(format!("This operation has its own server, `{url}`."));
    }

    let arguments: Vec<_> = inputs
        .iter()
        .filter(|input| input.is_required)
        .map(|input| input.docs.clone().with_label(&format!("`{}`", input.field)))
        .collect();
    if !arguments.is_empty() {
        let lead = match request_fields(operation, scope) {
            Some(fields) => format!("Arguments (passed in [`{fields}`]):"),
            None => "Arguments:".to_owned(),
        };
        docs = docs.and(lead).and_list(arguments);
    }

    let output = output(operation, scope).ty;
    if output != operation.names.response && has_whole_and_partial_content(operation) {
        docs = docs.and(
            "**The result doesn't distinguish 200 from 206**, and a server that ignores `Range` \
             sends the whole content. To resume a download, call `.reply()` and check its status.",
        );
    }

    let result = linked_type(&output);
    if operation.errors.is_empty() {
        docs.and(format!("Returns {result} on success. This operation has no documented errors."))
    } else {
        let error = &operation.names.error;
        docs.and(format!("Returns {result} on success. See [`{error}`] for the documented errors."))
    }
}

fn has_whole_and_partial_content(operation: &Operation) -> bool {
    let has = |status| operation.responses.iter().any(|response| response.status == status);
    has(Status::Exact(206)) && (has(Status::Exact(200)) || has(Status::Range(2)))
}

/// Formats a Rust type as Markdown.
///
/// `Vec<types::Pet>` links to `Pet`, where rustdoc would choose `Vec`. A custom type's path isn't
/// linked, since the type may be private.
fn linked_type(ty: &str) -> String {
    let mut paths = ty.split(['<', '>', '(', ')', ',', ' ']);
    match paths.find(|path| path.starts_with("types::")) {
        Some(schema) if schema != ty => format!("[`{ty}`]({schema})"),
        None if !ty.chars().all(char::is_alphanumeric) => format!("`{ty}`"),
        _ => format!("[`{ty}`]"),
    }
}
