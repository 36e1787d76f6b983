//! Checks that a changed contract breaks hand-written code exactly where it should.
//!
//! Each row of a drift table edits a base contract and lists the compiler errors that the edit must
//! cause in a server and in a client that were written for the base. One cargo workspace holds
//! three crates for each row: the generated crate (`openapi-r07-vault`), the server and the client.
//! A single `cargo check` compiles them all. For a side that may still compile without a published
//! version, the row has the line that `generate` must print instead.

#![allow(clippy::panic, reason = "test support fails the test")]

use std::path::{Path, PathBuf};

use crate::cargo::{self, CompilerError};
use crate::root;

/// What the compiler or `generate` must report on one side of a row.
#[derive(Debug, Clone, Copy)]
pub enum Expected {
    /// An error with this code, whose text contains the second value, in the item that contains the
    /// third.
    Code(&'static str, &'static str, &'static str),
    /// The error that names the contract's new version.
    Version,
    /// The error that names the contract's new version, at the implementation of this trait and at
    /// no other.
    VersionOf(&'static str),
    /// No error contains this text.
    NoMention(&'static str),
    /// `generate` lists a change that may still compile, in a line that contains this text.
    Listed(&'static str),
    /// The code is still right, although it may have to name the new version.
    Unaffected,
    /// No error.
    Nothing,
}

/// A change of the contract and its consequences.
#[derive(Debug, Clone, Copy)]
pub struct Row {
    /// The change in a few words.
    pub name: &'static str,
    /// Replacements in the base contract: old text, new text.
    pub edits: &'static [(&'static str, &'static str)],
    /// Errors in the implementation of the generated traits.
    pub server: &'static [Expected],
    /// Errors in the code that calls the generated client.
    pub client: &'static [Expected],
}

impl Row {
    /// The base contract with the row's edits.
    ///
    /// # Panics
    ///
    /// If the base does not contain a text that is to be replaced.
    #[must_use]
    pub fn edit(&self, base: &str) -> String {
        let mut document = base.to_owned();
        for (from, to) in self.edits {
            assert!(
                document.contains(from),
                "{}: the base contract does not contain {from:?}",
                self.name
            );
            document = document.replace(from, to);
        }
        document
    }

    /// Returns false if only `generate` is tested, so that the row needn't be compiled.
    #[must_use]
    pub fn needs_compiler(&self) -> bool {
        self.server.iter().chain(self.client).any(|one| !matches!(one, Expected::Listed(_)))
    }

    /// Returns true if the edit can't make any code wrong.
    #[must_use]
    pub fn is_harmless(&self) -> bool {
        matches!((self.server, self.client), ([Expected::Nothing], [Expected::Nothing]))
    }

    /// Checks what `generate` prints for the server and for the client. Returns a sentence for each
    /// deviation, and for each wrong side that only a published version would catch.
    #[must_use]
    pub fn check_notes(&self, [server, client]: [String; 2]) -> Vec<String> {
        let mut wrong = Vec::new();
        for (side, expected, notes) in
            [("server", self.server, server), ("client", self.client, client)]
        {
            let mut is_covered = false;
            let mut is_as_expected = !self.is_harmless() || !notes.contains("may still compile");
            for one in expected {
                match one {
                    Expected::Listed(text) => is_as_expected &= notes.contains(text),
                    Expected::Code(..) | Expected::Unaffected | Expected::Nothing => {}
                    Expected::Version | Expected::VersionOf(_) | Expected::NoMention(_) => continue,
                }
                is_covered = true;
            }
            if !is_covered || !is_as_expected {
                wrong.push(format!("{} ({side}): expected {expected:?}, found {notes}", self.name));
            }
        }
        wrong
    }
}

/// How to recognise the error that names the contract's new version.
#[derive(Debug, Clone, Copy)]
pub struct VersionError {
    /// A part of its message.
    pub message: &'static str,
    /// Names of changed operations, of which its notes mention at least one. If empty, any note
    /// will do.
    pub names: &'static [&'static str],
}

/// The cargo workspace of a drift table.
#[derive(Debug)]
pub struct Workspace {
    /// Begins the names of all packages: workspaces share a target directory and need different
    /// names.
    pub prefix: &'static str,
    /// The folder of the workspace.
    pub folder: PathBuf,
}

impl Workspace {
    /// The package of a row: `openapi-r07-server`.
    #[must_use]
    pub fn package(&self, row: usize, side: &str) -> String {
        format!("{}-r{row:02}-{side}", self.prefix)
    }

    /// Writes the server and the client of a row.
    pub fn write_sides(&self, row: usize, server: &str, client: &str, dependencies: &str) {
        let vault = self.package(row, "vault");
        for (side, source) in [("server", server), ("client", client)] {
            let name = self.package(row, side);
            let manifest = format!(
                "[package]\nname = {name:?}\nversion = \"0.0.0\"\nedition = \"2024\"\n\n\
                 [dependencies]\nvault = {{ package = {vault:?}, path = \"../{vault}\" }}\n{dependencies}"
            );
            write_if_changed(&self.folder.join(&name).join("Cargo.toml"), &manifest);
            write_if_changed(&self.folder.join(&name).join("src/lib.rs"), source);
        }
    }

    /// Compiles all rows, and further packages that must not have errors. Returns a sentence for
    /// each deviation.
    ///
    /// # Panics
    ///
    /// If cargo cannot be started.
    #[must_use]
    pub fn check(&self, rows: &[Row], more: &[&str], version: VersionError) -> Vec<String> {
        self.write_manifest(rows.len(), more);
        let errors = cargo::check(&self.folder, &[]);
        let errors_of = |package: &str| -> Vec<_> {
            errors.iter().filter(|error| error.package == package).collect()
        };
        let mut wrong = Vec::new();
        for (index, row) in rows.iter().enumerate() {
            for (side, expected) in [("server", row.server), ("client", row.client)] {
                let found = compare(expected, &errors_of(&self.package(index, side)), version);
                wrong
                    .extend(found.into_iter().map(|text| format!("{} ({side}): {text}", row.name)));
            }
            let generated = errors_of(&self.package(index, "vault")).into_iter();
            wrong.extend(
                generated.map(|error| format!("{}: generated code: {}", row.name, error.rendered)),
            );
        }
        wrong.extend(
            more.iter().flat_map(|package| errors_of(package)).map(|error| error.rendered.clone()),
        );
        wrong
    }

    fn write_manifest(&self, rows: usize, more: &[&str]) {
        let members = (0..rows)
            .flat_map(|row| ["vault", "server", "client"].map(|side| self.package(row, side)));
        let members = members.chain(more.iter().map(ToString::to_string));
        let members = members.map(|member| format!("{member:?}")).collect::<Vec<_>>().join(", ");
        let manifest = format!("[workspace]\nresolver = \"3\"\nmembers = [{members}]\n");
        write_if_changed(&self.folder.join("Cargo.toml"), &manifest);
        let copied = std::fs::copy(root().join("Cargo.lock"), self.folder.join("Cargo.lock"));
        copied.unwrap_or_else(|error| panic!("Cargo.lock cannot be copied: {error}"));
    }
}

/// The deviations on one side of a row.
fn compare(expected: &[Expected], found: &[&CompilerError], version: VersionError) -> Vec<String> {
    let is_version = |error: &&&CompilerError| error.message.contains(version.message);
    let (versions, others): (Vec<&CompilerError>, Vec<&CompilerError>) =
        found.iter().partition(is_version);
    let mut wrong = Vec::new();
    let mut items = Vec::new();
    for one in expected {
        match one {
            Expected::Code(code, text, item) => {
                items.push(*item);
                let fits = |error: &&CompilerError| {
                    error.code == *code
                        && error.item.contains(item)
                        && error.rendered.contains(text)
                };
                if !others.iter().any(fits) {
                    wrong.push(format!(
                        "no {code} with {text:?} in `{item}`; found: {}",
                        list(found)
                    ));
                }
            }
            Expected::Version => wrong.extend(compare_version(&versions, version)),
            Expected::VersionOf(name) => {
                wrong.extend(compare_version(&versions, version));
                let bound = format!("{name}::Implements");
                let other = versions.iter().filter(|error| !error.rendered.contains(&bound));
                wrong.extend(other.map(|error| {
                    format!("not only `{name}` has a new version: {}", error.rendered)
                }));
            }
            Expected::NoMention(text) => {
                let errors = found.iter().filter(|error| error.rendered.contains(text));
                wrong.extend(errors.map(|error| format!("{text:?} is in {}", error.rendered)));
            }
            Expected::Listed(_) | Expected::Unaffected => {}
            Expected::Nothing if found.is_empty() => {}
            Expected::Nothing => wrong.push(format!("it should compile; found: {}", list(found))),
        }
    }
    // Further errors are allowed in the items that use the change, and nowhere else.
    for error in others.iter().filter(|error| !items.iter().any(|item| error.item.contains(item))) {
        wrong.push(format!(
            "{} in `{}`, which uses nothing that changed: {}",
            error.code, error.item, error.message
        ));
    }
    wrong
}

/// The version error must be at the line that names the version, and its notes must name what
/// changed.
fn compare_version(errors: &[&CompilerError], version: VersionError) -> Vec<String> {
    if errors.is_empty() {
        return vec!["no error names the new version".to_owned()];
    }
    let mut wrong = Vec::new();
    for error in errors {
        if !error.item.starts_with("type Implements") && !error.item.contains("fn connect") {
            wrong.push(format!("the version error is in `{}`", error.item));
        }
        let mut notes = error.rendered.lines().filter(|line| line.contains("= note: "));
        if !notes.any(|note| {
            version.names.is_empty() || version.names.iter().any(|name| note.contains(name))
        }) {
            wrong.push(format!("the version error names no change: {}", error.rendered));
        }
    }
    wrong
}

fn list(errors: &[&CompilerError]) -> String {
    let all: Vec<String> = errors
        .iter()
        .map(|error| format!("{} in `{}`: {}", error.code, error.item, error.message))
        .collect();
    if all.is_empty() { "no error".to_owned() } else { all.join("; ") }
}

/// Writes a file unless it has this content already, so that cargo does not compile it again.
///
/// # Panics
///
/// If the file cannot be written.
pub fn write_if_changed(path: &Path, text: &str) {
    if std::fs::read_to_string(path).is_ok_and(|present| present == text) {
        return;
    }
    let written = path
        .parent()
        .map_or(Ok(()), std::fs::create_dir_all)
        .and_then(|()| std::fs::write(path, text));
    written.unwrap_or_else(|error| panic!("{}: {error}", path.display()));
}
