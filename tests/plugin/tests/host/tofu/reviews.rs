//! What a plan shows, and the agreement to named losses.

use counterpart_test_support::components::soak_tests;
use serde_json::json;

use super::{DATA, Project};
use crate::world::PASSWORD;

#[test]
fn a_plan_shows_values_warnings_and_a_word_for_each_action() {
    let Some(project) = Project::new() else { return };
    let module = |size: u32| {
        format!(
            r#"
            variable "word" {{ sensitive = true }}
            resource "terraform_data" "size" {{ input = {size} }}
            resource "terraform_data" "login" {{ input = {{ password = var.word, size = {size} }} }}
            check "small" {{
              assert {{
                condition     = terraform_data.size.input < 15
                error_message = "It is large."
              }}
            }}
            "#
        )
    };
    // Protection refuses none of these actions, since they delete nothing.
    let settings = json!({"module": "module", "variables": {"word": PASSWORD}});
    project.configure("{protected: true}", &settings);
    project.write("main.tf", &module(10));
    project.write("first.tf", DATA);
    project.write("old.tf", &DATA.replace("first", "old"));
    project.world.succeed(&["apply", "staging"]);

    project.write("main.tf", &module(20));
    project.write("first.tf", "removed {\nfrom = terraform_data.first\n}\n");
    let moved_and_imported = r#"
        resource "terraform_data" "renamed" {}
        moved {
          from = terraform_data.old
          to   = terraform_data.renamed
        }
        resource "terraform_data" "taken" {}
        import {
          to = terraform_data.taken
          id = "7"
        }
    "#;
    project.write("old.tf", moved_and_imported);
    let preview = project.world.run(&["preview", "staging"]);
    let counts = "2 updated, 1 imported, 1 moved, 1 forgotten";
    for expected in ["\n      ~ input  = 10 -> 20\n", "It is large.", counts] {
        assert!(preview.text().contains(expected), "{expected}: {}", preview.text());
    }
    for (word, name) in [("forget", "first"), ("move", "renamed"), ("import", "taken")] {
        let row = format!("\n{word:8}terraform_data.{name}");
        assert!(preview.stdout.contains(&row), "{row}: {}", preview.stdout);
    }

    let saved = project.world.json(&["plan", "staging", "--out", "next.plan"]);
    let notes: Vec<&str> = saved.iter().filter_map(|line| line["message"].as_str()).collect();
    for expected in ["10 -> 20", "It is large.", "will forget `terraform_data.first`"] {
        assert!(notes.iter().any(|note| note.contains(expected)), "{expected}: {notes:?}");
    }
    let changes = saved.last().unwrap()["changes"].as_array().unwrap();
    let actions: Vec<_> = changes.iter().map(|change| &change["action"]).collect();
    assert_eq!(actions, ["update"; 5]);
}

#[test]
fn protection_admits_only_the_named_replacements() {
    let Some(project) = Project::new() else { return };
    project.configure("{protected: true}", &json!({"module": "module"}));
    project.write("main.tf", &migrations(1));
    project.world.succeed(&["apply", "staging"]);

    project.write("main.tf", &migrations(2));
    project.refuse(
        &["apply", "staging", "--allow-loss", "terraform_data.migrate[0]", "--yes"],
        &["is protected", "pass `--allow-loss 'terraform_data.migrate[1]'`"],
    );
    let applied = project.result(&["apply", "staging", "--allow-loss", "terraform_data.migrate"]);
    assert_eq!(applied["counts"]["replace"], 2);
}

#[test]
fn protection_admits_only_the_named_missing_resources() {
    if !soak_tests() {
        return;
    }
    let Some(project) = Project::new() else { return };
    let page = r#"
        resource "local_file" "page" {
          filename = "${path.module}/page"
          content  = "a"
        }
    "#;
    project.configure("{protected: true}", &json!({"module": "module"}));
    project.write("page.tf", page);
    project.write("main.tf", &migrations(1));
    project.world.succeed(&["apply", "staging"]);

    project.write("main.tf", &migrations(2));
    project.change_machine();
    let apply = ["apply", "staging", "--allow-loss"];
    project.refuse(
        &[&apply[..], &["terraform_data.migrate", "--yes"]].concat(),
        &["pass `--allow-loss local_file.page`"],
    );
    let both = ["terraform_data.migrate", "--allow-loss", "local_file.page"];
    let counts = project.result(&[&apply[..], &both].concat())["counts"].take();
    assert_eq!([&counts["replace"], &counts["create"]], [2, 1]);

    project.change_machine();
    project.refuse(&["refresh", "staging", "--allow-loss", "other.page"], &["`--allow-missing`"]);
    project.world.succeed(&["refresh", "staging", "--allow-loss", "local_file.page"]);
}

fn migrations(version: u32) -> String {
    format!(
        r#"
        resource "terraform_data" "migrate" {{
          count            = 2
          triggers_replace = {version}
        }}
        "#
    )
}
