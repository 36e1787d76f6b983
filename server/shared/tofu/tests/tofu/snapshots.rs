//! The module as it was applied, and the revisions of what it calls.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::Path;
use std::process::Command;

use counterpart_test_support::components::soak_tests;
use counterpart_tofu::{Effect, Layout, Pins, Snapshot, Variables, Workspace};
use serde_json::json;

use crate::{Fixture, variables};

impl Fixture {
    /// Commits a module that outputs `value`, in a subfolder of a repository.
    pub(crate) fn commit(&self, repository: &str, value: &str) {
        self.write(&format!("{repository}/sub/main.tf"), &format!("output \"v\" {{\n{value}\n}}"));
        let identity = ["-c", "user.name=test", "-c", "user.email=test@example.com"];
        for words in [
            &["-c", "init.defaultBranch=main", "init", "-q"][..],
            &["add", "."],
            &["commit", "-qm", "edit"],
        ] {
            let mut git = Command::new("git");
            git.current_dir(self.path(repository)).args(identity).args(words);
            assert!(git.status().expect("git runs").success());
        }
    }

    pub(crate) async fn open_machine(&self, name: &str, pins: &Pins) -> Workspace {
        let opened = self.tofu.open(&self.path("module"), &self.path(name)).await;
        let mut workspace = opened.expect("the instance opens");
        workspace.pin(pins.clone());
        workspace
    }
}

/// Returns the output `v` and the pins.
pub(crate) async fn apply(mut workspace: Workspace) -> (String, Pins) {
    let plan = workspace.plan(&Variables::new()).await.expect("a plan");
    let pins = workspace.pins(&plan).expect("pins");
    (workspace.apply(&plan).await.expect("an apply")["v"].text(), pins)
}

#[tokio::test]
async fn all_folders_use_the_pinned_commits_until_an_upgrade() {
    // The tests of the plugin host cover the plain case in every run.
    if !soak_tests() {
        return;
    }
    let Some(fixture) = Fixture::new("") else { return };
    let url = format!("git::file://{}//sub?ref=main", fixture.path("remote").display());
    let module = format!(
        r#"
        module "first" {{ source = "{url}" }}
        module "shallow" {{ source = "{url}&depth=1" }}
        module "local" {{ source = "../local" }}
        output "v" {{ value = "${{module.first.v}}${{module.shallow.v}}${{module.local.v}}" }}
        "#
    );
    fixture.write("module/main.tf", &module);
    let copied = format!(
        "module \"copy\" {{ source = \"{url}\" }}\noutput \"v\" {{ value = module.copy.v }}"
    );
    fixture.write("local/main.tf", &copied);
    fixture.commit("remote", "value = 1");
    let (value, old) = apply(fixture.open_machine("a", &Pins::default()).await).await;
    assert_eq!(value, "111");

    fixture.commit("remote", "value = 2");
    let mut workspace = fixture.open_machine("b", &old).await;
    let plan = workspace.plan(&Variables::new()).await.unwrap();
    assert_eq!(workspace.pins(&plan).unwrap(), old);
    assert_eq!(workspace.apply(&plan).await.unwrap()["v"].text(), "111");

    let new = workspace.upgrade(&Variables::new()).await.unwrap();
    let changes = new.changes_since(&old);
    assert!(
        changes.len() == 3 && changes[1].starts_with("module.local.module.copy: "),
        "{changes:?}"
    );
    assert_eq!(apply(fixture.open_machine("a", &new).await).await, ("222".to_owned(), new.clone()));

    // The history is rewritten, so the commit is gone.
    fs::remove_dir_all(fixture.path("remote")).unwrap();
    fixture.commit("remote", "value = 3");
    let error = fixture.open_machine("c", &new).await.plan(&Variables::new()).await.unwrap_err();
    assert!(error.to_string().starts_with("module.first was applied at "), "{error}");
    fixture.write("module/main.tf", "output \"v\" { value = 4 }");
    let without_calls = apply(fixture.open_machine("d", &new).await).await;
    assert_eq!(without_calls, ("4".to_owned(), Pins::default()));
}

#[tokio::test]
async fn a_provider_keeps_its_version_while_the_module_allows_it() {
    let module = "data \"local_file\" \"a\" { filename = \"main.tf\" }\noutput \"v\" { value = 1 }";
    let Some(fixture) = Fixture::new(module) else { return };
    let old = json!({ "providers": { "registry.opentofu.org/hashicorp/local": "0.0.1" } });
    let old: Pins = serde_json::from_value(old).unwrap();
    let error = fixture.open_machine("a", &old).await.plan(&Variables::new()).await.unwrap_err();
    assert!(error.to_string().contains("`upgrade-modules`"), "{error}");

    let constraint = "terraform {\nrequired_providers {\nlocal = { version = \">= 1\" }\n}\n}";
    fixture.write("module/versions.tf", constraint);
    let (_, new) = apply(fixture.open_machine("a", &old).await).await;
    assert!(
        new.changes_since(&old)[0].starts_with("registry.opentofu.org/hashicorp/local: 0.0.1 -> ")
    );
}

