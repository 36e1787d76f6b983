//! What a successful request shows: whether it has created a resource, at which path that is, and
//! by which fields the server selects one. `pathless` counts what cannot be removed.

pub(super) mod addressing;
pub(super) mod distant;
pub(super) mod ownership;
pub(super) mod pathless;
pub(super) mod renaming;
pub(super) mod roles;
