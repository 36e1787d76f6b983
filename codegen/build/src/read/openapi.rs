//! Reads an OpenAPI document: loads its files, applies the overlays, and lowers the result.

use std::io;
use std::path::{Component, Path, PathBuf};

use counterpart_diagnostic::{Diagnostic, Diagnostics, ErrorFor, Severity, SourceId, codes};
use counterpart_diff::evolution::judge;
use counterpart_diff::verdict::Report;
use counterpart_document::load::{Disk, Files, MAX_BYTES, Node, Version, Workspace};
use counterpart_document::resolve::{Position, Resolver};
use counterpart_emit::{Layout, Sides};
use counterpart_model::{Contract, Method, Remainder};
use counterpart_openapi::{
    FormerRules, Interpretation, Lowered, Naming, Options, Purpose, ServerGaps,
    declared_operations, expand, expand_for_progenitor,
};

use super::dialect::{self, Dialect};
use super::{Reading, Subject, strictness};
use crate::lint;
use crate::product::Stage;
use crate::settings::Settings;
use crate::versions::directory::published_versions;
use crate::versions::publish::Publisher;

/// The name of a [copy](Subject::Copy) in diagnostics.
const COPY: &str = "openapi.json";

/// One version of a document.
pub(crate) struct Document {
    pub(crate) contract: Contract,
    /// What the contract omits, if changes are judged.
    pub(crate) remainder: Remainder,
    /// The whole document as one JSON text, for a crate's `openapi.json` and for progenitor.
    pub(crate) expanded: Option<String>,
    /// The parsed files, for a [tool](Subject::Tool).
    pub(crate) parsed: Option<(Workspace, Version)>,
}

impl Document {
    pub(crate) fn judge_since(&self, old: &Self) -> Report {
        let [old, new] = [old, self]
            .map(|Self { contract, remainder, .. }| judge::Document { contract, remainder });
        judge::judge(old, new)
    }
}

pub(crate) fn read(
    settings: &Settings,
    subject: Subject<'_>,
    files: &dyn Files,
    reading: &mut Reading,
    progress: &mut dyn FnMut(Stage),
) -> Option<Document> {
    let (path, overlays) = match subject {
        Subject::Published(path) => (path, &settings.overlays[..]),
        Subject::Copy(_) => (Path::new(COPY), &[][..]),
        _ => (settings.first_input(), &settings.overlays[..]),
    };
    let load = match subject {
        Subject::Compared(rules) if rules.ignores_sections => Workspace::load_unconverted,
        _ => Workspace::load_with_overlays,
    };
    reading.facts.publisher = Some(Publisher::Document(path.to_owned()));
    let workspace = load(path, overlays, files, &mut reading.sources, &mut reading.diagnostics)?;
    reading.documents.extend(workspace.files().map(Path::to_owned));
    reading.facts.requested.extend(workspace.requested_files().cloned());
    // A `root` holds a revision, whose files are committed.
    if settings.root.is_none() && !settings.accepts(codes::load::PRIVATE_FILE) {
        reading.facts.unvouched = workspace.unvouched().to_vec();
    }
    // An overlay that erases values would cause diagnostics about lines that are correct.
    strictness::raise_errors(settings, subject, &mut reading.diagnostics);
    let is_raised = |found: &Diagnostic| {
        found.error_for == Some(ErrorFor::Everyone) && found.severity == Severity::Error
    };
    if reading.diagnostics.iter().any(is_raised) {
        return None;
    }

    progress(Stage::Lower);
    let version = if settings.only_types && workspace.root().get("openapi").is_none() {
        dialect::of_schema_file(&workspace)
    } else {
        Version::of(workspace.root(), &mut reading.diagnostics)?
    };
    let document = lower(settings, subject, (&workspace, version), reading)?;
    let parsed = (subject == Subject::Tool).then_some((workspace, version));
    Some(Document { parsed, ..document })
}

