//! Finds what locks the application out of its database, or lets others in.

use counterpart_provisioner_starter::Failure;

use super::mark::applied_limit;
use super::server::{Login, identifier};
use super::site::Site;
use super::{LoginCheck, NO_LIMIT};
use crate::secrets::Stored;

impl Site<'_> {
    /// Fails if nothing is known to be damaged, but the login cannot be checked.
    pub(super) async fn damage(&self) -> Result<Vec<String>, Failure> {
        let mut damage = self.visible_damage();
        let password = match &self.password {
            Stored::Usable(password) => Some(password),
            Stored::Missing => {
                damage.push("the password file is missing, so the role gets a new password".to_owned());
                None
            }
            Stored::Unusable(reason) => {
                damage.push(reason.clone());
                None
            }
        };
        // Other damage would refuse the login too, and any repair sets the password.
        let Some(password) = password.filter(|_| damage.is_empty() && self.postgres.login_check == LoginCheck::Made)
        else {
            return Ok(damage);
        };
        match self.postgres.server.log_in(&self.name, password).await {
            Login::Authenticated => Ok(Vec::new()),
            Login::WrongPassword => Ok(vec!["the role cannot log in with the password from its file".to_owned()]),
            Login::Undecided(reason) => Err(Failure::new(format!(
                "the provisioner cannot log in as the role of the database; admit it, or use `--skip-login-check`: {reason}"
            ))),
        }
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
            ]),
        }
        if let Some(database) = &self.survey.database {
            damage.extend([
                (!database.allows_connections, "the database does not allow connections"),
                (!database.owner_has_privileges, "the owner lacks privileges on the database"),
                (database.is_public, "every role has privileges on the database"),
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
