//! Upgrades from released charts keep the variables that `extraEnv` overrides, as do rollbacks.

use super::composition::{all_charts, containers, override_all, released_chart};
use super::kubernetes::Kubernetes;
use counterpart_test_support::charts::helm::{Helm, Installation, copy_folder, items, text};
use counterpart_test_support::components::soak_component;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

#[test]
fn overrides_survive_with_helm_3() {
    check_upgrades("COUNTERPART_HELM_3", "COUNTERPART_HELM_3");
}

#[test]
fn overrides_survive_with_helm_4() {
    check_upgrades("COUNTERPART_HELM", "COUNTERPART_HELM");
}

#[test]
fn overrides_survive_a_move_from_helm_3_to_helm_4() {
    check_upgrades("COUNTERPART_HELM_3", "COUNTERPART_HELM");
}

/// Runs every scenario on every chart. The arguments name the Helm components that deploy the
/// released charts and the current ones.
fn check_upgrades(old_helm: &str, new_helm: &str) {
    let Some(old_helm) = soak_component(old_helm) else { return };
    let Some(new_helm) = soak_component(new_helm) else { return };
    let Some(mut cluster) = Kubernetes::start(&["counterpart", "kedge"]) else { return };

    for (chart, current) in all_charts() {
        let mut history = History {
            cluster: &mut cluster,
            old_helm: &old_helm,
            new_helm: &new_helm,
            chart,
            current,
        };
        keep_then_change_override(&mut history);
        override_every_variable(&mut history);
        follow_the_advice_for_duplicates(&mut history);
        upgrade_as_subchart(&mut history);
    }
}

fn keep_then_change_override(history: &mut History<'_>) {
    let original = history.extra_env("first");
    history.install(&original);
    let installed = history.live_pod();

    history.upgrade(&original);
    assert_eq!(history.live_pod()["containers"][0]["name"], installed["containers"][0]["name"]);
    history.roll_back(1);
    assert_eq!(history.live_pod(), installed);

    for changed in [history.extra_env("second"), json!([])] {
        history.upgrade(&changed);
        history.roll_back(2);
        history.assert_variables(&original);
    }
    history.uninstall();
}

/// Swaps `value` and `valueFrom`, also for variables that a chart lists after `extraEnv`.
fn override_every_variable(history: &mut History<'_>) {
    let overrides = override_all(&Helm::find().unwrap().render(&history.current).unwrap());
    history.install(&overrides);
    let installed = history.live_pod();

    history.upgrade(&overrides);
    history.upgrade(&overrides);
    history.roll_back(1);
    assert_eq!(history.live_pod(), installed);
    history.uninstall();
}

/// The released charts can leave a variable in the Deployment twice.
fn follow_the_advice_for_duplicates(history: &mut History<'_>) {
    let extra_env = history.extra_env("first");
    history.cluster.use_helm(history.old_helm);
    // Server-side apply, which is Helm 4's default, rejects duplicates.
    let command =
        if history.cluster.uses_helm_3() { "install" } else { "install --server-side=false" };
    let twice = json!([extra_env[0], extra_env[0]]);
    history.cluster.deploy(command, &history.installation(released_chart(history.chart), &twice));

    history.cluster.use_helm(history.new_helm);
    let current = history.installation(history.current.chart.clone(), &extra_env);
    let refusal = history.cluster.try_deploy("upgrade", &current).unwrap_err();
    let (_, advice) = refusal.split_once("run `kubectl ").expect(&refusal);
    history.cluster.kubectl(advice.split('`').next().unwrap()).unwrap();

    history.upgrade(&extra_env);
    history.uninstall();
}

fn upgrade_as_subchart(history: &mut History<'_>) {
    let extra_env = history.extra_env("first");
    history.install(&extra_env);

    let folder = tempfile::tempdir().unwrap();
    let subchart = history.installation(history.current.chart.clone(), &extra_env);
    copy_folder(&subchart.chart, &folder.path().join("charts/child"));
    let chart = json!({ "apiVersion": "v2", "name": "parent", "version": "1.0.0" });
    std::fs::write(folder.path().join("Chart.yaml"), chart.to_string()).unwrap();
    let metadata = std::fs::read_to_string(subchart.chart.join("Chart.yaml")).unwrap();
    let metadata: Value = serde_saphyr::from_str(&metadata).unwrap();
    let values = json!({ text(&metadata["name"]): subchart.values });
    let parent = Installation { chart: folder.path().to_owned(), values, ..subchart };

    history.cluster.use_helm(history.new_helm);
    history.cluster.deploy("upgrade", &parent);
    history.assert_variables(&extra_env);
    history.uninstall();
}

/// A Helm release that starts on a released chart and moves to the current one.
struct History<'a> {
    cluster: &'a mut Kubernetes,
    old_helm: &'a Path,
    new_helm: &'a Path,
    /// The chart's name for [`released_chart`].
    chart: &'static str,
    current: Installation,
}

impl History<'_> {
    /// An `extraEnv` that overrides one variable that the chart sets in every container.
    fn extra_env(&self, value: &str) -> Value {
        let name = match self.chart {
            "provider" => "KEDGE_PROVIDER_NAME",
            _ => "COUNTERPART_JWT_ISSUER",
        };
        json!([{ "name": name, "value": value }])
    }

    fn installation(&self, chart: PathBuf, extra_env: &Value) -> Installation {
        let mut installation = Installation { chart, ..self.current.clone() };
        installation.values["extraEnv"] = extra_env.clone();
        installation
    }

    fn install(&mut self, extra_env: &Value) {
        self.cluster.use_helm(self.old_helm);
        let released = self.installation(released_chart(self.chart), extra_env);
        self.cluster.deploy("install", &released);
    }

    /// Upgrades to the current chart, and checks the variables.
    #[track_caller]
    fn upgrade(&mut self, extra_env: &Value) {
        self.cluster.use_helm(self.new_helm);
        self.cluster.deploy("upgrade", &self.installation(self.current.chart.clone(), extra_env));
        self.assert_variables(extra_env);
    }

    #[track_caller]
    fn roll_back(&self, revision: u32) {
        self.cluster.roll_back(&self.current, revision);
    }

    fn uninstall(&self) {
        self.cluster.uninstall(&self.current);
    }

    /// Checks that the live containers see the same variables as a new installation's would.
    #[track_caller]
    fn assert_variables(&self, extra_env: &Value) {
        let fresh = self.installation(self.current.chart.clone(), extra_env);
        let expected = Helm::find().unwrap().render(&fresh).unwrap();
        assert_eq!(effective_variables(&self.live_pod()), effective_variables(expected.pod()));
    }

    fn live_pod(&self) -> Value {
        self.cluster.list("deployments", &self.current)[0]["spec"]["template"]["spec"].clone()
    }
}

/// Each container's variables. As in Kubernetes, the last entry with a name wins.
fn effective_variables(pod: &Value) -> Vec<BTreeMap<&str, &Value>> {
    containers(pod)
        .map(|container| items(&container["env"]))
        .map(|env| env.iter().map(|entry| (text(&entry["name"]), entry)).collect())
        .collect()
}
