//! Chooses among the hosts of a URL such as
//! `postgres://shop@db1,db2:6432/shop?target_session_attrs=read-write`.

use std::io::{self, ErrorKind};
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use sqlx::postgres::{PgConnectOptions, PgConnection};
use sqlx::{ConnectOptions, Connection, Row};

use super::explain;

/// At least one host. Clones share which one was suitable last.
#[derive(Clone)]
pub(super) struct Hosts {
    all: Vec<PgConnectOptions>,
    /// Tried first, so that only one connection waits for a dead host.
    current: Arc<AtomicUsize>,
    target: Target,
}

/// The value of `target_session_attrs`, or what the program needs in its place.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Target {
    Any,
    ReadWrite,
    ReadOnly,
    Primary,
    Standby,
    /// Like `ReadWrite`, although the URL allows any host.
    NeededForWrites,
}

impl Hosts {
    pub(super) fn new(first: PgConnectOptions, target: Target) -> Self {
        Self { all: vec![first], current: Arc::default(), target }
    }

    pub(super) fn append(&mut self, others: Self) {
        self.all.extend(others.all);
    }

    pub(super) fn map(self, adjust: impl Fn(PgConnectOptions) -> PgConnectOptions) -> Self {
        Self { all: self.all.into_iter().map(adjust).collect(), ..self }
    }

    /// A single host is used as it is, so that a program can report why it cannot write there.
    pub(super) fn for_writing(self) -> Self {
        let has_choice = self.all.len() > 1 && self.target == Target::Any;
        if has_choice { Self { target: Target::NeededForWrites, ..self } } else { self }
    }

    pub(super) fn current(&self) -> &PgConnectOptions {
        &self.all[self.current.load(Ordering::Relaxed)]
    }

    /// The hosts as a URL lists them.
    pub(super) fn names(&self) -> String {
        self.all.iter().map(name).collect::<Vec<_>>().join(",")
    }

    /// Connects to the first suitable host. The timeout applies to each.
    pub(super) async fn connect(&self, timeout: Duration) -> Result<PgConnection, sqlx::Error> {
        let first = self.current.load(Ordering::Relaxed);
        let count = self.all.len();
        let mut reasons = Vec::new();
        for index in (first..count).chain(0..first) {
            let host = &self.all[index];
            let connected =
                tokio::time::timeout(timeout, Box::pin(self.target.connect(host))).await;
            match connected.unwrap_or_else(|_| Err(no_response(timeout))) {
                Ok(connection) => {
                    self.current.store(index, Ordering::Relaxed);
                    return Ok(connection);
                }
                Err(error) if count == 1 => return Err(error),
                Err(error) => reasons.push(format!("{}: {}", name(host), explain(&error))),
            }
        }
        Err(io::Error::other(reasons.join("; ")).into())
    }
}

impl Target {
    pub(super) fn parse(value: &str) -> Option<Self> {
        match value {
            "any" => Some(Self::Any),
            "read-write" => Some(Self::ReadWrite),
            "read-only" => Some(Self::ReadOnly),
            "primary" => Some(Self::Primary),
            "standby" => Some(Self::Standby),
            _ => None,
        }
    }

    async fn connect(self, host: &PgConnectOptions) -> Result<PgConnection, sqlx::Error> {
        // A hot standby would refuse the query if the user's default level is serializable.
        const STATE: &str = "SET TRANSACTION ISOLATION LEVEL READ COMMITTED; \
             SELECT pg_is_in_recovery(), current_setting('transaction_read_only')::boolean";
        let mut connection = host.connect().await?;
        if self == Self::Any {
            return Ok(connection);
        }
        let rows = sqlx::raw_sql(STATE).fetch_all(&mut connection).await?;
        let state = rows.first().ok_or(sqlx::Error::RowNotFound)?;
        let is_standby: bool = state.try_get(0)?;
        let is_read_only: bool = state.try_get(1)?;
        let objection = match self {
            Self::ReadWrite | Self::NeededForWrites | Self::Primary if is_standby => {
                "it is a hot standby"
            }
            Self::ReadWrite | Self::NeededForWrites if is_read_only => "it is read-only",
            Self::ReadOnly if !is_read_only => "it accepts writes",
            Self::Standby if !is_standby => "it is a primary",
            _ => return Ok(connection),
        };
        // The host is unsuitable, whether or not it gets the farewell.
        let _ = connection.close().await;

        let conflict = match self {
            Self::NeededForWrites => "and this program has to write",
            _ => "which `target_session_attrs` excludes",
        };
        Err(io::Error::other(format!("{objection}, {conflict}")).into())
    }
}

/// One URL for each host of a URL.
pub(super) fn split_url(text: &str) -> Vec<String> {
    let Some((scheme, rest)) = text.split_once("://") else { return vec![text.to_owned()] };
    let (authority, tail) = rest.split_at(rest.find(['/', '?']).unwrap_or(rest.len()));
    let (credentials, hosts) = authority.split_at(authority.rfind('@').map_or(0, |at| at + 1));
    hosts.split(',').map(|host| format!("{scheme}://{credentials}{host}{tail}")).collect()
}

fn name(host: &PgConnectOptions) -> String {
    match host.get_socket() {
        Some(folder) => folder.display().to_string().replace('/', "%2F"),
        None => format!("{}:{}", host.get_host(), host.get_port()),
    }
}

fn no_response(timeout: Duration) -> sqlx::Error {
    io::Error::new(ErrorKind::TimedOut, format!("no response within {} seconds", timeout.as_secs()))
        .into()
}
