//! Two checkouts with one state on a real PostgreSQL server.
