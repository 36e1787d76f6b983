//! `counterpart-server audit`

use super::archive_file::{self, Extent, Unsound};
use super::logged_heads::LoggedHeads;
use super::{archive, moved, read_database, runtime, warn};
use crate::settings::DatabaseFlag;
use counterpart_process::Failure;
use counterpart_process::command::{CommandResult, print};
use counterpart_store::{AuditHead, AuditLog, AuditRow, Database, Decision, Location, Verdict};
use serde_json::json;
use std::cmp::Ordering;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

/// Rows that a command holds in memory at the same time.
pub(super) const BATCH: u32 = 500;

#[derive(Debug, clap::Subcommand)]
pub(super) enum Command {
    /// Verify the hash chain. Exits with 0 if it's intact, 1 if it's broken, or 2 if it's
    /// unreadable
    ///
    /// `sound: 1204 rows, head 5f0c…` means that each row matches its hash. Only `--heads`
    /// detects a chain that was shortened or rewritten by someone with full access to the database.
    ///
    /// `broken at 817: …` means that row 817 is the first that doesn't match its hash. Run
    /// `audit list --after 810` to see the surrounding rows.
    Verify {
        #[command(flatten)]
        database: DatabaseFlag,
        /// Archives to verify as well, oldest first. The database must pick up where the last one
        /// ends
        archives: Vec<PathBuf>,
        /// Server log with earlier heads, all of which must be part of the chain
        ///
        /// Every `1204 rows, head 5f0c…` in the file counts, so it can also hold earlier output of
        /// this command. Heads of archived rows need their archives.
        #[arg(long, value_name = "FILE")]
        heads: Option<PathBuf>,
    },
    /// Verify archives without a database. Uses the same exit codes as `verify`
    VerifyArchives {
        /// Consecutive archives, oldest first. `-` for stdin isn't supported, so pass a compressed
        /// file as `<(zcat FILE)`
        #[arg(required = true)]
        archives: Vec<PathBuf>,
    },
    /// Verify the log, write its oldest rows to a new file, and remove them from the database
    Archive(archive::Flags),
    /// Print rows as tab-separated columns: sequence, time, decision, relation, subject, object,
    /// item count, changed properties, correlation ID, request ID
    ///
    /// For grants and revocations made by the relationships file, the subject is `file:PATH`. For
    /// those made by a command, it's `operator:` followed by `user@machine` or the value of
    /// `--author`. That name isn't authenticated.
    ///
    /// `relationships take-over` starts by writing one row for itself, plus one for each
    /// difference.
    List {
        #[command(flatten)]
        database: DatabaseFlag,
        /// Skip rows up to this sequence number
        #[arg(long, default_value_t = 0)]
        after: i64,
        /// Maximum number of rows
        #[arg(long, default_value_t = 100)]
        limit: u32,
    },
    /// Print all rows as JSON, one object per line
    Export(DatabaseFlag),
}

pub(super) fn run(command: Command) -> CommandResult {
    match command {
        Command::Verify { database, archives, heads } => {
            let location = database.into_database()?;
            moved::refuse_if_moved(&location)?;
            runtime()?
                .block_on(async { report(verify(&location, &archives, heads.as_deref()).await) })
        }
        Command::VerifyArchives { archives } => report(
            archive_file::verify_all(&archives, &mut LoggedHeads::default())
                .map(|all| all.iter().map(ToString::to_string).collect()),
        ),
        Command::Archive(flags) => archive::run(flags),
        Command::List { database, after, limit } => read_database(database, async |store| {
            warn_of_archived(&store, after).await?;
            let rows = store.rows(after, limit).await?;
            print(&rows.iter().map(format_columns).collect::<String>())
        }),
        Command::Export(database) => read_database(database, export),
    }
}

async fn verify(
    location: &Location,
    archives: &[PathBuf],
    heads: Option<&Path>,
) -> Result<String, Unsound> {
    let mut logged = heads.map(LoggedHeads::read).transpose()?.unwrap_or_default();
    let matched = heads.map(|_| format!("\nlogged heads: {}", logged.summary()));
    let extent = archive_file::verify_all(archives, &mut logged)?;
    let store = Database::open_to_read(location).await.map_err(Failure::from)?;
    let head = verified_head(&store).await?;
    let anchor = store.audit_anchor().await.map_err(Failure::from)?;
    if let Some(Extent { end, .. }) = extent.filter(|extent| extent.end != anchor) {
        let reason = format!(
            "the database doesn't start where the last archive ends: {}",
            explain_gap(&end, &anchor)
        );
        return Err(Unsound::Broken { sequence: end.sequence.saturating_add(1), reason });
    }
    logged.check_rest(&store, &anchor, &head).await?;

    let beginning = if anchor.sequence == 0 {
        String::new()
    } else {
        format!("\narchived: {}", format_head(&anchor))
    };
    Ok(format_head(&head) + &beginning + &matched.unwrap_or_default())
}

