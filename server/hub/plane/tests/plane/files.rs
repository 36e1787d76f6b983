//! The program never replaces a file that isn't its own.

use std::fs::{self, Permissions};
use std::io::{BufRead as _, BufReader};
use std::os::unix::fs::PermissionsExt as _;
use std::path::Path;
use std::process::{Command, Stdio};

/// Starts the program with a file, and stops it again. Returns its error, if it didn't listen.
fn refusal(flags: &[&str], file: &Path) -> Option<String> {
    let mut command = Command::new(env!("CARGO_BIN_EXE_counterpart-plane"));
    command.args(["--listen", "127.0.0.1:0"]);
    for flag in flags {
        command.arg(flag).arg(file);
    }
    let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    let listens = BufReader::new(child.stdout.take().unwrap()).lines().next().is_some();
    if listens {
        child.kill().unwrap();
    }
    let errors = child.wait_with_output().unwrap().stderr;
    (!listens).then(|| String::from_utf8(errors).unwrap())
}

#[test]
fn a_file_of_the_user_is_refused_and_kept() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("mine");
    let merged = "server: http://kcp-admin:a@127.0.0.1:1\nserver: https://prod.test";
    for (flag, text, reason) in [
        ("--kubeconfig", "kind: Config", "would be replaced"),
        ("--kubeconfig", merged, "would be replaced"),
        ("--data", "[1,2]", "not a data file"),
    ] {
        fs::write(&file, text).unwrap();
        let error = refusal(&[flag], &file).unwrap();
        assert!(error.contains(reason), "{error}");
        assert_eq!(fs::read_to_string(&file).unwrap(), text);
    }
}

#[test]
fn a_new_data_file_is_not_replaced_by_the_kubeconfig() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("both");
    let error = refusal(&["--data", "--kubeconfig"], &file).unwrap();
    assert!(error.contains("would be replaced"), "{error}");
}

#[test]
fn its_own_kubeconfig_is_replaced_by_a_private_one() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("admin.kubeconfig");
    assert_eq!(refusal(&["--kubeconfig"], &file), None);
    let first = fs::read(&file).unwrap();

    fs::set_permissions(&file, Permissions::from_mode(0o644)).unwrap();
    assert_eq!(refusal(&["--kubeconfig"], &file), None);
    assert_ne!(fs::read(&file).unwrap(), first);
    assert_eq!(file.metadata().unwrap().permissions().mode() & 0o777, 0o600);
}
