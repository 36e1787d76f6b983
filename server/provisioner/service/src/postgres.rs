//! The type `managed-resource/postgres`: a database on a PostgreSQL server, with a role that owns it.

use std::fmt::Display;
use std::time::Duration;

use counterpart_provisioner_starter::{Failure, Kind, Resource, SecretUrl, Target};
use serde::{Deserialize, Serialize};
use sqlx::postgres::{PgConnectOptions, PgConnection};
use sqlx::{AssertSqlSafe, ConnectOptions, query_scalar, raw_sql};

use crate::secrets::{Secrets, scram_verifier};

const CONNECTION_TIMEOUT: Duration = Duration::from_secs(10);

#[derive(Debug)]
pub(crate) struct Postgres {
    pub(crate) server: PgConnectOptions,
    pub(crate) secrets: Secrets,
}

/// `flavor` and `storage-gb` are advisory: databases of one server share its size. They cannot be read back.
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
    async fn connect(&self) -> Result<PgConnection, Failure> {
        let connected = tokio::time::timeout(CONNECTION_TIMEOUT, self.server.connect()).await;
        let connected = connected.map_err(|_| Failure::new("the PostgreSQL server does not respond"))?;
        connected.map_err(|error| Failure::new(format!("the PostgreSQL server refused the connection: {error}")))
    }

    /// Creates the role, or changes its password to the stored one.
    async fn ensure_role(&self, connection: &mut PgConnection, name: &str) -> Result<(), Failure> {
        let password = self.secrets.get_or_create(&secret_name(name)).await?;
        let exists: bool = query_scalar("SELECT EXISTS (SELECT FROM pg_roles WHERE rolname = $1)")
            .bind(name)
            .fetch_one(&mut *connection)
            .await?;
        let (verb, role, verifier) = (if exists { "ALTER" } else { "CREATE" }, quote(name), scram_verifier(&password)?);
        run(connection, format!("{verb} ROLE {role} LOGIN PASSWORD '{verifier}'")).await?;
        // Only members of a role can create databases for it, unless they are superusers.
        run(connection, format!("GRANT {role} TO CURRENT_USER")).await
    }
}

fn secret_name(name: &str) -> String {
    format!("postgres_{name}")
}

/// An identifier in SQL.
fn quote(name: &str) -> impl Display {
    format!("\"{}\"", name.replace('"', "\"\""))
}

async fn run(connection: &mut PgConnection, sql: String) -> Result<(), Failure> {
    raw_sql(AssertSqlSafe(sql)).execute(connection).await?;
    Ok(())
}

impl Resource for Postgres {
    const KIND: Kind = Kind::ManagedResource;
    const TYPE: &'static str = "postgres";
    type Settings = Settings;
    type Outputs = Outputs;

    async fn plan(&self, _: &Target, settings: &Settings) -> Result<(), Failure> {
        if settings.multi_az == Some(true) {
            return Err(Failure::new("`multi-az` must be false: all databases are on a single server"));
        }
        let version = major_version(&mut self.connect().await?).await?;
        if settings.version != version {
            return Err(Failure::new(format!("`version` must be {version}, which is the version of the server")));
        }
        Ok(())
    }

    async fn apply(&self, target: &Target, settings: Settings) -> Result<Outputs, Failure> {
        self.plan(target, &settings).await?;
        let name = target.safe_name();
        let mut connection = self.connect().await?;
        self.ensure_role(&mut connection, &name).await?;
        let database = quote(&name);
        if connection_limit(&mut connection, &name).await?.is_none() {
            run(&mut connection, format!("CREATE DATABASE {database} OWNER {database}")).await?;
        }
        run(&mut connection, format!("REVOKE ALL ON DATABASE {database} FROM PUBLIC")).await?;
        let limit = settings.connection_limit.unwrap_or(-1);
        run(&mut connection, format!("ALTER DATABASE {database} CONNECTION LIMIT {limit}")).await?;
        Ok(Outputs {
            host: self.server.get_host().to_owned(),
            port: self.server.get_port(),
            database: name.clone(),
            username: name.clone(),
            password: self.secrets.url(&secret_name(&name)),
        })
    }

    async fn remove(&self, target: &Target) -> Result<(), Failure> {
        let name = target.safe_name();
        let mut connection = self.connect().await?;
        run(&mut connection, format!("DROP DATABASE IF EXISTS {} WITH (FORCE)", quote(&name))).await?;
        run(&mut connection, format!("DROP ROLE IF EXISTS {}", quote(&name))).await?;
        self.secrets.remove(&secret_name(&name)).await
    }

    async fn inspect(&self, target: &Target) -> Result<Option<Settings>, Failure> {
        let mut connection = self.connect().await?;
        let Some(limit) = connection_limit(&mut connection, &target.safe_name()).await? else { return Ok(None) };
        Ok(Some(Settings {
            flavor: None,
            version: major_version(&mut connection).await?,
            storage_gb: None,
            multi_az: Some(false),
            connection_limit: Some(limit),
        }))
    }
}

async fn major_version(connection: &mut PgConnection) -> Result<String, Failure> {
    let version = query_scalar("SELECT (current_setting('server_version_num')::int / 10000)::text");
    Ok(version.fetch_one(connection).await?)
}

/// The limit of a database; `None` if it does not exist.
async fn connection_limit(connection: &mut PgConnection, name: &str) -> Result<Option<i32>, Failure> {
    let limit = query_scalar("SELECT datconnlimit FROM pg_database WHERE datname = $1");
    Ok(limit.bind(name).fetch_optional(connection).await?)
}
