//! Shared by the generated relays of all documents.

mod hand_on;
mod layout;
mod serve;

pub use hand_on::{accept, caller, credential, hand_on, transport};
pub use serve::{Mounted, run};
