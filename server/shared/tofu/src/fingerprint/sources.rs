//! The files that OpenTofu works with, named in the same way on every machine.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Component, Path, PathBuf};

use serde_json::{Value, json};

use crate::copy::{self, COPY, LOCK_FILE, digest};
use crate::error::Error;
use crate::folder::read_if_present;
use crate::secrets::Secrets;
use crate::state::{items, properties, text};
use crate::workspace::Workspace;

/// Where `init` has found the called modules. It keeps those that are no longer called.
const INSTALLED_MODULES: &str = ".terraform/modules/modules.json";

/// Near the start of a saved plan of our programs, which a user may write into the module's folder.
const SAVED_PLAN: &str = r#""format": "counterpart-"#;

#[derive(Default)]
pub(super) struct Sources {
    /// The digests of the files. The name of a file in a called module begins with that call.
    files: BTreeMap<String, String>,
    /// The names of the files that may have the values of sensitive variables.
    secret_files: BTreeSet<String>,
    /// The selected versions, by the addresses of the providers.
    providers: BTreeMap<String, String>,
    /// The text of all configuration files.
    code: String,
    /// Folders of this machine that `path.module` and `path.cwd` can put into values, with their
    /// portable names. The longest is first.
    local_paths: Vec<(String, String)>,
}

impl Sources {
    /// `configuration` is that part of a plan, which lists the called modules and the providers.
    pub(super) async fn read(
        workspace: &Workspace,
        configuration: &Value,
        secrets: &Secrets,
    ) -> Result<Self, Error> {
        let mut calls = BTreeSet::new();
        collect_calls(&configuration["root_module"], "", &mut calls);
        let providers = properties(&configuration["provider_config"])
            .map(|(_, provider)| text(&provider["full_name"]).to_owned());
        let reader = Reader {
            module: workspace.module.clone(),
            instance: workspace.folder.root.clone(),
            calls,
            providers: providers.collect(),
            secrets: secrets.clone(),
            sources: Self::default(),
            open_folders: Vec::new(),
        };

        let reading = tokio::task::spawn_blocking(|| reader.read());
        reading.await.map_err(|error| Error::Io(format!("the module was not read: {error}")))?
    }

    pub(super) fn describe(&self) -> Value {
        json!([self.files, self.providers])
    }

    pub(super) fn describe_public(&self) -> Value {
        let mut files = self.files.clone();
        files.retain(|name, _| !self.secret_files.contains(name));
        json!([files, self.providers])
    }

    pub(super) fn code(&self) -> &str {
        &self.code
    }

    pub(super) fn without_local_paths(&self, text: String) -> String {
        self.local_paths.iter().fold(text, |text, (path, name)| text.replace(path, name))
    }
}

struct Reader {
    /// The original of the root module.
    module: PathBuf,
    instance: PathBuf,
    /// The keys of the called modules, such as `network.subnets`.
    calls: BTreeSet<String>,
    providers: BTreeSet<String>,
    secrets: Secrets,
    sources: Sources,
    /// The folders around the present one, since a link can lead back to them.
    open_folders: Vec<PathBuf>,
}

impl Reader {
    fn read(mut self) -> Result<Sources, Error> {
        // The copy is what OpenTofu has read, whatever has happened to the original since. Files
        // that the module has written into it are not listed.
        let copy = self.instance.join(COPY);
        for (path, original_digest) in copy::manifest(&self.instance)? {
            let name = path.display().to_string();
            if name == LOCK_FILE {
                // `init` adds the checksums for this machine's platform to the copy.
                self.sources.files.insert(name, original_digest);
            } else {
                self.add(name, &copy.join(path));
            }
        }
        self.add_called_modules(&copy)?;

        let lock = read_if_present(&copy.join(LOCK_FILE))?.unwrap_or_default();
        self.sources.providers = locked_versions(&String::from_utf8_lossy(&lock));
        self.sources.providers.retain(|address, _| self.providers.contains(address));

        let paths = &mut self.sources.local_paths;
        paths.push((self.instance.display().to_string(), "<instance>".to_owned()));
        paths.sort_by_key(|(path, _)| Reverse(path.len()));
        Ok(self.sources)
    }

    fn add_called_modules(&mut self, copy: &Path) -> Result<(), Error> {
        let installed = read_if_present(&copy.join(INSTALLED_MODULES))?.unwrap_or_default();
        let installed: Value = serde_json::from_slice(&installed).unwrap_or_default();
        let folders: BTreeMap<&str, &Path> = items(&installed["Modules"])
            .iter()
            .map(|module| (text(&module["Key"]), Path::new(text(&module["Dir"]))))
            .collect();

        for key in std::mem::take(&mut self.calls) {
            let Some(folder) = folders.get(key.as_str()) else { continue };
            let name = format!("<module.{key}>");
            if folder.starts_with(".terraform") {
                // `.terraform/modules/KEY` is the whole download, of which it can be a part.
                let download: PathBuf = folder.components().take(3).collect();
                self.add(name, &copy.join(download));
            } else if !folder.components().all(|part| matches!(part, Component::Normal(_))) {
                // Above the copy, there are only links to what surrounds the original.
                self.add(name.clone(), &self.module.join(folder));
                if folder.is_absolute() {
                    self.sources.local_paths.push((folder.display().to_string(), name));
                }
            }
        }
        Ok(())
    }

    /// Adds a file or a folder. What cannot be read is skipped, since OpenTofu cannot use it
    /// either.
    fn add(&mut self, name: String, path: &Path) {
        if path.is_dir() {
            self.add_folder(&name, path);
        } else if path.is_file()
            && let Ok(content) = fs::read(path)
        {
            self.add_file(name, path, &content);
        }
    }

    fn add_folder(&mut self, name: &str, path: &Path) {
        let Ok(folder) = path.canonicalize() else { return };
        if self.open_folders.contains(&folder) {
            return;
        }

        let entries = fs::read_dir(&folder).into_iter().flatten().flatten();
        self.open_folders.push(folder);
        for entry in entries.filter(|entry| !copy::is_skipped(&entry.path())) {
            self.add(format!("{name}/{}", entry.file_name().display()), &entry.path());
        }
        self.open_folders.pop();
    }

    fn add_file(&mut self, name: String, path: &Path, content: &[u8]) {
        let text = std::str::from_utf8(content).unwrap_or_default();
        if text.lines().take(2).any(|line| line.trim_start().starts_with(SAVED_PLAN)) {
            return;
        }

        if copy::is_configuration(path) {
            self.sources.code.extend([text, "\n"]);
        }
        let has_variables = name.trim_end_matches(".json").ends_with(".tfvars");
        if has_variables || self.secrets.contains(text) {
            self.sources.secret_files.insert(name.clone());
        }
        self.sources.files.insert(name, digest(content));
    }
}

fn collect_calls(module: &Value, prefix: &str, calls: &mut BTreeSet<String>) {
    for (name, call) in properties(&module["module_calls"]) {
        calls.insert(format!("{prefix}{name}"));
        collect_calls(&call["module"], &format!("{prefix}{name}."), calls);
    }
}

/// Reads `provider "ADDRESS" {` and the following `version = "VERSION"`, as `init` writes them.
fn locked_versions(lock_file: &str) -> BTreeMap<String, String> {
    let mut versions = BTreeMap::new();
    let mut address = "";
    for line in lock_file.lines().map(str::trim_start) {
        let quoted = line.split('"').nth(1).unwrap_or_default();
        if line.starts_with("provider") {
            address = quoted;
        } else if line.starts_with("version") {
            versions.insert(address.to_owned(), quoted.to_owned());
        }
    }
    versions
}
