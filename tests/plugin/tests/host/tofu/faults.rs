//! The disk fills up, or the host's container is stopped, at each phase of an apply.

use std::process::{Child, Stdio};

use counterpart_test_support::random::sample_or_all;
use counterpart_test_support::tofu_faults::{Change, Faults, System, cases};

use super::{DATA, Project};

impl System for Project {
    fn run(&self, faults: &Faults, change: Change) -> Result<(), String> {
        let finished = self.world.finish(start(self, faults, change));
        if finished.code == Some(0) { Ok(()) } else { Err(finished.text()) }
    }

    fn stop_during(&mut self, faults: &Faults, change: Change, signal: &str) {
        let host = start(self, faults, change);
        faults.stop_at_hook(host.id(), signal);
        self.world.finish(host);
    }

    fn declare_absent(&self, faults: &Faults) {
        let recover = |flags: &[&str]| {
            let command = self.world.command(&[&["recover", "staging"], flags].concat());
            let output = faults.contain(&command).output().unwrap();
            assert!(output.status.success(), "{output:?}");
            String::from_utf8(output.stdout).unwrap()
        };
        for address in recover(&[]).split_whitespace().filter(|it| it.starts_with("terraform_")) {
            recover(&["--absent", address]);
        }
    }
}

fn start(project: &Project, faults: &Faults, change: Change) -> Child {
    let verb = if change == Change::Destroy { "destroy" } else { "apply" };
    let mut host = faults.contain(&project.world.command(&[verb, "staging", "--yes"]));
    host.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap()
}

fn set_up() -> Option<(Project, Faults)> {
    let mut project = Project::new()?;
    let faults = Faults::new(project.world.folder.path(), &project.tofu)?;
    project.world.set("COUNTERPART_TOFU_ROOT", project.world.path("disk").to_str().unwrap());
    Some((project, faults))
}

#[test]
fn a_full_disk_loses_no_resource() {
    for case in cases() {
        let Some((project, mut faults)) = set_up() else { return };
        faults.check_full_disk(&project, case);
    }
}

#[test]
fn a_stopped_container_loses_no_resource() {
    for signal in sample_or_all(&["TERM"][..], &["TERM", "INT"]) {
        for case in cases() {
            let Some((mut project, faults)) = set_up() else { return };
            faults.check_stop(&mut project, case, signal);
        }
    }
}

#[test]
fn a_teardown_keeps_the_list_of_unrecorded_resources() {
    let Some(project) = Project::new() else { return };
    let kill = "{\nprovisioner \"local-exec\" { command = \"kill -s KILL $PPID\" }\n}";
    project.write("main.tf", &DATA.replace("{}", kill));
    project.refuse(&["apply", "staging"], &["SIGKILL"]);

    let teardown = ["teardown", "staging", "--without-destroy", "--yes"];
    project.refuse(&teardown, &["run `recover` to resolve them: terraform_data.first"]);
}
