//! Measures a tolerant client and a server's large responses, for `contracts/catalog.yaml`.
//!
//! Both sides of each case use the system's allocator.

pub(crate) mod calls;
mod clients;
pub(crate) mod data;
pub(crate) mod responses;
mod script;

use counterpart_cost::Outcome;
use counterpart_cost::table::Selection;

pub(crate) fn compare(selection: &Selection) -> Outcome {
    calls::compare(selection)?;
    responses::compare(selection)
}
