//! A standard service's client.

use counterpart_model::rpc::{Input as Sent, Method, Output, Service};

use super::paging::print_pagers;
use super::retries::{print_method_names, print_with_retries};
use super::{Input, call_kind, method_docs, rust_type, shared_uses, sheet};
use crate::client::forwarding::{Protocol, print_forwarding_methods, print_forwarding_traits};
use crate::print::docs::Paragraphs;
use crate::print::free_name::with_suffix;
use crate::print::literal::string;
use crate::print::{NO_WRAP, Sheet, template};
use crate::rpc::descriptors::MESSAGE_SIZES;

pub(super) fn client_sheet(input: Input<'_>, service: &Service) -> Sheet {
    let mut sheet = sheet(input, &format!("The client for the `{}` service.", service.name.wire));
    shared_uses(input, service).print(&mut sheet);
    print_client(input, service, &mut sheet);
    print_pagers(input.contract, service, &mut sheet);
    print_upstream_methods(service, &mut sheet);
    print_method_names(service, &mut sheet);
    sheet
}

/// Returns a name for an additional client method. The service's own methods keep their names.
pub(super) fn free_name(service: &Service, name: &str) -> String {
    with_suffix(name, "_", |name| has_method(service, name))
}

/// Returns the expression that describes a method to the runtime.
pub(super) fn runtime_method(service: &Service, method: &Method) -> String {
    let path = path_literal(service, method);
    match method.timeout.map(|timeout| timeout.as_secs()) {
        Some(seconds) => format!("counterpart_grpc::method!({path} within {seconds})"),
        None => format!("counterpart_grpc::method!({path})"),
    }
}

/// Returns `"/package.Service/Method"` as a Rust literal.
pub(in crate::rpc) fn path_literal(service: &Service, method: &Method) -> String {
    string(&format!("/{}/{}", service.name.wire, method.name.wire))
}

/// Prints `#[deprecated]` if the proto deprecates the method.
pub(super) fn print_deprecated(method: &Method, sheet: &mut Sheet) {
    if method.deprecated {
        sheet.line("#[deprecated]");
    }
}

fn has_method(service: &Service, name: &str) -> bool {
    service.methods.iter().any(|method| method.client_function == name)
}

fn print_client(input: Input<'_>, service: &Service, sheet: &mut Sheet) {
    let summary = format!("A client for the `{}` service.", service.name.wire);
    let for_version = if input.options.evolution.is_some() { " for version::Current" } else { "" };
    let limit_method = free_name(service, "with_decoded_limit");

    template!(
        sheet,
        "
        counterpart_grpc::standard_client! {{
            {docs}
            Client{for_version}, {limit_method} by {MESSAGE_SIZES}
        }}

        impl<T: grpc::Transport> Client<T> {{
            {methods}
        }}
        ",
        docs => sheet.docs(&Paragraphs::sentence(&summary).and_docs(&service.docs)),
        methods => for method in &service.methods {
            print_method(service, method, sheet);
        },
    );
}

fn print_method(service: &Service, method: &Method, sheet: &mut Sheet) {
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
    let name = &method.client_function;
    let runtime_method = runtime_method(service, method);
    let kind = call_kind(method);

    sheet.blank();
    template!(
        sheet,
        "
        {docs}
        {deprecated}
        pub async fn {name}(&self, {parameter}) \
            -> Result<grpc::Response<{response}>, grpc::CallError<{error}>> {{
            let method = {runtime_method};{NO_WRAP}
            self.0.{kind}(method, {argument}).await{NO_WRAP}
        }}
        ",
        docs => sheet.docs(&method_docs(service, method)),
        deprecated => print_deprecated(method, sheet),
    );
}

/// Prints the forwarding methods and `with_retries`.
fn print_upstream_methods(service: &Service, sheet: &mut Sheet) {
    let has_response_streams =
        service.methods.iter().any(|method| !matches!(method.output, Output::One(_)));
    let protocol = Protocol::Grpc { has_response_streams };
    let is_taken = |name: &str| has_method(service, name);

    sheet.blank();
    template!(
        sheet,
        "
        impl<T: grpc::Transport> Client<T> {{
            {forwarding_methods}

            {with_retries}
        }}
        ",
        forwarding_methods => print_forwarding_methods(protocol, is_taken, sheet),
        with_retries => print_with_retries(service, sheet),
    );
    print_forwarding_traits(protocol, sheet);
}
