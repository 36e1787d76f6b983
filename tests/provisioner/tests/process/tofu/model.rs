//! Whatever happens between a plan and its apply, what is applied is what was shown.
//!
//! The model knows the value that each plan must show: that of the module's files, and that of the
//! commit which was the newest at the last renewal. `COUNTERPART_SEED` selects the events.

use std::fs;

use counterpart_test_support::components::soak_tests;
use counterpart_test_support::random::{Random, seed};
use serde_json::json;

use super::scene::{Scene, resource};

#[derive(Debug, Clone, Copy)]
enum Event {
    EditModule,
    EditDataFile,
    Commit,
    Renew,
    /// The provisioner starts from a backup of its states, which has no downloads.
    ChangeMachine,
}

const EVENTS: [Event; 5] =
    [Event::EditModule, Event::EditDataFile, Event::Commit, Event::Renew, Event::ChangeMachine];

#[derive(Default)]
struct Model {
    module: u32,
    data_file: u32,
    newest_commit: u32,
    pinned_commit: u32,
    call: String,
}

impl Model {
    fn value(&self) -> String {
        format!("v{}.{}.{}", self.module, self.data_file, self.pinned_commit)
    }

    fn write(&self, scene: &Scene) {
        let parts = r#"${file("${path.module}/data")}.${module.called.value}"#;
        let text = format!(
            "{}resource \"terraform_data\" \"value\" {{ input = \"v{}.{parts}\" }}\n\
             output \"value\" {{ value = terraform_data.value.output }}\n",
            self.call, self.module
        );
        scene.world.write("module/more.tf", &text);
        scene.world.write("module/data", &self.data_file.to_string());
    }

    fn perform(&mut self, scene: &mut Scene, event: Event) {
        match event {
            Event::EditModule => self.module += 1,
            Event::EditDataFile => self.data_file += 1,
            Event::Commit => {
                self.newest_commit += 1;
                let text = format!("output \"value\" {{ value = {} }}", self.newest_commit);
                self.call = scene.commit(&text);
            }
            Event::Renew => {
                assert!(scene.operate(&["upgrade-modules"]).0);
                self.pinned_commit = self.newest_commit;
            }
            Event::ChangeMachine => {
                _ = fs::remove_dir_all(scene.world.file("module-states/module/plans"));
                delete_downloads(&scene.world.file("module-states"));
                scene.restart();
            }
        }
        self.write(scene);
    }
}

fn delete_downloads(folder: &std::path::Path) {
    for entry in fs::read_dir(folder).unwrap().map(Result::unwrap) {
        if entry.file_name() == ".terraform" {
            fs::remove_dir_all(entry.path()).unwrap();
        } else if entry.file_type().unwrap().is_dir() {
            delete_downloads(&entry.path());
        }
    }
}

#[test]
fn what_is_applied_is_what_was_shown() {
    if !soak_tests() {
        return;
    }
    let Some(mut scene) = Scene::with_note() else { return };
    let mut random = Random::new(seed());
    let mut model = Model::default();
    model.perform(&mut scene, Event::Commit);
    model.pinned_commit = model.newest_commit;

    let mut applied = String::new();
    let mut events = Vec::new();
    // `cargo xtask soak` repeats this test with a hundred seeds.
    for round in 0..3 {
        let mut disturb = |model: &mut Model, scene: &mut Scene| {
            for _ in 0..2 {
                let event = *random.one(&EVENTS);
                events.push((round, event));
                model.perform(scene, event);
            }
            format!("{events:?}")
        };
        scene.declare(&[resource("one", &json!({ "note": format!("round {round}") }))]);
        let shown = model.value();
        let part = if applied == shown { "1 to change" } else { &shown };
        scene.expect(&["plan", "--out=next.plan"], 0, part);

        let history = disturb(&mut model, &mut scene);
        let (code, text) = scene.control(&["apply", "next.plan"]);
        if model.value() == shown {
            assert_eq!(code, 0, "{history}: {text}");
        } else {
            assert!(code == 2 && text.contains("stale"), "{history}: {text}");
            scene.expect(&["apply"], 0, &model.value());
        }
        applied = model.value();
        assert_eq!(
            scene.world.json(&["status"])[0]["outputs"]["value"],
            json!(applied),
            "{history}"
        );

        disturb(&mut model, &mut scene);
    }
}
