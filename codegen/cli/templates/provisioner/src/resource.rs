//! An example resource type that stores each resource as a text file.
//!
//! Replace the file operations with calls to your own system.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use counterpart_provisioner_starter::{Effect, Failure, Kind, Resource, Target};
use serde::{Deserialize, Serialize};
use tokio::fs;

pub struct Files {
    folder: PathBuf,
}

/// A resource's user-configurable settings.
#[derive(Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub struct Settings {
    text: String,
}

/// Values that other resources can reference.
#[derive(Debug, PartialEq, Serialize)]
pub struct Outputs {
    path: PathBuf,
}

impl Files {
    pub fn open(folder: impl AsRef<Path>) -> Result<Self, Failure> {
        std::fs::create_dir_all(&folder)?;
        Ok(Self { folder: folder.as_ref().canonicalize()? })
    }

    fn path(&self, target: &Target) -> PathBuf {
        self.folder.join(target.safe_name())
    }
}

impl Resource for Files {
    const KIND: Kind = Kind::ManagedResource;
    const TYPE: &'static str = "my-project";
    // Promises the control plane that updates preserve data. If `apply` might replace a resource,
    // implement `effect_of_apply` instead.
    const UPDATE_EFFECT: Effect = Effect::KeepsData;
    type Settings = Settings;
    type Outputs = Outputs;

    async fn plan(&self, _: &Target, settings: &Settings) -> Result<(), Failure> {
        if settings.text.is_empty() { Err(Failure::new("`text` must not be empty")) } else { Ok(()) }
    }

    async fn apply(&self, target: &Target, settings: Settings) -> Result<Outputs, Failure> {
        self.plan(target, &settings).await?;
        let path = self.path(target);
        fs::write(&path, settings.text).await?;
        Ok(Outputs { path })
    }

    async fn remove(&self, target: &Target) -> Result<(), Failure> {
        match fs::remove_file(self.path(target)).await {
            Err(error) if error.kind() != ErrorKind::NotFound => Err(error.into()),
            _ => Ok(()),
        }
    }

    async fn inspect(&self, target: &Target) -> Result<Option<Settings>, Failure> {
        match fs::read_to_string(self.path(target)).await {
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
            text => Ok(Some(Settings { text: text? })),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_resource_is_created_changed_and_removed() {
        let folder = tempfile::tempdir().unwrap();
        let (files, target) = (Files::open(&folder).unwrap(), Target::example("greeting"));
        assert_eq!(files.inspect(&target).await.unwrap(), None);
        for text in ["hello", "hello", "bye"] {
            let settings = Settings { text: text.to_owned() };
            let outputs = files.apply(&target, settings).await.unwrap();
            assert_eq!(std::fs::read_to_string(outputs.path).unwrap(), text);
            assert_eq!(files.inspect(&target).await.unwrap(), Some(Settings { text: text.to_owned() }));
        }
        for _ in ["remove", "remove again"] {
            files.remove(&target).await.unwrap();
            assert_eq!(files.inspect(&target).await.unwrap(), None);
        }
    }
}
