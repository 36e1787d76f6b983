//! A module does the same under both systems as under plain OpenTofu.
//!
//! Each module goes through a first apply, an edit, a move to another machine, and a removal. The
//! actions of a step are read from OpenTofu's state, and from what commands write to `journal`.

use std::collections::BTreeMap;
use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;
use std::process::{Command, Output};

use counterpart_test_support::components::{component, soak_tests};
use serde_json::{Value, json};

use super::with_tofu;
use crate::sample::Sample;
use crate::stored_data::{PLUGIN_HOST, install_provider};

/// A path, a mode and a text. The root module is in `project/prod`.
type File = (&'static str, u32, &'static str);

struct Case {
    files: &'static [File],
    /// The files that the second step writes.
    edit: &'static [File],
    is_removable: bool,
}

/// Paths and modes, and an edit that changes no resource.
const SAMPLE: Case = Case {
    files: &[
        (
            "prod/main.tf",
            0o644,
            r#"
            module "app" { source = "../modules/app" }
            module "network" { source = "../network" }
            resource "terraform_data" "list" {
              provisioner "local-exec" {
                command = <<-END
                  for folder in . ${module.app.path} ${module.network.path}; do
                    find $folder -name '*.py' -exec stat -c '%n %a' {} + | sort
                  done >>$HOME/journal
                END
              }
            }
            output "paths" { value = [path.module, module.app.path, module.network.path] }
            "#,
        ),
        ("prod/src/index.py", 0o644, ""),
        ("prod/src/run.py", 0o755, ""),
        ("modules/app/main.tf", 0o644, PATH),
        ("modules/app/db.tf", 0o644, r#"resource "terraform_data" "db" {}"#),
        ("modules/app/fixed.py", 0o444, ""),
        ("network/main.tf", 0o644, PATH),
        ("network/shared.py", 0o660, ""),
    ],
    edit: &[("modules/app/db.tf", 0o644, PROTECTED)],
    is_removable: false,
};

const PATH: &str = r#"
    resource "terraform_data" "path" { triggers_replace = "${path.module}/schema.sql" }
    resource "terraform_data" "digest" { triggers_replace = md5(path.module) }
    output "path" { value = path.module }
"#;

const PROTECTED: &str = r#"
    resource "terraform_data" "db" {
      lifecycle { prevent_destroy = true }
    }
"#;

const WITH_FAREWELL: &str = r#"
    resource "terraform_data" "db" {
      provisioner "local-exec" {
        when    = destroy
        command = "echo ${path.module} $(cat ${path.module}/farewell) >>$HOME/journal"
      }
    }
    resource "terraform_data" "other" {}
"#;

const CALL: &str = r#"module "app" { source = "../modules/app" }"#;

const OTHERS: &[Case] = &[
    // The protection ends.
    Case {
        files: &[("prod/main.tf", 0o644, PROTECTED)],
        edit: &[("prod/main.tf", 0o644, r#"resource "terraform_data" "db" {}"#)],
        is_removable: true,
    },
    // Only a file changes that the removal reads.
    Case {
        files: &[
            ("prod/main.tf", 0o644, CALL),
            ("modules/app/main.tf", 0o644, WITH_FAREWELL),
            ("modules/app/farewell", 0o444, "old"),
        ],
        edit: &[("modules/app/farewell", 0o444, "new")],
        is_removable: true,
    },
    // A resource is moved into a called module.
    Case {
        files: &[
            ("prod/main.tf", 0o644, r#"resource "terraform_data" "db" {}"#),
            ("modules/app/main.tf", 0o644, WITH_FAREWELL),
            ("modules/app/farewell", 0o644, "moved"),
        ],
        edit: &[
            ("prod/main.tf", 0o644, CALL),
            (
                "prod/moved.tf",
                0o644,
                "moved {\nfrom = terraform_data.db\nto = module.app.terraform_data.db\n}",
            ),
        ],
        is_removable: true,
    },
    // A resource is forgotten, so its command never runs.
    Case {
        files: &[("prod/main.tf", 0o644, WITH_FAREWELL), ("prod/farewell", 0o644, "deleted")],
        edit: &[(
            "prod/main.tf",
            0o644,
            r#"
            resource "terraform_data" "other" {}
            removed {
              from = terraform_data.db
              lifecycle { destroy = false }
            }
            "#,
        )],
        is_removable: true,
    },
    // Called modules call others, and one of them contains the root module.
    Case {
        files: &[
            (
                "prod/main.tf",
                0o644,
                r#"
                module "top" { source = "../" }
                module "inner" { source = "./inner" }
                output "paths" { value = [module.top.paths, module.inner.path] }
                "#,
            ),
            ("prod/inner/main.tf", 0o644, PATH),
            (
                "main.tf",
                0o644,
                r#"
                module "app" { source = "./modules/app" }
                output "paths" { value = [path.module, module.app.path, module.app.db] }
                "#,
            ),
            ("modules/app/main.tf", 0o644, PATH),
            (
                "modules/app/db.tf",
                0o644,
                r#"
                module "db" { source = "../db" }
                output "db" { value = [module.db.path, fileset(module.db.path, "**")] }
                "#,
            ),
            ("modules/db/main.tf", 0o644, PATH),
        ],
        edit: &[("modules/db/protected.tf", 0o644, PROTECTED)],
        is_removable: false,
    },
    // Sources leave the root module, and come back.
    Case {
        files: &[
            (
                "prod/main.tf",
                0o644,
                r#"
                module "net" { source = "../net" }
                module "far" { source = "../../project/prod/far/" }
                output "paths" { value = [module.net.path, module.far.path] }
                "#,
            ),
            (
                "net/main.tf",
                0o644,
                r#"
                module "sub" { source = "../prod/sub" }
                output "path" { value = module.sub.path }
                "#,
            ),
            ("prod/sub/main.tf", 0o644, PATH),
            ("prod/far/main.tf", 0o644, PATH),
        ],
        edit: &[("prod/sub/db.tf", 0o644, r#"resource "terraform_data" "db" {}"#)],
        is_removable: true,
    },
    // Only the mode of a file changes.
    Case {
        files: &[
            (
                "prod/main.tf",
                0o644,
                r#"
                resource "terraform_data" "db" {
                  provisioner "local-exec" {
                    when    = destroy
                    command = "stat -c %a run.sh >>$HOME/journal"
                  }
                }
                "#,
            ),
            ("prod/run.sh", 0o644, ""),
        ],
        edit: &[("prod/run.sh", 0o755, "")],
        is_removable: true,
    },
];

#[derive(Debug, Clone, Copy)]
enum Runner {
    Plain,
    PluginHost,
    Provisioner,
}

#[derive(Debug, Clone, Copy, PartialEq)]
enum Step {
    Create,
    Edit,
    Move,
    Remove,
}

#[derive(Debug, PartialEq)]
struct Outcome {
    step: Step,
    is_success: bool,
    /// For each resource, the address that its object had before the step.
    origins: BTreeMap<String, Option<String>>,
    outputs: Value,
    journal: String,
}

#[test]
fn a_module_with_paths_modes_and_a_late_protection() {
    check(&SAMPLE);
}

#[test]
fn all_other_modules() {
    if soak_tests() {
        OTHERS.iter().for_each(check);
    }
}

fn check(case: &Case) {
    let Some((expected, log)) = Runner::Plain.run(case) else { return };
    let successes: Vec<bool> = expected.iter().map(|outcome| outcome.is_success).collect();
    assert_eq!(successes, [true, true, true, case.is_removable], "{log}");

    for runner in [Runner::PluginHost, Runner::Provisioner] {
        let (outcomes, log) = runner.run(case).unwrap();
        assert_eq!(outcomes, expected, "{runner:?}: {log}");
    }
}

impl Runner {
    /// Also returns all that the commands have printed.
    fn run(self, case: &Case) -> Option<(Vec<Outcome>, String)> {
        let mut machine = new_machine()?;
        self.set_up(&machine);

        let mut outcomes = Vec::new();
        let mut log = String::new();
        let mut addresses = BTreeMap::new();
        for step in [Step::Create, Step::Edit, Step::Move, Step::Remove] {
            match step {
                Step::Create => write(&machine, case.files),
                Step::Edit => write(&machine, case.edit),
                Step::Move => machine = move_away(&machine),
                Step::Remove => {}
            }
            let output = self.perform(&mut machine, step);
            log += &String::from_utf8_lossy(&[output.stdout, output.stderr].concat());

            let state = self.state_file(&machine).and_then(|path| fs::read(path).ok());
            let state: Value =
                serde_json::from_slice(&state.unwrap_or_default()).unwrap_or_default();
            let earlier = std::mem::replace(&mut addresses, addresses_by_id(&state));
            let origins = addresses.iter().map(|(id, it)| (it.clone(), earlier.get(id).cloned()));
            outcomes.push(Outcome {
                step,
                is_success: output.status.success(),
                origins: origins.collect(),
                outputs: state["outputs"].as_object().cloned().unwrap_or_default().into(),
                journal: fs::read_to_string(machine.path("journal")).unwrap_or_default(),
            });
        }
        Some((outcomes, log))
    }

    fn set_up(self, machine: &Sample) {
        let write = |name, text: &str| fs::write(machine.path(name), text).unwrap();
        match self {
            Self::Plain => {}
            Self::PluginHost => {
                let target = json!({ "tofu": { "module": "project/prod" } });
                let settings =
                    json!({ "project": "shop", "environments": { "prod": {} }, "target": target });
                write("counterpart.yaml", &settings.to_string());
                install_provider(machine, "counterpart-provider-tofu", "tofu");
            }
            Self::Provisioner => {
                let entry = json!({
                    "kind": "managed-resource", "type": "module", "settings": { "type": "object" },
                    "provisioner": "http://provisioner.invalid",
                });
                write("catalogue.yaml", &json!({ "types": [entry] }).to_string());
                write(
                    "settings.toml",
                    "listen = '127.0.0.1:0'\nsecrets_url = 'https://vault.example.com'\n\
                     [[module]]\ntype = 'module'\nfolder = 'project/prod'\n",
                );
            }
        }
    }

    fn perform(self, machine: &mut Sample, step: Step) -> Output {
        let verb = if step == Step::Remove { "destroy" } else { "apply" };
        match self {
            Self::Plain => {
                let mut shell = Command::new("sh");
                shell.args(["-c", r#""$0" init && "$0" "$1" -auto-approve"#]);
                shell.arg(component("COUNTERPART_TOFU").unwrap()).arg(verb);
                shell.current_dir(machine.path("project/prod")).env("HOME", machine.path(""));
                shell.output().unwrap()
            }
            Self::PluginHost => {
                machine.command(&format!("{PLUGIN_HOST} {verb} prod --yes")).output().unwrap()
            }
            Self::Provisioner => {
                let resource = json!({ "kind": "managed-resource", "type": "module", "id": "one" });
                let resources = if step == Step::Remove { vec![] } else { vec![resource] };
                let application = json!({
                    "id": "3fa85f64-5717-4562-b3fc-2c963f66afa6", "unknown-effects": "stop",
                    "environments": ["prod"], "resources": resources,
                });
                fs::write(machine.path("application.yaml"), application.to_string()).unwrap();

                let _server = machine.serve_provisioner("--config settings.toml serve", "");
                let apply = "counterpart-control apply --yes --poll-interval 20ms";
                machine.command(apply).output().unwrap()
            }
        }
    }

    fn state_file(self, machine: &Sample) -> Option<PathBuf> {
        let folder = match self {
            Self::Plain => machine.path("project/prod"),
            Self::PluginHost => machine.path("tofu-root/stacks/shop.prod/work"),
            Self::Provisioner => {
                let register = machine.path(".provisioner/provisioner.db.modules/module");
                let mut names = fs::read_dir(register).ok()?.map(|file| file.unwrap().file_name());
                let name = names.find(|name| name != ".gitignore")?;
                machine.path("module-states/module").join(name).join("tofu")
            }
        };
        Some(folder.join("terraform.tfstate"))
    }
}

fn new_machine() -> Option<Sample> {
    let machine = Sample::in_folder(tempfile::tempdir().unwrap());
    let root = machine.path("tofu-root");
    with_tofu(machine.with_variable("COUNTERPART_TOFU_ROOT", root.to_str().unwrap()))
}

/// The other machine has everything in another folder, and lacks the folders of the stacks.
fn move_away(machine: &Sample) -> Sample {
    let other = new_machine().unwrap();
    for entry in fs::read_dir(machine.path("")).unwrap().map(Result::unwrap) {
        let target = other.path("").join(entry.file_name());
        if entry.file_name() != "tofu-root" && !target.exists() {
            fs::rename(entry.path(), target).unwrap();
        }
    }
    other
}

fn write(machine: &Sample, files: &[File]) {
    for (name, mode, text) in files {
        let path = machine.path("project").join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        // It may be read-only.
        _ = fs::remove_file(&path);
        fs::write(&path, text).unwrap();
        fs::set_permissions(&path, Permissions::from_mode(*mode)).unwrap();
    }
}

fn addresses_by_id(state: &Value) -> BTreeMap<String, String> {
    let resources = state["resources"].as_array().into_iter().flatten();
    let describe = |resource: &Value| {
        let id = resource["instances"][0]["attributes"]["id"].to_string();
        (id, format!("{} {}", resource["module"], resource["name"]))
    };
    resources.map(describe).collect()
}
