//! `counterpart-server migrate-data`

use super::{audit_head, moved, runtime};
use crate::settings::parse_database_url;
use counterpart::server::CursorKeys;
use counterpart_process::Failure;
use counterpart_process::command::{CommandResult, print};
use counterpart_process::settings::SettingsCheck;
use counterpart_store::{Location, Progress};
use std::io::{ErrorKind, Write};
use std::path::Path;
use std::time::{Duration, Instant};

/// Time between two lines of progress within a table.
const PROGRESS_INTERVAL: Duration = Duration::from_secs(2);

#[derive(Debug, clap::Args)]
pub(super) struct Flags {
    /// Source database, as `sqlite://path`
    #[arg(long, value_name = "URL")]
    from: String,
    /// Empty destination database, as `postgres://user@host/name`. You can pass the password in
    /// PGPASSWORD
    #[arg(long, value_name = "URL")]
    to: String,
}

pub(super) fn run(flags: &Flags) -> CommandResult {
    let mut check = SettingsCheck::default();
    let from =
        check.take(parse_database_url("--from", Some(&flags.from)).and_then(|from| match from {
            Location::File(path) => Ok(path),
            Location::Server(_) => Err("--from must start with `sqlite://`".to_owned()),
        }));
    let to = check.take(parse_database_url("--to", Some(&flags.to)).and_then(|to| match to {
        Location::Server(address) => Ok(address),
        Location::File(_) => Err("--to must start with `postgres://`".to_owned()),
    }));
    let (from, to) = check.finish(from.zip(to))?;
    let keys = read_cursor_keys(&from)?;
    let report = runtime()?.block_on(counterpart_store::copy(
        &from,
        &to,
        keys.as_deref(),
        progress_printer(),
    ))?;
    moved::leave_note(&from, &to)?;
    let rows: u64 = report.tables.iter().map(|table| table.copied).sum();
    let cursors = if keys.is_some() {
        "copied"
    } else {
        "not found next to the database file; keep using --cursor-keys-file"
    };
    print(&format!(
        "copied {rows} rows to `{to}`\naudit log: sound: {}\ncursor keys: {cursors}\n\
         use the new URL for the server and all commands; revoking access in `{}` no longer has \
         any effect\n",
        audit_head(&report.head),
        from.display()
    ))
}

/// The keys that a server has created next to its database. With them, the cursors of callers stay
/// valid.
fn read_cursor_keys(database: &Path) -> Result<Option<String>, Failure> {
    let path = database.with_added_extension("cursor-keys");
    let text = match std::fs::read_to_string(&path) {
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(None),
        text => text.map_err(|error| Failure::in_file(&path, &error))?,
    };
    CursorKeys::parse(&text).map_err(|error| Failure::in_file(&path, &error))?;
    Ok(Some(text))
}

fn progress_printer() -> impl FnMut(Progress) + Send {
    let mut printed = Instant::now();
    move |progress| {
        if progress.copied == progress.total || printed.elapsed() >= PROGRESS_INTERVAL {
            printed = Instant::now();
            // A closed terminal is no reason to give up the copy.
            let _ = writeln!(
                std::io::stderr(),
                "{}: {} of {} rows",
                progress.table,
                progress.copied,
                progress.total
            );
        }
    }
}
