//! Settings, plans, states and commands.

use std::fs;

use counterpart_tofu::{Action, Effect, Error, Event, Import, State, Tofu, Variables};
use serde_json::json;

use crate::{Fixture, variables};

const SECRET: &str = "hunter-22";

const MODULE: &str = r#"
variable "size" {
  type = number
  validation {
    condition     = var.size > 0
    error_message = "The size must be positive."
  }
}
variable "disk" {
  type    = object({ kind = string, tags = optional(list(string)) })
  default = { kind = "ssd" }
}
variable "password" {
  type      = string
  sensitive = true
}
module "names" { source = "../names" }
resource "terraform_data" "disk" {
  input            = var.size
  triggers_replace = var.disk.kind
  provisioner "local-exec" { command = "touch ${path.module}/made; echo ${nonsensitive(var.password)}" }
}
output "name" { value = module.names.name }
output "password" {
  value     = var.password
  sensitive = true
}
"#;

fn fixture() -> Option<Fixture> {
    let fixture = Fixture::new(MODULE)?;
    fixture.write("names/main.tf", r#"output "name" { value = "shop" }"#);
    Some(fixture)
}

#[test]
fn a_missing_program_is_explained() {
    let error = Tofu::at("/nowhere/tofu").unwrap_err().to_string();
    assert!(error.starts_with("`/nowhere/tofu` was not found; install OpenTofu"), "{error}");
}

#[tokio::test]
async fn wrong_settings_are_reported_by_variable() {
    let Some(fixture) = fixture() else { return };
    let mut workspace = fixture.open().await;
    let wrong =
        variables(json!({ "sise": 1, "disk": { "kind": "ssd", "tag": [] }, "password": [SECRET] }));
    assert_eq!(
        workspace.check(&wrong).await.unwrap_err().to_string(),
        "variable `sise`: the module has no such variable; it has disk, password, size; \
         variable `disk`: there is no attribute `tag`; variable `password`: expected a string; \
         variable `size`: the module requires a value"
    );
    let empty = variables(json!({ "size": null, "disk": null, "password": SECRET }));
    assert_eq!(
        workspace.check(&empty).await.unwrap_err().to_string(),
        "variable `size`: the module requires a value"
    );
    let error =
        workspace.plan(&variables(json!({ "size": 0, "password": SECRET }))).await.unwrap_err();
    assert!(
        error.to_string().starts_with("variable `size`: The size must be positive."),
        "{error}"
    );
}

#[tokio::test]
async fn an_instance_is_created_updated_and_destroyed() {
    let Some(fixture) = fixture() else { return };
    let mut workspace = fixture.open().await;
    let mut events = workspace.events();
    let mut settings = variables(json!({ "size": 1, "password": SECRET }));
    let outdated = workspace.plan(&settings).await.unwrap();
    let plan = workspace.plan(&settings).await.unwrap();
    assert_eq!(plan.digest(), outdated.digest());
    assert!(workspace.apply(&outdated).await.is_err());
    let outputs = workspace.apply(&plan).await.unwrap();
    assert_eq!(outputs["name"].text(), "shop");
    assert!(outputs["password"].sensitive);
    assert_eq!(fs::read_dir(fixture.path("module")).unwrap().count(), 1);

    let events: Vec<Event> = std::iter::from_fn(|| events.try_recv().ok()).collect();
    let shown = format!("{events:?} {plan:?} {outputs:?} {workspace:?}");
    assert!(shown.contains("(local-exec): (sensitive)") && !shown.contains(SECRET), "{shown}");
    assert!(
        events.iter().any(|event| matches!(event, Event::Finished { action: Action::Create, .. }))
    );
    assert!(events.iter().any(|event| matches!(event, Event::State(_))));

    let words =
        ["sh", "-c", "echo $TOFU_OUTPUT_NAME $TOFU_OUTPUT_PASSWORD >&2; exit 3"].map(str::to_owned);
    let command = workspace.command(&words).unwrap();
    let error = workspace.run(command).await.unwrap_err();
    assert_eq!(error.to_string(), "`sh` failed (exit status: 3): shop (sensitive)");

    settings.insert("size".to_owned(), json!(2));
    let update = workspace.plan(&settings).await.unwrap();
    assert_eq!(update.effect(), Effect::KeepsData);
    assert_eq!(update.summary(), "update terraform_data.disk (input)");
    assert_ne!(update.digest(), plan.digest());
    settings.insert("disk".to_owned(), json!({ "kind": "hdd" }));
    let replacement = workspace.plan(&settings).await.unwrap();
    assert_eq!(replacement.effect(), Effect::DeletesData);
    assert_eq!(replacement.losses(), ["terraform_data.disk"]);

    let created = workspace.state().unwrap().unwrap();
    workspace.destroy(&settings).await.unwrap();
    assert_eq!(workspace.import_state(&created).unwrap(), Import::KeptNewer);
    assert!(workspace.state().unwrap().unwrap().resources().is_empty());
}

#[tokio::test]
async fn a_refresh_finds_a_vanished_resource_and_changes_nothing() {
    let module = "variable \"file\" {}\nresource \"local_file\" \"a\" {\nfilename = var.file\ncontent = \"a\"\n}";
    let Some(fixture) = Fixture::new(module) else { return };
    let settings = variables(json!({ "file": fixture.path("a") }));
    let mut workspace = fixture.open().await;
    let plan = workspace.plan(&settings).await.unwrap();
    workspace.apply(&plan).await.unwrap();
    let state = workspace.state().unwrap();

    fs::remove_file(fixture.path("a")).unwrap();
    let refreshed = workspace.refresh(&settings).await.unwrap();
    assert_eq!(
        refreshed.drift().iter().map(|change| change.action).collect::<Vec<_>>(),
        [Action::Delete]
    );
    assert!(refreshed.resources().is_empty());
    assert_eq!(workspace.state().unwrap(), state);

    // OpenTofu itself reports no drift for a provider that the module no longer names.
    drop(workspace);
    fixture.write("module/main.tf", "");
    let mut workspace = fixture.open().await;
    assert_eq!(workspace.plan(&Variables::new()).await.unwrap().vanished(), ["local_file.a"]);
    fs::write(fixture.path("a"), "a").unwrap();
    let plan = workspace.plan(&Variables::new()).await.unwrap();
    assert_eq!((plan.vanished(), plan.losses()), (vec![], vec!["local_file.a"]));
}

#[tokio::test]
async fn a_backend_is_refused_until_it_is_removed() {
    let Some(fixture) = Fixture::new("") else { return };
    fixture.write("module/backend.tf", "terraform {\nbackend \"local\" {}\n}");
    let error = fixture.open().await.plan(&Variables::new()).await.unwrap_err();
    assert!(matches!(&error, Error::Module(text) if text.contains("`backend`")), "{error}");
    fs::remove_file(fixture.path("module/backend.tf")).unwrap();
    assert_eq!(
        fixture.open().await.plan(&Variables::new()).await.unwrap().effect(),
        Effect::Nothing
    );
}

#[tokio::test]
async fn an_encrypted_state_is_refused_before_any_change() {
    let Some(mut fixture) = Fixture::new(r#"resource "terraform_data" "a" {}"#) else { return };
    let methods = r#"
        key_provider "pbkdf2" "key" {
          passphrase = "correct-horse-battery"
          iterations = 200000
        }
        method "aes_gcm" "secret" { keys = key_provider.pbkdf2.key }
        method "unencrypted" "plain" {}
    "#;
    let state = "state { method = method.aes_gcm.secret }";
    let is_refused =
        async |fixture: &Fixture| match fixture.open().await.plan(&Variables::new()).await {
            Ok(_) => false,
            Err(Error::Module(text)) if text.contains("would encrypt the state") => true,
            Err(error) => panic!("{error}"),
        };

    for (block, expected) in [
        (state, true),
        (
            "state {\nmethod = method.aes_gcm.secret\n\
             fallback { method = method.unencrypted.plain }\n}",
            true,
        ),
        ("plan { method = method.aes_gcm.secret }", false),
    ] {
        let text = format!("terraform {{\nencryption {{\n{methods}\n{block}\n}}\n}}");
        fixture.write("module/keys.tf", &text);
        assert_eq!(is_refused(&fixture).await, expected, "{block}");
    }

    fixture.write("module/keys.tf", "");
    fixture.tofu = fixture.tofu.env("TF_ENCRYPTION", format!("{methods}\n{state}"));
    assert!(is_refused(&fixture).await);
}

#[tokio::test]
async fn an_unrelated_state_does_not_replace_one_with_resources() {
    let Some(fixture) = Fixture::new("") else { return };
    let state = |lineage: &str| {
        let resource = json!({ "mode": "managed", "type": "a", "name": "b", "instances": [{ "index_key": "c" }] });
        let file = json!({ "serial": 1, "lineage": lineage, "resources": [resource] });
        State::from_bytes(file.to_string().into_bytes()).unwrap()
    };
    let mut workspace = fixture.open().await;
    assert_eq!(workspace.import_state(&state("first")).unwrap(), Import::Stored);
    assert!(matches!(workspace.import_state(&state("second")), Err(Error::OtherLineage(_))));
    assert_eq!(workspace.state().unwrap().unwrap().resources(), [r#"a.b["c"]"#]);
    assert!(matches!(State::from_bytes(b"{".to_vec()), Err(Error::State(_))));
}
