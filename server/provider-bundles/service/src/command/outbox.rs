//! `counterpart-server outbox`

use super::{change_database, read_database};
use crate::settings::DatabaseFlag;
use counterpart_process::command::{CommandResult, print};
use counterpart_store::{Event, EventState, Outbox};

#[derive(Debug, clap::Subcommand)]
pub(super) enum Command {
    /// Print undelivered events, oldest first, as tab-separated columns: ID, state, failed
    /// attempts, time, name, bundle or Cloud ID, request ID, last error. Works while a server is
    /// running
    List {
        #[command(flatten)]
        database: DatabaseFlag,
        /// Print only dead events
        #[arg(long)]
        dead: bool,
        /// Maximum number of events
        #[arg(long, default_value_t = 100)]
        limit: u32,
    },
    /// Retry dead events; works while a server is running
    Redrive {
        #[command(flatten)]
        database: DatabaseFlag,
        /// ID of the event to retry [default: all dead events]
        id: Option<i64>,
    },
}

pub(super) fn run(command: Command) -> CommandResult {
    match command {
        Command::List { database, dead, limit } => read_database(database, async |store| {
            let events = store.events(dead.then_some(EventState::Dead), limit).await?;
            print(&events.iter().map(format_columns).collect::<String>())
        }),
        Command::Redrive { database, id } => {
            change_database(&database.into_database()?, async |store| {
                print(&format!("events to retry: {}\n", store.redrive(id).await?))
            })
        }
    }
}

fn format_columns(event: &Event) -> String {
    let Event { id, name, aggregate, data: _, request_id, at, attempts, state, last_error } = event;
    let state = match state {
        EventState::Pending => "pending",
        EventState::Dead => "dead",
    };
    let at = humantime::format_rfc3339_micros(*at);
    let error = last_error.as_deref().unwrap_or("-");
    format!(
        "{id}\t{state}\t{attempts}\t{at}\t{name}\t{aggregate}\t{request_id}\t{}\n",
        error.escape_debug()
    )
}
