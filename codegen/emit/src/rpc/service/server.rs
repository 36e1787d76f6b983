//! A standard service's handler traits, and the routes that call them.

use counterpart_model::rpc::{Input as Sent, Method, Output, Service};

use super::{Input, call_kind, method_docs, rust_type, shared_uses, sheet};
use crate::print::docs::Paragraphs;
use crate::print::literal::string;
use crate::print::{NO_WRAP, Sheet, template};
use crate::rpc::descriptors::MESSAGE_SIZES;
use crate::rpc::field_guards::print_setter;
use crate::rpc::validation::RequestCheck;

/// An `impl<H: bound> Handlers for ty` whose methods call the same method on `H`.
#[derive(Clone, Copy)]
struct Delegation {
    bound: &'static str,
    ty: &'static str,
    /// The expression that turns `self` into `&H`.
    receiver: &'static str,
}

impl Delegation {
    const PARTIAL: Self = Self { bound: "PartialHandlers", ty: "H", receiver: "self" };
    const ARC: Self = Self { bound: "Handlers", ty: "::std::sync::Arc<H>", receiver: "&**self" };
}

pub(super) fn server_sheet(input: Input<'_>, service: &Service) -> Sheet {
    let mut sheet = sheet(input, &format!("The server for the `{}` service.", service.name.wire));
    print_uses(input, service, &mut sheet);
    print_handlers(input, service, &mut sheet);
    print_partial_handlers(input, service, &mut sheet);
    print_delegation(input, service, Delegation::PARTIAL, &mut sheet);
    print_delegation(input, service, Delegation::ARC, &mut sheet);
    print_routes(input, service, &mut sheet);
    sheet
}

fn print_uses(input: Input<'_>, service: &Service, sheet: &mut Sheet) {
    let mut uses = shared_uses(input, service);
    if !service.methods.is_empty() {
        // Build script output may be compiled with an edition whose prelude has no `Future`.
        uses.add("std::future", "Future");
    }
    if service.methods.iter().any(|method| request_check(input, method) == RequestCheck::Extern) {
        uses.add("super::super::validation", "Extern");
    }
    uses.print(sheet);
}

fn print_handlers(input: Input<'_>, service: &Service, sheet: &mut Sheet) {
    let summary = format!("Handlers for every method in the `{}` service.", service.name.wire);

    sheet.record_trait("Handlers");
    template!(
        sheet,
        "
        {docs}
        pub trait Handlers: Send + Sync + 'static {{
            {version}
            {methods}
        }}
        ",
        docs => sheet.trait_docs(Paragraphs::sentence(&summary).and_docs(&service.docs)),
        version => print_version(input, service, sheet),
        methods => for method in &service.methods {
            sheet.blank();
            sheet.required_method(&method_docs(service, method), handler_signature(method));
        },
    );
}

fn print_partial_handlers(input: Input<'_>, service: &Service, sheet: &mut Sheet) {
    sheet.blank();
    sheet.trait_docs(Paragraphs::sentence(
        "Implement this instead of [`Handlers`] to serve only some methods. The rest respond with \
         `UNIMPLEMENTED`, so the compiler won't tell you when a method is added to the contract.",
    ));
    template!(
        sheet,
        "
        pub trait PartialHandlers: Send + Sync + 'static {{
            {version}
            {methods}
        }}
        ",
        version => print_version(input, service, sheet),
        methods => for method in &service.methods {
            print_unimplemented_method(method, sheet);
        },
    );
}

/// Prints a trait's `Implements` type, if the contract has published versions.
fn print_version(input: Input<'_>, service: &Service, sheet: &mut Sheet) {
    if input.options.evolution.is_some() {
        sheet.required_version(&input.contract.version.rust, &service.version_trait);
    }
}

fn print_unimplemented_method(method: &Method, sheet: &mut Sheet) {
    let name = method.name.rust.trim_start_matches("r#");
    let signature = handler_signature(method);
    let arguments = handler_arguments(method);

    sheet.blank();
    template!(
        sheet,
        "
        /// See [`Handlers::{name}`].{NO_WRAP}
        {signature} {{
            grpc::__private::unimplemented(({arguments}))
        }}
        "
    );
}

