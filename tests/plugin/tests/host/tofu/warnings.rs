//! What the host tells an operator before a mistake costs data, on this machine and on others.

use std::fs;

use super::{DATA, Project};

const FIRST: &str = "terraform_data.first";
const SECOND: &str = "terraform_data.second";
const NOTE: &str = "an `apply` by alice@one may have left unrecorded resources; run `recover`";

impl Project {
    /// Alice's apply is killed after creating `first`. Bob's next one would succeed.
    fn interrupted() -> Option<Self> {
        let module = |command: &str| {
            format!(
                "{DATA}resource \"terraform_data\" \"second\" {{\ninput = {FIRST}.id\n\
                 provisioner \"local-exec\" {{ command = \"{command}\" }}\n}}"
            )
        };
        let mut project = Self::new()?;
        project.use_machine("one");
        project.world.set("COUNTERPART_AUTHOR", "alice@one");
        project.write("main.tf", &module("sleep 0.2; kill -s KILL $PPID"));
        project.refuse(&["apply", "staging"], &["SIGKILL"]);

        project.world.set("COUNTERPART_AUTHOR", "bob");
        project.write("main.tf", &module("true"));
        Some(project)
    }

    fn use_machine(&mut self, name: &str) {
        self.world.set("COUNTERPART_TOFU_ROOT", self.scratch.path().join(name).to_str().unwrap());
    }

    /// Runs a command that succeeds, and returns both of its output streams.
    #[track_caller]
    fn output(&self, arguments: &[&str]) -> String {
        let finished = self.world.run(arguments);
        assert_eq!(finished.code, Some(0), "{arguments:?}: {}", finished.text());
        finished.text()
    }

    fn unrecorded(&self) -> Vec<String> {
        let list = self.result(&["recover", "staging"])["unrecorded"].take();
        let entries = list.as_array().unwrap().iter();
        entries.map(|entry| entry["address"].as_str().unwrap().to_owned()).collect()
    }

    #[track_caller]
    fn refuse_all_changes(&self, address: &str) {
        for command in [
            &["apply"][..],
            &["destroy"],
            &["destroy", "--no-refresh"],
            &["teardown"],
            &["teardown", "--without-destroy"],
        ] {
            let text = self.world.run(&[command, &["staging", "--yes"]].concat());
            assert_eq!(text.code, Some(1), "{command:?}: {}", text.text());
            let is_explained = text.stderr.contains(address) && text.stderr.contains("recover");
            assert!(is_explained || command[0] == "teardown", "{command:?}: {}", text.text());
        }
    }

    /// Returns the addresses in the note about unrecorded resources, if there is one.
    fn noted(&self) -> Option<String> {
        let text = self.output(&["backups", "staging"]);
        let note = text.lines().find(|line| line.contains(NOTE))?;
        Some(note.rsplit(": ").next().unwrap().to_owned())
    }
}

#[test]
fn other_machines_are_told_until_the_last_resource_is_resolved() {
    let Some(mut project) = Project::interrupted() else { return };
    let both = format!("{FIRST}, {SECOND}");
    project.use_machine("two");
    project.refuse(&["preview", "staging"], &[NOTE, "to recover"]);
    assert_eq!(project.unrecorded(), [FIRST, SECOND]);
    project.refuse(&["status", "staging"], &[NOTE, "to recover"]);
    project.output(&["refresh", "staging"]);
    assert_eq!(project.noted(), Some(both));

    project.use_machine("one");
    let absent = project.output(&["recover", "staging", "--absent", FIRST]);
    assert!(absent.contains(&format!("warn: tofu: `{FIRST}` was declared absent")), "{absent}");
    let wrong = project.output(&["recover", "staging", "--import", FIRST, "theirs"]);
    assert!(wrong.contains("has a different ID") && !wrong.contains("theirs"), "{wrong}");
    assert_eq!(project.noted().as_deref(), Some(SECOND));

    for machine in ["one", "two"] {
        project.use_machine(machine);
        let file = project.scratch.path().join(format!("{machine}.tfstate"));
        let text = project.output(&["export-state", "staging", file.to_str().unwrap()]);
        assert!(
            text.contains(&format!("delete the export and export again: {SECOND}\n")),
            "{text}"
        );
    }

    // A later decision that fails doesn't bring the note back.
    project.use_machine("one");
    let import = ["recover", "staging", "--import", SECOND, "2", "--import", "a.b", "3"];
    project.refuse(&import, &["`recover` failed"]);
    assert_eq!(project.noted(), None);
}

