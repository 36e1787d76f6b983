//! `counterpart new`: creates a project from a template, or a service with the interface and the
//! layout of the releases before `counterpart init`.

mod template;

use std::path::{Path, PathBuf};

use clap::Args;
use counterpart_build::config::{
    self, Config, Contract, Inputs, InterfaceName, RuntimeSource, for_crate,
};
use counterpart_build::write::{File, write};
use counterpart_build::{Build, Language, Membership, Package};

use self::template::Template;
use crate::arguments::Format;
use crate::exit_status::ExitStatus;
use crate::installation::{self, Installation};
use crate::project::exists;
use crate::service::contract::ContractCopy;
use crate::service::folder::{check_free, part_of_package, write_project};
use crate::service::{self, Code, Service};
use crate::{generate, private_files, report, shell};

/// The document of a service that is created without one.
const EXAMPLE: &str = include_str!("../../templates/service/openapi.yaml");

/// The folder of the generated crate.
const API: &str = "api";

const NEW_HELP: &str = "\
Examples:
  counterpart new my-postgres --template provisioner
  counterpart new my-cloud --template plugin

To create a service, run `counterpart init CONTRACT` in an empty directory.";

/// Arguments of `counterpart new`.
#[derive(Debug, Args)]
#[command(after_help = NEW_HELP)]
pub(crate) struct New {
    /// Project directory, also used as the package name. Must not already contain a Rust package.
    folder: PathBuf,
    /// Instead of using `--template`, create a service with an earlier interface from an OpenAPI 3
    /// or Swagger 2.0 document, a `.proto` file, a proto directory or a descriptor set. Can be
    /// repeated for protos [default: a small OpenAPI example]
    #[arg(long, value_name = "DOCUMENT", hide_short_help = true)]
    from: Vec<PathBuf>,
    /// Directory to search for proto imports. Can be repeated.
    #[arg(short = 'I', long, value_name = "FOLDER", requires = "from", hide_short_help = true)]
    include: Vec<PathBuf>,
    /// The kind of project to create.
    #[arg(long, value_name = "KIND", value_parser = template::parser(), conflicts_with = "from")]
    template: Option<&'static Template>,
    /// Where to get the `counterpart` dependency. See `counterpart init --help`.
    #[arg(long, value_name = "SOURCE")]
    runtime: Option<RuntimeSource>,
    /// Output format for diagnostics.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    format: Format,
}

pub(crate) fn run(arguments: &New) -> Result<ExitStatus, String> {
    let Some(template) = arguments.template else { return create_service(arguments) };
    if let Some(warning) = platform_warning(std::env::consts::FAMILY) {
        eprintln!("warning: {warning}");
    }
    check_new(&arguments.folder)?;
    let status = template.run(&arguments.folder, arguments.runtime.as_ref(), arguments.format)?;
    if status == ExitStatus::Success {
        service::report_runtime_access(arguments.runtime.as_ref());
        installation::warn_of_runtime_pins(&arguments.folder);
    }
    Ok(status)
}

/// The warning for an OS family on which the templates' dependencies don't compile.
fn platform_warning(family: &str) -> Option<&'static str> {
    (family != "unix").then_some(
        "this template needs Unix, so the project won't compile on this system\n  \
         help: build it in WSL or in a Linux container",
    )
}

/// Fails if the folder has a package already.
fn check_new(folder: &Path) -> Result<(), String> {
    match part_of_package(folder).or_else(|| Some(folder.join(API)).filter(|api| exists(api))) {
        Some(path) => Err(format!("`{}` already exists; specify a new directory", path.display())),
        None => Ok(()),
    }
}

