//! The stages for OpenAPI documents.

use std::path::{Path, PathBuf};

use counterpart_check::evolution::judge::{self, Document};
use counterpart_check::evolution::{Change, Versioned};
use counterpart_check::verdict::{Report, Rule};
use counterpart_check::{discriminator, lint};
use counterpart_diagnostic::Diagnostics;
use counterpart_document::load::{Disk, Files as _, MAX_BYTES, Node, Version, Workspace};
use counterpart_document::resolve::{Position, Resolver};
use counterpart_emit::outline::Outline;
use counterpart_emit::{File, Layout, Options, Settings, Sides, skipped_operations_change_types};
use counterpart_model::interface::Difference;
use counterpart_model::{Contract, Member, Method, Operation, Remainder};
use counterpart_openapi::{
    Lowered, PageReport, QueryMethod, ServerGaps, declared_operations, expand,
    expand_for_progenitor, lower_with_options,
};

use super::{merging, sections, unrolled};
use crate::build::Build;
use crate::document::dialect::Dialect;
use crate::options::UsageError;
use crate::options::query_method::has_query;
use crate::pipeline::Stages;
use crate::product::{Generation, Product, Stage, is_fault, is_new_fault};
use crate::versions::directory::{ignored_snapshots, published_versions};
use crate::versions::publish::Publisher;
use crate::{drift, extern_schemas};

pub(super) struct OpenApi {
    model: Model,
    /// The document as one JSON text. It takes a while for large contracts, and is only made if it
    /// is needed.
    expanded: Option<String>,
    dialect: Dialect,
    uses_recursive_types: bool,
    merge_advice: merging::Advice,
    settings: Option<Settings>,
    /// The number of operations in the code. progenitor can skip some that the model has.
    generated: usize,
    /// The words of the summary that follow this number, unless the crate has only types.
    summary_end: Option<String>,
    /// The number of operations outside the selection.
    unselected: usize,
    selected_webhooks: usize,
    unknown_selections: Vec<String>,
    pages: PageReport,
    server_gaps: Option<ServerGaps>,
    refusal: Option<UsageError>,
    notes: Vec<String>,
}

pub(crate) struct Model {
    pub(crate) contract: Contract,
    /// Empty unless changes are judged.
    remainder: Remainder,
    /// A split document as it's read with the opposite `merge-files` setting.
    other_reading: Option<Box<Model>>,
    is_merged: bool,
    /// A document whose references to sections were followed, as it's read without them.
    unfollowed: Option<Box<Model>>,
    /// True if those references could be followed, but that would break the crate.
    ignores_sections: bool,
    /// A compared document with `QUERY` operations, as it's read if they're skipped.
    without_query: Option<Box<Model>>,
    /// True if a compared document's `QUERY` operations are skipped because they add a fault.
    skips_query: bool,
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

    /// Returns the properties that are `readOnly` or `writeOnly`.
    fn one_way_properties(&self) -> impl Iterator<Item = &Member> {
        let members = self.contract.types.all_members();
        members.filter(|member| member.read_only || member.one_way.is_some())
    }

    /// Returns a remainder that only says which properties are `readOnly`.
    fn read_only_remainder(&self) -> Remainder {
        let mut remainder = Remainder::default();
        for member in self.one_way_properties().filter(|member| member.read_only) {
            remainder.details.entry(member.origin.span).or_default().is_read_only = true;
        }
        remainder
    }

    pub(crate) fn judge_since(&self, old: &Self) -> Report {
        // Operations that only one side skips would appear to be added or removed.
        match (&old.without_query, &self.without_query) {
            (Some(old), _) if self.skips_query => return self.judge_since(old),
            (_, Some(new)) if old.skips_query => return new.judge_since(old),
            _ => {}
        }

        let old = self.baseline(old);
        let judge = |versions: [&Self; 2]| {
            let [old, new] =
                versions.map(|Self { contract, remainder, .. }| Document { contract, remainder });
            judge::judge(old, new)
        };
        let mut report = judge([old, self]);

        // Stored IDs keep matching when a crate starts to merge files.
        let is_split = old.unmerged().or(self.unmerged()).is_some();
        if is_split && !report.changes.is_empty() {
            let unmerged = judge([old, self].map(|model| model.unmerged().unwrap_or(model)));
            report.adopt_ids(&unmerged);
        }

        // They also keep matching now that references to sections are followed.
        if (old.unfollowed.is_some() || self.unfollowed.is_some()) && !report.changes.is_empty() {
            report.adopt_ids(&self.unfollowed().judge_since(old.unfollowed()));
        }

        // And they keep matching now that `QUERY` operations are compared in detail.
        if (old.without_query.is_some() || self.without_query.is_some())
            && !report.changes.is_empty()
        {
            let names: Vec<_> = [old, self].into_iter().flat_map(Self::query_names).collect();
            let [old, new] =
                [old, self].map(|model| model.without_query.as_deref().unwrap_or(model));
            report.adopt_ids_of_skipped(&new.judge_since(old), &names);
        }
        report
    }

