//! Settings that a provisioner calls secrets, whatever the catalogue specifies.
//!
//! A successful plan lists them in the output `x-sensitive`. The contract allows no outputs in a
//! failed plan, so its description begins with them: `[x-sensitive: key, password] the reason`.
//!
//! That is an exception to the rule that programs do not parse descriptions, which a provisioner
//! makes only for `Prefer: x-effect`. A failed result has no other place for the list. A header
//! would have to be stored with each operation, and a proxy that drops it would expose the secrets.

use provisioner::types::{Description, WorkOutcome};
use serde_json::Value;

use crate::call::{Outcome, PlanFailure};
use crate::extension::STRINGS;
use crate::plan::{Difference, PlannedChange};
use crate::remote::{Provisioner, outputs_of, own_result};
use crate::secrets::{is_sealed, withhold};

/// The output that lists the sensitive settings.
pub(crate) const SENSITIVE: &str = "x-sensitive";

const LIST_START: &str = "[x-sensitive: ";
const LIST_END: &str = "] ";
/// The list of a provisioner that cannot tell which settings are sensitive.
const UNKNOWN: &str = "*";

impl Provisioner {
    /// Hides the values that this plan or an earlier one has called sensitive.
    pub(crate) fn hide_sensitive(
        &self,
        change: &mut PlannedChange,
        outcome: &Result<Outcome, PlanFailure>,
    ) {
        let names = match outcome {
            Ok(outcome) => sensitive_names(outcome, change),
            Err(PlanFailure::Refused(_)) => Some(Vec::new()),
            Err(PlanFailure::Other(_)) => None,
        };
        let is_unknown = names.is_none() || change.malformed.contains(SENSITIVE);
        change.sensitive.extend(names.into_iter().flatten());

        for Difference { setting, from, to, drifted_from } in &mut change.differences {
            let values = [from, to, drifted_from].into_iter().flatten();
            for value in values.filter(|value| !is_sealed(value)) {
                if change.sensitive.contains(setting) {
                    *value = self.secrets.seal_value(value);
                } else if is_unknown {
                    withhold(value);
                }
            }
        }
    }
}

/// The lists are not meant for people. The description of an outcome can quote that of a result.
pub(crate) fn remove_lists(outcome: &mut Outcome) {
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

/// `None` if any setting may be sensitive.
fn sensitive_names(outcome: &Outcome, change: &mut PlannedChange) -> Option<Vec<String>> {
    let own = own_result(outcome, change);
    let after_start = own
        .filter(|result| result.outcome == WorkOutcome::Failed)
        .and_then(|result| result.description.as_str().strip_prefix(LIST_START));
    if let Some(rest) = after_start {
        let (list, _) = rest.split_once(LIST_END)?;
        // A comma without a space may separate two names, or be part of one.
        let names = list.split(", ").chain(list.split(',').map(str::trim));
        return (list.trim() != UNKNOWN).then(|| names.map(str::to_owned).collect());
    }

    let outputs = outputs_of(own);
    let is_unreadable = outputs.is_null() && own.is_some_and(|result| result.outputs.is_some());
    if is_unreadable {
        return None;
    }

    change.malformed.decode(&outputs, SENSITIVE, STRINGS).or_else(|| {
        // The names in a malformed list must still be recorded, so that other commands hide them.
        let items = outputs[SENSITIVE].as_array().into_iter().flatten();
        Some(items.filter_map(Value::as_str).map(str::to_owned).collect())
    })
}

fn without_list(text: &str) -> Option<String> {
    let (before, rest) = text.split_once(LIST_START)?;
    let (_, after) = rest.split_once(LIST_END)?;
    Some(format!("{before}{after}"))
}
