//! The pipeline that all languages share: load, compare with the published versions, lint, emit.

use std::path::{Path, PathBuf};

use counterpart_check::evolution::{Versioned, check_version};
use counterpart_check::verdict::{Report, Rule};
use counterpart_diagnostic::{Diagnostic, Diagnostics, Severity, codes};
use counterpart_emit::crate_root::{RecursionLimit, RootAttributes};
use counterpart_emit::outline::Outline;
use counterpart_emit::{Evolution, Layout, Options};

use crate::build::Build;
use crate::output::reserved_names;
use crate::product::{Changes, Generation, Product, Stage};
use crate::versions::diff::Verdict;

/// The steps that differ between languages. A value is the present version of a contract.
pub(crate) trait Stages: Sized {
    /// The model, in which versions are compared.
    type Contract: Versioned;

    /// Reads and lowers the present version. Records the files that it reads even if they have
    /// errors.
    fn load(
        build: &Build,
        generation: &mut Generation,
        progress: &mut dyn FnMut(Stage),
    ) -> Option<Self>;

    /// Like [`load`](Self::load), for a comparison, which needs no generated code.
    fn load_to_compare(build: &Build, generation: &mut Generation) -> Option<Self> {
        Self::load(build, generation, &mut |_| ())
    }

    /// Finds the versions that are published next to the input, oldest first.
    fn published_versions(build: &Build) -> Vec<PathBuf>;

    /// Reads and lowers one of them.
    fn load_published(build: &Build, path: &Path, product: &mut Product) -> Option<Self::Contract>;

    fn contract(&mut self) -> &mut Self::Contract;

    /// Gives generated items the names that they had in the version before.
    fn keep_names(_build: &Build, _contract: &mut Self::Contract, _earlier: &Self::Contract) {}

    /// Judges the changes between two versions. The spans of both refer to one `Sources`.
    fn judge(old: &Self::Contract, new: &Self::Contract) -> Report;

    /// Describes changes that are worth listing, but that don't need a new version.
    fn unversioned_changes(_old: &Self::Contract, _new: &Self::Contract) -> Vec<String> {
        Vec::new()
    }

    /// Returns true if two versions only differ in parts that earlier releases didn't read.
    fn only_new_parts_differ(_old: &Self::Contract, _new: &Self::Contract) -> bool {
        false
    }

    /// The rules that [`judge`](Self::judge) applies.
    fn rules() -> Vec<&'static Rule>;

    /// Finds warnings. `published` is the last published version.
    fn lint(&self, _build: &Build, _published: Option<&Self::Contract>) -> Diagnostics {
        Diagnostics::default()
    }

    /// Sets the files and the page, and returns the traits in those files.
    fn emit(&mut self, build: &Build, options: &Options, product: &mut Product) -> Outline;

    /// Hands the model over to the caller.
    fn finish(self, _generation: &mut Generation) {}
}

pub(crate) fn run<S: Stages>(
    build: &Build,
    generation: &mut Generation,
    progress: &mut dyn FnMut(Stage),
) {
    progress(Stage::Load);
    let Some(mut present) = S::load(build, generation, progress) else { return };
    generation.version = Some(present.contract().version().clone());

    progress(Stage::Check);
    generation.inputs.clone_from(&build.inputs);
    // Clients of progenitor name no version.
    if !build.is_for_progenitor() {
        generation.published_versions =
            build.published.clone().unwrap_or_else(|| S::published_versions(build));
    }
    let product = &mut generation.product;
    let is_judged = build.is_judged && !product.has_errors();
    let published = load_published::<S>(build, &generation.published_versions, product);
    if let Some(last) = published.last() {
        S::keep_names(build, present.contract(), last);
    }
    let version = &present.contract().version().text;
    generation.is_published = published.iter().any(|one| one.version().text == *version);
    compare::<S>(present.contract(), &published, generation);
    let product = &mut generation.product;
    if let Some(last) = published.last().filter(|_| is_judged) {
        let new = generation.version_place.map(|_| present.contract().version().text.clone());
        let verdict = Verdict::new(
            S::judge(last, present.contract()),
            Some(&last.version().text),
            new.as_deref(),
        );
        // A version that is used again is an error already.
        if let Some(warning) = generation.version_place.and_then(|place| verdict.warning(place))
            && !product.has_errors()
        {
            product.diagnostics.push(warning);
        }
        generation.verdict = Some(verdict);
    }
    product.diagnostics.extend(present.lint(build, published.last()));

    if !product.has_errors() {
        progress(Stage::Emit);
        let options = build.options(Evolution::new(present.contract(), &published));
        generation.outline = present.emit(build, &options, product);
        reserved_names::avoid(&mut product.files);
    }
    // Emitting can fail too.
    if product.has_errors() {
        (product.files, product.page) = (Vec::new(), None);
    }
    present.finish(generation);
    add_root_attributes(build, generation);
}

