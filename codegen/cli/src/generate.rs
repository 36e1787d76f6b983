//! `counterpart generate`: writes the crate for a contract, or all crates of a project.

use std::ffi::OsString;
use std::path::Path;

use counterpart_build::Generation;
use counterpart_build::config::{self, PinChange, SavedCrate};
use counterpart_build::write::{self, File};

use crate::arguments::{CrateOptions, Format, Generate};
use crate::exit_status::ExitStatus;
use crate::handlers::Surveys;
use crate::target::Target;
use crate::{handlers, installation, project, report, shell};

pub(crate) fn run(arguments: &Generate) -> Result<ExitStatus, String> {
    let status = generate_selected(arguments)?;
    let folder = arguments.options.output.as_deref().unwrap_or(Path::new("."));
    installation::warn_of_runtime_pins(folder);
    Ok(status)
}

fn generate_selected(arguments: &Generate) -> Result<ExitStatus, String> {
    if arguments.workspace {
        return generate_all(&config::saved_crates(Path::new("."))?, arguments);
    }
    if arguments.options.output.is_none()
        && let Some(crates) = project::generated_crates()
    {
        if arguments.options != CrateOptions::default() {
            return Err(
                "these options apply to one crate, so specify its directory with `--output`\n  \
                 help: to change an option permanently, such as `include` for `-I`, edit the \
                 crate's `counterpart.toml`"
                    .to_owned(),
            );
        }
        return generate_all(&crates, arguments);
    }

    // The target reads the options too, but reports a mistake only as text.
    project::owner_in(
        arguments.options.output.as_deref().unwrap_or(Path::new("")),
        arguments.format,
    )?;
    let target = Target::new(&arguments.options)?;
    let after_creation = |generation: &Generation| print_usage(&target.folder, generation);
    generate_crate(&target, arguments, &mut Surveys::default(), &after_creation)
}

/// The `[features]` table in the generated manifest.
pub(crate) fn crate_features(generation: &Generation) -> Option<toml::Value> {
    let manifest = generation.product().files.iter().find(|file| file.path == "Cargo.toml")?;
    manifest.text.parse::<toml::Table>().ok()?.remove("features")
}

/// Prints how to depend on a new crate, with the optional features that most programs need.
fn print_usage(folder: &Path, generation: &Generation) {
    let path = shell::quoted(&folder.to_string_lossy());
    eprintln!("use it in your crate with `cargo add --path {path}`");

    let Some(features) = crate_features(generation) else { return };
    let defaults = features.get("default").and_then(toml::Value::as_array);
    for (name, purpose) in [("serve", "run a server"), ("reqwest", "create a client from a URL")] {
        let is_default = defaults.is_some_and(|defaults| defaults.contains(&name.into()));
        if features.get(name).is_some() && !is_default {
            eprintln!("  add `--features {name}` to {purpose}");
        }
    }
}

fn generate_all(crates: &[SavedCrate], arguments: &Generate) -> Result<ExitStatus, String> {
    config::check_upgraded(crates)?;
    let mut surveys = Surveys::default();
    project::for_each_crate(crates, "generating", |saved| {
        let config = project::owner_in(&saved.folder, arguments.format)?.map(|owner| owner.options);
        let target = Target::of_saved(saved, config.unwrap_or_default())?;
        generate_crate(&target, arguments, &mut surveys, &|_| ())
    })
}

/// `after_creation` is called if the crate is new, before the last notes are printed.
pub(crate) fn generate_crate(
    target: &Target,
    arguments: &Generate,
    surveys: &mut Surveys,
    after_creation: &dyn Fn(&Generation),
) -> Result<ExitStatus, String> {
    let Some(generation) = target.generate(arguments.format)? else {
        return Ok(ExitStatus::Failure);
    };
    let pin_change = PinChange::find(&target.folder, &generation.product().files);
    // Writing replaces the crate's copy of the old contract.
    let changes = target.build.drift_note(&target.folder, &generation);
    let unpublished = generation.unpublished_note(&target.folder).unwrap_or_default();
    // A search from before the crate existed doesn't know its manifest.
    if !target.folder.join("Cargo.toml").exists() {
        *surveys = Surveys::default();
    }
    let is_current = update(target, &generation, arguments)
        .map_err(|error| format!("`{}`: {error}", target.folder.display()))?;
    eprint!("{changes}{unpublished}");
    if let Some(change) = pin_change {
        eprintln!("note: {}", change.message(&installation::generator()));
    }
    if target.is_new && !arguments.check && !arguments.dry_run {
        after_creation(&generation);
    }
    target.print_notes(&generation, surveys, arguments.format);
    if arguments.dry_run && !arguments.handlers && arguments.format == Format::Text {
        crate::init::server_gaps::print_all_edits(&generation);
    }

    if arguments.handlers {
        let mode = if arguments.dry_run { handlers::Mode::Print } else { handlers::Mode::Write };
        handlers::add_missing(target, &generation, surveys, mode)?;
    } else if !arguments.check {
        handlers::note_missing(target, &generation, surveys);
    }
    // This comes after `add_missing`, so that it sees the handlers that were just added.
    handlers::warn_of_unserved(target, &generation, surveys, arguments.format);

    report::print_failure(generation.product());
    let fails = generation.product().is_faulty() || (arguments.check && !is_current);
    Ok(if fails { ExitStatus::Failure } else { ExitStatus::Success })
}

/// Returns true if the folder has the generated files afterwards.
fn update(target: &Target, generation: &Generation, arguments: &Generate) -> std::io::Result<bool> {
    let product = generation.product();
    let mut files = product.files.clone();
    write::spare_inputs(&target.folder, &mut files, &product.documents);
    if target.is_new {
        files.push(File { path: config::FILE.to_owned(), text: target.config.to_text() });
    }

    if arguments.check || arguments.dry_run {
        return compare(&target.folder, &files);
    }
    let done = write::write(&target.folder, &files)?;
    let written = report::counted(done.written.len(), "file", "files");
    eprintln!("`{}`: {written} written, {} unchanged", target.folder.display(), done.unchanged);
    done.removed.iter().for_each(|path| eprintln!("removed {}", path.display()));
    Ok(true)
}

/// Lists the files that a run would change. Files that the crate's owner added do not count.
fn compare(folder: &Path, files: &[File]) -> std::io::Result<bool> {
    let mut difference = write::compare(folder, files)?;
    difference.foreign.clear();
    difference.lines().for_each(|(kind, path)| eprintln!("{kind} {}", path.display()));
    if difference.is_empty() {
        eprintln!("`{}` is up to date", folder.display());
    } else if let Err(refusal) = write::check_replaceable(folder, files) {
        eprintln!("{refusal}");
    } else {
        eprintln!("run `{}` to update it", writing_command(std::env::args_os().skip(1)));
    }
    Ok(difference.is_empty())
}

/// The command line of this run without the flags that keep it from writing, quoted for a shell.
fn writing_command(arguments: impl Iterator<Item = OsString>) -> String {
    let kept = arguments.filter(|argument| argument != "--check" && argument != "--dry-run");
    kept.fold("counterpart".to_owned(), |command, argument| {
        command + " " + &shell::quoted(&argument.to_string_lossy())
    })
}
