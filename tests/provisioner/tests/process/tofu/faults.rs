//! The disk fills up, or the provisioner's container is stopped, at each phase of an apply.

use counterpart_test_support::random::sample_or_all;
use counterpart_test_support::tofu_faults::{Change, Faults, System, cases};
use serde_json::{Value, json};

use super::scene::Scene;

const SETTINGS: &str = "
secrets_url = 'https://vault.example.com'
module_states = 'disk/states'
[[module]]
type = 'module'
folder = 'module'
";

impl System for Scene {
    fn run(&self, _: &Faults, change: Change) -> Result<(), String> {
        let (action, settings) = request(change);
        self.change("/plan", action, &settings)?;
        self.change("/apply", action, &settings).map(drop)
    }

    fn stop_during(&mut self, faults: &Faults, change: Change, signal: &str) {
        let (action, settings) = request(change);
        if change == Change::Replace {
            self.change("/plan", action, &settings).unwrap();
        }
        let operation = self.begin("/apply", action, &settings);

        let provisioner = self.provisioner.as_mut().unwrap();
        faults.stop_at_hook(provisioner.id(), signal);
        assert!(provisioner.wait().success());

        self.restart_with(&mut faults.contain(&self.serve()));
        // Replacing a partly created resource needs a plan that shows it.
        if let Err(error) = self.finish(&operation) {
            assert!(error.contains("plan and apply again"), "{error}");
        }
    }
}

fn request(change: Change) -> (&'static str, Value) {
    match change {
        Change::Create => ("created", json!({})),
        Change::Replace => ("updated", json!({})),
        Change::Destroy => ("removed", Value::Null),
    }
}

fn set_up() -> Option<(Scene, Faults)> {
    let mut scene = Scene::new()?;
    let faults = Faults::new(&scene.world.file(""), &scene.tofu.program)?;
    scene.world.write("provisioner.toml", SETTINGS);
    scene.restart_with(&mut faults.contain(&scene.serve()));
    Some((scene, faults))
}

#[test]
fn a_full_disk_loses_no_resource() {
    for case in cases() {
        let Some((scene, mut faults)) = set_up() else { return };
        faults.check_full_disk(&scene, case);
    }
}

#[test]
fn a_stopped_container_loses_no_resource() {
    for signal in sample_or_all(&["TERM"][..], &["TERM", "INT"]) {
        for case in cases() {
            let Some((mut scene, faults)) = set_up() else { return };
            faults.check_stop(&mut scene, case, signal);
        }
    }
}
