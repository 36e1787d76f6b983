//! Methods that request one page after another, and stream the items.

use counterpart_model::{Member, Name, Operation, Page, Presence, Shape, Type, TypeId};

use super::derived_method;
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::scope::Scope;
use crate::server::page_pattern;

/// Prints the method, if the operation has pages.
pub(super) fn print_pages_method(operation: &Operation, scope: &mut Scope<'_>, sheet: &mut Sheet) {
    let Some(page) = &operation.policy.page else { return };
    let Some((pattern, id)) = page_pattern(operation, scope) else { return };
    let names = &operation.names;
    let pages = scope.import("counterpart::client::Pages");
    let request = &names.request;
    let response = &names.response;
    let error = &names.error;
    let item = scope.ty(&page.item);
    let position = scope.ty(&page.cursor.position);
    let method = derived_method(operation, "pages", scope.contract);
    let returned = format!("{pages}<'_, {request}, {response}, {error}, {item}, {position}>");
    sheet.blank();
    sheet.docs(&Paragraphs::sentence(format!(
        "Streams the items from every page of `{}`.",
        names.wire
    )));
    crate::deprecation::print_for_method(operation, scope, sheet);
    sheet.open(format!("pub fn {method}(&self, request: {request}) -> {returned} {{"));
    sheet.open("self.0.pages(");
    sheet.line("request,");
    sheet.code(format!("|request, cursor| request.{} = Some(cursor),", page.cursor.parameter.rust));
    sheet.open("|response| match response {");
    sheet.code(format!("{pattern} => Some(({})),", items_and_cursor(page, id, scope)));
    if operation.responses.len() > 1 {
        sheet.line("_ => None,");
    }
    sheet.close("},");
    sheet.close(")");
    sheet.close("}");
}

/// Expressions for the items of a page and for the next cursor. Both may be optional in the
/// contract.
fn items_and_cursor(page: &Page, id: TypeId, scope: &Scope<'_>) -> String {
    let Shape::Object(object) = &scope.contract.types.get(id).shape else { return String::new() };
    let member = |name: &Name| object.members.iter().find(|member| member.name == *name);
    let nullable = |member: &&Member| matches!(scope.resolved(&member.ty), Type::Nullable(_));
    let items = member(&page.items);
    let next = member(&page.next);
    let required = |member: &&Member| member.presence == Presence::Required;
    let items_missing = items.is_some_and(|member| !required(&member));
    let items = format!(
        "page.{}{}",
        page.items.rust,
        if items_missing { ".unwrap_or_default()" } else { "" }
    );
    let next = match next {
        Some(member) if !required(&member) && nullable(&member) => {
            format!("page.{}.flatten()", page.next.rust)
        }
        Some(member) if required(&member) && !nullable(&member) => {
            format!("Some(page.{})", page.next.rust)
        }
        _ => format!("page.{}", page.next.rust),
    };
    format!("{items}, {next}")
}
