//! A provisioner for resources of the type `managed-resource/my-project`.

mod resource;

use std::process::ExitCode;

use counterpart_provisioner_starter::{Provisioner, run};
use resource::Files;

fn main() -> ExitCode {
    run(async |()| Ok(Provisioner::new().with(Files::open("data")?)))
}
