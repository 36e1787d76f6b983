//! A plan in a file, for review.
//!
//! The file has no settings that could be sent. `apply` plans again, and goes on only if the files, the state, the
//! resources and the resulting plan are all the same. So the file needs no secrets, and an edited one has no effect.

use std::fs;
use std::io::{self, Write};
use std::path::Path;

use counterpart_clients::journal::Entry;
use counterpart_database::private_file;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::error::ControlError;
use crate::inspect::Inspection;
use crate::plan::{Knowledge, drift};
use crate::proposal::{Proposal, Scope};
use crate::secrets::{digest, mask_secrets};
use crate::state::{Record, Records};

const FORMAT: &str = "counterpart-control plan 1";

#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SavedPlan {
    format: String,
    scope: Scope,
    basis: Basis,
    plan: Value,
}

/// Digests of what a proposal was computed from.
#[derive(Debug, Clone, Serialize, Deserialize)]
pub(crate) struct Basis {
    files: String,
    state: String,
    resources: String,
}

impl Basis {
    /// The latest entry tells a state from an earlier one with the same records.
    pub(crate) fn new(files: &str, records: &Records, latest: &[Entry], knowledge: &Knowledge<'_>) -> Self {
        let record = |record: &Record| json!([record, record.sent, record.earlier, record.past_moves]);
        let latest = latest.first().map(|entry| json!([entry.id.0, entry.action, entry.detail]));
        // Provisioners may report more than the settings, such as the present size.
        let inspections = knowledge.inspections.iter().map(|(key, inspection)| match inspection {
            Inspection::Present(_) => json!([key, knowledge.records.get(key).map(|it| drift(it, inspection))]),
            Inspection::Absent => json!([key, "absent"]),
            Inspection::Unknown(_) => json!([key, "unknown"]),
        });
        Self {
            files: files.to_owned(),
            state: digest(&json!([records.values().map(record).collect::<Value>(), latest])),
            resources: digest(&inspections.collect()),
        }
    }
}

impl SavedPlan {
    pub fn new(proposal: &Proposal) -> Self {
        let mut plan = json!(proposal);
        mask_secrets(&mut plan);
        Self { format: FORMAT.to_owned(), scope: proposal.scope.clone(), basis: proposal.basis.clone(), plan }
    }

    pub fn read(path: &Path) -> Result<Self, ControlError> {
        let refusal = |reason: &str| ControlError::Refused(format!("`{}` {reason}", path.display()));
        let bytes = fs::read(path).map_err(|error| refusal(&format!("cannot be read: {error}")))?;
        let saved = serde_json::from_slice::<Self>(bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(&bytes));
        saved.ok().filter(|saved| saved.format == FORMAT).ok_or_else(|| refusal("is not a file of `plan --out`"))
    }

    /// Writes a file that only its owner can read. It replaces an earlier plan, but nothing else.
    pub fn save(&self, path: &Path) -> Result<(), ControlError> {
        let write = || {
            if fs::metadata(path).is_ok_and(|file| file.len() > 0) && Self::read(path).is_err() {
                return Err(io::Error::other("it exists, and is not a plan"));
            }
            let mut file = private_file().write(true).create(true).truncate(true).open(path)?;
            file.write_all((serde_json::to_string_pretty(self)? + "\n").as_bytes())
        };
        write().map_err(|error| ControlError::Refused(format!("`{}` cannot be written: {error}", path.display())))
    }

    /// The scope for which to propose again.
    pub fn scope(&self) -> &Scope {
        &self.scope
    }

    /// Checks that a new proposal is this plan.
    pub fn check(&self, proposal: &Proposal) -> Result<(), ControlError> {
        let present = Self::new(proposal);
        // Both plans pass through text, since not every number survives that exactly.
        let mut plan: Value = serde_json::from_str(&present.plan.to_string()).unwrap_or_default();
        // Plans of earlier releases have no `effect`. The safeguards do not depend on the file.
        if self.plan["changes"][0].get("effect").is_none() {
            let changes = plan.get_mut("changes").and_then(Value::as_array_mut).into_iter().flatten();
            changes.filter_map(Value::as_object_mut).for_each(|change| change.retain(|name, _| name != "effect"));
        }
        let causes = [
            (self.basis.files != present.basis.files, "the application file or the catalogue has changed"),
            (self.basis.state != present.basis.state, "the state has changed"),
            (self.basis.resources != present.basis.resources, "resources have changed, or cannot be inspected"),
        ];
        let stale = |cause: &str| format!("the saved plan is stale: {cause}; plan again");
        let refused = proposal.plan.changes.iter().find_map(|change| Some((&change.key, change.objection.as_ref()?)));
        Err(ControlError::Refused(match (causes.iter().find(|(differs, _)| *differs), refused) {
            (Some((_, cause)), _) => stale(cause),
            (None, Some((key, objection))) => format!("the saved change of `{key}` is not possible: {objection}"),
            (None, None) if self.plan != plan => {
                stale("the provisioners plan something else now, or the file was edited")
            }
            (None, None) => return Ok(()),
        }))
    }
}
