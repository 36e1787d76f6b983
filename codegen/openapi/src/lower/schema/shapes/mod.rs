//! Creates the type for the facts of a schema.
//!
//! [`shape`] chooses among the files for each JSON type. [`define`] and [`share`] give a type its
//! definition.

pub(super) mod array;
pub(super) mod cycles;
pub(super) mod define;
pub(super) mod enumeration;
pub(super) mod format;
pub(super) mod limits;
pub(super) mod members;
pub(super) mod object;
pub(super) mod scalar;
pub(super) mod shape;
pub(super) mod share;
