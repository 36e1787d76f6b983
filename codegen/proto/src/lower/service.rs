//! Services and their error codes.

use std::collections::BTreeMap;

use counterpart_diagnostic::{Diagnostic, Diagnostics, Span, codes};
use counterpart_model::Name;
use counterpart_model::rpc::{Code, Problems, RetryRule, StrictMethod, StrictService, TypeName};
use prost_reflect::{EnumDescriptor, EnumValueDescriptor, ServiceDescriptor};

use super::{Lowering, detail, method};
use crate::name;
use crate::options::{CodeOption, NUMBER, ServiceOption};

/// Lowers a service. Invalid parts are reported and skipped.
pub(super) fn lower(
    lowering: &Lowering<'_>,
    service: &ServiceDescriptor,
    diagnostics: &mut Diagnostics,
) -> Option<StrictService> {
    let places = lowering.places(&service.parent_file());
    let option = ServiceOption::of(service)?;
    let known = lower_codes(lowering, service, &option, diagnostics);
    let span = places.span_of(&option_path(service), &option.error_detail);
    let detail = detail::lower(lowering, &option, span, diagnostics);
    let mut methods = Vec::new();
    for found in service.methods() {
        methods.extend(method::lower(lowering, &found, known.as_ref(), diagnostics));
    }
    check_unique(&methods, diagnostics);
    let Known { code_enum, codes } = known?;
    let domain =
        if option.error_domain.is_empty() { service.package_name() } else { &option.error_domain };
    let problems = Problems { code_enum, domain: domain.to_owned(), detail: detail?, codes };
    let names = lowering.service_name(service);
    Some(StrictService {
        name: Name::new(service.full_name(), &names.r#trait),
        package: service.package_name().to_owned(),
        short: service.name().to_owned(),
        transport: if names.r#trait == name::pascal(service.name()) {
            name::tonic_trait(service.name())
        } else {
            names.r#trait.clone()
        },
        snake: names.module.clone(),
        protocol: option.protocol,
        docs: places.docs(service.path()),
        origin: places.origin(service.path(), service.full_name()),
        problems,
        methods,
    })
}

/// The error codes that methods can list.
pub(super) struct Known {
    pub(super) code_enum: TypeName,
    pub(super) codes: Vec<Code>,
}

fn option_path(service: &ServiceDescriptor) -> Vec<i32> {
    [service.path(), &[3, NUMBER]].concat()
}

fn lower_codes(
    lowering: &Lowering<'_>,
    service: &ServiceDescriptor,
    option: &ServiceOption,
    diagnostics: &mut Diagnostics,
) -> Option<Known> {
    let places = lowering.places(&service.parent_file());
    let Some(enumeration) = lowering.compiled.pool.get_enum_by_name(&option.errors_from) else {
        let message = format!("cannot find enum `{}` in this contract", option.errors_from);
        diagnostics.push(
            Diagnostic::error(codes::proto::ERRORS_FROM, message)
                .at(places.span_of(&option_path(service), &option.errors_from), "not found")
                .help("use the enum's fully qualified name"),
        );
        return None;
    };
    // The value with the number zero means that the code is not specified.
    let values = enumeration.values().filter(|value| value.number() != 0);
    let mut codes: Vec<_> =
        values.map(|value| lower_code(lowering, &enumeration, &value, diagnostics)).collect();
    codes.sort_by_key(|code| code.origin.span);
    Some(Known { code_enum: lowering.enum_name(&enumeration), codes })
}

fn lower_code(
    lowering: &Lowering<'_>,
    enumeration: &EnumDescriptor,
    value: &EnumValueDescriptor,
    diagnostics: &mut Diagnostics,
) -> Code {
    let places = lowering.places(&enumeration.parent_file());
    let short = name::short_value(enumeration.name(), value.name());
    let said = CodeOption::of(value).and_then(|option| Some((option.status, option.retry?)));
    let said = said.filter(|(status, _)| (1..=16).contains(status));
    if said.is_none() {
        let message =
            format!("error code `{short}` does not specify its gRPC status and retry rule");
        diagnostics.push(
            Diagnostic::error(codes::proto::CODE_OPTION, message)
                .at(places.span(value.path()), "this code")
                .help(
                    "add `[(counterpart.v1.code) = {grpc_status: 13 retry: RETRY_RULE_NEVER}]`, \
                     with a status from 1 to 16",
                ),
        );
    }
    let (status, retry) = said.unwrap_or((2, RetryRule::Never));
    Code {
        upper: name::constant(&short, &["ALL"]),
        name: Name::new(short, name::variant(enumeration.name(), value.name())),
        number: value.number(),
        status,
        retry,
        docs: places.docs(value.path()),
        origin: places.origin(value.path(), value.full_name()),
    }
}

/// Reports methods with the same stable name or the same Rust name.
fn check_unique(methods: &[StrictMethod], diagnostics: &mut Diagnostics) {
    let (mut operations, mut functions): (BTreeMap<&str, Span>, BTreeMap<&str, Span>) =
        Default::default();
    for method in methods {
        let span = method.origin.span;
        if let Some(there) =
            operations.insert(&method.operation, span).filter(|_| !method.operation.is_empty())
        {
            let message = format!("two methods share the operation name `{}`", method.operation);
            diagnostics.push(
                Diagnostic::error(codes::proto::OPERATION, message)
                    .at(span, "declared here")
                    .at(there, "also declared here"),
            );
        }
        if let Some(there) = functions.insert(&method.name.rust, span) {
            let message = format!("two methods are named `{}` in Rust", method.name.rust);
            diagnostics.push(
                Diagnostic::error(codes::proto::NAME_CLASH, message)
                    .at(span, "declared here")
                    .at(there, "also declared here"),
            );
        }
    }
}
