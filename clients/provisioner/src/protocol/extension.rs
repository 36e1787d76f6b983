//! Decodes the protocol extensions in a provisioner's results, so that planning only sees values.
//!
//! `null` counts as absent, and a malformed value is ignored with a warning. The generated types
//! are destructured exhaustively, so a new extension doesn't compile until it's handled here.

use counterpart::JsonObject;
use counterpart_provisioner_protocol::sensitive::{SensitiveList, parse_list, without_list};
use counterpart_provisioner_protocol::types::{self as wire, InspectedSettings, PlanOutputs};
use counterpart_provisioner_protocol::{DAMAGE, Decoded, decode};
use provisioner::types::{Description, ResultSchema, WorkOutcome};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::call::{Outcome, PlanFailure};
use crate::files::Updates;
use crate::resource::{ResourceKey, Settings};

/// The details of a planned change. The lists have the addresses of parts of the resource, such as
/// `postgresql_database.this`.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
#[non_exhaustive]
pub struct Details {
    /// Lines for a reviewer, such as OpenTofu's plan with its values.
    pub text: String,
    pub warnings: Vec<String>,
    /// The parts that are deleted or replaced.
    pub losses: Vec<String>,
    /// The parts that have vanished.
    pub missing: Vec<String>,
    /// The parts that continue to exist, and no longer belong to the resource.
    pub forgotten: Vec<String>,
    /// It is there if the provisioner would use the address of a secret as if it were the secret,
    /// and has the settings in which it has found one.
    #[serde(skip_serializing)]
    pub(crate) secret_addresses: Option<Vec<String>>,
    /// The outputs that the change leaves as they are, with their values.
    #[serde(skip_serializing)]
    pub(crate) unchanged_outputs: Settings,
}

impl Details {
    pub(crate) fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    fn from_wire(details: wire::Details) -> Self {
        let wire::Details {
            text,
            warnings,
            losses,
            missing,
            forgotten,
            secret_addresses,
            unchanged_outputs,
        } = details;
        Self {
            text: text.unwrap_or_default(),
            warnings: warnings.unwrap_or_default(),
            losses: losses.unwrap_or_default(),
            missing: missing.unwrap_or_default(),
            forgotten: forgotten.unwrap_or_default(),
            secret_addresses,
            unchanged_outputs: unchanged_outputs.as_ref().and_then(to_settings).unwrap_or_default(),
        }
    }
}

/// What a provisioner's plan declares about one change. Secrets haven't been redacted yet.
#[derive(Default)]
pub(crate) struct PlanExtensions {
    pub(crate) effect: Updates,
    pub(crate) creates_missing: bool,
    pub(crate) fingerprint: Option<String>,
    pub(crate) sensitive: Sensitive,
    pub(crate) details: Details,
    /// Whether releases up to 0.1.7 could read the details. They discarded the whole object if one
    /// property was malformed or `null`.
    pub(crate) has_strictly_valid_details: bool,
    pub(crate) malformed: Malformed,
    /// A warning for each malformed value.
    pub(crate) warnings: Vec<String>,
}

/// The settings that a provisioner marks as sensitive, in addition to those in the catalog.
#[derive(Default)]
pub(crate) struct Sensitive {
    pub(crate) names: Vec<String>,
    /// Whether any other setting may be sensitive too.
    pub(crate) is_incomplete: bool,
}

/// Which of the lists that safeguards rely on were malformed.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct Malformed {
    pub(crate) losses_or_missing: bool,
    pub(crate) forgotten: bool,
    pub(crate) sensitive: bool,
}

impl PlanExtensions {
    /// Decodes the extensions for one of the resources in a plan.
    pub(crate) fn decode(outcome: &Result<Outcome, PlanFailure>, key: &ResourceKey) -> Self {
        match outcome {
            Ok(outcome) => outcome.result(key).map_or_default(Self::from_result),
            Err(PlanFailure::Refused(_)) => Self::default(),
            Err(PlanFailure::Other(_)) => Self::unreadable(),
        }
    }

    fn unreadable() -> Self {
        Self { sensitive: Sensitive { names: Vec::new(), is_incomplete: true }, ..Self::default() }
    }

    fn from_result(result: &ResultSchema) -> Self {
        let mut extensions = match result.outputs.as_ref().map(to_settings) {
            Some(Some(outputs)) => Self::from_outputs(&outputs.into()),
            Some(None) => Self::unreadable(),
            None => Self::default(),
        };
        if result.outcome == WorkOutcome::Failed {
            match parse_list(result.description.as_str()) {
                Some(SensitiveList::Names(names)) => extensions.sensitive.names.extend(names),
                Some(SensitiveList::Any | SensitiveList::Unterminated) => {
                    extensions.sensitive.is_incomplete = true;
                }
                None => {}
            }
        }
        extensions
    }

    fn from_outputs(outputs: &Value) -> Self {
        let decoded = decode(outputs);
        let malformed = Malformed::find(&decoded);
        let PlanOutputs { x_effect, x_sensitive, x_fingerprint, x_details } = decoded.valid;
        // The names in a malformed list must still be recorded, so that other commands hide them.
        let names = x_sensitive.or(decoded.malformed.x_sensitive).unwrap_or_default();
        Self {
            effect: match x_effect {
                Some(wire::Effect::KeepData | wire::Effect::CreatesMissing) => Updates::KeepData,
                Some(wire::Effect::MayDeleteData) => Updates::MayDeleteData,
                Some(wire::Effect::AsDescribed) | None => Updates::AsDescribed,
            },
            creates_missing: x_effect == Some(wire::Effect::CreatesMissing),
            fingerprint: x_fingerprint,
            sensitive: Sensitive { names, is_incomplete: malformed.sensitive },
            details: x_details.map_or_default(Details::from_wire),
            // This replays a past release, so it mustn't follow changes to the contract.
            has_strictly_valid_details: Details::deserialize(&outputs["x-details"]).is_ok(),
            malformed,
            warnings: decoded.warnings,
        }
    }
}

impl Malformed {
    fn find(Decoded { valid, malformed, .. }: &Decoded<PlanOutputs>) -> Self {
        let sensitive = malformed.x_sensitive.is_some();
        let Some(details) = &malformed.x_details else {
            return Self { sensitive, ..Self::default() };
        };

        let is_object = valid.x_details.is_some();
        Self {
            losses_or_missing: !is_object || details.losses.is_some() || details.missing.is_some(),
            forgotten: !is_object || details.forgotten.is_some(),
            sensitive,
        }
    }
}

/// Removes the lists of sensitive settings from a plan's descriptions, before people see them.
pub(crate) fn remove_sensitive_lists(outcome: &mut Outcome) {
    if let Some(text) = without_list(&outcome.description) {
        outcome.description = text;
    }
    for result in &mut outcome.results {
        let text = without_list(result.description.as_str());
        if let Some(description) = text.and_then(|text| Description::new(text).ok()) {
            result.description = description;
        }
    }
}

/// Removes the damage report from inspected settings, and returns it with any warnings.
pub(super) fn take_damage(settings: &mut Settings) -> (Option<String>, Vec<String>) {
    let extensions: Value = settings.remove_entry(DAMAGE).into_iter().collect();
    let Decoded { valid: InspectedSettings { x_damage }, warnings, .. } = decode(&extensions);
    (x_damage, warnings)
}

fn to_settings(object: &JsonObject) -> Option<Settings> {
    serde_json::from_str(object.as_json().as_raw()).ok()
}
