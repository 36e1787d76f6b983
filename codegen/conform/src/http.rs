//! Sends requests to a server, and compares its responses with the contract.

pub use crate::campaign::{Calls, Options, Plan, Topic, Treatment};
pub use crate::client::{Client, Request, Response, SendError};
pub use crate::document::Document;
pub use crate::hints::Hints;
pub use crate::overlay::{MovedOperation, Overlay, RepairSummary, WrittenOverlay};
pub use crate::pages::PageCheck;
pub use crate::report::{Check, Format, Level, Outcome, Report};
pub use crate::response::{Mismatch, check_response};
pub use crate::results::Difference;
pub use crate::selection::Selection;
pub use counterpart_build::DocumentInput;
