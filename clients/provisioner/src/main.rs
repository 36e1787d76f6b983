//! The program `counterpart-control`.

mod command;
mod text;

use std::process::ExitCode;

fn main() -> ExitCode {
    counterpart_clients::console::exit_code(command::run())
}
