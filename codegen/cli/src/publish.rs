//! `counterpart publish`: freezes the present version of a contract next to it.

use counterpart_build::diagnostic::codes;
use counterpart_build::{Build, Generation, Language, Publication};

use crate::arguments::Publish;
use crate::exit_status::ExitStatus;
use crate::private_files::{self, Copied};
use crate::report;
use crate::source::{self, Command, Location, Source};

pub(crate) fn run(arguments: &Publish) -> Result<ExitStatus, String> {
    let source = Source::in_working_tree(Location::new(
        Command::Publish,
        arguments.input.paths(),
        arguments.format,
    ))?;
    source::print_note(&[&source]);
    let build = arguments.version.iter().fold(source.build_to_inspect()?, Build::version);
    let mut generation = report::with_progress(&build.clone().judged())?;
    private_files::refuse(&mut generation, Copied::Definitions);
    // Without a version, a plain `publish` fails too, and says how to declare one.
    let is_replacing = arguments.replace && generation.declares_version();
    let is_allowed = !is_replacing || generation.can_replace();
    let publication = if is_replacing && is_allowed {
        let compared = generation;
        generation = report::with_progress(&build.clone().published(Vec::new()).judged())?;
        private_files::refuse(&mut generation, Copied::Definitions);
        generation.replace(&compared)
    } else if is_allowed {
        generation.publish()
    } else {
        Ok(Publication::Rejected)
    };
    let publication =
        publication.map_err(|error| format!("failed to publish the contract: {error}"))?;
    report::print(&generation, arguments.format);
    match publication {
        Publication::New(path) if is_replacing => {
            eprintln!("replaced {}", path.display());
        }
        Publication::New(path) => {
            eprintln!("published as {}", path.display());
            if generation.published_versions().is_empty() && asks_for_version(&generation) {
                explain_first_version(&generation);
            }
        }
        Publication::Unchanged(path) => {
            eprintln!("already published as {}", path.display());
        }
        Publication::Rejected => {
            // Advice about versions wouldn't help with a snapshot that can't be read.
            let mut diagnostics = generation.product().diagnostics.iter();
            let is_damaged =
                diagnostics.any(|found| found.code == codes::evolution::PUBLISHED_BROKEN);
            if !is_allowed && !is_damaged {
                eprintln!(
                    "error: `--replace` only works if the contract has a single snapshot, and it \
                     has the current version\n  \
                     help: publish a new version without `--replace`"
                );
                if let Some(help) = generation.single_snapshot_help() {
                    eprintln!("  help: {help}");
                }
            }
            eprintln!("nothing was published");
            return Ok(ExitStatus::Failure);
        }
    }
    report::print_losses(generation.product());
    Ok(ExitStatus::Success)
}

/// Only traits and clients ask for a version, and a crate of types has neither.
fn asks_for_version(generation: &Generation) -> bool {
    let contract = generation.product().contract.as_ref();
    generation.language() != Language::Crd
        && contract.is_none_or(|contract| {
            !(contract.operations.is_empty() && contract.webhooks.operations.is_empty())
        })
}

/// Lists the lines to add after the first version: from then on, generated code asks for a version.
fn explain_first_version(generation: &Generation) {
    let version = generation.version().map_or("", |version| version.rust.as_str());
    eprintln!(
        "\nThis is the first published version. Run `counterpart generate`, then declare the \
         version in your code:\n  \
         in each trait implementation  type Implements = version::{version};\n  \
         for each client               Client::new(transport, version::{version})"
    );
}
