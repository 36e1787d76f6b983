//! The files of a stack, and the faults that the environment demands.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fs, io};

use counterpart_plugin_sdk::problem::Upstream;
use counterpart_plugin_sdk::types::progress::Action;
use counterpart_plugin_sdk::{Call, Outcome, State};
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub(crate) struct Stack {
    pub(crate) name: String,
    pub(crate) region: String,
    /// The region of the previous plan, until `apply` has emptied it.
    pub(crate) leaves: Option<String>,
    /// The kinds of the volumes by their names.
    pub(crate) volumes: BTreeMap<String, String>,
    /// Increases with each state that `apply` sends.
    pub(crate) serial: u32,
    pub(crate) token: String,
}

impl State for Stack {}

pub(crate) struct Step {
    pub(crate) action: Action,
    pub(crate) file: PathBuf,
}

impl Stack {
    pub(crate) fn volume_folder(&self) -> PathBuf {
        folder(&self.region, &self.name).join("volumes")
    }

    pub(crate) fn backup_folder(&self) -> PathBuf {
        folder(&self.region, &self.name).join("backups")
    }

    /// What `apply` does.
    pub(crate) fn steps(&self) -> Vec<Step> {
        let file = |(name, kind)| self.volume_folder().join(format!("{name}.{kind}"));
        let wanted: Vec<PathBuf> = self.volumes.iter().map(file).collect();
        let mut present = files(&self.volume_folder());
        present.extend(
            self.leaves
                .iter()
                .flat_map(|region| files(&folder(region, &self.name).join("volumes"))),
        );
        let old = present.into_iter().filter(|file| !wanted.contains(file)).map(|file| {
            let stays = wanted.iter().any(|new| new.file_stem() == file.file_stem());
            Step { action: if stays { Action::Replace } else { Action::Delete }, file }
        });
        let new = |file: &PathBuf| Step {
            action: if file.exists() { Action::Same } else { Action::Create },
            file: file.clone(),
        };
        wanted.iter().map(new).chain(old).collect()
    }
}

pub(crate) fn variable(name: &str) -> String {
    std::env::var(name).unwrap_or_default()
}

pub(crate) fn folder(region: &str, stack: &str) -> PathBuf {
    Path::new(&variable("CLOUD_ROOT")).join(region).join(stack)
}

pub(crate) fn files(folder: &Path) -> Vec<PathBuf> {
    let mut files: Vec<PathBuf> =
        fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path()).collect();
    files.sort();
    files
}

pub(crate) fn write(file: &Path, content: &[u8]) -> Result<(), Upstream> {
    file.parent()
        .map_or(Ok(()), fs::create_dir_all)
        .and_then(|()| fs::write(file, content))
        .map_err(|error| failed(&error))
}

pub(crate) fn copy_all(from: &Path, to: &Path) -> Result<(), Upstream> {
    fs::create_dir_all(to).map_err(|error| failed(&error))?;
    for file in files(from) {
        fs::copy(&file, to.join(file.file_name().unwrap_or_default()))
            .map_err(|error| failed(&error))?;
    }
    Ok(())
}

pub(crate) fn delete(paths: &[PathBuf]) -> Result<(), Upstream> {
    let remove = |path: &PathBuf| {
        if path.is_dir() { fs::remove_dir_all(path) } else { fs::remove_file(path) }
    };
    paths.iter().try_for_each(remove).map_err(|error| failed(&error))
}

pub(crate) fn sign_in(token: &str) -> Result<(), Upstream> {
    if token != variable("CLOUD_TOKEN") {
        return Err(Upstream::new(Outcome::NothingChanged, "the session has expired"));
    }
    Ok(())
}

/// The fault before an operation changes anything.
pub(crate) fn begin(operation: &str) -> Result<(), Upstream> {
    if variable("CLOUD_FAULT") == format!("{operation}:refuse") {
        return Err(Upstream::new(Outcome::NothingChanged, "the cloud is busy"));
    }
    Ok(())
}

/// The fault in the middle of an operation. The file `CLOUD_ROOT/halfway` tells that an operation
/// has come this far.
pub(crate) async fn halfway(call: &Call) -> Result<(), Upstream> {
    write(&Path::new(&variable("CLOUD_ROOT")).join("halfway"), b"")?;
    let broken = Upstream::new(Outcome::PartlyChanged, "the cloud has failed");
    match variable("CLOUD_FAULT").strip_prefix(call.method().operation) {
        Some(":partly") => Err(broken),
        Some(":crash") => std::process::exit(3),
        Some(":pause") => {
            let marker = Path::new(&variable("CLOUD_ROOT")).join("paused");
            write(&marker, b"")?;
            while marker.exists() {
                if tokio::time::timeout(Duration::from_millis(10), call.cancelled()).await.is_ok() {
                    return Err(broken);
                }
            }
            Ok(())
        }
        _ => Ok(()),
    }
}

fn failed(error: &io::Error) -> Upstream {
    Upstream::new(Outcome::Unknown, error.to_string())
}
