//! Three replicas on PostgreSQL and SpiceDB.
