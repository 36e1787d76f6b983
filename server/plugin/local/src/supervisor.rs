//! The process that runs the user's command, and outlives the provider.
//!
//! A command knows nothing about providers, so the supervisor does for it what the [list of
//! notes](crate::application) does itself: it holds the lock that proves that the application runs,
//! and adds the time to each line of the log. It ends when all processes of the command have ended.

use std::fs::File;
use std::io::{self, BufRead, BufReader, PipeReader, Read};
use std::os::unix::process::CommandExt;
use std::path::PathBuf;
use std::process::{ExitCode, Stdio};
use std::thread::{self, JoinHandle};
use std::time::Duration;

use counterpart_plugin_sdk::redacted;
use rustix::process::{Pid, Signal, WaitOptions, WaitStatus, getpid, kill_process, setsid, wait};
use tokio::signal::unix::{SignalKind, signal};
use tokio::time::{Instant, sleep};

use crate::application::{lock, log, run_with};
use crate::command::Launch;
use crate::group::Group;
use crate::process::Process;
use crate::site::{Site, write};

/// The first argument of the program that runs the supervisor. The second one is the folder of its
/// files.
pub const COMMAND: &str = "supervise";

/// Longer lines of the command are split.
const MAX_LINE: u64 = 64 << 10;

/// Time that killed processes have to end.
const AFTER_KILL: Duration = Duration::from_secs(10);
const PAUSE: Duration = Duration::from_millis(25);

/// Runs the command that is described on standard input, until it ends or the supervisor receives
/// `SIGTERM`.
pub fn run(folder: PathBuf) -> ExitCode {
    run_with(supervise(Site { folder }))
}

async fn supervise(site: Site) -> io::Result<()> {
    // Signals for the provider or its terminal must not reach the application.
    setsid()?;
    let mut stop = signal(SignalKind::terminate())?;
    let mut child_ended = signal(SignalKind::child())?;
    let launch: Launch = serde_json::from_reader(io::stdin().lock())?;
    let lock = lock(&site).await?;
    write(&site.process(), &Process { id: Some(getpid().as_raw_pid()), port: launch.port })?;
    let (mut family, group) = Family::start(&launch, lock.try_clone()?)?;
    while family.status.is_none() {
        tokio::select! {
            _ = stop.recv() => break,
            _ = child_ended.recv() => family.reap(),
        }
    }
    group.signal(Signal::TERM);
    let has_stopped =
        family.end(Signal::TERM, Duration::from_secs(launch.stop_seconds.into())).await;
    drop(group);
    if !has_stopped {
        log(&format!(
            "the command has not stopped within {} s, and is killed",
            launch.stop_seconds
        ));
        family.end(Signal::KILL, AFTER_KILL).await;
    }
    log(&match family.status.map(|status| (status.exit_status(), status.terminating_signal())) {
        Some((Some(code), _)) => format!("the command has ended with exit code {code}"),
        Some((_, Some(signal))) => format!("the command was ended by signal {signal}"),
        _ => "the command cannot be killed".to_owned(),
    });
    Ok(())
}

/// The command and all processes that descend from it.
struct Family {
    leader: Pid,
    guard: Option<Pid>,
    /// Nothing while the command runs.
    status: Option<WaitStatus>,
    /// Ends when the last process has closed its output.
    output: JoinHandle<()>,
}

impl Family {
    fn start(launch: &Launch, lock: File) -> io::Result<(Self, Group)> {
        // Processes that leave the group, as daemons do, become children of the supervisor when
        // their parents end.
        #[cfg(target_os = "linux")]
        let _ = rustix::process::set_child_subreaper(Some(getpid()));
        let (program, arguments) =
            launch.arguments.split_first().ok_or(io::ErrorKind::InvalidInput)?;
        let (reader, writer) = io::pipe()?;
        let mut command = launch.command(program);
        command
            .args(arguments)
            .process_group(0)
            .stdin(Stdio::null())
            .stdout(writer.try_clone()?)
            .stderr(writer);
        let started = command.spawn().map(|child| Pid::from_child(&child));
        let leader = started.map_err(|error| {
            io::Error::other(redacted(&format!("`{program}` cannot be started: {error}")))
        })?;
        let group = Group::new(leader, lock.into());
        let output = thread::Builder::new().spawn(|| copy_to_log(reader))?;
        Ok((
            Self { leader, guard: group.guard.as_ref().map(Pid::from_child), status: None, output },
            group,
        ))
    }

    fn reap(&mut self) {
        while let Ok(Some((id, status))) = wait(WaitOptions::NOHANG) {
            if id == self.leader {
                self.status = Some(status);
            }
        }
    }

    /// Waits for the end of all processes, and sends a signal to those that have left the group.
    /// Returns whether they ended.
    async fn end(&mut self, signal: Signal, limit: Duration) -> bool {
        let end = Instant::now() + limit;
        let mut signalled = Vec::new();
        loop {
            self.reap();
            let left: Vec<Child> =
                children().into_iter().filter(|child| Some(child.id) != self.guard).collect();
            if self.status.is_some() && self.output.is_finished() && left.is_empty() {
                return true;
            }
            // Once only: many programs skip their cleanup at a second signal.
            for child in left.iter().filter(|child| child.group != self.leader) {
                if !signalled.contains(&child.id) {
                    let _ = kill_process(child.id, signal);
                    signalled.push(child.id);
                }
            }
            if Instant::now() >= end {
                return false;
            }
            sleep(PAUSE).await;
        }
    }
}

/// A child of the supervisor. Its id is not used again before the supervisor has waited for it.
struct Child {
    id: Pid,
    group: Pid,
}

/// Empty on systems without `/proc`, where the supervisor adopts no processes either.
fn children() -> Vec<Child> {
    let number = |text: &str| Pid::from_raw(text.parse().ok()?);
    let child = |entry: std::fs::DirEntry| {
        let id = number(entry.file_name().to_str()?)?;
        let line = std::fs::read(entry.path().join("stat")).ok()?;
        let line = String::from_utf8_lossy(&line);
        // The name in parentheses is followed by the state, the parent and the group.
        let mut fields = line.rsplit_once(") ")?.1.split(' ').skip(1).map(number);
        (fields.next()?? == getpid()).then_some(Child { id, group: fields.next()?? })
    };
    std::fs::read_dir("/proc").into_iter().flatten().flatten().filter_map(child).collect()
}

fn copy_to_log(output: PipeReader) {
    let mut output = BufReader::new(output);
    let mut line = Vec::new();
    while let Ok(1..) = (&mut output).take(MAX_LINE).read_until(b'\n', &mut line) {
        log(redacted(&String::from_utf8_lossy(&line)).trim_end());
        line.clear();
    }
}
