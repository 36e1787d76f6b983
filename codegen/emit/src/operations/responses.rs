//! Responses.

use counterpart_model::{Docs, HeaderField, Media, Operation, Response, Status};

use super::{content, parameter, status, traits};
use crate::context::scope::Scope;
use crate::print::declaration::{Declaration, Entry};
use crate::print::docs::Paragraphs;

/// Returns a path such as `SignResponse::Created`.
pub(crate) fn response_variant(operation: &Operation, response: &Response) -> String {
    format!("{}::{}", operation.names.response, response.rust)
}

/// Returns true if a response's variant is a struct, because it also holds the status or headers.
pub(crate) fn has_named_fields(response: &Response) -> bool {
    !matches!(response.status, Status::Exact(_)) || !response.headers.is_empty()
}

/// Declares the enum of an operation's successful responses.
pub(super) fn declare_responses(operation: &Operation, scope: &mut Scope<'_>) -> Declaration {
    let names = &operation.names;
    if operation.policy.pass_through.is_some() {
        return Declaration {
            keyword: "passed_response",
            docs: Paragraphs::sentence(format!(
                "The response from the `{}` pass-through operation.",
                names.wire
            )),
            head: format!("pub enum {}", names.response),
            ..Declaration::default()
        };
    }
    let entries = operation
        .responses
        .iter()
        .map(|response| self::response(operation, response, scope))
        .collect();
    Declaration {
        keyword: "responses",
        docs: Paragraphs::sentence(format!("A successful response from `{}`.", names.wire)),
        attributes: traits::derives(
            "Clone, PartialEq",
            operation.responses.iter().flat_map(|one| &one.media),
        ),
        head: format!("pub enum {}", names.response),
        entries: Some(entries),
        clauses: inner_clause(operation, scope).into_iter().collect(),
        ..Declaration::default()
    }
}

/// `inner Ok(0: types::Pet) | Created(body);`, for the method `into_inner`. Its callers still
/// compile when a response gains a header.
fn inner_clause(operation: &Operation, scope: &mut Scope<'_>) -> Option<String> {
    let (first, others) = operation.responses.split_first()?;
    let mut body_type = |response: &Response| {
        let stem = format!("{}{}", operation.names.stem, response.rust);
        Some(content::body(&response.media, response.choice.as_ref(), &stem, scope)?.ty?.ty)
    };
    let ty = body_type(first)?;
    let mut clause = format!("inner {}({}: {ty})", first.rust, body_field(first));
    for other in others {
        if body_type(other)? != ty {
            return None;
        }
        clause.push_str(&format!(" | {}({})", other.rust, body_field(other)));
    }
    Some(clause + ";")
}

fn body_field(response: &Response) -> &'static str {
    if has_named_fields(response) { "body" } else { "0" }
}

fn response(operation: &Operation, response: &Response, scope: &mut Scope<'_>) -> Entry {
    let answer = Answer {
        status: response.status,
        rust: &response.rust,
        docs: &response.docs,
        headers: &response.headers,
        media: &response.media,
        choice: response.choice.as_ref(),
    };
    answer.entry(&operation.names.stem, scope)
}

/// A response that is not a coded problem. It becomes a variant.
pub(super) struct Answer<'a> {
    pub status: Status,
    /// The name of the variant.
    pub rust: &'a str,
    pub docs: &'a Docs,
    pub headers: &'a [HeaderField],
    pub media: &'a [Media],
    /// The enum over several media types.
    pub choice: Option<&'a String>,
}

impl Answer<'_> {
    /// Declares the variant. It has named fields if there is more than a body in it. `stem` is that
    /// of the operation.
    pub(super) fn entry(&self, stem: &str, scope: &mut Scope<'_>) -> Entry {
        let docs = Paragraphs::labelled(&format!("`{}`", status::sentence(self.status)), self.docs);
        let left = format!("{} {}", status::literal(self.status), self.rust);
        let body = content::body(self.media, self.choice, &format!("{stem}{}", self.rust), scope);
        if matches!(self.status, Status::Exact(_)) && self.headers.is_empty() {
            return match body {
                None => Entry::new(docs, left, String::new()),
                Some(body) => {
                    Entry::new(docs, format!("{left}({})", body.field_type()), body.alone())
                }
            };
        }
        let undocumented =
            |left: String, right: String| Entry::new(Paragraphs::default(), left, right);
        let mut inner: Vec<Entry> = Vec::new();
        if !matches!(self.status, Status::Exact(_)) {
            inner.push(undocumented("status: u16".to_owned(), "status".to_owned()));
        }
        inner.extend(self.headers.iter().map(|header| parameter::header(header, scope)));
        inner.extend(body.map(|body| {
            undocumented(format!("body: {}", body.field_type()), body.with_presence("required"))
        }));
        Entry { docs, left, inner, ..Entry::default() }
    }
}
