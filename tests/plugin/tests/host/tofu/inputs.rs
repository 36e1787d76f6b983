//! What reaches a module, and which of it a stack needs later.

use std::fs;
use std::process::Command;

use super::{DATA, Project};

impl Project {
    /// For settings that JSON cannot express.
    pub(super) fn configure_variables(&self, variables: &str) {
        self.world.configure(&format!(
            "project: shop\napplication: {{version: '2'}}\n\
             environments:\n  staging: {{region: moon}}\n\
             target:\n  tofu:\n    module: module\n    variables: {variables}\n"
        ));
    }

    /// Whether the host's state or a file of the provider has this text.
    fn has_stored(&self, text: &str) -> bool {
        let mut grep = Command::new("grep");
        grep.args(["-rqF", text]).arg(self.world.path(".counterpart"));
        grep.arg(self.scratch.path().join("root")).status().unwrap().success()
    }
}

#[test]
fn an_input_that_does_not_arrive_as_written_causes_a_warning() {
    let Some(project) = Project::new() else { return };
    let module = r#"
        variable "release" { type = map(string) }
        variable "share" { type = number }
        output "policies" { value = fileset("${path.module}/../policies", "*") }
    "#;
    project.write("main.tf", module);
    fs::create_dir(project.world.path("policies")).unwrap();
    project.configure_variables("{release: {db: 15.10, web: 3}, share: 0.50}");

    let events = project.world.json(&["plan", "staging"]);
    let warnings: Vec<&str> = events
        .iter()
        .filter(|event| event["severity"] == "warning")
        .filter_map(|event| event["message"].as_str())
        .collect();
    let expected = [
        "OpenTofu will not find `../policies`",
        "variable `release`: the module expects a string",
        "this provider ignores `application.version`, `region`;",
    ];
    assert_eq!(warnings.len(), expected.len(), "{events:?}");
    for (warning, expected) in warnings.iter().zip(expected) {
        assert!(warning.starts_with(expected), "{warning}");
    }
}

#[test]
fn renewed_credentials_bring_in_no_edit_of_the_module() {
    let Some(mut project) = Project::new() else { return };
    let valid = project.scratch.path().join("valid");
    let module = format!(
        r#"
        variable "token" {{
          validation {{
            condition     = var.token == file("{}")
            error_message = "It has expired."
          }}
        }}
        {DATA}
        "#,
        valid.display()
    );
    project.write("main.tf", &module);
    project.configure_variables("{token: !env TOKEN}");
    let renew = |project: &mut Project, token: &str| {
        fs::write(&valid, token).unwrap();
        project.world.set("TOKEN", token);
    };
    renew(&mut project, "token-one");
    project.world.succeed(&["apply", "staging"]);

    renew(&mut project, "token-two");
    project.write("draft.tf", &DATA.replace("first", "draft"));
    project.world.succeed(&["refresh", "staging"]);
    project.world.succeed(&["status", "staging", "--check"]);
}

#[test]
fn an_ephemeral_value_is_not_stored_if_the_configuration_gives_it_again() {
    let Some(mut project) = Project::new() else { return };
    let module = r#"
        variable "login" { ephemeral = true }
        variable "server" { ephemeral = true }
        variable "literal" { ephemeral = true }
    "#;
    project.write("main.tf", &format!("{module}{DATA}"));
    let variables = "{login: {token: !env TOKEN}, server: !env SERVER, literal: as-written}";
    project.configure_variables(variables);
    project.world.set("TOKEN", "token-one");
    project.world.set("SERVER", "server-one");
    project.world.succeed(&["apply", "staging"]);
    let stored = ["token-one", "server-one", "as-written"].map(|text| project.has_stored(text));
    assert_eq!(stored, [false, false, true]);

    let destroy = ["destroy", "staging", "--yes"];
    project.world.set("SERVER", "server-two");
    project.refuse(&destroy, &["`variables.server` is ephemeral", "has changed since `apply`"]);
    project.world.set("SERVER", "server-one");
    project.configure_variables("{server: !env SERVER}");
    project.refuse(&destroy, &["`variables.login.token` is ephemeral", "provide its `!env`"]);

    project.configure_variables(variables);
    project.world.set("TOKEN", "token-two");
    assert_eq!(project.result(&destroy)["counts"]["delete"], 1);
    assert!(!project.has_stored("token-two"));
}

#[test]
fn a_plan_shows_no_present_or_earlier_secret_of_the_configuration() {
    let Some(mut project) = Project::new() else { return };
    let module = r#"
        variable "settings" {}
        resource "terraform_data" "a" {
          input = var.settings
          lifecycle {
            postcondition {
              condition     = self.output.size != 20
              error_message = "It fails."
            }
          }
        }
        resource "terraform_data" "b" { input = terraform_data.a.output }
    "#;
    project.write("main.tf", module);
    let mut apply = |size: u32, word: &str| {
        project.world.set("WORD", &format!("hidden-word-{size}"));
        project.world.set("ACCOUNT", &format!(r#"{{"key":"hidden-key-{size}"}}"#));
        project.world.set("LINES", &format!("first\nhidden-line-{size}\n"));
        project.configure_variables(&format!(
            "{{settings: {{size: {size}, account: !env ACCOUNT, lines: !env LINES, {word} \
             tokens: [hidden-token-{size}]}}}}"
        ));
        let finished = project.world.run(&["apply", "staging"]);
        let is_shown = finished.stderr.contains(&format!(" {size}\n"));
        assert!(is_shown && !finished.text().contains("hidden-"), "{}", finished.text());
        finished.code
    };
    assert_eq!(apply(10, "word: !env WORD,"), Some(0));
    // The second resource keeps the first values.
    assert_eq!(apply(20, ""), Some(1));
    assert_eq!(apply(30, ""), Some(0));
}

#[test]
fn a_stack_is_destroyed_without_its_data_source_and_its_module() {
    let Some(project) = Project::new() else { return };
    let input = project.world.path("input");
    fs::write(&input, "a").unwrap();
    let module = format!(
        "data \"local_file\" \"input\" {{ filename = \"{}\" }}\n\
         resource \"terraform_data\" \"a\" {{ input = data.local_file.input.content }}\n",
        input.display()
    );
    project.write("main.tf", &module);
    project.world.succeed(&["apply", "staging"]);

    fs::remove_file(input).unwrap();
    fs::remove_dir_all(project.world.path("module")).unwrap();
    project.refuse(&["destroy", "staging", "--yes"], &["OpenTofu failed", "`--no-refresh`"]);
    let destroyed = project.result(&["destroy", "staging", "--yes", "--no-refresh"]);
    assert_eq!(destroyed["counts"]["delete"], 1);
}
