//! Starts a server in a process of its own, and reads the resources that the process uses.

use std::io::{BufRead, BufReader};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use counterpart_test_support::connection::Connection;

use crate::Outcome;
use crate::by_hand::Audit;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Side {
    /// The service of this repository.
    Ours,
    /// The handwritten server.
    ByHand(Audit),
}

impl Side {
    /// In the order of the table.
    pub(crate) const ALL: [Self; 3] =
        [Self::Ours, Self::ByHand(Audit::Kept), Self::ByHand(Audit::None)];

    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Ours => "this service",
            Self::ByHand(Audit::Kept) => "by hand",
            Self::ByHand(Audit::None) => "by hand, no audit log",
        }
    }
}

/// A running server. It is killed when the value is dropped.
#[derive(Debug)]
pub(crate) struct Target {
    pub(crate) side: Side,
    pub(crate) address: SocketAddr,
    child: Child,
    log: PathBuf,
}

/// Memory of a process in kilobytes.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Memory {
    /// Resident memory at present.
    pub(crate) resident: u64,
    /// The highest resident memory so far.
    pub(crate) peak: u64,
}

impl Target {
    /// Starts a server with a database, and waits until it listens.
    pub(crate) fn start(
        side: Side,
        server: &Path,
        database: &Path,
        secret: &Path,
    ) -> Outcome<Self> {
        let command = match side {
            Side::Ours => ours(server, &format!("sqlite://{}", database.display()), secret),
            Side::ByHand(audit) => by_hand(audit, database, secret)?,
        };
        Self::spawn(side, command, &database.with_extension("log"))
    }

    pub(crate) fn spawn(side: Side, mut command: Command, log: &Path) -> Outcome<Self> {
        let failed = || {
            format!(
                "{} does not listen: {}",
                side.name(),
                std::fs::read_to_string(log).unwrap_or_default()
            )
        };
        let file = std::fs::File::create(log).map_err(|error| error.to_string())?;
        let child = command.stdout(Stdio::piped()).stderr(file).spawn();
        let mut child =
            child.map_err(|error| format!("{} does not start: {error}", side.name()))?;
        let mut line = String::new();
        if let Some(out) = child.stdout.as_mut() {
            BufReader::new(out).read_line(&mut line).map_err(|error| error.to_string())?;
        }
        let address = line
            .trim()
            .strip_prefix("listening on http://")
            .and_then(|address| address.parse().ok());
        let address = address.ok_or_else(failed)?;
        Ok(Self { side, address, child, log: log.to_owned() })
    }

    /// CPU time of the process, including time in the kernel.
    pub(crate) fn cpu(&self) -> Outcome<Duration> {
        Ok(cpu_of(&self.read("stat")?))
    }

    pub(crate) fn memory(&self) -> Outcome<Memory> {
        let status = self.read("status")?;
        let named = |name: &str| {
            let line = status.lines().find_map(|line| line.strip_prefix(name))?;
            line.trim_start_matches(':').split_whitespace().next()?.parse().ok()
        };
        match (named("VmRSS"), named("VmHWM")) {
            (Some(resident), Some(peak)) => Ok(Memory { resident, peak }),
            _ => Err("the system does not say what memory a process holds".to_owned()),
        }
    }

    fn read(&self, name: &str) -> Outcome<String> {
        let path = format!("/proc/{}/{name}", self.child.id());
        std::fs::read_to_string(&path).map_err(|error| format!("{path}: {error}"))
    }

    /// Waits until the work that continues after responses is done.
    pub(crate) fn settle(&self) -> Outcome {
        if self.side != Side::Ours {
            return Ok(());
        }
        for _ in 0..1200 {
            if self.metric("counterpart_outbox_lag_seconds")? == Some(0.0) {
                return Ok(());
            }
            std::thread::sleep(Duration::from_millis(100));
        }
        Err("the outbox does not drain".to_owned())
    }

    /// The sum over all labels.
    pub(crate) fn metric(&self, name: &str) -> Outcome<Option<f64>> {
        let request = format!("GET /metrics HTTP/1.1\r\nHost: {}\r\n\r\n", self.address);
        let mut connection = Connection::open(self.address)?;
        let metrics = connection.ask(request.as_bytes())?;
        let lines = metrics.lines().filter(|line| line.split(['{', ' ']).next() == Some(name));
        Ok(lines
            .filter_map(|line| line.rsplit(' ').next()?.parse::<f64>().ok())
            .reduce(|sum, value| sum + value))
    }

    /// Adds the last error of the log, which has the cause of a failed request.
    pub(crate) fn explain(&self, failure: &str) -> String {
        let log = std::fs::read_to_string(&self.log).unwrap_or_default();
        format!(
            "{failure}\n{}",
            log.lines().rfind(|line| line.contains(" ERROR ")).unwrap_or_default()
        )
    }
}

/// The CPU time in the file `stat` of a process, with that of its children that have ended.
pub(crate) fn cpu_of(stat: &str) -> Duration {
    let fields = stat.rsplit(") ").next().unwrap_or_default().split(' ');
    // User and system time in hundredths of a second.
    let ticks: u64 = fields.skip(11).take(4).filter_map(|field| field.parse::<u64>().ok()).sum();
    Duration::from_millis(ticks * 10)
}

impl Drop for Target {
    fn drop(&mut self) {
        // The process may have ended already.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

pub(crate) fn ours(server: &Path, database_url: &str, secret: &Path) -> Command {
    let mut command = Command::new(server);
    command.args(["serve", "--listen", "127.0.0.1:0", "--database-url"]);
    command.arg(database_url).arg("--jwt-secret-file").arg(secret);
    command
}

fn by_hand(audit: Audit, database: &Path, secret: &Path) -> Outcome<Command> {
    let mut command = Command::new(std::env::current_exe().map_err(|error| error.to_string())?);
    command
        .arg("by-hand")
        .arg("--database")
        .arg(database)
        .arg("--secret")
        .arg(secret)
        .arg("--audit");
    command.arg(match audit {
        Audit::Kept => "kept",
        Audit::None => "none",
    });
    Ok(command)
}
