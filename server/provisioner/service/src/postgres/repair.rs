//! Creates what is missing, and repairs the rest in place. Nothing here drops anything.

use counterpart_provisioner_starter::Failure;
use itertools::Itertools;

use super::mark::with_mark;
use super::server::{identifier, literal};
use super::site::Site;
use super::survey::Role;
use crate::secrets::{Stored, scram_verifier};

impl Site<'_> {
    pub(super) fn check_repair(&self) -> Result<(), Failure> {
        self.check_valid()?;
        if let Stored::Unusable(reason) = &self.password {
            return Err(Failure::new(reason));
        }
        self.check_rights()?;
        let administrator = &self.survey.administrator;
        // Changing the owner takes the same right.
        if (self.survey.database.is_none() || self.other_owner().is_some())
            && !administrator.creates_databases
        {
            let user = identifier(&administrator.name);
            let reason = format!(
                "the administrator {user} may not create databases; run `ALTER ROLE {user} \
                 CREATEDB`"
            );
            return Err(Failure::new(reason));
        }
        Ok(())
    }

    /// The order matters: until it is marked, a new database is only recognised by its owner and
    /// the password file.
    pub(super) async fn repair(&self, limit: i32) -> Result<(), Failure> {
        self.mark_role().await?;
        self.admit_role().await?;
        let server = &self.postgres.server;
        let name = identifier(&self.name);
        if self.survey.database.is_none() {
            // Other applications can change `template1`, and block it by connecting. The database
            // stays closed until the privileges of `PUBLIC` are revoked.
            let options = "TEMPLATE template0 ALLOW_CONNECTIONS false";
            server.execute(&format!("CREATE DATABASE {name} OWNER {name} {options}")).await?;
        }
        if let Some(owner) = self.other_owner() {
            self.take_over(owner, &[&owner.name]).await?;
        }
        let comment = self.survey.database.as_ref().map_or("", |database| &database.comment);
        let comment = literal(&with_mark(comment, &self.name, Some(limit)));
        let statements = format!(
            "COMMENT ON DATABASE {name} IS {comment};
             REVOKE ALL ON DATABASE {name} FROM PUBLIC;
             GRANT ALL ON DATABASE {name} TO {name};
             ALTER DATABASE {name} ALLOW_CONNECTIONS true CONNECTION LIMIT {limit}"
        );
        server.execute(&statements).await?;
        self.verify().await
    }

    /// Creates the role unless it exists, marks it, and gives the administrator its privileges, in
    /// one transaction.
    pub(super) async fn mark_role(&self) -> Result<(), Failure> {
        let name = identifier(&self.name);
        let role = self.survey.role.as_ref();
        let comment = with_mark(role.map_or("", |role| &role.comment), &self.name, None);
        let statements = [
            role.is_none().then(|| format!("CREATE ROLE {name}")),
            Some(format!("COMMENT ON ROLE {name} IS {}", literal(&comment))),
            role.is_none_or(|role| !role.is_inherited).then(|| self.survey.join(&self.name)),
        ];
        self.postgres.server.execute(&statements.into_iter().flatten().join("; ")).await
    }

    /// Lets the role log in with the stored password. Limits that do not lock it out are left to
    /// the operator.
    async fn admit_role(&self) -> Result<(), Failure> {
        let password = self.postgres.secrets.get_or_create(&self.secret_name()).await?;
        let name = identifier(&self.name);
        let verifier = literal(&scram_verifier(&password)?);
        let mut statement = format!("ALTER ROLE {name} LOGIN PASSWORD {verifier}");
        if self.survey.role.as_ref().is_some_and(|role| role.has_expired) {
            statement.push_str(" VALID UNTIL 'infinity'");
        }
        if self.survey.role.as_ref().is_some_and(|role| role.connection_limit == 0) {
            statement.push_str(" CONNECTION LIMIT -1");
        }
        self.postgres.server.execute(&statement).await
    }

    /// Gives the role the database, and what `holders` own in it. Before a role can be dropped, its
    /// tables are given to another, so owning the database would not let the application read them.
    pub(super) async fn take_over(&self, owner: &Role, holders: &[&str]) -> Result<(), Failure> {
        let server = &self.postgres.server;
        let name = identifier(&self.name);
        let open = format!(
            "REVOKE ALL ON DATABASE {name} FROM PUBLIC;
             GRANT ALL ON DATABASE {name} TO {name};
             ALTER DATABASE {name} ALLOW_CONNECTIONS true CONNECTION LIMIT -1"
        );
        server.execute(&self.survey.acting_for(owner, &open)).await?;
        // The new owner and the objects are one transaction, so that the next call still knows the
        // old owner. Users of the database can define functions and set its search path.
        let holders = literal(&serde_json::to_string(holders)?);
        let transfer = format!(
            "SET LOCAL search_path = pg_catalog, pg_temp;
             SET LOCAL counterpart.holders = {holders};
             ALTER DATABASE {name} OWNER TO {name};
             {}",
            include_str!("take_over.sql")
        );
        server.execute_in(&self.name, &self.survey.acting_for(owner, &transfer)).await
    }

    /// `GRANT` and `REVOKE` only warn if they have no effect.
    async fn verify(&self) -> Result<(), Failure> {
        let damage = Site::ours(self.postgres, self.target).await?.visible_damage();
        if damage.is_empty() {
            return Ok(());
        }
        Err(Failure::new(format!(
            "the administrator cannot repair this in {}: {}",
            self.name,
            damage.join("; ")
        )))
    }
}
