//! The rules of the provisioner API, which hold for every implementation of `Resource`.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod changes;
mod inspections;
mod operations;
mod own_texts;
mod support;
