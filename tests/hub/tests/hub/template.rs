//! `counterpart new --template provider`, outside the workspace and with packaged crates only.

use counterpart_hub_tests::{Program, World};
use counterpart_test_support::charts::helm::{Helm, Installation};
use counterpart_test_support::components::soak_tests;
use counterpart_test_support::programs::program;
use counterpart_test_support::sandbox::Sandbox;
use serde_json::{Value, json};
use std::process::Command;

#[tokio::test(flavor = "multi_thread")]
async fn a_new_provider_serves_tenants_and_breaks_when_its_definition_changes() {
    if !soak_tests() {
        return;
    }
    let sandbox = Sandbox::with_counterpart();
    sandbox.run("counterpart new my-greetings --template provider");
    sandbox
        .run("cd my-greetings && cargo fmt --check && counterpart generate --check --output api");
    sandbox.reuse_dependencies("my-greetings");
    sandbox.run("cd my-greetings && cargo test --quiet --lib && cargo build --quiet");

    let world = World::start().await;
    let kubeconfig = world.provision("my-greetings").await.kubeconfig;
    let program = format!(
        "exec '{}' --kubeconfig '{}'",
        sandbox.program("my-greetings").display(),
        kubeconfig.display()
    );
    let serve = format!("{program} serve --address 127.0.0.1 --port 0 --hub-url {}", world.url);
    let provider = Program::start(&mut sandbox.command(&serve));
    let steps =
        sandbox.run(&format!("{program} init --schemas my-greetings/crds --url {}", provider.url));
    assert_eq!(steps.lines().count(), 5, "{steps}");
    world.listed("my-greetings").await;
    let cluster = world.add_tenant(("acme", "shop"), "ada").await;
    world.enable(("acme", "shop"), "my-greetings").await;
    assert_eq!(
        world.greet(&cluster, "my-greetings.providers.kedge.faros.sh", "Grace").await,
        "Hello, Grace!"
    );

    sandbox.edit("my-greetings/crds/greetings.yaml", |text| {
        text.replace("[friendly, formal]", "[friendly, formal, curt]")
    });
    sandbox.run("cd my-greetings && counterpart generate --output api");
    let error = sandbox.first_error("cd my-greetings && cargo build --quiet");
    assert!(error.starts_with("error[E0004]") && error.contains("Curt"), "{error}");
}

#[test]
fn the_chart_of_a_new_provider_has_its_name_and_follows_its_manifest() {
    let Some(helm) = Helm::find() else { return };
    let folder = tempfile::tempdir().unwrap();
    let mut new = Command::new(program("counterpart"));
    let output = new
        .args(["new", "my-greetings", "--template", "provider"])
        .current_dir(&folder)
        .output()
        .unwrap();
    assert!(output.status.success(), "{output:?}");
    let project = folder.path().join("my-greetings");
    let read = |file| std::fs::read_to_string(project.join(file)).unwrap();
    assert!(read("Containerfile").contains(r#"ENTRYPOINT ["/usr/local/bin/my-greetings"]"#));

    std::fs::write(
        project.join("manifest.yaml"),
        read("manifest.yaml").replace("vendor: Example", "vendor: Acme"),
    )
    .unwrap();
    let chart = project.join("chart");
    let values = json!({ "image": "greetings" });
    let release = helm
        .render(&Installation { name: "my-greetings", namespace: "kedge", chart, values })
        .unwrap();
    assert_eq!(
        release.catalogue_entry(),
        serde_saphyr::from_str::<Value>(&read("manifest.yaml")).unwrap()
    );
    assert_eq!(release.pod()["volumes"][0]["secret"]["secretName"], "my-greetings-kubeconfig");
}
