//! Reports standard options and constructs that have no effect on generated code, once for each
//! kind.

use counterpart_diagnostic::{Diagnostic, Diagnostics, Span, codes};
use counterpart_model::rpc::{Cardinality, Message};
use prost_reflect::{FileDescriptor, MethodDescriptor, ServiceDescriptor};

use super::Lowering;
use super::selection::Entries;
use crate::http;
use crate::options::option_value;

pub(super) fn report(
    lowering: &Lowering<'_>,
    entries: &Entries,
    messages: &[Message],
    diagnostics: &mut Diagnostics,
) {
    let methods: Vec<MethodDescriptor> = entries.methods().collect();
    let strict: Vec<_> = entries.strict.iter().flat_map(ServiceDescriptor::methods).collect();
    for (option, methods, consequence) in [
        (
            "google.api.routing",
            &methods,
            "clients do not set `x-goog-request-params`; add it as metadata",
        ),
        ("idempotency_level", &strict, "strict services declare `effect` and `retry` instead"),
        (
            http::OPTION,
            &strict,
            "strict services are not served over REST; use a gateway in front of the server for \
             that",
        ),
    ] {
        let uses = methods.iter().filter(|method| has_option(method, option));
        let spans = uses
            .map(|method| lowering.places(&method.parent_file()).span_of(method.path(), option));
        report_uses(
            &format!("the `{option}` option has no effect"),
            consequence,
            spans,
            diagnostics,
        );
    }

    let fields = messages.iter().flat_map(|message| &message.fields);
    let required = fields
        .filter(|field| field.cardinality == Cardinality::Required)
        .map(|field| field.origin.span);
    let consequence = "as in prost, a missing field is read as its default value";
    report_uses("the `required` label is not enforced", consequence, required, diagnostics);

    let extensions = entries.files.iter().flat_map(FileDescriptor::extensions);
    // Options and predefined rules take effect when code is generated.
    let of_data = extensions.filter(|one| {
        !matches!(one.containing_message().package_name(), "google.protobuf" | "buf.validate")
    });
    let spans =
        of_data.map(|extension| lowering.places(&extension.parent_file()).span(extension.path()));
    let consequence = "as in prost, their values are dropped when a message is decoded";
    report_uses("extension fields are not generated", consequence, spans, diagnostics);
}

fn has_option(method: &MethodDescriptor, name: &str) -> bool {
    let options = method.options();
    options.has_field_by_name(name) || option_value(&options, name).is_some()
}

fn report_uses(
    message: &str,
    consequence: &str,
    spans: impl Iterator<Item = Span>,
    diagnostics: &mut Diagnostics,
) {
    let spans: Vec<Span> = spans.collect();
    let Some(first) = spans.first() else { return };
    let label = if spans.len() == 1 {
        "used here".to_owned()
    } else {
        format!("the first of {} uses", spans.len())
    };
    diagnostics.push(
        Diagnostic::unsupported(codes::proto::IGNORED, message).at(*first, label).note(consequence),
    );
}
