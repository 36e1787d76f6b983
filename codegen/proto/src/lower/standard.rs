//! Services without the option `counterpart.v1.service`, and the errors that are declared for them.

use std::time::Duration;

use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};
use counterpart_model::Name;
use counterpart_model::rpc::{
    DeclaredError, Idempotency, Input, Method, Output, Service, TypeName,
};
use prost_reflect::{MethodDescriptor, ServiceDescriptor};

use super::Lowering;
use super::scope::Scope;
use crate::declarations::Detail;
use crate::name;
use crate::options::{MethodOption, choice, flag};

pub(super) fn lower_service(
    lowering: &Lowering<'_>,
    service: &ServiceDescriptor,
    diagnostics: &mut Diagnostics,
) -> Service {
    check_method_options(lowering, service, diagnostics);
    let methods: Vec<Method> =
        service.methods().map(|method| lower_method(lowering, &method)).collect();
    let mut functions = Scope::default();
    let mut errors = Scope::default();
    for method in &methods {
        // One diagnostic for each pair of methods is enough.
        let _ =
            functions.take(&method.name.rust, &method.name.wire, method.origin.span, diagnostics)
                && errors.take(
                    &method.error_type,
                    &method.name.wire,
                    method.origin.span,
                    diagnostics,
                );
    }
    let places = lowering.places(&service.parent_file());
    let names = lowering.service_name(service);
    Service {
        name: Name::new(service.full_name(), &names.module),
        version_trait: names.r#trait.clone(),
        docs: places.docs(service.path()),
        origin: places.origin(service.path(), service.full_name()),
        methods,
    }
}

/// Error codes and events of a method have no meaning without the option of its service.
fn check_method_options(
    lowering: &Lowering<'_>,
    service: &ServiceDescriptor,
    diagnostics: &mut Diagnostics,
) {
    let mut options = service.methods().filter_map(|method| MethodOption::of(&method));
    if options.any(|option| !option.errors.is_empty() || option.event_stream) {
        let places = lowering.places(&service.parent_file());
        let message =
            format!("service `{}` is missing the `counterpart.v1.service` option", service.name());
        diagnostics.push(
            Diagnostic::error(codes::proto::SERVICE_OPTION, message)
                .at(
                    places.span_of(service.path(), service.name()),
                    "its methods use `error` or `event_stream`",
                )
                .help(
                    "add `option (counterpart.v1.service) = { errors_from: … error_detail: … };`",
                ),
        );
    }
}

fn lower_method(lowering: &Lowering<'_>, method: &MethodDescriptor) -> Method {
    let service = method.parent_service();
    let places = lowering.places(&service.parent_file());
    let declarations = &lowering.declarations;
    let index = |name: &str| declarations.errors.keys().position(|known| known == name);
    let seconds = MethodOption::of(method).map(|option| option.timeout_seconds);
    let input = lowering.message_name(&method.input());
    let output = lowering.message_name(&method.output());
    Method {
        name: Name::new(method.name(), name::snake(method.name())),
        client_function: name::client_function(method.name()),
        error_type: format!("{}Error", name::type_prefix(method.name())),
        errors: declarations
            .errors_of(method)
            .map(|names| names.into_iter().filter_map(index).collect()),
        timeout: seconds
            .filter(|seconds| *seconds > 0)
            .map(|seconds| Duration::from_secs(seconds.into())),
        idempotency: idempotency(method),
        validation: lowering.validation(method),
        input: if method.is_client_streaming() { Input::Stream(input) } else { Input::One(input) },
        output: if method.is_server_streaming() {
            Output::Stream(output)
        } else {
            Output::One(output)
        },
        bindings: lowering.bindings.get(method.full_name()).cloned().unwrap_or_default(),
        deprecated: flag(&method.options(), "deprecated") || flag(&service.options(), "deprecated"),
        docs: places.docs(method.path()),
        origin: places.origin(method.path(), method.full_name()),
    }
}

fn idempotency(method: &MethodDescriptor) -> Idempotency {
    match choice(&method.options(), "idempotency_level") {
        1 => Idempotency::NoSideEffects,
        2 => Idempotency::Idempotent,
        _ => Idempotency::Unknown,
    }
}

pub(super) fn lower_errors(lowering: &Lowering<'_>) -> Vec<DeclaredError> {
    let detail_name = |detail: &Detail| match detail {
        Detail::Message(message) => lowering.message_name(message),
        Detail::Standard(name) => TypeName {
            wire: (*name).to_owned(),
            rust: name.replace("google.rpc.", "::counterpart_grpc::standard::details::"),
        },
    };
    let errors = lowering.declarations.errors.iter().map(|(name, error)| DeclaredError {
        name: name.clone(),
        status: error.identity.status,
        reason: error.identity.reason.clone(),
        domain: error.identity.domain.clone(),
        detail: error.identity.detail.as_ref().map(detail_name),
        message: error.identity.message.clone(),
        docs: error.docs.clone(),
    });
    errors.collect()
}
