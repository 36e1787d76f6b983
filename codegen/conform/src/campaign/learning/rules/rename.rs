//! Decides whether a request moved one of the run's resources to a new address.

#[derive(Debug, PartialEq)]
pub(crate) enum Rename {
    /// The run owns the new address instead of the old one.
    Moved,
    /// Like `Moved`, provided that reading the old address now returns an error status.
    MovedIfOldIsGone,
    /// The run owns both addresses. The new one ends with a made-up string, so it's safe to delete,
    /// and so are the run's resources that now have that string in their paths.
    PossiblyMoved,
    /// Nothing changes, because the new address may belong to another resource.
    MayBeAnother,
}

/// Evidence about a new address suggested by the response to a `PUT` or `PATCH`.
#[derive(Debug, Default)]
pub(crate) struct ReturnedName {
    /// The address is known to hold existing data.
    pub(crate) is_existing: bool,
    /// The response has the same `id` as the run's resource.
    pub(crate) has_same_id: bool,
    /// The name appeared in the document or in an earlier response.
    pub(crate) is_borrowed: bool,
    /// The name is a serial number that the request didn't send as a name or an ID.
    pub(crate) is_unsent_number: bool,
    /// The path parameter takes names rather than IDs.
    pub(crate) path_takes_names: bool,
    /// The run made the name up, and no counter could have produced it.
    pub(crate) is_made_up: bool,
}

/// Evidence about an unknown or `Gone` address that ends with a name from the request.
#[derive(Debug, Default)]
pub(crate) struct SentName {
    /// The status of a `GET` for the address, if one was sent and answered.
    pub(crate) status: Option<u16>,
    /// That response has a different `id` from the run's resource.
    pub(crate) has_other_id: bool,
    /// The name is unique, and was sent in a field such as `newName`.
    pub(crate) is_unique_new_name: bool,
}

pub(crate) fn to_returned_name(name: &ReturnedName) -> Rename {
    if name.is_existing {
        return Rename::MayBeAnother;
    }
    // A borrowed name may be an existing resource's, and a stray number may be a revision's. Only
    // an unchanged `id` shows that the response is still about the run's resource.
    if (name.is_borrowed || name.is_unsent_number) && !name.has_same_id {
        return Rename::MayBeAnother;
    }
    if name.path_takes_names {
        return Rename::Moved;
    }
    // Servers rarely change an ID, so a different one only counts if the run made it up.
    if name.is_made_up { Rename::PossiblyMoved } else { Rename::MayBeAnother }
}

pub(crate) fn to_sent_name(name: &SentName) -> Rename {
    match name.status {
        Some(200..300) if !name.has_other_id => Rename::MovedIfOldIsGone,
        // There's no way to check, so cleanup tries both addresses.
        None if name.is_unique_new_name => Rename::PossiblyMoved,
        _ => Rename::MayBeAnother,
    }
}

#[cfg(test)]
mod tests {
    use super::{Rename::*, *};

    #[test]
    fn returned_name() {
        table! { to_returned_name, ReturnedName:
            { path_takes_names: true, is_existing: true, has_same_id: true } => MayBeAnother,
            { path_takes_names: true, is_borrowed: true } => MayBeAnother,
            { path_takes_names: true, is_unsent_number: true } => MayBeAnother,
            { path_takes_names: true, is_borrowed: true, has_same_id: true } => Moved,
            { path_takes_names: true } => Moved,
            { is_made_up: true } => PossiblyMoved,
            { has_same_id: true } => MayBeAnother,
        }
    }

    #[test]
    fn sent_name() {
        table! { to_sent_name, SentName:
            { status: Some(200) } => MovedIfOldIsGone,
            { status: Some(200), has_other_id: true } => MayBeAnother,
            { status: Some(404), is_unique_new_name: true } => MayBeAnother,
            { is_unique_new_name: true } => PossiblyMoved,
            {} => MayBeAnother,
        }
    }
}
