//! Manifests that name a folder of a clone keep working after the folder has moved.

use std::fs;

use counterpart_test_support::cargo::cargo;
use counterpart_test_support::root;

/// Libraries, and their folders in a release. `counterpart new --template provider` wrote the first
/// into manifests.
const MOVED: [(&str, &str); 6] = [
    ("counterpart-provider", "clients/provider"),
    ("control-plane", "clients/control-plane"),
    ("counterpart-plugin-launcher", "clients/plugin-host/launcher"),
    ("counterpart-secret-names", "clients/shared/secret-names"),
    ("counterpart-yaml", "clients/shared/yaml"),
    ("portal", "clients/portal"),
];

#[test]
fn a_project_finds_each_library_in_its_former_folder() {
    for (package, folder) in MOVED {
        let project = tempfile::tempdir().unwrap();
        let manifest = format!(
            "[workspace]\n[package]\nname = 'project'\nedition = '2024'\n[lib]\npath = 'lib.rs'\n\
             [dependencies]\n{package}.path = '{}'\n",
            root().join(folder).display()
        );
        fs::write(project.path().join("Cargo.toml"), manifest).unwrap();
        fs::copy(root().join("Cargo.lock"), project.path().join("Cargo.lock")).unwrap();

        let output = cargo()
            .args(["tree", "--offline", "--depth=1"])
            .current_dir(project.path())
            .output()
            .unwrap();
        assert!(output.status.success(), "{folder}: {}", String::from_utf8_lossy(&output.stderr));
        let tree = String::from_utf8_lossy(&output.stdout);
        assert!(tree.contains(&format!(" {package} v")), "{folder}: {tree}");
    }
}
