//! The files that jobs and editors leave in a module. They differ between a plan and its apply.

use std::ffi::OsStr;
use std::path::Path;

use super::mentions::first_bytes;

/// The values of `.tfvars` files are compared as variables, and the lock file as providers.
const ENDINGS: &[&str] =
    &[".log", ".swp", "~", ".DS_Store", ".tfvars", ".tfvars.json", ".terraform.lock.hcl"];

/// The prefix of a file from `plan --out`, after white space is removed.
const SAVED_PLAN: &str = r#"{"format":"counterpart-"#;

const REPORT_WORDS: &[&str] =
    &["apply", "out", "output", "outputs", "plan", "preview", "report", "tfplan"];
const REPORT_EXTENSIONS: &[&str] = &["json", "jsonl", "md", "out", "txt"];

pub(crate) fn is_byproduct(file: &Path) -> bool {
    let name = file.file_name().and_then(OsStr::to_str).unwrap_or_default();
    name.starts_with(".#")
        || ENDINGS.iter().any(|ending| name.ends_with(ending))
        || is_saved_plan(file)
        || is_of_state(file, name)
}

/// Returns true for a typical name of redirected output, such as `staging-plan.txt`.
pub(crate) fn is_report_name(name: &str) -> bool {
    let Some((stem, extension)) = name.rsplit_once('.') else { return false };
    let mut words = stem.split(|it: char| !it.is_alphabetic());
    REPORT_EXTENSIONS.contains(&extension) && words.any(|word| REPORT_WORDS.contains(&word))
}

fn is_saved_plan(file: &Path) -> bool {
    let mut start = first_bytes(file);

    // This also drops a byte order mark.
    start.retain(u8::is_ascii_graphic);
    start.starts_with(SAVED_PLAN.as_bytes())
}

/// Returns true for the SQLite state of the plugin host or the control plane, such as `state.db`.
/// That includes its lock files, such as `state.db-lock-1`, and SQLite's journals.
fn is_of_state(file: &Path, name: &str) -> bool {
    let suffixes = ["-lock", "-wal", "-shm", "-journal"];
    let shortened = suffixes.iter().filter_map(|suffix| Some(name.rsplit_once(suffix)?.0));

    shortened.chain([name]).any(|database| {
        file.with_file_name(format!("{database}-lock")).is_file()
            && first_bytes(&file.with_file_name(database)).starts_with(b"SQLite format 3")
    })
}
