//! Which resources a write can affect.

pub(crate) struct Evidence {
    pub(crate) action: Action,
    pub(crate) ids: Ids,
    pub(crate) has_path_parameter: bool,
}

/// What an operation does, judging by its method, path and responses.
#[derive(PartialEq)]
pub(crate) enum Action {
    /// A `POST` that adds to a collection or declares status 201.
    Create,
    /// Any other `POST` whose name suggests no change, such as `/search`.
    PlainPost,
    Put,
    /// Everything else: `DELETE`, `PATCH`, `POST /reset`, `POST /settings` or `GET /logout`.
    Change,
}

/// The IDs in the query and body that could select the resources to change.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Ids {
    /// At least one may belong to an existing resource. This overrides the other variants.
    MayExist,
    /// At least one is own or named, and the server is expected to select by it.
    Selecting,
    /// At least one is own or named, but the server may ignore it or fail to read it.
    Ignorable,
    /// There are none, or only random ones.
    Unused,
}

#[derive(Debug, PartialEq)]
pub(crate) enum Scope {
    /// Safe if its parent and its ID are.
    NewResource,
    /// Safe if [`item::judge`](super::item::judge) says so.
    ItemInPath,
    /// Safe if it doesn't exist yet.
    Singleton,
    /// Safe.
    NoResource,
    /// Safe.
    OwnItems,
    /// Unsafe.
    ExistingItems,
    /// Unsafe.
    WholeCollection,
}

pub(crate) fn classify(write: &Evidence) -> Scope {
    // A creation's IDs are its key and its references, which have separate checks.
    if write.action == Action::Create {
        return Scope::NewResource;
    }
    // The server may prefer an ID in the query or body to the one in the path.
    if write.ids == Ids::MayExist {
        return Scope::ExistingItems;
    }
    if write.has_path_parameter {
        return Scope::ItemInPath;
    }
    if write.action == Action::PlainPost {
        return Scope::NoResource;
    }
    match write.ids {
        Ids::Selecting => Scope::OwnItems,
        Ids::Unused if write.action == Action::Put => Scope::Singleton,
        // Nothing is known to restrict the request.
        _ => Scope::WholeCollection,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_rule_that_applies_wins() {
        for (action, ids, has_path_parameter, expected) in [
            (Action::Create, Ids::MayExist, true, Scope::NewResource),
            (Action::PlainPost, Ids::MayExist, true, Scope::ExistingItems),
            (Action::PlainPost, Ids::Selecting, true, Scope::ItemInPath),
            (Action::PlainPost, Ids::Ignorable, false, Scope::NoResource),
            (Action::Change, Ids::Selecting, false, Scope::OwnItems),
            (Action::Put, Ids::Unused, false, Scope::Singleton),
            (Action::Put, Ids::Ignorable, false, Scope::WholeCollection),
            (Action::Change, Ids::Unused, false, Scope::WholeCollection),
        ] {
            assert_eq!(classify(&Evidence { action, ids, has_path_parameter }), expected);
        }
    }
}
