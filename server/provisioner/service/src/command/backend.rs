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
    /// PostgreSQL server for resources of the type `managed-resource/postgres`, such as
    /// `postgres://admin:password@db.example.com`. The user must be allowed to create databases and
    /// roles
    ///
    /// Without a database in the URL, the provisioner connects to `postgres`.
    #[arg(long, env = "COUNTERPART_POSTGRES_URL", hide_env_values = true, value_name = "URL")]
    postgres: Option<String>,
    /// Folder for generated passwords and keys, one file for each; created if it is missing
    ///
    /// If the file of an existing database or directory is missing, as with a wrong `--secrets`,
    /// its state is unknown and `apply` fails.
    ///
    /// In a file, a byte order mark and line ends at the end are ignored. A file that is empty, has
    /// several lines or is not UTF-8 is refused.
    #[arg(
        long,
        env = "COUNTERPART_SECRETS",
        hide_env_values = true,
        value_name = "FOLDER",
        default_value = "secrets"
    )]
    secrets: PathBuf,
    /// Address at which you serve that folder, such as `https://vault.example.com/provisioner`.
    /// Required for `--postgres` and `--module`; without it, directories have no keys
    #[arg(long, env = "COUNTERPART_SECRETS_URL", hide_env_values = true, value_name = "URL")]
    secrets_url: Option<String>,
    /// Do not log in as the roles of the databases, for a server that only admits the administrator
    /// from this machine. A changed password is then not noticed
    ///
    /// Without it, if PostgreSQL refuses the login for another reason than the password, such as
    /// too many connections, the state of the resource is unknown. With `--skip-login-check`,
    /// neither passwords nor tables are checked.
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
