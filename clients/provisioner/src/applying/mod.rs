//! Changes resources and their records: applies plans, adopts resources and rolls back the state.

pub(crate) mod adoption;
pub(crate) mod apply;
mod stale;
pub(crate) mod versions;
