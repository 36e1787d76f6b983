//! Calls of handlers: a `match` over the names of operations.

use counterpart_model::interface::Difference;
use counterpart_model::runtime::Capability;
use counterpart_model::{
    Content, Object, Operation, Page, Presence, Response, Rows, Shape, Status, Type, TypeId,
};

use super::service::handler_types;
use super::writes_audit;
use crate::legacy;
use crate::operations::plain_success;
use crate::print::Sheet;
use crate::print::literal::string;
use crate::scope::Scope;

/// Expressions that are in scope where handlers are called.
pub(super) struct Targets<'a> {
    /// The implementation of the trait: `handlers`.
    pub handlers: &'a str,
    /// The implementation of `Audit`: `audit`.
    pub audit: &'a str,
    /// The path of the generated modules: `crate`.
    pub root: &'a str,
}

/// Returns true if the audit records of an operation have a context, which the implementation of
/// `Audit` provides.
pub(super) fn has_audit_context(operation: &Operation) -> bool {
    let context = operation.policy.audit.as_ref().is_some_and(|audit| !audit.context.is_empty());
    writes_audit(operation) && context
}

pub(super) fn print_match<'o>(
    operations: impl Iterator<Item = &'o Operation>,
    targets: &Targets<'_>,
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    sheet.open("match exchange.operation() {");
    for operation in operations {
        let name = string(&operation.names.wire);
        let method = &operation.names.method;
        let policy = &operation.policy;
        let arguments =
            if policy.pass_through.is_some() { "call, request, original" } else { "call, request" };
        let call =
            legacy::handler_call(format!("{}.{method}({arguments})", targets.handlers), scope);
        let call = format!("|{arguments}| {call}");
        if policy.pass_through.is_some() {
            sheet.code(format!("{name} => exchange.pass_through({call}),"));
        } else if policy.rows.is_none() && policy.page.is_none() && !writes_audit(operation) {
            let respond = respond_call(operation, &call, targets.root, scope);
            sheet.code(format!("{name} => exchange.{respond},"));
        } else {
            sheet.open(format!("{name} => exchange.respond_then("));
            sheet.code(format!("{call},"));
            print_completion(operation, targets, scope, sheet);
            sheet.close("),");
        }
    }
    sheet.line("_ => exchange.unknown(),");
    sheet.close("}");
}

/// Returns the `Exchange` method call for an operation whose response needs no completion.
fn respond_call(operation: &Operation, handler: &str, root: &str, scope: &mut Scope<'_>) -> String {
    let wrap = match plain_success(operation, scope.interface) {
        Some(response) if response.media.is_empty() => {
            format!(", |()| {}", variant(operation, response))
        }
        Some(response) => format!(", {}", variant(operation, response)),
        None => String::new(),
    };

    if scope.interface.has(Difference::HandlerResults) && scope.runtime.has(Capability::Adapters) {
        scope.import_macro("adapter");
        let (request, result) = handler_types(operation, root, scope);
        format!("respond_by(adapter!({request}, {result}{wrap}), {handler})")
    } else if wrap.is_empty() {
        format!("respond({handler})")
    } else {
        format!("respond_with({handler}{wrap})")
    }
}

/// `SignResponse::Created`
fn variant(operation: &Operation, response: &Response) -> String {
    format!("{}::{}", operation.names.response, response.rust)
}

/// Prints the closure that completes a response: it removes rows, seals the cursor and writes the
/// audit record.
fn print_completion(
    operation: &Operation,
    targets: &Targets<'_>,
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    let policy = &operation.policy;
    let page =
        page_pattern(operation, scope).filter(|_| policy.rows.is_some() || policy.page.is_some());
    let binding = if page.is_some() { "mut response" } else { "response" };
    if let Some(response) = plain_success(operation, scope.interface) {
        let (body, field) = if response.media.is_empty() { ("()", "") } else { ("body", "(body)") };
        sheet.open(format!("move |{body}, completion| async move {{"));
        sheet.code(format!("let {binding} = {}{field};", variant(operation, response)));
    } else {
        sheet.open(format!("move |{binding}, completion| async move {{"));
    }
    if let Some((pattern, id)) = page {
        let is_only = operation.responses.len() == 1;
        if is_only {
            sheet.code(format!("let {pattern} = &mut response;"));
        } else {
            sheet.open(format!("if let {pattern} = &mut response {{"));
        }
        policy.rows.iter().for_each(|rows| print_rows(rows, id, scope, sheet));
        policy.page.iter().for_each(|page| print_seal(page, id, scope, sheet));
        if !is_only {
            sheet.close("}");
        }
    }
    if writes_audit(operation) {
        let context = if has_audit_context(operation) {
            format!("{}.{}(&response)", targets.audit, operation.names.method)
        } else {
            scope.import("counterpart::server::Nothing")
        };
        sheet.code(format!("completion.audit({context}).await?;"));
    }
    sheet.line("Ok(response)");
    sheet.close("},");
}

