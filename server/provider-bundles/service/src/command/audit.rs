//! `counterpart-server audit`

use super::{read_database, runtime};
use crate::settings::DatabaseFlag;
use counterpart_process::Failure;
use counterpart_process::command::{CommandResult, print};
use counterpart_store::{AuditHead, AuditLog, AuditRow, Database, Decision, Location, Verdict};
use serde_json::json;
use std::process::ExitCode;

/// Rows that `export` holds in memory at the same time.
const BATCH: u32 = 500;

#[derive(Debug, clap::Subcommand)]
pub(super) enum Command {
    /// Check the hash chain; exit status 0: sound, 1: broken, 2: unreadable
    Verify(DatabaseFlag),
    /// Print rows as tab-separated columns: sequence, time, decision, relation, subject, object, number of items, changed
    /// properties, correlation id, request id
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
    /// Print all rows, each as a JSON object on its own line
    Export(DatabaseFlag),
}

pub(super) fn run(command: Command) -> CommandResult {
    match command {
        Command::Verify(flag) => {
            let location = flag.into_database()?;
            runtime()?.block_on(async { report(verify(&location).await) })
        }
        Command::List { database, after, limit } => read_database(database, async |store| {
            let rows = store.rows(after, limit).await?;
            print(&rows.iter().map(format_columns).collect::<String>())
        }),
        Command::Export(database) => read_database(database, export),
    }
}

async fn verify(location: &Location) -> Result<Verdict, Failure> {
    Ok(Database::open_to_read(location).await?.verify().await?)
}

fn report(verdict: Result<Verdict, Failure>) -> CommandResult {
    let (text, code) = match verdict {
        Ok(Verdict::Sound(head)) => (format!("sound: {}\n", format_head(&head)), 0),
        Ok(Verdict::Broken { sequence, reason }) => (format!("broken at {sequence}: {reason}\n"), 1),
        Err(failure) => (format!("unreadable: {failure}\n"), 2),
    };
    print(&text)?;
    Ok(ExitCode::from(code))
}

/// The head of the chain as the command and the log print it, so that an operator can compare the two.
pub(crate) fn format_head(head: &AuditHead) -> String {
    let hash = head.hash.map(|byte| format!("{byte:02x}")).concat();
    format!("{} rows, head {hash}", head.sequence)
}

async fn export(store: Database) -> CommandResult {
    let mut after = 0;
    loop {
        let rows = store.rows(after, BATCH).await?;
        let Some(last) = rows.last() else { return Ok(ExitCode::SUCCESS) };
        after = last.sequence;
        let lines: Vec<_> = rows.iter().map(|row| to_json(row).to_string() + "\n").collect();
        print(&lines.concat())?;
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

fn to_json(row: &AuditRow) -> serde_json::Value {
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
