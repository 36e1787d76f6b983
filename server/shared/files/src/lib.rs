//! Reads text files, replaces files atomically and durably, and creates directories for secrets.
//!
//! ```
//! use std::io::Write;
//!
//! # let directory = tempfile::tempdir()?;
//! let path = directory.path().join("record.json");
//! counterpart_files::write_durably(&path, 0o600, |file| file.write_all(b"{}"))?;
//! assert_eq!(std::fs::read(&path)?, b"{}");
//! # Ok::<(), std::io::Error>(())
//! ```

#![warn(missing_docs)]

use std::ffi::OsString;
use std::fs::{self, DirBuilder, File};
use std::io::{self, ErrorKind, Read};
use std::path::{Path, PathBuf};

/// A temporary file is named `.NAME.XXXXXX.partial`, so that concurrent writers don't share one.
const RANDOM_LENGTH: usize = 6;
const SUFFIX: &str = ".partial";

/// Reads a file that a user wrote, with [`decode_text`].
pub fn read_text(path: impl AsRef<Path>) -> io::Result<String> {
    decode_text(&fs::read(path)?)
}

/// Reads a PEM file like [`read_text`], but allows invalid bytes, since comments may be in any
/// encoding. They become U+FFFD, which a PEM parser rejects anywhere else.
pub fn read_pem(path: impl AsRef<Path>) -> io::Result<String> {
    Ok(encoding_rs::UTF_8.decode(&fs::read(path)?).0.into_owned())
}

/// Turns the error for a missing file into `None`.
pub fn if_found<T>(result: io::Result<T>) -> io::Result<Option<T>> {
    match result {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        result => result.map(Some),
    }
}

/// Reads to the end, or fails if there are more than `mebibytes` MiB.
pub fn read_at_most(source: impl Read, mebibytes: u64) -> io::Result<Vec<u8>> {
    let (limit, mut bytes) = (mebibytes << 20, Vec::new());
    if source.take(limit + 1).read_to_end(&mut bytes)? as u64 > limit {
        return Err(io::Error::other(format!("it is larger than {mebibytes} MiB")));
    }
    Ok(bytes)
}

/// Decodes UTF-8, or UTF-16 with a byte order mark, which PowerShell writes. The mark is removed,
/// and an invalid byte is an error.
pub fn decode_text(bytes: &[u8]) -> io::Result<String> {
    let (text, encoding, is_malformed) = encoding_rs::UTF_8.decode(bytes);
    if is_malformed {
        let message = format!("not valid {}", encoding.name());
        return Err(io::Error::new(ErrorKind::InvalidData, message));
    }
    Ok(text.into_owned())
}

/// Creates or replaces a file with whatever `write` writes.
///
/// Readers see either the old or the new contents, even after a crash. Once this returns `Ok`, the
/// new contents also survive a power loss. If `write` fails, the old file is left unchanged.
///
/// On Unix, the file's permissions are `mode` minus the umask, such as `0o600` for a secret.
pub fn write_durably(
    path: &Path,
    #[cfg_attr(not(unix), expect(unused_variables))] mode: u32,
    write: impl FnOnce(&mut File) -> io::Result<()>,
) -> io::Result<()> {
    let prefix = temporary_prefix(path);
    let mut builder = tempfile::Builder::new();
    builder.prefix(&prefix).rand_bytes(RANDOM_LENGTH).suffix(SUFFIX);
    #[cfg(unix)]
    builder.permissions(std::os::unix::fs::PermissionsExt::from_mode(mode));

    let mut file = builder.tempfile_in(directory(path))?;
    write(file.as_file_mut())?;
    file.as_file().sync_all()?;
    file.persist(path)?;
    sync_directory(path)
}

/// Syncs the directory that contains `path`, so that creating, renaming or removing `path` survives
/// a power loss. It does nothing on Windows, where the standard library can't open a directory.
pub fn sync_directory(path: &Path) -> io::Result<()> {
    if cfg!(unix) { File::open(directory(path))?.sync_all() } else { Ok(()) }
}

