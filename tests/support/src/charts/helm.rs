//! Renders charts with the real Helm.

use crate::components::component;
use crate::programs::program;
use serde_json::Value;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;

pub struct Helm(PathBuf);

/// The arguments of `helm install`.
#[derive(Clone)]
pub struct Installation {
    pub name: &'static str,
    pub namespace: &'static str,
    pub chart: PathBuf,
    pub values: Value,
}

/// The objects that Helm would create.
#[derive(Clone, Default)]
pub struct Release(Vec<Value>);

impl Helm {
    pub fn find() -> Option<Self> {
        component("COUNTERPART_HELM").map(Self)
    }

    /// The error is the message of Helm.
    pub fn render(&self, installation: &Installation) -> Result<Release, String> {
        let text = self.run(&["template", installation.name], installation)?;
        let documents = text.strip_prefix("---\n").unwrap().split("\n---\n");
        Ok(Release(documents.map(|document| serde_saphyr::from_str(document).unwrap()).collect()))
    }

    pub fn lint(&self, installation: &Installation) -> Result<(), String> {
        self.run(&["lint", "--strict"], installation).map(drop)
    }

    fn run(&self, arguments: &[&str], installation: &Installation) -> Result<String, String> {
        let folder = tempfile::tempdir().unwrap();
        let values = folder.path().join("values.json");
        std::fs::write(&values, installation.values.to_string()).unwrap();
        let mut helm = Command::new(&self.0);
        helm.args(arguments).arg(&installation.chart).args([
            "--namespace",
            installation.namespace,
            "--values",
        ]);
        // It gets to know no cluster and no plugin of the user.
        let output = helm.arg(values).env_clear().env("HOME", folder.path()).output().unwrap();
        let printed = String::from_utf8(output.stdout).unwrap();
        if output.status.success() {
            Ok(printed)
        } else {
            Err(printed + &String::from_utf8_lossy(&output.stderr))
        }
    }
}

impl Release {
    pub fn objects(&self) -> &[Value] {
        &self.0
    }

    pub fn find(&self, kind: &str) -> Option<&Value> {
        self.0.iter().find(|object| object["kind"] == kind)
    }

    /// The `spec` of the pods.
    pub fn pod(&self) -> &Value {
        &self.find("Deployment").unwrap()["spec"]["template"]["spec"]
    }

    /// The entry that the chart of a provider hands to `init`.
    pub fn catalogue_entry(&self) -> Value {
        serde_saphyr::from_str(text(&self.find("ConfigMap").unwrap()["data"]["manifest.yaml"]))
            .unwrap()
    }
}

/// The names of the variables of all containers.
pub fn variables(release: &Release) -> BTreeSet<String> {
    let containers =
        ["initContainers", "containers"].into_iter().flat_map(|list| items(&release.pod()[list]));
    containers
        .flat_map(|container| items(&container["env"]))
        .map(|it| text(&it["name"]).to_owned())
        .collect()
}

/// The variables with this prefix that the help of a command mentions.
pub fn documented(name: &str, command: &str, prefix: &str) -> BTreeSet<String> {
    let help =
        Command::new(program(name)).args([command, "--help"]).env_clear().output().unwrap().stdout;
    let help = String::from_utf8(help).unwrap();
    let names = help
        .split(|it: char| !it.is_ascii_uppercase() && it != '_')
        .filter(|word| word.starts_with(prefix));
    names.map(str::to_owned).collect()
}

pub fn text(value: &Value) -> &str {
    value.as_str().ok_or_else(|| format!("{value} is not a string")).unwrap()
}

/// A list that is missing has no items.
pub fn items(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

/// Copies a folder, with the files that its links point to.
pub fn copy_folder(from: &Path, to: &Path) {
    std::fs::create_dir_all(to).unwrap();
    for entry in std::fs::read_dir(from).unwrap().map(Result::unwrap) {
        if entry.path().is_dir() {
            copy_folder(&entry.path(), &to.join(entry.file_name()));
        } else {
            std::fs::copy(entry.path(), to.join(entry.file_name())).unwrap();
        }
    }
}
