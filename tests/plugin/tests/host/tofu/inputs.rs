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
fn an_input_that_would_not_arrive_as_written_is_an_error() {
    let Some(mut project) = Project::new() else { return };
    let module = r#"
        variable "release" { type = map(string) }
        variable "share" { type = number }
        variable "word" { sensitive = true }
        variable "script" {}
        variable "untyped" { default = "1.29" }
    "#;
    project.write("main.tf", &format!("{module}{DATA}"));
    project.world.set("WORD", "${LITERAL}");
    let right = "{release: {db: '15.10', web: 3}, share: 0.50, word: !env WORD, script: '${HOME}'}";
    project.configure_variables(right);
    let applied = project.world.run(&["apply", "staging"]);
    let ignored = "this provider ignores `application.version`, `region`;";
    assert!(applied.code == Some(0) && applied.stderr.contains(ignored), "{applied:?}");

    fs::create_dir(project.world.path("pages")).unwrap();
    project.configure_variables(&right.replace("'${HOME}'", "../pages, untyped: 1.30"));
    project.refuse(&["validate"], &["wouldn't find `../pages`", "`untyped` expects a string"]);

    let outside = r#"output "policies" { value = fileset("${path.module}/../policies", "*") }"#;
    project.write("outside.tf", outside);
    fs::create_dir(project.world.path("policies")).unwrap();
    project.configure_variables(&right.replace("'15.10'", "15.10").replace("!env WORD", "$WORD"));
    let errors = [
        "error: OpenTofu wouldn't find `../policies`",
        "error: variable `release` expects a string",
        "error: this secret looks like a reference",
    ];
    for command in [&["validate"][..], &["apply", "staging", "--yes"]] {
        project.refuse(command, &errors);
    }
    assert_eq!(project.result(&["destroy", "staging", "--yes"])["counts"]["delete"], 1);
}

#[test]
fn a_region_must_not_lose_to_the_modules_default() {
    let Some(mut project) = Project::new() else { return };
    let plan = ["plan", "staging"];
    let error = ["would use its default `region` instead of `moon`"];
    let module = r#"variable "region" { default = "mars" }"#;
    project.write("main.tf", module);
    project.configure_variables("{}");
    project.refuse(&plan, &error);
    project.write("terraform.tfvars", "# The region isn't set here.\n");
    project.refuse(&plan, &error);

    project.configure_variables("{region: moon}");
    project.world.succeed(&plan);
    project.configure_variables("{}");
    project.write("main.tf", &module.replace("mars", "moon"));
    project.world.succeed(&plan);
    project.write("main.tf", module);
    project.world.set("TF_VAR_region", "moon");
    project.world.succeed(&plan);
}

#[test]
fn a_module_path_with_two_meanings_is_refused() {
    let Some(project) = Project::new() else { return };
    project.write("main.tf", DATA);
    fs::create_dir_all(project.world.path("prod/module")).unwrap();
    for name in ["counterpart.yaml", "providers.lock.json"] {
        fs::copy(project.world.path(name), project.world.path("prod").join(name)).unwrap();
    }
    let installed = project.world.path(".counterpart");
    std::os::unix::fs::symlink(installed, project.world.path("prod/.counterpart")).unwrap();
    let run = |command| ["--file", "prod/counterpart.yaml", command, "staging", "--yes"];
    project.world.succeed(&run("apply"));

    fs::write(project.world.path("prod/module/main.tf"), "").unwrap();
    project.refuse(&run("apply"), &["from the working directory, but", "prod/module`"]);
    project.world.succeed(&run("destroy"));
}

#[test]
fn outputs_hide_secret_settings_even_without_their_values() {
    let Some(mut project) = Project::new() else { return };
    let module = r#"
        variable "password" {}
        variable "place" {}
        output "login" { value = "app/${var.password}@db" }
        output "url" { value = "postgres://app:hidden-two@${var.place}/shop" }
        output "keys" { value = { api_key = "hidden-three", user = "app" } }
        output "place" { value = var.place }
    "#;
    project.write("main.tf", module);
    project.configure_variables("{password: !env WORD, place: !env PLACE}");
    project.world.set("WORD", "hidden-one");
    project.world.set("PLACE", "db.example");
    project.world.succeed(&["apply", "staging"]);

    for word in ["hidden-one", ""] {
        project.world.set("WORD", word);
        for format in [&[][..], &["--json"]] {
            let text = project.world.succeed(&[format, &["outputs", "staging"]].concat());
            assert!(
                text.contains("app:[redacted]@db.example") && !text.contains("hidden"),
                "{text}"
            );
        }
    }
    assert!(project.world.succeed(&["outputs", "staging", "place"]).contains("db.example"));
    for name in ["login", "url", "keys"] {
        let refused = project.world.run(&["outputs", "staging", name]);
        assert!(refused.code == Some(2) && refused.stdout.is_empty(), "{refused:?}");
        let shown = project.world.reveal(&["outputs", "staging", name, "--show-secrets"]);
        assert!(shown.contains("hidden-"), "{shown}");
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