    /// Returns the reading that ignores references to sections.
    fn unfollowed(&self) -> &Self {
        self.unfollowed.as_deref().unwrap_or(self)
    }

    /// Returns the reading of an earlier version that this one is compared with. Operations behind
    /// a reference that this version ignores would otherwise appear to be removed.
    fn baseline<'m>(&self, earlier: &'m Self) -> &'m Self {
        if self.ignores_sections { earlier.unfollowed() } else { earlier }
    }

    /// Returns each `QUERY` operation's name, and the name that it has if it's skipped.
    fn query_names(&self) -> impl Iterator<Item = (&str, &str)> {
        let skipped = self.without_query.iter().flat_map(|model| &model.remainder.skipped);
        skipped.filter_map(|skipped| {
            let mut operations = self.contract.all_operations();
            let operation = operations.find(|one| one.origin.span == skipped.content.span)?;
            Some((operation.names.wire.as_str(), skipped.name.as_str()))
        })
    }

    /// Returns the unmerged reading, if this is the merged reading of a split document.
    fn unmerged(&self) -> Option<&Self> {
        self.other_reading.as_deref().filter(|_| self.is_merged)
    }

    fn new(lowered: Lowered<'_>, detail: Detail, is_merged: bool) -> Self {
        let mut remainder = Remainder::default();
        if detail >= Detail::Remainder {
            remainder = counterpart_openapi::remainder(&lowered);
        }
        if detail == Detail::WrittenValues {
            counterpart_openapi::add_written_values(&lowered, &mut remainder);
        }
        Self {
            contract: lowered.contract,
            remainder,
            other_reading: None,
            is_merged,
            unfollowed: None,
            ignores_sections: false,
            without_query: None,
            skips_query: false,
        }
    }
}

/// How much of a document is kept for comparing it. Each level includes the earlier ones.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Detail {
    Contract,
    Remainder,
    WrittenValues,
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

impl Versioned for Model {
    fn version(&self) -> &counterpart_model::Version {
        self.contract.version()
    }

    fn services(&self) -> Vec<&str> {
        self.contract.services()
    }

    fn changes_since(&self, earlier: &Self) -> Vec<Change> {
        self.contract.changes_since(&self.baseline(earlier).contract)
    }
}

/// The version to lower.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Subject<'t> {
    Present,
    Published,
    /// One side of a comparison, from which nothing is generated.
    Compared,
    /// The text of a generated crate's `openapi.json`.
    Copy(&'t str),
}

impl Stages for OpenApi {
    type Contract = Model;

    fn load(
        build: &Build,
        generation: &mut Generation,
        progress: &mut dyn FnMut(Stage),
    ) -> Option<Self> {
        load(build, Subject::Present, generation, progress)
    }

    fn load_to_compare(build: &Build, generation: &mut Generation) -> Option<Self> {
        load(build, Subject::Compared, generation, &mut |_| ())
    }

    fn published_versions(build: &Build) -> Vec<PathBuf> {
        published_versions(build.first_input())
    }

    fn load_published(build: &Build, path: &Path, product: &mut Product) -> Option<Model> {
        lower(build, path, Subject::Published, product, &mut |_| ()).map(|loaded| loaded.model)
    }

    fn contract(&mut self) -> &mut Model {
        &mut self.model
    }

    fn keep_names(build: &Build, model: &mut Model, mut earlier: &Model) {
        // Following a snapshot's references mustn't rename what's generated without following any.
        match &mut model.unfollowed {
            Some(unfollowed) => Self::keep_names(build, unfollowed, earlier),
            None => earlier = earlier.unfollowed(),
        }
        build.naming.keep_names(&mut model.contract, &earlier.contract);
        if let Some(other) = &mut model.other_reading {
            Self::keep_names(build, other, earlier.other_reading.as_deref().unwrap_or(earlier));
        }
    }

    fn judge(old: &Model, new: &Model) -> Report {
        new.judge_since(old)
    }

