//! Ends a test program that hangs, so that the run still finishes, and shows which test it was.

use std::collections::BTreeSet;
use std::fs::{self, OpenOptions};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::process::Child;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::time::{Duration, Instant, SystemTime};

use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;
use wait4::{ResUse, Wait4};

use super::report;

/// Each test prints a line when it ends. The slowest ones take a few minutes on a busy machine.
pub(super) const SILENCE: Duration = Duration::from_mins(20);

const PAUSE: Duration = Duration::from_secs(1);

/// Waits for a program, and kills it once the whole run has made no progress for as long as `limit`.
///
/// Its own silence proves nothing, since it can wait for the build folder that another suite holds.
/// Progress is output in any log next to its own, and a new file in one of the `builds`.
pub(super) fn wait_unless_silent(
    program: Child,
    log: &Path,
    builds: &[PathBuf],
    limit: Duration,
) -> io::Result<ResUse> {
    let process = Pid::from_raw(program.id().cast_signed());
    let (running, ended) = mpsc::channel();
    let (usage, was_killed) = std::thread::scope(|scope| {
        let watcher = scope.spawn(move || {
            falls_silent(|| last_changes(log, builds), limit, &ended)
                && kill(process, Signal::SIGKILL).is_ok()
        });
        let usage = program.wait4();
        drop(running);
        (usage, watcher.join().unwrap_or_default())
    });
    if was_killed {
        writeln!(
            OpenOptions::new().append(true).open(log)?,
            "killed after {} without output",
            report::duration(limit)
        )?;
    }
    usage
}

/// Returns `false` as soon as the program has ended, which closes the channel.
fn falls_silent<T: PartialEq>(
    state: impl Fn() -> T,
    limit: Duration,
    ended: &Receiver<()>,
) -> bool {
    let mut known = state();
    let mut last_progress = Instant::now();
    while ended.recv_timeout(PAUSE) == Err(RecvTimeoutError::Timeout) {
        let present = state();
        if present != known {
            known = present;
            last_progress = Instant::now();
        } else if last_progress.elapsed() >= limit {
            return true;
        }
    }
    false
}

fn last_changes(log: &Path, builds: &[PathBuf]) -> BTreeSet<SystemTime> {
    let logs = log.parent().and_then(|folder| fs::read_dir(folder).ok()).into_iter().flatten();
    let logs = logs.flatten().map(|entry| entry.path());
    let paths = logs.chain(builds.iter().cloned());
    paths.filter_map(|path| fs::metadata(path).ok()?.modified().ok()).collect()
}

#[cfg(test)]
mod tests {
    use std::os::unix::process::ExitStatusExt;
    use std::process::Command;

    use super::*;
    use crate::workspace::target;

    #[test]
    fn only_a_program_that_stays_silent_is_killed() {
        let log = target().join("tmp/xtask-watch/own.log");
        fs::create_dir_all(log.parent().unwrap()).unwrap();
        fs::write(&log, "").unwrap();
        let sleep = |seconds| Command::new("sleep").arg(seconds).spawn().unwrap();

        assert!(wait_unless_silent(sleep("1"), &log, &[], SILENCE).unwrap().status.success());
        assert_eq!(fs::read_to_string(&log).unwrap(), "");

        let hanging = wait_unless_silent(sleep("600"), &log, &[], Duration::from_secs(1)).unwrap();
        assert_eq!(hanging.status.signal(), Some(9));
        assert_eq!(fs::read_to_string(&log).unwrap(), "killed after 1.0 s without output\n");
    }

    #[test]
    fn the_output_and_the_builds_of_other_suites_are_progress() {
        let folder = target().join("tmp/xtask-progress");
        let _ = fs::remove_dir_all(&folder);
        let builds = [folder.join("deps")];
        let log = folder.join("logs/own.log");
        fs::create_dir_all(log.parent().unwrap()).unwrap();

        let mut states = vec![last_changes(&log, &builds)];
        fs::write(log.with_file_name("other.log"), "test a ... ok").unwrap();
        states.push(last_changes(&log, &builds));
        assert_ne!(states[0], states[1]);

        fs::create_dir(&builds[0]).unwrap();
        fs::File::open(&builds[0]).unwrap().set_modified(SystemTime::UNIX_EPOCH).unwrap();
        assert_ne!(states[1], last_changes(&log, &builds));
    }
}
