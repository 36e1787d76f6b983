//! The present programs open the data of the four systems, return all that the release returned, and continue with it.

use counterpart_plugin_launcher::LockFile;
use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::programs::program;
use serde_json::{Value, json};

use crate::sample::{Sample, difference};

#[tokio::test]
async fn bundle_databases() {
    const SERVER: &str = "counterpart-server --config settings.toml";
    for release in ["58d03e5", "f3c8d93"] {
        let sample = Sample::open(release, "bundles");
        sample.run(&format!("{SERVER} migrate"));
        sample.check_commands("commands.tsv");
        assert_eq!(sample.run(&format!("{SERVER} relationships export")), sample.read("relationships.txt"));

        // A second copy, which the server has to migrate by itself.
        let sample = Sample::open(release, "bundles");
        let server = sample.serve(&format!("{SERVER} serve"), &sample.run(&format!("{SERVER} token --subject ada")));
        sample.check_responses("responses.tsv", &server).await;
        let bundle = json!({
            "display_name": "New",
            "slug": "new",
            "provider": "aws",
            "provider_packages": [{ "source": "xpkg.upbound.io/upbound/provider-aws-s3", "version": "v1.21.0" }],
            "provider_config_api_version": "aws.upbound.io/v1beta1",
        });
        server.create("/v1/provider-bundles", &bundle).await;
        sample.run(&format!("{SERVER} audit verify"));
    }
}

#[tokio::test]
async fn provisioner_operations() {
    let sample = Sample::open("f3c8d93", "provisioner");
    let provisioner = sample.serve("counterpart-provisioner --config settings.toml serve", "");
    sample.check_responses("responses.tsv", &provisioner).await;
    // The release was killed during this operation. It has to end, with an outcome that depends on its age.
    let ended = json!({ "results": [{ "id": "uploads", "environment": "test" }] });
    provisioner.wait_for(sample.read("unfinished.txt").trim(), &ended).await;
}

#[test]
fn control_plane_state() {
    Sample::open("f3c8d93", "control-plane").check_commands("commands.tsv");
}

#[test]
fn plugin_lock_file() {
    let text = Sample::open("f3c8d93", "plugins").read("providers.lock.json");
    let lock_file: LockFile = serde_json::from_str(&text).unwrap();
    let stored: Value = serde_json::from_str(&text).unwrap();
    assert_eq!(difference(&stored, &serde_json::to_value(lock_file).unwrap()), None);
}

#[test]
fn plugin_state() {
    const HOST: &str = "counterpart-plugins --trust-root trust-root.json";
    let sample = Sample::open("f3c8d93", "plugins");
    sample.check_commands("commands.tsv");

    // The executable is too large for a sample, so the present provider is installed over its entry in the lock file.
    std::fs::copy(program("counterpart-plugin-local"), sample.path("local")).unwrap();
    sample.run("counterpart-test-sign release@example.com https://accounts.example.com trust-root.json local");
    let signer = "--identity release@example.com --issuer https://accounts.example.com";
    sample.run(&format!("{HOST} install ./local {signer} --update"));
    sample.run(&format!("{HOST} apply demo"));
    let outputs = sample.command(&format!("{HOST} outputs demo --show-secrets")).output().unwrap();
    sample.run(&format!("{HOST} destroy demo --yes"));
    // The provider chose the password at random, and can only know it from the stored state.
    assert!(String::from_utf8_lossy(&outputs.stdout).contains(sample.read("password.txt").trim()), "{outputs:?}");
}

#[tokio::test]
async fn embedded_plane_with_the_objects_of_the_hub() {
    const HUB: &str = "counterpart-hub --config settings.toml";
    const GREETINGS: &str =
        "/clusters/root:kedge:tenants:acme:shop/apis/quickstart.providers.kedge.faros.sh/v1alpha1/greetings";
    let sample = Sample::open("f3c8d93", "hub");
    let address = move_to_free_port(&sample);
    let files = "--data plane.jsonl --kubeconfig admin.kubeconfig";
    let plane = sample.serve(&format!("counterpart-plane --listen {address} --token admin {files}"), "admin");
    sample.check_responses("plane.tsv", &plane).await;

    // The frozen provider uses the credentials that the released hub issued, and finds a greeting without a message.
    let provider =
        sample.serve("frozen-provider --kubeconfig provider.kubeconfig serve --address 127.0.0.1 --port 0", "");
    plane.wait_for(&format!("{GREETINGS}/evening"), &json!({ "status": { "message": "Hello, Linus!" } })).await;
    sample.run(&format!("frozen-provider --kubeconfig provider.kubeconfig init --url {}", provider.url));

    let mut hub = sample.serve(&format!("{HUB} serve"), &sample.run(&format!("{HUB} token --subject ada")));
    hub.headers.extend([("x-kedge-org", "acme".to_owned()), ("x-kedge-workspace", "shop".to_owned())]);
    hub.wait_for("/api/providers", &json!({ "items": [{ "ready": true }] })).await;
    sample.check_responses("hub.tsv", &hub).await;
    assert_eq!(plane.get(&format!("{GREETINGS}/morning")).await["status"]["message"], "Hello, Grace!");
}

/// Objects contain the address of the plane, whose recorded port may be in use. Returns the new address.
fn move_to_free_port(sample: &Sample) -> String {
    let recorded = sample.read("address.txt");
    let free = reserve_address().to_string();
    for file in ["plane.jsonl", "plane.tsv", "provider.kubeconfig"] {
        std::fs::write(sample.path(file), sample.read(file).replace(recorded.trim(), &free)).unwrap();
    }
    free
}
