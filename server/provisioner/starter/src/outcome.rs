//! Results of changes, and the outcome of a change set.

use counterpart_process::Failure;
use provisioner::types::{
    Change, Description, InspectResource, InspectResult, OperationOutcome, OperationState, Outcome,
    ResourceState, ResultSchema, Results, WorkOutcome,
};

use crate::resource_type::{Step, Success};
use crate::text::{self, explain, shorten_name};

pub(crate) fn describe(text: &str) -> Description {
    Description::new(explain(text, text::DESCRIPTION))
        .expect("the text was shortened to the limit of the contract")
}

/// The result of a change. The contract requires that id and environment are returned unchanged.
pub(crate) fn change_result(change: &Change, done: Result<Success, Failure>) -> ResultSchema {
    let (outcome, description, outputs) = match done {
        Ok(Success { description, outputs, .. }) => (WorkOutcome::Succeeded, description, outputs),
        Err(failure) => (WorkOutcome::Failed, failure.to_string(), None),
    };
    ResultSchema {
        id: change.id.clone(),
        environment: change.environment.clone(),
        outcome,
        description: describe(&description),
        outputs,
    }
}

/// The outcome of a change set. It has failed if one of its changes has.
pub(crate) fn summarize(step: Step, results: Vec<ResultSchema>) -> Outcome {
    let (success, failure) = match step {
        Step::Plan => ("were planned", "cannot be made"),
        Step::Apply => ("succeeded", "failed"),
    };
    let count = results.len();
    let mut failed = results.iter().filter(|result| result.outcome == WorkOutcome::Failed);
    let (outcome, description) = match (failed.next(), results.as_slice()) {
        (failed, [only]) => (
            failed.map_or(WorkOutcome::Succeeded, |_| WorkOutcome::Failed),
            only.description.clone(),
        ),
        (None, _) => (WorkOutcome::Succeeded, describe(&format!("all {count} changes {success}"))),
        (Some(first), _) => {
            let id = shorten_name(first.id.as_str());
            let reason = &first.description;
            let failed = failed.count() + 1;
            let text =
                format!("{failed} of {count} changes {failure}; the first is {id}: {reason}");
            (WorkOutcome::Failed, describe(&text))
        }
    };
    let results =
        Results::new(results).expect("change sets and results have the same maximum length");
    Outcome { outcome, description, results }
}

pub(crate) fn operation_outcome(
    Outcome { outcome, description, results }: Outcome,
) -> OperationOutcome {
    let outcome = match outcome {
        WorkOutcome::Succeeded => OperationState::Succeeded,
        WorkOutcome::Failed => OperationState::Failed,
    };
    OperationOutcome { outcome, description, results }
}

pub(crate) fn without_results(outcome: OperationState, description: &str) -> OperationOutcome {
    let results = Results::new(Vec::new()).expect("results may be empty");
    OperationOutcome { outcome, description: describe(description), results }
}

/// The result of an inspection. An error means that the state is unknown.
pub(crate) fn inspect_result(
    resource: &InspectResource,
    found: Result<Option<counterpart::JsonObject>, Failure>,
) -> InspectResult {
    let (state, spec, reason) = match found {
        Ok(Some(settings)) => (ResourceState::Present, Some(settings), None),
        Ok(None) => (ResourceState::Absent, None, None),
        Err(failure) => {
            (ResourceState::Unknown, None, Some(explain(&failure.to_string(), text::REASON)))
        }
    };
    InspectResult { id: resource.id.clone(), state, spec, reason }
}
