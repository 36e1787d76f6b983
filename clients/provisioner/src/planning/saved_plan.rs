//! A plan in a file, for review.
//!
//! The file has no settings that could be sent. `apply` plans again, and goes on only if the files,
//! the state, the resources, the resulting changes and their fingerprints are all the same.
//! So the file needs no secrets, and an edited one has no effect.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use counterpart_clients::console::printable;
use counterpart_clients::journal::{Entry, Location};
use counterpart_clients::plan_file::{self, PlanFile};
use counterpart_provisioner_protocol::fingerprint::lasting_parts;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::plan::{Knowledge, PlannedChange, drift};
use super::proposal::{Proposal, Scope};
use crate::error::ControlError;
use crate::protocol::inspect::Inspection;
use crate::resource::{MASK, Resource, digest};
use crate::secrets::mask_secrets;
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
    /// The [name of the state](state_name). Plans of earlier releases have neither this nor
    /// `settings`.
    location: Option<String>,
    /// Includes the values of `!env` and `!file`, unlike `files`.
    settings: Option<String>,
    /// Those that the provisioners have reported, by resource. Plans of earlier releases have none.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    fingerprints: BTreeMap<String, String>,
}

impl Basis {
    /// The latest entry tells a state from an earlier one with the same records.
    pub(crate) fn new(
        files: &str,
        records: &Records,
        latest: Option<&Entry>,
        knowledge: &Knowledge<'_>,
    ) -> Self {
        let record =
            |record: &Record| json!([record, record.sent, record.earlier, record.past_moves]);
        let latest = latest.map(|entry| json!([entry.id.0, entry.action, entry.detail]));
        // Provisioners may report more than the settings, such as the present size.
        let inspections = knowledge.inspections.iter().map(|(key, inspection)| match inspection {
            Inspection::Present(_) => {
                json!([key, knowledge.records.get(key).map(|it| drift(it, inspection))])
            }
            Inspection::Absent => json!([key, "absent"]),
            Inspection::Unknown(_) => json!([key, "unknown"]),
        });
        Self {
            files: files.to_owned(),
            state: digest(&json!([records.values().map(record).collect::<Value>(), latest])),
            resources: digest(&inspections.collect()),
            location: None,
            settings: None,
            fingerprints: BTreeMap::new(),
        }
    }

    pub(crate) fn bound_to(self, state_name: &str, resources: &[&Resource]) -> Self {
        let settings = resources.iter().map(|resource| json!(resource.settings));
        Self {
            location: Some(state_name.to_owned()),
            settings: Some(digest(&settings.collect())),
            ..self
        }
    }

    pub(crate) fn take_fingerprints(self, changes: &mut [PlannedChange]) -> Self {
        let fingerprints = changes
            .iter_mut()
            .filter_map(|change| Some((label(change), change.fingerprint.take()?)));
        Self { fingerprints: fingerprints.collect(), ..self }
    }

    pub(crate) fn has_fingerprints(&self) -> bool {
        !self.fingerprints.is_empty()
    }

    /// Gives the changes the fingerprints that their provisioners must find when they apply them.
    pub(crate) fn bind(&self, changes: &mut [PlannedChange]) {
        let is_alone = changes.len() == 1;
        for change in changes {
            let Some(whole) = self.fingerprints.get(&label(change)) else { continue };
            change.fingerprint = if is_alone { Some(whole.clone()) } else { lasting_parts(whole) };
        }
    }

    /// Describes the first resource whose provisioner no longer reports the same fingerprint.
    pub(crate) fn changed_fingerprint(&self, present: &Self) -> Option<String> {
        self.fingerprints.iter().find_map(|(label, saved)| {
            let present = present.fingerprints.get(label).map(String::as_str);
            (present != Some(saved)).then(|| {
                let difference = plan_file::fingerprint_difference(saved, present);
                format!("for `{}`, {difference}", printable(label, 500))
            })
        })
    }
}

/// A resource that changes its type is removed and created under the same name.
fn label(change: &PlannedChange) -> String {
    format!("{} ({})", change.key, change.key.pair)
}

impl PlanFile for SavedPlan {
    fn has_known_format(&self) -> bool {
        self.format == FORMAT
    }
}

impl SavedPlan {
    pub fn new(proposal: &Proposal) -> Self {
        let mut plan = json!(proposal);
        mask_secrets(&mut plan);
        Self {
            format: FORMAT.to_owned(),
            scope: Scope { is_saved: true, ..proposal.scope.clone() },
            basis: proposal.basis.clone(),
            plan,
        }
    }

    pub fn read(path: &Path) -> Result<Self, ControlError> {
        plan_file::read(path).map_err(ControlError::Refused)
    }

    /// Writes a file that only its owner can read. It replaces an earlier plan, but nothing else.
    pub fn save(&self, path: &Path) -> Result<(), ControlError> {
        plan_file::write(self, path).map_err(ControlError::Refused)
    }

