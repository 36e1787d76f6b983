//! Refuses a module whose state OpenTofu would encrypt, before it creates anything.
//!
//! Nothing could read that state, so the resources would be lost track of. A plan does not tell
//! whether it happens, and an `encryption` block may concern only plans or the states of others. So
//! OpenTofu is asked to write a small state of no importance.

use std::fs;

use crate::error::Error;
use crate::snapshot::copy::COPY;
use crate::snapshot::is_configuration;
use crate::state::State;
use crate::workspace::{VARIABLES, Workspace};

const PROBE: &str = "probe.tfstate";

const PROBE_STATE: &str = r#"{
  "version": 4, "terraform_version": "1.11.0", "serial": 1, "lineage": "probe",
  "resources": [{
    "mode": "managed", "type": "terraform_data", "name": "probe",
    "provider": "provider[\"terraform.io/builtin/terraform\"]",
    "instances": [{ "attributes": {} }]
  }]
}"#;

impl Workspace {
    /// Needs the file with the variables, since a key can be one of them.
    pub(crate) async fn refuse_encryption(&mut self) -> Result<(), Error> {
        if !self.may_encrypt() {
            return Ok(());
        }

        // Unlike `state rm -state=…`, this command follows the settings for encryption.
        self.folder.write(PROBE, PROBE_STATE.as_bytes())?;
        let state = self.path_flag("-state", PROBE);
        let values = self.path_flag("-var-file", VARIABLES);
        let taint = ["taint", "-no-color", "-backup=-", &state, &values, "terraform_data.probe"];
        let result = self.run_initialized(&taint).await;
        let written = self.folder.read(PROBE)?.unwrap_or_default();
        self.folder.remove(PROBE)?;

        let encrypts = match result {
            Ok(_) => State::from_bytes(written).is_err(),
            // Without a `fallback`, OpenTofu does not even read it. A plan reports other failures.
            Err(Error::Failed(text)) => text.contains("unencrypted payload"),
            Err(error) => return Err(error),
        };
        if !encrypts {
            return Ok(());
        }
        Err(Error::Module(
            "OpenTofu would encrypt the state, which Counterpart has to read; remove `state` from \
             the module's `encryption` block and from TF_ENCRYPTION"
                .to_owned(),
        ))
    }

    /// Saves a run of OpenTofu for most modules. Only the root module can have the block.
    fn may_encrypt(&self) -> bool {
        let has_word = |text: String| {
            let is_boundary = |character: char| !character.is_alphanumeric() && character != '_';
            text.split(is_boundary).any(|word| word == "encryption")
        };
        let entries = fs::read_dir(self.folder.path(COPY)).into_iter().flatten().flatten();
        let mut files = entries.map(|entry| entry.path()).filter(|path| is_configuration(path));
        self.tofu.variable("TF_ENCRYPTION").is_some()
            || files.any(|path| fs::read_to_string(path).is_ok_and(has_word))
    }
}
