//! An apply is interrupted after its first resource.

use std::path::Path;
use std::process::{Command, Stdio};
use std::time::Duration;

use counterpart_test_support::wait::eventually;
use counterpart_tofu::{Error, Outputs, RecoveryCommand, State, Tofu, Workspace};
use serde_json::{Value, json};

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

#[test]
fn a_runtime_shuts_down_only_after_tofu_has_saved_its_state() {
    let Some(fixture) = Fixture::new(MODULE) else { return };
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    let mut workspace = runtime.block_on(fixture.open());
    let script = endless(fixture.scratch.path());
    runtime.spawn(async move { apply(&mut workspace, &script).await });
    runtime.block_on(started(&fixture));

    drop(runtime);
    assert!(!fixture.path("instance/.terraform.tfstate.lock.info").exists());
    assert_eq!(State::read(&fixture.path("instance")).unwrap().unwrap().resources().len(), 2);
}

#[tokio::test]
async fn the_children_of_a_killed_tofu_are_stopped() {
    let Some(fixture) = Fixture::new(MODULE) else { return };
    let script = format!(
        "exec 2>/dev/null; cd '{}'; trap 'touch stopped; exit' TERM; kill -s KILL $PPID; \
         while [ -e module ]; do sleep 0.1; done",
        fixture.scratch.path().display()
    );
    apply(&mut fixture.open().await, &script).await.unwrap_err();
    eventually("the script gets SIGTERM", async || fixture.path("stopped").exists()).await;
}

#[tokio::test]
async fn a_provider_error_allows_a_plain_retry() {
    let module = "variable \"script\" {}\n\
                  resource \"local_file\" \"a\" {\nfilename = var.script\ncontent = \"a\"\n}";
    let Some(fixture) = Fixture::new(module) else { return };
    let mut workspace = fixture.open().await;
    let error = apply(&mut workspace, "main.tf/file").await.unwrap_err();
    assert!(error.to_string().contains("not a directory"), "{error}");
    assert!(!error.to_string().contains("to recover"), "{error}");
    apply(&mut workspace, "file").await.unwrap();
}

#[tokio::test]
async fn the_state_that_tofu_saves_as_a_last_resort_is_used() {
    let Some(fixture) = Fixture::new(MODULE) else { return };
    let mut workspace = fixture.open().await;
    apply(&mut workspace, "true").await.unwrap();
    let before = workspace.state().unwrap().unwrap();

    // OpenTofu doesn't touch its state file if it can't write the backup.
    fixture.write("instance/terraform.tfstate.backup/obstacle", "");
    apply(&mut workspace, ":").await.unwrap_err();
    let after = workspace.state().unwrap().unwrap();
    assert!(after.lineage() == before.lineage() && after.serial() > before.serial());
    let plan = workspace.plan(&variables(json!({ "script": ":" }))).await.unwrap();
    assert_eq!(plan.summary(), "no changes");
}

#[tokio::test]
async fn cached_files_that_were_cut_off_are_rebuilt() {
    let Some(fixture) = Fixture::new("module \"a\" { source = \"./a\" }") else { return };
    fixture.write("module/a/main.tf", "resource \"terraform_data\" \"b\" {}");
    fixture.open().await;
    fixture.write("instance/module.json", "{");
    fixture.write("instance/copy/_/_/_/_/_/_/.terraform/modules/modules.json", "{");

    let mut workspace = fixture.open().await;
    assert_eq!(workspace.plan(&variables(json!({}))).await.unwrap().changes().len(), 1);
}

#[tokio::test]
async fn resources_of_a_killed_tofu_are_not_created_again() {
    let Some(fixture) = Fixture::new(MODULE) else { return };
    assert_kill_is_noticed(&mut fixture.open().await).await;
}

/// The control plane shows the first 500 characters of a failure.
#[tokio::test]
async fn a_long_list_does_not_crowd_out_the_way_to_recover() {
    let many = "resource \"terraform_data\" \"many\" { count = 80 }";
    let Some(fixture) = Fixture::new(&format!("{MODULE}{many}")) else { return };
    let command = "x".repeat(350);
    let tofu = fixture.tofu.clone().with_recovery_command(RecoveryCommand::new(command.clone()));
    let mut workspace = open(&tofu, fixture.scratch.path()).await;

    let text = apply(&mut workspace, "kill -s KILL $PPID").await.unwrap_err().to_string();
    let (shown, rest) = text.split_at(499);
    assert!(shown.contains(&command) && shown.contains("unrecorded resources may exist"), "{text}");
    assert!(rest.contains(" more; cause: "), "{text}");
}

#[tokio::test]
async fn replacements_of_a_killed_tofu_are_not_created_again() {
    let Some(fixture) = Fixture::new(MODULE) else { return };
    let mut workspace = fixture.open().await;
    apply(&mut workspace, "true").await.unwrap();
    assert_kill_is_noticed(&mut workspace).await;
}

#[tokio::test]
async fn an_imported_replacement_keeps_the_old_object_only_if_it_still_exists() {
    for creates_first in [true, false] {
        let lifecycle = format!(
            "{{\ntriggers_replace = var.script\n\
             lifecycle {{ create_before_destroy = {creates_first} }}\n}}"
        );
        let module = MODULE.replace("{ triggers_replace = var.script }", &lifecycle);
        let Some(fixture) = Fixture::new(&module) else { return };
        let mut workspace = fixture.open().await;
        apply(&mut workspace, "true").await.unwrap();
        let state = workspace.state().unwrap().unwrap();
        let file: Value = serde_json::from_slice(state.as_bytes()).unwrap();
        let old = file["resources"][0]["instances"][0]["attributes"]["id"].as_str().unwrap();
        assert_kill_is_noticed(&mut workspace).await;

        let values = variables(json!({ "script": "true" }));
        let error = workspace.draft_import(&values, "terraform_data.second", old).await;
        assert!(error.unwrap_err().to_string().contains("as `terraform_data.first`"));
        let draft = workspace.draft_import(&values, "terraform_data.first", "new").await.unwrap();
        workspace.finish_import(&draft).unwrap();
        workspace.declare_absent("terraform_data.second").await.unwrap();

        let summary = workspace.plan(&values).await.unwrap().summary();
        assert_eq!(summary.contains("delete terraform_data.first"), creates_first, "{summary}");
    }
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
    let error = apply(workspace, "sleep 0.2; kill -s KILL $PPID").await.expect_err("a kill");
    let text = error.to_string();
    assert!(matches!(error, Error::Failed(_)), "{text}");
    let parts = ["to recover", "unrecorded resources may exist", "terraform_data.first", "SIGKILL"];
    let positions = parts.map(|part| text.find(part));
    assert!(positions[0].is_some() && positions.is_sorted(), "{text}");

    let error = apply(workspace, "true").await.expect_err("changes are refused");
    assert!(
        matches!(&error, Error::State(text) if text.contains("terraform_data.first")),
        "{error}"
    );
}
