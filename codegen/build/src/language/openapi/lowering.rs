//! Lowers a document in each of the readings that its [`Model`] keeps.

use std::path::Path;

use counterpart_check::lint;
use counterpart_diagnostic::Diagnostics;
use counterpart_document::load::{Disk, Files as _, MAX_BYTES, Node, Version, Workspace};
use counterpart_document::resolve::{Position, Resolver};
use counterpart_emit::{Layout, Sides, skipped_operations_change_types};
use counterpart_model::{Contract, Method, Operation};
use counterpart_openapi::{
    Constants, Lowered, QueryMethod, ServerGaps, declared_operations, expand, expand_for_progenitor,
};

use super::OpenApi;
use super::model::{Detail, Model};
use crate::build::Build;
use crate::document::dialect::Dialect;
use crate::extern_schemas;
use crate::language::{merging, sections, unrolled};
use crate::options::query_method::{QueryFallback, has_query};
use crate::pipeline::Stages as _;
use crate::product::{Product, Stage};
use crate::versions::directory::published_versions;

/// The version to lower.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Subject<'t> {
    Present,
    Published,
    /// One side of a comparison, from which nothing is generated.
    Compared,
    /// The text of a generated crate's `openapi.json`.
    Copy(&'t str),
}

impl Model {
    /// Lowers the `openapi.json` of a generated crate, to which the overlays were already applied.
    /// It only has the operations that the crate has code for.
    pub(crate) fn of_copy(build: &Build, text: &str, product: &mut Product) -> Option<Self> {
        let build = Build { overlays: Vec::new(), ..build.clone() };
        let (path, subject) = (Path::new("openapi.json"), Subject::Copy(text));
        let mut model = lower(&build, path, subject, product, &mut |_| ())?.model;
        model.remainder.skipped.clear();
        (!product.has_errors()).then_some(model)
    }
}

impl Detail {
    fn needed(build: &Build, subject: Subject<'_>) -> Self {
        let has_history = || match &build.published {
            Some(versions) => !versions.is_empty(),
            None => !published_versions(build.first_input()).is_empty(),
        };
        match subject {
            Subject::Compared => Self::WrittenValues,
            Subject::Copy(_) => Self::Remainder,
            _ if !build.is_judged => Self::Contract,
            _ if has_history() => Self::WrittenValues,
            _ => Self::Remainder,
        }
    }
}

/// Reads and lowers one version of a document.
pub(super) fn lower(
    build: &Build,
    path: &Path,
    subject: Subject<'_>,
    product: &mut Product,
    progress: &mut dyn FnMut(Stage),
) -> Option<OpenApi> {
    let mut workspace = read_files(build, path, subject, product)?;
    progress(Stage::Lower);
    let Some(followed) = workspace.take_followed().filter(|_| !build.only_types) else {
        return lower_workspace(build, &workspace, subject, product);
    };

    // A crate with webhooks or `x-ms-paths` already works, and new operations would break it.
    let mut apart = Product::default();
    let mut unfollowed = lower_workspace(build, &workspace, subject, &mut apart);
    let can_follow = |one: &OpenApi| {
        subject == Subject::Compared || one.model.contract.all_operations().next().is_none()
    };
    if !unfollowed.as_ref().is_some_and(can_follow) {
        product.diagnostics.extend(apart.diagnostics);
        product.declared = apart.declared;
        unfollowed.as_mut()?.model.ignores_sections = true;
        return unfollowed;
    }
    let mut unfollowed = unfollowed?.model;
    (unfollowed.remainder.written, unfollowed.remainder.swagger) = (None, None);

    let known = std::mem::replace(&mut product.diagnostics, followed.diagnostics);
    // No type exists yet that merging could rename.
    let merges_files = build.merges_files || followed.supplies_all_schemas;
    let build = &Build { merges_files, ..build.clone() };
    let loaded = lower_workspace(build, &followed.workspace, subject, product);
    let mut found = std::mem::replace(&mut product.diagnostics, known);
    let gaps = sections::demote_new_faults(&mut found, &apart.diagnostics);
    product.diagnostics.extend(found);

    let mut loaded = loaded?;
    let model = &mut loaded.model;
    if followed.supplies_all_schemas {
        model.other_reading = None;
        loaded.merge_advice = merging::Advice::default();
    }
    if subject != Subject::Compared {
        OpenApi::keep_names(build, model, &unfollowed);
    }
    model.remainder.gaps.retain(|gap| !gaps.contains(gap));
    model.remainder.gaps.extend(gaps);
    model.unfollowed = Some(Box::new(unfollowed));
    Some(loaded)
}

