//! `counterpart new --template`: projects that are written from text alone.
//!
//! Their crates need not be known here. In the manifest of a template, `{ folder = "server/x" }` is
//! the crate in that folder of this repository; it is replaced with the source that this command
//! was installed from. `my-project` is the name of the project in all files. A crate named
//! `quickstart` links to the files of the template `provider`, so that name is replaced too. If a
//! project has a folder `crds`, the crate `api` is generated from it.

use std::io;
use std::path::Path;

use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use counterpart_build::config::RuntimeSource;
use counterpart_build::write::File;

use crate::arguments::{CrateOptions, Format, Generate, Input};
use crate::exit_status::ExitStatus;
use crate::handlers::Surveys;
use crate::installation::Installation;
use crate::service::folder::{check_absent, link, name_of_package, write_project};
use crate::target::Target;
use crate::{generate, service, shell};

#[derive(Debug)]
pub(crate) struct Template {
    /// The value of `--template`.
    name: &'static str,
    /// Its description in `--help`.
    about: &'static str,
    /// Paths and texts.
    files: &'static [(&'static str, &'static str)],
    /// Paths and targets of symbolic links.
    links: &'static [(&'static str, &'static str)],
    /// What to do after `cd`.
    next: &'static str,
}

const ALL: &[Template] = &[
    Template {
        name: "provider",
        about: "A hub provider with a Kubernetes API, a controller, a web page and MCP tools",
        files: &[
            (".dockerignore", "/.git\n/kubeconfig\n**/*.kubeconfig\n/target\n"),
            (".gitignore", "/target\n/kubeconfig\n*.kubeconfig\n"),
            ("Cargo.toml", include_str!("../../templates/provider/manifest.txt")),
            ("Containerfile", include_str!("../../templates/provider/Containerfile")),
            ("README.md", include_str!("../../templates/provider/README.md")),
            ("chart/Chart.yaml", include_str!("../../templates/provider/chart/Chart.yaml")),
            (
                "chart/templates/_env.tpl",
                include_str!("../../templates/provider/chart/templates/_env.tpl"),
            ),
            (
                "chart/templates/_parts.tpl",
                include_str!("../../templates/provider/chart/templates/_parts.tpl"),
            ),
            (
                "chart/templates/configmap.yaml",
                include_str!("../../templates/provider/chart/templates/configmap.yaml"),
            ),
            (
                "chart/templates/deployment.yaml",
                include_str!("../../templates/provider/chart/templates/deployment.yaml"),
            ),
            (
                "chart/templates/service.yaml",
                include_str!("../../templates/provider/chart/templates/service.yaml"),
            ),
            (
                "chart/values.schema.json",
                include_str!("../../templates/provider/chart/values.schema.json"),
            ),
            ("chart/values.yaml", include_str!("../../templates/provider/chart/values.yaml")),
            ("crds/greetings.yaml", include_str!("../../templates/provider/crds/greetings.yaml")),
            ("manifest.yaml", include_str!("../../templates/provider/manifest.yaml")),
            ("provider.yaml", include_str!("../../templates/provider/provider.yaml")),
            ("src/backend.rs", include_str!("../../templates/provider/src/backend.rs")),
            ("src/controller.rs", include_str!("../../templates/provider/src/controller.rs")),
            ("src/lib.rs", include_str!("../../templates/provider/src/lib.rs")),
            ("src/main.rs", include_str!("../../templates/provider/src/main.rs")),
            ("src/tools.rs", include_str!("../../templates/provider/src/tools.rs")),
            ("ui/icon.svg", include_str!("../../templates/provider/ui/icon.svg")),
            ("ui/index.html", include_str!("../../templates/provider/ui/index.html")),
        ],
        // Helm reads no file outside a chart, but it follows links.
        links: &[("chart/manifest.yaml", "../manifest.yaml")],
        next: "cargo test    tests the example; `README.md` shows how to add it to a hub",
    },
    Template {
        name: "plugin",
        about: "A provider plugin that creates and manages stacks in one cloud",
        files: &[
            (".gitignore", "/target\n/pages\n/.counterpart\n/cosign.key\n"),
            (".github/workflows/ci.yml", include_str!("../../templates/plugin/ci.yml")),
            (".github/workflows/release.yml", include_str!("../../templates/plugin/release.yml")),
            ("Cargo.toml", include_str!("../../templates/plugin/manifest.txt")),
            ("README.md", include_str!("../../templates/plugin/README.md")),
            ("counterpart.yaml", include_str!("../../templates/plugin/counterpart.yaml")),
            ("src/cloud.rs", include_str!("../../templates/plugin/src/cloud.rs")),
            ("src/lib.rs", include_str!("../../templates/plugin/src/lib.rs")),
            ("src/main.rs", include_str!("../../templates/plugin/src/main.rs")),
            ("tests/life_cycle.rs", include_str!("../../templates/plugin/tests/life_cycle.rs")),
        ],
        links: &[],
        next: "cargo test    tests a stack's lifecycle against the example cloud in \
               `src/cloud.rs`, which you'll replace",
    },
    Template {
        name: "provisioner",
        about: "A provisioner that creates resources such as databases for a control plane",
        files: &[
            (".gitignore", "/target\n/data\n"),
            (".github/workflows/ci.yml", include_str!("../../templates/provisioner/ci.yml")),
            ("Cargo.toml", include_str!("../../templates/provisioner/manifest.txt")),
            ("README.md", include_str!("../../templates/provisioner/README.md")),
            ("conformance.yaml", include_str!("../../templates/provisioner/conformance.yaml")),
            ("src/main.rs", include_str!("../../templates/provisioner/src/main.rs")),
            ("src/resource.rs", include_str!("../../templates/provisioner/src/resource.rs")),
            (
                "tests/conformance.rs",
                include_str!("../../templates/provisioner/tests/conformance.rs"),
            ),
        ],
        links: &[],
        next: "cargo test    runs the conformance kit on the example in `src/resource.rs`, which you replace\n  \
           cargo run     serves http://127.0.0.1:8080",
    },
];

