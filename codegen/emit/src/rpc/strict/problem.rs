//! A strict service's `problem` module, which has a type for each error code.

use counterpart_model::rpc::{Cardinality, Code, Detail, OutcomeNumbers};

use super::{Input, ServiceFolder, rust_type, sheet};
use crate::options::File;
use crate::print::docs::Paragraphs;
use crate::print::literal::{joined, string};
use crate::print::{NO_WRAP, Sheet, template};

pub(super) fn problem_file(input: Input<'_>, folder: &ServiceFolder<'_>) -> File {
    let mut sheet = sheet(input, "One problem type for each error code.");
    folder.print_uses(&["code"], &["types"], &mut sheet);
    let detail = &folder.service.problems.detail;
    if folder.earlier(input).all(|service| service.problems.detail.message != detail.message) {
        print_detail(detail, &mut sheet);
    }
    for code in &folder.service.problems.codes {
        print_problem(input, detail, code, &mut sheet);
    }
    folder.file(input, "problem.rs", sheet)
}

/// Prints the `detail!` call, which tells the runtime about the error detail message's fields.
fn print_detail(detail: &Detail, sheet: &mut Sheet) {
    let message = rust_type::message(&detail.message);
    let type_url = string(&format!("type.googleapis.com/{}", detail.message.wire));
    let code = &detail.code.rust;
    let text = &detail.text.rust;
    let retryable = &detail.retryable.rust;
    let retry_after = &detail.retry_after.rust;
    let outcome = &detail.outcome.rust;
    let OutcomeNumbers { nothing_changed, partly_changed, unknown } = detail.outcomes;
    let repeated = detail.others.iter().filter(|field| field.cardinality == Cardinality::Repeated);
    let repeated_fields = joined(repeated.map(|field| field.name.rust.clone()));

    sheet.blank();
    template!(
        sheet,
        "
        counterpart_grpc::detail! {{
            {message} = {type_url} {{
                {code}, {text}, {retryable}, {retry_after},
                {outcome} {{ NothingChanged = {nothing_changed}, PartlyChanged = {partly_changed}, \
                    Unknown = {unknown} }},{NO_WRAP}
                lists [{repeated_fields}]{NO_WRAP}
            }}
        }}
        "
    );
}

fn print_problem(input: Input<'_>, detail: &Detail, code: &Code, sheet: &mut Sheet) {
    let name = &code.name.rust;
    let code_constant = &code.upper;
    let message = rust_type::message(&detail.message);
    let retryable = if code.retry.asks_the_error() { ", retryable" } else { "" };

    sheet.blank();
    template!(
        sheet,
        "
        counterpart_grpc::problem! {{
            {docs}
            {name} = {code_constant} in {message}{retryable} {{
                {fields}
            }}
        }}
        ",
        docs => sheet.docs(&Paragraphs::labelled(&format!("`{}`", code.name.wire), &code.docs)),
        fields => for field in &detail.others {
            let name = &field.name.rust;
            let ty = rust_type::field(input.contract, &detail.message.wire, field);
            sheet.docs(&Paragraphs::of(&field.docs));
            sheet.line(format!("{name}: {ty},"));
        },
    );
}