/// Reads a document and the files that it refers to, and applies the overlays.
fn read_files(
    build: &Build,
    path: &Path,
    subject: Subject<'_>,
    product: &mut Product,
) -> Option<Workspace> {
    let workspace = Workspace::load_with_overlays(
        path,
        &build.overlays,
        &|file: &Path| match subject {
            Subject::Copy(text) if file == path => Ok(text.as_bytes().to_vec()),
            Subject::Copy(_) => Err(std::io::ErrorKind::NotFound.into()),
            _ => Disk.read(&build.file_for(file), MAX_BYTES),
        },
        &mut product.sources,
        &mut product.diagnostics,
    )?;
    product.documents.extend(workspace.files().map(Path::to_owned));
    Some(workspace)
}

/// Lowers the files of one version. A comparison includes the `QUERY` operations, unless the crate
/// skips them and they add a fault.
fn lower_workspace(
    build: &Build,
    workspace: &Workspace,
    subject: Subject<'_>,
    product: &mut Product,
) -> Option<OpenApi> {
    if subject != Subject::Compared {
        return lower_as_configured(build, workspace, subject, product);
    }
    let read = |has_query_method| {
        let (build, mut found) = (Build { has_query_method, ..build.clone() }, Product::default());
        (lower_as_configured(&build, workspace, subject, &mut found), found)
    };

    let (mut loaded, mut found) = read(true);
    if let Some(with) = &mut loaded {
        let read_without_query = || {
            let (without, known) = read(false);
            (without.map(|without| (without, known.declared)), known.diagnostics)
        };
        if !build.has_query_method
            && let Some(fallback) = QueryFallback::find(
                with.model.declares_query,
                &found.diagnostics,
                read_without_query,
            )
        {
            (*with, found.declared) = fallback.reading;
            found.diagnostics = fallback.diagnostics;
            with.model.query_fault = Some(fallback.reason);
        } else if has_query(&with.model.contract) {
            with.model.without_query = read(false).0.map(|without| Box::new(without.model));
        }
    }
    product.diagnostics.extend(found.diagnostics);
    product.declared = found.declared;
    loaded
}

fn lower_as_configured(
    build: &Build,
    workspace: &Workspace,
    subject: Subject<'_>,
    product: &mut Product,
) -> Option<OpenApi> {
    let is_bare = build.only_types && workspace.root().get("openapi").is_none();
    let version = if is_bare {
        crate::document::dialect::of_schema_file(workspace)
    } else {
        Version::of(workspace.root(), &mut product.diagnostics)?
    };
    let fresh;
    let mut resolver = &Resolver::new(workspace, version);
    let version = build.version.clone().filter(|_| subject != Subject::Published);
    let mut options = options_for(subject, build, workspace);
    options.version = version;
    let (mut lowered, mut diagnostics) = counterpart_openapi::lower(resolver, &options);
    if let Some(Lowered { contract, .. }) = &lowered
        && let Some(revised) = revised_options(build, &options, contract, &diagnostics)
    {
        options = revised;
        // A resolver reports each broken reference only once.
        fresh = Resolver::new(workspace, resolver.version());
        resolver = &fresh;
        (lowered, diagnostics) = counterpart_openapi::lower(resolver, &options);
    }
    let needs_both = options.merges_files || subject == Subject::Present;
    let other = (needs_both && workspace.is_split() && !build.is_for_progenitor()).then(|| {
        let mut options = options.clone();
        options.merges_files = !options.merges_files;
        counterpart_openapi::lower(resolver, &options)
    });
    let merge_advice = match (&mut lowered, &other) {
        (Some(lowered), Some((Some(merged), found))) if !options.merges_files => {
            merging::Advice::new(lowered, (merged, found), &mut diagnostics)
        }
        (Some(merged), Some((Some(unmerged), _))) => merging::Advice::of_merged(merged, unmerged),
        _ => merging::Advice::default(),
    };
    product.diagnostics.extend(diagnostics);
    product.declared = declared(resolver, "paths", options.query_method);
    // A progenitor-style client omits these operations, so it can't tell which are selected.
    if build.selection.is_empty() || !options.is_for_progenitor {
        product.declared += declared(resolver, "x-ms-paths", options.query_method);
    }
    let mut lowered = lowered?;
    if let Some(lint) = build.lint.filter(|_| subject == Subject::Present) {
        product.diagnostics.extend(lint(&lowered.contract, resolver));
    }
    // A crate contains its document, and progenitor reads one.
    let writes_crate = matches!(build.layout, Layout::Crate(_)) && !build.omits_code;
    let expands = subject == Subject::Present && (writes_crate || build.is_for_progenitor());
    let expand = if build.is_for_progenitor() { expand_for_progenitor } else { expand };
    if build.has_portable_openapi {
        lowered.constants = Constants::TypedEnum;
    }
    let expanded = (expands && !build.only_types).then(|| expand(&lowered));
    let server_gaps = (expands && !options.has_no_server).then(|| {
        ServerGaps::new(&lowered, |operation| lint::missing_statuses(&lowered.contract, operation))
    });
    let unselected = lowered.unselected.len();
    let unknown_selections = std::mem::take(&mut lowered.unknown_selections);
    let pages = std::mem::take(&mut lowered.pages);
    let selected_webhooks = lowered.selected_webhooks;
    let is_merged = options.merges_files;
    let detail = Detail::needed(build, subject);
    let mut model = Model::new(lowered, detail, is_merged);
    // Only an unmerged reading is ever compared.
    let detail = detail.min(if is_merged { Detail::Remainder } else { Detail::Contract });
    model.other_reading = other
        .and_then(|(other, _)| other)
        .map(|other| Box::new(Model::new(other, detail, !is_merged)));
    Some(OpenApi {
        generated: count_supported(&model.contract.operations),
        summary_end: None,
        model,
        expanded,
        dialect: if workspace.is_converted() {
            Dialect::Swagger
        } else {
            Dialect::OpenApi(resolver.version())
        },
        uses_recursive_types: options.finite_cycles,
        merge_advice,
        settings: None,
        unselected,
        selected_webhooks,
        unknown_selections,
        pages,
        server_gaps,
        refusal: None,
        notes: Vec::new(),
    })
}

