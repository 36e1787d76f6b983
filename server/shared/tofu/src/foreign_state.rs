//! Reads a state file that a user brings from plain OpenTofu or Terraform.

use serde_json::Value;

use crate::error::Error;
use crate::state::State;

/// The format of state files since Terraform 0.12.
const VERSION: u64 = 4;

const HOW_TO_GET: &str = "use `terraform.tfstate`, or the output of `tofu state pull`";

impl State {
    /// Like [`from_bytes`](Self::from_bytes), but it also reads the encodings in which Windows
    /// saves the output of a command, and explains what is wrong with any other file.
    pub fn from_foreign(bytes: &[u8]) -> Result<Self, Error> {
        let refusal = |reason: &str| Error::State(format!("the file {reason}"));
        let text = counterpart_files::decode_text(bytes)
            .map_err(|_| refusal(&format!("is no text; {HOW_TO_GET}")))?;
        if text.trim().is_empty() {
            return Err(refusal(&format!("is empty; {HOW_TO_GET}")));
        }

        // The message of the parser has a position, and no content.
        let file: Value = serde_json::from_str(&text)
            .map_err(|error| refusal(&format!("is not JSON ({error}); {HOW_TO_GET}")))?;
        if let Some(reason) = mismatch(&file) {
            return Err(refusal(&reason));
        }
        Self::from_bytes(text.into_bytes()).map_err(|_| {
            refusal(&format!("lacks `serial`, `lineage` or `resources`; {HOW_TO_GET}"))
        })
    }
}

fn mismatch(file: &Value) -> Option<String> {
    let has = |key: &str| file.get(key).is_some();
    if has("encrypted_data") {
        return Some("is an encrypted state; use the output of `tofu state pull`".to_owned());
    }
    if has("format_version") {
        return Some(format!("is the output of `tofu show -json`, and no state; {HOW_TO_GET}"));
    }
    if has("backend") {
        return Some("only names a backend; use the output of `tofu state pull`".to_owned());
    }

    match file["version"].as_u64() {
        Some(VERSION) => None,
        Some(version) if has("lineage") || has("modules") => Some(format!(
            "is a state of version {version}, and only version {VERSION} can be read; use the \
             output of `tofu state pull`"
        )),
        _ => Some(format!("is no state of OpenTofu; {HOW_TO_GET}")),
    }
}
