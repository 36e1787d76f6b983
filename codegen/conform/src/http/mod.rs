//! Sends requests to a server, and compares its responses with the contract.

mod campaign;
mod changes;
mod client;
mod content_coding;
mod coverage;
mod document;
mod draft;
mod envelope;
mod excerpt;
mod hints;
mod id;
mod leftovers;
mod legacy;
mod listing;
mod names;
mod operation_index;
mod overlay;
mod pages;
mod provenance;
mod report;
mod resources;
mod response;
mod results;
mod selection;
mod shell;
mod success;
mod symptom;
mod trial_count;
mod values;
mod variation;
mod wire;

pub use campaign::{Calls, Options, Plan, Topic, Treatment};
pub use client::{Client, Request, Response, SendError};
pub use counterpart_build::DocumentInput;
pub use document::Document;
pub use hints::Hints;
pub use overlay::{Overlay, WrittenOverlay};
pub use pages::PageCheck;
pub use report::{Check, Format, Level, Outcome, Report};
pub use response::{Mismatch, check_response};
pub use results::Difference;
pub use selection::Selection;

#[doc(hidden)]
pub use legacy::check_server;