    /// `readOnly` and `writeOnly` don't affect the model of every property.
    fn unversioned_changes(old: &Model, new: &Model) -> Vec<String> {
        // This saves a second comparison in every run.
        let [before, after] = [old, new].map(|model| {
            model.one_way_properties().map(|member| (&member.origin.pointer, member.read_only))
        });
        if before.eq(after) {
            return Vec::new();
        }

        let Report { mut changes, .. } = judge::judge(
            Document { contract: &old.contract, remainder: &old.read_only_remainder() },
            Document { contract: &new.contract, remainder: &new.read_only_remainder() },
        );
        changes.retain(|change| judge::DIRECTION_RULES.contains(&change.rule));
        let lines =
            changes.iter().map(|one| drift::with_operations(&one.operations, &one.sentence));
        lines.collect()
    }

    fn only_new_parts_differ(old: &Model, new: &Model) -> bool {
        new.unfollowed().changes_since(old.unfollowed()).is_empty()
    }

    fn rules() -> Vec<&'static Rule> {
        judge::rules()
    }

    fn lint(&self, build: &Build, published: Option<&Model>) -> Diagnostics {
        if build.is_for_progenitor() {
            return Diagnostics::default();
        }
        let mut diagnostics = lint::errors_without_codes(&self.model.contract);
        diagnostics.extend(ignored_snapshots(build, &self.model.contract));
        let published = published.map(|model| &model.contract);
        diagnostics.extend(build.naming.numbered_problems(&self.model.contract, published));
        if build.sides != Sides::Client {
            diagnostics.extend(lint::undocumented_refusals(&self.model.contract));
        }
        if build.sides != Sides::Server {
            diagnostics.extend(lint::protocol_switches(&self.model.contract));
        }
        if !build.interface.has(Difference::OverlappingVariants) {
            diagnostics.extend(lint::lossy_unions(&self.model.contract));
        }
        if !build.interface.has(Difference::RequiredScopes) && build.sides != Sides::Client {
            diagnostics.extend(lint::unchecked_scopes(&self.model.contract));
        }
        diagnostics
    }

    fn emit(&mut self, build: &Build, options: &Options, product: &mut Product) -> Outline {
        #[cfg(feature = "progenitor")]
        if build.is_for_progenitor() {
            let expanded = self.expanded.as_deref();
            match crate::progenitor::emit(build, &self.model.contract, expanded, options, product) {
                Ok(operations) => self.generated = operations,
                Err(refusal) => self.refusal = Some(refusal),
            }
            return Outline::default();
        }
        let contract = (&self.model.contract, self.dialect);
        let found = extern_schemas::find(build, contract, product);
        let (mut settings, notes) = found.unwrap_or_else(|message| {
            self.refusal = Some(UsageError(message));
            (build.settings(), Vec::new())
        });
        self.notes.extend(notes);
        self.settings = Some(settings.clone());
        if let Some(other) = self.model.other_reading.as_ref().filter(|_| !build.omits_code) {
            let (own, other) = (&self.model.contract, &other.contract);
            if self.model.is_merged {
                settings.former_names = counterpart_openapi::renamed_types(own, other);
            } else {
                self.merge_advice.add_names(build, other, own);
            }
        }
        if let Some(earlier) = self.model.unfollowed.as_ref().filter(|_| !build.omits_code) {
            let contract = &mut self.model.contract;
            let renamed =
                counterpart_emit::keep_types(contract, &earlier.contract, options, &settings);
            self.notes.extend(sections::renamed_types_note(&renamed));
        }
        settings.is_swagger = self.dialect == Dialect::Swagger;
        let lost = counterpart_emit::lost_data(&self.model.contract, options.sides, &settings);
        product.diagnostics.extend(lost);
        product
            .diagnostics
            .extend(counterpart_emit::secret_aliases(&self.model.contract, &settings));

        let contract = &self.model.contract;
        if build.sides != Sides::Client {
            self.notes.extend(counterpart_emit::missing_conversions(contract, build.interface));
        }
        if build.is_judged {
            self.notes.extend(discriminator::suggestion(contract));
        }
        if build.omits_code {
            return Outline::default();
        }

        let (files, outline) = counterpart_emit::emit_with_outline(contract, options, &settings);
        product.files = files;
        if build.only_types {
            extern_schemas::remove_default_features(&mut product.files);
        }
        product.files.extend(
            self.expanded.take().map(|text| File { path: "openapi.json".to_owned(), text }),
        );
        product.page = Some(counterpart_emit::page(contract));
        outline
    }

    fn finish(self, generation: &mut Generation) {
        if let Some(end) = self.summary_end {
            generation.summary = Some(format!("{} {end}", self.generated));
        }
        generation.product.contract = Some(self.model.contract);
        generation.pages = self.pages;
        generation.server_gaps = self.server_gaps;
        generation.refusal = self.refusal;
        generation.notes = self.notes;
        generation.merge_advice = self.merge_advice;
        generation.settings = self.settings;
    }
}

