//! A provider that runs a Terraform module with OpenTofu.
//!
//! The host's state has everything about a stack: its settings, a snapshot of its module, and
//! OpenTofu's state. So any member of a team can change it. The folder on this machine matters only
//! after a kill; see [`stack`].

mod backups;
mod change;
mod ephemeral;
mod failure;
mod folder;
mod logs;
mod outputs;
mod planning;
mod previews;
mod protection;
mod provider;
mod recovery;
mod reports;
mod settings;
mod stack;
mod teardown;

use std::process::ExitCode;

fn main() -> ExitCode {
    counterpart_plugin_sdk::serve(provider::TofuProvider::default())
}
