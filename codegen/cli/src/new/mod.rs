//! `counterpart new`: creates a service for an OpenAPI document or for protos, as a workspace that
//! compiles and runs.

mod base_path;
mod call;
mod contract;
mod folder;
mod grpc;
mod handlers;
mod http;
pub(crate) mod template;

use std::path::Path;

use counterpart_build::config::{
    self, Config, Contract, Inputs, InterfaceName, RuntimeSource, for_crate,
};
use counterpart_build::write::{File, write};
use counterpart_build::{Build, Language, Membership, Package};

use self::contract::ContractCopy;
use self::folder::{check_free, new_package, write_project};
use crate::arguments::New;
use crate::installation::Installation;
use crate::{ExitStatus, report, shell};

/// The document of a service that is created without one.
const EXAMPLE: &str = include_str!("../../templates/service/openapi.yaml");

/// Files of both kinds of services for a container image.
const DOCKERFILE: &str = include_str!("../../templates/service/Dockerfile");
const DOCKERIGNORE: &str = "/.env\n/.git\n/target\n";

/// The installation of this command in templates.
const INSTALLATION: &str = "cargo install counterpart-cli";

pub(crate) fn run(arguments: &New) -> Result<ExitStatus, String> {
    let Some(template) = arguments.template else { return create_service(arguments) };
    let status = template.run(arguments)?;
    if status == ExitStatus::Success {
        warn_of_local_runtime(arguments);
    }
    Ok(status)
}

/// The project is new, so a folder that it depends on is always outside it.
fn warn_of_local_runtime(arguments: &New) {
    if let RuntimeSource::Folder(folder) =
        arguments.runtime.clone().unwrap_or_else(RuntimeSource::of_this_command)
    {
        anstream::eprintln!(
            "warning: the project depends on the folder `{}`, so it does not build on other machines\n  \
             help: create it with `--runtime URL#COMMIT`, or install this command with `cargo install --git URL`",
            folder.display()
        );
    }
}

fn create_service(arguments: &New) -> Result<ExitStatus, String> {
    let folder = &arguments.folder;
    let fault = |error: std::io::Error| format!("`{}`: {error}", folder.display());
    let name = new_package(folder)?;
    let input = Inputs { documents: &arguments.from, include: &arguments.include, overlay: &[] };
    let given = Contract::new(input, &Config::default(), folder).map(|contract| contract.build());
    let language = given.as_ref().map_or(Ok(Language::OpenApi), Build::language)?;
    if language == Language::Crd {
        return Err("CustomResourceDefinitions describe no service; use `counterpart generate` \
                    for their types"
            .to_owned());
    }
    let service = Service::new(arguments, name, language)?;
    let build = given.map_or_else(|| example(folder).map_err(fault), Ok)?;
    // The service has its own history. Only the present version of the contract is copied.
    let build =
        build.interface(InterfaceName::for_new_crate(language).into()).published(Vec::new());
    let build = for_crate(build, service.api.clone())?;
    let generation = report::with_progress(&build)?;
    report::print(&generation, arguments.format);
    let product = generation.product();
    if product.has_errors() {
        anstream::eprintln!("nothing was written");
        return Ok(ExitStatus::Failure);
    }
    let (mut files, next) = match generation.grpc_contract() {
        Some(contract) => (grpc::code(&service, contract, &product.files)?, grpc::NEXT.to_owned()),
        None => (http::code(&service, product)?, http::next_steps(product)),
    };
    let contract = ContractCopy::new(&generation, &build.inputs())
        .map_err(|error| format!("the document: {error}"))?;
    files.push(service.config_file(&contract.config, language));
    files.extend(below("api", &product.files));
    contract.check_free(folder).map_err(fault)?;
    write_project(folder, files).and_then(|()| contract.write(folder)).map_err(fault)?;
    format(folder);
    anstream::eprintln!(
        "created the service `{}`; next:\n  cd {}\n  {next}",
        service.name,
        shell::quoted(&folder.to_string_lossy())
    );
    warn_of_local_runtime(arguments);
    report::print_losses(product);
    Ok(ExitStatus::Success)
}

/// Writes the example document to the place where it stays.
fn example(project: &Path) -> std::io::Result<Build> {
    let folder = project.join("contract");
    check_free(&folder.join("openapi.yaml"), EXAMPLE.as_bytes())?;
    write(&folder, &[File { path: "openapi.yaml".to_owned(), text: EXAMPLE.to_owned() }])?;
    Ok(Build::new(folder.join("openapi.yaml")))
}

/// The service to create.
struct Service {
    /// The name of its package.
    name: String,
    /// The generated crate.
    api: Package,
    /// The value of `--runtime`, for later runs of `counterpart generate`.
    runtime: Option<RuntimeSource>,
    /// The shell command that installs this command, for CI.
    installation: String,
}

impl Service {
    fn new(arguments: &New, name: String, language: Language) -> Result<Self, String> {
        let api = arguments.folder.join("api");
        let runtime = arguments.runtime.clone().unwrap_or_else(RuntimeSource::of_this_command);
        Ok(Self {
            installation: runtime.installation(&arguments.folder)?,
            api: Package {
                name: format!("{name}-api"),
                runtime: runtime.dependency(&api, language)?,
                membership: Membership::Plain,
            },
            runtime: arguments
                .runtime
                .clone()
                .map(|runtime| runtime.relative_to(&api))
                .transpose()?,
            name,
        })
    }

    /// The name of the generated crate in Rust code.
    fn library(&self) -> String {
        self.api.name.replace('-', "_")
    }

    /// Gives a template the names of this service, and replaces the `parts` of it that depend on
    /// the contract.
    fn fill_in(&self, template: &str, parts: &[(&str, String)]) -> String {
        // Names first, because the replacements can contain `my_service` too.
        let named = |text: &str| {
            text.replace("my_service", &self.name.replace('-', "_"))
                .replace("my-service", &self.name)
        };
        let text = parts.iter().fold(named(template), |text, (part, replacement)| {
            text.replace(&named(part), replacement)
        });
        text.replace(INSTALLATION, &self.installation)
    }

    fn config_file(&self, contract: &Config, language: Language) -> File {
        let mut config = contract.clone();
        config.name = Some(self.api.name.clone());
        config.runtime.clone_from(&self.runtime);
        config.interface = Some(InterfaceName::for_new_crate(language));
        File { path: format!("api/{}", config::FILE), text: config.to_text() }
    }
}

/// Formats files like the author's own. Without rustfmt they stay as they are.
fn format(folder: &Path) {
    let mut command = std::process::Command::new("cargo");
    let _ = command.args(["fmt", "--quiet"]).current_dir(folder).output();
}

/// Files with the folder that contains them in front of their paths.
fn below(folder: &str, files: &[File]) -> impl Iterator<Item = File> {
    files
        .iter()
        .map(move |file| File { path: format!("{folder}/{}", file.path), text: file.text.clone() })
}
