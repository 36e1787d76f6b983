//! Random edits of a module, commits to the module that it calls, and changes of the machine,
//! between any two commands. What is applied is what was shown, or the command refuses.

use std::fs;
use std::process::Command;

use counterpart_test_support::components::soak_tests;
use counterpart_test_support::random::{Random, seed};

use super::Project;

#[test]
fn machines_use_one_commit_until_it_is_upgraded() {
    let Some(mut run) = Run::new() else { return };
    run.commit();
    run.change_machine();
    run.apply(&[]);

    run.save(&["--upgrade-modules"]);
    run.check_status();
    run.change_machine();
    run.apply_saved();
    assert_eq!(run.applied.commit, 2);
}

#[test]
fn what_is_applied_is_what_was_shown() {
    if !soak_tests() {
        return;
    }
    let Some(mut run) = Run::new() else { return };
    let mut random = Random::new(seed());
    for _ in 0..100 {
        if random.percent(40) {
            run.edit(1 - run.present.edit);
        }
        if random.percent(40) {
            run.commit();
        }
        if random.percent(40) {
            run.change_machine();
        }

        let flags: &[&str] = if random.percent(30) { &["--upgrade-modules"] } else { &[] };
        if run.saved.is_some() && random.percent(60) {
            run.apply_saved();
        } else if random.percent(50) {
            run.save(flags);
        } else if random.percent(60) {
            run.apply(flags);
        } else {
            run.check_status();
        }
    }
}

/// The two numbers that the module's resource receives.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Version {
    edit: u32,
    commit: u32,
}

impl Version {
    fn text(self) -> String {
        format!("edit {} at {}", self.edit, self.commit)
    }
}

#[derive(Clone, Copy)]
struct Saved {
    shown: Version,
    upgrades: bool,
    is_outdated: bool,
}

struct Run {
    project: Project,
    /// The user's folder, and the head of the branch.
    present: Version,
    applied: Version,
    saved: Option<Saved>,
}

impl Run {
    fn new() -> Option<Self> {
        let none = Version { edit: 0, commit: 0 };
        let mut run = Self { project: Project::new()?, present: none, applied: none, saved: None };
        run.edit(0);
        run.commit();
        run.applied.commit = 1;
        run.apply(&[]);
        Some(run)
    }

    fn edit(&mut self, edit: u32) {
        self.present.edit = edit;
        let module = format!(
            r#"
            module "called" {{ source = "git::file://{}?ref=main" }}
            resource "terraform_data" "a" {{ input = "edit {edit} at ${{module.called.commit}}" }}
            output "version" {{ value = terraform_data.a.output }}
            "#,
            self.project.scratch.path().join("remote").display()
        );
        self.project.write("main.tf", &module);
    }

    fn commit(&mut self) {
        self.present.commit += 1;
        let remote = self.project.scratch.path().join("remote");
        fs::create_dir_all(&remote).unwrap();
        let module = format!("output \"commit\" {{ value = {} }}", self.present.commit);
        fs::write(remote.join("main.tf"), module).unwrap();

        let settings = ["user.name=test", "user.email=test@example.com", "init.defaultBranch=main"];
        for words in [&["init", "-q"][..], &["add", "."], &["commit", "-qm", "edit"]] {
            let mut git = Command::new("git");
            git.current_dir(&remote).args(settings.iter().flat_map(|setting| ["-c", setting]));
            assert!(git.args(words).status().unwrap().success());
        }
    }

    fn change_machine(&self) {
        if self.project.scratch.path().join("root").exists() {
            self.project.change_machine();
        }
    }

    fn planned(&self, upgrades: bool) -> Version {
        if upgrades {
            self.present
        } else {
            Version { commit: self.applied.commit, ..self.present }
        }
    }

    /// Runs a command that shows a plan, and returns the version in it.
    fn show(&self, command: &[&str], flags: &[&str]) -> Version {
        let finished = self.project.world.run(&[command, flags].concat());
        let planned = self.planned(!flags.is_empty());
        let is_shown = planned == self.applied || finished.stderr.contains(&planned.text());
        assert!(finished.code == Some(0) && is_shown, "{planned:?}: {}", finished.text());
        planned
    }

    fn save(&mut self, flags: &[&str]) {
        let shown = self.show(&["plan", "staging", "--out", "next.plan"], flags);
        self.saved = Some(Saved { shown, upgrades: !flags.is_empty(), is_outdated: false });
    }

    fn apply(&mut self, flags: &[&str]) {
        self.applied = self.show(&["apply", "staging"], flags);
        if let Some(saved) = &mut self.saved {
            saved.is_outdated = true;
        }
        self.check_output();
    }

    fn apply_saved(&mut self) {
        let saved = self.saved.take().unwrap();
        let command = ["apply", "staging", "next.plan"];
        if saved.is_outdated || self.planned(saved.upgrades) != saved.shown {
            self.project.refuse(&command, &["the saved plan is stale"]);
        } else {
            self.project.world.succeed(&command);
            self.applied = saved.shown;
        }
        self.check_output();
    }

    fn check_output(&self) {
        let outputs = self.project.result(&["outputs", "staging"]);
        assert_eq!(outputs["outputs"][0]["value"], self.applied.text());
    }

    fn check_status(&self) {
        self.project.world.succeed(&["status", "staging", "--check"]);
    }
}
