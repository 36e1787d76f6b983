//! What the catalogues of the server say about a name.

use counterpart_provisioner_starter::Failure;
use serde::Deserialize;

use super::server::{Server, identifier, literal};

#[derive(Debug, Deserialize)]
pub(super) struct Survey {
    /// The major version of the server.
    pub(super) version: u32,
    pub(super) administrator: Administrator,
    pub(super) role: Option<Role>,
    pub(super) database: Option<Database>,
}

/// The user of the provisioner's URL.
#[derive(Debug, Deserialize)]
pub(super) struct Administrator {
    pub(super) name: String,
    pub(super) creates_databases: bool,
    pub(super) creates_roles: bool,
    /// Whether a grant of a role can give it the privileges of that role.
    pub(super) inherits: bool,
}

#[derive(Debug, Deserialize)]
#[expect(clippy::struct_excessive_bools, reason = "independent columns of a catalogue")]
pub(super) struct Role {
    pub(super) name: String,
    pub(super) comment: String,
    pub(super) is_superuser: bool,
    pub(super) can_log_in: bool,
    pub(super) has_expired: bool,
    pub(super) connection_limit: i32,
    /// Whether the administrator has its privileges, and can make it an owner.
    pub(super) is_inherited: bool,
    /// Whether the administrator can change, grant and drop it.
    pub(super) is_manageable: bool,
}

#[derive(Debug, Deserialize)]
#[expect(clippy::struct_excessive_bools, reason = "independent columns of a catalogue")]
pub(super) struct Database {
    pub(super) comment: String,
    pub(super) owner: Role,
    pub(super) connection_limit: i32,
    pub(super) allows_connections: bool,
    /// Whether `PUBLIC` has any privilege on it.
    pub(super) is_public: bool,
    /// Whether it is a template, or a database that administrators connect to.
    pub(super) is_system: bool,
    pub(super) owner_has_privileges: bool,
    /// Whether a setting of the database, or of the role of the same name, makes the transactions
    /// of that role read-only.
    pub(super) is_read_only: bool,
}

impl Survey {
    pub(super) async fn take(server: &Server, name: &str) -> Result<Self, Failure> {
        server.fetch(&include_str!("survey.sql").replace("$name", &literal(name))).await
    }

    /// The statement that gives the administrator the privileges of a role.
    pub(super) fn join(&self, role: &str) -> String {
        // Since version 16, the grant decides about inheritance, and its default can be off.
        let options = if self.version >= 16 { " WITH INHERIT TRUE, SET TRUE" } else { "" };
        format!("GRANT {} TO CURRENT_USER{options}", identifier(role))
    }

    /// Makes statements run with the privileges of a role. A membership for that purpose ends
    /// within their transaction.
    pub(super) fn acting_for(&self, role: &Role, statements: &str) -> String {
        if role.is_inherited {
            return statements.to_owned();
        }
        format!(
            "{}; {statements}; REVOKE {} FROM CURRENT_USER",
            self.join(&role.name),
            identifier(&role.name)
        )
    }
}

impl Database {
    /// PostgreSQL sets this limit before it deletes the files of a database.
    pub(super) fn is_invalid(&self) -> bool {
        self.connection_limit == -2
    }
}