#[tokio::test]
async fn what_exists_is_inspected_and_removed_with_the_applied_module() {
    let module = r#"
        variable "size" {}
        variable "token" { ephemeral = true }
        module "names" { source = "../modules/names" }
        module "linked" { source = "./linked/inner" }
        resource "terraform_data" "a" {
          input = [var.size, module.names.v, module.linked.v, file("../policy")]
        }
    "#;
    let Some(fixture) = Fixture::new(module) else { return };
    fixture.write("modules/names/main.tf", r#"output "v" { value = file("${path.module}/../v") }"#);
    fixture.write("modules/v", "shop");
    fixture.write("policy", "strict");
    fixture.write("shared/inner/main.tf", r#"output "v" { value = 1 }"#);
    symlink(fixture.path("shared"), fixture.path("module/linked")).unwrap();
    let open_applied = async || {
        fixture.tofu.open_applied(&fixture.path("module"), &fixture.path("instance")).await
    };

    let settings = variables(json!({ "size": 1, "token": "hunter-22" }));
    let mut workspace = open_applied().await.unwrap();
    workspace.supply_again(["size".to_owned(), "token".to_owned()]);
    let plan = workspace.plan(&settings).await.unwrap();
    workspace.keep_snapshot(&plan).await.unwrap();
    workspace.apply(&plan).await.unwrap();
    assert_eq!(workspace.applied_variables().unwrap(), Some(variables(json!({ "size": 1 }))));
    drop(workspace);
    assert!(!open_applied().await.unwrap().is_edited());

    fixture.write("module/more.tf", "variable \"required\" {}");
    fixture.write("modules/names/main.tf", r#"output "v" { value = "other" }"#);
    fixture.write("shared/inner/main.tf", r#"output "v" { value = 2 }"#);
    let mut workspace = open_applied().await.unwrap();
    assert!(workspace.is_edited());
    assert_eq!(workspace.plan(&settings).await.unwrap().effect(), Effect::Nothing);
    drop(workspace);

    fs::remove_file(fixture.path("module/more.tf")).unwrap();
    assert_eq!(fixture.open().await.plan(&settings).await.unwrap().effect(), Effect::KeepsData);

    fs::remove_dir_all(fixture.path("module")).unwrap();
    let mut workspace = open_applied().await.unwrap();
    workspace.destroy(&settings).await.unwrap();
    assert!(workspace.state().unwrap().unwrap().resources().is_empty());
}

#[test]
fn a_snapshot_names_the_files_that_it_leaves_out() {
    let module = r#"
        module "names" { source = "../names" }
        # file("../commented")
        locals {
          a = fileset("${path.module}/../policies", "*")
          b = file("../names/main.tf")
          c = file("../absent")
          d = templatefile("${path.root}/../pages/${var.page}.html", {})
          e = "wait..."
          f = "mkdir ${path.module}/../build && cd ${var.dir}"
          g = "sh ${path.module}/../run.sh ${var.stage}"
          h = "\"${path.module}/../up.sh\" a && '${path.module}/../wait.sh'"
        }
    "#;
    let Some(fixture) = Fixture::new(module) else { return };
    fixture.write("names/main.tf", r#"locals { a = file("${path.module}/../list") }"#);
    for name in
        ["policies/a", "pages/a.html", "list", "commented", "build/a", "run.sh", "up.sh", "wait.sh"]
    {
        fixture.write(name, "");
    }
    let snapshot = Snapshot::read(&fixture.path("module")).unwrap();
    let expected = ["../list", "../pages", "../policies", "../run.sh", "../up.sh", "../wait.sh"];
    assert_eq!(snapshot.left_out(), expected.map(Path::new));
}

#[tokio::test]
async fn a_neighbour_is_copied_only_while_it_is_called_and_its_original_stays() {
    let call = "module \"app\" { source = \"../app\" }\noutput \"v\" { value = module.app.v }";
    let Some(mut fixture) = Fixture::new(call) else { return };
    fixture.write("app/main.tf", r#"output "v" { value = path.module }"#);
    fixture.write("app/more.tf", r#"resource "terraform_data" "a" {}"#);
    assert!(apply(fixture.open().await).await.0.starts_with('/'));
    assert_eq!(Layout::for_folder(&fixture.path("instance")), Layout::Legacy);

    // The folder has a link to the original by now.
    fixture.tofu = fixture.tofu.with_layout(Layout::Checkout);
    assert_eq!(apply(fixture.open().await).await.0, "../app");
    assert_eq!(Layout::for_folder(&fixture.path("instance")), Layout::Checkout);

    fixture.write("module/main.tf", r#"output "v" { value = file("../app/note") }"#);
    fixture.write("app/note", "read in place");
    assert_eq!(apply(fixture.open().await).await.0, "read in place");
    assert!(fixture.path("app/main.tf").exists());
}

#[tokio::test]
async fn a_computed_source_and_one_behind_a_link_have_the_paths_of_plain_opentofu() {
    let module = r#"
        variable "name" { default = "app" }
        module "computed" { source = "../modules/${var.name}" }
        module "linked" { source = "./linked/app" }
        output "v" { value = "${module.computed.v} ${module.linked.v}" }
    "#;
    let Some(mut fixture) = Fixture::new(module) else { return };
    fixture.tofu = fixture.tofu.with_layout(Layout::Checkout);
    fixture.write("modules/app/main.tf", r#"output "v" { value = path.module }"#);
    symlink("../modules", fixture.path("module/linked")).unwrap();
    assert_eq!(apply(fixture.open().await).await.0, "../modules/app ../modules/app");
}

#[tokio::test]
async fn only_an_added_or_changed_line_counts_as_a_new_protection() {
    let block = |name: &str, line: &str| {
        format!("resource terraform_data {name} {{\n  lifecycle {{\n    {line}\n  }}\n}}\n")
    };
    let applied = block("a", "prevent_destroy = true");
    let Some(fixture) = Fixture::new(&applied) else { return };
    let workspace = fixture.open().await;
    assert!(!workspace.lacks_protection_in(&fixture.path("missing")));

    fixture.write("called/main.tf", &applied);
    for (edited, is_new) in [
        (String::new(), false),
        (block("a", "prevent_destroy    = true") + &block("b", ""), false),
        (block("b", "prevent_destroy = false"), false),
        (block("b", "# prevent_destroy = true"), false),
        (block("b", "prevent_destroy = true"), true),
        (block("a", "prevent_destroy = var.keep"), true),
        ("module called { source = \"../called\" }".to_owned(), true),
    ] {
        fixture.write("edited/renamed.tf", &edited);
        assert_eq!(workspace.lacks_protection_in(&fixture.path("edited")), is_new, "{edited}");
    }
}

#[tokio::test]
async fn a_protection_belongs_to_its_resource_and_comments_hide_it() {
    const LIFECYCLE: &str = "lifecycle {\nprevent_destroy = true\n}";
    let native = |name: &str, lifecycle: &str| {
        format!(
            "resource terraform_data {name} {{\ninput = {{\nresources = {{}}\n}}\n{lifecycle}\n}}\n"
        )
    };
    let in_json = |names: &[&str]| {
        let body = json!({ "lifecycle": { "prevent_destroy": true } });
        let blocks: Vec<_> = names.iter().map(|name| json!({ *name: body })).collect();
        format!("{:#}", json!({ "resource": { "terraform_data": blocks } }))
    };
    let commented = native("b", &format!("/*\n{LIFECYCLE}\n*/"));
    let Some(fixture) = Fixture::new(&(native("a", LIFECYCLE) + &commented)) else { return };
    fixture.write("module/more.tf.json", &in_json(&["c"]));
    let workspace = fixture.open().await;

    for (code, json, is_new) in [
        (native("a", "lifecycle { prevent_destroy = true }") + &commented, in_json(&["c"]), false),
        (native("b", LIFECYCLE), in_json(&[]), true),
        (native("a", LIFECYCLE) + &native("d", LIFECYCLE), in_json(&[]), true),
        (String::new(), in_json(&["c", "d"]), true),
    ] {
        fixture.write("edited/main.tf", &code);
        fixture.write("edited/more.tf.json", &json);
        assert_eq!(workspace.lacks_protection_in(&fixture.path("edited")), is_new, "{code}{json}");
    }
}

#[tokio::test]
async fn a_write_removes_what_a_killed_write_left() {
    let Some(fixture) = Fixture::new("variable token { ephemeral = true }") else { return };
    let partial = "instance/.variables.tfvars.json.a1b2c3.partial";
    fixture.write(partial, r#"{"token": "hunter2"}"#);

    let values = variables(json!({ "token": "hunter3" }));
    fixture.open().await.plan(&values).await.unwrap();
    assert!(!fixture.path(partial).exists());
}