/// Removes the temporary files that [`write_durably`] left next to `path` if its process was
/// killed. Use it for files that are large or secret.
///
/// A write to `path` that is still running fails as a result, so don't call this concurrently.
pub fn remove_partial_files(path: &Path) -> io::Result<()> {
    let prefix = temporary_prefix(path);
    for entry in if_found(fs::read_dir(directory(path)))?.into_iter().flatten() {
        let entry = entry?;
        let name = entry.file_name();
        let rest = name.as_encoded_bytes().strip_prefix(prefix.as_encoded_bytes());
        if rest.and_then(|rest| rest.get(RANDOM_LENGTH..)) == Some(SUFFIX.as_bytes()) {
            fs::remove_file(entry.path())?;
        }
    }
    Ok(())
}

/// Creates a directory and its parents, unless they exist. On Unix, only their owner can read them.
pub fn create_private_directory(directory: &Path) -> io::Result<()> {
    let mut builder = DirBuilder::new();
    builder.recursive(true);
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    builder.create(directory)
}

/// Creates a [private directory](create_private_directory) that Git ignores.
///
/// Only use it for a directory that can't hold the user's own files.
pub fn create_ignored_directory(directory: &Path) -> io::Result<()> {
    create_private_directory(directory)?;
    ignore_in_git(directory);
    Ok(())
}

/// Tells Git to ignore a directory that the user has chosen, unless it holds their own files. Call
/// it before you fill the directory.
///
/// It's taken to hold none if it's empty, or has one of the program's default names. The working
/// directory `.` is never ignored.
pub fn ignore_unless_shared(directory: &Path, default_names: &[&str]) {
    let Some(name) = directory.file_name() else { return };
    let is_empty = || fs::read_dir(directory).is_ok_and(|mut entries| entries.next().is_none());
    if default_names.iter().any(|default| name == *default) || is_empty() {
        ignore_in_git(directory);
    }
}

fn ignore_in_git(directory: &Path) {
    let path = directory.join(".gitignore");
    // A crash can leave the file empty.
    if !path.metadata().is_ok_and(|file| file.len() > 0) {
        // A full or read-only disk mustn't stop a `destroy`.
        let _ = fs::write(path, "*\n");
    }
}

/// Returns the directory that contains a file, or `.` for a bare name.
pub fn directory(path: &Path) -> &Path {
    path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."))
}

/// Refuses a configured path that starts with `~` or a variable. Nothing expands those, so data
/// would end up in a stray file of the working directory.
pub fn refuse_unexpanded(path: &str) -> Result<(), String> {
    if path.starts_with("~/") || path.starts_with('$') {
        return Err("`~` and variables aren't expanded here; if this path has been in use, the \
                    data is in a file with this very name, so start it with `./`; otherwise, write \
                    the path in full"
            .to_owned());
    }
    Ok(())
}

/// Returns the file that a symbolic link leads to, even if it's missing, or else the path itself.
/// Every name of a file then finds the same lock or marker next to it.
pub fn link_target(path: &Path) -> PathBuf {
    // Linux follows as many, so a cycle is reported when the file is opened.
    const MOST_LINKS: usize = 40;
    (0..MOST_LINKS).fold(path.to_owned(), |path, _| match path.read_link() {
        Ok(target) => path.with_file_name(target),
        Err(_) => path,
    })
}

