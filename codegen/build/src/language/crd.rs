//! The stages for CustomResourceDefinitions.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use counterpart_check::evolution::Versioned as _;
use counterpart_check::verdict::{Report, Rule};
use counterpart_crd::{Model, Settings, definitions_at, definitions_in, holds_definitions};
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_emit::outline::Outline;
use counterpart_emit::{Layout, Options};
use counterpart_proto::Role;

use super::{UNVERSIONED, count};
use crate::build::Build;
use crate::pipeline::Stages;
use crate::product::{ContractFile, Generation, Product, Stage};
use crate::versions::directory::{snapshot_folder, snapshots, version_of};
use crate::versions::publish::Publisher;
use crate::versions::snapshot::Manifest;

pub(super) struct Definitions(Model);

/// Whether a file has a definition, or a file directly in a folder does.
pub(super) fn has_definitions(input: &Path) -> bool {
    definitions_in(input)
        .unwrap_or_else(|_| vec![input.to_owned()])
        .iter()
        .any(|file| holds_definitions(file))
}

impl Stages for Definitions {
    type Contract = Model;

    fn load(
        build: &Build,
        generation: &mut Generation,
        progress: &mut dyn FnMut(Stage),
    ) -> Option<Self> {
        let product = &mut generation.product;
        let mut files = Vec::new();
        for input in &build.inputs {
            match definitions_at(input) {
                Ok(found) => files.extend(found),
                Err(error) => product.diagnostics.push(unreadable(input, &error)),
            }
        }
        // The order of the arguments has no effect on generated code and published versions.
        files.sort_by_cached_key(|file| {
            (file.file_name().map(ToOwned::to_owned), file.canonicalize().ok())
        });
        generation.folders = build.inputs.iter().filter(|input| input.is_dir()).cloned().collect();

        progress(Stage::Lower);
        let model = lower(build, &files, build.version.clone(), product)?;
        generation.copy =
            copy(&files).map_err(|diagnostic| product.diagnostics.push(*diagnostic)).ok()?;
        generation.version_place = (model.version().text != UNVERSIONED).then(|| model.place());
        generation.summary = Some(count(model.kinds(), "kind"));
        generation.publisher = Some(Publisher::Snapshot {
            folder: snapshot_folder(&build.inputs),
            without_version: without_version(&model).into(),
        });
        Some(Self(model))
    }

    fn load_to_compare(build: &Build, generation: &mut Generation) -> Option<Self> {
        let loaded = Self::load(build, generation, &mut |_| ())?;
        generation.product.contract = counterpart_crd::object_contract(&loaded.0);
        Some(loaded)
    }

    fn published_versions(build: &Build) -> Vec<PathBuf> {
        snapshots(&snapshot_folder(&build.inputs))
    }

    fn load_published(build: &Build, folder: &Path, product: &mut Product) -> Option<Model> {
        let manifest = Manifest::read(folder, &mut product.diagnostics)?;
        lower(build, &manifest.entries, Some(version_of(folder)), product)
    }

    fn contract(&mut self) -> &mut Model {
        &mut self.0
    }

    fn judge(old: &Model, new: &Model) -> Report {
        counterpart_crd::judge(old, new)
    }

    fn rules() -> Vec<&'static Rule> {
        counterpart_crd::RULES.to_vec()
    }

    fn emit(&mut self, build: &Build, options: &Options, product: &mut Product) -> Outline {
        // The emitter reports nothing, so it only runs for its files.
        if build.omits_code && options.layout == Layout::Modules {
            return Outline::default();
        }

        let version = build.kubernetes_version.unwrap_or_default();
        product.files = counterpart_crd::emit_for_version(&self.0, options, version);
        Outline::default()
    }
}

fn lower(
    build: &Build,
    files: &[PathBuf],
    version: Option<String>,
    product: &mut Product,
) -> Option<Model> {
    product.documents.extend_from_slice(files);
    let settings = Settings { name: build.contract_name(), version };
    counterpart_crd::load(files, &settings, &mut product.sources, &mut product.diagnostics)
}

/// The files under their own names. Those of different folders can have the same one.
fn copy(files: &[PathBuf]) -> Result<Vec<ContractFile>, Box<Diagnostic>> {
    let mut taken = BTreeSet::new();
    let copy_file = |file: &PathBuf| {
        let mut path = file.file_name().unwrap_or_default().to_string_lossy().into_owned();
        while !taken.insert(path.to_lowercase()) {
            path.insert(0, '_');
        }
        let bytes = std::fs::read(file).map_err(|error| unreadable(file, &error))?;
        Ok(ContractFile { path, bytes, role: Role::Entry })
    };
    files.iter().map(copy_file).collect()
}

fn unreadable(path: &Path, error: &std::io::Error) -> Diagnostic {
    Diagnostic::error(codes::load::FILE, format!("failed to read `{}`: {error}", path.display()))
}

fn without_version(model: &Model) -> Diagnostic {
    Diagnostic::error(
        codes::proto::NO_VERSION,
        "cannot publish CRDs without a version",
    )
    .at(model.place(), "missing the `app.kubernetes.io/version` label")
    .help(
        "add `app.kubernetes.io/version: 1.0.0` to `metadata.labels`, or publish with `--version \
         1.0.0`",
    )
}
