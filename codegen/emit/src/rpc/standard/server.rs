//! The traits of a service, and the routes that call them.

use counterpart_model::interface::Difference;
use counterpart_model::rpc::{Input as Sent, Output, StandardMethod, StandardService};

use super::{Input, call_kind, method_docs, rust_type, shared_uses, sheet};
use crate::interface::Interface;
use crate::print::Sheet;
use crate::print::docs::Paragraphs;
use crate::print::literal::string;
use crate::rpc::descriptors::message_sizes;
use crate::rpc::validation::RequestCheck;

pub(super) fn server_sheet(
    input: Input<'_>,
    service: &StandardService,
    interface: Interface,
) -> Sheet {
    let mut sheet = sheet(input, &format!("The server for the `{}` service.", service.name.wire));
    let mut uses = shared_uses(input, service);
    if !service.methods.is_empty() {
        // The crate that includes the code of a build script can have an edition without it in the
        // prelude.
        uses.add("std::future", "Future");
    }
    let mut checks = service
        .methods
        .iter()
        .map(|method| RequestCheck::of(input.contract, method.input.message(), method.validation));
    if checks.any(|check| check == RequestCheck::Extern) {
        uses.add("super::super::validation", "Extern");
    }
    uses.print(&mut sheet);
    let handlers: Vec<Handler<'_>> = service.methods.iter().map(Handler::new).collect();
    print_handlers(input, service, &handlers, &mut sheet);
    print_partial_handlers(input, service, &handlers, &mut sheet);
    print_forwarding(input, "grpc::SharedHandlers<H>", "&*self.0", &handlers, &mut sheet);
    // A released program may have this implementation itself, or call its own method of the same
    // name through an `Arc`.
    if interface.has(Difference::HandlersInArc) {
        print_forwarding(input, "::std::sync::Arc<H>", "&**self", &handlers, &mut sheet);
    }
    print_routes(input, service, interface, &mut sheet);
    sheet
}

/// A function of the traits.
struct Handler<'a> {
    method: &'a StandardMethod,
    signature: String,
    /// The names of the parameters after `self`.
    arguments: String,
}

impl<'a> Handler<'a> {
    fn new(method: &'a StandardMethod) -> Self {
        let request = rust_type::message(method.input.message());
        let response = rust_type::message(method.output.message());
        let mut parameters = vec![("call", "grpc::Call".to_owned())];
        parameters.push(match method.input {
            Sent::One(_) => ("request", request),
            Sent::Stream(_) => ("requests", format!("grpc::Receiver<{request}>")),
        });
        let success = if let Output::One(_) = method.output {
            response
        } else {
            parameters.push(("responses", format!("grpc::Sender<{response}>")));
            "()".to_owned()
        };
        let declared: Vec<String> =
            parameters.iter().map(|(name, ty)| format!("{name}: {ty}")).collect();
        let names: Vec<&str> = parameters.iter().map(|(name, _)| *name).collect();
        let future = format!(
            "impl Future<Output = Result<{success}, grpc::Failure<{}>>> + Send",
            method.error_type
        );
        let signature =
            format!("fn {}(&self, {}) -> {future}", method.name.rust, declared.join(", "));
        Self { method, signature, arguments: names.join(", ") }
    }
}

