//! Makes an existing database that of a resource, because an operator says so.

use counterpart_provisioner_starter::{Failure, Target};

use super::Postgres;
use super::mark::{is_marked, with_mark};
use super::server::{identifier, literal};
use super::site::{Site, secret_name};
use super::survey::{Database, Survey};
use crate::secrets::Stored;

impl Postgres {
    /// Returns the name of the database and its role. `from` is the present name of the database,
    /// if it has another.
    pub(crate) async fn adopt(
        &self,
        target: &Target,
        from: Option<&str>,
    ) -> Result<String, Failure> {
        let mut site = Site::any(self, target).await?;
        let source = from.unwrap_or(&site.name).to_owned();
        if source != site.name {
            site.survey.database = Some(site.find_source(&source).await?);
        }
        // A role can be adopted without a database, but one that is ours already means that
        // `--from` was forgotten.
        let has_foreign_role =
            site.survey.role.as_ref().is_some_and(|role| !is_marked(&role.comment, &site.name));
        if site.survey.database.is_none() && !has_foreign_role {
            let reason = format!(
                "there is no database {}; use `--from` to adopt a database with a different name",
                site.name
            );
            return Err(Failure::new(reason));
        }
        site.check_repair()?;
        let Some(database) = &site.survey.database else {
            site.mark_role().await?;
            self.secrets.get_or_create(&site.secret_name()).await?;
            return Ok(site.name);
        };
        // The rename is the step that fails while the database is in use, so it comes before all
        // others.
        let name = identifier(&site.name);
        let limit = database.connection_limit;
        let comment = literal(&with_mark(&database.comment, &site.name, Some(limit)));
        let mut statements = format!("COMMENT ON DATABASE {name} IS {comment}");
        if source != site.name {
            statements =
                format!("ALTER DATABASE {} RENAME TO {name}; {statements}", identifier(&source));
        }
        self.server.execute(&site.survey.acting_for(&database.owner, &statements)).await?;
        site.mark_role().await?;

        let site = Site::ours(self, target).await?;
        if let Some(database) = &site.survey.database {
            site.take_over(
                &database.owner,
                &[&database.owner.name, &site.survey.administrator.name],
            )
            .await?;
        }
        Site::ours(self, target).await?.repair(limit).await?;
        Ok(site.name)
    }
}

impl Site<'_> {
    /// The database that is to get the name of this site.
    async fn find_source(&self, source: &str) -> Result<Database, Failure> {
        let refuse =
            |reason: &str| Failure::new(format!("the database {} {reason}", identifier(source)));
        if self.survey.database.is_some() {
            return Err(refuse(&format!(
                "cannot be renamed: {} already exists; rename or drop that database first",
                self.name
            )));
        }
        let database = Survey::take(&self.postgres.server, source).await?.database;
        let database = database.ok_or_else(|| refuse("does not exist"))?;
        if database.is_system {
            return Err(refuse("is a template, or used for administration"));
        }
        let is_unmarked_resource = database.owner.name == source
            && !source.contains('/')
            && !matches!(self.postgres.secrets.read(&secret_name(source)).await?, Stored::Missing);
        if is_marked(&database.comment, source) || is_unmarked_resource {
            return Err(refuse(
                "belongs to another resource; to move it, rename it with `ALTER DATABASE` first",
            ));
        }
        if !database.owner.is_inherited && !database.owner.is_manageable {
            let owner = identifier(&database.owner.name);
            return Err(refuse(&format!(
                "belongs to {owner}; rerun this command with a superuser's URL"
            )));
        }
        Ok(database)
    }
}
