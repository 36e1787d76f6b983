//! A client's `with_retries` method, and the constants that name its methods in a retry policy.

use counterpart_model::rpc::{Idempotency, Input, Method, Service};

use super::client::{free_name, path_literal};
use crate::print::docs::one_line;
use crate::print::{NO_WRAP, Sheet, template};

/// Prints `with_retries`, which adds the proto's idempotent methods to the caller's policy.
pub(super) fn print_with_retries(service: &Service, sheet: &mut Sheet) {
    let with_retries = free_name(service, "with_retries");
    let is_idempotent = |method: &&Method| method.idempotency != Idempotency::Unknown;
    template!(
        sheet,
        "
        /// Returns a client that retries failed calls to idempotent methods. Its clones share one
        /// retry budget.
        #[must_use]
        pub fn {with_retries}(&self, retries: grpc::upstream::Retries) -> Self {{
            {add_idempotent}
            Self(self.0.with_retries(retries))
        }}
        ",
        add_idempotent => for method in retryable_methods(service).filter(is_idempotent) {
            let constant = constant_name(service, method);
            sheet.line(format!("let retries = retries.idempotent([Client::{constant}]);"));
        },
    );
}

/// Prints the constants. They're only on the default `Client`, so using one needs no type argument.
pub(super) fn print_method_names(service: &Service, sheet: &mut Sheet) {
    if retryable_methods(service).next().is_none() {
        return;
    }

    sheet.blank();
    template!(
        sheet,
        "
        impl Client {{
            {constants}
        }}
        ",
        constants => for method in retryable_methods(service) {
            print_constant(service, method, sheet);
        },
    );
}

fn print_constant(service: &Service, method: &Method, sheet: &mut Sheet) {
    let rpc = one_line(&method.name.wire);
    let name = constant_name(service, method);
    let path = path_literal(service, method);
    template!(
        sheet,
        "
        /// Names `{rpc}` in a retry policy.
        pub const {name}: grpc::upstream::MethodName = grpc::upstream::MethodName({path});{NO_WRAP}
        "
    );
}

fn retryable_methods(service: &Service) -> impl Iterator<Item = &Method> {
    service.methods.iter().filter(|method| matches!(method.input, Input::One(_)))
}

fn constant_name(service: &Service, method: &Method) -> String {
    free_name(service, &method.client_function.trim_start_matches("r#").to_uppercase())
}
