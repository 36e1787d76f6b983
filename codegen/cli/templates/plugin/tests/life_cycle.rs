//! Tests a stack's full lifecycle by running every operation the provider supports.

use std::process::Command;

use counterpart_plugin_sdk::testing::{Sample, TestPlugin};
use my_project::Cloud;

async fn check(plugin: TestPlugin) {
    plugin.check_life_cycle(Sample { settings: r#"{"text": "Hello"}"#, ..Sample::default() }).await;
    plugin.stop().await;
}

#[tokio::test]
async fn in_process() {
    let folder = tempfile::tempdir().unwrap();
    check(TestPlugin::in_process(Cloud::new(folder.path())).await).await;
}

#[tokio::test]
async fn as_subprocess() {
    let folder = tempfile::tempdir().unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_my-project"));
    command.current_dir(folder.path());
    check(TestPlugin::start_command(command).await).await;
}
