//! The limit of the operating system on open files, which include connections.

/// Raises the limit of this process to `wanted`, or as far as the system allows. Returns the limit
/// that is in force.
///
/// Many systems start a process with 1,024 files for the sake of `select`, and let it ask for more.
pub fn allow_open_files(wanted: usize) -> usize {
    let limit = rlimit::increase_nofile_limit(wanted as u64);
    limit.map_or(wanted, |limit| usize::try_from(limit).unwrap_or(usize::MAX))
}
