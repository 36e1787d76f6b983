//! Works out which changes are needed, what they risk, and what the operator must confirm.
//!
//! This layer works on decoded values, and never writes to the state.

mod consult;
mod details;
pub(crate) mod loss;
pub(crate) mod plan;
pub(crate) mod proposal;
pub(crate) mod safeguards;
pub(crate) mod saved_plan;
