//! Concurrent writes, racing deletions and killed processes: all acknowledged changes last, and no
//! others happen.

mod audit;
mod kill;
mod ledger;
mod races;
mod tampering;
mod worker;
mod writers;
