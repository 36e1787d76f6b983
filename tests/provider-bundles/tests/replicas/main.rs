//! Replicas on PostgreSQL and SpiceDB, under load and with faults.

mod crash;
