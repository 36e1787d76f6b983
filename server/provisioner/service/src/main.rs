//! The reference provisioner: directories on this machine, databases on a PostgreSQL server, and
//! OpenTofu modules.
//!
//! Each type of resource implements a trait of the starter. `counterpart-provisioner serve` serves
//! them, and `counterpart-provisioner check URL` runs the conformance kit against any provisioner.

mod broken;
mod command;
mod directory;
mod file_errors;
mod postgres;
mod secrets;
mod tofu;

fn main() -> std::process::ExitCode {
    command::run()
}
