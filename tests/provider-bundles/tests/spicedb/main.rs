//! Compares the embedded authorization with SpiceDB and with a plain implementation, and tests the
//! client of the service against SpiceDB.

mod client;
mod contract;
mod plain;
mod spicedb;