/// Returns the content of a file that the loader asks for.
pub(super) fn read_file(
    settings: &Settings,
    subject: Subject<'_>,
    path: &Path,
) -> io::Result<Vec<u8>> {
    let is_overlay = || settings.overlays.iter().any(|overlay| overlay == path);
    match (subject, &settings.root) {
        (Subject::Copy(text), _) if path == Path::new(COPY) => Ok(text.as_bytes().to_vec()),
        (Subject::Copy(_), _) => Err(io::ErrorKind::NotFound.into()),
        (_, Some(root)) if !path.starts_with(root) && !is_overlay() => {
            let names = path.components().filter(|part| matches!(part, Component::Normal(_)));
            Disk.read(&root.components().chain(names).collect::<PathBuf>(), MAX_BYTES)
        }
        _ => Disk.read(path, MAX_BYTES),
    }
}

pub(crate) fn lowering_options(settings: &Settings, subject: Subject<'_>) -> Options {
    let (purpose, interpretation) = match settings.sides {
        _ if settings.is_for_progenitor() => (Purpose::Client, Interpretation::Progenitor),
        Sides::Client => (Purpose::Client, Interpretation::Current),
        Sides::Server => (Purpose::Server, Interpretation::Current),
        Sides::Both => (Purpose::Both, Interpretation::Current),
    };
    let of_crate = Options {
        name: settings.contract_name(),
        version: settings.version.clone(),
        selection: settings.selection.clone(),
        format_types: settings.own.format_types(),
        naming: settings.naming.clone(),
        only_schemas: settings.only_types,
        purpose,
        interpretation,
        is_tolerant_client: settings.is_tolerant && settings.sides == Sides::Client,
        reconciles_properties: settings.reconciles_properties,
        keeps_undeclared: settings.keeps_all_undeclared(),
        ..Options::default()
    };

    match subject {
        // Servers have no pagers, so nothing is suggested for them.
        Subject::Current if settings.sides != Sides::Server => {
            Options { pages: settings.pages.clone(), ..of_crate }
        }
        Subject::Current | Subject::Copy(_) => of_crate,
        Subject::Published(_) => Options { version: None, ..of_crate },
        Subject::Compared(rules) => Options {
            purpose: Purpose::Comparison,
            interpretation: Interpretation::Former(rules),
            // The keys that choose names only applied to `v4` crates.
            naming: if rules.has_v2_types { Naming::default() } else { settings.naming.clone() },
            ..of_crate
        },
        Subject::Tool => {
            Options { purpose: Purpose::Tool, interpretation: Interpretation::Current, ..of_crate }
        }
    }
}

