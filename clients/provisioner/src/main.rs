//! The program `counterpart-control`.

mod command;
mod text;

use std::process::ExitCode;

fn main() -> ExitCode {
    command::run().unwrap_or_else(|failure| counterpart_clients::console::exit_code(Err(failure)))
}
