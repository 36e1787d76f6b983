//! SQL that does not depend on the database engine. It uses the traits [`Session`] and [`Columns`],
//! which each engine implements.

pub(crate) mod access;
pub(crate) mod anchors;
pub(crate) mod announcements;
pub(crate) mod arguments;
pub(crate) mod audit;
mod audit_entry;
pub(crate) mod bundles;
pub(crate) mod chain;
pub(crate) mod clock;
pub(crate) mod clouds;
pub(crate) mod columns;
pub(crate) mod deletions;
pub(crate) mod group_commit;
pub(crate) mod outbox;
pub(crate) mod relationships;
pub(crate) mod session;
pub(crate) mod statement_error;

pub(crate) use self::arguments::Arg;
pub use self::clock::Clock;
pub(crate) use self::session::{Columns, Dialects, Session};
pub(crate) use self::statement_error::StatementError;
