//! `counterpart-provisioner serve`

use std::path::PathBuf;
use std::time::Duration;

use counterpart_process::command::{CommandError, CommandResult};
use counterpart_process::settings::SettingsCheck;
use counterpart_provisioner_kit::Rule;
use counterpart_provisioner_starter::{Provisioner, SecretUrl, ServerFlags};
use sqlx::ConnectOptions;
use sqlx::postgres::PgConnectOptions;

use crate::broken;
use crate::directory::Directory;
use crate::postgres::Postgres;
use crate::secrets::Secrets;

#[derive(Debug, clap::Args)]
pub(super) struct Flags {
    #[command(flatten)]
    server: ServerFlags,
    /// Folder for resources of the type `managed-resource/directory`; created if it is missing
    #[arg(long, env = "COUNTERPART_DIRECTORIES", hide_env_values = true, value_name = "FOLDER")]
    #[arg(default_value = "directories")]
    directories: PathBuf,
    /// PostgreSQL server for resources of the type `managed-resource/postgres`, such as
    /// `postgres://admin:password@db.example.com`. The user must be allowed to create databases and roles
    #[arg(long, env = "COUNTERPART_POSTGRES_URL", hide_env_values = true, value_name = "URL")]
    postgres: Option<String>,
    /// Folder for generated passwords and keys, one file for each; created if it is missing
    #[arg(long, env = "COUNTERPART_SECRETS", hide_env_values = true, value_name = "FOLDER", default_value = "secrets")]
    secrets: PathBuf,
    /// Address at which you serve that folder, such as `https://vault.example.com/provisioner`. Required for `--postgres`;
    /// without it, directories have no keys
    #[arg(long, env = "COUNTERPART_SECRETS_URL", hide_env_values = true, value_name = "URL")]
    secrets_url: Option<String>,
    /// Makes every change set an operation, and each change of a directory take this long [default: 100ms]
    #[arg(long, value_name = "DURATION", num_args = 0..=1, require_equals = true, default_missing_value = "100ms")]
    slow: Option<humantime::Duration>,
    /// Plants the fault that a rule of the conformance kit is about, to test the kit. The rule decides whether
    /// change sets become operations
    #[arg(long, value_name = "RULE", value_parser = super::parse_rule)]
    broken: Option<&'static Rule>,
}

pub(super) fn run(flags: &Flags) -> CommandResult {
    let provisioner = flags.provisioner()?;
    flags.server.block_on(async |server| {
        let service = provisioner.into_service(server.operations().await?).await?;
        let service = match &flags.broken {
            Some(rule) => broken::plant(service, rule),
            None => service,
        };
        server.serve(service).await
    })
}

impl Flags {
    fn provisioner(&self) -> Result<Provisioner, CommandError> {
        let mut check = SettingsCheck::default();
        let url = check.take(self.secrets_url.as_deref().map(parse_secrets_url).transpose());
        let server = check.take(self.postgres.as_deref().map(parse_postgres_url).transpose());
        if self.postgres.is_some() && self.secrets_url.is_none() {
            check.take::<()>(Err("--postgres needs COUNTERPART_SECRETS_URL (--secrets-url)".to_owned()));
        }
        let (url, server) = check.finish(url.zip(server))?;
        let secrets = url.map(|url| Secrets::open(self.secrets.clone(), url)).transpose()?;

        let is_slow = self.broken.map_or(self.slow.is_some(), Rule::is_about_operations);
        let pause = if is_slow { self.slow.map_or(Duration::from_millis(100), Into::into) } else { Duration::ZERO };
        let provisioner = Provisioner::new().with(Directory::open(&self.directories, secrets.clone(), pause)?);
        let provisioner = match server.zip(secrets) {
            Some((server, secrets)) => provisioner.with(Postgres { server, secrets }),
            None => provisioner,
        };
        Ok(if is_slow { provisioner.with_patience(Duration::ZERO) } else { provisioner })
    }
}

fn parse_postgres_url(url: &str) -> Result<PgConnectOptions, String> {
    // The message must not contain the URL, which can contain a password.
    let options: Result<PgConnectOptions, _> = url.parse();
    let options = options.map_err(
        |_| "COUNTERPART_POSTGRES_URL (--postgres) is not a URL such as `postgres://admin:password@db.example.com`",
    );
    Ok(options?.disable_statement_logging())
}

fn parse_secrets_url(url: &str) -> Result<SecretUrl, String> {
    SecretUrl::new(url).map_err(|error| format!("COUNTERPART_SECRETS_URL (--secrets-url): {error}"))
}
