//! Decides from one request and its response whether the request created a resource.

use crate::resources::State;
use Verdict::{Leave, NeedsProof, Own, Report};

#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) enum Verdict {
    /// The run may change and delete the resource.
    Own(Reason),
    /// The request doesn't count as having created the resource.
    Leave(Reason),
    /// Like `Leave`, but the report lists the resource as a possible leftover.
    Report(Reason),
    /// Nothing suggests that the resource existed, so a [`proof`](super::proof) rule decides.
    NeedsProof(Intent),
}

/// The piece of evidence that settled a [`Verdict`].
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) enum Reason {
    InSurvey,
    AddressTaken,
    OwnAddress,
    Mentioned,
    MayHaveReplaced,
    Status201,
    Not201,
    MadeUpName,
    GuessableName,
    LocatedElsewhere,
    CheckedByGuard,
}

/// What a `POST` is for, going by the document.
#[derive(Debug, Clone, Copy, PartialEq)]
pub(crate) enum Intent {
    /// It's meant to create the resource, like `POST /jobs` or `POST /jobs/create`.
    Creation,
    /// It might just as well update an existing resource, like `POST /jobs/claim`.
    Action,
}

/// Evidence about the resource that a `POST` returned.
#[derive(Debug, Default)]
pub(crate) struct Returned {
    /// The state of its address before the request.
    pub(crate) state: Option<State>,
    /// The survey shows that it predates the operation. Never set if it's `Own` or `Gone`.
    pub(crate) is_in_survey: bool,
    /// The request refers to it, or an earlier response contained its ID.
    pub(crate) was_mentioned: bool,
    /// The request could have selected an existing resource, which `--overwrite` allowed.
    pub(crate) may_have_replaced: bool,
    pub(crate) is_201: bool,
    /// The operation declares 201, so any other status suggests an existing resource.
    pub(crate) declares_201: bool,
    /// Its path ends with a value that the request sent in a field other than an ID.
    pub(crate) has_sent_name: bool,
    /// Its path ends with a random string that the request sent.
    pub(crate) has_made_up_name: bool,
}

/// Evidence about the resource at the path of a `PUT` or `POST`.
#[derive(Debug, Default)]
pub(crate) struct Target {
    /// The address is already `Found` or `Own`.
    pub(crate) is_taken: bool,
    pub(crate) is_put: bool,
    pub(crate) is_201: bool,
    /// `--overwrite` or `--value` applies, so the guard may not have checked the address.
    pub(crate) may_have_replaced: bool,
    /// The path ends with a string too random to name an existing resource.
    pub(crate) has_unique_name: bool,
    /// The `Location` header points to a different resource.
    pub(crate) is_located_elsewhere: bool,
}

/// Decides whether `PUT /pets/rex` or `POST /pets/rex` created `/pets/rex`.
pub(crate) fn at_request_path(target: &Target) -> Verdict {
    if target.is_taken {
        return Leave(Reason::AddressTaken);
    }
    // For a `PUT`, 201 can only be about the request's own path.
    if target.is_put && target.is_201 {
        return Own(Reason::Status201);
    }
    if target.may_have_replaced {
        return Leave(Reason::MayHaveReplaced);
    }
    // The guard wouldn't have let the `PUT` through to an address that may hold existing data.
    if target.is_put {
        return Own(Reason::CheckedByGuard);
    }

    // A `POST` might have added something to an existing pet instead.
    if !target.is_201 {
        return Leave(Reason::Not201);
    }
    if target.is_located_elsewhere {
        return Leave(Reason::LocatedElsewhere);
    }
    if target.has_unique_name { Own(Reason::MadeUpName) } else { Leave(Reason::GuessableName) }
}

/// Decides whether `POST /pets` created the pet that its body, `Location` or link points to.
pub(crate) fn in_collection(resource: &Returned) -> Verdict {
    // Not even 201 outweighs having seen the resource before.
    if resource.is_in_survey {
        return Leave(Reason::InSurvey);
    }

    match resource.state {
        Some(State::Found) => Leave(Reason::AddressTaken),

        // The run owns the address or has emptied it, so no further proof is needed.
        Some(_) if resource.is_201 => Own(Reason::Status201),
        Some(_) if resource.may_have_replaced => Leave(Reason::MayHaveReplaced),
        Some(_) if resource.declares_201 => Leave(Reason::Not201),
        Some(_) => Own(Reason::OwnAddress),

        // The name may have been seen under another parent, in which case this resource is new.
        None if resource.was_mentioned && resource.has_sent_name => Report(Reason::Mentioned),
        None if resource.was_mentioned => Leave(Reason::Mentioned),
        None if resource.may_have_replaced => Report(Reason::MayHaveReplaced),
        // The guard made sure that no name or ID in the request selects an existing resource.
        None if resource.is_201 => Own(Reason::Status201),
        None if resource.declares_201 => Report(Reason::Not201),
        // `POST /carts` might return the caller's existing cart with a 200.
        None => NeedsProof(Intent::Creation),
    }
}

