//! Requests.

use counterpart_model::{Operation, PathTemplate, Place, Presence, RequestBody, Scheme};

use super::{content, parameter, traits};
use crate::context::scope::Scope;
use crate::print::declaration::{Declaration, Entry};
use crate::print::docs::Paragraphs;
use crate::print::literal::{joined, string};
use crate::types::building::constructor;
use crate::types::named_arguments::{Kind, fields_struct};

/// Declares the struct with the parameters and the body of an operation.
pub(super) fn declare_request(
    operation: &Operation,
    rivals: &[&PathTemplate],
    scope: &mut Scope<'_>,
) -> Declaration {
    let names = &operation.names;
    let server =
        scope.contract.own_url(operation).map_or_default(|url| format!(" at {}", string(&url)));
    let path = string(&path_with_query(operation)) + &server + &exceptions(rivals);
    let security = security(operation, &scope.contract.schemes);
    let mut entries: Vec<Entry> = operation
        .parameters
        .iter()
        .map(|one| parameter::parameter(operation, one, scope))
        .collect();
    entries.extend(operation.body.as_ref().map(|body| self::body(operation, body, scope)));
    let media = operation.request_media().iter();
    let mut attributes = traits::derives("Clone", media);
    attributes.extend(scope.non_exhaustive());
    let order = |field: &str| place_in_request(operation, field);
    let constructor = constructor(&entries, request_fields(operation, scope), order);
    Declaration {
        keyword: "request",
        struct_name: Some(names.request.clone()),
        docs: Paragraphs::sentence(format!("The request type for `{}`.", names.wire)),
        attributes,
        head: format!(
            "pub struct {}: {} {path}{security}",
            names.request,
            operation.method.as_str()
        ),
        clauses: vec![constructor],
        entries: Some(entries),
        ..Declaration::default()
    }
}

/// The struct that `new` of the request and the client's method take, if arguments could be
/// confused. The parameters of the path and the body cannot, since their places are obvious.
pub(crate) fn request_fields(operation: &Operation, scope: &Scope<'_>) -> Option<String> {
    let parameters = operation.parameters.iter();
    let unordered =
        parameters.filter(|one| one.presence == Presence::Required && one.place != Place::Path);
    fields_struct(&operation.names.request, unordered.map(|one| Kind::of(&one.ty, scope)), scope)
}

/// Path parameters come first, in the order of the path, and the body last.
pub(crate) fn place_in_request(operation: &Operation, field: &str) -> usize {
    let is_body = operation.body.as_ref().is_some_and(|body| body.field == field);
    let parameter = operation
        .parameters
        .iter()
        .find(|parameter| parameter.name.rust.trim_start_matches("r#") == field);
    let in_path = parameter.filter(|parameter| parameter.place == Place::Path);
    let position = in_path
        .and_then(|parameter| operation.path.text.find(&format!("{{{}}}", parameter.name.wire)));
    position.unwrap_or(if is_body { usize::MAX } else { usize::MAX - 1 })
}

/// The path template, with the query that the contract writes into it: `/messages?beta=true`.
fn path_with_query(operation: &Operation) -> String {
    let pairs: Vec<String> =
        operation.path.query.iter().map(|(name, value)| format!("{name}={value}")).collect();
    let text = &operation.path.text;
    if pairs.is_empty() { text.clone() } else { format!("{text}?{}", pairs.join("&")) }
}

/// ` except ["/pets/mine"]`
fn exceptions(rivals: &[&PathTemplate]) -> String {
    let rivals = joined(rivals.iter().map(|path| string(&path.text)));
    if rivals.is_empty() { rivals } else { format!(" except [{rivals}]") }
}

/// ` [["bearer"], ["key", "basic"]]`
fn security(operation: &Operation, schemes: &[Scheme]) -> String {
    if operation.security.ignores_credentials && !schemes.is_empty() {
        return " [[]]".to_owned();
    }
    let alternatives = operation.security.alternatives.iter().map(|alternative| {
        let schemes = alternative.schemes.iter().filter_map(|(id, _)| schemes.get(id.0 as usize));
        format!("[{}]", joined(schemes.map(|scheme| string(&scheme.name.wire))))
    });
    let alternatives = joined(alternatives);
    if alternatives.is_empty() { String::new() } else { format!(" [{alternatives}]") }
}

fn body(operation: &Operation, body: &RequestBody, scope: &mut Scope<'_>) -> Entry {
    let stem = format!("{}Body", operation.names.stem);
    let Some(mut written) = content::body(&body.media, body.choice.as_ref(), &stem, scope) else {
        return Entry::default();
    };
    if body.choice.is_none()
        && let Some(content) = content::json_form(body, scope)
    {
        written.content = content;
    }
    let mut ty = written.field_type();
    if operation.policy.defer_constraints {
        ty.ty = format!("{}<{}>", scope.import("counterpart::Unchecked"), ty.ty);
    }
    let presence = if body.required { Presence::Required } else { Presence::Optional };
    if !body.required {
        ty = ty.within("Option", scope);
    }
    let right = written.with_presence(parameter::presence(&presence));
    let entry = Entry::new(Paragraphs::of(&body.docs), format!("pub {}: {ty}", body.field), right);
    Entry { required: body.required, ..entry }
}
