//! Kills a writing process, and checks that every acknowledged change is there.

use crate::file::{ask, directory};
use crate::open_file;
use crate::suite::world::{entry, event, new_bundle, new_cloud};
use counterpart::server::Transaction;
use counterpart_store::{AuditLog, Change, Database, Outbox, Source, Store, Verdict};
use std::io::{BufRead, BufReader, Write};
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;

const FILE: &str = "COUNTERPART_STORE_CRASH_FILE";

/// The process that is killed. It writes and prints each committed slug.
async fn write_until_killed(path: &Path) {
    let store = open_file(path).await;
    let mut writers = Vec::new();
    for writer in 0..4 {
        let store = store.clone();
        writers.push(tokio::spawn(async move {
            for number in 0..u64::MAX {
                write(&store, &format!("b-{}-{writer}-{number}", std::process::id())).await;
            }
        }));
    }
    for writer in writers {
        writer.await.expect("writes on");
    }
}

async fn write(store: &Database, slug: &str) {
    let bundle = new_bundle(slug);
    let id = bundle.id.get().to_string();
    let cloud = new_cloud(slug, Source::Bundle(bundle.id, None));
    let mut change = store.begin().await.expect("begin");
    change.insert_bundle(bundle).await.expect("insert");
    change.insert_cloud(cloud).await.expect("insert");
    change
        .append(Some(entry(&id)), Some(event("ProviderBundleCreated", &id)))
        .await
        .expect("append");
    change.commit().await.expect("commit");
    let mut out = std::io::stdout().lock();
    writeln!(out, "committed {slug}").and_then(|()| out.flush()).expect("say it");
}

/// Runs the test below as the writing process, and kills it. Returns the slugs that it printed.
fn run_and_kill(path: &Path, after: Duration) -> Vec<String> {
    let mut command = Command::new(std::env::current_exe().expect("this program"));
    command
        .args(["crash::acknowledged_changes_survive_a_kill", "--exact", "--nocapture"])
        .env(FILE, path);
    let mut child = command.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().expect("start");
    let out = BufReader::new(child.stdout.take().expect("its output"));
    let lines = out.lines().map_while(Result::ok);
    let mut slugs =
        lines.filter_map(|line| line.split_once("committed ").map(|(_, slug)| slug.to_owned()));
    // The pause begins once it is writing, however long its start takes.
    let first: Vec<String> = slugs.by_ref().take(6).collect();
    let said = std::thread::spawn(move || first.into_iter().chain(slugs).collect());
    std::thread::sleep(after);
    child.kill().expect("kill");
    child.wait().expect("wait");
    said.join().expect("read what it said")
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
async fn acknowledged_changes_survive_a_kill() {
    if let Some(path) = std::env::var_os(FILE) {
        return write_until_killed(Path::new(&path)).await;
    }
    let directory = directory();
    let path = directory.path().join("store.db");
    let mut acknowledged = Vec::new();
    for round in 0..4 {
        acknowledged.extend(run_and_kill(&path, Duration::from_millis(250 + 90 * round)));
        let store = open_file(&path).await;
        let there: Vec<String> = store
            .bundles(None, 100_000)
            .await
            .expect("read")
            .rows
            .iter()
            .map(|row| row.slug.to_string())
            .collect();
        for slug in &acknowledged {
            assert!(there.binary_search(slug).is_ok(), "{slug} was acknowledged");
        }
        let written = i64::try_from(there.len()).expect("few");
        assert!(
            matches!(store.verify().await.expect("verify"), Verdict::Sound(head) if head.sequence == written)
        );
        assert_eq!(store.lag().await.expect("lag").pending, written.unsigned_abs());
        assert_eq!(store.clouds(None, 100_000).await.expect("Clouds").rows.len(), there.len());
        store.close().await;
        drop(store);
        assert_eq!(ask(&path, "PRAGMA integrity_check").await, "ok");
    }
    assert!(acknowledged.len() > 20, "it wrote something: {}", acknowledged.len());
}
