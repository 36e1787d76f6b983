//! The closure that completes a handler's response before it's sent.
//!
//! It removes the rows that the caller may not see, seals the cursor and writes the audit record:
//!
//! ```text
//! move |body, completion| async move {
//!     let mut response = ListPetsResponse::Ok(body);
//!     let ListPetsResponse::Ok(page) = &mut response;
//!     completion.rows(&mut page.items, |row| row.id.to_string()).await?;
//!     completion.seal(&mut page.next)?;
//!     completion.audit(self.audit.list_pets(&response)).await?;
//!     Ok(response)
//! },
//! ```

use counterpart_model::{Content, Member, Name, Operation, Presence, Rows, Shape, Type, TypeId};

use super::audit::{has_context_method, writes_audit};
use crate::context::scope::Scope;
use crate::operations::{has_named_fields, plain_success, response_variant};
use crate::print::{Sheet, template};

/// Prints the closure. `audit` is the expression for the `Audit` implementation.
pub(super) fn print_completion(
    operation: &Operation,
    audit: &str,
    scope: &mut Scope<'_>,
    sheet: &mut Sheet,
) {
    let method = &operation.names.method;
    let page = page_pattern(operation, scope);
    let binding = if page.is_some() { "mut response" } else { "response" };
    let plain_response = plain_success(operation);
    let (handler_output, variant_fields) = match plain_response {
        Some(response) if response.media.is_empty() => ("()", ""),
        Some(_) => ("body", "(body)"),
        None => (binding, ""),
    };

    template!(
        sheet,
        "
        move |{handler_output}, completion| async move {{
            {wrap_body}
            {update_page}
            {write_audit}
            Ok(response)
        }},
        ",
        wrap_body => if let Some(response) = plain_response {
            let variant = response_variant(operation, response);
            sheet.code(format!("let {binding} = {variant}{variant_fields};"));
        },
        update_page => if let Some(page) = &page {
            print_page_update(operation, page, scope, sheet);
        },
        write_audit => if has_context_method(operation) {
            sheet.code(format!("completion.audit({audit}.{method}(&response)).await?;"));
        } else if writes_audit(operation) {
            let nothing = scope.server_item("Nothing");
            sheet.code(format!("completion.audit({nothing}).await?;"));
        },
    );
}

/// Returns a pattern that binds `page`, such as `ListPetsResponse::Ok(page)`, and the page's type.
///
/// The page is the first JSON response that has the `items` property of the operation's `page` or
/// `rows` policy.
fn page_pattern(operation: &Operation, scope: &Scope<'_>) -> Option<(String, TypeId)> {
    let items = match &operation.policy.page {
        Some(page) => &page.items,
        None => &operation.policy.rows.as_ref()?.items,
    };
    operation.responses.iter().find_map(|response| {
        let [media] = response.media.as_slice() else { return None };
        let Content::Json(ty) = &media.content else { return None };
        let page_type = definition_id(ty, scope)?;
        find_member(page_type, items, scope)?;

        let variant = response_variant(operation, response);
        let fields = if has_named_fields(response) { " { body: page, .. }" } else { "(page)" };
        Some((format!("{variant}{fields}"), page_type))
    })
}

fn print_page_update(
    operation: &Operation,
    (pattern, page_type): &(String, TypeId),
    scope: &Scope<'_>,
    sheet: &mut Sheet,
) {
    if operation.responses.len() == 1 {
        sheet.code(format!("let {pattern} = &mut response;"));
        print_rows_and_seal(operation, *page_type, scope, sheet);
    } else {
        template!(
            sheet,
            "
            if let {pattern} = &mut response {{
                {rows_and_seal}
            }}
            ",
            rows_and_seal => print_rows_and_seal(operation, *page_type, scope, sheet),
        );
    }
}

fn print_rows_and_seal(
    operation: &Operation,
    page_type: TypeId,
    scope: &Scope<'_>,
    sheet: &mut Sheet,
) {
    if let Some(rows) = &operation.policy.rows {
        let items = &rows.items.rust;
        let id = &rows.id.rust;
        let get = match row_id_shape(rows, page_type, scope) {
            Some(Shape::Newtype(Type::Text(text))) if text.is_string() => "",
            Some(Shape::Newtype(_)) => ".get()",
            _ => "",
        };
        sheet.code(format!(
            "completion.rows(&mut page.{items}, |row| row.{id}{get}.to_string()).await?;"
        ));
    }

    let Some(page) = &operation.policy.page else { return };
    let next = &page.next.rust;
    if find_member(page_type, &page.next, scope).is_some_and(is_double_option) {
        template!(
            sheet,
            "
            if let Some(next) = &mut page.{next} {{
                completion.seal(next)?;
            }}
            "
        );
    } else {
        sheet.code(format!("completion.seal(&mut page.{next})?;"));
    }
}

/// Returns true if a property is both optional and nullable, which makes it an `Option<Option<_>>`.
fn is_double_option(member: &Member) -> bool {
    member.presence != Presence::Required && matches!(member.ty, Type::Nullable(_))
}

/// Returns the shape of a row's ID, if that is a named type.
fn row_id_shape<'a>(rows: &Rows, page_type: TypeId, scope: &Scope<'a>) -> Option<&'a Shape> {
    let items = find_member(page_type, &rows.items, scope)?;
    let Type::Array(array) = scope.resolved(&items.ty) else { return None };
    let id = find_member(definition_id(&array.items, scope)?, &rows.id, scope)?;
    let Type::Named(id_type) = scope.resolved(&id.ty) else { return None };
    Some(&scope.contract.types.get(*id_type).shape)
}

fn definition_id(ty: &Type, scope: &Scope<'_>) -> Option<TypeId> {
    scope.resolved(ty).definition_id()
}

fn find_member<'a>(id: TypeId, name: &Name, scope: &Scope<'a>) -> Option<&'a Member> {
    let object = scope.contract.types.get(id).shape.object()?;
    object.members.iter().find(|member| member.name == *name)
}
