//! `counterpart check`: reports problems of a contract, and changes since its last published
//! version.

use std::collections::HashSet;

use counterpart_build::config;
use counterpart_build::{Build, Generation, Product};
use counterpart_diagnostic::{Diagnostic, Sources};

use crate::arguments::{Check, Format, Input};
use crate::exit_status::ExitStatus;
use crate::source::{self, Command, Location, Source};
use crate::{pages, project, report};

pub(crate) fn run(check: &Check) -> Result<ExitStatus, String> {
    let location = Location::new(Command::Check, check.input.paths(), check.format);
    let run_at = |location: Location<'_>| {
        let source = Source::find(location)?;
        inspect(&source, check).map_err(|error| source.shown(&error))
    };

    if check.input == Input::default()
        && let Some(crates) = project::generated_crates().filter(|crates| crates.len() > 1)
    {
        return project::for_each_crate(&crates, "checking", |saved| {
            let owner = project::owner_in(&saved.folder, check.format)?;
            run_at(Location { owner: owner.as_ref(), ..location })
        });
    }
    run_at(location)
}

fn inspect(source: &Source, check: &Check) -> Result<ExitStatus, String> {
    source::print_note(&[source]);
    let build = for_check(source.build_to_inspect()?, check);
    let generation = report::with_progress(&build)?;
    let note = note_on_ignored_keys(source, check, config::ignored_keys(&build), &generation);
    let product = generation.product();

    // The rules for pages are long, so they must not come between a failure and the result.
    if check.format == Format::Text {
        pages::print_suggestions(generation.page_suggestions());
    }
    report::print_findings(&generation, check.format, &|text| source.shown(text));
    if let Some(note) = note {
        eprintln!("note: {note}");
    }
    // This isn't a failure, since `check` judges the contract, not the crate's options.
    if let Some(refusal) = source.refusal_of_options() {
        eprintln!("warning: `counterpart generate` will fail: {refusal}");
    }
    if check.format == Format::Text {
        report::print_notes(&generation);
    }
    report::print_losses(product);
    report::print_summary(&generation);

    if product.is_faulty() {
        report::print_failure(product);
        return Ok(ExitStatus::Failure);
    }
    if check.fail_on_warnings && !product.diagnostics.is_empty() {
        eprintln!(
            "error: `--fail-on-warnings` is set; fix the contract, or allow specific warnings \
             with `--accept CODE`"
        );
        return Ok(ExitStatus::Failure);
    }
    Ok(ExitStatus::Success)
}

fn for_check(build: Build, check: &Check) -> Build {
    let build = build.judged().with_lint(counterpart_mock::invalid_examples).without_code();
    check.accept.iter().fold(build, Build::accept)
}

/// Returns a note if following the `ignored` keys would change the report.
///
/// Most of them only matter for some documents, so the contract is checked again with all keys.
fn note_on_ignored_keys(
    source: &Source,
    check: &Check,
    ignored: &[&str],
    reported: &Generation,
) -> Option<String> {
    let owner = source.owner.as_ref().filter(|_| !ignored.is_empty())?;
    let complete = report::with_progress(&for_check(source.build_to_generate()?, check)).ok()?;

    let [reported, complete] = [reported, &complete].map(|generation| {
        let Product { diagnostics, sources, .. } = generation.product();
        let found = diagnostics.iter().map(|one| (one.severity, code_and_place(one, sources)));
        (found.collect::<HashSet<_>>(), generation.summary(), generation.notes())
    });
    (reported != complete).then(|| {
        format!(
            "`counterpart generate` reports different results, because `check` doesn't follow \
             `{}` in `{}`",
            ignored.join("` or `"),
            owner.folder.join(config::FILE).display()
        )
    })
}

/// The code of a diagnostic with its file and offset, which are the same in each run.
fn code_and_place<'s>(
    found: &Diagnostic,
    sources: &'s Sources,
) -> (&'static str, Option<(&'s str, u32)>) {
    let span = found.labels.first().map(|label| label.span);
    (found.code.id, span.map(|span| (sources.get(span.source).name(), span.start)))
}
