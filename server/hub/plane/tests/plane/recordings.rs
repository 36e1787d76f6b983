//! Plays the recorded exchanges of a real kcp, which are not part of this repository.

use counterpart_plane::{Plane, Settings};
use counterpart_test_support::components::component;
use std::process::Command;

const PLAYER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/player/replay.py");

/// A kcp with a single shard accepts paths from service accounts. One with several shards does not,
/// nor does this one.
const DIFFERENT: &str = "authorization: 1 of 30 exchanges differ\n  its own workspace, by path\n";

#[tokio::test(flavor = "multi_thread")]
async fn responses_equal_those_of_a_real_kcp() {
    let Some(folder) = component("COUNTERPART_KCP") else { return };
    let Some(python) = component("COUNTERPART_PYTHON") else { return };
    let plane = Plane::start(Settings::default()).await.unwrap();
    let mut player = Command::new(python);
    // `-B` keeps `__pycache__` out of the source tree.
    player
        .args(["-B", PLAYER, "--wait", "2", "--"])
        .arg(folder)
        .args([plane.url(), plane.admin_token()]);
    let output = tokio::task::spawn_blocking(move || player.output()).await.unwrap().unwrap();
    let text = String::from_utf8(output.stdout).unwrap();
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(text.starts_with(DIFFERENT) && text.contains("\nin all: 1 of "), "{text}{errors}");
}
