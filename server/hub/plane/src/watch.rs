//! Sends changes to clients as they happen.
//!
//! A watch first gets the changes that it has missed from a log, and then new ones from a channel.
//! A change is only sent to the channels of its table and workspace, so watches elsewhere do not
//! add to the cost of a write.

use crate::failure::Failure;
use crate::json::ValueExt as _;
use crate::plane::Shared;
use crate::request::Options;
use crate::scope::Scope;
use crate::state::State;
use crate::store::{Key, parse};
use axum::body::Body;
use axum::response::{IntoResponse, Response};
use futures_util::{StreamExt as _, stream};
use serde_json::{Value, json};
use std::collections::{HashMap, VecDeque};
use std::convert::Infallible;
use std::fmt::Display;
use std::sync::Arc;
use std::time::{Duration, SystemTime};
use tokio::sync::mpsc::{Receiver, Sender, channel};
use tokio::time::{Instant, timeout_at};

/// The size of the log in bytes.
const MAX_LOGGED: usize = 32 << 20;
/// A watch that falls behind by this many changes ends, and its client continues from the log.
const MAX_BEHIND: usize = 1024;
const JSON: [(&str, &str); 1] = [("content-type", "application/json")];

#[derive(Debug, Default)]
pub(crate) struct Changes {
    /// The version of the latest change.
    pub(crate) version: u64,
    /// The log lacks changes up to this version.
    forgotten: u64,
    log: VecDeque<Arc<Change>>,
    logged: usize,
    /// Channels by table and workspace. The workspace is empty for watches of all tenants.
    watches: HashMap<(String, String), Vec<Sender<Arc<Change>>>>,
}

#[derive(Debug)]
struct Change {
    key: Key,
    version: u64,
    old: Option<Arc<str>>,
    new: Option<Arc<str>>,
    size: usize,
}

struct Watch {
    shared: Shared,
    scope: Scope,
    changes: Receiver<Arc<Change>>,
    end: Instant,
    wants_bookmark: bool,
}

impl Changes {
    /// Versions start at the time in microseconds, so those of an earlier process count as too old.
    pub(crate) fn new() -> Self {
        let version = SystemTime::UNIX_EPOCH
            .elapsed()
            .unwrap_or_default()
            .as_micros()
            .try_into()
            .unwrap_or_default();
        Self { version, forgotten: version, ..Self::default() }
    }

    /// Announces a change with the next version.
    pub(crate) fn publish(&mut self, key: &Key, old: Option<Arc<str>>, new: Option<Arc<str>>) {
        self.version += 1;
        let size = old.iter().chain(&new).map(|text| text.len()).sum();
        let change = Arc::new(Change { key: key.clone(), version: self.version, old, new, size });
        for cluster in [key.cluster.clone(), String::new()] {
            if let Some(watches) = self.watches.get_mut(&(key.table.clone(), cluster)) {
                watches.retain(|watch| watch.try_send(change.clone()).is_ok());
            }
        }
        self.logged += size;
        self.log.push_back(change);
        while let Some(oldest) = self.log.pop_front_if(|_| self.logged > MAX_LOGGED) {
            self.logged -= oldest.size;
            self.forgotten = oldest.version;
        }
    }

    /// Their clients continue from the log.
    pub(crate) fn end_watches(&mut self, table: &str) {
        self.watches.retain(|(watched, _), _| watched != table);
    }

    /// Returns `None` if the log lacks some changes after the version.
    fn after(&self, version: u64) -> Option<impl Iterator<Item = &Arc<Change>>> {
        let start = self.log.partition_point(|change| change.version <= version);
        (self.forgotten..=self.version).contains(&version).then(|| self.log.range(start..))
    }

    fn subscribe(&mut self, key: &Key) -> Receiver<Arc<Change>> {
        let (sender, receiver) = channel(MAX_BEHIND);
        let watches = self.watches.entry((key.table.clone(), key.cluster.clone())).or_default();
        watches.retain(|watch| !watch.is_closed());
        watches.push(sender);
        receiver
    }
}

pub(crate) fn start(
    shared: Shared,
    state: &mut State,
    scope: Scope,
    options: &Options,
) -> Response {
    let from = options
        .resource_version
        .parse()
        .ok()
        .filter(|version| *version > 0 && !options.send_initial_events);
    let mut past: Vec<String> = match from.map(|version| state.changes.after(version)) {
        None => {
            state.selected(&scope).map(|(_, text)| object_line("ADDED", &scope, text)).collect()
        }
        Some(Some(changes)) => changes.filter_map(|change| event(state, &scope, change)).collect(),
        Some(None) => {
            return (
                JSON,
                line("ERROR", Failure::new(410, "Expired", "too old resource version").0),
            )
                .into_response();
        }
    };
    if options.send_initial_events {
        // As in kcp, the bookmark's version differs from those of all objects.
        state.changes.version += 1;
        past.push(bookmark(state, &scope, json!({"k8s.io/initial-events-end": "true"})));
    }
    let changes = state.changes.subscribe(&scope.key);
    let end = Instant::now() + Duration::from_secs(options.timeout_seconds.unwrap_or(1800).into());
    let wants_bookmark = options.allow_watch_bookmarks && !options.send_initial_events;
    let lines =
        stream::unfold(Watch { shared, scope, changes, end, wants_bookmark }, Watch::next_line);
    (JSON, Body::from_stream(stream::iter(past).chain(lines).map(Ok::<_, Infallible>)))
        .into_response()
}

impl Watch {
    async fn next_line(mut self) -> Option<(String, Self)> {
        while let Ok(change) = timeout_at(self.end, self.changes.recv()).await {
            let line = event(&self.shared.lock(), &self.scope, &*change?);
            if let Some(line) = line {
                return Some((line, self));
            }
        }
        // The bookmark is only true if no change has arrived before it was made.
        let line = bookmark(&self.shared.lock(), &self.scope, Value::Null);
        self.changes.close();
        (self.wants_bookmark && self.changes.is_empty()).then_some((line, self))
    }
}

fn event(state: &State, scope: &Scope, change: &Change) -> Option<String> {
    let is_selected = |text: &&str| state.selects(scope, &change.key, text);
    match (change.old.as_deref().filter(is_selected), change.new.as_deref().filter(is_selected)) {
        (None, new) => Some(object_line("ADDED", scope, new?)),
        (Some(_), Some(new)) => Some(object_line("MODIFIED", scope, new)),
        (Some(old), None) => {
            let mut old = parse(old);
            old["metadata"]["resourceVersion"] = change.version.to_string().into();
            Some(object_line("DELETED", scope, &old.to_string()))
        }
    }
}

fn bookmark(state: &State, scope: &Scope, annotations: Value) -> String {
    let mut metadata = json!({"resourceVersion": state.changes.version.to_string()});
    metadata.set("annotations", annotations);
    line(
        "BOOKMARK",
        json!({"apiVersion": scope.kind.api_version(), "kind": scope.kind.name(), "metadata": metadata}),
    )
}

fn object_line(kind: &str, scope: &Scope, text: &str) -> String {
    scope
        .present(parse(text))
        .map_or_else(|failure| line("ERROR", failure.0), |object| line(kind, object))
}

fn line(kind: &str, object: impl Display) -> String {
    format!("{{\"type\":\"{kind}\",\"object\":{object}}}\n")
}
