//! Recovery from each combination of files that a failed apply can leave.

use std::fs;
use std::time::Duration;

use counterpart_tofu::{RecoveryCommand, State, check_recorded};
use serde_json::json;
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
    result.err().map_or_default(|error| error.to_string())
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
    assert!(recover(&files, NEW).await.contains("may exist: the replacement for a.b"));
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

fn error_at(address: &str, summary: &str) -> String {
    let diagnostic = json!({ "severity": "error", "summary": summary, "address": address });
    json!({ "diagnostic": diagnostic }).to_string()
}

#[tokio::test]
async fn a_lost_provider_leaves_only_its_started_creations_undecided() {
    let other = format!("{}\n{}", STARTED.replace("a.b", "c.d"), error_at("c.d", "Denied"));
    for summary in ["Plugin did not respond", "Plugin error", "Request cancelled"] {
        let log = format!("{STARTED}\n{other}\n{}\n", error_at("a.b", summary));
        let files = [(PLANNED.0, "a.b\nc.d\ne.f"), (LOG, &log)];
        let error = recover(&files, OLD).await;
        assert!(error.contains("may exist: a.b;"), "{error}");
        assert_eq!(recover(&[files[0], files[1], (STATE, NEW)], NEW).await, "");
    }
}

#[tokio::test]
async fn a_partial_errored_state_is_used_but_leaves_started_creations_undecided() {
    let started = format!("{STARTED}\n{}", STARTED.replace("a.b", "c.d"));
    let log = format!("{started}\n{}\n", FAILED.replace("Denied", "Graph Traversal Panic"));
    let files = [(PLANNED.0, "a.b\nc.d\ne.f"), (LOG, &log), (ERRORED, NEW)];
    let error = recover(&files, NEW).await;
    assert!(error.contains("may exist: c.d;"), "{error}");

    // The panic may also keep OpenTofu from writing that file.
    let error = recover(&files[..2], OLD).await;
    assert!(error.contains("may exist: a.b, c.d, e.f (no start logged);"), "{error}");
}

#[tokio::test]
async fn a_saved_replacement_with_the_same_id_is_recorded() {
    let log = format!("{STARTED}\n{}\n", STARTED.replace("apply_start", "apply_complete"));
    let files = [PLANNED, (LOG, &log), ("previous.tfstate", NEW), (ERRORED, NEW)];
    assert_eq!(recover(&files, NEW).await, "");
}

#[tokio::test]
async fn a_long_refusal_starts_with_the_command_and_the_started_creations() {
    let address = |number: u32| format!("module.{}.a.n{number}", "x".repeat(120));
    let planned = (0..72).map(address).collect::<Vec<_>>().join("\n");
    let log = STARTED.replace("a.b", &address(71));
    let instance = instance(&[(PLANNED.0, &planned), (LOG, &log)]);

    let command = RecoveryCommand::new("fix it".to_owned());
    let error = command.check_recorded(instance.path(), Duration::MAX).await.unwrap_err();
    let expected = format!(
        "an apply was interrupted; to recover, run `fix it`; these unrecorded resources may exist: \
         {}, {} (no start logged) and 70 more; the full list is in \
         `{}/unrecorded.txt`",
        address(71),
        address(0),
        instance.path().canonicalize().unwrap().display()
    );
    assert_eq!(error.to_string(), expected);
}