fn print_delegation(
    input: Input<'_>,
    service: &Service,
    delegation: Delegation,
    sheet: &mut Sheet,
) {
    let Delegation { bound, ty, .. } = delegation;

    sheet.blank();
    template!(
        sheet,
        "
        #[diagnostic::do_not_recommend]
        impl<H: {bound}> Handlers for {ty} {{
            {version}
            {methods}
        }}
        ",
        version => if input.options.evolution.is_some() {
            sheet.line(format!("type Implements = <H as {bound}>::Implements;"));
        },
        methods => for method in &service.methods {
            print_delegating_method(method, delegation, sheet);
        },
    );
}

fn print_delegating_method(method: &Method, delegation: Delegation, sheet: &mut Sheet) {
    let Delegation { bound, receiver, .. } = delegation;
    let name = &method.name.rust;
    let signature = handler_signature(method);
    let arguments = handler_arguments(method);

    sheet.blank();
    template!(
        sheet,
        "
        {signature} {{
            {bound}::{name}({receiver}, {arguments}){NO_WRAP}
        }}
        "
    );
}

fn handler_signature(method: &Method) -> String {
    let name = &method.name.rust;
    let request = rust_type::message(method.input.message());
    let response = rust_type::message(method.output.message());
    let error = &method.error_type;
    let request_parameter = match method.input {
        Sent::One(_) => format!("request: {request}"),
        Sent::Stream(_) => format!("requests: grpc::Receiver<{request}>"),
    };

    match method.output {
        Output::One(_) => format!(
            "fn {name}(&self, call: grpc::Call, {request_parameter}) \
             -> impl Future<Output = Result<{response}, grpc::Failure<{error}>>> + Send"
        ),
        Output::Stream(_) | Output::Events(_) => format!(
            "fn {name}(&self, call: grpc::Call, {request_parameter}, \
             responses: grpc::Responses<'_, {response}>) \
             -> impl Future<Output = Result<(), grpc::Failure<{error}>>> + Send"
        ),
    }
}

/// Returns the names of the parameters that follow `self` in [`handler_signature`].
fn handler_arguments(method: &Method) -> &'static str {
    match (&method.input, &method.output) {
        (Sent::One(_), Output::One(_)) => "call, request",
        (Sent::Stream(_), Output::One(_)) => "call, requests",
        (Sent::One(_), _) => "call, request, responses",
        (Sent::Stream(_), _) => "call, requests, responses",
    }
}

fn print_routes(input: Input<'_>, service: &Service, sheet: &mut Sheet) {
    let service_name = string(&service.name.wire);

    sheet.blank();
    template!(
        sheet,
        "
        /// Creates a service that you can pass to `grpc::server().add_service(…)`, or directly to a
        /// client in tests.
        pub fn service<H: Handlers>(handlers: H) -> grpc::Server<Routes<H>> {{
            grpc::Server::new(Routes(handlers), &{MESSAGE_SIZES})
                {guards}
        }}

        counterpart_grpc::routes! {{
            {service_name} {{
                {routes}
            }}
        }}
        ",
        guards => print_setter(input, "super::super", &service.name.wire, sheet),
        routes => for method in &service.methods {
            print_route(input, method, sheet);
        },
    );
}

/// Prints a line such as `"AddBook" => unary add_book validated,`.
fn print_route(input: Input<'_>, method: &Method, sheet: &mut Sheet) {
    let rpc = string(&method.name.wire);
    let kind = call_kind(method);
    let effect = if method.is_read() { " read" } else { "" };
    let handler = &method.name.rust;
    let check = match request_check(input, method) {
        RequestCheck::None => "unchecked",
        RequestCheck::Own => "validated",
        RequestCheck::Extern => "validated_extern",
    };
    sheet.line(format!("{rpc} => {kind} {handler} {check}{effect},"));
}

fn request_check(input: Input<'_>, method: &Method) -> RequestCheck {
    RequestCheck::of(input.contract, method.input.message(), method.validation)
}