/// The options with which one version of a build's document is lowered.
fn options_for(
    subject: Subject<'_>,
    build: &Build,
    workspace: &Workspace,
) -> counterpart_openapi::Options {
    let mut options = crate::document::lowering_options(build);
    options.only_schemas = build.only_types;
    options.schema_files = extern_schemas::schema_files(build, workspace);
    if subject == Subject::Compared {
        // Every value and webhook matters to callers, even if the crate has no code for it.
        options.is_for_progenitor = false;
        options.omits_webhooks = false;
        options.finite_cycles = true;
        options.has_no_server = true;
        options.has_no_client = true;
    }
    // Servers have no pagers, so nothing is suggested for them.
    if subject == Subject::Present && build.sides != Sides::Server {
        options.pages.clone_from(&build.pages);
    }
    options
}

/// Returns other options if the contract shows that the document has to be lowered again.
fn revised_options(
    build: &Build,
    options: &counterpart_openapi::Options,
    contract: &Contract,
    diagnostics: &Diagnostics,
) -> Option<counterpart_openapi::Options> {
    let mut revised = options.clone();
    revised.finite_cycles |= unrolled::wants_recursive_types(build)
        && unrolled::breaks_client(contract, diagnostics, options, build.sides);
    // Keeping an operation for the client mustn't change a type that handlers use.
    revised.omits_skipped = skipped_operations_change_types(contract);
    (revised != *options).then_some(revised)
}

/// The number of operations, without those whose handler is skipped.
pub(super) fn count_supported(operations: &[Operation]) -> usize {
    operations.iter().filter(|operation| !operation.is_skipped()).count()
}

/// The number of operations in a section of a document, before any is skipped. The resolver reports
/// a broken reference only once, so this must be called after lowering.
fn declared(resolver: &Resolver<'_>, section: &str, query: QueryMethod) -> usize {
    let methods = |item: Node<'_>| {
        let queries = declared_operations(item).into_iter().filter(|(method, _)| method == "QUERY");
        Method::KEYS.iter().filter(|method| item.get(method).is_some()).count()
            + if query == QueryMethod::Lowered { queries.count() } else { 0 }
    };
    let paths = resolver.workspace().root().get(section).into_iter().flat_map(Node::members);
    let counts = paths.filter(|path| !path.name.starts_with("x-")).map(|path| {
        match resolver.follow(path.value, Position::PathItem, &mut Diagnostics::default()) {
            Some(item) => item.siblings().chain([item.node]).map(methods).sum::<usize>(),
            None => methods(path.value),
        }
    });
    counts.sum()
}
