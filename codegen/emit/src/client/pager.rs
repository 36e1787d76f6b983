//! Methods that return a pager, for operations that a rule for pages covers.

use counterpart_model::{Operation, PageInput, Paging, PagingStyle};

use super::pages::derived_method;
use crate::decoding::decode_value;
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::literal::{integer, list, string};
use crate::scope::Scope;

/// Prints the method, if a rule covers the operation.
pub(super) fn print_pager_method(operation: &Operation, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let (Some(paging), Some(body)) = (&operation.policy.paging, operation.page_body()) else {
        return;
    };
    let contract = scope.contract;
    // The rule was checked with the types of the document. Arranging them for Rust changes no path
    // in a response.
    let Some(item) = contract.types.item_at(body.ty, &paging.items) else { return };
    let names = &operation.names;
    let request = &names.request;
    let response = &names.response;
    let error = &names.error;
    let method = derived_method(operation, "pager", contract);
    let pager = scope.import("counterpart::client::Pager");
    let returned = format!("{pager}<'_, {response}, {error}, {}>", scope.ty(item));
    scope.name_patterns_after(&method);
    sheet.blank();
    sheet.docs(&Paragraphs::sentence(format!(
        "Streams the items of all pages of `{}`, beginning with the page that `request` asks for.",
        names.wire
    )));
    crate::deprecation::print_for_method(operation, scope, sheet);
    sheet.open(format!("pub fn {method}(&self, request: &{request}) -> {returned} {{"));
    sheet.code(format!("let paging = {};", description(paging, body.accept, scope)));
    sheet.code(format!(
        "self.0.pager(request, paging, {})",
        decode_value(item, scope).typed_closure()
    ));
    sheet.close("}");
}

/// `Paging::offset(PageInput::Query("skip")).items(&["data"])`
fn description(paging: &Paging, accept: Option<&str>, scope: &mut Scope<'_>) -> String {
    let style = match &paging.style {
        PagingStyle::Cursor { input, next } => {
            format!("cursor({}, {})", place(input, scope), path(next))
        }
        PagingStyle::LastItem { input } => format!("last_item({})", place(input, scope)),
        PagingStyle::PageNumber { input, first, is_stated } => {
            let constructor = if *is_stated { "pages_from" } else { "page_number" };
            format!("{constructor}({}, {})", place(input, scope), integer((*first).into()))
        }
        PagingStyle::Offset { input, first: Some(first) } => {
            format!("offsets_from({}, {})", place(input, scope), integer((*first).into()))
        }
        PagingStyle::Offset { input, first: None } => format!("offset({})", place(input, scope)),
        PagingStyle::Link => "link()".to_owned(),
        PagingStyle::NextUrl { next } => format!("next_url({})", path(next)),
    };
    let unless_empty = |names: &[String]| (!names.is_empty()).then(|| path(names));
    let options = [
        ("items", unless_empty(&paging.items)),
        ("id", unless_empty(&paging.id)),
        ("more", paging.more.as_deref().map(path)),
        ("done", paging.done.as_deref().map(path)),
        ("total", paging.total.as_deref().map(path)),
        ("page_count", paging.page_count.as_deref().map(path)),
        ("limit", paging.limit.as_ref().map(|input| place(input, scope))),
        ("accept", accept.map(string)),
    ];
    let calls: String = options
        .into_iter()
        .filter_map(|(name, value)| Some(format!(".{name}({})", value?)))
        .collect();
    format!("{}::{style}{calls}", scope.import("counterpart::client::Paging"))
}

fn place(input: &PageInput, scope: &mut Scope<'_>) -> String {
    let ty = scope.import("counterpart::client::PageInput");
    match input {
        PageInput::Query(name) => format!("{ty}::Query({})", string(name)),
        PageInput::Body(names) => format!("{ty}::Body({})", path(names)),
    }
}

fn path(names: &[String]) -> String {
    list(names.iter().map(|name| string(name)))
}
