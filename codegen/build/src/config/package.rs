//! The package that `counterpart generate` writes: its name, and the headers of its files.

use std::path::{Path, PathBuf};

use crate::{Build, Language, Layout, Package};

/// Makes a build generate the crate of `counterpart generate`.
pub fn for_crate(build: Build, package: Package) -> Result<Build, String> {
    // Generated files name the input, and are the same wherever the command runs.
    let name = |input: &PathBuf| {
        // `.` and `..` have no name.
        let named = if input.file_name().is_some() {
            input.clone()
        } else {
            input.canonicalize().unwrap_or_default()
        };
        named.file_name().unwrap_or_default().to_string_lossy().into_owned()
    };
    let shown = match (build.language()?, build.inputs().as_slice()) {
        (Language::Proto, [input]) if input.is_file() => name(input),
        (Language::Proto, _) => "*.proto".to_owned(),
        (_, [input]) => name(input),
        _ => "*.yaml".to_owned(),
    };
    Ok(build
        .name(&package.name)
        .layout(Layout::Crate(package))
        .command("counterpart generate")
        .shown(shown))
}

/// Names that cargo or the compiler would confuse with another crate.
const RESERVED: &[&str] = &["alloc", "core", "counterpart", "proc_macro", "std", "test"];

/// A valid name for a package, made from the name of its folder.
pub fn package_name(folder: &Path) -> String {
    let absolute = std::path::absolute(folder).unwrap_or_default();
    let name = absolute.file_name().unwrap_or_default().to_string_lossy().to_lowercase();
    let name = name.replace(|c: char| !c.is_ascii_alphanumeric() && c != '_', "-");
    let name = name.trim_matches('-');
    if name.is_empty() || RESERVED.contains(&name) || name.starts_with(|c: char| c.is_ascii_digit())
    {
        return format!("api-{name}").trim_end_matches('-').to_owned();
    }
    name.to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_package_is_named_after_its_folder() {
        let cases = [
            ("my-api", "my-api"),
            ("generated/My.API", "my-api"),
            ("2024", "api-2024"),
            ("counterpart", "api-counterpart"),
            ("/", "api"),
        ];
        for (folder, expected) in cases {
            assert_eq!(package_name(Path::new(folder)), expected, "{folder}");
        }
    }
}
