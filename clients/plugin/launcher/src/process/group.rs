//! The process group of a provider.

use std::fs;
use std::process::Command;
use std::sync::Once;
use std::time::{Duration, Instant};

use nix::sys::signal::{Signal, killpg};
use nix::unistd::Pid;

/// Time between SIGTERM and SIGKILL.
pub(super) const GRACE: Duration = Duration::from_secs(5);

const POLL: Duration = Duration::from_millis(20);

#[derive(Debug)]
pub(super) struct Group {
    id: Pid,
    /// Many tools stop cleaning up when they receive a second SIGTERM.
    termination: Once,
}

impl Group {
    pub(super) fn new(id: Pid) -> Self {
        Self { id, termination: Once::new() }
    }

    pub(super) fn id(&self) -> Pid {
        self.id
    }

    pub(super) fn terminate(&self) {
        self.termination.call_once(|| {
            let _ = killpg(self.id, Signal::SIGTERM);
            // A stopped process handles signals only after it was continued.
            let _ = killpg(self.id, Signal::SIGCONT);
        });
    }

    pub(super) fn kill(&self) {
        let _ = killpg(self.id, Signal::SIGKILL);
    }

    /// Terminates the members, and blocks until they have ended or were killed after [`GRACE`].
    pub(super) fn end(&self) {
        if killpg(self.id, None).is_err() {
            return;
        }
        self.terminate();
        let limit = Instant::now() + GRACE;
        while !self.members().is_empty() && Instant::now() < limit {
            std::thread::sleep(POLL);
        }
        self.kill();
    }

    /// The running members. Zombies do not count: in a container without an init process they stay
    /// forever.
    pub(super) fn members(&self) -> Vec<Pid> {
        let all = if cfg!(target_os = "linux") { read_proc() } else { run_ps() };
        let members =
            all.into_iter().filter(|process| process.group == self.id && !process.is_zombie);
        members.map(|process| process.id).collect()
    }
}

#[derive(Debug, PartialEq)]
struct Entry {
    id: Pid,
    group: Pid,
    is_zombie: bool,
}

impl Entry {
    fn parse(id: &str, group: &str, state: &str) -> Option<Self> {
        let id = Pid::from_raw(id.parse().ok()?);
        let group = Pid::from_raw(group.parse().ok()?);
        Some(Self { id, group, is_zombie: state.starts_with(['Z', 'X']) })
    }
}

fn read_proc() -> Vec<Entry> {
    let read = |folder: fs::DirEntry| {
        let id: u32 = folder.file_name().to_str()?.parse().ok()?;
        let stat = fs::read(folder.path().join("stat")).ok()?;
        // `ID (NAME) STATE PARENT GROUP …`, where the name can contain anything.
        let stat = String::from_utf8_lossy(&stat);
        let mut fields = stat.rsplit_once(") ")?.1.split(' ');
        let state = fields.next()?;
        Entry::parse(&id.to_string(), fields.nth(1)?, state)
    };
    fs::read_dir("/proc").into_iter().flatten().flatten().filter_map(read).collect()
}

fn run_ps() -> Vec<Entry> {
    let output =
        Command::new("/bin/ps").args(["-A", "-o", "pid=", "-o", "pgid=", "-o", "stat="]).output();
    output.map_or_default(|output| parse_ps(&String::from_utf8_lossy(&output.stdout)))
}

fn parse_ps(table: &str) -> Vec<Entry> {
    let parse = |line: &str| {
        let mut fields = line.split_whitespace();
        Entry::parse(fields.next()?, fields.next()?, fields.next()?)
    };
    table.lines().filter_map(parse).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_table_of_ps_is_parsed() {
        let entry =
            |id, is_zombie| Entry { id: Pid::from_raw(id), group: Pid::from_raw(70), is_zombie };
        assert_eq!(
            parse_ps("   70    70 Ss\n12071    70 Z+\n\n"),
            [entry(70, false), entry(12071, true)]
        );
    }
}
