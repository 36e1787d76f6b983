//! Reads the options that `counterpart/v1/options.proto` defines, and the fields of any option.

use counterpart_model::rpc::{Effect, RetryRule, Validation};
use prost_reflect::{
    DynamicMessage, EnumValueDescriptor, FieldDescriptor, MethodDescriptor, ServiceDescriptor,
    Value,
};

/// The field number of all extensions in `options.proto`.
pub(crate) const NUMBER: i32 = 50_010;

/// The option `(counterpart.v1.service)`.
pub(crate) struct ServiceOption {
    pub(crate) errors_from: String,
    pub(crate) error_detail: String,
    pub(crate) error_domain: String,
    pub(crate) protocol: (u32, u32),
}

/// The option `(counterpart.v1.method)`.
pub(crate) struct MethodOption {
    pub(crate) operation: String,
    pub(crate) version: (u32, u32),
    pub(crate) effect: Option<Effect>,
    pub(crate) errors: Vec<String>,
    pub(crate) timeout_seconds: u32,
    pub(crate) event_stream: bool,
    pub(crate) validation: Validation,
}

/// The option `(counterpart.v1.code)`.
pub(crate) struct CodeOption {
    pub(crate) status: u32,
    pub(crate) retry: Option<RetryRule>,
}

/// The option `(counterpart.v1.field)`.
#[derive(Default)]
pub(crate) struct FieldOption {
    pub(crate) secret: bool,
    pub(crate) opaque: bool,
}

impl ServiceOption {
    pub(crate) fn of(service: &ServiceDescriptor) -> Option<Self> {
        let said = option(&service.options(), "counterpart.v1.service")?;
        Some(Self {
            errors_from: text(&said, "errors_from"),
            error_detail: text(&said, "error_detail"),
            error_domain: text(&said, "error_domain"),
            protocol: (number(&said, "protocol_major"), number(&said, "protocol_minor")),
        })
    }
}

impl MethodOption {
    pub(crate) fn of(method: &MethodDescriptor) -> Option<Self> {
        let said = option(&method.options(), "counterpart.v1.method")?;
        Some(Self {
            operation: text(&said, "operation"),
            version: (number(&said, "major"), number(&said, "minor")),
            effect: match choice(&said, "effect") {
                1 => Some(Effect::Read),
                2 => Some(Effect::Mutate),
                3 => Some(Effect::Negotiate),
                _ => None,
            },
            errors: list(&said, "error")
                .iter()
                .filter_map(Value::as_str)
                .map(str::to_owned)
                .collect(),
            timeout_seconds: number(&said, "timeout_seconds"),
            event_stream: flag(&said, "event_stream"),
            validation: if choice(&said, "validation") == 1 {
                Validation::Handler
            } else {
                Validation::Server
            },
        })
    }
}

impl CodeOption {
    pub(crate) fn of(value: &EnumValueDescriptor) -> Option<Self> {
        let said = option(&value.options(), "counterpart.v1.code")?;
        let retry = match choice(&said, "retry") {
            1 => Some(RetryRule::Never),
            2 => Some(RetryRule::Always),
            3 => Some(RetryRule::PerError),
            4 => Some(RetryRule::IfUnchanged),
            5 => Some(RetryRule::Reads),
            _ => None,
        };
        Some(Self { status: number(&said, "grpc_status"), retry })
    }
}

impl FieldOption {
    pub(crate) fn of(field: &FieldDescriptor) -> Self {
        option(&field.options(), "counterpart.v1.field").map_or_default(|said| Self {
            secret: flag(&said, "secret"),
            opaque: flag(&said, "opaque"),
        })
    }
}

/// The value of a custom option, if it is set.
pub(crate) fn option_value<'o>(options: &'o DynamicMessage, full_name: &str) -> Option<&'o Value> {
    options
        .extensions()
        .find(|(extension, _)| extension.full_name() == full_name)
        .map(|(_, value)| value)
}

/// The value of a custom option that is a message.
pub(crate) fn option(options: &DynamicMessage, full_name: &str) -> Option<DynamicMessage> {
    option_value(options, full_name)?.as_message().cloned()
}

pub(crate) fn text(said: &DynamicMessage, field: &str) -> String {
    said.get_field_by_name(field)
        .and_then(|value| value.as_str().map(str::to_owned))
        .unwrap_or_default()
}

pub(crate) fn list(said: &DynamicMessage, field: &str) -> Vec<Value> {
    said.get_field_by_name(field).as_deref().and_then(Value::as_list).unwrap_or_default().to_vec()
}

fn number(said: &DynamicMessage, field: &str) -> u32 {
    said.get_field_by_name(field).and_then(|value| value.as_u32()).unwrap_or_default()
}

pub(crate) fn choice(said: &DynamicMessage, field: &str) -> i32 {
    said.get_field_by_name(field).and_then(|value| value.as_enum_number()).unwrap_or_default()
}

pub(crate) fn flag(said: &DynamicMessage, field: &str) -> bool {
    said.get_field_by_name(field).and_then(|value| value.as_bool()).unwrap_or_default()
}