fn print_rows(rows: &Rows, page: TypeId, scope: &Scope<'_>, sheet: &mut Sheet) {
    let id = row_id(rows, page, scope);
    sheet.code(format!("completion.rows(&mut page.{}, |row| {id}).await?;", rows.items.rust));
}

fn print_seal(page: &Page, id: TypeId, scope: &Scope<'_>, sheet: &mut Sheet) {
    let field = format!("&mut page.{}", page.next.rust);
    let next = object(&Type::Named(id), scope)
        .and_then(|(_, object)| object.members.iter().find(|member| member.name == page.next));
    // A cursor that can be missing or null is in two `Option`s.
    if next.is_some_and(|next| {
        next.presence != Presence::Required && matches!(next.ty, Type::Nullable(_))
    }) {
        sheet.open(format!("if let Some(next) = {field} {{"));
        sheet.line("completion.seal(next)?;");
        sheet.close("}");
    } else {
        sheet.code(format!("completion.seal({field})?;"));
    }
}

/// The variant with the page as a pattern, and the type of the page.
pub(crate) fn page_pattern(operation: &Operation, scope: &Scope<'_>) -> Option<(String, TypeId)> {
    let policy = &operation.policy;
    let items = policy
        .page
        .as_ref()
        .map(|page| &page.items)
        .or(policy.rows.as_ref().map(|rows| &rows.items))?;
    let page = |response: &Response| {
        let [media] = response.media.as_slice() else { return None };
        let Content::Json(ty) = &media.content else { return None };
        let (id, object) = object(ty, scope)?;
        object.members.iter().any(|member| member.name == *items).then_some(id)
    };
    let (response, id) =
        operation.responses.iter().find_map(|response| Some((response, page(response)?)))?;
    let name = variant(operation, response);
    let is_tuple = matches!(response.status, Status::Exact(_)) && response.headers.is_empty();
    let pattern =
        if is_tuple { format!("{name}(page)") } else { format!("{name} {{ body: page, .. }}") };
    Some((pattern, id))
}

fn object<'s>(ty: &Type, scope: &'s Scope<'_>) -> Option<(TypeId, &'s Object)> {
    let (Type::Named(id) | Type::Boxed(id)) = scope.resolved(ty) else { return None };
    match &scope.contract.types.get(*id).shape {
        Shape::Object(object) => Some((*id, object)),
        _ => None,
    }
}

/// An expression for the id of a row as text.
fn row_id(rows: &Rows, page: TypeId, scope: &Scope<'_>) -> String {
    let field = format!("row.{}", rows.id.rust);
    let Shape::Object(object) = &scope.contract.types.get(page).shape else {
        return format!("{field}.to_string()");
    };
    let items =
        object.members.iter().find(|member| member.name == rows.items).map(|member| &member.ty);
    let item = items.and_then(|ty| match scope.resolved(ty) {
        Type::Array(array) => self::object(&array.items, scope),
        _ => None,
    });
    let id = item.and_then(|(_, item)| item.members.iter().find(|member| member.name == rows.id));
    let inner = id.and_then(|member| match scope.resolved(&member.ty) {
        Type::Named(id) => Some(&scope.contract.types.get(*id).shape),
        _ => None,
    });
    match inner {
        Some(Shape::Newtype(Type::Text(text))) if text.is_string() => {
            format!("{field}.to_string()")
        }
        Some(Shape::Newtype(_)) => format!("{field}.get().to_string()"),
        _ => format!("{field}.to_string()"),
    }
}