/// Works out the crate-level attributes, and adds them if the output is a whole crate.
fn add_root_attributes(build: &Build, generation: &mut Generation) {
    let product = &mut generation.product;
    let limit = match &generation.grpc {
        Some(contract) => RecursionLimit::for_messages(contract),
        None => product.contract.as_ref().and_then(RecursionLimit::for_schemas),
    };
    generation.root_attributes = RootAttributes::new(&product.files, limit);
    if let Layout::Crate(package) = &build.layout {
        generation.root_attributes.add_to_package(&package.name, &mut product.files);
    }
}

/// Reads the present version into the model, and generates nothing.
pub(crate) fn load<S: Stages>(build: &Build, generation: &mut Generation) {
    if let Some(present) = S::load(build, generation, &mut |_| ()) {
        present.finish(generation);
    }
}

/// Lowers every published version. Each keeps the names of the one before it. One with errors is
/// itself an error, since the contract cannot be compared with it.
fn load_published<S: Stages>(
    build: &Build,
    paths: &[PathBuf],
    product: &mut Product,
) -> Vec<S::Contract> {
    let mut all: Vec<S::Contract> = Vec::new();
    for path in paths {
        // The warnings of a published version are of no use: it cannot change.
        let mut apart =
            Product { sources: std::mem::take(&mut product.sources), ..Product::default() };
        let loaded = S::load_published(build, path, &mut apart);
        product.sources = apart.sources;
        product.published.extend(apart.documents);
        if let Some(mut contract) = loaded.filter(|_| !apart.diagnostics.has_errors()) {
            if let Some(last) = all.last() {
                S::keep_names(build, &mut contract, last);
            }
            all.push(contract);
        } else {
            product.diagnostics.push(broken(path, &apart.diagnostics));
            product.diagnostics.extend(apart.diagnostics);
        }
    }
    all
}

/// A published version has errors: the diagnostic is placed at the first of them.
fn broken(version: &Path, found: &Diagnostics) -> Diagnostic {
    let message = format!("the published version `{}` has errors", version.display());
    let diagnostic = Diagnostic::error(codes::evolution::PUBLISHED_BROKEN, message);
    match found.iter().find_map(|found| found.labels.first()) {
        Some(first) => diagnostic.at(first.span, "the first error is here"),
        None => diagnostic,
    }
}

/// Reports changes under a published version's number, and lists those since the last version.
fn compare<S: Stages>(
    present: &S::Contract,
    published: &[S::Contract],
    generation: &mut Generation,
) {
    let place = generation.version_place;
    if let Some(mut error) = place.and_then(|place| check_version(present, published, place)) {
        let same = published.iter().find(|one| one.version().text == present.version().text);
        if same.is_some_and(|same| S::only_new_parts_differ(same, present)) {
            error.severity = Severity::Warning;
        }
        let error = generation.replace_help().into_iter().fold(error, Diagnostic::help);
        generation.product.diagnostics.push(error);
    }
    let last = published
        .last()
        .filter(|last| place.is_none() || last.version().text != present.version().text);
    generation.product.changes = last.map(|last| {
        let mut notes: Vec<_> =
            present.changes_since(last).iter().map(ToString::to_string).collect();
        // An empty list would claim that nothing has changed.
        if notes.is_empty() {
            notes = S::unversioned_changes(last, present);
        }
        Changes { since: last.version().text.clone(), notes }
    });
}
