//! The module `client`.

use counterpart_model::rpc::{Input as Sent, Method, Output};

use super::folder::{ServiceFolder, sheet};
use super::{Input, rust_type, transport};
use crate::options::File;
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::uses::Uses;

pub(super) fn client_file(input: Input<'_>, folder: &ServiceFolder<'_>) -> File {
    let mut sheet =
        sheet(input, &format!("The client for the `{}` service.", folder.service.name.wire));
    print_uses(input, folder, &mut sheet);
    print_client(input, folder, &mut sheet);
    folder.file(input, "client.rs", sheet)
}

fn print_uses(input: Input<'_>, folder: &ServiceFolder<'_>, sheet: &mut Sheet) {
    let methods = &folder.service.methods;
    let mut uses = Uses::default();
    uses.add("std::time", "Duration");
    uses.add("tonic::transport", "Channel");
    uses.add("counterpart_grpc", "CallError");
    if folder.has_events() {
        uses.add("counterpart_grpc", "EventStream");
    }
    if methods.iter().any(|method| matches!(method.output, Output::Stream(_))) {
        uses.add("counterpart_grpc", "MessageStream");
    }
    if methods.iter().any(|method| matches!(method.input, Sent::Stream(_))) {
        uses.add("counterpart_grpc", "RequestStream");
    }
    uses.add("super", "operations");
    let shared = folder.shared();
    uses.add(shared, "types");
    if input.options.evolution.is_some() {
        uses.add(shared, "version");
    }
    uses.add(&format!("{shared}::transport"), &transport::module(folder.service, "client"));
    uses.print(sheet);
}

fn print_client(input: Input<'_>, folder: &ServiceFolder<'_>, sheet: &mut Sheet) {
    let service = folder.service;
    sheet.line(format!(
        "type Tonic<T> = {}::{}Client<T>;",
        transport::module(service, "client"),
        service.transport
    ));
    sheet.blank();
    sheet.docs(&Paragraphs::sentence(format!("A client for the `{}` service.", service.name.wire)));
    sheet.line("#[derive(Debug, Clone)]");
    sheet.open("pub struct Client<T = Channel> {");
    sheet.line("transport: Tonic<T>,");
    sheet.line("timeout: Option<Duration>,");
    sheet.close("}");
    sheet.blank();
    sheet.open("impl Client {");
    open_constructor(
        input,
        "Creates a client that sends requests over `channel`.",
        "new(channel: Channel",
        sheet,
    );
    let limit = "counterpart_grpc::MAX_MESSAGE_SIZE";
    sheet.code(format!(
        "Self {{ transport: Tonic::new(channel).max_decoding_message_size({limit}), timeout: None \
         }}"
    ));
    sheet.close("}");
    sheet.close("}");
    sheet.blank();
    sheet.open("impl<T: counterpart_grpc::standard::Transport> Client<T> {");
    let docs = "Wraps a tonic client from the `transport` module, keeping its interceptors, \
                layers, compression and limits.";
    open_constructor(input, docs, "from_tonic_client(transport: Tonic<T>", sheet);
    sheet.line("Self { transport, timeout: None }");
    sheet.close("}");
    sheet.blank();
    sheet.docs(&Paragraphs::sentence(
        "Returns a client that uses `timeout` instead of the contract's deadlines.",
    ));
    sheet.line("#[must_use]");
    sheet.open("pub fn with_timeout(&self, timeout: Duration) -> Self {");
    sheet.line("Self { transport: Clone::clone(&self.transport), timeout: Some(timeout) }");
    sheet.close("}");
    service.methods.iter().for_each(|method| print_method(folder, method, sheet));
    sheet.close("}");
}

/// `head` is the name with the first parameter. With published versions, a second one follows.
fn open_constructor(input: Input<'_>, docs: &str, head: &str, sheet: &mut Sheet) {
    let docs = Paragraphs::sentence(docs);
    if input.options.evolution.is_some() {
        let current = &input.contract.version.rust;
        sheet.docs(&docs.and(format!(
            "`version` is the contract version that your code was written for. The current version \
             is `version::{current}`."
        )));
        sheet.open(format!("pub fn {head}, version: impl version::Current) -> Self {{"));
        sheet.line("drop(version);");
    } else {
        sheet.docs(&docs);
        sheet.open(format!("pub fn {head}) -> Self {{"));
    }
}

fn print_method(folder: &ServiceFolder<'_>, method: &Method, sheet: &mut Sheet) {
    let message = rust_type::message(method.input.message());
    let (argument, ty) = match &method.input {
        Sent::One(_) => ("request", message),
        Sent::Stream(_) => ("messages", format!("impl RequestStream<{message}>")),
    };
    let response = rust_type::message(method.output.message());
    let error = format!("operations::{}Error", method.pascal);
    let (kind, success) = match &method.output {
        Output::One(_) => ("unary", response),
        Output::Stream(_) => ("stream", format!("MessageStream<{response}, {error}>")),
        Output::Events(_) => ("events", format!("EventStream<{response}, {error}>")),
    };
    let name = &method.name.rust;
    sheet.blank();
    sheet.docs(&folder.method_docs(method));
    sheet.open(format!(
        "pub async fn {name}(&self, {argument}: {ty}) -> Result<{success}, CallError<{error}>> {{"
    ));
    sheet.line(format!("counterpart_grpc::call!({kind} self, Tonic::<T>::{name}, {argument})"));
    sheet.close("}");
}