fn create_service(arguments: &New) -> Result<ExitStatus, String> {
    let folder = &arguments.folder;
    let fault = |error: std::io::Error| format!("`{}`: {error}", folder.display());
    check_new(folder)?;

    let input = Inputs { documents: &arguments.from, include: &arguments.include, overlay: &[] };
    let given = Contract::new(input, &Config::default(), folder).map(|contract| contract.build());
    let language = given.as_ref().map_or(Ok(Language::OpenApi), Build::language)?;
    if language == Language::Crd {
        return Err(
            "CustomResourceDefinitions don't describe a service; use `counterpart init` to \
             generate their types"
                .to_owned(),
        );
    }
    let (service, package) = describe_service(arguments, language)?;

    let build = given.map_or_else(|| example(folder).map_err(fault), Ok)?;
    // The service has its own history. Only the present version of the contract is copied.
    let build = for_crate(build.interface(service.interface).published(Vec::new()), package)?;
    let build = config::with_pinned_runtime(build, &folder.join(API));
    let generation = report::with_progress(&build)?;
    report::print(&generation, arguments.format);
    let product = generation.product();
    if product.has_errors() {
        eprintln!("nothing was written");
        return Ok(ExitStatus::Failure);
    }

    let Code { mut files, next } = service.code(&generation)?;
    let contract = ContractCopy::new(&generation, &build.inputs())
        .map_err(|error| format!("failed to read the document: {error}"))?;
    let mut config = contract.config.clone();
    config.name = Some(service.api.clone());
    config.interface = Some(InterfaceName::for_new_crate(language));
    if let Some(runtime) = arguments.runtime.clone() {
        config.runtime = Some(runtime.relative_to(&folder.join(API))?);
    }
    let config = File { path: config::FILE.to_owned(), text: config.to_text() };
    let generated = product.files.iter().cloned().chain([config]);
    files.extend(generated.map(|file| File { path: format!("{API}/{}", file.path), ..file }));

    contract.check_free(folder).map_err(fault)?;
    write_project(folder, files).and_then(|()| contract.write(folder)).map_err(fault)?;
    service::format(folder);

    eprintln!(
        "created the `{}` service; next:\n  cd {}\n  {next}",
        service.name,
        shell::quoted(&folder.to_string_lossy())
    );
    generate::note_earlier_interface(arguments.format);
    service::report_runtime_access(arguments.runtime.as_ref());
    let generator = installation::generator();
    if let Some(warning) = config::runtime_warning(&build, &folder.join(API), &generator) {
        eprintln!("warning: {warning}");
    }
    installation::warn_of_runtime_pins(folder);
    private_files::warn(&build, &generation, folder);
    report::print_losses(product);
    Ok(ExitStatus::Success)
}

/// The service, and the package of its generated crate.
fn describe_service(arguments: &New, language: Language) -> Result<(Service, Package), String> {
    let folder = &arguments.folder;
    let runtime = arguments.runtime.clone().unwrap_or_else(RuntimeSource::of_this_command);
    let name = service::package_name(folder, language);
    let service = Service {
        folder: folder.clone(),
        api: format!("{name}-api"),
        name,
        api_folder: API.to_owned(),
        contract: vec!["contract/".to_owned()],
        interface: InterfaceName::for_new_crate(language).into(),
        has_client: true,
        installation: runtime.installation(folder)?,
    };
    let package = Package {
        name: service.api.clone(),
        runtime: runtime.dependency(&folder.join(API), language)?,
        membership: Membership::Plain,
    };
    Ok((service, package))
}

/// Writes the example document to the place where it stays.
fn example(project: &Path) -> std::io::Result<Build> {
    let folder = project.join("contract");
    check_free(&folder.join("openapi.yaml"), EXAMPLE.as_bytes())?;
    write(&folder, &[File { path: "openapi.yaml".to_owned(), text: EXAMPLE.to_owned() }])?;
    Ok(Build::new(folder.join("openapi.yaml")))
}

#[cfg(test)]
mod tests {
    use super::platform_warning;

    #[test]
    fn templates_come_with_a_warning_on_windows() {
        assert!(platform_warning("windows").unwrap().contains("needs Unix"));
        assert_eq!(platform_warning("unix"), None);
    }
}