    /// The scope for which to propose again.
    pub fn scope(&self) -> &Scope {
        &self.scope
    }

    /// Checks that a new proposal is this plan.
    pub fn check(&self, proposal: &Proposal) -> Result<(), ControlError> {
        let present = Self::new(proposal);
        if let (Some(saved), Some(location)) = (&self.basis.location, &present.basis.location)
            && saved != location
        {
            let saved = printable(saved, 500);
            return Err(ControlError::Refused(format!(
                "the plan was saved for the state `{saved}`, not for `{location}`; check \
                 `--state`, or plan again"
            )));
        }
        // Both plans pass through text, since not every number survives that exactly.
        let plan: Value = serde_json::from_str(&present.plan.to_string()).unwrap_or_default();
        // Provisioners can word the same plan differently each time. Words that suggest a loss
        // still change the effect, and the basis covers the damage.
        let mut ignored = vec!["description", "summary", "details", "damage"];
        // Plans of earlier releases have no `effect`. The safeguards do not depend on the file.
        ignored.extend(self.plan["changes"][0].get("effect").is_none().then_some("effect"));
        // Older plans show values that are now withheld. The basis still covers those values.
        if self.scope.predates_extension_checks
            && proposal.plan.changes.iter().any(|change| change.malformed.sensitive)
        {
            ignored.push("differences");
        }

        let causes = [
            (
                self.basis.files != present.basis.files,
                "the application file or the catalog has changed",
            ),
            (
                self.basis.settings.is_some() && self.basis.settings != present.basis.settings,
                "an `!env` or `!file` value has changed",
            ),
            (self.basis.state != present.basis.state, "the state has changed"),
            (
                self.basis.resources != present.basis.resources,
                "resources have changed, or cannot be inspected",
            ),
        ];
        let stale = |cause: &str| format!("the saved plan is stale: {cause}; plan again");
        let mut saved = self.plan.clone();
        copy_masks(&plan, &mut saved);
        let is_same = substance(saved, &ignored) == substance(plan, &ignored);
        let refused = proposal
            .plan
            .changes
            .iter()
            .find_map(|change| Some((&change.key, change.objection.as_ref()?)));
        Err(ControlError::Refused(match (causes.iter().find(|(differs, _)| *differs), refused) {
            (Some((_, cause)), _) => stale(cause),
            (None, Some((key, objection))) => {
                format!("the saved change to `{key}` can't be applied: {objection}")
            }
            (None, None) => match self.basis.changed_fingerprint(&present.basis) {
                Some(cause) => stale(&cause),
                None if is_same => return Ok(()),
                None => {
                    stale("the provisioners now plan different changes, or the file was edited")
                }
            },
        }))
    }
}

/// A name that is the same for all logins to a server, and for a checkout that has moved with its
/// state file.
pub(crate) fn state_name(location: &Location, application_folder: &Path) -> String {
    let Location::File(path) = location else {
        let address = location.to_string();
        return address.rsplit('@').next().unwrap_or_default().to_owned();
    };
    let path = real_path(path);
    path.trim_prefix(real_path(application_folder)).display().to_string()
}

/// Resolves the part of a path that exists, since the first plan precedes its state.
fn real_path(path: &Path) -> PathBuf {
    let path = Path::new(".").join(path);
    let real = path
        .ancestors()
        .find_map(|known| Some(known.canonicalize().ok()?.join(path.strip_prefix(known).ok()?)));
    real.as_ref().unwrap_or(&path).components().collect()
}

/// Masks the strings in a saved plan that the current plan masks, since the release that saved it
/// may have shown them. The basis still covers their values.
fn copy_masks(current: &Value, saved: &mut Value) {
    match (current, saved) {
        (Value::String(mask), Value::String(text))
            if mask.split_once(MASK).is_some_and(|(shown, _)| text.starts_with(shown)) =>
        {
            text.clone_from(mask);
        }
        (Value::Array(current), Value::Array(saved)) => {
            current.iter().zip(saved).for_each(|(current, saved)| copy_masks(current, saved));
        }
        (Value::Object(current), Value::Object(saved)) => {
            for (name, saved) in saved {
                if let Some(current) = current.get(name) {
                    copy_masks(current, saved);
                }
            }
        }
        _ => {}
    }
}

/// A plan without its notes, and without these properties of its changes.
fn substance(mut plan: Value, ignored: &[&str]) -> Value {
    if let Some(properties) = plan.as_object_mut() {
        properties.remove("notes");
    }
    let changes = plan.get_mut("changes").and_then(Value::as_array_mut).into_iter().flatten();
    changes
        .filter_map(Value::as_object_mut)
        .for_each(|change| change.retain(|name, _| !ignored.contains(&name.as_str())));
    plan
}
