//! What the fingerprint of a plan depends on.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;

use counterpart_tofu::Fingerprint;
use serde_json::json;

use crate::{Fixture, variables};

/// No edit of an input of `late` shows in the changes, since its value is unknown in the plan.
const MODULE: &str = r#"
variable "size" {}
variable "password" { sensitive = true }
module "near" { source = "../near" }
module "download" { source = "SCRATCH/download" }
data "local_file" "note" { filename = "SCRATCH/note" }
data "local_file" "clock" { filename = "SCRATCH/clock" }
locals { note = data.local_file.note.content }
resource "terraform_data" "early" {
  input = [abspath(path.module), file("SCRATCH/outside"), data.local_file.clock.filename]
}
resource "terraform_data" "late" {
  input = upper("${terraform_data.early.id} ${local.note} ${var.size}")
  provisioner "local-exec" { command = "sh migrate.sh ${var.password}" }
}
"#;

impl Fixture {
    async fn fingerprint(&self, instance: &str, size: u32) -> Fingerprint {
        let mut workspace =
            self.tofu.open(&self.path("module"), &self.path(instance)).await.unwrap();
        let plan = workspace.plan(&variables(json!({ "size": size }))).await.unwrap();
        workspace.fingerprint(&plan).await.unwrap()
    }
}

#[tokio::test]
async fn a_fingerprint_changes_with_each_input_and_with_nothing_else() {
    let Some(fixture) = Fixture::new("") else { return };
    let module = MODULE.replace("SCRATCH", fixture.scratch.path().to_str().unwrap());
    fixture.write("module/main.tf", &module);
    fixture.write("module/terraform.tfvars", "password = \"first\"");
    for name in ["near/main.tf", "download/main.tf", "note", "clock", "outside"] {
        fixture.write(name, "");
    }

    // Only one of the two folders has seen a call that is gone.
    fixture.write("module/old.tf", "module \"old\" { source = \"../near\" }");
    fixture.fingerprint("instance", 1).await;
    fs::remove_file(fixture.path("module/old.tf")).unwrap();
    let mut last = fixture.fingerprint("instance", 1).await;
    fixture.write("clock", "later");
    fixture.write("module/next.plan", "{\n  \"format\": \"counterpart-plugins plan 1\"\n}");
    assert_eq!(fixture.fingerprint("elsewhere/instance", 1).await, last);
    assert_ne!(last.with_key(b"one"), last.with_key(b"another"));

    for (name, content) in [
        ("module/main.tf", module.replace("upper", "lower").as_str()),
        ("module/migrate.sh", "true"),
        ("module/.terraform.lock.hcl", "# locked"),
        ("near/main.tf", "# edited"),
        ("download/script.sh", "true"),
        ("note", "edited"),
        ("outside", "edited"),
    ] {
        fixture.write(name, content);
        let next = fixture.fingerprint("instance", 1).await;
        assert_ne!(next.with_key(b"key"), last.with_key(b"key"), "{name}");
        assert_ne!(next.without_secrets(), last.without_secrets(), "{name}");
        last = next;
    }
    let resized = fixture.fingerprint("instance", 2).await;
    assert_ne!(resized.without_secrets(), last.without_secrets());

    fixture.write("module/terraform.tfvars", "password = \"second\"");
    let renewed = fixture.fingerprint("instance", 2).await;
    assert_ne!(renewed.with_key(b"key"), resized.with_key(b"key"));
    assert_eq!(renewed.without_secrets(), resized.without_secrets());
}

#[tokio::test]
async fn a_module_has_a_fingerprint_while_a_variable_is_missing() {
    let module = "variable \"unknown\" {}\nmodule \"near\" { source = \"../near\" }";
    let Some(fixture) = Fixture::new(module) else { return };
    let fingerprint =
        async |known| fixture.open().await.module_fingerprint(&variables(known)).await.unwrap();
    fixture.write("near/main.tf", "");
    let first = fingerprint(json!({})).await;
    assert_eq!(fingerprint(json!({ "unknown": 1 })).await, first);

    fixture.write("near/main.tf", "# edited");
    assert_ne!(fingerprint(json!({})).await, first);
}
