//! Access, outages and replicas on each combination of engines, and the moves between them.

mod administrators;
mod files;
mod moving;
mod outages;
mod replicas;
mod revocation;
mod take_over;
mod upgrade;
mod withdrawal;

use counterpart_provider_bundles_tests::process::{Caller, Server, World, eventually};
use nix::sys::signal::Signal;

const BUNDLES: &str = "/v1/provider-bundles";

/// Runs `relationships touch` or `relationships delete` for one line.
fn change(world: &World, command: &str, relationship: &str) -> String {
    world.write("change.txt", relationship);
    world.done(&["relationships", command, "change.txt"])
}

async fn read_status(caller: &Caller, id: &str) -> u16 {
    caller.get(&format!("{BUNDLES}/{id}")).await.status
}

/// Sends SIGHUP, and waits until the relationships file is loaded.
async fn reload(server: &Server) {
    let loads = || server.said().matches("relationships file loaded").count();
    let before = loads();
    server.signal(Signal::SIGHUP);
    eventually("the file is loaded again", async || loads() > before).await;
}

/// Subject, operation and relation of the audit rows about a relationship.
fn audited(world: &World, relationship: &str) -> Vec<String> {
    let export = world.done(&["audit", "export"]);
    let rows = export.lines().map(|line| serde_json::from_str::<serde_json::Value>(line).unwrap());
    let describe = |row: serde_json::Value| {
        ["subject", "operation", "relation"].map(|name| row[name].as_str().unwrap()).join(" ")
    };
    rows.filter(|row| row["object"] == relationship).map(describe).collect()
}

async fn metric(server: &Server, name: &str) -> u64 {
    let text = server.caller().get("/metrics").await.text;
    let value = text.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' '));
    value.unwrap_or_else(|| panic!("no {name}: {text}")).parse().unwrap()
}

async fn is_ready(server: &Server) -> bool {
    server.caller().get("/readyz").await.status == 200
}

/// Waits until a caller gets a decision again, which has to be the right one.
async fn recovers_to(caller: &Caller, id: &str, expected: u16) {
    let status = eventually("a decision", async || {
        Some(read_status(caller, id).await).filter(|status| *status < 500)
    });
    assert_eq!(status.await, expected);
}