fn temporary_prefix(path: &Path) -> OsString {
    let mut prefix = OsString::from(".");
    prefix.push(path.file_name().unwrap_or_default());
    prefix.push(".");
    prefix
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::Write;

    fn names(directory: &Path) -> Vec<OsString> {
        let entries = fs::read_dir(directory).unwrap();
        let mut names: Vec<_> = entries.map(|entry| entry.unwrap().file_name()).collect();
        names.sort();
        names
    }

    #[test]
    fn text_is_decoded_by_its_byte_order_mark() {
        let decoded = |bytes: &[u8]| decode_text(bytes).map_err(|error| error.to_string());

        for bytes in
            [&b"\xc3\xa9"[..], b"\xef\xbb\xbf\xc3\xa9", b"\xff\xfe\xe9\0", b"\xfe\xff\0\xe9"]
        {
            assert_eq!(decoded(bytes).unwrap(), "é");
        }
        assert_eq!(decoded(b"caf\xe9").unwrap_err(), "not valid UTF-8");
        assert_eq!(decoded(b"\xff\xfea\0b").unwrap_err(), "not valid UTF-16LE");
    }

    #[test]
    fn git_ignores_a_directory_unless_it_holds_the_users_files() {
        let root = tempfile::tempdir().unwrap();
        for (name, has_file, is_ignored) in
            [("empty", false, true), ("./secrets/", true, true), ("shared", true, false)]
        {
            let directory = root.path().join(name);
            fs::create_dir(&directory).unwrap();
            if has_file {
                fs::write(directory.join("notes"), "").unwrap();
            }
            ignore_unless_shared(&directory, &["secrets"]);
            assert_eq!(directory.join(".gitignore").exists(), is_ignored, "{name}");
        }
    }

    #[test]
    fn reading_stops_just_past_the_limit() {
        assert_eq!(read_at_most(io::repeat(0).take(2 << 20), 2).unwrap().len(), 2 << 20);
        let error = read_at_most(io::repeat(0), 2).unwrap_err();
        assert_eq!(error.to_string(), "it is larger than 2 MiB");
    }

    #[test]
    fn a_pem_file_may_have_a_comment_in_another_encoding() {
        let file = tempfile::NamedTempFile::new().unwrap();
        for (bytes, text) in [(&b"# caf\xe9\n-"[..], "# caf\u{fffd}\n-"), (b"\xff\xfe-\0", "-")] {
            fs::write(&file, bytes).unwrap();
            assert_eq!(read_pem(&file).unwrap(), text);
        }
    }

    #[test]
    fn readers_see_the_old_contents_until_the_write_is_complete() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("record");
        fs::write(&path, "old").unwrap();

        let written = write_durably(&path, 0o600, |file| {
            file.write_all(b"new")?;
            assert_eq!(fs::read(&path)?, b"old");
            Ok(())
        });

        written.unwrap();
        assert_eq!(fs::read(&path).unwrap(), b"new");
        assert_eq!(names(directory.path()), ["record"]);
        #[cfg(unix)]
        assert_eq!(std::os::unix::fs::MetadataExt::mode(&path.metadata().unwrap()) & 0o777, 0o600);
    }

    #[test]
    fn a_failed_write_changes_nothing() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("record");
        fs::write(&path, "old").unwrap();

        let written = write_durably(&path, 0o600, |file| {
            file.write_all(b"ne")?;
            Err(ErrorKind::StorageFull.into())
        });

        assert_eq!(written.unwrap_err().kind(), ErrorKind::StorageFull);
        assert_eq!(fs::read(&path).unwrap(), b"old");
        assert_eq!(names(directory.path()), ["record"]);
    }

    #[test]
    fn only_the_partial_files_of_one_path_are_removed() {
        let directory = tempfile::tempdir().unwrap();
        let path = directory.path().join("key");
        let mut partial = Vec::new();
        let written = write_durably(&path, 0o600, |_| {
            partial = names(directory.path());
            Ok(())
        });
        written.unwrap();
        let others = [".key.backup", ".key.old.abcdef.partial", "key"];
        for name in others.map(OsString::from).iter().chain(&partial) {
            fs::write(directory.path().join(name), "").unwrap();
        }
        assert_eq!(names(directory.path()).len(), 4);

        remove_partial_files(&path).unwrap();
        assert_eq!(names(directory.path()), others);
        remove_partial_files(&directory.path().join("missing/key")).unwrap();
    }
}
