//! The module `server`: the trait of the service, and the adapter that serves an implementation of
//! it.

use counterpart_model::rpc::{Contract, Input as Sent, Method, Output};

use super::folder::{ServiceFolder, sheet};
use super::{Input, rust_type, transport};
use crate::options::File;
use crate::outline::Outline;
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::uses::Uses;

pub(super) fn server_file(
    input: Input<'_>,
    folder: &ServiceFolder<'_>,
    outline: &mut Outline,
) -> File {
    let mut sheet =
        sheet(input, "The service trait, and an adapter that serves your implementation.");
    print_uses(input, folder, &mut sheet);
    print_trait(input, folder, &mut sheet);
    print_adapter(folder, &mut sheet);
    outline.add(&format!("{}server", folder.prefix), &mut sheet);
    folder.file(input, "server.rs", sheet)
}

fn print_uses(input: Input<'_>, folder: &ServiceFolder<'_>, sheet: &mut Sheet) {
    let shared = folder.shared();
    let transport = format!("{shared}::transport");
    let module = transport::module(folder.service, "server");
    let names = [
        ("std::future", "Future", true),
        ("std::sync", "Arc", true),
        ("counterpart_grpc", "Call", true),
        ("counterpart_grpc", "Inbound", true),
        ("tonic", "Request", true),
        ("tonic", "Response", true),
        ("tonic", "Status", true),
        ("super", "events", folder.has_events()),
        ("super", "operations", true),
        (shared, "types", true),
        (shared, "version", input.options.evolution.is_some()),
        (&transport, &module, true),
    ];
    let mut uses = Uses::default();
    names.iter().filter(|(.., is_used)| *is_used).for_each(|(path, name, _)| uses.add(path, name));
    uses.print(sheet);
}

fn print_trait(input: Input<'_>, folder: &ServiceFolder<'_>, sheet: &mut Sheet) {
    let service = folder.service;
    let docs = Paragraphs::of_or(
        &service.docs,
        format!("Handlers for the `{}` service.", service.name.wire),
    );
    sheet.open_trait(docs, &service.name.rust);
    if input.options.evolution.is_some() {
        sheet.required_version(&input.contract.version.rust, &service.name.rust);
    }
    for method in &service.methods {
        sheet.blank();
        sheet.required_method(&folder.method_docs(method), handler(input.contract, method));
    }
    sheet.close("}");
}

/// The signature of the trait's method.
fn handler(contract: &Contract, method: &Method) -> String {
    let message = rust_type::message(method.input.message());
    let request = match &method.input {
        Sent::One(_) => format!("request: {message}"),
        Sent::Stream(_) => format!("messages: counterpart_grpc::Receiver<{message}>"),
    };
    let (sender, success) = match &method.output {
        Output::One(message) => (String::new(), rust_type::message(message)),
        Output::Stream(message) => (
            format!(", sender: counterpart_grpc::Sender<{}>", rust_type::message(message)),
            "()".to_owned(),
        ),
        Output::Events(events) => (
            format!(", events: events::{}", events.sender),
            rust_type::event(contract, &events.message.wire, &events.done),
        ),
    };
    let name = &method.name.rust;
    let error = format!("operations::{}Error", method.pascal);
    let outcome = format!("impl Future<Output = Result<{success}, {error}>> + Send");
    format!("fn {name}(&self, call: Call, {request}{sender}) -> {outcome}")
}

fn print_adapter(folder: &ServiceFolder<'_>, sheet: &mut Sheet) {
    let service = folder.service;
    let name = &service.name.rust;
    let module = transport::module(service, "server");
    let tonic = format!("{module}::{}Server", service.transport);
    sheet.blank();
    sheet.docs(&Paragraphs::sentence(format!("Serves an implementation of `{name}` over gRPC.")));
    sheet.line("#[derive(Debug)]");
    sheet.open(format!("pub struct {name}Adapter<S> {{"));
    sheet.line("handlers: Arc<S>,");
    sheet.close("}");
    sheet.blank();
    sheet.docs(&Paragraphs::sentence(
        "Creates a service that you can pass to `tonic::transport::Server::add_service`.",
    ));
    sheet.open(format!(
        "pub fn {}<S: {name}>(handlers: S) -> {tonic}<{name}Adapter<S>> {{",
        service.snake
    ));
    sheet.line(format!("let adapter = {name}Adapter {{ handlers: Arc::new(handlers) }};"));
    let limit = "counterpart_grpc::MAX_MESSAGE_SIZE";
    sheet.line(format!("{tonic}::new(adapter).max_decoding_message_size({limit})"));
    sheet.close("}");
    sheet.blank();
    sheet.line("#[tonic::async_trait]");
    sheet.open(format!("impl<S: {name}> {module}::{} for {name}Adapter<S> {{", service.transport));
    service.methods.iter().for_each(|method| print_adapter_method(name, method, sheet));
    sheet.close("}");
}

fn print_adapter_method(handlers: &str, method: &Method, sheet: &mut Sheet) {
    let message = format!("Inbound<{}>", rust_type::message(method.input.message()));
    let streamed = format!("tonic::Streaming<{message}>");
    let response = rust_type::message(method.output.message());
    let (kind, request) = match (&method.input, &method.output) {
        (Sent::One(_), Output::One(_)) => ("unary", message),
        (Sent::One(_), Output::Stream(_)) => ("stream", message),
        (Sent::One(_), Output::Events(_)) => ("events", message),
        (Sent::Stream(_), Output::One(_)) => ("gather", streamed),
        (Sent::Stream(_), Output::Stream(_)) => ("duplex", streamed),
        (Sent::Stream(_), Output::Events(_)) => ("duplex_events", streamed),
    };
    let name = &method.name.rust;
    sheet.blank();
    let returned = match &method.output {
        Output::One(_) => response,
        Output::Stream(_) | Output::Events(_) => {
            sheet.line(format!(
                "type {}Stream = counterpart_grpc::ResponseBody<{response}>;",
                method.name.wire
            ));
            sheet.blank();
            format!("Self::{}Stream", method.name.wire)
        }
    };
    sheet.open(format!(
        "async fn {name}(&self, request: Request<{request}>) -> Result<Response<{returned}>, \
         Status> {{"
    ));
    let sender = if let Output::One(_) = method.output { "" } else { ", sender" };
    sheet.line(format!(
        "counterpart_grpc::serve!({kind} self, {handlers}::{name}, request{sender})"
    ));
    sheet.close("}");
}
