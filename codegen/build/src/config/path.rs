//! Paths as arguments and as `counterpart.toml` writes them.

use std::io;
use std::path::{Component, Path, PathBuf};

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
        Some(name) => resolve(parent).map_err(fault)?.join(name),
        None => resolve(path).map_err(fault)?,
    };
    let folder = resolve(folder).map_err(fault)?;
    let shared = path
        .components()
        .zip(folder.components())
        .take_while(|(left, right)| left == right)
        .count();
    if shared == 0 {
        return Err(format!(
            "`{}` and `{}` are on different drives",
            path.display(),
            folder.display()
        ));
    }
    let up = folder.components().skip(shared).map(|_| "..".into());
    let down = path.components().skip(shared).map(|name| name.as_os_str().to_string_lossy());
    let names: Vec<_> = up.chain(down).collect();
    Ok(if names.is_empty() { ".".to_owned() } else { names.join("/") })
}

/// Returns true if both paths lead to the same place, at which nothing has to exist.
pub(super) fn is_same_file(one: &Path, other: &Path) -> bool {
    // The empty path is the current folder.
    let [one, other] = [one, other].map(|path| resolve(&Path::new(".").join(path)).ok());
    one.is_some() && one == other
}

/// The absolute path without `.`, `..` and, as far as the path exists, symbolic links.
fn resolve(path: &Path) -> io::Result<PathBuf> {
    let absolute = std::path::absolute(path)?;
    let existing =
        absolute.ancestors().find_map(|folder| Some((folder, folder.canonicalize().ok()?)));
    let (start, rest) = match &existing {
        Some((folder, resolved)) => {
            (resolved.clone(), absolute.strip_prefix(folder).unwrap_or(&absolute))
        }
        None => (PathBuf::new(), absolute.as_path()),
    };
    Ok(rest.components().fold(start, |mut resolved, part| {
        match part {
            Component::CurDir => {}
            Component::ParentDir => drop(resolved.pop()),
            other => resolved.push(other),
        }
        resolved
    }))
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
}
