//! Compares the embedded authorization with SpiceDB and with a plain implementation.

mod contract;
mod plain;
mod spicedb;
