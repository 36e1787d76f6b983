//! Generated code, and the means to test it against other implementations.
//!
//! Each test program has its documents and scripts in a folder of `tests/toolkit`, such as
//! `spector`.

// Generated code has no unit tests, and would take long to compile a second time for those of the
// other modules.
#[cfg(not(test))]
pub mod accounts;
#[cfg(not(test))]
pub mod archive;
pub mod billing;
#[cfg(not(test))]
pub mod chat;
#[cfg(not(test))]
pub mod fastapi;
#[cfg(not(test))]
pub mod library;
#[cfg(not(test))]
pub mod library_client;
#[cfg(not(test))]
pub mod progenitor;
pub mod spector;
pub mod stripe;
#[cfg(not(test))]
pub mod validation;
