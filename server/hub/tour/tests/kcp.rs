//! A program that does not start is reported with its own words. The tests of the hub cover one
//! that does.

use counterpart_hub_tour::kcp::Kcp;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;

#[tokio::test]
async fn a_failed_start_shows_the_end_of_the_log_and_leaves_no_folder() {
    let folder = tempfile::tempdir().unwrap();
    let program = folder.path().join("kcp");
    let missing = Kcp::start(&program).await.unwrap_err().to_string();
    assert!(missing.starts_with(&format!("`{}`: No such file", program.display())), "{missing}");

    let script = r#"#!/bin/sh
        [ "$1" != --version ] || exec echo kcp version v1.36.0+kcp-v0.32.3
        until [ "$1" = --root-directory ]; do shift; done
        echo first line; seq 100; echo "cannot write to $2" >&2; exit 3"#;
    std::fs::write(&program, script).unwrap();
    std::fs::set_permissions(&program, PermissionsExt::from_mode(0o700)).unwrap();
    let error = Kcp::start(&program).await.unwrap_err().to_string();
    assert!(
        error.contains("exited unexpectedly (exit status: 3)") && !error.contains("first line"),
        "{error}"
    );
    assert!(!Path::new(error.split_once("100\ncannot write to ").unwrap().1).exists());
}
