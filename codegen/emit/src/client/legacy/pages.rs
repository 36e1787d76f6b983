//! The `_pages` and `_pager` methods, which stream a paginated operation's items.

use counterpart_model::{Member, Name, Operation, OperationNames, Presence, Shape, Type};

use crate::client::list::PagedList;
use crate::client::names::is_from_document;
use crate::context::deprecation;
use crate::context::scope::Scope;
use crate::print::docs::one_line;
use crate::print::free_name::first_free;
use crate::print::{Sheet, template};
use crate::server::page_pattern;
use crate::types::decoding::decode_value;

/// Prints the `_pager` method, if a pagination rule covers the operation.
pub(super) fn print_pager_method(operation: &Operation, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let Some(list) = PagedList::for_rule(operation, scope) else { return };
    let OperationNames { request, response, error, .. } = &operation.names;
    let operation_id = one_line(&operation.names.wire);
    let method = suffixed_method_name(operation, "pager", scope);
    scope.name_patterns_after(&method);
    let pager = scope.import("counterpart::client::Pager");
    let item = scope.ty(list.item);
    let decode_item = decode_value(list.item, scope).typed_closure();
    let paging = list.paging;

    sheet.blank();
    template!(
        sheet,
        "
        /// Streams the items from every page of `{operation_id}`, starting at the page that
        /// `request` specifies.
        {deprecated}
        pub fn {method}(&self, request: &{request}) -> {pager}<'_, {response}, {error}, {item}> {{
            let paging = {paging};
            self.0.pager(request, paging, {decode_item})
        }}
        ",
        deprecated => deprecation::print_for_method(operation, scope, sheet),
    );
}

/// Prints the `_pages` method, if the operation has `x-counterpart.page`.
pub(super) fn print_pages_method(operation: &Operation, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let Some(page) = &operation.policy.page else { return };
    let Some((page_pattern, id)) = page_pattern(operation, scope) else { return };
    let Shape::Object(object) = &scope.contract.types.get(id).shape else { return };

    let OperationNames { request, response, error, .. } = &operation.names;
    let operation_id = one_line(&operation.names.wire);
    let method = suffixed_method_name(operation, "pages", scope);
    let pages = scope.import("counterpart::client::Pages");
    let item = scope.ty(&page.item);
    let position = scope.ty(&page.cursor.position);
    let cursor_field = &page.cursor.parameter.rust;
    let items = items_expression(&page.items, &object.members);
    let next_cursor = cursor_expression(&page.next, &object.members, scope);

    sheet.blank();
    template!(
        sheet,
        "
        /// Streams the items from every page of `{operation_id}`.
        {deprecated}
        pub fn {method}(&self, request: {request}) \
            -> {pages}<'_, {request}, {response}, {error}, {item}, {position}> {{
            self.0.pages(
                request,
                |request, cursor| request.{cursor_field} = Some(cursor),
                |response| match response {{
                    {page_pattern} => Some(({items}, {next_cursor})),
                    {other_responses}
                }},
            )
        }}
        ",
        deprecated => deprecation::print_for_method(operation, scope, sheet),
        other_responses => if operation.responses.len() > 1 {
            sheet.line("_ => None,");
        },
    );
}

/// Returns an expression for a page's items, as a `Vec`.
fn items_expression(name: &Name, members: &[Member]) -> String {
    let field = &name.rust;
    if members.iter().any(|member| member.name == *name && member.presence != Presence::Required) {
        format!("page.{field}.unwrap_or_default()")
    } else {
        format!("page.{field}")
    }
}

/// Returns an expression for a page's next cursor, in exactly one `Option`.
fn cursor_expression(name: &Name, members: &[Member], scope: &Scope<'_>) -> String {
    let field = &name.rust;
    let Some(member) = members.iter().find(|member| member.name == *name) else {
        return format!("page.{field}");
    };

    let is_optional = member.presence != Presence::Required;
    let is_nullable = matches!(scope.resolved(&member.ty), Type::Nullable(_));
    match (is_optional, is_nullable) {
        (true, true) => format!("page.{field}.flatten()"),
        (false, false) => format!("Some(page.{field})"),
        _ => format!("page.{field}"),
    }
}

/// Returns a name like `list_pets_pages`, or `list_pets_pages_2` if the document uses that name.
fn suffixed_method_name(operation: &Operation, suffix: &str, scope: &Scope<'_>) -> String {
    let method = operation.names.method.trim_start_matches("r#");
    let name = format!("{method}_{suffix}");
    first_free(&name, |name| is_from_document(name, scope.contract, scope.interface))
}
