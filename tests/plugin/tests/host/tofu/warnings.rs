//! What the host tells an operator before a mistake costs data, on this machine and on others.

use std::fs;

use super::{DATA, Project};
use crate::cloud::Terminal;

const FIRST: &str = "terraform_data.first";
const SECOND: &str = "terraform_data.second";
const NOTE: &str = "an `apply` by alice@one may have left unrecorded resources; run `recover`";
const DUPLICATES: &str = "may duplicate any unrecorded resources from the `apply` by alice@one";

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
    let preview = project.output(&["preview", "staging"]);
    assert!(preview.contains(NOTE) && !preview.contains("`refresh`"), "{preview}");
    assert!(project.output(&["recover", "staging"]).contains(NOTE));
    project.refuse(&["status", "staging"], &[NOTE, "recover the unrecorded resources, then run"]);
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
fn an_apply_elsewhere_warns_before_it_starts_and_ends_the_note() {
    let Some(mut project) = Project::interrupted() else { return };
    let refusal = project.world.run(&["apply", "staging"]).text();
    assert!(refusal.contains("to recover") && !refusal.contains(DUPLICATES), "{refusal}");

    project.use_machine("two");
    // The way to go on if the first machine is gone.
    project.output(&["recover", "staging", "--import", FIRST, "1"]);
    assert_eq!(project.noted().as_deref(), Some(SECOND));

    let applied = project.world.run(&["apply", "staging"]);
    assert_eq!(applied.code, Some(0), "{}", applied.text());
    let (before, _) = applied.stderr.split_once("\napply: ").unwrap();
    assert!(before.contains(DUPLICATES), "{}", applied.stderr);
    assert_eq!(project.noted(), None);
}

#[test]
fn an_apply_elsewhere_does_not_prompt_and_the_first_machine_can_follow() {
    let Some(mut project) = Project::interrupted() else { return };
    project.use_machine("two");
    let (mut terminal, host) = Terminal::start(&project.world, &["apply", "staging"]);
    // This would decline a prompt.
    terminal.press("n\n");
    terminal.read_until("warning: this may duplicate");
    assert_eq!(project.world.finish(host).code, Some(0));

    project.use_machine("one");
    project.refuse(&["preview", "staging"], &["to recover"]);
    project.output(&["recover", "staging", "--absent", FIRST, SECOND]);
    project.output(&["preview", "staging", "--exit-code"]);
}

#[test]
fn a_refresh_records_what_a_killed_host_could_not() {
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
    assert_eq!(project.noted(), None);

    project.output(&["refresh", "staging"]);
    project.use_machine("two");
    assert_eq!(project.noted().as_deref(), Some(FIRST));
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
