//! The stages for Protocol Buffers.

use std::path::{Path, PathBuf};

use counterpart_check::verdict::{Report, Rule};
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_emit::outline::Outline;
use counterpart_emit::{Layout, Options, Runtime, rpc};
use counterpart_model::rpc::Contract;
use counterpart_proto::openapi;
use counterpart_proto::{CelRules, Input, Model, Purpose, Request, Role, Search};

use super::{UNVERSIONED, count};
use crate::build::Build;
use crate::pipeline::Stages;
use crate::product::{ContractFile, Generation, Product, Stage};
use crate::project::{Project, ProjectKind};
use crate::versions::directory::{snapshot_folder, snapshots, version_of};
use crate::versions::publish::Publisher;
use crate::versions::snapshot::Manifest;
use crate::write::File;

pub(super) struct Protos(Model);

impl Protos {
    fn read(
        build: &Build,
        (purpose, cel): (Purpose, CelRules),
        generation: &mut Generation,
        progress: &mut dyn FnMut(Stage),
    ) -> Option<Self> {
        let product = &mut generation.product;
        if let Some(project) = build.project.as_ref().filter(|project| project.version.is_none()) {
            let diagnostic = project_without_version(project, product);
            product.diagnostics.push(diagnostic);
            return None;
        }
        let mut input = search(&Search::new(build.inputs.clone(), build.includes.clone()), product);
        input.documents = input.documents.with_vendor_directory(build.vendor_directory.clone());
        generation.packages = input.packages();
        generation.folders = std::mem::take(&mut input.folders);
        generation.publisher = Some(match &build.project {
            Some(project) => Publisher::Project(project.clone()),
            None => Publisher::Snapshot {
                folder: snapshot_folder(&build.inputs),
                without_version: without_version(&input).into(),
            },
        });
        let files = std::mem::take(&mut input.files).into_iter();
        generation.copy = files
            .map(|file| ContractFile { path: file.name, bytes: file.bytes, role: file.role })
            .collect();

        progress(Stage::Lower);
        let input = with_cel_rules(input, cel);
        let model =
            lower(build, input, build.version.as_deref().unwrap_or(UNVERSIONED), purpose, product)?;
        let of_project =
            || build.project.as_ref().map(|project| project.version_place(&mut product.sources));
        generation.version_place = model.contract().version_span.or_else(of_project);
        generation.summary = Some(summary(model.contract()));
        Some(Self(model))
    }
}

impl Stages for Protos {
    type Contract = Model;

    fn load(
        build: &Build,
        generation: &mut Generation,
        progress: &mut dyn FnMut(Stage),
    ) -> Option<Self> {
        Self::read(build, (Purpose::Generation, CelRules::Enforced), generation, progress)
    }

    fn load_to_compare(build: &Build, generation: &mut Generation) -> Option<Self> {
        Self::read(build, (Purpose::Comparison, CelRules::Uncompiled), generation, &mut |_| ())
    }

    fn published_versions(build: &Build) -> Vec<PathBuf> {
        snapshots(&snapshot_folder(&build.inputs))
    }

    fn load_published(build: &Build, folder: &Path, product: &mut Product) -> Option<Model> {
        let root = vec![folder.to_owned()];
        let files = if let Some(ProjectKind::Proto { document }) =
            build.project.as_ref().map(|project| &project.kind)
        {
            Search::new(vec![folder.join(document)], root)
        } else {
            let Manifest { entries, declarations } =
                Manifest::read(folder, &mut product.diagnostics)?;
            Search::new(entries, root).with_declarations(declarations)
        };
        // A snapshot may be from a release that didn't compile rules, so they may be invalid.
        let input = with_cel_rules(search(&files, product), CelRules::Uncompiled);
        lower(build, input, &version_of(folder), Purpose::Generation, product)
    }

    fn contract(&mut self) -> &mut Model {
        &mut self.0
    }

    fn judge(old: &Model, new: &Model) -> Report {
        counterpart_proto::judge(old, new)
    }

    fn rules() -> Vec<&'static Rule> {
        counterpart_proto::RULES.to_vec()
    }

    fn emit(&mut self, build: &Build, options: &Options, product: &mut Product) -> Outline {
        let contract = self.0.contract();
        let descriptors = self.0.descriptors();
        let input = rpc::Input { contract, descriptors, options: &with_grpc_runtime(options) };
        let (files, outline) = rpc::emit(input, &mut product.diagnostics);
        product.files = files;
        if let Layout::Crate(_) = options.layout {
            let document = openapi::document(&self.0, build.document_forms(), &options.header());
            product
                .files
                .extend(document.map(|text| File { path: "openapi.json".to_owned(), text }));
        }
        product.page = (!build.omits_code).then(|| rpc::page(contract));
        outline
    }

    fn finish(self, generation: &mut Generation) {
        generation.grpc = Some(self.0.into_loaded().contract);
    }
}

/// Compiles the protos of a build, without generating code.
pub(crate) fn load_protos(build: &Build, generation: &mut Generation) -> Option<Model> {
    let reading = (Purpose::Generation, CelRules::Uncompiled);
    Protos::read(build, reading, generation, &mut |_| ()).map(|protos| protos.0)
}

fn search(search: &Search, product: &mut Product) -> Input {
    let input = search.run(&mut product.sources, &mut product.diagnostics);
    product.documents.extend(input.files.iter().filter_map(|file| file.path.clone()));
    input
}

fn with_cel_rules(mut input: Input, cel: CelRules) -> Input {
    input.documents = input.documents.with_cel_rules(cel);
    input
}

fn lower(
    build: &Build,
    input: Input,
    version: &str,
    purpose: Purpose,
    product: &mut Product,
) -> Option<Model> {
    if product.has_errors() {
        return None;
    }
    let documents = input.documents.with_prost(build.prost_settings());
    let documents = build
        .extern_paths()
        .fold(documents, |all, (package, module)| all.with_extern_package(package, module));
    let request = Request { name: &build.contract_name(), version, roots: &input.roots, documents };
    Model::load(&request, purpose, &mut product.sources, &mut product.diagnostics)
}

/// A path names the folder of `counterpart`. That of `counterpart-grpc` is next to it, in a
/// checkout and in the output of `cargo vendor`.
fn with_grpc_runtime(options: &Options) -> Options {
    let mut options = options.clone();
    if let Layout::Crate(package) = &mut options.layout
        && let Runtime::Path(path) = &mut package.runtime
    {
        *path = format!("{}-grpc", path.trim_end_matches('/'));
    }
    options
}

/// `2 services with 14 methods, and 31 messages`
fn summary(contract: &Contract) -> String {
    let services = contract.services.len() + contract.standard_services.len();
    let messages = count(contract.messages.len(), "message");
    if services == 0 {
        return format!("{messages} and no services");
    }
    format!(
        "{} with {}, and {messages}",
        count(services, "service"),
        count(contract.method_count(), "method")
    )
}

fn project_without_version(project: &Project, product: &mut Product) -> Diagnostic {
    Diagnostic::error(
        codes::proto::NO_VERSION,
        format!("the `{}` contract has no version", project.name),
    )
    .at(project.version_place(&mut product.sources), "`version` is missing")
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
