//! The process of a plugin that was written with the SDK, under hosts that do not clean up or
//! redact anything.

use std::io::{BufRead, BufReader, Read, Write};
use std::os::unix::fs::MetadataExt;
use std::os::unix::net::UnixStream;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::Duration;

use counterpart_plugin_protocol::environment;
use counterpart_plugin_sdk::testing::TestPlugin;
use counterpart_plugin_sdk::types::LogsRequest;
use counterpart_test_support::wait::{eventually, eventually_blocking};
use nix::sys::signal::Signal;

use crate::world::{EXAMPLE, check_no_secret, signal};

fn command(sockets: &Path) -> Command {
    let mut command = Command::new(EXAMPLE);
    command
        .env(environment::COOKIE_NAME, environment::COOKIE_VALUE)
        .env(environment::SOCKET_FOLDER, sockets);
    command
}

/// Returns the process and its socket.
fn start(sockets: &Path) -> (Child, PathBuf) {
    let mut plugin = command(sockets).stdout(Stdio::piped()).spawn().unwrap();
    let handshake = BufReader::new(plugin.stdout.take().unwrap()).lines().next().unwrap().unwrap();
    (plugin, handshake.split('|').nth(3).unwrap().into())
}

/// Connects, waits for the first byte of the plugin, and disconnects.
fn visit(socket: &Path) {
    let mut connection = UnixStream::connect(socket).unwrap();
    connection.write_all(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n").unwrap();
    connection.read_exact(&mut [0]).unwrap();
}

#[test]
fn a_plugin_ends_when_its_host_is_gone() {
    let sockets = tempfile::tempdir().unwrap();
    let (mut plugin, socket) = start(sockets.path());
    assert_eq!(socket.metadata().unwrap().mode() & 0o777, 0o600);
    visit(&socket);
    assert!(eventually_blocking("the end of the plugin", || plugin.try_wait().unwrap()).success());
    assert!(!socket.exists());
}

#[test]
fn a_plugin_ignores_ctrl_c_and_obeys_sigterm() {
    let sockets = tempfile::tempdir().unwrap();
    let (mut plugin, socket) = start(sockets.path());
    signal(&plugin.id().to_string(), Signal::SIGINT);
    visit(&socket);
    signal(&plugin.id().to_string(), Signal::SIGTERM);
    assert!(plugin.wait().unwrap().success());
    assert!(!socket.exists());
}

#[test]
fn a_socket_path_that_is_too_long_is_explained() {
    let output = command(Path::new(&"/folder".repeat(16))).output().unwrap();
    assert_eq!((output.status.code(), output.stdout.len()), (Some(1), 0));
    assert!(String::from_utf8(output.stderr).unwrap().contains("the socket path is longer than"));
}

#[tokio::test]
async fn secrets_of_the_state_are_removed_from_errors_panics_and_the_log() {
    let mut command = Command::new(EXAMPLE);
    command.env("EXAMPLE_PANIC", "refresh").env("EXAMPLE_ERROR", "apply:UPSTREAM:2");
    let plugin = TestPlugin::start_command(command).await;
    let stack = plugin.plan_stack("{}").await;
    let panicked = plugin.refresh(stack.clone()).await.unwrap().done().await.unwrap_err();
    assert_eq!(panicked.to_string(), "`Refresh` failed with INTERNAL");
    let failed = plugin.apply(stack.clone()).await.unwrap().done().await.unwrap_err();
    let text = format!("{stack:?} {panicked:?} {failed:?} {}", plugin.stop().await);
    check_no_secret(&text);
    for expected in [" and [redacted]", r#""key":"[redacted]""#, "the provider panicked"] {
        assert!(text.contains(expected), "{expected}: {text}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn events_that_are_always_ready_do_not_hide_the_deadline() {
    let plugin = TestPlugin::start(EXAMPLE).await;
    let stack = plugin.plan_stack("{}").await;
    let request = LogsRequest {
        envelope: stack.envelope,
        plan: stack.plan,
        follow: true,
        ..Default::default()
    };
    let client = plugin.with_timeout(Duration::from_secs(3));
    let events =
        eventually("the stream opens in time", async || client.logs(request.clone()).await.ok())
            .await;
    let mut received = 0;
    let receive_slowly = |_| {
        received += 1;
        assert!(received < 2000, "at most 300 events fit before the deadline");
        std::thread::sleep(Duration::from_millis(10));
    };
    events.done_after(receive_slowly).await.unwrap_err();
    plugin.stop().await;
}
