//! What all three charts support: stable names, `extraEnv` overrides and use as subcharts.

use super::{hub, provider, with};
use counterpart_test_support::charts::helm::{
    Helm, Installation, Release, copy_folder, items, text, variables,
};
use counterpart_test_support::root;
use serde_json::{Value, json};
use std::path::{Path, PathBuf};

pub(super) fn bundles(changes: &Value) -> Installation {
    let values = json!({
        "image": "server",
        "database": { "secretName": "database" },
        "issuer": { "url": "https://id.example" },
    });
    let chart = root().join("server/provider-bundles/service/chart");
    Installation { name: "bundles", namespace: "counterpart", chart, values: with(values, changes) }
}

/// A chart as 0.2.0 shipped it.
pub(super) fn released_chart(name: &str) -> PathBuf {
    root().join("tests/compatibility/fixtures/29296e9e/charts").join(name)
}

/// An installation of each current chart, with the name for [`released_chart`].
pub(super) fn all_charts() -> [(&'static str, Installation); 3] {
    let ingress = json!({ "publicUrl": "https://hub.example", "ingress": { "enabled": true } });
    let token = json!({ "hub": { "token": { "secretName": "token" } } });
    [("hub", hub(&ingress)), ("bundles", bundles(&json!({}))), ("provider", provider(&token))]
}

/// An `extraEnv` that overrides every variable of a release, with both kinds of sources.
pub(super) fn override_all(release: &Release) -> Value {
    let entries = variables(release).into_iter().map(|name| {
        if name.ends_with("_URL") || name.ends_with("_TOKEN") {
            json!({ "name": name, "value": "overridden" })
        } else {
            json!({ "name": name, "valueFrom": { "secretKeyRef": { "name": "a", "key": "b" } } })
        }
    });
    entries.collect()
}

pub(super) fn containers(pod: &Value) -> impl Iterator<Item = &Value> {
    items(&pod["initContainers"]).iter().chain(items(&pod["containers"]))
}

/// Writes a chart that depends on the hub, the bundle service and two aliases of the provider.
pub(super) fn parent_chart(folder: &Path) -> Installation {
    let [hub, bundles, provider] = all_charts().map(|(_, installation)| installation);
    let mut values = json!({ "global": { "region": "north" } });
    let mut dependencies = Vec::new();
    for (name, alias, subchart) in [
        ("counterpart-hub", None, &hub),
        ("counterpart-server", None, &bundles),
        ("quickstart", Some("first"), &provider),
        ("quickstart", Some("second"), &provider),
    ] {
        let key = alias.unwrap_or(name);
        let own = json!({ "enabled": true, "fullnameOverride": format!("my-{key}") });
        values[key] = with(own, &subchart.values);
        dependencies.push(json!({
            "name": name, "alias": alias, "version": "*", "condition": format!("{key}.enabled"),
        }));
        copy_folder(&subchart.chart, &folder.join("charts").join(name));
    }

    let chart = json!({
        "apiVersion": "v2", "name": "parent", "version": "1.0.0", "dependencies": dependencies,
    });
    std::fs::write(folder.join("Chart.yaml"), chart.to_string()).unwrap();
    Installation { name: "umbrella", namespace: "counterpart", chart: folder.to_owned(), values }
}

/// The fields by which other objects and tools find an object.
fn identity(object: &Value) -> Value {
    let metadata = ["name", "namespace", "labels"].map(|field| &object["metadata"][field]);
    json!([object["kind"], metadata, object["spec"]["selector"]])
}

#[test]
fn default_names_and_selectors_match_the_released_charts() {
    let Some(helm) = Helm::find() else { return };
    let identities = |installation: &Installation| -> Vec<Value> {
        let release = helm.render(installation).unwrap();
        release.objects().iter().map(identity).collect()
    };
    for (name, current) in all_charts() {
        let released = Installation { chart: released_chart(name), ..current.clone() };
        assert_eq!(identities(&released), identities(&current));
    }
}

/// Each chart is installed on its own, so each needs a copy.
#[test]
fn the_charts_have_the_same_env_template() {
    let [hub, bundles, provider] = all_charts().map(|(_, installation)| {
        std::fs::read_to_string(installation.chart.join("templates/_env.tpl")).unwrap()
    });
    assert_eq!(bundles.replace("\"bundles.", "\"hub."), hub);
    assert_eq!(provider.replace("\"quickstart.provider.", "\"hub."), hub);
}

#[test]
fn extra_env_overrides_any_variable_in_any_container() {
    let Some(helm) = Helm::find() else { return };
    for (_, mut installation) in all_charts() {
        let defaults = helm.render(&installation).unwrap();
        let overrides = override_all(&defaults);

        installation.values["extraEnv"] = overrides.clone();
        for container in containers(helm.render(&installation).unwrap().pod()) {
            assert_eq!(container["env"], overrides);
        }

        installation.values["extraEnv"] = json!([overrides[0]]);
        assert_eq!(variables(&helm.render(&installation).unwrap()), variables(&defaults));
    }
}

#[test]
fn extra_env_rejects_values_that_kubernetes_would_reject() {
    let Some(helm) = Helm::find() else { return };
    for (name, mut installation) in all_charts() {
        installation.values["extraEnv"] = json!([{ "name": "UNQUOTED", "value": true }]);
        let error = helm.render(&installation).err().expect(name);
        assert!(error.contains("extraEnv") && error.contains("string"), "{error}");
    }
}

#[test]
fn pods_keep_serving_until_their_service_drops_them() {
    let Some(helm) = Helm::find() else { return };
    for (name, installation) in all_charts() {
        let release = helm.render(&installation).unwrap();
        let hook = &release.pod()["containers"][0]["lifecycle"]["preStop"];
        assert_eq!(hook["exec"]["command"], json!(["sleep", "5"]), "{name}");
        assert_eq!(release.pod()["terminationGracePeriodSeconds"], 45, "{name}");
    }
}

#[test]
fn the_charts_can_share_a_parent() {
    let Some(helm) = Helm::find() else { return };
    let folder = tempfile::tempdir().unwrap();
    let mut parent = parent_chart(folder.path());
    parent.values["second"]["enabled"] = false.into();

    let release = helm.render(&parent).unwrap();

    let services = release.objects().iter().filter(|object| object["kind"] == "Service");
    let names: Vec<_> = services.map(|service| text(&service["metadata"]["name"])).collect();
    assert_eq!(names, ["my-counterpart-hub", "my-counterpart-server", "my-first"]);
    let rendered = json!(release.objects()).to_string();
    assert!(rendered.contains("http://my-first.counterpart.svc.cluster.local:8081"));
    let without_labels = rendered.replace(r#"/instance":"umbrella""#, "");
    assert!(!without_labels.contains("umbrella"), "a reference uses the release name: {rendered}");
}
