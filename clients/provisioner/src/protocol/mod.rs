//! Calls provisioners and decodes their responses.
//!
//! Only this layer can see raw results, and it knows nothing about planned changes.

pub(crate) mod call;
pub(crate) mod extension;
pub(crate) mod inspect;
pub(crate) mod judge;
pub(crate) mod remote;
