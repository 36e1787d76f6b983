//! Backups: files that the user's commands write and read, each with a second file for its digest.

use std::fs::{self, File};
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};

use counterpart_plugin_sdk::Outcome;
use counterpart_plugin_sdk::event::log;
use counterpart_plugin_sdk::operations::BackupError;
use counterpart_plugin_sdk::problem::{Integrity, NotFound};
use counterpart_plugin_sdk::types::log_line::Level;
use counterpart_plugin_sdk::types::{BackupItem, DataClass, LogLine};
use counterpart_tofu::{BACKUP_FILE, Error};
use sha2::{Digest, Sha256};
use tokio::task::block_in_place;
use uuid::Uuid;

use crate::failure::{failure, machine, unchanged};
use crate::folder::BACKUPS;
use crate::stack::Stack;

pub(crate) async fn create(
    stack: &mut Stack,
    command: &[String],
) -> Result<BackupItem, BackupError> {
    let folder = folder(stack)
        .and_then(|folder| counterpart_files::create_ignored_directory(&folder).map(|()| folder));
    let file =
        folder.map_err(machine("create the folder for backups"))?.join(Uuid::now_v7().to_string());
    let created = match run(stack, command, &file).await {
        Ok(()) => block_in_place(|| seal(&file)).map_err(|error| {
            machine("use the file that `commands.backup` has to write")(error).into()
        }),
        Err(error) => Err(unchanged::<BackupError>(error)),
    };
    if created.is_err() {
        // The command may not have created it.
        let _ = fs::remove_file(&file);
    }
    created
}

/// A warning for a team, if its other machines cannot restore the backups of this one.
pub(crate) fn local_warning(stack: &Stack) -> Option<LogLine> {
    let text = "this backup is only on this machine, although all that share the state will list \
                it; set `backup_folder` to a folder that they share, and run `apply`";
    stack.state.settings.backup_folder.is_none().then(|| log(Level::Warn, "tofu", text))
}

/// Returns a backup if it matches its digest.
pub(crate) fn verify(stack: &Stack, id: &str) -> Result<BackupItem, BackupError> {
    let failed = machine("read the backup");
    let folder = folder(stack).map_err(&failed)?;
    let file = folder.join(id);
    if Uuid::try_parse(id).is_err() || !digest_file(&file).exists() {
        let message = format!("there is no backup `{id}` in `{}`", folder.display());
        return Err(NotFound::new(Outcome::NothingChanged, message).into());
    }
    let item = block_in_place(|| describe(&file)).map_err(&failed)?;
    if fs::read(digest_file(&file)).map_err(&failed)? != item.sha256 {
        let message = format!("the backup `{id}` does not match its digest");
        return Err(Integrity::new(Outcome::NothingChanged, message).into());
    }
    Ok(item)
}

pub(crate) async fn restore(
    stack: &mut Stack,
    command: &[String],
    item: &BackupItem,
) -> Result<(), BackupError> {
    run(stack, command, Path::new(&item.location))
        .await
        .map_err(|error| failure(Outcome::Unknown, error))
}

async fn run(stack: &mut Stack, command: &[String], file: &Path) -> Result<(), Error> {
    let mut command = stack.workspace.command(command)?;
    command.env(BACKUP_FILE, file);
    stack.workspace.run(command).await.map(drop)
}

/// Environments can share `backup_folder`, but none may restore the data of another by mistake.
fn folder(stack: &Stack) -> io::Result<PathBuf> {
    match &stack.state.settings.backup_folder {
        Some(folder) => std::path::absolute(folder.join(&stack.folder.name)),
        None => Ok(stack.folder.path.join(BACKUPS)),
    }
}

/// Makes a backup durable. It counts as complete once it has a digest.
fn seal(file: &Path) -> io::Result<BackupItem> {
    let item = describe(file)?;
    if item.bytes == 0 {
        return Err(io::Error::other("it is empty"));
    }
    File::open(file)?.sync_all()?;
    let mut digest = File::create(digest_file(file))?;
    digest.write_all(&item.sha256)?;
    digest.sync_all()?;
    counterpart_files::sync_directory(file)?;
    Ok(item)
}

fn describe(path: &Path) -> io::Result<BackupItem> {
    let mut file = File::open(path)?;
    let mut digest = Sha256::new();
    let mut buffer = vec![0; 64 << 10];
    while let length @ 1.. = file.read(&mut buffer)? {
        digest.update(&buffer[..length]);
    }
    let metadata = file.metadata()?;
    Ok(BackupItem {
        id: path.file_name().unwrap_or_default().to_string_lossy().into_owned(),
        data_class: DataClass::Database.into(),
        location: path.display().to_string(),
        bytes: metadata.len(),
        sha256: digest.finalize().to_vec(),
        taken_at: Some(metadata.modified()?.into()),
    })
}

fn digest_file(file: &Path) -> PathBuf {
    file.with_extension("digest")
}
