//! Flags of the commands that work on a state which a team shares.

use std::time::Duration;

use crate::console::YesFlag;

/// The flag `--lock-timeout`, for a [`LockWait`](crate::journal::LockWait).
#[derive(Debug, Clone, Copy, Default, clap::Args)]
pub struct LockFlag {
    /// Wait this long if another process has locked the state, such as `90s` or `10m`
    #[arg(long, global = true, value_name = "DURATION", value_parser = parse_duration)]
    pub lock_timeout: Option<Duration>,
}

/// The flags with which an operator agrees to a [`Setback`](crate::journal::Setback).
#[derive(Debug, Clone, Copy, Default, clap::Args)]
pub struct ImportFlags {
    #[command(flatten)]
    pub yes: YesFlag,
    /// Allow the import to remove protection that's set in the current state
    #[arg(long)]
    pub end_protection: bool,
}

fn parse_duration(text: &str) -> Result<Duration, &'static str> {
    humantime::parse_duration(text)
        .map_err(|_| "expected a duration with a unit, such as `90s` or `10m`")
}
