//! Sends requests to a server, and compares its responses with the contract.

mod campaign;
mod client;
mod document;
mod draft;
mod operation_check;
mod report;
mod response;

pub use campaign::{Calls, Options, check_server};
pub use client::{Client, Request, Response, SendError};
pub use document::Document;
pub use report::{Check, Format, Level, Outcome, Report};
pub use response::{Mismatch, check_response};
