//! `counterpart new`: creates a service for an OpenAPI document, as a workspace that compiles and runs.

mod call;
mod handlers;
pub(crate) mod template;

use std::path::{Path, PathBuf};

use counterpart_build::write::{File, with_relative_paths, write};
use counterpart_build::{Build, Language, Membership, Package, Product};

use crate::arguments::{InterfaceName, New};
use crate::config::{self, Config, Paths};
use crate::generate::{for_crate, package_name};
use crate::path::require_file;
use crate::runtime::RuntimeSource;
use crate::{ExitStatus, report};

/// The document of a service that is created without one.
const EXAMPLE: &str = include_str!("../../templates/service/openapi.yaml");

/// The call in templates. Documents without an operation that is as simple get no such files.
const CALL: &str = "list_entries(&ListEntriesRequest::default())";

/// The installation of this command in templates.
const INSTALLATION: &str = "cargo install counterpart-cli";

/// The router in templates.
const ROUTER: &str = "my_service_api::server::Router { my_service_api: self }";

/// Files that differ only in names. They are those of a service `my-service` for the document above.
const TEMPLATES: [(&str, &str); 9] = [
    (".gitignore", "/target\n"),
    (".github/workflows/ci.yml", include_str!("../../templates/service/ci.yml")),
    ("Cargo.toml", include_str!("../../templates/service/manifest.txt")),
    ("README.md", include_str!("../../templates/service/README.md")),
    ("examples/client.rs", include_str!("../../templates/service/examples/client.rs")),
    ("src/lib.rs", include_str!("../../templates/service/src/lib.rs")),
    ("src/main.rs", include_str!("../../templates/service/src/main.rs")),
    ("tests/calls.rs", include_str!("../../templates/service/tests/calls.rs")),
    ("tests/health.rs", include_str!("../../templates/service/tests/health.rs")),
];

pub(crate) fn run(arguments: &New) -> Result<ExitStatus, String> {
    let status = match arguments.template {
        Some(template) => template.run(arguments)?,
        None => create_service(arguments)?,
    };
    if status == ExitStatus::Success {
        warn_of_local_runtime(arguments);
    }
    Ok(status)
}

/// The project is new, so a folder that it depends on is always outside it.
fn warn_of_local_runtime(arguments: &New) {
    if let RuntimeSource::Folder(folder) = arguments.runtime.clone().unwrap_or_else(RuntimeSource::of_this_command) {
        anstream::eprintln!(
            "warning: the project depends on the folder `{}`, so it does not build on other machines\n  \
             help: create it with `--runtime URL#COMMIT`, or install this command with `cargo install --git URL`",
            folder.display()
        );
    }
}

fn create_service(arguments: &New) -> Result<ExitStatus, String> {
    let service = Service::new(arguments)?;
    let document = service.document(arguments.from.as_deref())?;
    // The service has its own history. Only the present version of the document is copied.
    let build = Build::new(document).interface(InterfaceName::newest(Language::OpenApi).into()).published(Vec::new());
    let generation = report::with_progress(&for_crate(build, service.api.clone())?)?;
    report::print(&generation, arguments.format);
    let product = generation.into_product();
    if product.has_errors() {
        anstream::eprintln!("nothing was written");
        return Ok(ExitStatus::Failure);
    }
    let files = service.files(&product)?;
    let folder = service.folder.display();
    write(&service.folder, &files).map_err(|error| format!("`{folder}`: {error}"))?;
    format(&service.folder);
    anstream::eprintln!(
        "created the service `{name}`; next:\n  \
         cd {folder}\n  \
         cargo run                     serves http://127.0.0.1:8080\n  \
         cargo run --example client    calls it\n\
         Fill in the handlers in `src/handlers.rs`.",
        name = service.name
    );
    Ok(ExitStatus::Success)
}

/// The service to create.
struct Service {
    folder: PathBuf,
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
    fn new(arguments: &New) -> Result<Self, String> {
        let folder = arguments.folder.clone();
        let name = new_package(&folder)?;
        let api = folder.join("api");
        let runtime = arguments.runtime.clone().unwrap_or_else(RuntimeSource::of_this_command);
        Ok(Self {
            installation: runtime.installation(&folder)?,
            api: Package {
                name: format!("{name}-api"),
                runtime: runtime.dependency(&api, Language::OpenApi)?,
                membership: Membership::Plain,
            },
            runtime: arguments.runtime.clone().map(|runtime| runtime.relative_to(&api)).transpose()?,
            folder,
            name,
        })
    }

    /// The document to generate from. Without one, the example is written to the place where it stays.
    fn document(&self, from: Option<&Path>) -> Result<PathBuf, String> {
        if let Some(document) = from {
            return require_file(document).map(|()| document.to_owned());
        }
        let file = File { path: "openapi.yaml".to_owned(), text: EXAMPLE.to_owned() };
        let folder = self.folder.join("contract");
        write(&folder, &[file]).map_err(|error| format!("`{}`: {error}", folder.display()))?;
        Ok(folder.join("openapi.yaml"))
    }

    fn files(&self, product: &Product) -> Result<Vec<File>, String> {
        let documents = with_relative_paths(&product.documents).map_err(|error| format!("the document: {error}"))?;
        let root = documents.first().map_or("", |document| &document.path);
        let config = Config {
            document: Paths(vec![format!("../contract/{root}")]),
            name: Some(self.api.name.clone()),
            runtime: self.runtime.clone(),
            interface: Some(InterfaceName::newest(Language::OpenApi)),
            ..Config::default()
        };
        let mut files = self.code(product)?;
        files.push(File { path: format!("api/{}", config::FILE), text: config.to_text() });
        files.extend(below("api", &product.files));
        files.extend(below("contract", &documents));
        Ok(files)
    }

    /// The files that belong to the service's author from now on.
    fn code(&self, product: &Product) -> Result<Vec<File>, String> {
        let api = self.api.name.replace('-', "_");
        let call = product.contract.as_ref().and_then(call::example_call);
        let router = handlers::router(&product.files, &api).ok_or("the document has no operations to serve")?;
        let text = |text: &str| {
            let text = text.replace(ROUTER, &router).replace(CALL, call.as_deref().unwrap_or_default());
            let text = text.replace(INSTALLATION, &self.installation);
            text.replace("my-service", &self.name).replace("my_service", &self.name.replace('-', "_"))
        };
        let fitting = TEMPLATES.iter().filter(|(_, template)| call.is_some() || !template.contains(CALL));
        let templates = fitting.map(|(path, template)| File { path: (*path).to_owned(), text: text(template) });
        Ok(templates.chain(handlers::handler_files(&product.files, &api)).collect())
    }
}

/// The name of the package in a new folder.
fn new_package(folder: &Path) -> Result<String, String> {
    if folder.exists() {
        return Err(format!("`{}` already exists; name a new folder", folder.display()));
    }
    Ok(package_name(folder))
}

/// Formats files like the author's own. Without rustfmt they stay as they are.
fn format(folder: &Path) {
    let mut command = std::process::Command::new("cargo");
    let _ = command.args(["fmt", "--quiet"]).current_dir(folder).output();
}

/// Files with the folder that contains them in front of their paths.
fn below(folder: &str, files: &[File]) -> impl Iterator<Item = File> {
    files.iter().map(move |file| File { path: format!("{folder}/{}", file.path), text: file.text.clone() })
}
