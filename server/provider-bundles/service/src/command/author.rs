//! Who runs a command.

use counterpart_store::Actor;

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
    name.or_else(|| whoami::username().ok()).unwrap_or_else(|| "unknown".to_owned())
}

fn machine() -> String {
    whoami::hostname().unwrap_or_else(|_| "unknown".to_owned())
}

fn variable(name: &str) -> Option<String> {
    std::env::var(name).ok().filter(|value| !value.is_empty())
}
