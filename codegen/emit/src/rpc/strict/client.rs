//! A strict service's `client` module.

use counterpart_model::rpc::{Input as Sent, Output, StrictMethod};

use super::error::error_type;
use super::{Input, ServiceFolder, rust_type, sheet, transport};
use crate::options::File;
use crate::package::version::version_parameter_docs;
use crate::print::docs::{Paragraphs, one_line};
use crate::print::uses::Uses;
use crate::print::{NO_WRAP, Sheet, template};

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
    let shared = folder.path_to_shared();
    uses.add(shared, "types");
    if input.options.evolution.is_some() {
        uses.add(shared, "version");
    }
    uses.add(&format!("{shared}::transport"), &transport::module(folder.service, "client"));
    uses.print(sheet);
}

fn print_client(input: Input<'_>, folder: &ServiceFolder<'_>, sheet: &mut Sheet) {
    let service = one_line(&folder.service.name.wire);
    let tonic_module = transport::module(folder.service, "client");
    let tonic_name = &folder.service.transport;
    let is_versioned = input.options.evolution.is_some();
    let version_parameter = if is_versioned { ", version: impl version::Current" } else { "" };

    template!(
        sheet,
        "
        type Tonic<T> = {tonic_module}::{tonic_name}Client<T>;{NO_WRAP}

        /// A client for the `{service}` service.
        #[derive(Debug, Clone)]
        pub struct Client<T = Channel> {{
            transport: Tonic<T>,
            timeout: Option<Duration>,
        }}

        impl Client {{
            /// Creates a client that sends requests over `channel`.
            {version_docs}
            pub fn new(channel: Channel{version_parameter}) -> Self {{
                {drop_version}
                Self {{
                    transport: Tonic::new(channel)\
                        .max_decoding_message_size(counterpart_grpc::MAX_MESSAGE_SIZE),
                    timeout: None,
                }}
            }}
        }}

        impl<T: counterpart_grpc::standard::Transport> Client<T> {{
            /// Wraps a tonic client from the `transport` module, keeping its interceptors, layers,
            /// compression and limits.
            {version_docs}
            pub fn from_tonic_client(transport: Tonic<T>{version_parameter}) -> Self {{
                {drop_version}
                Self {{ transport, timeout: None }}
            }}

            /// Returns a client that uses `timeout` instead of the contract's deadlines.
            #[must_use]
            pub fn with_timeout(&self, timeout: Duration) -> Self {{
                Self {{ transport: Clone::clone(&self.transport), timeout: Some(timeout) }}
            }}
            {methods}
        }}
        ",
        version_docs => if is_versioned {
            sheet.line("///");
            sheet.docs(&Paragraphs::sentence(version_parameter_docs(&input.contract.version.rust)));
        },
        drop_version => if is_versioned {
            sheet.line("drop(version);");
        },
        methods => for method in &folder.service.methods {
            print_method(folder, method, sheet);
        },
    );
}

fn print_method(folder: &ServiceFolder<'_>, method: &StrictMethod, sheet: &mut Sheet) {
    let message = rust_type::message(method.input.message());
    let (argument, ty) = match &method.input {
        Sent::One(_) => ("request", message),
        Sent::Stream(_) => ("messages", format!("impl RequestStream<{message}>")),
    };
    let response = rust_type::message(method.output.message());
    let error = error_type(method);
    let (kind, success) = match &method.output {
        Output::One(_) => ("unary", response),
        Output::Stream(_) => ("stream", format!("MessageStream<{response}, {error}>")),
        Output::Events(_) => ("events", format!("EventStream<{response}, {error}>")),
    };
    let name = &method.name.rust;

    sheet.blank();
    template!(
        sheet,
        "
        {docs}
        pub async fn {name}(&self, {argument}: {ty}) -> Result<{success}, CallError<{error}>> {{
            counterpart_grpc::call!({kind} self, Tonic::<T>::{name}, {argument}){NO_WRAP}
        }}
        ",
        docs => sheet.docs(&folder.method_docs(method)),
    );
}
