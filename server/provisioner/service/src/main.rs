//! The reference provisioner: directories on this machine, and databases on a PostgreSQL server.
//!
//! Each type of resource is an implementation of the starter's trait `Resource`. `counterpart-provisioner serve` serves
//! them, and `counterpart-provisioner check URL` runs the conformance kit against any provisioner.

mod broken;
mod command;
mod directory;
mod postgres;
mod secrets;

fn main() -> std::process::ExitCode {
    command::run()
}
