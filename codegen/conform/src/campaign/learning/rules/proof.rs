//! Decides whether a resource is new when its response alone doesn't say.

/// Evidence about a resource returned by a [creation](super::claim::Intent::Creation).
#[derive(Debug, Default)]
pub(crate) struct Creation {
    /// The request chose its ID, which is neither from `--value` nor one of the run's earlier IDs.
    pub(crate) has_chosen_id: bool,
    /// The operation has already been shown to create resources.
    pub(crate) is_proven: bool,
    /// Both the request's path and the resource's own path are under one of the run's resources.
    /// The first isn't enough: `POST /tickets/7/agents` may return the existing `/agents/ann`.
    pub(crate) has_own_parent: bool,
    /// An earlier request that only differed in unique values returned a different resource.
    pub(crate) is_second: bool,
    /// Its number is below the survey's vacancy, or below an unconfirmed resource's number.
    pub(crate) has_low_number: bool,
}

/// Why a creation's resource is new. Except for `ChosenId`, the proof is void if the resource's
/// number is lower than the first one that the run created in the collection.
#[derive(Debug, PartialEq)]
pub(crate) enum CreationProof {
    ChosenId,
    ProvenOperation,
    OwnParent,
    SecondResource,
    /// It's only new if it can now be read at the number that the survey found vacant.
    CheckVacancy,
}

/// Evidence about a resource returned by an [action](super::claim::Intent::Action).
#[derive(Debug, Default)]
pub(crate) struct Action {
    /// The operation has filled a vacancy before, so it assigns numbers from a counter.
    pub(crate) has_counter: bool,
    /// Its number is lower than the first one that the run created in the collection.
    pub(crate) precedes_run: bool,
    /// It can be read at the number that the survey found vacant. `None` until checked.
    pub(crate) fills_vacancy: Option<bool>,
    /// It consists of the request's values, and the list has grown by it. `None` until checked.
    pub(crate) is_added_to_list: Option<bool>,
}

/// Whether an action's resource is new.
#[derive(Debug, PartialEq)]
pub(crate) enum ActionProof {
    NewByCounter,
    NewByVacancy,
    NewByList,
    Existing,
    /// The resource is left alone, and reported as a possible leftover.
    Unconfirmed,
    /// Fill in [`Action::fills_vacancy`] and decide again.
    CheckVacancy,
    /// Fill in [`Action::is_added_to_list`] and decide again.
    CheckList,
}

pub(crate) fn for_creation(resource: &Creation) -> CreationProof {
    // The guard checked that nothing had this ID.
    if resource.has_chosen_id {
        return CreationProof::ChosenId;
    }
    if resource.is_proven {
        return CreationProof::ProvenOperation;
    }
    // Nothing existed under a parent that the run created.
    if resource.has_own_parent {
        return CreationProof::OwnParent;
    }
    // A get-or-create operation would have returned the same resource twice. One that works through
    // existing resources wouldn't, but their numbers aren't above all the others.
    if resource.is_second && !resource.has_low_number {
        return CreationProof::SecondResource;
    }
    CreationProof::CheckVacancy
}

/// Stricter than [`for_creation`]: neither a second resource nor a growing list is enough.
/// `POST /jobs/claim` takes the next existing job each time and writes the worker's name into it,
/// and the job might only be listed from then on.
pub(crate) fn for_action(resource: &Action) -> ActionProof {
    match resource {
        // A counter only goes up.
        Action { precedes_run: true, has_counter: true, .. } => ActionProof::Existing,
        Action { precedes_run: true, .. } => ActionProof::Unconfirmed,
        Action { has_counter: true, .. } => ActionProof::NewByCounter,

        Action { fills_vacancy: None, .. } => ActionProof::CheckVacancy,
        Action { fills_vacancy: Some(true), .. } => ActionProof::NewByVacancy,

        // A random ID says nothing about a resource's age, so each one is checked.
        Action { is_added_to_list: None, .. } => ActionProof::CheckList,
        Action { is_added_to_list: Some(true), .. } => ActionProof::NewByList,
        _ => ActionProof::Unconfirmed,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn creation() {
        use CreationProof::*;
        table! { for_creation, Creation:
            { has_chosen_id: true, is_proven: true } => ChosenId,
            { is_proven: true, has_own_parent: true } => ProvenOperation,
            { has_own_parent: true } => OwnParent,
            { is_second: true } => SecondResource,
            { is_second: true, has_low_number: true } => CheckVacancy,
            {} => CheckVacancy,
        }
    }

    #[test]
    fn action() {
        use ActionProof::*;
        table! { for_action, Action:
            { precedes_run: true, has_counter: true } => Existing,
            { precedes_run: true } => Unconfirmed,
            { has_counter: true } => NewByCounter,
            {} => CheckVacancy,
            { fills_vacancy: Some(true) } => NewByVacancy,
            { fills_vacancy: Some(false) } => CheckList,
            { fills_vacancy: Some(false), is_added_to_list: Some(true) } => NewByList,
            { fills_vacancy: Some(false), is_added_to_list: Some(false) } => Unconfirmed,
        }
    }
}