#[test]
fn another_machine_changes_nothing_until_it_has_recovered_and_the_first_can_follow() {
    let Some(mut project) = Project::interrupted() else { return };
    project.use_machine("two");
    project.refuse_all_changes(SECOND);

    project.output(&["recover", "staging", "--import", FIRST, "1"]);
    assert_eq!(project.noted().as_deref(), Some(SECOND));
    project.refuse(&["apply", "staging"], &[SECOND]);
    project.output(&["recover", "staging", "--absent", SECOND]);
    assert_eq!(project.noted(), None);
    assert_eq!(project.result(&["apply", "staging"])["counts"]["create"], 1);

    project.use_machine("one");
    project.refuse(&["preview", "staging"], &["to recover"]);
    project.output(&["recover", "staging", "--absent", FIRST, SECOND]);
    project.output(&["preview", "staging", "--exit-code"]);
}

#[test]
fn a_killed_host_stops_changes_on_every_machine() {
    let Some(mut project) = Project::new() else { return };
    project.use_machine("one");
    project.world.set("COUNTERPART_AUTHOR", "alice@one");
    let pid_file = project.scratch.path().join("host.pid");
    let kill = format!("kill -s KILL $(cat '{}') $PPID", pid_file.display());
    project.write(
        "main.tf",
        &format!(
            "resource \"terraform_data\" \"first\" {{\n\
             provisioner \"local-exec\" {{ command = \"{kill}\" }}\n}}"
        ),
    );
    let mut host = project.world.command(&["apply", "staging"]).spawn().unwrap();
    fs::write(pid_file, host.id().to_string()).unwrap();
    assert_eq!(host.wait().unwrap().code(), None);
    project.world.wait_for_processes();
    project.write("main.tf", DATA);

    // The first machine is gone.
    project.use_machine("two");
    project.refuse_all_changes(FIRST);
    project.output(&["refresh", "staging"]);
    assert_eq!(project.noted().as_deref(), Some(FIRST));

    project.use_machine("three");
    assert_eq!(project.unrecorded(), [FIRST]);
    project.output(&["recover", "staging", "--import", FIRST, "1"]);
    assert_eq!(project.result(&["destroy", "staging", "--yes"])["counts"]["delete"], 1);
}

#[test]
fn an_ordinary_failure_leaves_nothing_to_recover() {
    let Some(mut project) = Project::new() else { return };
    let failing = DATA.replace("{}", "{\nprovisioner \"local-exec\" { command = \"false\" }\n}");
    let next = format!("resource \"terraform_data\" \"second\" {{ input = {FIRST}.id }}");
    project.write("main.tf", &(failing + &next));
    project.refuse(&["apply", "staging"], &["OpenTofu failed"]);

    project.use_machine("two");
    assert_eq!(project.unrecorded(), [""; 0]);
    assert_eq!(project.result(&["destroy", "staging", "--yes"])["counts"]["delete"], 1);
}

#[test]
fn an_export_leaves_no_state_that_would_block_a_teardown() {
    let Some(mut project) = Project::new() else { return };
    project.write("main.tf", DATA);
    let file = project.scratch.path().join("backup.tfstate");
    for (machine, arguments) in [
        ("one", &["apply", "staging"][..]),
        ("two", &["export-state", "staging", file.to_str().unwrap()]),
        ("one", &["destroy", "staging", "--yes"]),
        ("two", &["teardown", "staging", "--yes"]),
    ] {
        project.use_machine(machine);
        project.output(arguments);
    }
}

#[test]
fn recovering_a_forgotten_stack_starts_with_a_rollback() {
    let Some(project) = Project::interrupted() else { return };
    project.output(&["state", "forget", "staging", "--yes"]);
    project.refuse(&["apply", "staging"], &["to recover"]);
    let refusal = project.world.run(&["recover", "staging"]).text();
    assert!(refusal.contains("`state rollback`") && !refusal.contains("`apply`"), "{refusal}");

    let version = project.result(&["state", "versions", "staging"])["versions"][0].take();
    project.output(&["state", "rollback", "staging", &version["version"].to_string(), "--yes"]);
    assert!(project.noted().is_some());
    project.output(&["recover", "staging", "--absent", FIRST, SECOND]);
    project.output(&["apply", "staging", "--yes"]);
}

#[test]
fn destroy_names_the_resources_before_it_asks() {
    let Some(mut project) = Project::new() else { return };
    project.write("main.tf", DATA);
    project.output(&["apply", "staging"]);

    for (machine, flags) in [("one", &[][..]), ("two", &["--no-refresh"])] {
        project.use_machine(machine);
        let line = format!("belongs to this stack: resource `{FIRST}`");
        project.refuse(&[&["destroy", "staging"], flags].concat(), &[&line, "--yes"]);
    }
}

#[test]
fn cost_says_that_the_provider_has_no_inputs() {
    let Some(project) = Project::new() else { return };
    project.write("main.tf", DATA);
    assert!(project.output(&["cost", "staging"]).contains("reports no cost inputs"));
    assert_eq!(project.result(&["cost", "staging"])["cost_inputs"], serde_json::json!([]));
}
