//! The type `managed-resource/postgres`: a database on a PostgreSQL server, with a role that owns
//! it.
//!
//! Each call surveys what exists under the name of the resource, refuses what is not ours, and
//! checks everything that could stop it before it changes anything. The process can be killed
//! between any two statements: each leaves a state that the next call recognises as ours, and
//! completes.

mod adoption;
mod damage;
mod mark;
mod removal;
mod repair;
mod server;
mod site;
mod survey;

use std::collections::BTreeSet;

use counterpart_database::postgres::Address;
use counterpart_provisioner_starter::{Effect, Failure, Kind, Resource, SecretUrl, Target};
use serde::{Deserialize, Serialize};

use self::server::Server;
use self::site::Site;
use crate::secrets::{Secrets, Stored};

/// The connection limit of a database or role that has none.
const NO_LIMIT: i32 = -1;

#[derive(Debug)]
pub(crate) struct Postgres {
    server: Server,
    secrets: Secrets,
    login_check: LoginCheck,
}

/// Controls whether inspections log in as the role of a database. Only superusers could read its
/// password instead.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum LoginCheck {
    Made,
    Skipped,
}

/// `flavor` and `storage-gb` are advisory: databases of one server share its size. They cannot be
/// read back.
#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) struct Settings {
    flavor: Option<String>,
    /// The major version of the server.
    version: String,
    storage_gb: Option<u32>,
    multi_az: Option<bool>,
    /// Maximum number of connections; -1 for no limit.
    connection_limit: Option<i32>,
}

#[derive(Debug, Serialize)]
pub(crate) struct Outputs {
    host: String,
    port: u16,
    database: String,
    username: String,
    password: SecretUrl,
}

impl Postgres {
    pub(crate) fn new(address: Address, secrets: Secrets, login_check: LoginCheck) -> Self {
        Self { server: Server::new(address), secrets, login_check }
    }

    fn outputs(&self, site: &Site<'_>) -> Outputs {
        Outputs {
            host: self.server.host().to_owned(),
            port: self.server.port(),
            database: site.name.clone(),
            username: site.name.clone(),
            password: self.secrets.url(&site.secret_name()),
        }
    }

    /// The site of a resource, if it can be given these settings.
    async fn check<'p>(
        &'p self,
        target: &'p Target,
        settings: &Settings,
    ) -> Result<Site<'p>, Failure> {
        if settings.multi_az == Some(true) {
            return Err(Failure::new(
                "`multi-az` must be false: all databases are on a single server",
            ));
        }
        if settings.connection_limit.is_some_and(|limit| limit < NO_LIMIT) {
            return Err(Failure::new("`connection-limit` must be 0 or more, or -1 for no limit"));
        }
        let site = Site::ours(self, target).await?;
        let version = site.survey.version;
        if settings.version != version.to_string() {
            return Err(Failure::new(format!(
                "`version` must be {version}, which is the version of the server"
            )));
        }
        site.check_repair()?;
        site.check_password_file()?;
        Ok(site)
    }
}

impl Resource for Postgres {
    const KIND: Kind = Kind::ManagedResource;
    const TYPE: &'static str = "postgres";
    const UPDATE_EFFECT: Effect = Effect::KeepsData;
    type Settings = Settings;
    type Outputs = Outputs;

    async fn plan(&self, target: &Target, settings: &Settings) -> Result<(), Failure> {
        let site = self.check(target, settings).await?;
        target.report_unchanged_outputs(&self.outputs(&site))
    }

    async fn describe_apply(
        &self,
        target: &Target,
        settings: &Settings,
    ) -> Result<Option<String>, Failure> {
        let site = Site::ours(self, target).await?;
        if site.survey.database.is_some() {
            let is_closed = settings.connection_limit == Some(0);
            return Ok(
                is_closed.then(|| "with the limit 0, the application cannot connect".to_owned())
            );
        }
        let history = match (&site.password, &site.survey.role) {
            (Stored::Missing, _) => "",
            (_, Some(_)) => {
                ". Its role exists already: it was dropped or renamed, or its creation was \
                 interrupted"
            }
            (_, None) => {
                ". It has existed before, since its password file is there: it was dropped, or it \
                 is on another server"
            }
        };
        Ok(Some(format!(
            "an empty database on {}:{}{history}",
            self.server.host(),
            self.server.port()
        )))
    }

    async fn plan_removal(&self, target: &Target) -> Result<Option<String>, Failure> {
        let site = Site::ours(self, target).await?;
        site.check_removal().await?;
        Ok(site.describe_removal())
    }

    async fn apply(&self, target: &Target, settings: Settings) -> Result<Outputs, Failure> {
        let site = self.check(target, &settings).await?;
        site.repair(settings.connection_limit.unwrap_or(NO_LIMIT)).await?;
        Ok(self.outputs(&site))
    }

    async fn remove(&self, target: &Target) -> Result<(), Failure> {
        let site = Site::ours(self, target).await?;
        site.check_removal().await?;
        site.remove().await
    }

    async fn inspect(&self, target: &Target) -> Result<Option<Settings>, Failure> {
        let site = Site::ours(self, target).await?;
        site.check_valid()?;
        site.check_password_file()?;
        Ok(site.survey.database.as_ref().map(|database| Settings {
            flavor: None,
            version: site.survey.version.to_string(),
            storage_gb: None,
            multi_az: Some(false),
            connection_limit: Some(database.connection_limit),
        }))
    }

    async fn damage(
        &self,
        target: &Target,
        compared: &BTreeSet<String>,
    ) -> Result<Vec<String>, Failure> {
        let site = Site::ours(self, target).await?;
        let mut damage = site.damage().await?;
        if !compared.contains("connection-limit") {
            damage.extend(site.changed_limit());
        }
        Ok(damage)
    }

    async fn check_ready(&self) -> Result<(), Failure> {
        self.server.execute("SELECT").await
    }
}
