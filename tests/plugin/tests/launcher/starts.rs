//! Faults during the start. Each one ends with one error, and no process stays.

use std::time::Duration;

use crate::support::Folder;

const HELP: &str = "to install another release, run `counterpart-plugins install PATH --update`";

async fn check(fault: &str, expected: &str) {
    let folder = Folder::with_fault(fault);
    assert_eq!(folder.failed_start().await, format!("provider `faulty`: {expected}"), "{fault}");
}

#[tokio::test]
async fn a_crash_is_reported_with_the_end_of_the_log() {
    let lines =
        [3, 4, 5, 6, 7].map(|number| format!("\n  line {number} password=[redacted]")).concat();
    let expected = format!(
        "its process exited during startup: exit status: 3; {HELP}; last lines of its log:{lines}"
    );
    check("crash at start", &expected).await;
}

#[tokio::test]
async fn other_output_than_a_handshake_is_rejected() {
    let other = "the first line of output is not a handshake; a plugin must not print anything \
                 else to standard output";
    check("greeting", &format!("{other}; {HELP}; last lines of its log:\n  Welcome!")).await;
    check("empty line", &format!("{other}; {HELP}")).await;
    let folder = Folder::with_fault("endless line");
    let message = folder.failed_start().await;
    let expected = "provider `faulty`: the first line of output is longer than 4096 bytes, so it \
                    is not a handshake; ";
    assert!(message.starts_with(expected), "{message}");
}

#[tokio::test]
async fn a_provider_that_does_not_respond_is_killed() {
    let check = async |fault, step| {
        let folder = Folder::with_fault(fault);
        let folder = Folder {
            launcher: folder.launcher.with_start_limit(Duration::from_secs(10)),
            ..folder
        };
        assert_eq!(
            folder.failed_start().await,
            format!("provider `faulty`: it did not {step} within 10s")
        );
    };
    tokio::join!(
        check("silence", "print its handshake"),
        check("hang in describe", "describe itself")
    );
}

#[tokio::test]
async fn connections_must_be_encrypted_for_the_announced_certificate() {
    check(
        "no certificate",
        &format!("it offers an unencrypted connection, but TLS is required; {HELP}"),
    )
    .await;
    let folder = Folder::with_fault("foreign certificate");
    let message = folder.failed_start().await;
    assert!(
        message.contains("the peer presented another certificate than it announced"),
        "{message}"
    );
    check(
        "no socket",
        &format!("the connection failed: No such file or directory (os error 2); {HELP}"),
    )
    .await;
}

#[tokio::test]
async fn a_provider_must_be_healthy() {
    check("not serving", &format!("it is not ready: NOT_SERVING; {HELP}")).await;
    check("no health", &format!("it is not ready: it has no health service; {HELP}")).await;
}

#[tokio::test]
async fn versions_operations_and_names_must_match() {
    for (fault, expected) in [
        ("interface 7", "it uses version 7 of the plugin interface, but 1 is required"),
        ("protocol 2", "it uses version 2.3 of the provider protocol, but 1.x is required"),
        ("no apply", "it doesn't support the `apply` operation, which is required in version 1.x"),
        ("apply 2", "it supports version 2.x of the `apply` operation, but 1.x is required"),
        (
            "other id",
            "it identifies itself as ` [2Jother` 1.0.0, but the lock file requires `faulty` 1.0.0",
        ),
        (
            "other version",
            "it identifies itself as `faulty` 2.0.0, but the lock file requires `faulty` 1.0.0",
        ),
        ("error in describe", "it failed to describe itself: INTERNAL: as the script says"),
    ] {
        check(fault, &format!("{expected}; {HELP}")).await;
    }
}

#[tokio::test]
async fn a_file_that_is_no_program_is_reported() {
    let folder = Folder::new();
    folder.install(b"not a program");
    let expected = format!(
        "provider `faulty`: failed to start the executable: it is not a native program for this \
         system; {HELP}"
    );
    assert_eq!(folder.refusal().await, expected);
}
