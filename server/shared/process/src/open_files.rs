//! The limit of the operating system on open files, which include connections.

use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};

/// Raises the limit of this process to `wanted`, or as far as the system allows. Returns the limit
/// that is in force.
///
/// Many systems start a process with 1,024 files for the sake of `select`, and let it ask for more.
pub fn allow_open_files(wanted: usize) -> usize {
    let Rlimit { current, maximum } = getrlimit(Resource::Nofile);
    let allowed = maximum.unwrap_or(u64::MAX).min(wanted.try_into().unwrap_or(u64::MAX));
    let mut limit = current.unwrap_or(u64::MAX);
    if limit < allowed
        && setrlimit(Resource::Nofile, Rlimit { current: Some(allowed), maximum }).is_ok()
    {
        limit = allowed;
    }
    limit.try_into().unwrap_or(usize::MAX)
}
