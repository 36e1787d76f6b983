//! Keeps generated files away from the names that Windows reserves for devices, such as `aux.rs`.
//!
//! Such a module keeps its name, and moves to a folder such as `aux-module`. That happens on every
//! system, since git cannot check out a repository with `aux.rs` on Windows.

use counterpart_emit::File;

/// No module has a hyphen in its name, so the folder is always free.
const SUFFIX: &str = "-module";

/// Whether Windows reserves a file name, with any extension.
#[doc(hidden)]
#[must_use]
pub fn is_reserved_file_name(stem: &str) -> bool {
    let stem = stem.to_ascii_lowercase();
    let port = stem.strip_prefix("com").or_else(|| stem.strip_prefix("lpt"));
    let is_port = port.is_some_and(|port| matches!(port.as_bytes(), [b'0'..=b'9']));
    is_port || ["aux", "con", "nul", "prn"].contains(&stem.as_str())
}

/// The inverse of [`folder_name`].
pub(crate) fn module_name(folder: &str) -> &str {
    folder.trim_suffix(SUFFIX)
}

pub(crate) fn avoid(files: &mut [File]) {
    let has_reserved_name = |file: &File| file.path.split(['/', '.']).any(is_reserved_file_name);
    if !files.iter().any(has_reserved_name) {
        return;
    }

    for file in files {
        let Some(module) = file.path.strip_suffix(".rs") else { continue };
        let mut names: Vec<String> = module.split('/').map(folder_name).collect();
        if names.last().is_some_and(|name| name.ends_with(SUFFIX)) {
            names.push("mod".to_owned());
            // The file moves down a level, and a CRD's module includes its definition.
            file.text = file.text.replace("include_str!(\"../", "include_str!(\"../../");
        }

        // `#[path]` is relative to the folder of the file, and `a.rs` has its modules in `a/`.
        let children = match names.last().map(String::as_str) {
            Some("lib" | "mod") | None => String::new(),
            Some(stem) => format!("{stem}/"),
        };
        file.text = file.text.split_inclusive('\n').map(|line| declared(line, &children)).collect();
        file.path = names.join("/") + ".rs";
    }
}

fn folder_name(module: &str) -> String {
    if is_reserved_file_name(module) { format!("{module}{SUFFIX}") } else { module.to_owned() }
}

/// Puts `#[path]` in front of a line such as `pub mod aux;`.
fn declared(line: &str, children: &str) -> String {
    let declaration = line.trim_end().trim_start_matches("pub(crate) ").trim_start_matches("pub ");
    let name = declaration.strip_circumfix("mod ", ';');
    match name.filter(|name| is_reserved_file_name(name)) {
        Some(name) => format!("#[path = \"{children}{name}{SUFFIX}/mod.rs\"]\n{line}"),
        None => line.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn modules_with_reserved_names_move_and_keep_their_paths() {
        let mut files = [
            ("src/lib.rs", "pub mod con;\nmod server;\npub use con::nul::A;\npub use server::*;\n"),
            ("src/con.rs", "pub mod nul;\npub mod v1;\n"),
            ("src/con/nul.rs", "pub struct A;\nconst _: &str = include_str!(\"../lib.rs\");\n"),
            ("src/con/v1.rs", "\n"),
            ("src/server.rs", "mod aux;\nmod com10;\npub use aux::B;\n"),
            ("src/server/aux.rs", "pub struct B;\n"),
            ("src/server/com10.rs", "\n"),
        ]
        .map(|(path, text)| File { path: path.to_owned(), text: text.to_owned() });

        avoid(&mut files);

        let paths = files.iter().map(|file| file.path.trim_start_matches("src/"));
        assert_eq!(
            paths.collect::<Vec<_>>().join(" "),
            "lib.rs con-module/mod.rs con-module/nul-module/mod.rs con-module/v1.rs server.rs \
             server/aux-module/mod.rs server/com10.rs"
        );

        let folder = std::env::temp_dir().join(format!("counterpart-aux-{}", std::process::id()));
        for file in &files {
            crate::write::replace(&folder.join(&file.path), &file.text).unwrap();
        }
        let mut rustc = std::process::Command::new("rustc");
        rustc.args(["--edition=2024", "--crate-type=lib", "--emit=metadata", "src/lib.rs"]);
        assert!(rustc.current_dir(&folder).status().unwrap().success());
        std::fs::remove_dir_all(folder).unwrap();
    }
}
