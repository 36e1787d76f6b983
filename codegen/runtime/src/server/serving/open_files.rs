//! Fits the number of connections to the files that the process may open.
//!
//! At that limit `accept` fails, so callers would wait instead of getting the status 503, and
//! handlers could open neither files nor connections of their own.

use super::limits::ConnectionLimits;

/// The application keeps a quarter of the files, up to this number.
const OTHER_FILES: usize = 512;

pub(super) fn fit(mut limits: ConnectionLimits) -> ConnectionLimits {
    let wanted = limits.connections.saturating_add(limits.overload_connections);
    let files = allow(wanted.saturating_add(OTHER_FILES));
    let affordable = files - OTHER_FILES.min(files / 4);
    if affordable < wanted {
        limits.overload_connections = limits.overload_connections.min(affordable / 2);
        limits.connections = limits.connections.min(affordable - limits.overload_connections);
        tracing::info!(
            files,
            connections = limits.connections,
            "the limit on open files allows fewer connections"
        );
    }
    limits
}

/// Raises the soft limit to `wanted`, or as far as the hard limit allows. Returns the limit that is
/// in force.
fn allow(wanted: usize) -> usize {
    let limit = rlimit::increase_nofile_limit(wanted as u64);
    limit.map_or(wanted, |limit| usize::try_from(limit).unwrap_or(usize::MAX))
}
