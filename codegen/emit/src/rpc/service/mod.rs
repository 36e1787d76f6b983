//! Ordinary services, whose errors are standard statuses. Each is a module with its errors, a
//! client and a server.
//!
//! Nothing in it is named after the service, and the runtime's types are qualified with `grpc::`.
//! So no name in a proto can clash with one of ours.

mod client;
mod documented_error;
mod paging;
mod problem;
mod retries;
mod server;

use counterpart_model::rpc::{Input as Sent, Method, Output, Service};

pub(super) use self::client::path_literal;
pub(super) use self::documented_error::documented_error_file;
pub(super) use self::problem::problem_file;
use super::folder::{file, file_stem, print_feature_gate, sheet};
use super::{Input, rust_type};
use crate::context::outline::Outline;
use crate::options::File;
use crate::print::docs::{Paragraphs, one_line};
use crate::print::uses::Uses;
use crate::print::{NO_WRAP, Sheet, template};

pub(super) fn service_files(
    input: Input<'_>,
    service: &Service,
    outline: &mut Outline,
) -> Vec<File> {
    let sides = input.options.sides;
    let folder = file_stem(&service.name.rust);
    let mut server = sides.server().then(|| server::server_sheet(input, service));
    if let Some(sheet) = &mut server {
        outline.add(&format!("{folder}/server"), sheet);
    }

    let sheets = [
        ("mod.rs", Some(root_sheet(input, service))),
        ("client.rs", sides.client().then(|| client::client_sheet(input, service))),
        ("server.rs", server),
    ];
    sheets
        .into_iter()
        .filter_map(|(name, sheet)| Some(file(input, &format!("{folder}/{name}"), sheet?)))
        .collect()
}

fn root_sheet(input: Input<'_>, service: &Service) -> Sheet {
    let mut sheet = sheet(input, &format!("The `{}` service.", service.name.wire));
    let sides = [
        ("client", "Client", input.options.sides.client()),
        ("server", "{Handlers, PartialHandlers, Routes, service}", input.options.sides.server()),
    ];
    for (side, items, _) in sides.into_iter().filter(|(.., is_generated)| *is_generated) {
        template!(
            sheet,
            "
            {cfg}
            mod {side};
            {cfg}
            pub use self::{side}::{items};
            ",
            cfg => print_feature_gate(input, side, &mut sheet),
        );
    }
    service.methods.iter().for_each(|method| print_error(input, method, &mut sheet));
    sheet
}

fn print_error(input: Input<'_>, method: &Method, sheet: &mut Sheet) {
    let name = &method.error_type;
    let rpc = one_line(&method.name.wire);

    sheet.blank();
    if let Some(errors) = &method.errors {
        template!(
            sheet,
            "
            counterpart_grpc::method_error! {{
                /// The declared errors for `{rpc}`.
                {name} {{
                    {variants}
                }}
            }}
            ",
            variants => for error in errors.iter().filter_map(|at| input.contract.errors.get(*at)) {
                let variant = &error.name;
                sheet.docs(&problem::error_docs(error));
                sheet.line(format!("{variant}(super::problem::{variant}),"));
            },
        );
    } else {
        template!(
            sheet,
            "
            /// The error type for `{rpc}`. This method doesn't declare any errors, so it can return
            /// any status.
            pub type {name} = super::grpc::StatusError;{NO_WRAP}
            "
        );
    }
}

/// Returns the imports that both the client and the server need.
fn shared_uses(input: Input<'_>, service: &Service) -> Uses {
    let mut messages =
        service.methods.iter().flat_map(|method| [method.input.message(), method.output.message()]);
    let mut uses = Uses::default();
    uses.add("super::super", "grpc");
    if messages.any(rust_type::is_generated) {
        uses.add("super::super", "types");
    }
    if input.options.evolution.is_some() {
        uses.add("super::super", "version");
    }
    service.methods.iter().for_each(|method| uses.add("super", &method.error_type));
    uses
}

/// Returns the name of the runtime function that handles this kind of call.
fn call_kind(method: &Method) -> &'static str {
    match (&method.input, &method.output) {
        (Sent::One(_), Output::One(_)) => "unary",
        (Sent::Stream(_), Output::One(_)) => "client_stream",
        (Sent::One(_), Output::Stream(_) | Output::Events(_)) => "server_stream",
        (Sent::Stream(_), Output::Stream(_) | Output::Events(_)) => "duplex",
    }
}

fn method_docs(service: &Service, method: &Method) -> Paragraphs {
    Paragraphs::of(&method.docs).and_line(format!("`{}/{}`", service.name.wire, method.name.wire))
}
