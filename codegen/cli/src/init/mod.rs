//! `counterpart init`: gives a project a crate for a contract.
//!
//! `place` decides what is created where, and `needs` what a first program depends on. `manifest`
//! adds that to a project, and `created` makes a new one, with a `contract_copy` if it needs one.
//! `imports` copies imported protos into either. All of them only collect [`Changes`], which are
//! applied at the end.

mod client_advice;
mod contract_copy;
mod created;
mod imports;
mod manifest;
mod needs;
mod place;
pub(crate) mod server_gaps;

use std::path::{Path, PathBuf};

use counterpart_build::config::{self, ClientInterface, Config, Contract, RuntimeSource, Side};
use counterpart_build::{Generation, Language, Product};
use counterpart_diagnostic::render::escape;
use counterpart_diagnostic::{Diagnostic, Severity};

use self::needs::Needs;
use self::place::{Place, Project};
use crate::arguments::{CrateOptions, Format, Init};
use crate::changes::Changes;
use crate::exit_status::ExitStatus;
use crate::handlers::Surveys;
use crate::private_files::{self, Copied};
use crate::project::{exists, shared_root};
use crate::target::Target;
use crate::{installation, pages, report, service};

/// The number of operations from which `init` suggests a selection.
const MANY_OPERATIONS: usize = 400;

pub(crate) fn run(arguments: &Init) -> Result<ExitStatus, String> {
    let input = arguments.options.input.paths();
    let contract = Contract::new(input, &Config::default(), Path::new(""));
    let contract = contract.ok_or("specify a contract: `counterpart init openapi.yaml`")?.build();
    let language = contract.language()?;

    let mut options = with_advised_options(&arguments.options, language);
    let place = Place::choose(&options, &contract)?;
    options.output = Some(place.folder.clone());
    options.name = Some(place.name.clone());
    if let Project::Existing(project) = &place.project {
        options.runtime = options.runtime.or_else(|| runtime_of_other_crates(project));
    }
    let mut target = Target::with_saved(&options, None)?;
    let has_server = !matches!(target.config.only, Some(Side::Client | Side::Types))
        && !target.config.sdk
        && target.config.has_own_client();
    target.is_new_service = has_server && language == Language::OpenApi;
    if target.config.has_own_client() {
        target.build = target.build.suggest_pages();
    }
    let is_new = !matches!(place.project, Project::Existing(_));
    let is_copied = is_new && is_any_outside(&contract.inputs());
    if is_copied {
        // The project has its own history. Only the present version of the contract is copied.
        target.build = target.build.published(Vec::new());
    }
    let mut generation = report::with_progress(&target.build)?;
    if is_copied {
        private_files::refuse(&mut generation, Copied::Definitions);
    }
    // `generate` would fail, so the project would be broken from its first commit.
    generation.diagnostics_mut().amend(|found| {
        Product::is_fault(found).then(|| Diagnostic { severity: Severity::Error, ..found.clone() })
    });
    if arguments.format == Format::Text && !arguments.dry_run {
        server_gaps::remove_repeated_warnings(&mut generation);
    }
    let Some(generation) = target.report(generation, arguments.format) else {
        return Ok(ExitStatus::Failure);
    };

    let mut changes = Changes::default();
    let import_notes = if is_copied {
        created::copy_contract(&mut target, &generation, &mut changes)?;
        Vec::new()
    } else {
        let project = match &place.project {
            Project::Existing(folder) => folder,
            Project::New(_) | Project::CrateAlone => Path::new("."),
        };
        imports::vendor(&mut target, &generation, project, &mut changes)?
    };
    if is_new && is_any_outside(&options.input.overlay) {
        created::copy_overlays(&mut target, &options.input.overlay, &mut changes)?;
    }
    add_crate(&target, &generation, &mut changes);
    let outcome = match &place.project {
        Project::Existing(folder) => {
            let needs = Needs::new(&target, &generation);
            manifest::add_crate(folder, &place, &needs, &mut changes)?
        }
        Project::New(name) => created::project(name, &target, &generation, &mut changes)?,
        Project::CrateAlone => created::crate_alone(&place, &mut changes),
    };

    place.check_room_for(&changes)?;
    if arguments.dry_run {
        changes.list().for_each(|(verb, path)| eprintln!("{verb} {}", path.display()));
        return Ok(ExitStatus::Success);
    }
    changes.apply()?;

    import_notes.iter().for_each(|note| eprintln!("{note}"));
    target.print_notes(&generation, &mut Surveys::default(), arguments.format);
    installation::warn_of_runtime_pins(&target.folder);
    if let Project::New(_) = place.project {
        service::format(Path::new("."));
        service::report_runtime_access(options.runtime.as_ref());
        warn_of_misplaced_workflow();
    }
    if let Some(note) = generation.unused_codes().filter(|_| target.config.has_own_client()) {
        eprintln!("note: {}", escape(&note));
    }
    server_gaps::print(&target, &generation)?;
    client_advice::print(&target, &generation);
    note_size(&target, &generation);
    note_pages(&target, &generation);
    eprintln!("{outcome}");
    Ok(ExitStatus::Success)
}

