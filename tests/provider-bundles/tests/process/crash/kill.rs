//! The server is killed repeatedly while many clients write. No acknowledged change may be lost.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use counterpart_provider_bundles_tests::process::{Caller, MARK, World, content, eventually};
use serde_json::Value;
use tokio::task::JoinSet;

use super::audit;
use super::ledger::{Deed, Entry, Fate};
use super::worker::Worker;
use super::writers::versions;

const KILLS: u64 = 20;
/// A busy machine does less between two kills, and needs more of them to reach this number of
/// changes.
const CHANGES: usize = 100;
const WORKERS: usize = 8;

#[tokio::test(flavor = "multi_thread")]
async fn acknowledged_changes_survive_kills() {
    let world = World::new();
    let mut workers: Vec<_> = (0..WORKERS).map(Worker::new).collect();
    for round in 0..KILLS * 10 {
        if round >= KILLS
            && workers.iter().map(|worker| acknowledged(&worker.entries)).sum::<usize>() > CHANGES
        {
            break;
        }
        let server = world.serve();
        let mut working = JoinSet::new();
        for worker in workers.drain(..) {
            let caller = world.caller(&server, worker.subject);
            working.spawn(worker.work(caller));
        }
        // Each round is killed at another moment, and each run at the same ones.
        tokio::time::sleep(Duration::from_millis(200 + round * 137 % 400)).await;
        server.kill();
        workers = working.join_all().await;
        let (code, text) = world.run(&["audit", "verify"]);
        assert_eq!(code, Some(0), "after {round} kills: {text}");
    }
    let server = world.serve();
    eventually("the outbox drains", async || world.done(&["outbox", "list"]).is_empty()).await;
    let entries: Vec<_> = workers.into_iter().flat_map(|worker| worker.entries).collect();
    let rows = audit::rows(&world);
    each_deed_is_written_down_once(&entries, &rows);
    let ada = world.caller(&server, "ada");
    let bundles = listed(&ada, "/v1/provider-bundles").await;
    let mut clouds = listed(&ada, "/v1/clouds").await;
    clouds.extend(listed(&world.caller(&server, "zoe"), "/v1/clouds").await);
    let model = Model::of(&rows, &entries, &ids(&bundles, &clouds));
    what_is_there_is_what_happened(&bundles, &clouds, &model);
    contents_are_what_was_acknowledged(&ada, &entries, &model).await;
    assert_eq!(
        world.done(&["relationships", "export"]).lines().map(str::trim).collect::<BTreeSet<_>>(),
        model.grants()
    );
    server.stop().await;
    assert!(world.done(&["audit", "verify"]).starts_with("sound: "));
}

fn acknowledged(entries: &[Entry]) -> usize {
    entries.iter().filter(|entry| matches!(entry.fate, Fate::Acknowledged(_))).count()
}

/// Whether the audit entry belongs to a change.
fn is_deed(row: &Value) -> bool {
    let (kind, what) = row["relation"].as_str().unwrap().split_once('.').unwrap();
    row["decision"] == "granted" && what != "read" && kind != "relationship"
}

fn each_deed_is_written_down_once(entries: &[Entry], rows: &[Value]) {
    let mut by_request: BTreeMap<&str, Vec<&Value>> = BTreeMap::new();
    for row in rows.iter().filter(|row| is_deed(row)) {
        by_request.entry(row["request_id"].as_str().unwrap()).or_default().push(row);
    }
    let acknowledged = acknowledged(entries);
    let mut unknown = 0;
    let mut done = 0;
    for entry in entries {
        let written = by_request.remove(&*entry.request).unwrap_or_default();
        match entry.fate {
            Fate::Acknowledged(_) => assert_eq!(written.len(), 1, "{entry:?}: {written:?}"),
            Fate::Refused => assert!(written.is_empty(), "{entry:?}: {written:?}"),
            Fate::Unknown => assert!(written.len() <= 1, "{entry:?}: {written:?}"),
        }
        for row in &written {
            assert_eq!(row["relation"], entry.deed.relation(), "{entry:?}");
            assert_eq!(row["subject"], format!("user:{}", entry.subject), "{entry:?}");
        }
        unknown += usize::from(entry.fate == Fate::Unknown);
        done += usize::from(entry.fate == Fate::Unknown && !written.is_empty());
    }
    assert!(by_request.is_empty(), "nobody asked for {by_request:?}");
    assert!(
        acknowledged > CHANGES && unknown > 20,
        "there was no load: {acknowledged} acknowledged, {unknown} unknown"
    );
    println!("{acknowledged} acknowledged, {unknown} without an answer, of which {done} were done");
}

/// The expected objects according to the audit log.
#[derive(Default)]
struct Model {
    /// By object: its creator and the number of changes.
    live: BTreeMap<String, (String, u64)>,
}

