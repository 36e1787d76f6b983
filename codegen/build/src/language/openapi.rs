//! The stages for OpenAPI documents.

use std::path::{Path, PathBuf};

use counterpart_check::lint;
use counterpart_diagnostic::Diagnostics;
use counterpart_document::load::{Disk, Node, Version, Workspace};
use counterpart_document::resolve::Resolver;
use counterpart_emit::{File, Interface, Layout, Options, Sides};
use counterpart_model::Contract;

use crate::build::Build;
use crate::pipeline::Stages;
use crate::product::{Generation, Product, Stage};
use crate::publish::Publisher;
use crate::published::published_versions;

pub(super) struct OpenApi {
    contract: Contract,
    /// The document as one JSON text. It takes a while for large contracts, and is only made if it is needed.
    expanded: Option<String>,
    /// The number of operations outside the selection.
    unselected: usize,
    selected_webhooks: usize,
    unknown_selections: Vec<String>,
}

/// The version to lower.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Subject {
    Present,
    Published,
}

impl Stages for OpenApi {
    type Contract = Contract;

    fn load(build: &Build, generation: &mut Generation, progress: &mut dyn FnMut(Stage)) -> Option<Self> {
        let product = &mut generation.product;
        let loaded = lower(build, build.first_input(), Subject::Present, product, progress);
        let operations = loaded.as_ref().map_or(0, |loaded| loaded.contract.operations.len());
        let selected = product.declared.saturating_sub(loaded.as_ref().map_or(0, |loaded| loaded.unselected));
        let kind = if build.selection.is_empty() { "" } else { "selected " };
        let webhooks =
            loaded.as_ref().filter(|loaded| loaded.selected_webhooks > 0).map_or_else(String::new, |loaded| {
                format!(" and {} of {} webhooks", loaded.contract.webhooks.operations.len(), loaded.selected_webhooks)
            });
        generation.summary = Some(format!("{operations} of {selected} {kind}operations{webhooks} are supported"));
        generation.unknown_selections = loaded.iter().flat_map(|loaded| loaded.unknown_selections.clone()).collect();
        generation.version_place = loaded.as_ref().map(|loaded| loaded.contract.origin.span);
        generation.publisher = Some(Publisher::Document(build.first_input().to_owned()));
        loaded
    }

    fn published_versions(build: &Build) -> Vec<PathBuf> {
        published_versions(build.first_input())
    }

    fn load_published(build: &Build, path: &Path, product: &mut Product) -> Option<Contract> {
        lower(build, path, Subject::Published, product, &mut |_| ()).map(|loaded| loaded.contract)
    }

    fn contract(&mut self) -> &mut Contract {
        &mut self.contract
    }

    fn keep_names(contract: &mut Contract, earlier: &Contract) {
        counterpart_openapi::keep_names(contract, earlier);
    }

    fn lint(&self, build: &Build) -> Diagnostics {
        if build.is_for_progenitor() {
            return Diagnostics::default();
        }
        let mut diagnostics = lint::errors_without_codes(&self.contract);
        if build.sides != Sides::Client {
            diagnostics.extend(lint::undocumented_refusals(&self.contract));
        }
        if build.interface != Interface::V2 {
            diagnostics.extend(lint::lossy_unions(&self.contract));
        }
        diagnostics
    }

    fn emit(&mut self, build: &Build, options: &Options, product: &mut Product) {
        #[cfg(feature = "progenitor")]
        if build.is_for_progenitor() {
            return crate::progenitor::emit(&self.contract, self.expanded.as_deref(), build.client, options, product);
        }
        product.files = counterpart_emit::emit_with_settings(&self.contract, options, &build.settings());
        product.files.extend(self.expanded.take().map(|text| File { path: "openapi.json".to_owned(), text }));
        product.page = Some(counterpart_emit::page(&self.contract));
    }

    fn finish(self, generation: &mut Generation) {
        generation.product.contract = Some(self.contract);
    }
}

fn lower(
    build: &Build,
    path: &Path,
    subject: Subject,
    product: &mut Product,
    progress: &mut dyn FnMut(Stage),
) -> Option<OpenApi> {
    let workspace =
        Workspace::load_with_overlays(path, &build.overlays, &Disk, &mut product.sources, &mut product.diagnostics)?;
    product.documents.extend(workspace.files().map(Path::to_owned));
    product.declared = declared(workspace.root());
    progress(Stage::Lower);
    let version = Version::of(workspace.root(), &mut product.diagnostics)?;
    let resolver = Resolver::new(&workspace, version);
    let is_present = subject == Subject::Present;
    let version = build.version.clone().filter(|_| is_present);
    let settings = counterpart_openapi::Settings { name: build.contract_name(), version };
    let mut options = counterpart_openapi::Options::default();
    options.selection = build.selection.clone();
    options.format_types = build.own.format_types();
    options.knows_frameworks = build.interface == Interface::V2 && !build.is_for_progenitor();
    options.has_webhooks = build.interface == Interface::V2 && !build.is_for_progenitor();
    let (lowered, diagnostics) = counterpart_openapi::lower_with_options(&resolver, &settings, &options);
    product.diagnostics.extend(diagnostics);
    let lowered = lowered?;
    // A crate contains its document, and progenitor reads one.
    let expands = is_present && (matches!(build.layout, Layout::Crate(_)) || build.is_for_progenitor());
    let expanded = expands.then(|| counterpart_openapi::expand(&lowered));
    let (unselected, unknown_selections) = (lowered.unselected.len(), lowered.unknown_selections);
    let selected_webhooks = lowered.selected_webhooks;
    Some(OpenApi { contract: lowered.contract, expanded, unselected, selected_webhooks, unknown_selections })
}

/// The number of operations in a document, before any is skipped.
fn declared(root: Node<'_>) -> usize {
    const METHODS: &[&str] = &["get", "put", "post", "delete", "options", "head", "patch", "trace"];
    let items = root.get("paths").into_iter().flat_map(Node::members);
    items.map(|item| METHODS.iter().filter(|method| item.value.get(method).is_some()).count()).sum()
}
