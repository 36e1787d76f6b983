//! Reads the audit log with `counterpart-server audit export`.

use counterpart_provider_bundles_tests::process::World;
use serde_json::Value;

pub(super) fn rows(world: &World) -> Vec<Value> {
    world
        .done(&["audit", "export"])
        .lines()
        .map(|line| serde_json::from_str(line).unwrap())
        .collect()
}
