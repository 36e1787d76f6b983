//! Who runs a command.

use counterpart_store::Actor;
use std::process::Command;

#[derive(Debug, clap::Args)]
pub(super) struct AuthorFlag {
    /// Name to record in the audit log [default: user@machine]
    #[arg(long, env = "COUNTERPART_AUTHOR", value_name = "NAME")]
    author: Option<String>,
}

impl AuthorFlag {
    pub(super) fn into_actor(self, operation: &'static str) -> Actor {
        let name = self.author.filter(|name| !name.trim().is_empty());
        let name = name.unwrap_or_else(|| format!("{}@{}", user(), machine()));
        Actor { subject: format!("operator:{name}"), operation }
    }
}

/// With `sudo`, `USER` is the account of the service, not that of the person. Containers often lack
/// all variables.
fn user() -> String {
    let name = ["SUDO_USER", "USER", "LOGNAME"].into_iter().find_map(variable);
    name.or_else(account).unwrap_or_else(|| "unknown".to_owned())
}

fn account() -> Option<String> {
    let output = Command::new("id").arg("-un").output().ok()?;
    Some(String::from_utf8_lossy(&output.stdout).trim().to_owned()).filter(|name| !name.is_empty())
}

fn machine() -> String {
    let name =
        std::fs::read_to_string("/proc/sys/kernel/hostname").ok().or_else(|| variable("HOSTNAME"));
    name.as_deref().unwrap_or("unknown").trim().to_owned()
}

fn variable(name: &str) -> Option<String> {
    std::env::var(name).ok().filter(|value| !value.is_empty())
}
