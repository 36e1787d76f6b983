//! Installs, upgrades and rolls back all three charts against a real Kubernetes API server.

use super::composition::{
    all_charts, bundles, containers, override_all, parent_chart, released_chart,
};
use super::kubernetes::Kubernetes;
use counterpart_test_support::charts::helm::{Helm, Installation};
use counterpart_test_support::wait::eventually_blocking;
use serde_json::{Value, json};

#[test]
fn the_charts_install_upgrade_and_roll_back() {
    let Some(cluster) = Kubernetes::start(&["counterpart", "kedge"]) else { return };
    for (name, current) in all_charts() {
        upgrade_from_release(&cluster, name, &current);
    }
    move_to_spicedb_and_back(&cluster);
    upgrade_parent_chart(&cluster);
}

/// Goes from the released chart to the current one, overrides its variables, and rolls back to
/// each revision.
fn upgrade_from_release(cluster: &Kubernetes, name: &str, current: &Installation) {
    let chart = released_chart(name);
    cluster.deploy("install", &Installation { chart, ..current.clone() });
    let released = cluster.finish_rollout(current);

    // `--reuse-values` also reuses the old chart's defaults, so new values are missing.
    change_values(cluster, current, json!({ "image": "next" }));
    let upgraded = cluster.finish_rollout(current);
    assert_eq!(upgraded[0]["template"]["spec"]["containers"][0]["image"], "next");

    let overrides = override_all(&Helm::find().unwrap().render(current).unwrap());
    let mut with_overrides = current.clone();
    with_overrides.values["extraEnv"] = overrides.clone();
    cluster.deploy("upgrade", &with_overrides);
    let overridden = cluster.finish_rollout(current);
    for container in containers(&overridden[0]["template"]["spec"]) {
        assert_eq!(container["env"], overrides);
    }

    for (revision, expected) in [(2, upgraded), (1, released), (3, overridden)] {
        cluster.roll_back(current, revision);
        assert_eq!(cluster.finish_rollout(current), expected, "revision {revision} of {name}");
    }
    cluster.uninstall(current);
}

fn move_to_spicedb_and_back(cluster: &Kubernetes) {
    let release = Installation { name: "moving", ..bundles(&json!({})) };
    cluster.deploy("install", &release);
    let embedded = cluster.finish_rollout(&release);

    switch_checker(cluster, &release, &with_spicedb());
    switch_checker(cluster, &release, &without_spicedb());
    assert_eq!(cluster.finish_rollout(&release), embedded);

    switch_checker(cluster, &release, &with_spicedb());
    cluster.roll_back(&release, 1);
    wait_for_checker(cluster, &release, &without_spicedb());
    assert_eq!(cluster.finish_rollout(&release), embedded);
}

fn upgrade_parent_chart(cluster: &Kubernetes) {
    let folder = tempfile::tempdir().unwrap();
    let parent = parent_chart(folder.path());
    cluster.deploy("install", &parent);
    let installed = cluster.finish_rollout(&parent);
    assert_eq!(installed.len(), 4);

    let changes = json!({ "counterpart-hub": { "image": "next" }, "second": { "enabled": false } });
    change_values(cluster, &parent, changes);
    assert_eq!(cluster.finish_rollout(&parent).len(), 3);

    cluster.roll_back(&parent, 1);
    assert_eq!(cluster.finish_rollout(&parent), installed);
}

/// Follows the manual's two steps for moving to or from SpiceDB.
fn switch_checker(cluster: &Kubernetes, release: &Installation, values: &Value) {
    let stopped = Installation { values: json!({ "replicas": 0 }), ..release.clone() };
    cluster.deploy("upgrade --reuse-values --wait", &stopped);
    change_values(cluster, release, values.clone());
    wait_for_checker(cluster, release, values);
    cluster.finish_rollout(release);
}

/// Waits until all pods use the permission checker in `values`, without marking any as ready: a
/// real server can't start while one with the other checker holds the database lock.
fn wait_for_checker(cluster: &Kubernetes, release: &Installation, values: &Value) {
    let expects_spicedb = values["spicedb"]["url"] != "";
    let uses_spicedb = |pod: &Value| pod["spec"].to_string().contains("COUNTERPART_SPICEDB_URL");
    eventually_blocking("only pods with the new checker are left", || {
        let pods = cluster.list("pods", release);
        values["replicas"] == pods.len()
            && pods.iter().all(|pod| uses_spicedb(pod) == expects_spicedb)
    });
}

#[track_caller]
fn change_values(cluster: &Kubernetes, release: &Installation, values: Value) {
    cluster.deploy("upgrade --reuse-values", &Installation { values, ..release.clone() });
}

fn with_spicedb() -> Value {
    let spicedb = json!({ "url": "https://spicedb.example", "token": { "secretName": "spicedb" } });
    json!({ "replicas": 2, "spicedb": spicedb })
}

fn without_spicedb() -> Value {
    json!({ "replicas": 1, "spicedb": { "url": "", "token": { "secretName": "" } } })
}
