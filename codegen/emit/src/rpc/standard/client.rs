//! The client of a service.

use counterpart_model::rpc::{Input as Sent, Output, StandardMethod, StandardService};

use super::paging::print_pagers;
use super::retries::{print_method_names, print_with_retries};
use super::{Input, call_kind, has_upstream_calls, method_docs, rust_type, shared_uses, sheet};
use crate::forwarding::print_forwarding_methods;
use crate::interface::Interface;
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::free_name::with_suffix;
use crate::print::literal::string;
use crate::rpc::descriptors::message_sizes;

pub(super) fn client_sheet(
    input: Input<'_>,
    service: &StandardService,
    interface: Interface,
) -> Sheet {
    let mut sheet = sheet(input, &format!("The client for the `{}` service.", service.name.wire));
    shared_uses(input, service).print(&mut sheet);
    sheet.open("counterpart_grpc::standard_client! {");
    sheet.docs(
        &Paragraphs::sentence(format!("A client for the `{}` service.", service.name.wire))
            .and_docs(&service.docs),
    );
    let version = if input.options.evolution.is_some() { " for version::Current" } else { "" };
    let limit = message_sizes(interface)
        .map(|sizes| format!(", {} by {sizes}", free_name(service, "with_decoded_limit")))
        .unwrap_or_default();
    sheet.line(format!("Client{version}{limit}"));
    sheet.close("}");
    sheet.blank();
    sheet.open("impl<T: grpc::Transport> Client<T> {");
    service.methods.iter().for_each(|method| print_method(service, method, &mut sheet));
    sheet.close("}");

    if has_upstream_calls(input, interface) {
        print_pagers(input.contract, service, &mut sheet);
        sheet.blank();
        sheet.open("impl<T: grpc::Transport> Client<T> {");
        print_forwarding_methods("grpc::upstream", |name| has_method(service, name), &mut sheet);
        print_with_retries(service, &mut sheet);
        sheet.close("}");
        print_method_names(service, &mut sheet);
    }
    sheet
}

/// Returns a name for an additional client method. The service's own methods keep their names.
pub(super) fn free_name(service: &StandardService, name: &str) -> String {
    with_suffix(name, "_", |name| has_method(service, name))
}

/// Returns the expression that describes a method to the runtime.
pub(super) fn runtime_method(service: &StandardService, method: &StandardMethod) -> String {
    let path = path_literal(service, method);
    let timeout =
        method.timeout.map(|timeout| format!(" within {}", timeout.as_secs())).unwrap_or_default();
    format!("counterpart_grpc::method!({path}{timeout})")
}

/// Returns `"/package.Service/Method"` as a Rust literal.
pub(super) fn path_literal(service: &StandardService, method: &StandardMethod) -> String {
    string(&format!("/{}/{}", service.name.wire, method.name.wire))
}

fn has_method(service: &StandardService, name: &str) -> bool {
    service.methods.iter().any(|method| method.client_function == name)
}

fn print_method(service: &StandardService, method: &StandardMethod, sheet: &mut Sheet) {
    let message = rust_type::message(method.input.message());
    let (parameter, argument) = match &method.input {
        Sent::One(_) => (
            format!("request: impl grpc::IntoRequest<{message}>"),
            "grpc::IntoRequest::into_request(request)",
        ),
        Sent::Stream(_) => (
            format!("requests: impl grpc::IntoStreamingRequest<Message = {message}>"),
            "grpc::IntoStreamingRequest::into_streaming_request(requests)",
        ),
    };
    let response = rust_type::message(method.output.message());
    let error = &method.error_type;
    let response = match &method.output {
        Output::One(_) => response,
        Output::Stream(_) | Output::Events(_) => format!("grpc::Messages<{response}, {error}>"),
    };
    sheet.blank();
    sheet.docs(&method_docs(service, method));
    if method.deprecated {
        sheet.line("#[deprecated]");
    }
    let result = format!("Result<grpc::Response<{response}>, grpc::CallError<{error}>>");
    sheet.open(format!(
        "pub async fn {}(&self, {parameter}) -> {result} {{",
        method.client_function
    ));
    sheet.line(format!("let method = {};", runtime_method(service, method)));
    sheet.line(format!("self.0.{}(method, {argument}).await", call_kind(method)));
    sheet.close("}");
}
