//! Finds what locks the application out of its database, or lets others in.

use counterpart_provisioner_starter::Failure;
use serde::Deserialize;

use super::mark::applied_limit;
use super::server::{Login, identifier};
use super::site::Site;
use super::{LoginCheck, NO_LIMIT};
use crate::secrets::Stored;

/// A table, view or sequence that the role has no privilege on, as after a restore by the
/// administrator.
#[derive(Debug, Deserialize)]
pub(super) struct Denied {
    /// With its schema, and quoted.
    name: String,
    owner: String,
}

impl Site<'_> {
    /// Fails if nothing is known to be damaged, but the login cannot be checked.
    pub(super) async fn damage(&self) -> Result<Vec<String>, Failure> {
        let mut damage = self.visible_damage();
        if let Stored::Unusable(reason) = &self.password {
            damage.push(reason.clone());
        }
        // Other damage could refuse the login too, and any repair sets the password.
        let login = if damage.is_empty() { self.log_in().await } else { None };
        let mut denied = Vec::new();
        match login {
            None | Some(Login::Authenticated(None)) => {}
            Some(Login::Authenticated(Some(objects))) => denied = objects,
            Some(Login::WrongPassword) => {
                damage.push("the role cannot log in with the password from its file".to_owned());
            }
            Some(Login::Undecided(reason)) => {
                return Err(Failure::new(format!(
                    "the provisioner cannot log in as the role of the database; admit it, or use \
                     `--skip-login-check`: {reason}"
                )));
            }
        }
        damage.extend(self.damage_for_operator(&denied));
        Ok(damage)
    }

    /// Returns nothing if the login check is off, or there is no password.
    pub(super) async fn log_in(&self) -> Option<Login<Vec<Denied>>> {
        let (Stored::Usable(password), LoginCheck::Made) =
            (&self.password, self.postgres.login_check)
        else {
            return None;
        };
        Some(self.postgres.server.log_in(&self.name, password, include_str!("denied.sql")).await)
    }

    /// What `apply` leaves as it is, because an operator may have meant it: a database that is
    /// frozen for a move, a role that installs extensions, or an audit table.
    fn damage_for_operator(&self, denied: &[Denied]) -> Vec<String> {
        let mut damage = Vec::new();
        let mut add = |found: &str, remedy: &str| {
            damage.push(format!("{found} (`apply` leaves this: {remedy})"));
        };
        if self.survey.role.as_ref().is_some_and(|role| role.is_superuser) {
            add(
                "the role is a superuser",
                &format!("run `ALTER ROLE {} NOSUPERUSER`", identifier(&self.name)),
            );
        }
        if self.survey.database.as_ref().is_some_and(|database| database.is_read_only) {
            add(
                "the role cannot write",
                "reset `default_transaction_read_only` for the database and the role",
            );
        }
        if let Some((first, rest)) = denied.split_first() {
            let more =
                if rest.is_empty() { String::new() } else { format!(" and {} more", rest.len()) };
            let remedy = if first.owner == self.survey.administrator.name {
                format!("grant a privilege, or run {}", self.adopt_command())
            } else {
                "grant a privilege, or change the owner".to_owned()
            };
            add(
                &format!(
                    "the role may not use {} of {}{more}",
                    first.name,
                    identifier(&first.owner)
                ),
                &remedy,
            );
        }
        damage
    }

    /// The damage that the catalogues show, and that `apply` repairs.
    pub(super) fn visible_damage(&self) -> Vec<String> {
        let mut damage = Vec::new();
        match &self.survey.role {
            None => damage.push((true, "the role does not exist")),
            Some(role) => damage.extend([
                (!role.can_log_in, "the role may not log in"),
                (role.has_expired, "the password of the role has expired"),
                (role.connection_limit == 0, "the connection limit of the role is 0"),
            ]),
        }
        if let Some(database) = &self.survey.database {
            damage.extend([
                (!database.allows_connections, "the database does not allow connections"),
                (!database.owner_has_privileges, "the owner lacks privileges on the database"),
                (database.is_public, "every role has privileges on the database"),
            ]);
        }
        let owner = self
            .other_owner()
            .map(|owner| format!("the database belongs to {}", identifier(&owner.name)));
        damage
            .into_iter()
            .filter(|(is_found, _)| *is_found)
            .map(|(_, text)| text.to_owned())
            .chain(owner)
            .collect()
    }

    /// The limit that was applied is taken from the mark, because inspections omit settings that
    /// contain references.
    pub(super) fn changed_limit(&self) -> Option<String> {
        let database = self.survey.database.as_ref()?;
        let limit = database.connection_limit;
        let applied = applied_limit(&database.comment, &self.name);
        (limit != applied.unwrap_or(NO_LIMIT))
            .then(|| format!("the connection limit was changed to {limit}"))
    }
}
