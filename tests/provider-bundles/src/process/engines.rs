//! The engines of a [`World`](crate::process::World).

/// A database and a checker.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Engines {
    pub(crate) postgres: bool,
    pub(crate) spicedb: bool,
}

impl Engines {
    /// SQLite and the embedded checker.
    pub const EMBEDDED: Self = Self { postgres: false, spicedb: false };
    /// PostgreSQL and the embedded checker.
    pub const POSTGRES: Self = Self { postgres: true, spicedb: false };
    /// SQLite and SpiceDB.
    pub const SPICEDB: Self = Self { postgres: false, spicedb: true };
    /// The only combination that allows several replicas.
    pub const POSTGRES_AND_SPICEDB: Self = Self { postgres: true, spicedb: true };
}
