//! The command `counterpart-hub`.

use std::process::ExitCode;

fn main() -> ExitCode {
    counterpart_hub::command::run()
}
