//! The condensed output, for a client of a third party's API and for a new service.
//!
//! It names what makes a call fail or lose a value, and only counts the remarks about the rest of
//! the document.

use std::path::Path;

use counterpart_build::{Generation, Product};
use counterpart_diagnostic::codes::{lint, load, lower, operation, policy, resolve};
use counterpart_diagnostic::render::{self, Style};
use counterpart_diagnostic::{Code, Diagnostic, Severity};

use crate::arguments::Format;

/// The codes that are only counted, unless they are marked as a loss or make the command fail.
/// Every other code is printed in full, so that a new warning cannot be hidden by accident.
const REMARKS: &[&Code] = &[
    load::VERSION_FORM,
    load::BYTE_ORDER_MARK,
    load::YAML_IN_EXTENSION,
    load::COLLECTION_FORMAT,
    resolve::IGNORED_SIBLINGS,
    lower::NOT_A_SCHEMA,
    lower::MISTYPED_KEYWORD,
    lower::UNKNOWN_KEYWORD,
    lower::UNKNOWN_TYPE,
    lower::UNKNOWN_ENCODING,
    lower::UNSUPPORTED_KEYWORD,
    lower::INEFFECTIVE_KEYWORD,
    lower::NULLABLE,
    lower::PROPERTIES,
    lower::SCHEMA_HOLDER,
    lower::FLAG_WITHOUT_LIMIT,
    lower::LIMIT_BEYOND,
    lower::MULTIPLE,
    lower::ENUM_IMPOSSIBLE,
    lower::ENUM_REPEATED,
    lower::ENUM_NAMES,
    lower::DEFAULT,
    lower::CIRCLE,
    lower::BOUND,
    lower::IDENTICAL_VARIANTS,
    lower::DISCRIMINATOR,
    lower::MAPPING,
    lower::OVERLAP,
    lower::UNHELD_DIRECTION,
    operation::WRONG_TYPE,
    operation::MISSING_MEMBER,
    operation::UNKNOWN_MEMBER,
    operation::DIALECT,
    operation::UNUSED_MEMBER,
    operation::PATH_UNDECLARED,
    operation::PATH_UNUSED,
    operation::PATH_CONFLICT,
    operation::PATH_FRAGMENT,
    operation::OPERATION_ID,
    operation::LINKS,
    operation::OWN_SERVERS,
    operation::PARAMETER_TWICE,
    operation::PARAMETER_RESERVED,
    operation::PARAMETER_OPTIONAL_PATH,
    operation::MEDIA_TYPE,
    operation::MEDIA_SYNTAX,
    operation::BODY_FIELDS,
    operation::BODY_FIELD,
    operation::ENCODING_UNUSED,
    operation::BINARY_SCHEMA,
    operation::BODY_ASSERTIONS,
    operation::BODY_IGNORED,
    operation::HEADER_RESERVED,
    operation::PROBLEM_MEDIA,
    operation::STATUS_BODY,
    operation::PROBLEM_SCHEMA,
    operation::VOCABULARY,
    operation::SECURITY_SCHEME,
    operation::MALFORMED_SCOPES,
    policy::UNUSED_CODE,
    lint::OPEN_ERROR,
    lint::NUMBERED_PROBLEM,
];

/// Who reads the output.
#[derive(Clone, Copy)]
pub(crate) enum Audience {
    Client,
    Service,
}

impl Audience {
    fn is_remark(self, code: &Code) -> bool {
        // A server rejects or drops these requests.
        let harmful = [lower::OVERLAP, operation::PATH_CONFLICT, operation::BODY_IGNORED];
        // A server accepts what these were meant to refuse.
        let lax = [
            resolve::IGNORED_SIBLINGS,
            lower::NOT_A_SCHEMA,
            lower::INEFFECTIVE_KEYWORD,
            operation::WRONG_TYPE,
            operation::UNKNOWN_MEMBER,
        ];
        match self {
            Self::Service if harmful.contains(&code) || lax.contains(&code) => false,
            Self::Service if code == lower::UNKNOWN_FORMAT => true,
            Self::Client | Self::Service => REMARKS.contains(&code),
        }
    }
}

/// Prints the losses, the diagnostics that stay whole, and the counts. `settings` is the crate's
/// `counterpart.toml`.
pub(crate) fn print(generation: &Generation, audience: Audience, settings: &Path) {
    let product = generation.product();
    if product.has_errors() {
        return print_errors(generation);
    }

    let diagnostics = &product.diagnostics;
    let mut losses = render::loss_report(diagnostics, Some(&product.sources), Style::Coloured);
    let mut causes = diagnostics.lost_parts().filter_map(|loss| loss.cause.as_ref());
    if causes.any(|cause| !cause.actions.is_empty()) {
        losses += &format!(
            "note: to apply these actions, save them in a file that starts with `overlay: 1.1.0`, \
             `info: {{ title: Repairs, version: 1.0.0 }}` and `actions:`, then \
             set `overlay` in `{}` to a path relative to that config file\n",
            settings.display()
        );
    }
    if !losses.is_empty() {
        eprintln!("{losses}");
    }

    let (remarks, whole): (Vec<&Diagnostic>, Vec<_>) = render::without_losses(diagnostics)
        .into_iter()
        .partition(|found| audience.is_remark(found.code) && !Product::is_fault(found));
    super::print_with_faults(product, whole.into_iter(), &str::to_owned);
    super::print_history(generation, Format::Text);

    let counts = [
        super::counted_if_any(
            remarks.len(),
            "minor diagnostic is not shown",
            "minor diagnostics are not shown",
        ),
        super::untyped_schemas(product),
    ];
    let counts: Vec<String> = counts.into_iter().flatten().collect();
    if !counts.is_empty() {
        eprintln!("note: {}; see `counterpart check`", counts.join(", and "));
    }
    let summary = generation.summary().unwrap_or_default();
    eprintln!("{summary}{}", super::failing_operations(diagnostics));
}

/// Prints only the errors, because the other diagnostics may be side effects. A duplicate
/// `components` key, for example, makes valid references look broken.
fn print_errors(generation: &Generation) {
    let product = generation.product();
    let mut errors = product.diagnostics.clone();
    errors.retain(|found| found.severity == Severity::Error);
    super::print_diagnostics(&errors, &product.sources, &str::to_owned, Format::Text);
    super::print_history(generation, Format::Text);

    let others = product.diagnostics.len() - errors.len();
    if let Some(count) =
        super::counted_if_any(others, "other diagnostic is", "other diagnostics are")
    {
        eprintln!("note: {count} not shown; fix the errors first");
    }
}
