//! The file that `plan --out` writes and `apply` reads. Each program has its own content.

use std::fs;
use std::io::{self, Write};
use std::path::Path;

use counterpart_database::private_file;
use serde::Serialize;
use serde::de::DeserializeOwned;

/// The content of a saved plan, which is stored as JSON.
pub trait PlanFile: Serialize + DeserializeOwned {
    /// Whether the plan is of this program, in a format that this version reads.
    fn has_known_format(&self) -> bool;
}

/// Reads a plan. The error is a sentence for the user.
pub fn read<P: PlanFile>(path: &Path) -> Result<P, String> {
    let name = path.display();
    let bytes = fs::read(path).map_err(|error| format!("failed to read `{name}`: {error}"))?;
    let text = counterpart_files::decode_text(&bytes).ok();
    let plan = text.and_then(|text| serde_json::from_str(&text).ok()).filter(P::has_known_format);
    plan.ok_or_else(|| format!("`{name}` is not a plan saved by `plan --out`"))
}

/// Writes a file that only its owner can read. It replaces an earlier plan, but nothing else.
pub fn write<P: PlanFile>(plan: &P, path: &Path) -> Result<(), String> {
    let write = || {
        if fs::metadata(path).is_ok_and(|file| file.len() > 0) && read::<P>(path).is_err() {
            return Err(io::Error::other("the file already exists and is not a plan"));
        }
        let mut file = private_file().write(true).create(true).truncate(true).open(path)?;
        file.write_all((serde_json::to_string_pretty(plan)? + "\n").as_bytes())
    };
    write().map_err(|error| format!("failed to write `{}`: {error}", path.display()))
}

/// Why a plan is stale whose fingerprint differs from the present one. It names the parts that
/// differ, if the fingerprints have a form like `template=9f3a.values=c41d`.
pub fn fingerprint_difference(saved: &str, present: Option<&str>) -> String {
    let Some(present) = present else { return "its inputs can no longer be compared".to_owned() };
    let changed = saved.split('.').filter(|part| !present.split('.').any(|other| other == *part));
    let names: Vec<&str> = changed.filter_map(|part| Some(part.split_once('=')?.0)).collect();
    if names.is_empty() {
        return "its inputs have changed".to_owned();
    }

    // Planning again cannot help if a data source, for example, never returns the same.
    let way_out = if matches!(names[..], ["values" | "secrets"]) {
        "; a variable, file or resource has probably changed; if a value differs in every plan, \
         use `apply --yes` without a saved plan"
    } else {
        ""
    };
    let names = crate::console::printable(&names.join(", "), 200);
    format!("its inputs have changed ({names}){way_out}")
}
