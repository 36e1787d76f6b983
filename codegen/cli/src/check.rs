//! `counterpart check`: reports problems of a contract, and changes since its last published
//! version.

use counterpart_build::{Build, config};

use crate::arguments::{Check, Format, Input};
use crate::report::Naming;
use crate::source::{Location, Source};
use crate::{ExitStatus, pages, project, report};

pub(crate) fn run(check: &Check) -> Result<ExitStatus, String> {
    let Input { documents, include: includes, overlay: overlays } = &check.input;
    if let [document] = documents.as_slice() {
        let location = Location { document: Some(document), other: None, includes, overlays };
        let source = Source::find(location)?;
        let shown = |text: &str| source.shown(text);
        let result = source.build_to_inspect().and_then(|build| inspect(build, check, &shown));
        return result.map_err(|error| shown(&error));
    }

    if check.input == Input::default()
        && let Some(crates) = project::generated_crates().filter(|crates| crates.len() > 1)
    {
        return project::for_each_crate(&crates, "checking", |saved| {
            inspect(saved.for_inspection()?, check, &str::to_owned)
        });
    }
    inspect(config::for_inspection(check.input.paths())?, check, &str::to_owned)
}

fn inspect(build: Build, check: &Check, shown: Naming<'_>) -> Result<ExitStatus, String> {
    let build = build.judged().with_lint(counterpart_mock::invalid_examples);
    let generation = report::with_progress(&check.accept.iter().fold(build, Build::accept))?;
    let product = generation.product();

    report::print_renamed(&generation, check.format, shown);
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