/// Describes the mismatch between the `end` of the last archive and the `anchor` of the database.
fn explain_gap(end: &AuditHead, anchor: &AuditHead) -> String {
    let last = end.sequence;
    let archived = anchor.sequence;
    match archived.cmp(&last) {
        Ordering::Greater => {
            format!("rows up to {archived} have been archived; pass the later archives too")
        }
        Ordering::Less => format!(
            "it hasn't archived rows {} to {last}, perhaps because an older backup was restored; \
             verify it without the archives for these rows",
            archived + 1
        ),
        Ordering::Equal => {
            format!(
                "its row {last} has a different hash, so the archive belongs to a different log"
            )
        }
    }
}

/// Prints a warning if rows after `after` are archived, and therefore missing from the output.
async fn warn_of_archived(store: &Database, after: i64) -> Result<(), Failure> {
    let archived = store.audit_anchor().await?.sequence;
    if archived > after.max(0) {
        warn(&format!("rows up to {archived} have been archived"));
    }
    Ok(())
}

pub(super) async fn verified_head(store: &Database) -> Result<AuditHead, Unsound> {
    match store.verify().await.map_err(Failure::from)? {
        Verdict::Sound(head) => Ok(head),
        Verdict::Broken { sequence, reason } => Err(Unsound::Broken { sequence, reason }),
    }
}

fn report(verdict: Result<String, Unsound>) -> CommandResult {
    let (text, code) = match verdict {
        Ok(summary) => (format!("sound: {summary}\n"), 0),
        Err(unsound @ Unsound::Broken { .. }) => (format!("{unsound}\n"), 1),
        Err(unsound @ Unsound::Unreadable(_)) => (format!("{unsound}\n"), 2),
    };
    _ = print(&text)?;
    Ok(ExitCode::from(code))
}

/// The head of the chain as the command and the log print it, so that an operator can compare the
/// two.
pub(crate) fn format_head(head: &AuditHead) -> String {
    format!("{} rows, head {}", head.sequence, head.hash_text())
}

async fn export(store: Database) -> CommandResult {
    let mut after = 0;
    warn_of_archived(&store, after).await?;
    loop {
        let rows = store.rows(after, BATCH).await?;
        let Some(last) = rows.last() else { return Ok(ExitCode::SUCCESS) };
        after = last.sequence;
        let lines: Vec<_> = rows.iter().map(|row| to_json(row).to_string() + "\n").collect();
        _ = print(&lines.concat())?;
    }
}

fn decision(row: &AuditRow) -> &'static str {
    match row.decision {
        Decision::Granted => "granted",
        Decision::Denied => "denied",
    }
}

fn format_columns(row: &AuditRow) -> String {
    let or_dash = |text: Option<String>| text.unwrap_or_else(|| "-".to_owned());
    let columns = [
        row.sequence.to_string(),
        humantime::format_rfc3339_micros(row.at).to_string(),
        decision(row).to_owned(),
        row.relation.clone(),
        row.subject.clone(),
        row.object.clone(),
        or_dash(row.item_count.map(|count| count.to_string())),
        or_dash((!row.fields.is_empty()).then(|| row.fields.join(","))),
        or_dash(row.correlation_id.clone()),
        row.request_id.clone(),
    ];
    columns.map(|column| column.escape_debug().to_string()).join("\t") + "\n"
}

pub(super) fn to_json(row: &AuditRow) -> serde_json::Value {
    json!({
        "sequence": row.sequence,
        "at": humantime::format_rfc3339_micros(row.at).to_string(),
        "decision": decision(row),
        "relation": row.relation,
        "operation": row.operation,
        "subject": row.subject,
        "object": row.object,
        "item_count": row.item_count,
        "fields": row.fields,
        "correlation_id": row.correlation_id,
        "request_id": row.request_id,
    })
}