fn print_handlers(
    input: Input<'_>,
    service: &StandardService,
    handlers: &[Handler<'_>],
    sheet: &mut Sheet,
) {
    let lead = Paragraphs::sentence(format!(
        "Handlers for every method in the `{}` service.",
        service.name.wire
    ));
    sheet.open_trait(lead.and_docs(&service.docs), "Handlers");
    print_version(input, service, sheet);
    for handler in handlers {
        sheet.blank();
        sheet.required_method(&method_docs(service, handler.method), handler.signature.clone());
    }
    sheet.close("}");
}

fn print_partial_handlers(
    input: Input<'_>,
    service: &StandardService,
    handlers: &[Handler<'_>],
    sheet: &mut Sheet,
) {
    sheet.blank();
    sheet.trait_docs(Paragraphs::sentence(
        "Implement this instead of [`Handlers`] to serve only some methods. The rest respond with \
         `UNIMPLEMENTED`, so the compiler won't tell you when a method is added to the contract.",
    ));
    sheet.open("pub trait PartialHandlers: Send + Sync + 'static {");
    print_version(input, service, sheet);
    for handler in handlers {
        sheet.blank();
        sheet.line(format!(
            "/// See [`Handlers::{}`].",
            handler.method.name.rust.trim_start_matches("r#")
        ));
        sheet.open(format!("{} {{", handler.signature));
        sheet.line(format!("grpc::__private::unimplemented(({}))", handler.arguments));
        sheet.close("}");
    }
    sheet.close("}");
    sheet.blank();
    sheet.line("#[diagnostic::do_not_recommend]");
    sheet.open("impl<H: PartialHandlers> Handlers for H {");
    if input.options.evolution.is_some() {
        sheet.line("type Implements = <H as PartialHandlers>::Implements;");
    }
    for handler in handlers {
        sheet.blank();
        sheet.open(format!("{} {{", handler.signature));
        sheet.line(format!(
            "PartialHandlers::{}(self, {})",
            handler.method.name.rust, handler.arguments
        ));
        sheet.close("}");
    }
    sheet.close("}");
}

/// Implements `Handlers` for a type that contains handlers. `inner` is the expression for them.
fn print_forwarding(
    input: Input<'_>,
    ty: &str,
    inner: &str,
    handlers: &[Handler<'_>],
    sheet: &mut Sheet,
) {
    sheet.blank();
    sheet.line("#[diagnostic::do_not_recommend]");
    sheet.open(format!("impl<H: Handlers> Handlers for {ty} {{"));
    if input.options.evolution.is_some() {
        sheet.line("type Implements = <H as Handlers>::Implements;");
    }
    for handler in handlers {
        sheet.blank();
        sheet.open(format!("{} {{", handler.signature));
        sheet.line(format!(
            "Handlers::{}({inner}, {})",
            handler.method.name.rust, handler.arguments
        ));
        sheet.close("}");
    }
    sheet.close("}");
}

fn print_version(input: Input<'_>, service: &StandardService, sheet: &mut Sheet) {
    if input.options.evolution.is_some() {
        sheet.required_version(&input.contract.version.rust, &service.version_trait);
    }
}

fn print_routes(
    input: Input<'_>,
    service: &StandardService,
    interface: Interface,
    sheet: &mut Sheet,
) {
    sheet.blank();
    sheet.docs(&Paragraphs::sentence(
        "Creates a service that you can pass to `grpc::server().add_service(…)`, or directly to a \
         client in tests.",
    ));
    sheet.open("pub fn service<H: Handlers>(handlers: H) -> grpc::Server<Routes<H>> {");
    sheet.line("grpc::Server::new(Routes(handlers))");
    if interface.has(Difference::MaskedStatuses) {
        sheet.line("    .mask_backend_statuses()");
    }
    if let Some(sizes) = message_sizes(interface) {
        sheet.line(format!("    .with_message_sizes(&{sizes})"));
    }
    sheet.close("}");
    sheet.blank();
    sheet.open("counterpart_grpc::routes! {");
    sheet.open(format!("{} {{", string(&service.name.wire)));
    for method in &service.methods {
        let check =
            match RequestCheck::of(input.contract, method.input.message(), method.validation) {
                RequestCheck::None => "unchecked",
                RequestCheck::Own => "validated",
                RequestCheck::Extern => "validated_extern",
            };
        sheet.line(format!(
            "{} => {} {} {check},",
            string(&method.name.wire),
            call_kind(method),
            method.name.rust
        ));
    }
    sheet.close("}");
    sheet.close("}");
}
