//! Reads CustomResourceDefinitions.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use counterpart_crd::{Model, definitions_at, definitions_in, holds_definitions};
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_diff::evolution::Versioned as _;
use counterpart_proto::Role;

use super::{Reading, Subject, UNVERSIONED};
use crate::product::{ContractFile, Stage};
use crate::settings::Settings;
use crate::versions::directory::{snapshot_folder, version_of};
use crate::versions::publish::Publisher;
use crate::versions::snapshot::Manifest;

/// Whether a file has a definition, or a file directly in a folder does.
pub(super) fn has_definitions(input: &Path) -> bool {
    definitions_in(input)
        .unwrap_or_else(|_| vec![input.to_owned()])
        .iter()
        .any(|file| holds_definitions(file))
}

pub(super) fn read(
    settings: &Settings,
    subject: Subject<'_>,
    reading: &mut Reading,
    progress: &mut dyn FnMut(Stage),
) -> Option<Model> {
    if let Subject::Published(folder) = subject {
        let manifest = Manifest::read(folder, &mut reading.diagnostics)?;
        return lower(settings, &manifest.entries, Some(version_of(folder)), reading);
    }

    let mut files = Vec::new();
    for input in &settings.inputs {
        match definitions_at(input) {
            Ok(found) => files.extend(found),
            Err(error) => reading.diagnostics.push(unreadable(input, &error)),
        }
    }
    // The order of the arguments has no effect on generated code and published versions.
    files.sort_by_cached_key(|file| {
        (file.file_name().map(ToOwned::to_owned), file.canonicalize().ok())
    });
    reading.facts.folders =
        settings.inputs.iter().filter(|input| input.is_dir()).cloned().collect();

    progress(Stage::Lower);
    let model = lower(settings, &files, settings.version.clone(), reading)?;
    let facts = &mut reading.facts;
    facts.copy = copy(&files).map_err(|diagnostic| reading.diagnostics.push(*diagnostic)).ok()?;
    facts.version_place = (model.version().text != UNVERSIONED).then(|| model.place());
    facts.publisher = Some(Publisher::Snapshot {
        folder: snapshot_folder(&settings.inputs),
        without_version: without_version(&model).into(),
    });
    Some(model)
}

fn lower(
    settings: &Settings,
    files: &[PathBuf],
    version: Option<String>,
    reading: &mut Reading,
) -> Option<Model> {
    reading.documents.extend_from_slice(files);
    let options = counterpart_crd::Settings { name: settings.contract_name(), version };
    counterpart_crd::load(files, &options, &mut reading.sources, &mut reading.diagnostics)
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
