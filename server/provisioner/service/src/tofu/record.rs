//! What the provisioner remembers of a resource besides its state. Only the holder of the workspace
//! writes it.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;
use std::path::Path;

use base64::Engine;
use base64::engine::general_purpose::STANDARD as BASE64;
use counterpart_files::{if_found, write_durably};
use counterpart_provisioner_starter::Failure;
use counterpart_tofu::{Layout, Variables};
use ring::digest::{SHA256, digest};
use serde::{Deserialize, Serialize};
use serde_json::Value;
use tokio::fs;
use tokio::task::spawn_blocking;

use super::instance::Instance;
use crate::file_errors::InFile;

const FILE: &str = "record.json";

#[derive(Debug, Default, Serialize, Deserialize)]
pub(super) struct Record {
    /// The plans since the last successful apply, by the digest of their variables.
    plans: BTreeMap<String, ShownPlan>,
    /// The files with its sensitive outputs.
    pub(super) secrets: BTreeSet<String>,
    /// The address that a secret named `_` had when these were written.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) sample_address: Option<String>,
    /// The value of `name_variable` with which an imported state was made.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) name: Option<String>,
    /// Whether the state was imported, and no apply has succeeded since.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(super) is_imported: bool,
    #[serde(default)]
    pub(super) layout: Layout,
    /// How messages name the resource, since its directory's name is mostly a digest.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) owner: Option<String>,
    /// The addresses whose `import` blocks may use an ID that another resource's state records,
    /// until an apply succeeds.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub(super) allowed_duplicates: BTreeSet<String>,
    /// The variables that the operator set in the last successful apply. Earlier releases didn't
    /// record them.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub(super) fixed_variables: BTreeSet<String>,
}

#[derive(Debug, Serialize, Deserialize)]
struct ShownPlan {
    risks: BTreeSet<String>,
    /// Whether an apply has begun. Its repetition after a restart may take the same risks.
    is_started: bool,
}

impl Record {
    pub(super) async fn read(instance: &Instance) -> Result<Self, Failure> {
        Self::read_from(&instance.folder).await
    }

    pub(super) async fn read_from(folder: &Path) -> Result<Self, Failure> {
        let path = folder.join(FILE);
        match if_found(fs::read(&path).await).in_file(&path)? {
            Some(bytes) => serde_json::from_slice(&bytes).in_file(&path),
            None => Ok(Self::default()),
        }
    }

    pub(super) async fn write(&self, instance: &Instance) -> Result<(), Failure> {
        let path = instance.folder.join(FILE);
        let bytes = serde_json::to_vec(self)?;
        let write =
            move || write_durably(&path, 0o600, |file| file.write_all(&bytes)).in_file(&path);
        spawn_blocking(write).await?
    }

    /// Notes the risks that a plan shows.
    ///
    /// An apply does not tell which of several plans its caller has seen, so only what all of them
    /// have shown counts.
    pub(super) fn show(&mut self, variables: &Variables, mut risks: BTreeSet<String>) {
        let key = fingerprint(variables);
        if let Some(earlier) = self.plans.get(&key).filter(|earlier| !earlier.is_started) {
            risks.retain(|risk| earlier.risks.contains(risk));
        }
        self.plans.insert(key, ShownPlan { risks, is_started: false });
    }

    /// Lets an apply begin if all its risks were shown. After a refusal, the next plan counts
    /// alone.
    pub(super) fn admit(
        &mut self,
        variables: &Variables,
        risks: &BTreeSet<String>,
    ) -> Result<(), Failure> {
        let key = fingerprint(variables);
        let shown = self.plans.remove(&key).map_or_default(|plan| plan.risks);
        let unseen: Vec<&str> = risks.difference(&shown).map(String::as_str).collect();
        if !unseen.is_empty() {
            return Err(Failure::new(format!(
                "nothing was changed: OpenTofu would now {}, which an earlier plan for these \
                 settings did not show, or there was none; plan and apply again",
                unseen.join(", ")
            )));
        }
        self.plans.insert(key, ShownPlan { risks: shown, is_started: true });
        Ok(())
    }

    pub(super) fn forget_plans(&mut self) {
        self.plans.clear();
    }
}

fn fingerprint(variables: &Variables) -> String {
    let mut variables = Value::Object(variables.clone());
    variables.sort_all_objects();
    BASE64.encode(digest(&SHA256, variables.to_string().as_bytes()))
}
