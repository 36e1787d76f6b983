//! Runs `counterpart-control` and `counterpart-provisioner` in tests.
//!
//! A [`World`] is a folder with the files of an operator, in which both programs run. A [`Relay`]
//! between them records what the provisioner is sent.

#![allow(clippy::panic, clippy::missing_panics_doc, reason = "a test that cannot go on fails")]

mod programs;
mod relay;
mod report;
mod world;

pub use programs::{control, provisioner};
pub use relay::Relay;
pub use report::Report;
pub use world::{Provisioner, World};
