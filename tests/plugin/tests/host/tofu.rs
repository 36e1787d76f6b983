//! The provider for OpenTofu modules, with the real `tofu`.

mod faults;
mod inputs;
mod language;
mod migration;
mod missing;
mod model;
mod recovery;
mod reviews;
mod saved_plans;
mod unapplied_edits;
mod warnings;

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;
use std::process::Child;
use std::sync::LazyLock;

use counterpart_test_support::components::{component, soak_tests};
use counterpart_test_support::postgres::Postgres;
use counterpart_test_support::programs::program;
use counterpart_test_support::random::sample_or_all;
use counterpart_test_support::tofu::{database_module, database_variables, offline};
use counterpart_test_support::wait::eventually_blocking;
use nix::sys::signal::Signal;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::world::{PASSWORD, World, signal};

static PROVIDER: LazyLock<PathBuf> = LazyLock::new(|| program("counterpart-provider-tofu"));

const DATA: &str = "resource \"terraform_data\" \"first\" {}\n";

/// A project whose module is in the folder `module`.
struct Project {
    world: World,
    tofu: PathBuf,
    /// Has the provider's own folder, which contains secrets and so cannot be in the world.
    scratch: TempDir,
}

impl Project {
    fn new() -> Option<Self> {
        let scratch = tempfile::tempdir().unwrap();
        let tofu = offline(scratch.path())?;
        let mut world = World::with_provider(&PROVIDER, "tofu: {module: module}");
        tofu.environment.iter().for_each(|(name, value)| world.set(name, value));
        world.set("COUNTERPART_TOFU_ROOT", scratch.path().join("root").to_str().unwrap());
        fs::create_dir(world.path("module")).unwrap();
        Some(Self { world, tofu: tofu.program, scratch })
    }

    fn write(&self, name: &str, text: &str) {
        fs::write(self.world.path("module").join(name), text).unwrap();
    }

    fn configure(&self, environment: &str, settings: &Value) {
        let environments = format!("environments:\n  staging: {environment}");
        self.world
            .configure(&format!("project: shop\n{environments}\ntarget:\n  tofu: {settings}\n"));
    }

    /// The next command has only the host's state, like that of a colleague.
    fn change_machine(&self) {
        fs::remove_dir_all(self.scratch.path().join("root")).unwrap();
    }

    /// From now on, each run of OpenTofu begins with this line of a shell script.
    fn run_before_tofu(&mut self, line: &str) {
        let path = self.world.path("wrapped-tofu");
        let script = format!("#!/bin/sh\n{line}\nexec '{}' \"$@\"\n", self.tofu.display());
        fs::write(&path, script).unwrap();
        fs::set_permissions(&path, Permissions::from_mode(0o700)).unwrap();
        self.world.set("COUNTERPART_TOFU", path.to_str().unwrap());
    }

    /// Starts an `apply`, and returns when it has created the resource `after` and waits in a
    /// provisioner.
    fn apply_up_to(&self, after: &str) -> Child {
        let reached = self.world.path("reached");
        let open = self.world.path("module/open");
        let script = format!(
            "touch {}; until [ -e {} ]; do sleep 0.05; done",
            reached.display(),
            open.display()
        );
        let provisioner = format!("provisioner \"local-exec\" {{\ncommand = \"{script}\"\n}}");
        self.write(
            "gate.tf",
            &format!(
                "resource \"terraform_data\" \"gate\" {{\ndepends_on = [{after}]\n{provisioner}\n}}\n"
            ),
        );
        let mut host = self.world.command(&["apply", "staging"]).spawn().unwrap();
        eventually_blocking("the provisioner runs", || {
            reached.exists() || host.try_wait().unwrap().is_some()
        });
        host
    }

    /// Lets a provisioner end that has outlived its `tofu`, and takes it out of the module.
    fn remove_gate(&self) {
        self.write("open", "");
        self.world.wait_for_processes();
        fs::remove_file(self.world.path("module/gate.tf")).unwrap();
    }