fn lower(
    settings: &Settings,
    subject: Subject<'_>,
    (workspace, version): (&Workspace, Version),
    reading: &mut Reading,
) -> Option<Document> {
    let mut options = lowering_options(settings, subject);
    options.schema_files = extern_files(settings, workspace);

    let resolver = &Resolver::new(workspace, version);
    let (lowered, diagnostics) = counterpart_openapi::lower(resolver, &options);
    reading.diagnostics.extend(diagnostics);

    let [others, queries] = count_operations(resolver, &options);
    let facts = &mut reading.facts;
    // progenitor has no `QUERY` method.
    facts.declared = others + if options.is_for_progenitor() { 0 } else { queries };
    facts.former_rules = FormerRules {
        keeps_files_apart: workspace.is_split(),
        skips_query: queries > 0,
        ignores_inline_parents: lowered.as_ref().is_some_and(|one| one.has_inline_parents),
        ignores_sections: workspace
            .root()
            .get("paths")
            .is_some_and(|paths| workspace.is_in_followed_section(paths)),
        has_v2_types: true,
        has_former_conventions: true,
    };

    let mut lowered = lowered?;
    // A comparison reads the contract for neither side, but reports the crate's own type names.
    if matches!(subject, Subject::Compared(rules) if !rules.has_former_conventions)
        && settings.sides != Sides::Client
        && !settings.is_for_progenitor()
    {
        lowered.contract.types.omit_read_only();
    }

    let is_current = subject == Subject::Current;
    if let Some(lint) = settings.lint.filter(|_| is_current) {
        reading.diagnostics.extend(lint(&lowered.contract, resolver));
    }
    // A crate contains its document, and progenitor reads one.
    let writes_crate = matches!(settings.layout, Layout::Crate(_)) && !settings.omits_code;
    let expands = is_current && (writes_crate || options.is_for_progenitor());
    let expand = if options.is_for_progenitor() { expand_for_progenitor } else { expand };
    let expanded = (expands && !settings.only_types).then(|| expand(&lowered));
    facts.server_gaps = (expands && options.has_server()).then(|| {
        ServerGaps::new(&lowered, |operation| lint::missing_statuses(&lowered.contract, operation))
    });
    let remainder = remainder(settings, subject, &lowered);

    let is_swagger = workspace.is_converted();
    facts.dialect = Some(if is_swagger { Dialect::Swagger } else { Dialect::OpenApi(version) });
    facts.version_place = Some(lowered.contract.origin.span);
    facts.unselected = lowered.unselected.len();
    facts.selected_webhooks = lowered.selected_webhooks;
    facts.unknown_selections = lowered.unknown_selections;
    facts.pages = lowered.pages;
    Some(Document { contract: lowered.contract, remainder, expanded, parsed: None })
}

/// Collects as much of what the contract omits as a comparison will need. It takes a while for
/// large documents.
fn remainder(settings: &Settings, subject: Subject<'_>, lowered: &Lowered<'_>) -> Remainder {
    let has_written_values = match subject {
        Subject::Compared(_) => true,
        Subject::Copy(_) => false,
        _ if !settings.is_judged => return Remainder::default(),
        _ => match &settings.published {
            Some(versions) => !versions.is_empty(),
            None => !published_versions(settings.first_input()).is_empty(),
        },
    };
    let mut remainder = counterpart_openapi::remainder(lowered);
    if has_written_values {
        counterpart_openapi::add_written_values(lowered, &mut remainder);
    }
    remainder
}

/// Returns the files whose types come from other crates. Only their names are compared, because a
/// published version has a copy of each file, and has to be read in the same way.
fn extern_files(settings: &Settings, workspace: &Workspace) -> Vec<SourceId> {
    let is_extern = |path: &Path| {
        settings.extern_schemas.keys().any(|file| file.file_name() == path.file_name())
    };
    let sources = workspace.documents().map(|document| document.root().source());
    sources.filter(|source| workspace.path(*source).is_some_and(is_extern)).collect()
}

/// Counts the operations with the usual methods and those with `QUERY`, before any is skipped. The
/// resolver reports a broken reference only once, so call this after lowering.
fn count_operations(resolver: &Resolver<'_>, options: &Options) -> [usize; 2] {
    // A progenitor-style client omits `x-ms-paths`, so it can't tell which of them are selected.
    let has_overloads = options.selection.is_empty() || !options.is_for_progenitor();
    let sections = ["paths"].into_iter().chain(has_overloads.then_some("x-ms-paths"));
    let root = resolver.workspace().root();
    let paths = sections.filter_map(|section| root.get(section)).flat_map(Node::members);

    let [mut others, mut queries] = [0, 0];
    for path in paths.filter(|path| !path.name.starts_with("x-")) {
        let followed = resolver.follow(path.value, Position::PathItem, &mut Diagnostics::default());
        let items =
            followed.map_or(vec![path.value], |one| one.siblings().chain([one.node]).collect());
        for item in items {
            others += Method::KEYS.iter().filter(|method| item.get(method).is_some()).count();
            queries += declared_operations(item).iter().filter(|(name, _)| name == "QUERY").count();
        }
    }
    [others, queries]
}
