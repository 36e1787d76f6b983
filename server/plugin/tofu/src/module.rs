//! The files of a module and of the local modules that it calls, as they were when a stack was
//! planned.
//!
//! The host takes whatever a preview of the stored plan creates for lost. If that plan read the
//! user's folder, each resource that was added there would count as lost, and a new variable would
//! break `status` and `destroy`.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, Permissions};
use std::io::{self, Read};
use std::os::unix::fs::PermissionsExt;
use std::path::{Component, Path, PathBuf};

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use counterpart_tofu::{is_configuration, is_skipped};
use serde::{Deserialize, Serialize};

use crate::folder::create_private;

/// Each checkpoint contains the module, and the host keeps earlier states.
const MAX_BYTES: u64 = 8 << 20;

/// The place of the root module when it is unpacked. It leaves room for sources that begin with
/// `../`.
const ROOT: &str = "_/_/_/_/_/_";

/// Lists the unpacked files, so that those which a module writes itself are never deleted.
const LIST: &str = "unpacked.json";

#[derive(Default, Serialize, Deserialize)]
pub(crate) struct Module {
    /// By their paths from the root module, such as `../network/main.tf`.
    files: BTreeMap<PathBuf, File>,
}

#[derive(Serialize, Deserialize)]
struct File {
    base64: String,
    is_executable: bool,
}

impl Module {
    pub(crate) fn read(folder: &Path) -> io::Result<Self> {
        let failed = |reason: String| {
            io::Error::other(format!("cannot use the module `{}`: {reason}", folder.display()))
        };
        if folder.join("terraform.tfstate").exists() {
            let reason = "the resources in its `terraform.tfstate` would be created a second time; \
                          adopt them with `import` blocks, and move the file away";
            return Err(failed(reason.to_owned()));
        }
        let mut module = Self::default();
        let mut room = MAX_BYTES;
        let mut pending = vec![PathBuf::new()];
        let mut seen = BTreeSet::new();
        while let Some(called) = pending.pop() {
            module.add(folder, &called, &mut room).map_err(|error| failed(error.to_string()))?;
            // OpenTofu reports a source that does not exist.
            let sources =
                module.sources(&called).into_iter().filter(|source| folder.join(source).is_dir());
            pending.extend(sources.filter(|source| seen.insert(source.clone())));
        }
        Ok(module)
    }

    /// Replaces the module in a folder, and returns the place of the root module.
    ///
    /// That place is the same for each version, since OpenTofu remembers where it has found a
    /// called module.
    pub(crate) fn unpack(&self, folder: &Path) -> io::Result<PathBuf> {
        create_private(&folder.join(ROOT))?;
        let list = folder.join(LIST);
        let unpacked: Vec<PathBuf> =
            if list.exists() { serde_json::from_slice(&fs::read(&list)?)? } else { Vec::new() };
        for name in unpacked.iter().filter(|name| !self.files.contains_key(*name)) {
            let path = folder.join(place(name)?);
            if path.exists() {
                fs::remove_file(path)?;
            }
        }
        let draft = list.with_extension("draft");
        fs::write(&draft, serde_json::to_vec(&self.files.keys().collect::<Vec<_>>())?)?;
        fs::rename(draft, list)?;
        for (name, file) in &self.files {
            file.write(&folder.join(place(name)?))?;
        }
        Ok(folder.join(ROOT))
    }

    /// The local modules that the module in `inner` calls.
    fn sources(&self, inner: &Path) -> Vec<PathBuf> {
        let mut sources = Vec::new();
        for (_, file) in self
            .files
            .iter()
            .filter(|(name, _)| name.parent() == Some(inner) && is_configuration(name))
        {
            let content = STANDARD.decode(&file.base64).unwrap_or_default();
            let text = String::from_utf8_lossy(&content);
            let code =
                text.lines().map(str::trim_start).filter(|line| !line.starts_with(['#', '/']));
            let rests = code.flat_map(|line| {
                line.match_indices("source").map(move |(at, word)| &line[at + word.len()..])
            });
            sources.extend(
                rests.filter_map(local_source).map(|source| normalize(&inner.join(source))),
            );
        }
        sources
    }

    fn add(&mut self, folder: &Path, inner: &Path, room: &mut u64) -> io::Result<()> {
        for entry in fs::read_dir(folder.join(inner))? {
            let entry = entry?;
            let name = inner.join(entry.file_name());
            if is_skipped(&entry.file_name().to_string_lossy()) || self.files.contains_key(&name) {
                continue;
            }
            let named =
                |error: io::Error| io::Error::other(format!("`{}`: {error}", name.display()));
            // Follows links.
            let metadata = fs::metadata(entry.path()).map_err(named)?;
            if metadata.is_dir() {
                self.add(folder, &name, room)?;
            } else if metadata.is_file() {
                let mut content = Vec::new();
                fs::File::open(entry.path())
                    .and_then(|file| file.take(*room + 1).read_to_end(&mut content))
                    .map_err(named)?;
                *room = room.checked_sub(content.len() as u64).ok_or_else(too_large)?;
                let is_executable = metadata.permissions().mode() & 0o100 != 0;
                self.files.insert(name, File { base64: STANDARD.encode(content), is_executable });
            }
        }
        Ok(())
    }
}

impl File {
    fn write(&self, path: &Path) -> io::Result<()> {
        let content = STANDARD.decode(&self.base64).map_err(io::Error::other)?;
        // A running command, such as that of a followed log, may be reading the file.
        if fs::read(path).ok().as_ref() != Some(&content) {
            path.parent().map_or(Ok(()), create_private)?;
            fs::write(path, content)?;
        }
        fs::set_permissions(
            path,
            Permissions::from_mode(if self.is_executable { 0o700 } else { 0o600 }),
        )
    }
}

/// Reads what follows the word `source`: ` = "../network"`, or `": "../network"` in JSON.
fn local_source(rest: &str) -> Option<&str> {
    let value = rest.trim_start_matches('"').trim_start().strip_prefix(['=', ':'])?;
    let (source, _) = value.trim_start().strip_prefix('"')?.split_once('"')?;
    matches!(source.split('/').next(), Some("." | "..")).then_some(source)
}

/// Resolves `.` and `..`, so that `..` remains only at the start.
fn normalize(path: &Path) -> PathBuf {
    let mut normal = PathBuf::new();
    for part in path.components().filter(|part| *part != Component::CurDir) {
        if part == Component::ParentDir && normal.file_name().is_some() {
            normal.pop();
        } else {
            normal.push(part);
        }
    }
    normal
}

/// The path of a file in the folder of an unpacked module.
fn place(name: &Path) -> io::Result<PathBuf> {
    let path = normalize(&Path::new(ROOT).join(name));
    if path.components().all(|part| matches!(part, Component::Normal(_))) {
        return Ok(path);
    }
    Err(io::Error::other(format!("`{}` is more than six folders above the module", name.display())))
}

fn too_large() -> io::Error {
    io::Error::other(format!(
        "with the modules that it calls, it has more than {} MiB; move other files away",
        MAX_BYTES >> 20
    ))
}
