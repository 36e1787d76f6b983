//! A provider that runs a command, or a small web application, on the machine itself.

use std::process::ExitCode;

use counterpart_plugin_local::{Local, application, supervisor};
use counterpart_plugin_sdk::{Services, serve};

fn main() -> ExitCode {
    let mut arguments = std::env::args_os().skip(1);
    match (arguments.next(), arguments.next()) {
        // The provider starts the application as a process of its own, from the same program.
        (Some(command), Some(folder)) if command == application::COMMAND => {
            application::run(folder.into())
        }
        (Some(command), Some(folder)) if command == supervisor::COMMAND => {
            supervisor::run(folder.into())
        }
        _ => serve(Services::from(Local::new()).with_deploy(Local::new())),
    }
}