    fn result(&self, arguments: &[&str]) -> Value {
        let last = self.world.json(arguments).pop().unwrap();
        assert_eq!(last["event"], "done", "{arguments:?}: {last}");
        last
    }

    fn refuse(&self, arguments: &[&str], reasons: &[&str]) {
        let failed = self.world.run(arguments);
        let is_explained = reasons.iter().all(|reason| failed.text().contains(reason));
        assert!(failed.code != Some(0) && is_explained, "{arguments:?}: {}", failed.text());
    }
}

/// The ID of the provider's process. The other child of a host is the shell that guards it.
fn provider_of(host: &Child) -> String {
    let parent = format!("\nPPid:\t{}\n", host.id());
    let is_provider = |process: &fs::DirEntry| {
        let read = |name| fs::read_to_string(process.path().join(name)).unwrap_or_default();
        read("status").contains(&parent) && !read("cmdline").starts_with("/bin/sh")
    };
    fs::read_dir("/proc")
        .unwrap()
        .flatten()
        .find(is_provider)
        .unwrap()
        .file_name()
        .into_string()
        .unwrap()
}

/// Copies the example into the project, and returns its settings.
fn use_database_module(project: &mut Project, postgres: &Postgres) -> Value {
    for file in
        fs::read_dir(database_module()).unwrap().flatten().filter(|file| file.path().is_file())
    {
        fs::copy(file.path(), project.world.path("module").join(file.file_name())).unwrap();
    }
    let programs = component("COUNTERPART_POSTGRES").unwrap();
    project
        .world
        .set("PATH", &format!("{}:{}", programs.display(), std::env::var("PATH").unwrap()));
    let mut variables = database_variables(postgres, "shop");
    variables.insert("password".to_owned(), PASSWORD.into());
    let commands = json!({"backup": ["sh", "backup.sh"], "restore": ["sh", "restore.sh"]});
    json!({"module": "module", "variables": variables, "commands": commands})
}

#[test]
fn a_database_is_created_changed_protected_restored_and_destroyed() {
    let (Some(mut project), Some(postgres)) = (Project::new(), Postgres::start_with_tls()) else {
        return;
    };
    let mut settings = use_database_module(&mut project, &postgres);
    let project = &project;
    let owner = postgres.url_for("shop", PASSWORD, "shop");
    let admin = |sql: &str| postgres.query(&postgres.url(), sql).unwrap();
    let limit = || admin("SELECT datconnlimit FROM pg_database WHERE datname = 'shop'");
    project.configure("{}", &settings);
    let host = project.apply_up_to("postgresql_database.this");
    signal(&provider_of(&host), Signal::SIGKILL);
    assert_eq!(project.world.finish(host).code, Some(1));
    project.remove_gate();
    postgres.query(&owner, "CREATE TABLE orders AS SELECT 42 AS id").unwrap();

    // PostgreSQL would refuse to create the database again, if the kill had orphaned it.
    settings["variables"]["connection_limit"] = 7.into();
    project.configure("{}", &settings);
    let counts = project.result(&["apply", "staging", "--yes"])["counts"].take();
    assert_eq!(
        [&counts["create"], &counts["update"], &counts["replace"], &counts["same"]],
        [0, 1, 0, 1]
    );
    assert_eq!(limit(), "7");
    assert!(project.world.succeed(&["outputs", "staging"]).contains("[redacted]"));
    assert!(
        project
            .world
            .reveal(&["outputs", "staging", "password", "--show-secrets"])
            .contains(PASSWORD)
    );

    project.change_machine();
    settings["variables"]["encoding"] = "SQL_ASCII".into();
    project.configure("{protected: true}", &settings);
    project.refuse(
        &["apply", "staging", "--yes"],
        &["`postgresql_database.this`, due to changes in encoding", "is protected"],
    );
    project.configure("{}", &settings);

    admin("ALTER DATABASE shop CONNECTION LIMIT 3");
    project.refuse(
        &["status", "staging", "--check"],
        &["is unhealthy", "update it, because of connection_limit"],
    );

    let backup = project.result(&["backup", "staging"])["backups"][0].take();
    let restore = ["restore", "staging", backup["id"].as_str().unwrap(), "--yes"];
    postgres.query(&owner, "DELETE FROM orders").unwrap();
    project.world.succeed(&restore);
    assert_eq!(postgres.query(&owner, "SELECT id FROM orders").unwrap(), "42");
    fs::write(backup["location"].as_str().unwrap(), "damaged").unwrap();
    project.refuse(&restore, &["does not match its digest"]);

    assert_eq!(project.result(&["destroy", "staging", "--yes"])["counts"]["delete"], 2);
    assert_eq!(limit() + &admin("SELECT rolname FROM pg_roles WHERE rolname = 'shop'"), "");
}