/// Decides whether `POST /repos/ann/notes/forks` created the repository that it returned, which
/// might also be the original. The address must be unknown or `Gone`.
pub(crate) fn by_schema(resource: &Returned) -> Verdict {
    if resource.may_have_replaced {
        return Report(Reason::MayHaveReplaced);
    }
    // No existing resource has a name that the run made up.
    if resource.has_made_up_name {
        return Own(Reason::MadeUpName);
    }
    if resource.is_in_survey {
        return Report(Reason::InSurvey);
    }
    if resource.was_mentioned {
        return Report(Reason::Mentioned);
    }
    NeedsProof(Intent::Action)
}

/// Decides whether `POST /submit` created the job whose `jobId` it returned. The status is ignored,
/// because a 201 might be about something other than the job.
pub(crate) fn by_id_property(resource: &Returned, intent: Intent) -> Verdict {
    if resource.is_in_survey {
        return Leave(Reason::InSurvey);
    }

    match resource.state {
        Some(State::Found) => Leave(Reason::AddressTaken),
        Some(State::Own) => Own(Reason::OwnAddress),
        _ if resource.may_have_replaced => Leave(Reason::MayHaveReplaced),
        // A database may reuse the number of a row that the run deleted.
        Some(State::Gone) => Own(Reason::OwnAddress),
        None if resource.was_mentioned => Leave(Reason::Mentioned),
        None => NeedsProof(intent),
    }
}

#[cfg(test)]
mod tests {
    use super::{Reason::*, *};
    use State::{Found, Gone};

    #[test]
    fn resource_at_the_request_path() {
        table! { at_request_path, Target:
            { is_taken: true, is_put: true, is_201: true } => Leave(AddressTaken),
            { is_put: true, is_201: true, may_have_replaced: true } => Own(Status201),
            { is_put: true, may_have_replaced: true } => Leave(MayHaveReplaced),
            { is_put: true } => Own(CheckedByGuard),
            { has_unique_name: true } => Leave(Not201),
            { is_201: true, is_located_elsewhere: true } => Leave(LocatedElsewhere),
            { is_201: true, has_unique_name: true } => Own(MadeUpName),
            { is_201: true } => Leave(GuessableName),
        }
    }

    #[test]
    fn resource_in_a_collection() {
        table! { in_collection, Returned:
            { is_in_survey: true, is_201: true } => Leave(InSurvey),
            { state: Some(Found), is_201: true } => Leave(AddressTaken),
            { state: Some(Gone), is_201: true, declares_201: true } => Own(Status201),
            { state: Some(Gone), may_have_replaced: true } => Leave(MayHaveReplaced),
            { state: Some(Gone), declares_201: true } => Leave(Not201),
            { state: Some(Gone), was_mentioned: true } => Own(OwnAddress),
            { was_mentioned: true, has_sent_name: true } => Report(Mentioned),
            { was_mentioned: true, is_201: true } => Leave(Mentioned),
            { may_have_replaced: true, is_201: true } => Report(MayHaveReplaced),
            { is_201: true, declares_201: true } => Own(Status201),
            { declares_201: true } => Report(Not201),
            {} => NeedsProof(Intent::Creation),
        }
    }

    #[test]
    fn resource_found_by_its_schema() {
        table! { by_schema, Returned:
            { may_have_replaced: true, has_made_up_name: true } => Report(MayHaveReplaced),
            { has_made_up_name: true, was_mentioned: true } => Own(MadeUpName),
            { is_in_survey: true } => Report(InSurvey),
            { was_mentioned: true } => Report(Mentioned),
            { is_201: true } => NeedsProof(Intent::Action),
        }
    }

    #[test]
    fn resource_found_by_an_id_property() {
        table! { |resource| by_id_property(resource, Intent::Action), Returned:
            { is_in_survey: true } => Leave(InSurvey),
            { state: Some(Found) } => Leave(AddressTaken),
            { state: Some(State::Own), may_have_replaced: true } => Own(OwnAddress),
            { state: Some(Gone), may_have_replaced: true } => Leave(MayHaveReplaced),
            { state: Some(Gone) } => Own(OwnAddress),
            { was_mentioned: true } => Leave(Mentioned),
            { is_201: true } => NeedsProof(Intent::Action),
        }
    }
}
