//! Removes a resource completely, or not at all.
//!
//! If neither the database nor the role exists, the password file is kept, since they may be on
//! another server.

use counterpart_provisioner_starter::Failure;

use super::server::{identifier, literal};
use super::site::Site;

impl Site<'_> {
    /// The role can only be dropped after the database, so its obstacles would otherwise show when
    /// the data is gone.
    pub(super) async fn check_removal(&self) -> Result<(), Failure> {
        if self.is_empty() {
            return Ok(());
        }
        self.check_rights()?;
        let query = include_str!("obstacles.sql").replace("$name", &literal(&self.name));
        let obstacles: Vec<String> = self.postgres.server.fetch(&query).await?;
        if obstacles.is_empty() {
            return Ok(());
        }
        Err(Failure::new(format!(
            "{} cannot be removed, and stays as it is: {}",
            self.name,
            obstacles.join("; ")
        )))
    }

    pub(super) fn describe_removal(&self) -> Option<String> {
        let name = &self.name;
        match (&self.survey.database, &self.survey.role) {
            (Some(_), _) => Some(format!(
                "the database {name} and all its data are deleted, with its role and password; \
                 its connections are ended"
            )),
            (None, Some(_)) => Some(format!(
                "its database is gone already; the role {name} and its password are deleted"
            )),
            (None, None) => None,
        }
    }

    /// The marked role goes last, so that the next call finds whatever is left.
    pub(super) async fn remove(&self) -> Result<(), Failure> {
        // A password file without a role is kept: its database may be on another server.
        if self.is_empty() {
            return Ok(());
        }
        let server = &self.postgres.server;
        let secrets = &self.postgres.secrets;
        let name = identifier(&self.name);
        secrets.check_removable(&self.secret_name()).await?;
        self.mark_role().await?;
        if let Some(owner) = self.other_owner().filter(|owner| !owner.is_inherited) {
            server
                .execute(
                    &self
                        .survey
                        .acting_for(owner, &format!("ALTER DATABASE {name} OWNER TO {name}")),
                )
                .await?;
        }
        if self.survey.database.is_some() {
            self.drop_database().await?;
        }
        // A role that can log in must have its password file.
        server.execute(&format!("ALTER ROLE {name} NOLOGIN")).await?;
        secrets.remove(&self.secret_name()).await?;
        server.execute(&format!("DROP ROLE IF EXISTS {name}")).await
    }

    async fn drop_database(&self) -> Result<(), Failure> {
        let server = &self.postgres.server;
        let name = identifier(&self.name);
        let Err(failure) =
            server.execute(&format!("DROP DATABASE IF EXISTS {name} WITH (FORCE)")).await
        else {
            return Ok(());
        };
        // `FORCE` needs `pg_signal_backend` to end autovacuum, which the plain statement ends
        // without.
        server.execute(&format!("DROP DATABASE IF EXISTS {name}")).await.map_err(|_| failure)
    }

    fn is_empty(&self) -> bool {
        self.survey.database.is_none() && self.survey.role.is_none()
    }
}
