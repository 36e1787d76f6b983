//! Copes with the states that git can leave a project in: hooks and unresolved merges.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

/// Creates a `git` command that behaves the same inside a hook as outside one.
///
/// In a linked worktree, git passes `GIT_DIR` to hooks. That makes git treat the current directory
/// as the root of the working tree, which is wrong after a `cd`. So the variable is dropped if it
/// only names the repository that git would find anyway.
pub fn git_command() -> Command {
    static IS_REDUNDANT: LazyLock<bool> = LazyLock::new(|| {
        let named = std::env::var_os("GIT_DIR").and_then(|path| std::fs::canonicalize(path).ok());
        named.is_some() && named == discover_git_dir()
    });

    let mut command = Command::new("git");
    if *IS_REDUNDANT {
        command.env_remove("GIT_DIR");
    }
    command
}

fn discover_git_dir() -> Option<PathBuf> {
    let mut git = Command::new("git");
    let output = git.env_remove("GIT_DIR").args(["rev-parse", "--git-dir"]).output().ok()?;
    Path::new(str::from_utf8(&output.stdout).ok()?.lines().next()?).canonicalize().ok()
}

/// Returns a file's lines, keeping only our side of any merge conflicts.
pub(crate) fn our_lines(text: &str) -> impl Iterator<Item = &str> {
    let mut is_ours = true;
    text.lines().filter(move |line| {
        match line.get(..7) {
            Some("<<<<<<<" | ">>>>>>>") => is_ours = true,
            Some("|||||||" | "=======") => is_ours = false,
            _ => return is_ours,
        }
        false
    })
}

/// Parses a TOML file, using our side of any merge conflicts.
///
/// A generated manifest may be the only record of its crate's runtime, so it has to be read before
/// it can be repaired.
pub(super) fn parse_our_side(text: &str) -> Result<toml::Table, toml::de::Error> {
    text.parse().or_else(|error| {
        let lines: Vec<&str> = our_lines(text).collect();
        lines.join("\n").parse().or(Err(error))
    })
}

/// Reads a TOML file with [`parse_our_side`]. Returns `None` if it's missing or invalid.
pub(crate) fn read_toml(file: &Path) -> Option<toml::Table> {
    parse_our_side(&counterpart_diagnostic::FileText::read(file).ok()?).ok()
}