fn load(
    build: &Build,
    subject: Subject<'_>,
    generation: &mut Generation,
    progress: &mut dyn FnMut(Stage),
) -> Option<OpenApi> {
    let product = &mut generation.product;
    let mut loaded = lower(build, build.first_input(), subject, product, progress);
    let operations = loaded.as_ref().map_or(0, |loaded| loaded.generated);
    let selected =
        product.declared.saturating_sub(loaded.as_ref().map_or(0, |loaded| loaded.unselected));
    let kind = if build.selection.is_empty() { "" } else { "selected " };
    let webhooks = loaded.as_ref().filter(|loaded| loaded.selected_webhooks > 0).map_or_else(
        String::new,
        |loaded| {
            format!(
                " and {} of {} webhooks",
                count_supported(&loaded.model.contract.webhooks.operations),
                loaded.selected_webhooks
            )
        },
    );
    let end = format!("of {selected} {kind}operations{webhooks} are supported");
    generation.summary = Some(format!("{operations} {end}"));
    if build.only_types {
        let types = loaded.as_ref().map(|loaded| loaded.model.contract.types.len());
        generation.summary = types.map(|types| super::count(types, "type"));
    } else if let Some(loaded) = &mut loaded {
        loaded.summary_end = Some(end);
    }
    generation.unknown_selections =
        loaded.iter().flat_map(|loaded| loaded.unknown_selections.clone()).collect();
    generation.dialect = loaded.as_ref().map(|loaded| loaded.dialect);
    generation.uses_recursive_types =
        loaded.as_ref().is_some_and(|loaded| loaded.uses_recursive_types);
    generation.version_place = loaded.as_ref().map(|loaded| loaded.model.contract.origin.span);
    generation.publisher = Some(Publisher::Document(build.first_input().to_owned()));
    loaded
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

fn lower(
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
    if let Some(with) = &mut loaded
        && (has_query(&with.model.contract) || found.diagnostics.iter().any(is_fault))
        && let (Some(mut without), known) = read(false)
    {
        if !build.has_query_method && found.diagnostics.iter().any(is_new_fault(&known.diagnostics))
        {
            without.model.skips_query = true;
            (*with, found) = (without, known);
        } else if has_query(&with.model.contract) {
            with.model.without_query = Some(Box::new(without.model));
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
        crate::document::dialect::of_schema_file(workspace, build.interface)
    } else {
        Version::of(workspace.root(), &mut product.diagnostics)?
    };
    let fresh;
    let mut resolver = &Resolver::new(workspace, version);
    let version = build.version.clone().filter(|_| subject != Subject::Published);
    let settings = counterpart_openapi::Settings { name: build.contract_name(), version };
    let mut options = options_for(subject, build, workspace);
    let (mut lowered, mut diagnostics) = lower_with_options(resolver, &settings, &options);
    if let Some(Lowered { contract, .. }) = &lowered
        && let Some(revised) = revised_options(build, &options, contract, &diagnostics)
    {
        options = revised;
        // A resolver reports each broken reference only once.
        fresh = Resolver::new(workspace, resolver.version());
        resolver = &fresh;
        (lowered, diagnostics) = lower_with_options(resolver, &settings, &options);
    }
    let needs_both = options.merges_files || subject == Subject::Present;
    let other = (needs_both && workspace.is_split() && !build.is_for_progenitor()).then(|| {
        let mut options = options.clone();
        options.merges_files = !options.merges_files;
        lower_with_options(resolver, &settings, &options)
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
    // An interface that lacks these operations cannot tell which of them are selected.
    if build.selection.is_empty() || options.differences.contains(&Difference::OverloadedPaths) {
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
    let expanded = (expands && !build.only_types).then(|| expand(&lowered));
    let server_gaps = (expands && !options.has_no_server).then(|| {
        ServerGaps::new(&lowered, build.target_runtime(), |operation| {
            lint::missing_statuses(&lowered.contract, operation)
        })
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
        // Webhooks matter to callers even if the interface has no code for them.
        options.differences.insert(Difference::Webhooks);
        options.differences.extend(counterpart_openapi::Options::WITHOUT_CODE);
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
    revised.omits_skipped = skipped_operations_change_types(contract, build.interface);
    (revised != *options).then_some(revised)
}

/// The number of operations, without those whose handler is skipped.
fn count_supported(operations: &[Operation]) -> usize {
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
