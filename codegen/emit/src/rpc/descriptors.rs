//! The `descriptors` module: the compiled protos for server reflection, the REST routes, and the
//! guarded fields.

use counterpart_model::rpc::{HttpBinding, Service};
use prost_types::FileDescriptorSet;

use super::Input;
use super::descriptor_set::print_descriptor_set;
use super::field_guards::{has_field_guards, print_field_guards};
use super::folder::{file, has_only_strict_services, sheet};
use super::service::path_literal;
use crate::options::{File, Layout};
use crate::print::docs::Paragraphs;
use crate::print::literal::string;
use crate::print::{Sheet, template};

/// The path to `MESSAGE_SIZES` from a service's client or server module.
pub(super) const MESSAGE_SIZES: &str = "super::super::descriptors::MESSAGE_SIZES";

pub(super) fn descriptors_file(input: Input<'_>, set: FileDescriptorSet) -> File {
    let mut sheet = sheet(input, "The compiled protos.");
    sheet.docs(&Paragraphs::sentence(
        "The protos and their imports, encoded as a `google.protobuf.FileDescriptorSet` for server \
         reflection.",
    ));
    let is_exported = !has_only_strict_services(input.contract);
    print_descriptor_set(
        if is_exported { "pub const" } else { "pub(super) const" },
        set,
        &mut sheet,
    );
    if serves_rest(input) {
        print_bindings(input, &mut sheet);
    }
    if lists_services(input) {
        print_services(input, &mut sheet);
    }
    if !input.contract.services.is_empty() || !input.contract.strict_services.is_empty() {
        print_message_sizes(&mut sheet);
    }
    if has_field_guards(input) {
        print_field_guards(input, &mut sheet);
    }
    file(input, "descriptors.rs", sheet)
}

fn print_message_sizes(sheet: &mut Sheet) {
    sheet.blank();
    template!(
        sheet,
        r#"
        #[allow(dead_code, reason = "features can disable both sides")]
        pub(super) static MESSAGE_SIZES: counterpart_grpc::standard::__private::MessageSizes =
            counterpart_grpc::standard::__private::MessageSizes::new(FILE_DESCRIPTOR_SET);
        "#
    );
}

pub(super) fn serves_rest(input: Input<'_>) -> bool {
    input.options.sides.server() && !input.contract.services.is_empty()
}

/// Returns true if `SERVICE_CONSTRUCTORS` is generated. Only crates have it, because included code
/// shares its module with the user's own items.
pub(super) fn lists_services(input: Input<'_>) -> bool {
    serves_rest(input) && matches!(input.options.layout, Layout::Crate(_))
}

/// Prints `SERVICE_CONSTRUCTORS`. The descriptors can't replace it, since they include imported
/// services.
fn print_services(input: Input<'_>, sheet: &mut Sheet) {
    sheet.blank();
    template!(
        sheet,
        "
        /// Each service's full name, and the path of the function in this crate that creates it.
        pub const SERVICE_CONSTRUCTORS: &[(&str, &str)] = &[
            {services}
            {strict_services}
        ];
        ",
        services => for service in &input.contract.services {
            let name = string(&service.name.wire);
            let module = &service.name.rust;
            sheet.line(format!("({name}, \"{module}::service\"),"));
        },
        strict_services => for service in &input.contract.strict_services {
            let name = string(&service.name.wire);
            let module = &service.snake;
            sheet.line(format!("({name}, \"{module}::server::{module}\"),"));
        },
    );
}

/// Prints `REST_BINDINGS`. The runtime can't read the routes from the descriptors, because
/// `prost-types` drops custom options.
fn print_bindings(input: Input<'_>, sheet: &mut Sheet) {
    let guards = if has_field_guards(input) { " with FIELD_GUARDS" } else { "" };

    sheet.blank();
    template!(
        sheet,
        "
        /// The services' REST routes, based on their `google.api.http` options.
        pub const REST_BINDINGS: counterpart_grpc::RestBindings = \
            counterpart_grpc::rest_bindings! {{
            FILE_DESCRIPTOR_SET{guards};
            {routes}
        }};
        ",
        routes => for service in &input.contract.services {
            print_rest_routes(service, sheet);
        },
    );
}

/// Prints lines such as `"POST" "/v1/books" => "/shop.Shop/CreateBook" body "book",`.
fn print_rest_routes(service: &Service, sheet: &mut Sheet) {
    for method in &service.methods {
        let grpc_path = path_literal(service, method);
        for HttpBinding { http_method, template, body, response_body } in &method.bindings {
            let http_method = string(http_method);
            let http_path = string(template);
            let body = field_clause("body", body);
            let response = field_clause("response", response_body);
            sheet.line(format!("{http_method} {http_path} => {grpc_path}{body}{response},"));
        }
    }
}

/// Returns a clause such as ` body "book"`, or nothing if the binding doesn't name a field.
fn field_clause(keyword: &str, field: &str) -> String {
    if field.is_empty() { String::new() } else { format!(" {keyword} {}", string(field)) }
}
