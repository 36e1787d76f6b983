//! Runs `tofu init` with the pinned revisions.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::PathBuf;

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use super::downloads::{Downloads, LIST};
use super::{Call, Pins, Revision, address, lock_file};
use crate::error::{AtPath, Error};
use crate::folder::{STATE, read_json, remove_folder};
use crate::layout::Layout;
use crate::snapshot::copy::COPY;
use crate::state::{is_cut_off, items};
use crate::variables::Variables;
use crate::workspace::{OUTPUT, VARIABLES, Workspace};

/// Has the [`Inputs`] once `init` has succeeded for the present copy.
pub(crate) const INITIALIZED: &str = "initialized";
/// A root module that only serves to download one revision of a module.
const HELPER: &str = "download";
const HELPER_CALL: &str = "pinned";

const WAY_OUT: &str = "take the newest instead with `upgrade-modules`, a flag of the plugin \
                       host and a command of the provisioner";

#[derive(Serialize, Deserialize)]
struct Inputs {
    module: PathBuf,
    pins: Pins,
    #[serde(default)]
    layout: Layout,
}

impl Workspace {
    pub(crate) async fn initialize(&mut self, variables: &Variables) -> Result<(), Error> {
        self.write_variables(VARIABLES, variables)?;
        if self.is_initialized()? { Ok(()) } else { self.init().await }
    }

    pub(crate) async fn init(&mut self) -> Result<(), Error> {
        self.folder.remove(INITIALIZED)?;
        let mut downloads = Downloads::read(&self.folder)?;
        let unavailable = self.download_pinned(&mut downloads).await?;
        self.lock_pinned_providers()?;

        // To delete the last resource of a provider that the module no longer names, `init` has to
        // find it in the state, and it has no `-state`. The link does not stay, since a module can
        // pack its own folder into an archive.
        self.remove_state_link()?;
        let link = self.folder.path(COPY).join(STATE);
        symlink(self.folder.path(STATE), &link).at(&link)?;
        let installed = self.install_with_orphans().await;
        self.remove_state_link()?;
        let downloads = downloads.after_init(&self.folder)?;
        installed?;
        let layout = self.tofu.layout;
        if layout == Layout::Checkout {
            downloads.make_relative(&self.folder, &self.module)?;
        }

        // Only now is it known whether the module still makes these calls.
        let present = downloads.calls();
        for (key, error) in unavailable {
            if let (Some(pinned), Some(call)) = (self.pinned.calls.get(&key), present.get(&key))
                && let Some(revision) = &pinned.revision
                && call.source == pinned.source
                && call != pinned
            {
                return Err(Error::Module(format!(
                    "{} was applied at {revision}, which cannot be downloaded ({error}); {WAY_OUT}",
                    address(&key)
                )));
            }
        }

        let inputs = Inputs { module: self.module.clone(), pins: self.pinned.clone(), layout };
        self.folder.write(INITIALIZED, &serde_json::to_vec(&inputs).unwrap_or_default())
    }

    /// Removes the link from where OpenTofu looks for a state by default.
    pub(crate) fn remove_state_link(&self) -> Result<(), Error> {
        self.folder.remove(&format!("{COPY}/{STATE}"))
    }

    /// Removes OpenTofu's module list if it was partly written, which makes every command fail.
    pub(crate) fn remove_partial_module_list(&self) -> Result<(), Error> {
        let list = format!("{COPY}/{LIST}");
        if self.folder.read(&list)?.is_some_and(|json| is_cut_off(&json)) {
            self.folder.remove(&list)?;
        }
        Ok(())
    }

    pub(super) fn has_own_lock_file(&self) -> bool {
        self.module.join(lock_file::NAME).exists()
    }

    fn is_initialized(&self) -> Result<bool, Error> {
        let inputs: Option<Inputs> = read_json(&self.folder.path(INITIALIZED))?;
        let Some(inputs) = inputs else { return Ok(false) };
        if inputs.module != self.module || inputs.layout != self.tofu.layout {
            return Ok(false);
        }
        if inputs.pins == self.pinned {
            return Ok(true);
        }

        let downloads = Downloads::read(&self.folder)?;
        let has_calls = self.pinned.calls.iter().all(|(key, call)| downloads.has(key, call));
        Ok(has_calls && self.has_pinned_providers()?)
    }

    fn has_pinned_providers(&self) -> Result<bool, Error> {
        let locked = lock_file::read(&self.folder.path(COPY))?;
        let is_locked = |(address, version)| locked.get(address) == Some(version);
        Ok(self.has_own_lock_file() || self.pinned.providers.iter().all(is_locked))
    }

    fn lock_pinned_providers(&self) -> Result<(), Error> {
        if self.has_pinned_providers()? {
            return Ok(());
        }
        let copy = self.folder.path(COPY);
        let mut versions = lock_file::read(&copy)?;
        versions.extend(self.pinned.providers.clone());
        lock_file::write(&copy, &versions)
    }

