//! Pagers for methods that follow AIP-158.

use counterpart_model::rpc::{
    Cardinality, Contract, Field, FieldKind, Input, Message, Output, Scalar, StandardMethod,
    StandardService,
};

use super::client::{free_name, runtime_method};
use super::rust_type;
use crate::print::Sheet;
use crate::print::docs::Paragraphs;

/// A unary method with page tokens and at least one repeated field in its response.
struct Pager<'a> {
    method: &'a StandardMethod,
    page_token: &'a Field,
    next_page_token: &'a Field,
    /// The response's repeated fields, including maps.
    collections: Vec<&'a Field>,
}

/// Prints an `impl` block with the service's pagers, if it has any.
pub(super) fn print_pagers(contract: &Contract, service: &StandardService, sheet: &mut Sheet) {
    let pagers: Vec<_> =
        service.methods.iter().filter_map(|method| Pager::detect(contract, method)).collect();
    if pagers.is_empty() {
        return;
    }

    sheet.blank();
    sheet.line("#[allow(deprecated, reason = \"deprecated lists have pagers too\")]");
    sheet.open("impl<T: grpc::Transport + 'static> Client<T> {");
    for pager in pagers {
        pager.print_pages(service, sheet);
        pager.print_items(contract, service, sheet);
    }
    sheet.close("}");
}

impl<'a> Pager<'a> {
    fn detect(contract: &'a Contract, method: &'a StandardMethod) -> Option<Self> {
        let (Input::One(request), Output::One(response)) = (&method.input, &method.output) else {
            return None;
        };
        let page_token = token_field(contract.message(&request.wire)?, "page_token")?;
        let response = contract.message(&response.wire)?;
        let next_page_token = token_field(response, "next_page_token")?;
        let collections: Vec<_> = response.fields.iter().filter(|one| is_collection(one)).collect();
        (!collections.is_empty()).then_some(Self {
            method,
            page_token,
            next_page_token,
            collections,
        })
    }

    fn print_pages(&self, service: &StandardService, sheet: &mut Sheet) {
        let response = rust_type::message(self.method.output.message());
        let stream = format!("ListPages<{response}, {}>", self.method.error_type);
        let token = if is_optional(self.page_token) { "Some(token)" } else { "token" };
        let checks: Vec<_> = self
            .collections
            .iter()
            .map(|one| format!("page.{}.is_empty()", one.name.rust))
            .collect();

        self.open_method(service, "pages", &stream, sheet);
        sheet.line(format!("let method = {};", runtime_method(service, self.method)));
        sheet.line("let request = grpc::IntoRequest::into_request(request);");
        sheet.open("self.0.pages(method, request, &grpc::__private::PageFields {");
        sheet.line(format!("page_token: {},", token_getter("request", self.page_token)));
        sheet.line(format!("set_page_token: |request, token| request.page_token = {token},"));
        sheet.line(format!("next_page_token: {},", token_getter("page", self.next_page_token)));
        sheet.line(format!("is_empty: |page| {},", checks.join(" && ")));
        sheet.close("})");
        sheet.close("}");
    }

    /// Prints the item pager, unless it would drop another field's data, such as `unreachable`.
    fn print_items(&self, contract: &Contract, service: &StandardService, sheet: &mut Sheet) {
        let [items @ Field { cardinality: Cardinality::Repeated, .. }] = self.collections[..]
        else {
            return;
        };
        let response = self.method.output.message();
        let item = rust_type::item(contract, &response.wire, items);
        let response = rust_type::message(response);
        let stream = format!("ListItems<{response}, {item}, {}>", self.method.error_type);
        let pages = self.name(service, "pages");

        self.open_method(service, "items", &stream, sheet);
        sheet.line(format!("self.{pages}(request).into_items(|page| page.{})", items.name.rust));
        sheet.close("}");
    }

    fn open_method(&self, service: &StandardService, unit: &str, stream: &str, sheet: &mut Sheet) {
        let name = self.name(service, unit);
        let request = rust_type::message(self.method.input.message());
        sheet.blank();
        sheet.docs(&Paragraphs::sentence(format!(
            "Streams all {unit} of `{}`, starting at the request's `page_token`.",
            self.method.name.wire
        )));
        if self.method.deprecated {
            sheet.line("#[deprecated]");
        }
        sheet.open(format!(
            "pub fn {name}(&self, request: impl grpc::IntoRequest<{request}>) \
             -> grpc::upstream::{stream} {{"
        ));
    }

    /// Returns a name such as `list_books_items`.
    fn name(&self, service: &StandardService, unit: &str) -> String {
        let stem = self.method.name.rust.trim_start_matches("r#").trim_end_matches('_');
        free_name(service, &format!("{stem}_{unit}"))
    }
}

fn token_field<'a>(message: &'a Message, name: &str) -> Option<&'a Field> {
    let field = message.fields.iter().find(|field| field.name.rust == name)?;
    let is_string = field.kind == FieldKind::Scalar(Scalar::String);
    (is_string && field.oneof.is_none() && !is_collection(field)).then_some(field)
}

/// Returns a closure that borrows a token field as `&str`.
fn token_getter(message: &str, field: &Field) -> String {
    let borrow = if is_optional(field) { "as_deref().unwrap_or_default()" } else { "as_str()" };
    format!("|{message}| {message}.{}.{borrow}", field.name.rust)
}

fn is_optional(field: &Field) -> bool {
    field.cardinality == Cardinality::Optional
}

fn is_collection(field: &Field) -> bool {
    matches!(field.cardinality, Cardinality::Repeated | Cardinality::Map(_))
}
