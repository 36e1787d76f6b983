//! Ends a test program that hangs, so that the run still finishes, and shows which test it was.

use std::fs::{self, OpenOptions};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::process::Child;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::time::{Duration, SystemTime};

use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;
use wait4::{ResUse, Wait4};

use super::report;

/// Each test prints a line when it ends. The slowest ones take a few minutes on a busy machine.
pub(super) const SILENCE: Duration = Duration::from_mins(20);

/// Waits for a program, and kills it once the whole run has made no progress for as long as `limit`.
///
/// Its own silence proves nothing, since it can wait for the build folder that another suite holds.
/// Progress is output in any log next to its own, or a changed file in one of the `builds`.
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
            let logs = log.parent().unwrap_or(log);
            let latest =
                || builds.iter().map(|one| last_change(one)).fold(last_change(logs), Ord::max);
            falls_silent(latest, limit, &ended) && kill(process, Signal::SIGKILL).is_ok()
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
fn falls_silent(
    last_change: impl Fn() -> SystemTime,
    limit: Duration,
    ended: &Receiver<()>,
) -> bool {
    let mut remaining = limit;
    while ended.recv_timeout(remaining) == Err(RecvTimeoutError::Timeout) {
        remaining = limit.saturating_sub(last_change().elapsed().unwrap_or_default());
        if remaining.is_zero() {
            return true;
        }
    }
    false
}

/// Returns the time of the latest change at or below a path. That doesn't depend on the layout of
/// a build directory, which Cargo may change.
fn last_change(path: &Path) -> SystemTime {
    let Ok(metadata) = path.symlink_metadata() else { return SystemTime::UNIX_EPOCH };
    let entries = metadata.is_dir().then(|| fs::read_dir(path).ok()).flatten();
    let below = entries.into_iter().flatten().flatten().map(|entry| last_change(&entry.path()));
    below.chain(metadata.modified()).max().unwrap_or(SystemTime::UNIX_EPOCH)
}

#[cfg(test)]
mod tests {
    use std::os::unix::process::ExitStatusExt;
    use std::process::Command;

    use super::*;
    use crate::workspace::{cargo, target};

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
    fn a_build_and_a_rebuild_are_progress() {
        let folder = target().join("tmp/xtask-progress");
        fs::create_dir_all(folder.join("src")).unwrap();
        let manifest = "[package]\nname = 'tiny'\nedition = '2024'\n[workspace]\n";
        fs::write(folder.join("Cargo.toml"), manifest).unwrap();

        for code in ["", "pub struct Edit;"] {
            fs::write(folder.join("src/lib.rs"), code).unwrap();
            let edited = last_change(&folder);
            let mut build = cargo();
            build.args(["check", "--quiet", "--target-dir=target"]).current_dir(&folder);
            assert!(build.env_remove("CARGO_BUILD_BUILD_DIR").status().unwrap().success());
            assert!(last_change(&folder.join("target/debug")) > edited);
        }
    }
}