impl Model {
    fn of(rows: &[Value], entries: &[Entry], ids: &BTreeMap<String, String>) -> Self {
        let entries: BTreeMap<_, _> =
            entries.iter().map(|entry| (&*entry.request, entry)).collect();
        let mut model = Self::default();
        for row in rows.iter().filter(|row| is_deed(row)) {
            let entry = entries[row["request_id"].as_str().unwrap()];
            let object = entry.object(ids);
            match entry.deed {
                Deed::CreateBundle | Deed::CreateCloud => {
                    assert!(
                        model.live.insert(object, (format!("user:{}", entry.subject), 0)).is_none()
                    );
                }
                Deed::Publish(_) | Deed::Pin(_) => model.live.get_mut(&object).unwrap().1 += 1,
                Deed::DeleteBundle | Deed::DeleteCloud => {
                    assert!(model.live.remove(&object).is_some());
                }
            }
        }
        model
    }

    /// The objects of a type with their number of changes.
    fn live(&self, kind: &str) -> BTreeMap<&str, u64> {
        let own = self.live.iter().filter_map(|(object, (_, changes))| {
            let (own, id) = object.split_once(':').unwrap();
            (own == kind).then_some((id, *changes))
        });
        own.collect()
    }

    /// The expected lines of exported relationships.
    fn grants(&self) -> BTreeSet<&str> {
        // The memory is freed when the test process ends.
        let leak = |text: String| &*text.leak();
        let mut lines = BTreeSet::from(["relationships: |-"]);
        lines.extend(
            ["ada", "zoe"].map(|name| leak(format!("platform:plexsphere#admin@user:{name}"))),
        );
        lines.insert("platform:plexsphere#auditor@user:oscar");
        for (object, (creator, _)) in &self.live {
            if object.starts_with("cloud:") {
                lines.insert(leak(format!("{object}#cloud_admin@{creator}")));
            } else {
                lines.insert(leak(format!("{object}#parent@platform:plexsphere")));
                lines.insert(leak(format!("{object}#bundle_admin@{creator}")));
            }
        }
        lines
    }
}

/// IDs by type and slug.
fn ids(bundles: &[Value], clouds: &[Value]) -> BTreeMap<String, String> {
    let named = |kind: &'static str, row: &Value| {
        let slug = row["slug"].as_str().unwrap().trim_end_matches(MARK).trim_end_matches('-');
        (format!("{kind}:{slug}"), row["id"].as_str().unwrap().to_owned())
    };
    let bundles = bundles.iter().map(|row| named("provider_bundle", row));
    bundles.chain(clouds.iter().map(|row| named("cloud", row))).collect()
}

fn what_is_there_is_what_happened(bundles: &[Value], clouds: &[Value], model: &Model) {
    let found: BTreeMap<_, _> = bundles
        .iter()
        .map(|row| (row["id"].as_str().unwrap(), row["latest_version"].as_u64().unwrap() - 1))
        .collect();
    assert_eq!(found, model.live("provider_bundle"));
    // The only change of a Cloud is that it is pinned to version 2.
    let is_pinned = |row: &Value| u64::from(row["provider_bundle_version"] == 2);
    let found: BTreeMap<_, _> =
        clouds.iter().map(|row| (row["id"].as_str().unwrap(), is_pinned(row))).collect();
    assert_eq!(found, model.live("cloud"));
}

/// All rows of a listing.
async fn listed(caller: &Caller, path: &str) -> Vec<Value> {
    let mut all = Vec::new();
    let mut cursor = String::new();
    loop {
        let page = caller.get(&format!("{path}?limit=200{cursor}")).await.json();
        all.extend(page["items"].as_array().unwrap().iter().cloned());
        match page["next_cursor"].as_str() {
            Some(next) => cursor = format!("&cursor={next}"),
            None => return all,
        }
    }
}

async fn contents_are_what_was_acknowledged(ada: &Caller, entries: &[Entry], model: &Model) {
    let live = model.live("provider_bundle");
    let mut published: BTreeMap<&str, BTreeMap<u64, Value>> = BTreeMap::new();
    for entry in entries {
        if let (Deed::Publish(number), Fate::Acknowledged(answer)) = (&entry.deed, &entry.fate) {
            let version = answer["latest_version"].as_u64().unwrap();
            published.entry(&entry.object).or_default().insert(version, content(*number));
        }
    }
    for (id, acknowledged) in published.into_iter().filter(|(id, _)| live.contains_key(id)) {
        let found = versions(ada, id).await;
        assert!(
            acknowledged.iter().all(|(version, content)| found.get(version) == Some(content)),
            "{id}: {found:?}"
        );
    }
}
