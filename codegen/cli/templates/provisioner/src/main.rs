//! A provisioner for `managed-resource/my-project` resources.

mod resource;

use std::process::ExitCode;

use counterpart_provisioner_starter::{Provisioner, run};
use resource::Files;

fn main() -> ExitCode {
    run(async |()| Ok(Provisioner::new().with(Files::open("data")?)))
}