/// Adds the choices that a newcomer could not know.
fn with_advised_options(given: &CrateOptions, language: Language) -> CrateOptions {
    let mut options = given.clone();

    // Without a server, the API is that of another party, which may depart from its document.
    let is_own_client = matches!(options.client, None | Some(ClientInterface::Counterpart));
    options.tolerant |=
        options.only == Some(Side::Client) && language == Language::OpenApi && is_own_client;
    options
}

/// The `runtime` key that all generated crates of a project have. Cargo would build a second runtime
/// for another source.
fn runtime_of_other_crates(project: &Path) -> Option<RuntimeSource> {
    let crates = config::search_crates(project).ok()?;
    let mut runtimes = crates.iter().map(|saved| {
        let runtime = Config::read(&saved.folder).ok()??.runtime?;
        runtime.in_folder(&saved.folder).relative_to(Path::new(".")).ok()
    });
    let first = runtimes.next()?;
    first.clone().filter(|_| runtimes.all(|other| other == first))
}

/// Returns true if one of the files would be missing in a clone of the project. Others are not
/// copied, since a change of the original would never reach the code.
fn is_any_outside(files: &[PathBuf]) -> bool {
    let root = shared_root(Path::new("."));
    files.iter().any(|file| !file.canonicalize().is_ok_and(|path| path.starts_with(&root)))
}

fn add_crate(target: &Target, generation: &Generation, changes: &mut Changes) {
    let path = |name: &str| {
        let path = target.folder.join(name);
        path.strip_prefix(".").map_or_else(|_| path.clone(), Path::to_owned)
    };
    for file in &generation.product().files {
        // An SDK leaves this file to its owner.
        if file.path != "README.md" || !exists(&path(&file.path)) {
            changes.create(path(&file.path), file.text.as_str());
        }
    }
    let rules = pages::as_comments(generation.page_suggestions());
    changes.create(path(config::FILE), target.config.to_text() + &rules);
}

fn warn_of_misplaced_workflow() {
    const WORKFLOW: &str = ".github/workflows/ci.yml";
    let here = Path::new(".").canonicalize().unwrap_or_default();
    let root = shared_root(&here);
    if let Ok(below) = here.strip_prefix(&root)
        && root != here
        && exists(Path::new(WORKFLOW))
    {
        eprintln!(
            "warning: GitHub won't run `{WORKFLOW}` because it isn't at the repository root\n  \
             help: move it to `{}` and set its `defaults.run.working-directory` to `{}`",
            root.join(".github/workflows").display(),
            below.display()
        );
    }
}

/// Suggests a selection for a very large document.
fn note_size(target: &Target, generation: &Generation) {
    let Some(contract) = &generation.product().contract else { return };
    let is_whole = target.config.tag.0.is_empty() && target.config.operation.0.is_empty();
    if is_whole && contract.operations.len() >= MANY_OPERATIONS {
        eprintln!(
            "note: this many operations will be slow to compile; select the ones you need with \
             the `tag` or `operation` key in `{}`",
            target.folder.join(config::FILE).display()
        );
    }
}

fn note_pages(target: &Target, generation: &Generation) {
    if !generation.page_suggestions().is_empty() {
        eprintln!(
            "note: some operations look paginated; see the commented-out pagination rules in `{}`",
            target.folder.join(config::FILE).display()
        );
    }
}
