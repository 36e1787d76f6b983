//! The releases of this repository's providers.

use std::fs;
use std::process::Command;

use counterpart_test_signing::Authority;
use counterpart_test_support::programs::program;
use counterpart_test_support::root;

use super::{Checkout, NAMED_SIGNER, SIGNER};

#[test]
fn what_the_release_workflow_packs_installs() {
    let authority = Authority::new();
    let checkout = Checkout::trusting(&authority);
    let manifest = fs::read_to_string(root().join("server/plugin/local/Cargo.toml")).unwrap();
    let version = manifest
        .lines()
        .find_map(|line| line.strip_prefix("version = "))
        .unwrap()
        .trim_matches('"');
    let mut dist = Command::new(program("xtask"));
    dist.args(["dist", "--tag", &format!("provider-local-v{version}"), "--program"]);
    dist.arg(program("counterpart-plugin-local")).env("CARGO_TARGET_DIR", checkout.path(""));
    let output = dist.output().unwrap();
    assert!(output.status.success(), "{output:?}");

    let workflow = fs::read_to_string(root().join(".github/workflows/release.yml")).unwrap();
    let list =
        workflow.split_once("name: List the archives").unwrap().1.split_once("run: ").unwrap().1;
    let mut shell = Command::new("sh");
    shell.args(["-c", list.lines().next().unwrap()]).current_dir(checkout.path("archives"));
    assert!(shell.status().unwrap().success());
    let checksums = fs::read(checkout.path("archives/checksums.txt")).unwrap();
    checkout.write("archives/checksums.txt.sigstore.json", authority.sign(&checksums, SIGNER));

    let line = format!("install archives/checksums.txt {NAMED_SIGNER} --trust-root root.json");
    checkout.prints(0, &line, &[&format!("installed `local` {version}")]);
}
