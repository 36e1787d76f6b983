//! Write a provider once, and run it under every host of the provider contract, whether the host is
//! written in Rust or Go.
//!
//! A provider is a program that implements [`Provider`]: it plans, changes and operates stacks of
//! one cloud. A host starts it as a process of its own and calls it over gRPC, with the protocol of
//! HashiCorp's [go-plugin]. [`serve`] does all of that:
//!
//! ```no_run
//! use std::process::ExitCode;
//!
//! use counterpart_plugin_sdk::{Provider, serve};
//!
//! /// `main` of a plugin returns the result of this function.
//! fn run(provider: impl Provider) -> ExitCode {
//!     serve(provider)
//! }
//! ```
//!
//! `counterpart new my-cloud --template plugin` creates such a program with its tests.
//!
//! # What providers need
//!
//! | type | purpose |
//! |---|---|
//! | [`Profile`] | describes the provider to its hosts, makes plans, and checks them when they come back |
//! | [`State`] | the state of a stack, which the host stores, with migrations from older formats |
//! | [`checkpoint()`] | stores the state in the middle of a change, so that a failure does not lose it |
//! | [`Secret`] | a text that is removed from the log and from errors, wherever it appears |
//! | [`settings`] | reads the provider's block of the user's configuration |
//! | [`event`] | reports the steps of an operation |
//! | [`preview`] | names vanished resources, and binds a saved plan to further inputs |
//! | [`extensions`] | tells what a host asks for beyond the contract |
//! | [`output`] | builds the outputs of a stack |
//! | `exec` | connects a local process to the `exec` operation, with the feature of that name |
//! | [`deploy`] | runs the phases of a deployment, if the provider has any |
//!
//! The modules [`types`], [`operations`], [`problem`] and [`events`] are generated from the
//! contract.
//!
//! # Rules for handlers
//!
//! - Events are sent one at a time: `send` waits while the host is slow. A log of any length needs
//!   no more memory.
//! - When the host cancels a call or ends, [`Call::cancelled`] completes. `counterpart-plugins`
//!   waits until the handler has cleaned up. Under a host that does not wait, the handler is
//!   aborted after ten seconds, or 1.5 seconds after the host has asked the plugin to stop.
//! - Write to the log with the macros of `tracing`. Levels below `INFO` need `RUST_LOG`. Do not
//!   print to standard output.
//! - Received messages have at most [`MAX_MESSAGE_SIZE`] bytes.
//!
//! After Ctrl-C, SIGTERM, SIGHUP or the time limit of the operation, the call is cancelled, and
//! `counterpart-plugins` waits until the handler returns. For `logs` and `exec` it waits at most 10
//! seconds, and after the time limit of a call that changes nothing at most 15. After Ctrl-C during
//! that wait, or if the host is killed, the provider gets SIGTERM, after which the SDK gives
//! handlers 1.5 seconds. SIGKILL follows after 5 seconds.
//!
//! The signals go to the provider's process group, and so does SIGTERM when the provider has ended.
//! Start a process in another group if it has to outlive the provider.
//!
//! With `RUST_LOG` below `info`, the SDK sends only the entries of the crate that implements
//! `Provider`.
//!
//! [go-plugin]: https://github.com/hashicorp/go-plugin

#![warn(missing_docs)]

#[cfg(not(unix))]
compile_error!(
    "providers need Unix sockets and signals: the SDK does not support Windows, but you can use \
     it in WSL"
);

mod checkpoint;
mod connection;
pub mod deploy;
pub mod event;
#[cfg(feature = "exec")]
pub mod exec;
pub mod extensions;
mod listener;
mod log;
pub mod output;
pub mod preview;
mod profile;
mod secret;
mod serve;
mod services;
pub mod settings;
mod shutdown;
mod start_error;
mod state;
mod supervisor;
#[cfg(feature = "testing")]
pub mod testing;

pub use checkpoint::{Checkpoint, checkpoint};
pub use counterpart_grpc::{Call, CallError, Interrupted, MAX_MESSAGE_SIZE, Outcome, Receiver};
pub use counterpart_plugin_protocol::TEARDOWN_NEEDS_DESTROY;
pub use plugin::server::Provider;
pub use plugin::{events, method, operations, problem, types, version};
pub use profile::Profile;
pub use prost_types::Timestamp;
pub use secret::{Secret, redacted};
pub use serve::serve;
pub use services::Services;
pub use state::{Migration, State};
