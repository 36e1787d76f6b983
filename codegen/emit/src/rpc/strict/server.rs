//! A strict service's `server` module: its trait, and the adapter that serves it.

use counterpart_model::rpc::{Contract, Input as Sent, Output, StrictMethod};

use super::error::error_type;
use super::{Input, ServiceFolder, rust_type, sheet, transport};
use crate::context::outline::Outline;
use crate::options::File;
use crate::print::docs::Paragraphs;
use crate::print::literal::string;
use crate::print::uses::Uses;
use crate::print::{NO_WRAP, Sheet, template};
use crate::rpc::field_guards::print_setter;
use crate::rpc::validation::RequestCheck;

pub(super) fn server_file(
    input: Input<'_>,
    folder: &ServiceFolder<'_>,
    outline: &mut Outline,
) -> File {
    let mut sheet =
        sheet(input, "The service trait, and an adapter that serves your implementation.");
    print_uses(input, folder, &mut sheet);
    print_trait(input, folder, &mut sheet);
    print_adapter(input, folder, &mut sheet);
    outline.add(&format!("{}server", folder.prefix), &mut sheet);
    folder.file(input, "server.rs", sheet)
}

fn print_uses(input: Input<'_>, folder: &ServiceFolder<'_>, sheet: &mut Sheet) {
    let shared = folder.path_to_shared();
    let transport = format!("{shared}::transport");
    let module = transport::module(folder.service, "server");
    let names = [
        ("std::future", "Future", true),
        ("std::sync", "Arc", true),
        ("counterpart_grpc", "Call", true),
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
    let name = &service.name.rust;
    let default_docs = format!("Handlers for the `{}` service.", service.name.wire);

    sheet.record_trait(name);
    template!(
        sheet,
        "
        {docs}
        pub trait {name}: Send + Sync + 'static {{
            {version}
            {methods}
        }}
        ",
        docs => sheet.trait_docs(Paragraphs::of_or(&service.docs, &default_docs)),
        version => if input.options.evolution.is_some() {
            sheet.required_version(&input.contract.version.rust, name);
        },
        methods => for method in &service.methods {
            let signature = handler_signature(input.contract, method);
            sheet.blank();
            sheet.required_method(&folder.method_docs(method), signature);
        },
    );
}

fn handler_signature(contract: &Contract, method: &StrictMethod) -> String {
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
    let error = error_type(method);
    format!(
        "fn {name}(&self, call: Call, {request}{sender}) \
         -> impl Future<Output = Result<{success}, {error}>> + Send"
    )
}

fn print_adapter(input: Input<'_>, folder: &ServiceFolder<'_>, sheet: &mut Sheet) {
    let service = folder.service;
    let shared = folder.path_to_shared();
    let name = &service.name.rust;
    let constructor = &service.snake;
    let tonic_module = transport::module(service, "server");
    let tonic_name = &service.transport;

    sheet.blank();
    template!(
        sheet,
        "
        /// Serves an implementation of `{name}` over gRPC.
        #[derive(Debug)]
        pub struct {name}Adapter<S> {{
            handlers: Arc<S>,
        }}

        /// Creates a service that you can pass to `tonic::transport::Server::add_service`.
        pub fn {constructor}<S: {name}>(handlers: S) \
            -> {tonic_module}::{tonic_name}Server<{name}Adapter<S>> {{
            let adapter = {name}Adapter {{ handlers: Arc::new(handlers) }};{NO_WRAP}
            counterpart_grpc::Server::new(adapter, &{shared}::descriptors::MESSAGE_SIZES){NO_WRAP}
                {guards}
        }}

        impl<S: {name}> counterpart_grpc::server::Routes for {name}Adapter<S> {{
            const SERVICE: &'static str = {tonic_module}::SERVICE_NAME;

            fn route(&self, exchange: counterpart_grpc::server::Exchange) \
                -> counterpart_grpc::server::ResponseFuture {{
                match exchange.path() {{
                    {methods}
                    _ => exchange.unknown(),
                }}
            }}
        }}
        ",
        guards => print_setter(input, shared, &service.name.wire, sheet),
        methods => for method in &service.methods {
            print_route(input, folder, method, sheet);
        },
    );
}

fn print_route(
    input: Input<'_>,
    folder: &ServiceFolder<'_>,
    method: &StrictMethod,
    sheet: &mut Sheet,
) {
    let service = &folder.service.name;
    let path = string(&format!("/{}/{}", service.wire, method.name.wire));
    let handler = format!("{}::{}", service.rust, method.name.rust);
    let request = rust_type::message(method.input.message());
    let response = rust_type::message(method.output.message());
    let (receive, kind) = match (&method.input, &method.output) {
        (Sent::One(_), Output::One(_)) => ("one", "unary"),
        (Sent::One(_), Output::Stream(_)) => ("one", "stream"),
        (Sent::One(_), Output::Events(_)) => ("one", "events"),
        (Sent::Stream(_), Output::One(_)) => ("many", "gather"),
        (Sent::Stream(_), Output::Stream(_)) => ("many", "duplex"),
        (Sent::Stream(_), Output::Events(_)) => ("many", "duplex_events"),
    };
    let sender = if matches!(method.output, Output::One(_)) { "" } else { ", sender" };

    let validate = "counterpart_grpc::validation::Validate::validate";
    let check = match RequestCheck::of(input.contract, method.input.message(), method.validation) {
        RequestCheck::None => "|_| Ok(())".to_owned(),
        RequestCheck::Own => validate.to_owned(),
        RequestCheck::Extern => {
            let shared = folder.path_to_shared();
            format!("|message| {validate}(&{shared}::validation::Extern(message))")
        }
    };
    template!(
        sheet,
        "
        {path} => counterpart_grpc::serve!({NO_WRAP}
            {kind} self, {handler},{NO_WRAP}
            exchange.{receive}::<{request}, {response}>({check}){sender}{NO_WRAP}
        ),
        "
    );
}
