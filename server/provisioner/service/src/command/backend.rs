//! The flags that `serve` shares with the commands for operators.

use std::path::PathBuf;

use counterpart_database::postgres::Address;
use counterpart_process::command::CommandError;
use counterpart_process::settings::SettingsCheck;
use counterpart_provisioner_starter::SecretUrl;

use crate::postgres::{LoginCheck, Postgres};
use crate::secrets::Secrets;

#[derive(Debug, clap::Args)]
pub(super) struct BackendFlags {
    /// PostgreSQL server for `managed-resource/postgres` resources, such as
    /// `postgres://admin:password@db.example.com`. The user must be allowed to create databases and
    /// roles
    ///
    /// If the URL doesn't specify a database, the provisioner connects to `postgres`.
    #[arg(long, env = "COUNTERPART_POSTGRES_URL", hide_env_values = true, value_name = "URL")]
    postgres: Option<String>,
    /// Directory for generated passwords and keys, one per file. Created if missing
    ///
    /// If the secret file for an existing database or directory is missing, for example because
    /// `--secrets` is wrong, the resource's state is unknown and `apply` fails.
    ///
    /// A byte order mark and trailing newlines are ignored. Files that are empty, have several
    /// lines or aren't UTF-8 are rejected.
    #[arg(
        long,
        env = "COUNTERPART_SECRETS",
        hide_env_values = true,
        value_name = "FOLDER",
        default_value = Secrets::DEFAULT_DIRECTORY
    )]
    secrets: PathBuf,
    /// URL where you serve the secrets directory, such as `https://vault.example.com/provisioner`.
    /// Required for `--postgres` and `--module`. Without it, directory resources don't get keys
    #[arg(long, env = "COUNTERPART_SECRETS_URL", hide_env_values = true, value_name = "URL")]
    secrets_url: Option<String>,
    /// Don't try logging in as each database's role. Use this if the server only accepts admin
    /// logins from this machine. Changed passwords then go undetected
    ///
    /// Without this flag, a resource's state is unknown if the login fails for any reason other
    /// than the password, such as too many connections. With `--skip-login-check`, neither
    /// passwords nor tables are checked.
    #[arg(long, env = "COUNTERPART_SKIP_LOGIN_CHECK", hide_env_values = true)]
    skip_login_check: bool,
}

pub(super) struct Backend {
    pub(super) secrets: Option<Secrets>,
    pub(super) postgres: Option<Postgres>,
}

impl BackendFlags {
    pub(super) fn open(&self) -> Result<Backend, CommandError> {
        let mut check = SettingsCheck::default();
        let url = check.take(self.secrets_url.as_deref().map(parse_secrets_url).transpose());
        let address = check.take(self.postgres.as_deref().map(parse_postgres_url).transpose());
        if self.postgres.is_some() && self.secrets_url.is_none() {
            check.take::<()>(Err(
                "--postgres needs COUNTERPART_SECRETS_URL (--secrets-url)".to_owned()
            ));
        }
        let (url, address) = check.finish(url.zip(address))?;
        for warning in address.iter().flat_map(Address::warnings) {
            eprintln!("warning: {warning}");
        }
        let secrets = url.map(|url| Secrets::open(self.secrets.clone(), url)).transpose()?;
        let login_check =
            if self.skip_login_check { LoginCheck::Skipped } else { LoginCheck::Made };
        let postgres = address
            .zip(secrets.clone())
            .map(|(address, secrets)| Postgres::new(address, secrets, login_check));
        Ok(Backend { secrets, postgres })
    }
}

fn parse_postgres_url(url: &str) -> Result<Address, String> {
    url.parse().map_err(|error| format!("COUNTERPART_POSTGRES_URL (--postgres): {error}"))
}

fn parse_secrets_url(url: &str) -> Result<SecretUrl, String> {
    SecretUrl::new(url).map_err(|error| format!("COUNTERPART_SECRETS_URL (--secrets-url): {error}"))
}