#[test]
fn the_state_reaches_the_host_after_an_interrupt_or_a_kill() {
    // The test of the database has a kill too.
    for &ending in sample_or_all(&[Signal::SIGINT][..], &[Signal::SIGINT, Signal::SIGKILL]) {
        let Some(project) = Project::new() else { return };
        project.write("main.tf", DATA);
        let host = project.apply_up_to("terraform_data.first");
        signal(&host.id().to_string(), ending);
        let finished = project.world.finish(host);
        project.remove_gate();
        if ending == Signal::SIGINT {
            for expected in ["`apply` failed (CANCELLED)", "so run `refresh`"] {
                assert!(finished.stderr.contains(expected), "{}", finished.text());
            }
        } else {
            project.world.succeed(&["refresh", "staging"]);
        }
        project.change_machine();
        // The interrupted resource is known only to the state that OpenTofu writes when it stops.
        let counts = project.result(&["preview", "staging"])["counts"].take();
        assert_eq!([&counts["create"], &counts["same"], &counts["delete"]], [0, 1, 1], "{ending}");
    }
}

#[test]
fn a_vanished_resource_is_not_forgotten_but_an_added_one_is_not_missing() {
    if !soak_tests() {
        return;
    }
    let Some(project) = Project::new() else { return };
    let file = project.world.path("page");
    project.write("main.tf", DATA);
    project.world.succeed(&["apply", "staging"]);
    let page = format!(
        "resource \"local_file\" \"page\" {{\nfilename = \"{}\"\ncontent = \"a\"\n}}\n",
        file.display()
    );
    project.write("page.tf", &page);
    project.world.succeed(&["apply", "staging"]);

    fs::remove_file(&file).unwrap();
    project.refuse(&["refresh", "staging"], &["missing local_file `local_file.page`"]);
    fs::write(&file, "a").unwrap();
    assert_eq!(project.result(&["status", "staging"])["health"], "healthy");
}

#[test]
fn modules_outside_of_the_folder_are_stored_and_a_destroyed_stack_is_forgotten() {
    let Some(project) = Project::new() else { return };
    for folder in ["module/examples/basic", "resources"] {
        fs::create_dir_all(project.world.path(folder)).unwrap();
    }
    project.write("examples/basic/main.tf", "module \"top\" {\nsource = \"../..\"\n}\n");
    project
        .write("examples/basic/more.tf", "module \"more\" {\nsource = \"../../../resources\"\n}\n");
    project.write("main.tf", DATA);
    project.write("../resources/first.tf", DATA);
    project.configure("{}", &json!({"module": "module/examples/basic"}));
    project.world.succeed(&["apply", "staging"]);
    let teardown = ["teardown", "staging", "--without-destroy", "--yes"];
    project.refuse(&teardown, &["still has resources"]);
    project.refuse(&[&teardown[..3], &["--dry-run"]].concat(), &["still has resources"]);
    project.change_machine();
    project.refuse(&teardown, &["still has resources", "`state forget`"]);

    fs::remove_file(project.world.path("resources/first.tf")).unwrap();
    project.write("../resources/second.tf", &DATA.replace("first", "second"));
    let counts = project.result(&["preview", "staging"])["counts"].take();
    assert_eq!([&counts["create"], &counts["delete"], &counts["same"]], [1, 1, 1]);
    assert_eq!(project.result(&["status", "staging"])["health"], "healthy");

    project.world.succeed(&["destroy", "staging", "--yes"]);
    let work = project.scratch.path().join("root/stacks/shop.staging/work");
    assert!(work.exists());
    project.world.succeed(&["teardown", "staging", "--delete-backups", "--yes"]);
    assert!(!work.exists());
    project.refuse(&["status", "staging"], &["does not exist yet"]);
}

