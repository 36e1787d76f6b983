//! `cargo xtask up`: starts a system on this machine, with sample data, and prints commands to try.

mod hub;
mod plugin;
mod process;
mod provider_bundles;
mod provisioner;

use clap::Subcommand;

use crate::workspace::Outcome;

/// The arguments with which each command has cargo select its packages and targets.
pub(crate) const SELECTIONS: [&[&str]; 4] =
    [hub::SELECTION, plugin::SELECTION, provider_bundles::SELECTION, provisioner::SELECTION];

#[derive(Debug, clap::Args)]
pub(crate) struct Arguments {
    #[command(subcommand)]
    system: System,
}

#[derive(Debug, Subcommand)]
enum System {
    /// A hub with its portal: takes a provider from its Provider object to the first object of a
    /// tenant. Runs on the kcp program in `KCP_BIN`, or else on the embedded control plane.
    Hub(hub::Arguments),
    /// A provider plugin and its host: installs the provider, and takes a stack through its life.
    Plugin(plugin::Arguments),
    /// The provider-bundle service, with sample users and bundles.
    ProviderBundles(provider_bundles::Arguments),
    /// A control plane with a provisioner for directories: plans, applies, and finds drift.
    Provisioner(provisioner::Arguments),
}

/// `cargo xtask up`
pub(crate) fn run(arguments: &Arguments) -> Outcome {
    match &arguments.system {
        System::Hub(arguments) => hub::run_up(arguments),
        System::Plugin(arguments) => plugin::run_up(arguments),
        System::ProviderBundles(arguments) => provider_bundles::run_up(arguments),
        System::Provisioner(arguments) => provisioner::run_up(arguments),
    }
}
