//! Finds what locks the application out of its database, or lets others in.

use counterpart_provisioner_starter::Failure;
use serde::Deserialize;

use super::mark::applied_limit;
use super::server::{Login, identifier};
use super::site::Site;
use super::{LoginCheck, NO_LIMIT};
use crate::secrets::Stored;

/// A table, view or sequence that the role has no privilege on, as after a restore by the administrator.
#[derive(Debug, Deserialize)]
pub(super) struct Denied {
    /// With its schema, and quoted.
    name: String,
    pub(super) owner: String,
}

impl Site<'_> {
    /// Fails if nothing is known to be damaged, but the login cannot be checked.
    pub(super) async fn damage(&self) -> Result<Vec<String>, Failure> {
        let mut damage = self.visible_damage();
        if let Stored::Unusable(reason) = &self.password {
            damage.push(reason.clone());
        }
        // Other damage could refuse the login too, and any repair sets the password.
        if !damage.is_empty() {
            return Ok(damage);
        }
        match self.log_in().await {
            None => Ok(Vec::new()),
            Some(Login::Authenticated(denied)) => Ok(self.describe_denied(&denied.unwrap_or_default())),
            Some(Login::WrongPassword) => Ok(vec!["the role cannot log in with the password from its file".to_owned()]),
            Some(Login::Undecided(reason)) => Err(Failure::new(format!(
                "the provisioner cannot log in as the role of the database; admit it, or use `--skip-login-check`: {reason}"
            ))),
        }
    }

    /// Returns nothing if the login check is off, or there is no password.
    pub(super) async fn log_in(&self) -> Option<Login<Vec<Denied>>> {
        let (Stored::Usable(password), LoginCheck::Made) = (&self.password, self.postgres.login_check) else {
            return None;
        };
        Some(self.postgres.server.log_in(&self.name, password, include_str!("denied.sql")).await)
    }

    /// Names one object that `apply` gives to the role, and one that it does not.
    fn describe_denied(&self, denied: &[Denied]) -> Vec<String> {
        let (ours, others): (Vec<&Denied>, Vec<&Denied>) =
            denied.iter().partition(|object| object.owner == self.survey.administrator.name);
        let describe = |objects: &[&Denied], remedy: &str| {
            let (first, rest) = objects.split_first()?;
            let more = if rest.is_empty() { String::new() } else { format!(" and {} more", rest.len()) };
            Some(format!("the role may not use {} of {}{more}{remedy}", first.name, identifier(&first.owner)))
        };
        let remedy = " (`apply` cannot repair this: change the owner, or grant a privilege)";
        describe(&ours, "").into_iter().chain(describe(&others, remedy)).collect()
    }

    /// The damage that the catalogues show.
    pub(super) fn visible_damage(&self) -> Vec<String> {
        let mut damage = Vec::new();
        match &self.survey.role {
            None => damage.push((true, "the role does not exist")),
            Some(role) => damage.extend([
                (!role.can_log_in, "the role may not log in"),
                (role.has_expired, "the password of the role has expired"),
                (role.connection_limit == 0, "the connection limit of the role is 0"),
                (role.is_superuser, "the role is a superuser"),
            ]),
        }
        if let Some(database) = &self.survey.database {
            damage.extend([
                (!database.allows_connections, "the database does not allow connections"),
                (!database.owner_has_privileges, "the owner lacks privileges on the database"),
                (database.is_public, "every role has privileges on the database"),
                (database.is_read_only, "`default_transaction_read_only` is set, so the role cannot write"),
            ]);
        }
        let owner = self.other_owner().map(|owner| format!("the database belongs to {}", identifier(&owner.name)));
        damage.into_iter().filter(|(is_found, _)| *is_found).map(|(_, text)| text.to_owned()).chain(owner).collect()
    }

    /// The limit that was applied is taken from the mark, because inspections omit settings that contain references.
    pub(super) fn changed_limit(&self) -> Option<String> {
        let database = self.survey.database.as_ref()?;
        let (limit, applied) = (database.connection_limit, applied_limit(&database.comment, &self.name));
        (limit != applied.unwrap_or(NO_LIMIT)).then(|| format!("the connection limit was changed to {limit}"))
    }
}
