//! A provider for the machine itself: a stack is a process, a port and its data.
//!
//! It is small, but complete: read it when you write a provider of your own.
//!
//! | module | content |
//! |---|---|
//! | `local` | the description of the provider |
//! | `provider` | the operations of the contract |
//! | `settings`, `command` | the user's settings, and the command in them |
//! | `stack`, `changes` | the state of a stack, and its difference to the machine |
//! | `site` | the files of a running application |
//! | `start`, `process`, `health` | starts the application; finds and stops it; checks it |
//! | `backups`, `restore`, `data` | copies of the data |
//! | `logs`, `exec` | reads the application's log, and runs commands next to it |
//! | `phases` | runs the steps of a deployment |
//! | [`supervisor`], `group` | the process that runs the user's command, and ends all processes of it |
//! | [`application`] | the list of notes that runs without a command |

pub mod application;
mod backups;
mod changes;
mod command;
mod data;
mod exec;
mod group;
mod health;
mod local;
mod logs;
mod phases;
mod process;
mod provider;
mod restore;
mod settings;
mod site;
mod stack;
mod start;
pub mod supervisor;

pub use local::Local;