/// Parses the value of `--template`.
pub(crate) fn parser() -> impl TypedValueParser<Value = &'static Template> {
    let names = ALL.iter().map(|template| PossibleValue::new(template.name).help(template.about));
    PossibleValuesParser::new(names)
        .try_map(|name| ALL.iter().find(|own| own.name == name).ok_or("unknown template"))
}

impl Template {
    pub(super) fn run(
        &self,
        folder: &Path,
        runtime: Option<&RuntimeSource>,
        format: Format,
    ) -> Result<ExitStatus, String> {
        let manifest = self.files.iter().find(|(path, _)| *path == "Cargo.toml");
        let name = name_of_package(folder, manifest.map_or("", |(_, text)| text));
        let has_kinds = self.files.iter().any(|(path, _)| path.starts_with("crds/"));
        if has_kinds && (name.contains('_') || name.len() > 63) {
            return Err(format!(
                "invalid Kubernetes object name `{name}`; use up to 63 letters, digits and `-`"
            ));
        }
        let source = runtime.cloned().unwrap_or_else(RuntimeSource::of_this_command);
        let text = |text: &str| {
            let text =
                text.replace("quickstart::", "my_project::").replace("quickstart", "my-project");
            let text = text.replace("Quickstart", "my-project");
            let text =
                text.replace("my-project", &name).replace("my_project", &name.replace('-', "_"));
            source.fill_in(&text, folder)
        };
        let files = self
            .files
            .iter()
            .map(|(path, file)| Ok(File { path: (*path).to_owned(), text: text(file)? }));
        let files = files.collect::<Result<Vec<_>, String>>()?;
        self.write(folder, files).map_err(|error| format!("`{}`: {error}", folder.display()))?;
        if has_kinds && generate_kinds(folder, &name, runtime, format)? == ExitStatus::Failure {
            return Ok(ExitStatus::Failure);
        }
        service::format(folder);
        eprintln!(
            "created `{name}`; next:\n  cd {}\n  {}",
            shell::quoted(&folder.to_string_lossy()),
            self.next
        );
        Ok(ExitStatus::Success)
    }

    fn write(&self, folder: &Path, files: Vec<File>) -> io::Result<()> {
        self.links.iter().try_for_each(|(path, _)| check_absent(&folder.join(path)))?;
        write_project(folder, files)?;
        self.links.iter().try_for_each(|(path, target)| link(&folder.join(path), target))
    }
}

/// `counterpart generate crds --output api`
fn generate_kinds(
    folder: &Path,
    name: &str,
    runtime: Option<&RuntimeSource>,
    format: Format,
) -> Result<ExitStatus, String> {
    let options = CrateOptions {
        input: Input { documents: vec![folder.join("crds")], ..Input::default() },
        output: Some(folder.join("api")),
        name: Some(format!("{name}-api")),
        runtime: runtime.cloned(),
        ..CrateOptions::default()
    };
    let target = Target::new(&options)?;
    let generate = Generate {
        options,
        handlers: false,
        workspace: false,
        check: false,
        dry_run: false,
        format,
    };
    generate::generate_crate(&target, &generate, &mut Surveys::default(), &|_| ())
}
