//! Reports the services of imported files, which tonic's generator would generate.

use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};
use prost_reflect::ServiceDescriptor;

use super::Lowering;
use super::selection::Entries;
use crate::library;

pub(super) fn report(lowering: &Lowering<'_>, entries: &Entries, diagnostics: &mut Diagnostics) {
    // The crate of an extern package has its services too.
    let is_omitted = |service: &ServiceDescriptor| {
        !lowering.service_names.contains_key(service.full_name())
            && !lowering.paths.is_extern(service.full_name())
    };
    for file in lowering.compiled.own().filter(|file| !library::is_shared(file.name())) {
        let omitted: Vec<ServiceDescriptor> = file.services().filter(is_omitted).collect();
        let Some(first) = omitted.first() else { continue };
        let names: Vec<String> =
            omitted.iter().map(|service| format!("`{}`", service.full_name())).collect();
        let verb = if names.len() == 1 { "is" } else { "are" };
        let message = format!(
            "{} {verb} not generated, because `{}` is only imported",
            names.join(", "),
            file.name()
        );
        // Another package is usually imported for the sake of its messages.
        let diagnostic =
            if entries.files.iter().any(|entry| entry.package_name() == file.package_name()) {
                Diagnostic::warning(codes::proto::IMPORTED_SERVICES, message)
            } else {
                Diagnostic::unsupported(codes::proto::IMPORTED_SERVICES, message)
            };
        diagnostics.push(
            diagnostic
                .at(
                    lowering.places(&file).span_of(first.path(), first.name()),
                    "no client or server is generated",
                )
                .help(
                    "if you need its services, add this file as another input (with `input` in a \
                     build script)",
                ),
        );
    }
}
