//! `counterpart new --template provider`, outside the workspace and with packaged crates only.

use counterpart_hub_tests::{Program, World};
use counterpart_test_support::components::slow_tests;
use counterpart_test_support::sandbox::Sandbox;

#[tokio::test(flavor = "multi_thread")]
async fn a_new_provider_serves_tenants_and_breaks_when_its_definition_changes() {
    if !slow_tests() {
        return;
    }
    let sandbox = Sandbox::with_counterpart();
    sandbox.run("counterpart new my-greetings --template provider");
    sandbox.run("cd my-greetings && cargo fmt --check && counterpart generate --check --output api");
    sandbox.reuse_dependencies("my-greetings");
    sandbox.run("cd my-greetings && cargo test --quiet --lib && cargo build --quiet");

    let world = World::start().await;
    let kubeconfig = world.provision("my-greetings").await.kubeconfig;
    let program =
        format!("exec '{}' --kubeconfig '{}'", sandbox.program("my-greetings").display(), kubeconfig.display());
    let serve = format!("{program} serve --address 127.0.0.1 --port 0 --hub-url {}", world.url);
    let provider = Program::start(&mut sandbox.command(&serve));
    let steps = sandbox.run(&format!("{program} init --schemas my-greetings/crds --url {}", provider.url));
    assert_eq!(steps.lines().count(), 5, "{steps}");
    world.listed("my-greetings").await;
    let cluster = world.add_tenant(("acme", "shop"), "ada").await;
    world.enable(("acme", "shop"), "my-greetings").await;
    assert_eq!(world.greet(&cluster, "my-greetings.providers.kedge.faros.sh", "Grace").await, "Hello, Grace!");

    sandbox.edit("my-greetings/crds/greetings.yaml", |text| {
        text.replace("[friendly, formal]", "[friendly, formal, curt]")
    });
    sandbox.run("cd my-greetings && counterpart generate --output api");
    let error = sandbox.first_error("cd my-greetings && cargo build --quiet");
    assert!(error.starts_with("error[E0004]") && error.contains("Curt"), "{error}");
}
