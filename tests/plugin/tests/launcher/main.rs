//! The launcher with real processes: what it refuses to start, and what it survives.

mod dependencies;
mod installation;
mod lock_files;
mod mutations;
mod operations;
mod sockets;
mod starts;
mod support;
mod trust;