#[test]
fn changes_that_differ_from_their_preview_are_refused() {
    let Some(mut project) = Project::new() else { return };
    let input = project.world.path("input");
    project.run_before_tofu(&format!("echo more >>'{}'", input.display()));
    project.write(
        "main.tf",
        &format!(
            "resource \"terraform_data\" \"a\" {{\ninput = file(\"{}\")\n}}\n",
            input.display()
        ),
    );
    project.refuse(&["apply", "staging"], &["(CONFLICT)", "the changes differ from their preview"]);
}

#[test]
fn settings_are_checked_and_commands_run_without_showing_secrets() {
    let Some(project) = Project::new() else { return };
    // The host does not take `word` for the name of a secret.
    let module = "variable \"word\" {\ntype = string\nsensitive = true\n}\n\
                  output \"word\" {\nvalue = var.word\nsensitive = true\n}\noutput \"sizes\" {\nvalue = [1, 2.5]\n}\n";
    project.write("main.tf", module);
    project.write("size.tf", "variable \"size\" {}\n");
    project.configure("{}", &json!({"module": "module", "variables": {"wrod": PASSWORD}}));
    project.refuse(
        &["validate"],
        &["counterpart.yaml:5:", "variable `wrod`", "variable `word`", "variable `size`"],
    );
    project.write("size.tf", "");

    let commands = json!({"logs": ["sh", "-c", "echo old; echo it is $TOFU_OUTPUT_WORD >&2"], "exec": ["sh", "-c"]});
    project.configure(
        "{}",
        &json!({"module": "module", "variables": {"word": PASSWORD}, "commands": commands}),
    );
    project.world.succeed(&["apply", "staging"]);
    assert_eq!(
        project.result(&["outputs", "staging", "sizes"])["outputs"][0]["value"],
        json!([1, 2.5])
    );
    let logs = project.world.succeed(&["logs", "staging", "--limit", "1"]);
    assert!(logs.contains("it is [redacted]") && !logs.contains("old"), "{logs}");
    let exec =
        project.world.run(&["exec", "staging", "--", "cat; echo $TOFU_OUTPUT_SIZES; exit 3"]);
    assert_eq!((exec.code, exec.stdout.as_str()), (Some(3), "[1,2.5]\n"), "{}", exec.stderr);
    project.refuse(&["backup", "staging"], &["`backup` is unsupported", "commands.backup"]);
    project.refuse(&["restore", "staging", "any", "--yes"], &["`restore` is unsupported"]);
}

#[test]
fn without_tofu_the_message_says_how_to_install_it() {
    let mut world = World::with_provider(&PROVIDER, "tofu: {module: module}");
    fs::create_dir(world.path("module")).unwrap();
    fs::write(world.path("module/main.tf"), DATA).unwrap();
    world.set("COUNTERPART_TOFU", world.path("nowhere").to_str().unwrap());
    let failed = world.run(&["apply", "staging"]);
    assert!(failed.code != Some(0) && failed.stderr.contains("opentofu.org"), "{}", failed.text());
}
