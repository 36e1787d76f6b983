//! `counterpart generate`: writes a crate for a contract.
//!
//! The first run writes its choices to `counterpart.toml` in the crate's folder. Later runs in that
//! folder need no arguments; an argument wins over the file for one run.

use std::ffi::OsString;
use std::path::{Path, PathBuf};

use counterpart_build::config::{
    self, Config, Contract, InterfaceName, Paths, RuntimeSource, for_crate, package_name,
};
use counterpart_build::write::{self, File};
use counterpart_build::{Build, Membership, Package};
use counterpart_diagnostic::codes;

use crate::arguments::Generate;
use crate::installation::Installation;
use crate::{ExitStatus, report, shell};

/// The crate to generate, decided by arguments and `counterpart.toml`.
struct Target {
    folder: PathBuf,
    build: Build,
    /// The choices to write, if the folder has no `counterpart.toml` yet.
    new_config: Option<Config>,
}

pub(crate) fn run(arguments: &Generate) -> Result<ExitStatus, String> {
    if arguments.workspace {
        generate_workspace(arguments)
    } else {
        generate_crate(&Target::new(arguments)?, arguments)
    }
}

/// Goes on after a broken crate, so that one run reports the problems of all.
fn generate_workspace(arguments: &Generate) -> Result<ExitStatus, String> {
    let crates = config::saved_crates(Path::new("."))?;
    let mut failed = Vec::new();
    let mut has_wrong_usage = false;
    for saved in &crates {
        let shown = format!("`{}`", saved.folder.display());
        anstream::eprintln!("generating {shown}");
        let target = saved.build().map(|build| Target {
            folder: saved.folder.clone(),
            build,
            new_config: None,
        });
        match target.and_then(|target| generate_crate(&target, arguments)) {
            Ok(ExitStatus::Success) => {}
            Ok(ExitStatus::Failure) => failed.push(shown),
            Err(message) => {
                anstream::eprintln!("error: {message}");
                failed.push(shown);
                has_wrong_usage = true;
            }
        }
    }
    if failed.is_empty() {
        return Ok(ExitStatus::Success);
    }
    let summary =
        format!("{} of {} crates failed: {}", failed.len(), crates.len(), failed.join(", "));
    if has_wrong_usage {
        return Err(summary);
    }
    anstream::eprintln!("error: {summary}");
    Ok(ExitStatus::Failure)
}

fn generate_crate(target: &Target, arguments: &Generate) -> Result<ExitStatus, String> {
    let generation = report::with_progress(&target.build)?;
    report::print(&generation, arguments.format);
    let notes = generation.publishing_notes().to_vec();
    let mut product = generation.into_product();
    if product.has_errors() {
        if product.diagnostics.iter().any(|found| found.code == codes::load::NO_VERSION) {
            anstream::eprintln!(
                "note: for a file that has only schemas, `--only types` generates a crate of types"
            );
        }
        anstream::eprintln!("nothing was written");
        return Ok(ExitStatus::Failure);
    }
    let mut files = std::mem::take(&mut product.files);
    write::spare_inputs(&target.folder, &mut files, &product.documents);
    files.extend(
        target
            .new_config
            .as_ref()
            .map(|config| File { path: config::FILE.to_owned(), text: config.to_text() }),
    );
    let is_current = if arguments.check || arguments.dry_run {
        target.compare(&files)
    } else {
        target.write(&files)
    };
    let is_current =
        is_current.map_err(|error| format!("`{}`: {error}", target.folder.display()))?;
    notes.iter().for_each(|note| anstream::eprintln!("note: {note}"));
    report::print_losses(&product);
    let fails = product.is_faulty() || (arguments.check && !is_current);
    Ok(if fails { ExitStatus::Failure } else { ExitStatus::Success })
}

impl Target {
    fn new(arguments: &Generate) -> Result<Self, String> {
        let folder = arguments.output.clone().unwrap_or_else(|| PathBuf::from("."));
        let found = Config::read(&folder)?;
        if arguments.output.is_none() && found.is_none() {
            return Err(format!(
                "choose a folder for the crate with `--output my-api`, or run this in a folder \
                 with a `{}`; `--workspace` generates all crates of a workspace",
                config::FILE
            ));
        }
        let is_new = found.is_none();
        let saved = found.unwrap_or_default();
        let contract = Contract::new(arguments.input.paths(), &saved, &folder)
            .ok_or("name a document: `counterpart generate openapi.yaml --output my-api`")?;
        let build = contract.build();
        let language = build.language()?;
        let mut options = chosen_options(arguments, &saved, &folder)?;
        let name = options.name.clone().unwrap_or_else(|| package_name(&folder));
        let runtime = options.runtime.clone().map(|runtime| runtime.in_folder(&folder));
        let runtime =
            arguments.runtime.clone().or(runtime).unwrap_or_else(RuntimeSource::of_this_command);
        // In a workspace, cargo makes the crate a member as soon as another member depends on it.
        let runtime = runtime.dependency(&folder, language)?;
        let package = Package { name: name.clone(), runtime, membership: Membership::Plain };
        let new_interface =
            if options.sdk { InterfaceName::V3 } else { InterfaceName::for_new_crate(language) };
        options.document = Paths::relative_to(&folder, &build.inputs())?;
        options.include = Paths::includes_relative_to(&folder, &contract.includes)?;
        options.overlay = Paths::relative_to(&folder, &contract.overlays)?;
        options.name = Some(name);
        options.interface = options.interface.or(is_new.then_some(new_interface));
        if !is_new {
            note_unsaved_options(arguments, &options, &saved);
        }
        let build = for_crate(config::with_options(build, &options)?, package)?;
        Ok(Self { folder, build, new_config: is_new.then_some(options) })
    }

