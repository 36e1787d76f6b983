//! The stages for OpenAPI documents.

mod lowering;
mod model;

use std::path::{Path, PathBuf};

use counterpart_check::evolution::Versioned as _;
use counterpart_check::evolution::judge::{self, Document};
use counterpart_check::verdict::{NotCompared, Position, Report, Rule, Side};
use counterpart_check::{discriminator, lint};
use counterpart_diagnostic::Diagnostics;
use counterpart_emit::outline::Outline;
use counterpart_emit::{File, Options, Sides};
use counterpart_openapi::{PageReport, ServerGaps};

use self::lowering::{Subject, count_supported, lower};
use super::{merging, sections};
use crate::build::Build;
use crate::document::dialect::Dialect;
use crate::options::UsageError;
use crate::pipeline::Stages;
use crate::product::{Generation, Product, Stage};
use crate::versions::directory::{ignored_snapshots, published_versions};
use crate::versions::publish::Publisher;
use crate::{drift, extern_schemas};

pub(crate) use self::model::Model;

pub(super) struct OpenApi {
    model: Model,
    /// The document as one JSON text. It takes a while for large contracts, and is only made if it
    /// is needed.
    expanded: Option<String>,
    dialect: Dialect,
    uses_recursive_types: bool,
    merge_advice: merging::Advice,
    settings: Option<Options>,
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
        let mut report = new.judge_since(old);
        let mut faults = [(Side::New, new), (Side::Old, old)].into_iter();
        let fault = faults.find_map(|(side, model)| Some((side, model.query_fault.as_ref()?)));
        report.not_compared.extend(fault.map(|(side, fault)| NotCompared {
            sentence: fault.message.clone(),
            position: fault.labels.first().map(|label| Position { side, span: label.span }),
        }));
        report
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
            let renamed = counterpart_emit::keep_types(
                contract,
                &earlier.contract,
                &Options { evolution: options.evolution.clone(), ..settings.clone() },
            );
            self.notes.extend(sections::renamed_types_note(&renamed));
        }
        product
            .diagnostics
            .extend(counterpart_emit::secret_aliases(&self.model.contract, &settings));

        let contract = &self.model.contract;
        if build.sides != Sides::Client {
            self.notes.extend(counterpart_emit::missing_conversions(contract));
        }
        if build.is_judged {
            self.notes.extend(discriminator::suggestion(contract));
        }
        if build.omits_code {
            return Outline::default();
        }

        let (files, outline) = counterpart_emit::emit(
            contract,
            &Options { evolution: options.evolution.clone(), ..settings.clone() },
        );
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
