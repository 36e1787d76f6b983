//! Recovery from each combination of files that a failed apply can leave.

use std::fs;
use std::time::Duration;

use counterpart_tofu::{State, check_recorded};
use tempfile::TempDir;

type File<'a> = (&'a str, &'a str);

const STATE: &str = "terraform.tfstate";
const ERRORED: &str = "copy/_/_/_/_/_/_/errored.tfstate";
const LOG: &str = "apply.log";
const PLANNED: File<'_> = ("planned-creations.txt", "a.b");
const LOCKED: File<'_> = (".terraform.tfstate.lock.info", "");

const OLD: &str = r#"{"serial": 1, "lineage": "a", "resources": []}"#;
const NEW: &str = r#"{"serial": 2, "lineage": "a", "resources": [
    {"mode": "managed", "type": "a", "name": "b", "instances": [{"attributes": {"id": "1"}}]}]}"#;
const CUT: &str = r#"{"ser"#;
const STARTED: &str =
    r#"{"type": "apply_start", "hook": {"action": "create", "resource": {"addr": "a.b"}}}"#;
const TWO_SIGNALS: &str = r#"{"type": "log", "@message": "\nTwo interrupts received."}"#;
const FAILED: &str = r#"{"diagnostic": {"severity": "error", "summary": "Denied"}}"#;

fn instance(files: &[File<'_>]) -> TempDir {
    let instance = TempDir::new().expect("a temporary directory");
    for (name, content) in [(STATE, OLD), ("previous.tfstate", OLD)].iter().chain(files) {
        let path = instance.path().join(name);
        fs::create_dir_all(path.parent().expect("a parent")).expect("a new directory");
        fs::write(path, content).expect("a new file");
    }
    instance
}

/// Recovers twice, checks the state file, and returns the error that blocks changes, if any.
async fn recover(files: &[File<'_>], state: &str) -> String {
    let instance = instance(files);
    _ = check_recorded(instance.path(), Duration::MAX).await;
    let result = check_recorded(instance.path(), Duration::MAX).await;
    assert_eq!(fs::read_to_string(instance.path().join(STATE)).expect("a state"), state);
    result.err().map(|error| error.to_string()).unwrap_or_default()
}

#[tokio::test]
async fn any_sign_of_an_unsaved_state_blocks_changes() {
    let unsaved = FAILED.replace("Denied", "Failed to save state");
    let cut_after_error = format!("{FAILED}\n{CUT}");
    let forced = format!("{TWO_SIGNALS}\n{FAILED}\n");
    for sign in [
        (LOG, CUT),
        (LOG, STARTED),
        (LOG, &unsaved),
        (LOG, &cut_after_error),
        (LOG, &forced),
        (STATE, ""),
        (STATE, CUT),
        (ERRORED, ""),
        (ERRORED, CUT),
        LOCKED,
    ] {
        let error = recover(&[PLANNED, (LOG, ""), sign], OLD).await;
        assert!(error.contains("may exist: a.b"), "{sign:?}: {error}");
    }
}

#[tokio::test]
async fn an_ordinary_error_or_an_early_end_allows_a_retry() {
    for log in ["", r#"{"type": "version"}"#, &format!("{STARTED}\n{FAILED}\n")] {
        assert_eq!(recover(&[PLANNED, (LOG, log)], OLD).await, "");
    }
}

#[tokio::test]
async fn the_last_whole_state_is_kept() {
    for name in [STATE, ERRORED, "checkpoint.tfstate"] {
        assert_eq!(recover(&[PLANNED, (LOG, CUT), (STATE, CUT), (name, NEW)], NEW).await, "");
    }
}

#[tokio::test]
async fn a_moved_resource_is_not_mistaken_for_its_replacement() {
    let before = NEW.replace(r#""b""#, r#""old""#);
    let files = [PLANNED, (LOG, STARTED), ("previous.tfstate", &before), (STATE, NEW)];
    assert!(recover(&files, NEW).await.contains("may exist: a.b"));
}

#[tokio::test]
async fn directories_from_earlier_releases_open() {
    assert!(recover(&[(LOG, STARTED), LOCKED], OLD).await.contains("may exist: a.b;"));
    assert!(recover(&[("unrecorded.txt", "a.b")], OLD).await.contains("may exist: a.b;"));
    assert_eq!(recover(&[(STATE, NEW), (ERRORED, OLD)], NEW).await, "");

    // Without a log, nothing says which resources the previous state is missing.
    assert_eq!(recover(&[(STATE, CUT)], CUT).await, "");
    let error = State::read(instance(&[(STATE, CUT)]).path()).unwrap_err().to_string();
    assert!(error.contains("terraform.tfstate` with a backup"), "{error}");
}
