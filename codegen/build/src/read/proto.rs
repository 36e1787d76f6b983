//! Reads protos.

use std::path::Path;

use counterpart_diagnostic::{Diagnostic, Sources, codes};
use counterpart_proto::{CelRules, Input, Model, Purpose, Request, Role, Search};

use super::{Reading, Subject, UNVERSIONED};
use crate::product::{ContractFile, Stage};
use crate::project::{Project, ProjectKind};
use crate::settings::Settings;
use crate::versions::directory::{snapshot_folder, version_of};
use crate::versions::publish::Publisher;
use crate::versions::snapshot::Manifest;

pub(super) fn read(
    settings: &Settings,
    subject: Subject<'_>,
    reading: &mut Reading,
    progress: &mut dyn FnMut(Stage),
) -> Option<Model> {
    let (mut input, version) = if let Subject::Published(folder) = subject {
        (find_published(settings, folder, reading)?, version_of(folder))
    } else {
        let version = settings.version.as_deref().unwrap_or(UNVERSIONED);
        (find_current(settings, reading)?, version.to_owned())
    };
    if reading.has_errors() {
        return None;
    }

    progress(Stage::Lower);
    // Only generated code needs compiled rules, and those of a snapshot may be invalid.
    let cel = if subject == Subject::Current { CelRules::Enforced } else { CelRules::Uncompiled };
    input.documents = input.documents.with_cel_rules(cel).with_prost(settings.prost_settings());
    let documents = settings
        .extern_paths()
        .fold(input.documents, |all, (package, module)| all.with_extern_package(package, module));
    let name = &settings.contract_name();
    let request = Request { name, version: &version, roots: &input.roots, documents };
    let is_compared = matches!(subject, Subject::Compared(_));
    let purpose = if is_compared { Purpose::Comparison } else { Purpose::Generation };
    let model = Model::load(&request, purpose, &mut reading.sources, &mut reading.diagnostics)?;

    let project = settings.project.as_ref().filter(|_| !matches!(subject, Subject::Published(_)));
    let of_project = || project.map(|project| project.version_place(&mut reading.sources));
    reading.facts.version_place = model.contract().version_span.or_else(of_project);
    Some(model)
}

fn find_current(settings: &Settings, reading: &mut Reading) -> Option<Input> {
    if let Some(project) = settings.project.as_ref().filter(|project| project.version.is_none()) {
        reading.diagnostics.push(project_without_version(project, &mut reading.sources));
        return None;
    }
    let mut input = find(&Search::new(settings.inputs.clone(), settings.includes.clone()), reading);
    input.documents = input.documents.with_vendor_directory(settings.vendor_directory.clone());

    let facts = &mut reading.facts;
    facts.packages = input.packages();
    facts.folders = std::mem::take(&mut input.folders);
    facts.publisher = Some(match &settings.project {
        Some(project) => Publisher::Project(project.clone()),
        None => Publisher::Snapshot {
            folder: snapshot_folder(&settings.inputs),
            without_version: without_version(&input).into(),
        },
    });
    let files = std::mem::take(&mut input.files).into_iter();
    facts.copy = files
        .map(|file| ContractFile { path: file.name, bytes: file.bytes, role: file.role })
        .collect();
    Some(input)
}

fn find_published(settings: &Settings, folder: &Path, reading: &mut Reading) -> Option<Input> {
    let root = vec![folder.to_owned()];
    let search = if let Some(ProjectKind::Proto { document }) =
        settings.project.as_ref().map(|project| &project.kind)
    {
        Search::new(vec![folder.join(document)], root)
    } else {
        let Manifest { entries, declarations } = Manifest::read(folder, &mut reading.diagnostics)?;
        Search::new(entries, root).with_declarations(declarations)
    };
    Some(find(&search, reading))
}

fn find(search: &Search, reading: &mut Reading) -> Input {
    let input = search.run(&mut reading.sources, &mut reading.diagnostics);
    reading.documents.extend(input.files.iter().filter_map(|file| file.path.clone()));
    input
}

fn project_without_version(project: &Project, sources: &mut Sources) -> Diagnostic {
    Diagnostic::error(
        codes::proto::NO_VERSION,
        format!("the `{}` contract has no version", project.name),
    )
    .at(project.version_place(sources), "`version` is missing")
    .help("add `version = \"1.0.0\"`")
}

/// Names the file of declarations that exists, or the one to create.
fn without_version(input: &Input) -> Diagnostic {
    let first = |role| {
        input.files.iter().filter(|file| file.role == role).find_map(|file| file.path.as_deref())
    };
    let to_create =
        first(Role::Entry).unwrap_or(Path::new("api")).with_extension("counterpart.toml");
    let file = first(Role::Declarations).unwrap_or(&to_create).display();
    Diagnostic::error(codes::proto::NO_VERSION, "cannot publish protos without a version")
        .help(format!("add `version = \"1.0.0\"` as the first line of `{file}`"))
}
