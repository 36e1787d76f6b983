//! The type `managed-resource/directory`: a directory on this machine, with permissions and a note.

use std::fs::Permissions;
use std::io::{self, ErrorKind};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::time::Duration;

use counterpart_files::if_found;
use counterpart_provisioner_starter::{Effect, Failure, Kind, Resource, SecretUrl, Target};
use serde::{Deserialize, Serialize};
use tokio::fs;

use crate::file_errors::InFile;
use crate::secrets::Secrets;

/// The extension of an empty file that records that a directory has a key. It tells a lost key from
/// that of a directory which was created without `--secrets-url`.
const MARK: &str = "has-key";

#[derive(Debug)]
pub(crate) struct Directory {
    /// Contains a directory for each resource, and the notes and [marks](MARK) next to them.
    folder: PathBuf,
    secrets: Option<Secrets>,
    /// How long each change takes at least.
    pause: Duration,
}

#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Settings {
    /// Permissions as three octal digits, such as `750`. The owner always has all of them.
    mode: String,
    /// Any text.
    note: Option<String>,
}

#[derive(Debug, Serialize)]
pub(crate) struct Outputs {
    path: PathBuf,
    /// Where a key for this directory is stored.
    key: Option<SecretUrl>,
}

impl Directory {
    pub(crate) const DEFAULT_ROOT: &str = "directories";

    pub(crate) fn open(
        folder: &Path,
        secrets: Option<Secrets>,
        pause: Duration,
    ) -> Result<Self, Failure> {
        std::fs::create_dir_all(folder)?;
        counterpart_files::ignore_unless_shared(folder, &[Self::DEFAULT_ROOT]);
        let folder = folder.canonicalize()?;
        if let Some(secrets) = &secrets {
            mark_existing_keys(&folder, secrets).in_file(&folder)?;
        }
        Ok(Self { folder, secrets, pause })
    }

    fn paths(&self, target: &Target) -> (PathBuf, PathBuf) {
        let path = self.folder.join(target.safe_name());
        let note = path.with_extension("note");
        (path, note)
    }

    fn outputs(&self, target: &Target) -> Outputs {
        let name = secret_name(&target.safe_name());
        let key = self.secrets.as_ref().map(|secrets| secrets.url(&name));
        Outputs { path: self.paths(target).0, key }
    }

    /// Without the folder, for example because a disk is not mounted, it is unknown which
    /// directories exist.
    async fn check_folder(&self) -> Result<(), Failure> {
        fs::metadata(&self.folder).await.map(drop).in_file(&self.folder)
    }

    fn mark(&self, target: &Target) -> PathBuf {
        self.paths(target).0.with_extension(MARK)
    }

    /// A new key would lock out the users of the old one, whose file may only be in another folder.
    async fn check_key(&self, target: &Target) -> Result<(), Failure> {
        let Some(secrets) = &self.secrets else { return Ok(()) };
        let file = secrets.path(&secret_name(&target.safe_name()));
        if fs::try_exists(self.mark(target)).await? && !fs::try_exists(&file).await? {
            return Err(Failure::new(format!(
                "the key file is missing; correct `--secrets`, or write the former or a new key \
                 into `{}`",
                file.display()
            )));
        }
        Ok(())
    }

    async fn work(&self, target: &Target) {
        if !self.pause.is_zero() {
            target.report_progress("working on the directory");
            tokio::time::sleep(self.pause).await;
        }
    }
}

fn secret_name(directory: &str) -> String {
    format!("directory_{directory}")
}

/// Earlier releases wrote no marks.
fn mark_existing_keys(folder: &Path, secrets: &Secrets) -> io::Result<()> {
    for entry in std::fs::read_dir(folder)? {
        let entry = entry?;
        let path = entry.path();
        let key = secrets.path(&secret_name(&entry.file_name().to_string_lossy()));
        if key.exists() && !path.with_extension(MARK).exists() {
            std::fs::write(path.with_extension(MARK), "")?;
        }
    }
    Ok(())
}

fn parse_mode(settings: &Settings) -> Result<u32, Failure> {
    let digits = Some(&settings.mode).filter(|mode| mode.len() == 3 && mode.starts_with('7'));
    let mode = digits.and_then(|digits| u32::from_str_radix(digits, 8).ok());
    mode.ok_or_else(|| {
        Failure::new("`mode` must be three octal digits that begin with 7, such as `750`")
    })
}

impl Resource for Directory {
    const KIND: Kind = Kind::ManagedResource;
    const TYPE: &'static str = "directory";
    const UPDATE_EFFECT: Effect = Effect::KeepsData;
    type Settings = Settings;
    type Outputs = Outputs;

    async fn plan(&self, target: &Target, settings: &Settings) -> Result<(), Failure> {
        parse_mode(settings)?;
        target.report_unchanged_outputs(&self.outputs(target))
    }

    async fn plan_removal(&self, target: &Target) -> Result<Option<String>, Failure> {
        let deleted = |_| {
            format!(
                "the directory {} and all data in it are deleted",
                self.paths(target).0.display()
            )
        };
        Ok(self.inspect(target).await?.map(deleted))
    }

    async fn apply(&self, target: &Target, settings: Settings) -> Result<Outputs, Failure> {
        let mode = parse_mode(&settings)?;
        self.check_key(target).await?;
        self.work(target).await;
        let (path, note) = self.paths(target);
        match fs::create_dir(&path).await {
            Err(error) if error.kind() == ErrorKind::AlreadyExists => {}
            created => created?,
        }
        fs::set_permissions(&path, Permissions::from_mode(mode)).await?;
        match settings.note {
            Some(text) => fs::write(&note, text).await?,
            None => if_found(fs::remove_file(&note).await).map(|_| ())?,
        }
        if let Some(secrets) = &self.secrets {
            secrets.get_or_create(&secret_name(&target.safe_name())).await?;
            fs::write(self.mark(target), "").await?;
        }
        Ok(self.outputs(target))
    }

    async fn remove(&self, target: &Target) -> Result<(), Failure> {
        self.work(target).await;
        self.check_folder().await?;
        let (path, note) = self.paths(target);
        if_found(fs::remove_dir_all(&path).await)?;
        if_found(fs::remove_file(&note).await)?;
        if_found(fs::remove_file(self.mark(target)).await)?;
        match &self.secrets {
            Some(secrets) => secrets.remove(&secret_name(&target.safe_name())).await,
            None => Ok(()),
        }
    }

    async fn inspect(&self, target: &Target) -> Result<Option<Settings>, Failure> {
        let (path, note) = self.paths(target);
        self.check_folder().await?;
        self.check_key(target).await?;
        let Some(metadata) = if_found(fs::metadata(&path).await)? else {
            return Ok(None);
        };
        let mode = format!("{:03o}", metadata.permissions().mode() & 0o777);
        Ok(Some(Settings { mode, note: if_found(fs::read_to_string(&note).await)? }))
    }
}
