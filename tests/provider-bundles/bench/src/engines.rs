//! PostgreSQL, and a SpiceDB that keeps its data there too, as in production.

use std::fs;
use std::path::Path;
use std::time::Duration;

use counterpart_test_support::components::component;
use counterpart_test_support::postgres::Postgres;
use counterpart_test_support::spicedb::SpiceDb;

use crate::Outcome;
use crate::target::cpu_of;

const PASSWORD: &str = "measured";

/// Both engines, with an empty database for the service. They end when this is dropped.
pub(crate) struct Engines {
    pub(crate) spicedb: SpiceDb,
    postgres: Postgres,
    postgres_id: String,
}

impl Engines {
    /// Returns `None` if one of them is not installed.
    pub(crate) fn start() -> Outcome<Option<Self>> {
        let (Some(program), Some(postgres)) = (component("COUNTERPART_SPICEDB"), Postgres::start())
        else {
            return Ok(None);
        };
        let run = |sql: &str| postgres.query(&postgres.url(), sql);
        // The servers of tests log each statement.
        run(&format!(
            "CREATE USER measured PASSWORD '{PASSWORD}'; ALTER USER measured SET log_statement = \
             none"
        ))?;
        run("CREATE DATABASE bundles OWNER measured")?;
        run("CREATE DATABASE spicedb OWNER measured")?;
        let id = fs::read_to_string(Path::new(&run("SHOW data_directory")?).join("postmaster.pid"));
        let postgres_id =
            id.map_err(|error| error.to_string())?.lines().next().unwrap_or_default().to_owned();

        let socket = run("SHOW unix_socket_directories")?;
        let url = format!("postgres://measured:{PASSWORD}@/spicedb?host={socket}");
        let spicedb = SpiceDb::start_on_postgres(&program, &url, &["--log-level=fatal"]);
        Ok(Some(Self { spicedb, postgres, postgres_id }))
    }

    pub(crate) fn database_url(&self) -> String {
        self.postgres.url_for("measured", PASSWORD, "bundles")
    }

    /// Does now what PostgreSQL would otherwise do during the measurement, after so many new rows.
    pub(crate) fn settle(&self) -> Outcome {
        for database in ["bundles", "spicedb"] {
            self.postgres
                .query(&self.postgres.url_for("measured", PASSWORD, database), "VACUUM ANALYZE")?;
        }
        self.postgres.query(&self.postgres.url(), "CHECKPOINT").map(drop)
    }

    /// Of all its processes, including the work for SpiceDB.
    pub(crate) fn postgres_cpu(&self) -> Duration {
        let id = &self.postgres_id;
        let children =
            fs::read_to_string(format!("/proc/{id}/task/{id}/children")).unwrap_or_default();
        children.split_whitespace().chain([id.as_str()]).map(cpu).sum()
    }

    pub(crate) fn spicedb_cpu(&self) -> Duration {
        cpu(&self.spicedb.id().to_string())
    }
}

/// A process that has just ended counts as a part of its parent.
fn cpu(process: &str) -> Duration {
    cpu_of(&fs::read_to_string(format!("/proc/{process}/stat")).unwrap_or_default())
}
