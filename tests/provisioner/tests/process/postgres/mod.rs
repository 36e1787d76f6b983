//! Databases on a real PostgreSQL server, over TLS and with an administrator who is no superuser.

mod connections;
mod control_plane;
mod damage;
mod interruptions;
mod ownership;
mod removal;
mod scene;
