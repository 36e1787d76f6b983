//! Tests of the program `counterpart-server`.

#![expect(clippy::unwrap_used, clippy::panic, reason = "a test fails by a panic")]

mod crash;
mod engines;
mod faults;
mod hostile;
mod operate;
mod secrets;
mod story;
