//! Keeps requests away from existing data. These files send nothing, and only answer questions:
//!
//! - `guard` decides whether a request may be sent. The replacements in `session` only help a
//!   request to pass.
//! - `fields` finds the values that name the resource which a request writes.
//! - `keys` has the values that tell the existing items apart, whatever their names are.
//! - `references` finds those that refer to other resources, and `referents` says whose these are.
//! - `path_keys` knows whether an operation takes the id or the name in its path.

pub(super) mod fields;
pub(super) mod guard;
pub(super) mod keys;
pub(super) mod path_keys;
pub(super) mod references;
pub(super) mod referents;
