//! Assigns the results of a provisioner to the changes that it was sent.

use std::collections::HashMap;

use counterpart_clients::console::printable;
use provisioner::types::{ResultSchema, WorkOutcome};

use super::call::Outcome;
use crate::files::ResourceType;
use crate::resource::{ResourceKey, Settings};

/// What became of the changes.
#[derive(Debug)]
pub(crate) struct Judgement {
    /// For each change its outputs, or the reason why it has failed.
    pub(crate) results: Vec<Result<Settings, String>>,
    /// Sentences about results that belong to no change.
    pub(crate) notes: Vec<String>,
}

/// Judges the response to changes of these resources. A call without a valid outcome fails all of
/// them.
pub(crate) fn judge(outcome: Result<Outcome, String>, keys: &[&ResourceKey]) -> Judgement {
    let outcome = match outcome {
        Ok(outcome) => outcome,
        Err(reason) => {
            return Judgement { results: vec![Err(reason); keys.len()], notes: Vec::new() };
        }
    };
    let mut found: HashMap<(&str, Option<&str>), Vec<&ResultSchema>> = HashMap::new();
    for result in &outcome.results {
        found.entry((result.id.as_str(), result.environment.as_deref())).or_default().push(result);
    }
    let mut results = Vec::new();
    for key in keys {
        let own = found.remove(&(key.id.as_str(), key.environment.as_deref())).unwrap_or_default();
        results.push(judge_change(&outcome, &own));
    }
    let strays = found.keys().map(|(id, environment)| {
        let place = environment.map_or_default(|environment| format!("{environment}/"));
        format!(
            "ignored a result for `{}`, which wasn't in the request",
            printable(&format!("{place}{id}"), 255)
        )
    });
    let mut notes: Vec<String> = strays.collect();
    notes.sort();
    Judgement { results, notes }
}

fn judge_change(outcome: &Outcome, results: &[&ResultSchema]) -> Result<Settings, String> {
    let overall = printable(&outcome.description, 500);
    match results {
        [] if outcome.overall == WorkOutcome::Failed && !overall.is_empty() => Err(overall),
        [] => Err("the provisioner returned no result for it".to_owned()),
        [result] if result.outcome == WorkOutcome::Failed => {
            let reason = printable(result.description.as_str(), 500);
            Err([reason, overall].into_iter().find(|text| !text.is_empty()).unwrap_or_default())
        }
        // A failure of other changes does not concern this one, but a failure without a culprit
        // concerns all.
        [_] if outcome.overall == WorkOutcome::Failed
            && outcome.results.iter().all(|result| result.outcome == WorkOutcome::Succeeded) =>
        {
            Err(format!("the provisioner reported a failure: {overall}"))
        }
        [result] => result.outputs.as_ref().map_or_else(
            || Ok(Settings::new()),
            |outputs| {
                serde_json::from_str(outputs.as_json().as_raw())
                    .map_err(|_| "failed to parse its outputs".to_owned())
            },
        ),
        _ => Err("the provisioner returned several results for it".to_owned()),
    }
}

/// Checks the outputs of a successful change against the catalogue.
pub(crate) fn check_outputs(result: &mut Result<Settings, String>, known: &ResourceType) {
    if let Err(reason) = result.as_ref().map_or(Ok(()), |outputs| known.check_outputs(outputs)) {
        *result = Err(reason);
    }
}
