//! `counterpart-hub token`

use crate::settings::{RawSettings, TokenFlags};
use counterpart_identity::{Grant, PrincipalType, Secret, is_subject, mint};
use counterpart_process::Failure;
use counterpart_process::command::{CommandResult, print};
use counterpart_process::settings::ConfigFlag;
use std::time::{Duration, SystemTime};

#[derive(Debug, clap::Args)]
pub(super) struct GrantFlags {
    /// Name of the user, such as `alice`
    #[arg(long, value_name = "NAME", value_parser = parse_subject)]
    subject: String,
    /// Lifetime of the token, such as `1h` or `30m`
    #[arg(long, value_name = "DURATION", default_value = "1h", value_parser = humantime::parse_duration)]
    ttl: Duration,
}

fn parse_subject(text: &str) -> Result<String, String> {
    let allowed = "use 1 to 1024 characters of A-Z a-z 0-9 / _ | = + -";
    if is_subject(text) { Ok(text.to_owned()) } else { Err(allowed.to_owned()) }
}

pub(super) fn run(config: &ConfigFlag, flags: TokenFlags, GrantFlags { subject, ttl }: &GrantFlags) -> CommandResult {
    let (file, expected) = RawSettings::from(flags).or_file(config)?.into_token_settings()?;
    let bytes = std::fs::read(&file).map_err(|error| Failure::in_file(&file, &error))?;
    let secret = Secret::parse(&bytes).map_err(|error| Failure::in_file(&file, &error))?;
    let grant = Grant { subject, principal_type: PrincipalType::User, from: SystemTime::now(), ttl: *ttl };
    print(&format!("{}\n", mint(&secret, &expected, &grant)))
}
