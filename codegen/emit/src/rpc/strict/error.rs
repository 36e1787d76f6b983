//! A strict service's `operations` module, which has an error enum for each method.

use std::collections::BTreeSet;

use counterpart_model::rpc::{Code, StrictMethod, StrictService};

use super::{Input, ServiceFolder, rust_type, sheet};
use crate::options::File;
use crate::print::docs::{Paragraphs, abridged, one_line};
use crate::print::literal::joined;
use crate::print::{Sheet, template};

pub(super) fn error_file(input: Input<'_>, folder: &ServiceFolder<'_>) -> File {
    let mut sheet = sheet(input, "Error types for each method.");
    folder.print_uses(&["method", "problem"], &["types"], &mut sheet);
    for method in &folder.service.methods {
        print_error(folder.service, method, &mut sheet);
    }
    for method in &folder.service.methods {
        print_conversions(folder.service, method, &mut sheet);
    }
    folder.file(input, "operations.rs", sheet)
}

/// Returns the path to a method's error enum, such as `operations::GetError`.
pub(super) fn error_type(method: &StrictMethod) -> String {
    let name = &method.pascal;
    format!("operations::{name}Error")
}

fn print_error(service: &StrictService, method: &StrictMethod, sheet: &mut Sheet) {
    let StrictMethod { pascal: name, upper: constant, .. } = method;
    let rpc = one_line(&method.name.wire);
    let detail = rust_type::message(&service.problems.detail.message);

    sheet.blank();
    template!(
        sheet,
        "
        counterpart_grpc::errors! {{
            /// The declared errors for `{rpc}`.
            {name}Error of method::{constant}, {detail} {{
                {variants}
            }}
        }}
        ",
        variants => for code in service.codes(method) {
            print_variant(code, sheet);
        },
    );
}

fn print_variant(code: &Code, sheet: &mut Sheet) {
    let variant = &code.name.rust;
    sheet.docs(&Paragraphs::labelled(&format!("`{}`", code.name.wire), &abridged(&code.docs)));
    sheet.line(format!("{variant}(problem::{variant}),"));
}

/// Prints conversions into a method's error enum from every enum with a subset of its codes.
fn print_conversions(service: &StrictService, method: &StrictMethod, sheet: &mut Sheet) {
    let own: BTreeSet<usize> = method.errors.iter().copied().collect();
    let others = service.methods.iter().filter(|other| other.name != method.name);
    let subsets: Vec<_> =
        others.filter(|other| other.errors.iter().all(|code| own.contains(code))).collect();
    if subsets.is_empty() {
        return;
    }

    let target = &method.pascal;
    sheet.blank();
    template!(
        sheet,
        "
        counterpart_grpc::widens! {{
            {target}Error {{
                {sources}
            }}
        }}
        ",
        sources => for other in &subsets {
            let source = &other.pascal;
            let variants = joined(service.codes(other).map(|code| code.name.rust.clone()));
            sheet.code(format!("{source}Error({variants}),"));
        },
    );
}