    /// Lists the files that a run would change. Files that the crate's owner added do not count.
    fn compare(&self, files: &[File]) -> std::io::Result<bool> {
        let mut difference = write::compare(&self.folder, files)?;
        difference.foreign.clear();
        difference
            .lines()
            .for_each(|(kind, path)| anstream::eprintln!("{kind} {}", path.display()));
        if difference.is_empty() {
            anstream::eprintln!("`{}` is up to date", self.folder.display());
        } else if let Err(refusal) = write::check_replaceable(&self.folder, files) {
            anstream::eprintln!("{refusal}");
        } else {
            anstream::eprintln!(
                "run `{}` to update it",
                writing_command(std::env::args_os().skip(1))
            );
        }
        Ok(difference.is_empty())
    }

    /// Writes the files that changed.
    fn write(&self, files: &[File]) -> std::io::Result<bool> {
        let done = write::write(&self.folder, files)?;
        let folder = self.folder.display();
        let noun = if done.written.len() == 1 { "file" } else { "files" };
        anstream::eprintln!(
            "`{folder}`: {} {noun} written, {} unchanged",
            done.written.len(),
            done.unchanged
        );
        done.removed.iter().for_each(|path| anstream::eprintln!("removed {}", path.display()));
        if self.new_config.is_some() {
            anstream::eprintln!(
                "use it in your crate with `cargo add --path {}`",
                shell::quoted(&folder.to_string())
            );
        }
        Ok(true)
    }
}

/// The command line of this run without the flags that keep it from writing, quoted for a shell.
fn writing_command(arguments: impl Iterator<Item = OsString>) -> String {
    let kept = arguments.filter(|argument| argument != "--check" && argument != "--dry-run");
    kept.fold("counterpart".to_owned(), |command, argument| {
        command + " " + &shell::quoted(&argument.to_string_lossy())
    })
}

/// The options of this run, except the contract: the arguments, and else the saved ones.
fn chosen_options(arguments: &Generate, saved: &Config, folder: &Path) -> Result<Config, String> {
    let mut options = saved.clone();
    options.name = arguments.name.clone().or(options.name);
    options.sdk |= arguments.sdk;
    options.only = arguments.only.or(options.only);
    options.client = arguments.client.or(options.client);
    options.enums = arguments.enums.or(options.enums);
    options.tolerant |= arguments.tolerant;
    options.interface = arguments.interface.or(options.interface);
    // Both flags make one selection.
    if !arguments.tag.is_empty() || !arguments.operation.is_empty() {
        (options.tag, options.operation) =
            (Paths(arguments.tag.clone()), Paths(arguments.operation.clone()));
    }
    if let Some(runtime) = &arguments.runtime {
        options.runtime = Some(runtime.clone().relative_to(folder)?);
    }
    let packages = arguments.extern_package.iter();
    options.extern_package.extend(packages.map(|one| (one.package.clone(), one.module.clone())));
    for dependency in &arguments.dependency {
        options.dependencies.insert(dependency.name.clone(), dependency.value(folder)?);
    }
    Ok(options)
}

/// The next run without these flags would undo their effect.
fn note_unsaved_options(arguments: &Generate, chosen: &Config, saved: &Config) {
    let differences = [
        ("name", "name", arguments.name.is_some() && chosen.name != saved.name),
        ("sdk", "sdk", chosen.sdk != saved.sdk),
        ("only", "only", chosen.only != saved.only),
        ("client", "client", chosen.client != saved.client),
        ("enums", "enums", chosen.enums != saved.enums),
        ("tolerant", "tolerant", chosen.tolerant != saved.tolerant),
        ("interface", "interface", chosen.interface != saved.interface),
        (
            "include",
            "include",
            !arguments.input.include.is_empty() && chosen.include != saved.include,
        ),
        (
            "overlay",
            "overlay",
            !arguments.input.overlay.is_empty() && chosen.overlay != saved.overlay,
        ),
        ("tag", "tag", !arguments.tag.is_empty() && chosen.tag != saved.tag),
        (
            "operation",
            "operation",
            !arguments.operation.is_empty() && chosen.operation != saved.operation,
        ),
        ("extern-package", "extern-package", chosen.extern_package != saved.extern_package),
        ("dependency", "dependencies", chosen.dependencies != saved.dependencies),
    ];
    for (flag, key, _) in differences.iter().filter(|(.., differs)| *differs) {
        anstream::eprintln!(
            "note: `--{flag}` applies to this run only; to keep it, set `{key}` in `{}`",
            config::FILE
        );
    }
    if !arguments.input.documents.is_empty() && chosen.document != saved.document {
        anstream::eprintln!(
            "note: these inputs apply to this run only; to keep them, set `document` in `{}`",
            config::FILE
        );
    }
}
