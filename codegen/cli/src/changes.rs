//! Changes to a user's project that happen completely or not at all.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use counterpart_build::{config, write};

use crate::project::exists;

#[derive(Debug, Default)]
pub(crate) struct Changes {
    created: Vec<(PathBuf, Vec<u8>)>,
    edits: Vec<Edit>,
}

#[derive(Debug)]
struct Edit {
    path: PathBuf,
    before: String,
    after: String,
}

/// A step that has been taken, and how to take it back.
enum Done<'c> {
    Folder(&'c Path),
    File(&'c Path),
    Edit(&'c Edit),
}

impl Changes {
    /// Adds a new file. Nothing is to do if it exists with this content.
    pub(crate) fn create(&mut self, path: PathBuf, content: impl Into<Vec<u8>>) {
        let content = content.into();
        if !fs::read(&path).is_ok_and(|present| present == content) {
            self.created.push((path, content));
        }
    }

    /// Changes a file that has the text `before`.
    pub(crate) fn edit(&mut self, path: PathBuf, before: String, after: String) {
        self.edits.push(Edit { path, before, after });
    }

    /// Each file, with what happens to it.
    pub(crate) fn list(&self) -> impl Iterator<Item = (&'static str, &Path)> {
        let created = self.created.iter().map(|(path, _)| ("create", path.as_path()));
        created.chain(self.edits.iter().map(|edit| ("change", edit.path.as_path())))
    }

    /// Fails if a file is in the way.
    pub(crate) fn check(&self) -> Result<(), String> {
        let present = self.created.iter().filter(|(path, _)| exists(path));
        let present: Vec<String> =
            present.map(|(path, _)| format!("`{}`", path.display())).collect();
        match present.as_slice() {
            [] => Ok(()),
            [one] => Err(format!("{one} already exists; nothing was written")),
            all => Err(format!("{} already exist; nothing was written", all.join(", "))),
        }
    }

    pub(crate) fn apply(&self) -> Result<(), String> {
        self.check()?;
        let mut done = Vec::new();
        let Err(message) = self.write(&mut done) else { return Ok(()) };

        let left = done.iter().rev().filter_map(|step| step.undo().err());
        let left: Vec<String> = left.collect();
        if left.is_empty() {
            Err(format!("{message}; nothing was written"))
        } else {
            Err(format!("{message}\nfailed to roll back these changes:\n{}", left.join("\n")))
        }
    }

    /// The user's own files come last, so that an interrupted run leaves a project that builds.
    /// `init` recognizes such a run by a `counterpart.toml` whose manifests haven't followed.
    fn write<'c>(&'c self, done: &mut Vec<Done<'c>>) -> Result<(), String> {
        let mut created: Vec<_> = self.created.iter().collect();
        created.sort_by_key(|(path, _)| {
            let is_manifest = path.ends_with("Cargo.toml");
            (!path.ends_with(config::FILE), is_manifest, path == Path::new("Cargo.toml"))
        });
        for (path, content) in created {
            let is_missing = |folder: &&Path| !folder.as_os_str().is_empty() && !exists(folder);
            let missing: Vec<&Path> = path.ancestors().skip(1).take_while(is_missing).collect();
            for folder in missing.into_iter().rev() {
                fs::create_dir(folder).map_err(fault(folder))?;
                done.push(Done::Folder(folder));
            }
            write::replace(path, content).map_err(fault(path))?;
            done.push(Done::File(path));
        }

        for edit in &self.edits {
            replace(&edit.path, &edit.before, &edit.after).map_err(fault(&edit.path))?;
            done.push(Done::Edit(edit));
        }
        Ok(())
    }
}

impl Done<'_> {
    fn undo(&self) -> Result<(), String> {
        match self {
            Self::Folder(path) => fs::remove_dir(path).map_err(fault(path)),
            Self::File(path) => fs::remove_file(path).map_err(fault(path)),
            Self::Edit(Edit { path, before, after }) => {
                replace(path, after, before).map_err(fault(path))
            }
        }
    }
}

/// Replaces a text in one step, and keeps the permissions and a symbolic link.
fn replace(path: &Path, before: &str, after: &str) -> io::Result<()> {
    let path = path.canonicalize()?;
    let permissions = fs::metadata(&path)?.permissions();
    if permissions.readonly() {
        return Err(io::Error::other("the file is read-only"));
    }
    if fs::read_to_string(&path)? != before {
        return Err(io::Error::other("the file was modified by another program"));
    }

    write::replace(&path, after)?;
    // Some file systems have no permissions, and the text is written by now.
    let _ = fs::set_permissions(&path, permissions);
    Ok(())
}

fn fault(path: &Path) -> impl Fn(io::Error) -> String {
    move |error| format!("`{}`: {error}", path.display())
}
