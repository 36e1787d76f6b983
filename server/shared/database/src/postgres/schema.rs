//! The tables of one program, in a PostgreSQL schema of their own.
//!
//! Everything here lasts for one transaction only, so it also works behind a pooler such as
//! PgBouncer.

use sqlx::postgres::PgConnection;
use sqlx::{AssertSqlSafe, Connection, Row};

use super::lock_wait::LockWait;
use super::{Address, explain};
use crate::OpenError;

/// The code of PostgreSQL for a missing permission.
const INSUFFICIENT_PRIVILEGE: &str = "42501";

/// The tables of one program.
#[derive(Debug, Clone, Copy)]
pub struct Schema<'m> {
    name: &'static str,
    migrations: &'m [&'static str],
    is_for_team: bool,
}

impl<'m> Schema<'m> {
    /// `name` is an identifier that needs no quotes. Each migration is an SQL script that runs
    /// once, in this order, with the schema as its search path. Never change a released migration.
    pub const fn new(name: &'static str, migrations: &'m [&'static str]) -> Self {
        Self { name, migrations, is_for_team: false }
    }

    /// Gives a new schema to the role that owns the database, and new tables to the role that owns
    /// the schema, if the login is a member of that role. All members can then use them.
    #[must_use]
    pub const fn for_team(self) -> Self {
        Self { is_for_team: true, ..self }
    }

    /// The statement that begins a transaction in which tables need no prefix.
    pub fn begin_statement(&self) -> String {
        // The server's default may be stricter, and would then fail where this level waits for a
        // lock.
        format!("BEGIN ISOLATION LEVEL READ COMMITTED; SET LOCAL search_path = {}", self.name)
    }

    /// The number of migrations that the database has; 0 if it lacks the schema. A newer schema is
    /// an error.
    pub async fn version(
        &self,
        address: &Address,
        connection: &mut PgConnection,
    ) -> Result<usize, OpenError> {
        let found = match self.read_version(connection).await {
            Ok(found) => found,
            Err(error) => {
                return Err(address.failed(self.explain_with_repair(&error, connection).await));
            }
        };
        let known = self.migrations.len();
        if found > known {
            return Err(address.failed(format!(
                "it has schema version {found}, but this program supports only versions up to \
                 {known}; run the newer version of this program"
            )));
        }
        Ok(found)
    }

    /// Applies the missing migrations in one transaction. Processes that start at the same time
    /// take turns.
    ///
    /// If another session uses a table that has to change, this repeats the transaction until the
    /// table is free. Each time, it names that session in the log, or on standard error if there is
    /// no log.
    pub async fn migrate(
        &self,
        address: &Address,
        connection: &mut PgConnection,
    ) -> Result<(), OpenError> {
        // A user who may only read can still open a current schema.
        if self.version(address, connection).await? == self.migrations.len() {
            return Ok(());
        }

        let failed = |error| address.failed(explain(&error));
        let mut wait = LockWait::new(self.name);
        loop {
            let begin = AssertSqlSafe(self.begin_statement());
            let mut transaction = connection.begin_with(begin).await.map_err(failed)?;
            self.take_turn(&mut transaction).await.map_err(failed)?;
            let found = self.version(address, &mut transaction).await?;

            match self.apply_from(found, &mut transaction).await {
                Ok(()) => return transaction.commit().await.map_err(failed),
                Err(error) if LockWait::is_blocked(&error) => {
                    transaction.rollback().await.map_err(failed)?;
                    wait.report_and_pause(connection).await;
                }
                Err(error) => return Err(failed(error)),
            }
        }
    }

    /// Waits until no other process is migrating. This wait is in the way of no other statement.
    async fn take_turn(&self, connection: &mut PgConnection) -> Result<(), sqlx::Error> {
        let lock = format!("SELECT pg_advisory_xact_lock(hashtext('{} migration'))", self.name);
        sqlx::raw_sql(AssertSqlSafe(lock)).execute(connection).await.map(drop)
    }

    async fn read_version(&self, connection: &mut PgConnection) -> Result<usize, sqlx::Error> {
        let name = self.name;
        // Unlike `to_regclass`, a query sees a table that was committed while this transaction
        // waited for its turn.
        let exists = format!(
            "SELECT FROM pg_tables WHERE schemaname = '{name}' AND tablename = 'migration'"
        );
        if sqlx::raw_sql(AssertSqlSafe(exists)).fetch_all(&mut *connection).await?.is_empty() {
            return Ok(0);
        }
        let applied = sqlx::raw_sql(AssertSqlSafe(format!("SELECT FROM {name}.migration")));
        Ok(applied.fetch_all(connection).await?.len())
    }

    /// Adds the statements that hand over a schema which belongs to the personal login of a
    /// colleague.
    async fn explain_with_repair(
        &self,
        error: &sqlx::Error,
        connection: &mut PgConnection,
    ) -> String {
        let name = self.name;
        let reason = explain(error);
        let code = error.as_database_error().and_then(sqlx::error::DatabaseError::code);
        if !self.is_for_team || code.as_deref() != Some(INSUFFICIENT_PRIVILEGE) {
            return reason;
        }
        let sql = format!(
            "SELECT format('it belongs to %s; to share it, run as that role: ALTER SCHEMA {name} \
             OWNER TO %s;%s', nspowner::regrole, datdba::regrole, (SELECT string_agg(format(' \
             ALTER TABLE {name}.%I OWNER TO %s;', tablename, datdba::regrole), '') FROM pg_tables \
             WHERE schemaname = nspname)) FROM pg_namespace, pg_database WHERE nspname = '{name}' \
             AND datname = current_database() AND nspowner <> datdba AND pg_has_role(datdba, \
             'USAGE')"
        );
        let rows =
            sqlx::raw_sql(AssertSqlSafe(sql)).fetch_all(connection).await.unwrap_or_default();
        match rows.first().and_then(|row| row.try_get::<String, _>(0).ok()) {
            Some(repair) => format!("{reason}; {repair}"),
            None => reason,
        }
    }

    /// Lasts until the end of the transaction. Since PostgreSQL 16, a member can lack the right to
    /// act as its role.
    fn act_as_owner_statement(&self) -> String {
        let name = self.name;
        format!(
            "DO $$ DECLARE team name := coalesce((SELECT tableowner FROM pg_tables WHERE \
             schemaname = '{name}' AND tablename = 'migration'), (SELECT \
             pg_get_userbyid(nspowner) FROM pg_namespace WHERE nspname = '{name}'), (SELECT \
             pg_get_userbyid(datdba) FROM pg_database WHERE datname = current_database())); BEGIN \
             IF pg_has_role(team, 'USAGE') THEN PERFORM set_config('role', team, true); END IF; \
             EXCEPTION WHEN insufficient_privilege THEN NULL; END $$"
        )
    }

    async fn apply_from(
        &self,
        found: usize,
        connection: &mut PgConnection,
    ) -> Result<(), sqlx::Error> {
        let name = self.name;
        LockWait::limit(connection).await?;
        if self.is_for_team {
            sqlx::raw_sql(AssertSqlSafe(self.act_as_owner_statement()))
                .execute(&mut *connection)
                .await?;
        }
        if found == 0 {
            // `IF NOT EXISTS` would need the right to create schemas even if an administrator has
            // created this one.
            let create = format!(
                "DO $$ BEGIN IF NOT EXISTS (SELECT FROM pg_namespace WHERE nspname = '{name}') \
                 THEN CREATE SCHEMA {name}; END IF; END $$; CREATE TABLE {name}.migration \
                 (version bigint PRIMARY KEY, applied_at timestamptz NOT NULL)"
            );
            sqlx::raw_sql(AssertSqlSafe(create)).execute(&mut *connection).await?;
        }
        for (version, migration) in (1_usize..).zip(self.migrations).skip(found) {
            sqlx::raw_sql(*migration).execute(&mut *connection).await?;
            let record = format!("INSERT INTO {name}.migration VALUES ({version}, now())");
            sqlx::raw_sql(AssertSqlSafe(record)).execute(&mut *connection).await?;
        }
        Ok(())
    }
}
