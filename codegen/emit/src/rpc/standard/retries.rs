//! A client's `with_retries` method, and the constants that name its methods in a retry policy.

use counterpart_model::rpc::{Input, StandardMethod, StandardService};

use super::client::{free_name, path_literal};
use crate::print::Sheet;
use crate::print::docs::Paragraphs;

/// Prints `with_retries`, which adds the proto's idempotent methods to the caller's policy.
pub(super) fn print_with_retries(service: &StandardService, sheet: &mut Sheet) {
    let name = free_name(service, "with_retries");
    sheet.blank();
    sheet.docs(&Paragraphs::sentence(
        "Returns a client that retries failed calls to idempotent methods. Its clones share one \
         retry budget.",
    ));
    sheet.line("#[must_use]");
    sheet.open(format!("pub fn {name}(&self, retries: grpc::upstream::Retries) -> Self {{"));
    for method in retryable_methods(service).filter(|method| method.is_idempotent) {
        let constant = constant_name(service, method);
        sheet.line(format!("let retries = retries.idempotent([Client::{constant}]);"));
    }
    sheet.line("Self(self.0.with_retries(retries))");
    sheet.close("}");
}

/// Prints the constants. They're only on the default `Client`, so using one needs no type argument.
pub(super) fn print_method_names(service: &StandardService, sheet: &mut Sheet) {
    const TYPE: &str = "grpc::upstream::MethodName";
    if retryable_methods(service).next().is_none() {
        return;
    }

    sheet.blank();
    sheet.open("impl Client {");
    for method in retryable_methods(service) {
        let constant = constant_name(service, method);
        let path = path_literal(service, method);
        sheet.docs(&Paragraphs::sentence(format!(
            "Names `{}` in a retry policy.",
            method.name.wire
        )));
        sheet.line(format!("pub const {constant}: {TYPE} = {TYPE}({path});"));
    }
    sheet.close("}");
}

fn retryable_methods(service: &StandardService) -> impl Iterator<Item = &StandardMethod> {
    service.methods.iter().filter(|method| matches!(method.input, Input::One(_)))
}

fn constant_name(service: &StandardService, method: &StandardMethod) -> String {
    free_name(service, &method.client_function.trim_start_matches("r#").to_uppercase())
}
