//! The files of a new service for an OpenAPI document or for protos.
//!
//! The templates are those of a service `my-service`, whose generated crate is `my-service-api` in
//! the folder `api`.

mod allocator;
mod base_path;
pub(crate) mod call;
mod change_check;
pub(crate) mod folder;
mod grpc;
mod http;
mod image;

use std::path::{Path, PathBuf};

use counterpart_build::config::RuntimeSource;
use counterpart_build::write::File;
use counterpart_build::{Generation, Language};

pub(crate) use self::grpc::{has_explicit_route, serves_rest};
use crate::installation::Installation;
use crate::project::library_name;

/// The templates that both kinds of services have.
const SHARED_TEMPLATES: [(&str, &str); 4] = [
    (".dockerignore", "/.env\n/.git\n/target\n"),
    (".gitignore", "/target\n"),
    (".github/workflows/ci.yml", include_str!("../../templates/service/ci.yml")),
    ("Dockerfile", include_str!("../../templates/service/Dockerfile")),
];

/// The test that fails if the generated crate is out of date, and the runtime's name in it.
const FRESHNESS_TEST: &str = include_str!("../../templates/service/tests/generated_crate.rs");
const RUNTIME: &str = "my-runtime";

/// The installation of this command in templates.
const INSTALLATION: &str = "cargo install counterpart-cli";

/// The service to create.
pub(crate) struct Service {
    /// The name of its package.
    pub(crate) name: String,
    pub(crate) folder: PathBuf,
    /// The name of the generated crate.
    pub(crate) api: String,
    /// The folder of that crate, relative to the service.
    pub(crate) api_folder: String,
    /// The files or folders of the contract, relative to the service.
    pub(crate) contract: Vec<String>,
    pub(crate) has_client: bool,
    /// The shell command that installs this command, for CI.
    pub(crate) installation: String,
}

/// The part of a new project that belongs to its author from now on.
pub(crate) struct Code {
    pub(crate) files: Vec<File>,
    /// What to do with it.
    pub(crate) next: String,
}

impl Service {
    /// Returns `None` if the contract has nothing that a template could serve.
    pub(crate) fn code(&self, generation: &Generation) -> Result<Option<Code>, String> {
        let (code, runtime) = match generation.grpc_contract() {
            Some(contract) => (grpc::code(self, contract, generation), "counterpart-grpc"),
            None => (http::code(self, generation), "counterpart"),
        };
        let Some(mut code) = code else { return Ok(None) };

        let test = [("tests/generated_crate.rs", FRESHNESS_TEST)];
        code.files.extend(self.fill_in(&test, &[(RUNTIME, runtime.to_owned())]));
        image::build_from_workspace(self, &mut code.files)?;
        change_check::add(self, generation, &mut code.files);
        generation.root_attributes().add_to_package(&self.name, &mut code.files);
        Ok(Some(code))
    }

    /// The name of the generated crate in Rust code.
    pub(crate) fn library(&self) -> String {
        library_name(&self.api)
    }

    /// Returns true if there is a client as in the templates, which names no version.
    fn has_simple_client(&self, generation: &Generation) -> bool {
        self.has_client && generation.published_versions().is_empty()
    }

    /// Gives templates the names of this service, and replaces the `parts` of them that depend on
    /// the contract.
    fn fill_in(&self, templates: &[(&str, &str)], parts: &[(&str, String)]) -> Vec<File> {
        let folder = &self.api_folder;
        let names = [
            (INSTALLATION, self.installation.clone()),
            ("my_service_api", self.library()),
            ("my-service-api", self.api.clone()),
            ("my_service", library_name(&self.name)),
            ("my-service", self.name.clone()),
            ("\"api\"", toml::Value::from(folder.as_str()).to_string()),
            ("`contract/`", format!("`{}`", self.contract.join("`, `"))),
            ("`api/`", format!("`{folder}/`")),
            ("in api/", format!("in {folder}/")),
            ("../api/", format!("../{}/", folder.escape_debug())),
        ];
        let replacements = [parts, &names].concat();
        let fill = |(path, text): &(&str, &str)| File {
            path: (*path).to_owned(),
            text: replace_once(text, &replacements),
        };
        templates.iter().map(fill).collect()
    }
}

/// The name of the package for a new service in this folder.
pub(crate) fn package_name(folder: &Path, language: Language) -> String {
    let manifest = if language == Language::Proto { grpc::MANIFEST } else { http::MANIFEST };
    folder::name_of_package(folder, manifest)
}

/// Replaces texts in one pass, since a replacement can contain another of them. At one position,
/// the first in the list wins.
pub(crate) fn replace_once(template: &str, replacements: &[(&str, String)]) -> String {
    // A checkout on Windows can have other line ends.
    let template = template.replace("\r\n", "\n");
    let mut filled = String::new();
    let mut rest = template.as_str();
    loop {
        let found = replacements.iter().filter_map(|(old, new)| {
            rest.split_once(old).map(|(before, after)| (before, new, after))
        });
        let Some((before, new, after)) = found.min_by_key(|(before, ..)| before.len()) else {
            return filled + rest;
        };
        filled = filled + before + new;
        rest = after;
    }
}

/// Formats the files of a new project like the author's own. Without rustfmt they stay as they are.
pub(crate) fn format(folder: &Path) {
    let mut command = std::process::Command::new("cargo");
    let _ = command.args(["fmt", "--quiet"]).current_dir(folder).output();
}

/// Tells the user if CI and image builds can't fetch a new project's runtime.
pub(crate) fn report_runtime_access(chosen: Option<&RuntimeSource>) {
    let directory = match chosen.cloned().unwrap_or_else(RuntimeSource::of_this_command) {
        // The project is new, so a directory that it depends on is always outside it.
        RuntimeSource::Folder(folder) => folder.display().to_string(),
        RuntimeSource::Git { url, .. } if url.starts_with("file://") => url,
        RuntimeSource::Git { url, .. } if url.starts_with("ssh://") => {
            return eprintln!(
                "note: CI and image builds need access to `{url}`; see \"Private git \
                 dependencies\" in the deployment guide"
            );
        }
        _ => return,
    };
    eprintln!(
        "warning: the project depends on the local directory `{directory}`, so it won't build on \
         other machines\n  \
         help: create it with `--runtime URL#COMMIT`, or install the CLI with `cargo install \
         --git URL`"
    );
}