    /// Returns the keys of the calls whose revisions could not be downloaded, with the reasons.
    async fn download_pinned(
        &mut self,
        downloads: &mut Downloads,
    ) -> Result<Vec<(String, Error)>, Error> {
        let mut unavailable = Vec::new();
        for (key, call) in self.pinned.calls.clone() {
            if downloads.has(&key, &call) || downloads.add_if_local(&key, &call) {
                continue;
            }
            match self.download(downloads, &key, &call).await {
                Ok(()) => downloads.write(&self.folder)?,
                Err(error @ (Error::Failed(_) | Error::Module(_))) => {
                    unavailable.push((key, error));
                }
                Err(error) => return Err(error),
            }
        }
        downloads.write(&self.folder)?;
        Ok(unavailable)
    }

    /// OpenTofu downloads it, with the user's credentials and mirrors.
    async fn download(
        &mut self,
        downloads: &mut Downloads,
        key: &str,
        call: &Call,
    ) -> Result<(), Error> {
        // The key becomes the name of a folder.
        if key.split('.').any(|name| name.is_empty() || name.contains('/')) {
            return Err(Error::State(format!("`{key}` is not the name of a called module")));
        }
        let block = match &call.revision {
            Some(Revision::Version(version)) => {
                json!({ "source": call.source, "version": version })
            }
            Some(Revision::Commit(commit)) => json!({ "source": at_commit(&call.source, commit) }),
            Some(Revision::Digest(_)) | None => json!({ "source": call.source }),
        };
        let helper = self.folder.path(HELPER);
        remove_folder(&helper)?;
        fs::create_dir(&helper).at(&helper)?;
        let module = json!({ "module": { HELPER_CALL: block } });
        self.folder.write(&format!("{HELPER}/main.tf.json"), module.to_string().as_bytes())?;

        // It can also fail for what that module calls, which has pins of its own.
        let result =
            self.run_tofu(&[&self.path_flag("-chdir", HELPER), "get", "-json"], OUTPUT).await;
        let is_taken = downloads.take((&helper, HELPER_CALL), key, call)?;
        remove_folder(&helper)?;
        if is_taken {
            return Ok(());
        }
        result?;
        Err(Error::Failed("it has not listed the module".to_owned()))
    }

    /// OpenTofu 1.13 reads no state with `-backend=false`. If that leaves out a provider of the
    /// state, a temporary override file requires it for a second run.
    async fn install_with_orphans(&mut self) -> Result<(), Error> {
        let file = format!("{COPY}/counterpart_override.tf.json");
        self.folder.remove(&file)?;
        self.install().await?;

        let locked = lock_file::read(&self.folder.path(COPY))?;
        let state: Value = read_json(&self.folder.path(STATE))?;
        let mut orphans = Map::new();
        for resource in items(&state["resources"]) {
            // Such as `provider["registry.opentofu.org/hashicorp/local"].alias`.
            let provider = resource["provider"].as_str();
            let provider = provider.or_else(|| resource["instances"][0]["provider"].as_str());
            let Some(rest) = provider.and_then(|it| it.split("provider[\"").nth(1)) else {
                continue;
            };
            let written = rest.split('"').next().unwrap_or_default();
            let source = written.replace("registry.terraform.io/", "registry.opentofu.org/");
            let is_installed = locked.contains_key(written) || locked.contains_key(&source);
            if !is_installed && !source.starts_with("terraform.io/builtin/") {
                let name = source.replace(|it: char| !it.is_ascii_alphanumeric(), "x");
                orphans.insert(name, json!({ "source": source }));
            }
        }
        if orphans.is_empty() {
            return Ok(());
        }

        let requirements = json!({ "terraform": { "required_providers": orphans } });
        self.folder.write(&file, requirements.to_string().as_bytes())?;
        self.lock_pinned_providers()?;
        let installed = self.install().await;
        self.folder.remove(&file)?;
        installed
    }

    async fn install(&mut self) -> Result<(), Error> {
        // A backend of the module is never contacted; the next run reports it. Sources of modules
        // can use variables.
        let values = self.path_flag("-var-file", VARIABLES);
        let arguments = ["init", "-json", "-input=false", "-backend=false", values.as_str()];
        let text = match self.run_tofu(&arguments, OUTPUT).await {
            Err(Error::Failed(text)) if !self.has_own_lock_file() => text,
            result => return result.map(drop),
        };
        if text.contains("previously-selected version") {
            return Err(Error::Failed(format!("{text}; {WAY_OUT}")));
        }
        if !text.contains("init -upgrade") {
            return Err(Error::Failed(text));
        }

        // A provider keeps its version only while the module allows it. The flag `-upgrade` would
        // renew the other providers and the called modules too.
        let copy = self.folder.path(COPY);
        let mut versions = lock_file::read(&copy)?;
        versions.retain(|address, _| !text.contains(&format!("{address} ")));
        lock_file::write(&copy, &versions)?;
        self.run_tofu(&arguments, OUTPUT).await.map(drop)
    }
}

/// Git makes a shallow clone only of a branch or a tag, so `depth` is dropped.
fn at_commit(source: &str, commit: &str) -> String {
    let (location, query) = source.split_once('?').unwrap_or((source, ""));
    let reference = format!("ref={commit}");
    let is_kept =
        |parameter: &&str| !matches!(parameter.split('=').next(), Some("" | "ref" | "depth"));
    let parameters: Vec<&str> = query.split('&').filter(is_kept).chain([&*reference]).collect();
    format!("{location}?{}", parameters.join("&"))
}
