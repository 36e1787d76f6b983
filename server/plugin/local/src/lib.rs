//! A provider for the machine itself: a stack is a process, a port and a database file.
//!
//! It is small, but complete: read it when you write a provider of your own.
//!
//! | module | content |
//! |---|---|
//! | `local` | the description of the provider |
//! | `provider` | the operations of the contract |
//! | `stack` | the settings and the state of a stack |
//! | `site` | the files of a running application |
//! | `process` | starts, finds and stops the application |
//! | `backups` | copies of the database |
//! | `logs`, `exec` | reads the application's log, and runs commands next to it |
//! | [`application`] | the web application, which knows nothing about providers |

#![expect(clippy::result_large_err, reason = "handlers return the errors of the contract")]

pub mod application;
mod backups;
mod exec;
mod local;
mod logs;
mod process;
mod provider;
mod site;
mod stack;

pub use local::Local;
