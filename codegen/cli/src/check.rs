//! `counterpart check`: reports problems of a contract, and changes since its last published
//! version.

use counterpart_build::{Build, config};

use crate::arguments::{Check, Format};
use crate::{ExitStatus, pages, report};

pub(crate) fn run(check: &Check) -> Result<ExitStatus, String> {
    let build = config::for_inspection(check.input.paths())?.judged();
    let build = build.with_lint(counterpart_mock::invalid_examples);
    let generation = report::with_progress(&check.accept.iter().fold(build, Build::accept))?;
    let product = generation.product();

    report::print(&generation, check.format);
    if matches!(check.format, Format::Text) {
        report::print_notes(&generation);
        pages::print_suggestions(generation.page_suggestions());
    }
    report::print_losses(product);

    if product.is_faulty() {
        report::print_failure(product);
        return Ok(ExitStatus::Failure);
    }
    if check.fail_on_warnings && !product.diagnostics.is_empty() {
        anstream::eprintln!(
            "error: `--fail-on-warnings` is set; correct the contract, or allow a kind of warning \
             with `--accept CODE`"
        );
        return Ok(ExitStatus::Failure);
    }
    Ok(ExitStatus::Success)
}
