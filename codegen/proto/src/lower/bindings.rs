//! The rules of `google.api.http` in the model, and diagnostics for those that are not served.
//!
//! None is an error, because the same proto may be used only for gRPC.

use std::collections::HashMap;

use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};
use counterpart_model::rpc::HttpBinding;
use prost_reflect::{FieldDescriptor, MethodDescriptor};

use super::Lowering;
use crate::http::{self, Binding, Body, Conflict, Invalid, Served};

/// The served bindings of each method, by its full name.
pub(super) fn lower(rest: &Served) -> HashMap<String, Vec<HttpBinding>> {
    let lower_binding = |binding: &Binding| HttpBinding {
        http_method: binding.http_method.clone(),
        template: binding.template.text.clone(),
        body: match &binding.body {
            Body::None => String::new(),
            Body::Whole => "*".to_owned(),
            Body::Field(field) => field.name().to_owned(),
        },
        response_body: binding
            .response_body
            .as_ref()
            .map_or_default(FieldDescriptor::name)
            .to_owned(),
    };

    let mut by_method: HashMap<String, Vec<HttpBinding>> = HashMap::new();
    for binding in &rest.bindings {
        let method = binding.method.full_name().to_owned();
        by_method.entry(method).or_default().push(lower_binding(binding));
    }
    by_method
}

pub(super) fn report(lowering: &Lowering<'_>, diagnostics: &mut Diagnostics) {
    let span = |method: &MethodDescriptor| {
        lowering.places(&method.parent_file()).span_of(method.path(), http::OPTION)
    };
    for Invalid { method, reason } in &lowering.rest.invalid {
        let message = format!("invalid HTTP rule on `{}`: {reason}", method.name());
        diagnostics.push(
            Diagnostic::unsupported(codes::proto::HTTP_RULE, message)
                .at(span(method), "not served over REST"),
        );
    }
    for Conflict { binding, earlier } in &lowering.rest.conflicts {
        let request = format!("{} {}", binding.http_method, binding.template.text);
        let name = binding.method.name();
        let message = format!(
            "`{request}` on `{name}` matches the same requests as a rule on `{}`",
            earlier.name()
        );
        diagnostics.push(
            Diagnostic::unsupported(codes::proto::HTTP_CONFLICT, message)
                .at(span(&binding.method), "not served over REST")
                .at(span(earlier), "this method receives the requests")
                .help("give one of them a different path, or a custom verb such as `:find`"),
        );
    }
}
