//! Helm charts, and the containers that they describe.

#![allow(clippy::unwrap_used, clippy::missing_panics_doc, reason = "test support fails the test")]

pub mod helm;
pub mod image;
