//! `counterpart-plugins`: installs provider plugins, and manages stacks with them.

// The futures of calls are large, and each `async fn` that passes one on stores it twice.
// Unoptimised code would overflow the stack, so changes and their checks box them.
#![expect(clippy::large_futures, reason = "one command runs, and its future is boxed")]

mod arguments;
mod call_failure;
mod commands;
mod config;
mod event;
mod host;
mod installation;
mod interrupt;
mod planning;
mod renewal;
mod report;
mod reporter;
mod saved_plan;
mod secrets;
mod session;
mod stack;
mod state;
mod store;

use std::process::ExitCode;

use arguments::Arguments;

fn main() -> ExitCode {
    let arguments = Arguments::read();
    // The worker handles signals and drains the log of the provider while this thread waits for a
    // slow reader.
    let runtime =
        tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build();
    match runtime {
        Ok(runtime) => runtime.block_on(commands::run(arguments)),
        Err(error) => counterpart_clients::console::exit_code(Err(error.into())),
    }
}
