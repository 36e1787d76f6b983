//! `kubectl` works with the file that the control plane writes.

use counterpart_plane::{Plane, Settings};
use counterpart_test_support::components::component;
use std::process::Command;

const OBJECTS: &str = r#"
{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}}
{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "note", "namespace": "shop"}, "data": {"a": "b"}}
{"apiVersion": "tenancy.kcp.io/v1alpha1", "kind": "Workspace", "metadata": {"name": "tenant"}}
"#;

#[tokio::test(flavor = "multi_thread")]
async fn kubectl_applies_and_reads_objects() {
    let Some(kubectl) = component("COUNTERPART_KUBECTL") else { return };
    let folder = tempfile::tempdir().unwrap();
    let plane = Plane::start(Settings::default()).await.unwrap();
    std::fs::write(folder.path().join("config"), plane.kubeconfig()).unwrap();
    std::fs::write(folder.path().join("objects.yaml"), OBJECTS).unwrap();
    std::fs::write(folder.path().join("changed.yaml"), OBJECTS.replace(r#""b""#, r#""c""#))
        .unwrap();
    for (arguments, expected) in [
        ("apply -f objects.yaml", "configmap/note created"),
        ("apply -f objects.yaml", "configmap/note unchanged"),
        ("apply -f changed.yaml", "configmap/note configured"),
        ("label configmap note -n shop team=a", "labeled"),
        ("get configmaps -n shop -l team=a -o jsonpath=a={.items[0].data.a}", "a=c"),
        ("get ws tenant -o jsonpath={.status.phase}", "Ready"),
        ("delete ns shop", "deleted"),
        ("get ns", "default"),
    ] {
        let mut command = Command::new(&kubectl);
        command
            .args(arguments.split(' '))
            .current_dir(&folder)
            .env("KUBECONFIG", "config")
            .env("HOME", folder.path());
        let output = tokio::task::spawn_blocking(move || command.output()).await.unwrap().unwrap();
        let [stdout, stderr] =
            [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
        assert!(
            output.status.success() && stdout.contains(expected),
            "kubectl {arguments}: {stdout}{stderr}"
        );
    }
}
