//! Pagers for methods that follow AIP-158.

use counterpart_model::rpc::{
    Cardinality, Contract, Field, FieldKind, Input, Message, Method, Output, Scalar, Service,
};

use super::client::{free_name, print_deprecated, runtime_method};
use super::rust_type;
use crate::print::docs::one_line;
use crate::print::{NO_WRAP, Sheet, template};

/// A unary method with page tokens and at least one repeated field in its response.
struct Pager<'a> {
    method: &'a Method,
    page_token: &'a Field,
    next_page_token: &'a Field,
    /// AIP-158's `skip`, which counts from each page token.
    skip: Option<&'a Field>,
    /// The response's repeated fields, including maps.
    collections: Vec<&'a Field>,
}

/// Prints an `impl` block with the service's pagers, if it has any.
pub(super) fn print_pagers(contract: &Contract, service: &Service, sheet: &mut Sheet) {
    let pagers: Vec<_> =
        service.methods.iter().filter_map(|method| Pager::detect(contract, method)).collect();
    if pagers.is_empty() {
        return;
    }

    sheet.blank();
    template!(
        sheet,
        r#"
        #[allow(deprecated, reason = "deprecated lists have pagers too")]
        impl<T: grpc::Transport + 'static> Client<T> {{
            {pagers}
        }}
        "#,
        pagers => for pager in &pagers {
            pager.print_pages(service, sheet);
            pager.print_items(contract, service, sheet);
        },
    );
}

impl<'a> Pager<'a> {
    fn detect(contract: &'a Contract, method: &'a Method) -> Option<Self> {
        let (Input::One(request), Output::One(response)) = (&method.input, &method.output) else {
            return None;
        };
        let request = contract.message(&request.wire)?;
        let page_token = token_field(request, "page_token")?;
        let response = contract.message(&response.wire)?;
        let next_page_token = token_field(response, "next_page_token")?;
        let collections: Vec<_> = response.fields.iter().filter(|one| is_collection(one)).collect();
        (!collections.is_empty()).then_some(Self {
            method,
            page_token,
            next_page_token,
            skip: request.fields.iter().find(|field| is_skip(field)),
            collections,
        })
    }

    fn print_pages(&self, service: &Service, sheet: &mut Sheet) {
        let method = self.method;
        let rpc = one_line(&method.name.wire);
        let list_pages = self.name(service, "pages");
        let request = rust_type::message(method.input.message());
        let response = rust_type::message(method.output.message());
        let error = &method.error_type;
        let runtime_method = runtime_method(service, method);
        let token_as_str = as_str_call(self.page_token);
        let next_token_as_str = as_str_call(self.next_page_token);
        let token = if is_optional(self.page_token) { "Some(token)" } else { "token" };
        let mut turn_page = format!("request.page_token = {token}");
        if let Some(skip) = self.skip {
            let unset = if is_optional(skip) { "None" } else { "0" };
            turn_page = format!("{{ {turn_page}; request.skip = {unset}; }}");
        }
        let collections = self.collections.iter().map(|field| &field.name.rust);
        let checks: Vec<_> = collections.map(|field| format!("page.{field}.is_empty()")).collect();
        let collections_are_empty = checks.join(" && ");

        sheet.blank();
        template!(
            sheet,
            "
            /// Streams all pages of `{rpc}`, starting at the request's `page_token`.
            {deprecated}
            pub fn {list_pages}(&self, request: impl grpc::IntoRequest<{request}>) \
                -> grpc::upstream::ListPages<{response}, {error}> {{
                let method = {runtime_method};{NO_WRAP}
                let request = grpc::IntoRequest::into_request(request);
                self.0.pages(method, request, &grpc::__private::PageFields {{
                    page_token: |request| request.page_token.{token_as_str},
                    set_page_token: |request, token| {turn_page},
                    next_page_token: |page| page.next_page_token.{next_token_as_str},
                    is_empty: |page| {collections_are_empty},
                }})
            }}
            ",
            deprecated => print_deprecated(method, sheet),
        );
    }

    /// Prints the item pager, unless it would drop another field's data, such as `unreachable`.
    fn print_items(&self, contract: &Contract, service: &Service, sheet: &mut Sheet) {
        let [items @ Field { cardinality: Cardinality::Repeated, .. }] = self.collections[..]
        else {
            return;
        };
        let method = self.method;
        let rpc = one_line(&method.name.wire);
        let list_items = self.name(service, "items");
        let list_pages = self.name(service, "pages");
        let request = rust_type::message(method.input.message());
        let response = rust_type::message(method.output.message());
        let item = rust_type::item(contract, &method.output.message().wire, items);
        let error = &method.error_type;
        let field = &items.name.rust;

        sheet.blank();
        template!(
            sheet,
            "
            /// Streams all items of `{rpc}`, starting at the request's `page_token`.
            {deprecated}
            pub fn {list_items}(&self, request: impl grpc::IntoRequest<{request}>) \
                -> grpc::upstream::ListItems<{response}, {item}, {error}> {{
                self.{list_pages}(request).into_items(|page| page.{field}){NO_WRAP}
            }}
            ",
            deprecated => print_deprecated(method, sheet),
        );
    }

    /// Returns a name such as `list_books_items`.
    fn name(&self, service: &Service, unit: &str) -> String {
        let stem = self.method.name.rust.trim_start_matches("r#").trim_end_matches('_');
        free_name(service, &format!("{stem}_{unit}"))
    }
}

fn token_field<'a>(message: &'a Message, name: &str) -> Option<&'a Field> {
    let field = message.fields.iter().find(|field| field.name.rust == name)?;
    let is_string = field.kind == FieldKind::Scalar(Scalar::String);
    (is_string && field.oneof.is_none() && !is_collection(field)).then_some(field)
}

fn is_skip(field: &Field) -> bool {
    let FieldKind::Scalar(scalar) = field.kind else { return false };
    let is_integer = !matches!(
        scalar,
        Scalar::Double | Scalar::Float | Scalar::Bool | Scalar::String | Scalar::Bytes
    );
    field.name.rust == "skip" && is_integer && field.oneof.is_none() && !is_collection(field)
}

/// Returns the method call that borrows a token field as `&str`.
fn as_str_call(field: &Field) -> &'static str {
    if is_optional(field) { "as_deref().unwrap_or_default()" } else { "as_str()" }
}

fn is_optional(field: &Field) -> bool {
    field.cardinality == Cardinality::Optional
}

fn is_collection(field: &Field) -> bool {
    matches!(field.cardinality, Cardinality::Repeated | Cardinality::Map(_))
}
