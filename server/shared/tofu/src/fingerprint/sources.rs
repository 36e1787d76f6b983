//! The configuration files that OpenTofu works with.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;

use crate::error::Error;
use crate::folder::read_json;
use crate::snapshot::is_configuration;
use crate::state::{items, properties, text};

/// Where `init` has found the called modules. It keeps those that are no longer called.
const INSTALLED_MODULES: &str = ".terraform/modules/modules.json";

/// The root module, or one that it calls.
pub(super) struct Module {
    /// Such as `module.network.module.subnets.`; empty for the root module.
    pub(super) address: String,
    /// The value of `path.module`.
    pub(super) path: PathBuf,
    /// The same, but absolute if the module is outside of the root module. So a fingerprint is the
    /// same in each [`Layout`](crate::Layout), and a plan that an earlier release has saved holds.
    pub(super) folder: PathBuf,
    /// The texts of the configuration files, by their names.
    pub(super) files: BTreeMap<String, String>,
}

impl Module {
    /// The file that a quoted name means, if that exists. `copy` is the working folder.
    pub(super) fn find_file(&self, copy: &Path, name: &str) -> Option<PathBuf> {
        let path = match name.split_once('/') {
            Some(("${path.module}" | "${abspath(path.module)}", rest)) => self.folder.join(rest),
            Some(("${path.root}" | "${abspath(path.root)}" | "${path.cwd}", rest)) => rest.into(),
            _ => name.into(),
        };
        Some(copy.join(path)).filter(|path| path.is_file())
    }
}

/// Reads the modules that `configuration`, a part of a plan, lists. `copy` is the working folder.
pub(super) fn modules(copy: &Path, configuration: &Value) -> Result<Vec<Module>, Error> {
    let installed: Value = read_json(&copy.join(INSTALLED_MODULES))?;
    let folders: BTreeMap<&str, &str> = items(&installed["Modules"])
        .iter()
        .map(|module| (text(&module["Key"]), text(&module["Dir"])))
        .collect();

    let mut modules = Vec::new();
    let mut pending = vec![(Vec::new(), &configuration["root_module"])];
    while let Some((calls, module)) = pending.pop() {
        for (name, call) in properties(&module["module_calls"]) {
            pending.push(([calls.as_slice(), &[name.as_str()]].concat(), &call["module"]));
        }
        let path = Path::new(folders.get(calls.join(".").as_str()).copied().unwrap_or("."));
        let is_outside = path.starts_with("..") && path.file_name().is_some();
        let real = copy.join(path).canonicalize().ok().filter(|_| is_outside);
        modules.push(Module {
            address: calls.iter().flat_map(|call| ["module.", call, "."]).collect(),
            path: path.to_owned(),
            folder: real.unwrap_or_else(|| path.to_owned()),
            files: configuration_files(&copy.join(path)),
        });
    }
    Ok(modules)
}

/// Like OpenTofu, it skips hidden files, such as the lock of an editor. A plan fails if one of the
/// others cannot be read.
fn configuration_files(folder: &Path) -> BTreeMap<String, String> {
    let mut files = BTreeMap::new();
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let name = entry.file_name().to_string_lossy().into_owned();
        if is_configuration(&entry.path())
            && !name.starts_with('.')
            && let Ok(content) = fs::read(entry.path())
        {
            files.insert(name, String::from_utf8_lossy(&content).into_owned());
        }
    }
    files
}
