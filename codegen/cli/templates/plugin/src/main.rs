//! The program that hosts start.

use std::process::ExitCode;

use my_project::Cloud;

fn main() -> ExitCode {
    counterpart_plugin_sdk::serve(Cloud::new("pages"))
}
