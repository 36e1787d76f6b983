//! Ends a test program that hangs, so that the run still finishes, and shows which test it was.

use std::fs::{self, OpenOptions};
use std::io::{self, Write};
use std::path::Path;
use std::process::Child;
use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::time::{Duration, Instant};

use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;
use wait4::{ResUse, Wait4};

use super::report;

/// Each test prints a line when it ends. The slowest ones take a few minutes on a busy machine.
pub(super) const SILENCE: Duration = Duration::from_mins(20);

const PAUSE: Duration = Duration::from_millis(500);

/// Waits for a program, and kills it once it has written nothing to its log for as long as `limit`.
pub(super) fn wait_unless_silent(
    program: Child,
    log: &Path,
    limit: Duration,
) -> io::Result<ResUse> {
    let process = Pid::from_raw(program.id().cast_signed());
    let (running, ended) = mpsc::channel();
    let (usage, was_killed) = std::thread::scope(|scope| {
        let watcher = scope.spawn(move || {
            falls_silent(log, limit, &ended) && kill(process, Signal::SIGKILL).is_ok()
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
fn falls_silent(log: &Path, limit: Duration, ended: &Receiver<()>) -> bool {
    let mut known_length = 0;
    let mut last_output = Instant::now();
    while ended.recv_timeout(PAUSE) == Err(RecvTimeoutError::Timeout) {
        let length = fs::metadata(log).map_or(0, |log| log.len());
        if length != known_length {
            (known_length, last_output) = (length, Instant::now());
        } else if last_output.elapsed() >= limit {
            return true;
        }
    }
    false
}

#[cfg(test)]
mod tests {
    use std::os::unix::process::ExitStatusExt;
    use std::process::Command;

    use super::*;
    use crate::workspace::target;

    #[test]
    fn only_a_program_that_stays_silent_is_killed() {
        let log = target().join("tmp/xtask-watch.log");
        fs::create_dir_all(log.parent().unwrap()).unwrap();
        fs::write(&log, "").unwrap();
        let sleep = |seconds| Command::new("sleep").arg(seconds).spawn().unwrap();

        assert!(wait_unless_silent(sleep("1"), &log, SILENCE).unwrap().status.success());
        assert_eq!(fs::read_to_string(&log).unwrap(), "");

        let hanging = wait_unless_silent(sleep("600"), &log, Duration::from_secs(1)).unwrap();
        assert_eq!(hanging.status.signal(), Some(9));
        assert_eq!(fs::read_to_string(&log).unwrap(), "killed after 1.0 s without output\n");
    }
}
