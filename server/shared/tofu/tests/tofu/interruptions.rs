//! An apply is interrupted after its first resource.

use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;

use counterpart_test_support::wait::eventually;
use counterpart_tofu::{Error, Outputs, Tofu, Workspace};
use serde_json::json;

use crate::{Fixture, open, variables};

/// Tells a second process of this program which instance to apply.
const SCRATCH: &str = "COUNTERPART_TEST_SCRATCH";

const MODULE: &str = r#"
variable "script" {}
resource "terraform_data" "first" { triggers_replace = var.script }
resource "terraform_data" "second" {
  triggers_replace = terraform_data.first.id
  provisioner "local-exec" { command = var.script }
}
"#;

async fn apply(workspace: &mut Workspace, script: &str) -> Result<Outputs, Error> {
    let plan = workspace.plan(&variables(json!({ "script": script }))).await?;
    workspace.apply(&plan).await
}

/// A script that runs until it is stopped, or until the test has deleted its folder.
fn endless(scratch: &Path) -> String {
    format!(
        "cd '{}'; touch started; while [ -e started ]; do echo waiting; sleep 0.1; done",
        scratch.display()
    )
}

async fn started(fixture: &Fixture) {
    eventually("the second resource is being created", async || fixture.path("started").exists())
        .await;
}

fn assert_recorded(workspace: &Workspace) {
    let state = workspace.state().expect("a readable state").expect("a state");
    assert_eq!(state.resources(), ["terraform_data.first", "terraform_data.second"]);
}

#[tokio::test]
async fn a_cancelled_apply_records_its_resources() {
    let Some(fixture) = Fixture::new(MODULE) else { return };
    let mut workspace = fixture.open().await;
    let canceller = workspace.canceller();
    let script = endless(fixture.scratch.path());
    let (result, ()) = tokio::join!(apply(&mut workspace, &script), async {
        started(&fixture).await;
        canceller.cancel();
    });
    assert!(matches!(result, Err(Error::Cancelled)), "{result:?}");
    assert_recorded(&workspace);
}

#[tokio::test]
async fn a_killed_caller_loses_no_resource() {
    if let Some(scratch) = std::env::var_os(SCRATCH) {
        let mut workspace = open(&Tofu::find().unwrap(), Path::new(&scratch)).await;
        apply(&mut workspace, &endless(Path::new(&scratch))).await.unwrap();
        return;
    }
    let Some(fixture) = Fixture::new(MODULE) else { return };
    let mut command = Command::new(std::env::current_exe().unwrap());
    command
        .args(["--exact", "interruptions::a_killed_caller_loses_no_resource"])
        .env(SCRATCH, fixture.scratch.path());
    let mut caller = command
        .env("TF_CLI_CONFIG_FILE", fixture.path("tofurc"))
        .stdout(Stdio::null())
        .spawn()
        .unwrap();
    started(&fixture).await;
    let impatient = fixture.tofu.clone().wait_for_lock(Duration::ZERO);
    let second = impatient.open(&fixture.path("module"), &fixture.path("instance")).await;
    caller.kill().unwrap();
    caller.wait().unwrap();
    assert!(matches!(second, Err(Error::Busy)), "{second:?}");
    assert_recorded(&fixture.open().await);
}

#[tokio::test]
async fn resources_of_a_killed_tofu_are_not_created_again() {
    let Some(fixture) = Fixture::new(MODULE) else { return };
    assert_kill_is_noticed(&mut fixture.open().await).await;
}

#[tokio::test]
async fn replacements_of_a_killed_tofu_are_not_created_again() {
    let Some(fixture) = Fixture::new(MODULE) else { return };
    let mut workspace = fixture.open().await;
    apply(&mut workspace, "true").await.unwrap();
    assert_kill_is_noticed(&mut workspace).await;
}

#[tokio::test]
async fn an_emptied_state_file_is_filled_again() {
    let Some(fixture) = Fixture::new(MODULE) else { return };
    fixture.write("instance/previous.tfstate", r#"{"serial": 7, "lineage": "a", "resources": []}"#);
    fixture.write("instance/terraform.tfstate", "");
    fixture.open().await;
    assert!(
        std::fs::read_to_string(fixture.path("instance/terraform.tfstate"))
            .unwrap()
            .contains("serial")
    );
}

async fn assert_kill_is_noticed(workspace: &mut Workspace) {
    // OpenTofu is the parent of a provisioner. The pause lets it print what it has done.
    assert!(apply(workspace, "sleep 0.2; kill -s KILL $PPID").await.is_err());
    let error = apply(workspace, "true").await.expect_err("changes are refused");
    assert!(
        matches!(&error, Error::State(text) if text.contains("terraform_data.first")),
        "{error}"
    );
}
