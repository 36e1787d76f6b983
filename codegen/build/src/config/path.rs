//! Paths as arguments and as `counterpart.toml` writes them.

use std::ffi::{OsStr, OsString};
use std::io;
use std::path::{Path, PathBuf};

use counterpart_document::load::normalize;

/// The path of a file or folder relative to `folder`, with `/` between names. Neither has to exist.
///
/// Generated files contain only relative paths, so that they mean the same on every machine.
pub fn relative(path: &Path, folder: &Path) -> Result<String, String> {
    let fault = |error: io::Error| format!("{}: {error}", path.display());
    // The last name is kept even if it is a symbolic link: a document's references start at the
    // link.
    let parent =
        path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."));
    let path = match path.file_name() {
        Some(name) => with_stored_name(&resolve(parent).map_err(fault)?.join(name)),
        None => resolve(path).map_err(fault)?,
    };
    relative_resolved(&path, &resolve(folder).map_err(fault)?)
}

/// Quotes a path or another argument for a shell, if necessary.
pub fn shell_word(text: &str) -> String {
    // Quoting only fails for a NUL, which no argument or path can contain.
    shlex::try_quote(text).unwrap_or(text.into()).into_owned()
}

/// Spells the last name in a path as its directory lists it.
///
/// Windows and macOS also open `openapi.yaml` as `OpenAPI.yaml`. Linux doesn't, so that spelling
/// must not reach a committed file.
pub(crate) fn with_stored_name(path: &Path) -> PathBuf {
    let stored = path.file_name().filter(|_| path.exists()).and_then(|name| {
        let entries = Path::new(".").join(path.parent()?).read_dir().ok()?;
        other_spelling(name, entries.flatten().map(|entry| entry.file_name()).collect())
    });
    stored.map_or_else(|| path.to_owned(), |name| path.with_file_name(name))
}

/// Applies [`with_stored_name`] to every name in a path.
pub(super) fn with_stored_names(path: &Path) -> PathBuf {
    let stored =
        path.iter().fold(PathBuf::new(), |above, name| with_stored_name(&above.join(name)));
    // Equal paths can still differ in their separators, and messages should show the user's.
    if stored == path { path.to_owned() } else { stored }
}

/// The entry that differs from `name` only in case, unless `name` itself is listed.
fn other_spelling(name: &OsStr, entries: Vec<OsString>) -> Option<OsString> {
    if entries.iter().any(|entry| entry == name) {
        return None;
    }
    let name = name.to_string_lossy().to_lowercase();
    entries.into_iter().find(|entry| entry.to_string_lossy().to_lowercase() == name)
}

/// [`relative`] for two results of [`resolve`].
fn relative_resolved(path: &Path, folder: &Path) -> Result<String, String> {
    if path.components().next() != folder.components().next() {
        let [path, folder] = [path, folder]
            .map(|path| path.to_string_lossy().replace(r"\\?\UNC", r"\").replace(r"\\?\", ""));
        return Err(format!(
            "`{path}` and `{folder}` are on different drives, but generated files need relative \
             paths\n  \
             help: for a contract or an overlay, copy it into the project and pass the copy\n  \
             help: for the runtime, pass `--runtime URL#COMMIT`, or `--runtime` with \
             `codegen/runtime` in a clone on the project's drive"
        ));
    }
    let relative = pathdiff::diff_paths(path, folder).expect("both paths are resolved");
    let names: Vec<_> = relative.iter().map(OsStr::to_string_lossy).collect();
    Ok(if names.is_empty() { ".".to_owned() } else { names.join("/") })
}

/// Returns true if both paths lead to the same place, at which nothing has to exist.
pub fn is_same_file(one: &Path, other: &Path) -> bool {
    // The empty path is the current folder.
    let [one, other] = [one, other].map(|path| resolve(&Path::new(".").join(path)).ok());
    one.is_some() && one == other
}

/// The absolute path without `.`, `..` and, as far as the path exists, symbolic links.
pub(crate) fn resolve(path: &Path) -> io::Result<PathBuf> {
    let absolute = std::path::absolute(path)?;
    let existing =
        absolute.ancestors().find_map(|folder| Some((folder, folder.canonicalize().ok()?)));
    let (start, rest) = match &existing {
        Some((folder, resolved)) => (resolved.clone(), absolute.trim_prefix(folder)),
        None => (PathBuf::new(), absolute.as_path()),
    };
    Ok(normalize(&start.join(rest)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn relative_paths() {
        let cases = [
            ("/a/b/openapi.yaml", "/a/b/my-api", "../openapi.yaml"),
            ("/a/b/c/d.yaml", "/a/x/../b", "c/d.yaml"),
            ("/z/d.yaml", "/a/b", "../../z/d.yaml"),
            ("/a/b", "/a/b", "."),
            ("openapi.yaml", "my-api", "../openapi.yaml"),
        ];
        for (path, folder, expected) in cases {
            assert_eq!(
                relative(Path::new(path), Path::new(folder)).as_deref(),
                Ok(expected),
                "{path} from {folder}"
            );
        }
    }

    #[test]
    fn a_path_on_another_drive_comes_with_a_way_out() {
        let [path, folder] = [r"\\?\C:\clone\runtime", r"\\?\D:\shop"].map(Path::new);
        let error = relative_resolved(path, folder).unwrap_err();
        assert!(error.starts_with(r"`C:\clone\runtime` and `D:\shop` are on"), "{error}");
        assert!(error.contains("copy it") && error.contains("--runtime URL#COMMIT"), "{error}");
    }

    #[test]
    fn a_name_gets_the_case_that_its_directory_lists() {
        let stored = |name: &str| {
            let entries = ["openapi.yaml", "Äpfel", "a", "A"].map(OsString::from);
            other_spelling(name.as_ref(), entries.to_vec())
        };
        assert_eq!(stored("OpenAPI.yaml").unwrap(), "openapi.yaml");
        assert_eq!(stored("äpfel").unwrap(), "Äpfel");
        assert_eq!(stored("A"), None);
        assert_eq!(stored("other.yaml"), None);
    }
}
