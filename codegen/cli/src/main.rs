//! The command `counterpart` generates a Rust server and a typed client from an OpenAPI document or
//! protos, and types from Kubernetes CustomResourceDefinitions.
//!
//! ```console
//! $ counterpart init openapi.yaml
//! ```
//!
//! This adds the crate `api` to your cargo project, or creates a whole service in a folder without
//! one. The crate has a trait to implement for the server, a client with a method for each
//! operation, and an error enum for each operation with exactly the errors that the document
//! describes. Run `counterpart generate` after a change of the document; code that no longer fits
//! does not compile.
//!
//! `counterpart help` lists the other commands: `check` reports problems of a document, `diff`
//! reports whom the changes between two versions break, `publish` freezes a version, `mock` serves
//! a document without any code, `conform` compares a running server with it, `coverage` lists the
//! errors that no test provokes, and `explain` describes a diagnostic.
//! Build scripts use the crate `counterpart-build` instead.

// Replaces `eprint!` and `eprintln!` in all modules below, to keep tokens out of messages.
#[macro_use]
mod stderr;

mod annotation;
mod arguments;
mod changes;
mod check;
mod command_line;
mod conform;
mod coverage;
mod diagnostics;
mod diff;
mod exit_status;
mod explain;
mod flag_values;
mod generate;
mod handlers;
mod init;
mod installation;
#[cfg(test)]
mod manual;
mod mock;
mod new;
mod notes;
mod pages;
mod private_files;
mod project;
mod publish;
mod remote;
mod report;
mod repository;
mod service;
mod shell;
mod source;
mod suggested_overlay;
mod target;
mod temporary;

use std::process::ExitCode;

use clap::{CommandFactory, Parser};

use command_line::{Arguments, Command};
use exit_status::ExitStatus;

/// With the allocator of glibc, a quarter of the time of generating is spent in it.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Exit code for wrong usage, and for files that cannot be read or written.
const USAGE: u8 = 2;

/// Enough for the deepest contract that the limits allow. Windows' main thread only has 1 MiB.
const STACK_SIZE: usize = 8 << 20;

fn main() -> ExitCode {
    let thread = std::thread::Builder::new().name("main".to_owned()).stack_size(STACK_SIZE);
    match thread.spawn(run) {
        Ok(thread) => thread.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)),
        // Under a limit on threads, most contracts still fit on the main stack.
        Err(_) => run(),
    }
}

fn run() -> ExitCode {
    let arguments = match Arguments::try_parse() {
        Ok(arguments) => arguments,
        // The error can quote a runtime's URL, so clap mustn't print it.
        Err(error) if error.use_stderr() => {
            eprint!("{}", error.render().ansi());
            return USAGE.into();
        }
        Err(help) => help.exit(),
    };
    arguments.color.apply();
    let result = match &arguments.command {
        Command::Init(init) => init::run(init),
        Command::New(new) => new::run(new),
        Command::Generate(generate) => generate::run(generate),
        Command::Check(check) => check::run(check),
        Command::Publish(publish) => publish::run(publish),
        Command::Diff(diff) => diff::run(diff),
        Command::Mock(mock) => mock::run(mock),
        Command::Conform(conform) => conform::run(conform),
        Command::Coverage(coverage) => coverage::run(coverage),
        Command::Explain { code } => explain::run(code.as_deref()),
        Command::Completions { shell } => {
            clap_complete::generate(
                *shell,
                &mut Arguments::command(),
                "counterpart",
                &mut std::io::stdout(),
            );
            Ok(ExitStatus::Success)
        }
    };
    match result {
        Ok(ExitStatus::Success) => ExitCode::SUCCESS,
        Ok(ExitStatus::Failure) => ExitCode::FAILURE,
        Err(message) => {
            eprintln!("error: {message}");
            USAGE.into()
        }
    }
}
