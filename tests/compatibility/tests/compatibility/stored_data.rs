//! The present programs open the data of the four systems, return all that the release returned,
//! and continue with it.

use std::fs;

use counterpart_plugin_launcher::LockFile;
use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::postgres::Postgres;
use counterpart_test_support::programs::program;
use serde_json::{Value, json};

use crate::sample::{Sample, difference};

const SERVER: &str = "counterpart-server --config settings.toml";

#[tokio::test]
async fn bundle_databases() {
    for release in ["58d03e5", "f3c8d93", "50d1d47"] {
        migrate_bundles(&Sample::open(release, "bundles"));
        // A second copy, which the server has to migrate by itself.
        serve_bundles(&Sample::open(release, "bundles")).await;
    }
}

#[tokio::test]
async fn bundle_database_in_postgres() {
    let Some((sample, _postgres)) =
        in_postgres("bundles", "bundles.db", "COUNTERPART_DATABASE_URL")
    else {
        return;
    };
    migrate_bundles(&sample);
    serve_bundles(&sample).await;
}

fn migrate_bundles(sample: &Sample) {
    let read = || {
        sample.check_commands("commands.tsv");
        assert_eq!(
            sample.run(&format!("{SERVER} relationships export")),
            sample.read("relationships.txt")
        );
        sample.run(&format!("{SERVER} audit verify"))
    };
    // Commands that read do not migrate.
    let verdict = read();
    sample.run(&format!("{SERVER} migrate"));
    assert_eq!(read(), verdict);
    sample.run(&format!("{SERVER} audit archive --through 10 first.jsonl"));
    assert!(
        sample.run(&format!("{SERVER} audit verify first.jsonl")).contains("archived: 10 rows")
    );
}

async fn serve_bundles(sample: &Sample) {
    let server = sample
        .serve(&format!("{SERVER} serve"), &sample.run(&format!("{SERVER} token --subject ada")));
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

/// A sample whose programs use its dump. The SQLite file has the same data, and is removed so that
/// it cannot stand in.
fn in_postgres(
    name: &str,
    sqlite_file: &str,
    variable: &'static str,
) -> Option<(Sample, Postgres)> {
    let sample = Sample::open("50d1d47", name);
    let postgres = sample.restore_dump()?;
    fs::remove_file(sample.path(sqlite_file)).unwrap();
    Some((sample.with_variable(variable, &postgres.url()), postgres))
}

/// A sample whose state is a new file, into which the program has imported the export of the
/// release.
fn imported(name: &str, program: &str) -> Sample {
    let sample = Sample::open("50d1d47", name);
    fs::remove_dir_all(sample.path(".counterpart")).unwrap();
    sample.run(&format!("{program} state import export.json"));
    sample
}

/// An export has what no other command shows, such as the digests of secrets and the data of
/// providers.
fn check_state(sample: &Sample, program: &str) {
    sample.check_adjusted_commands("commands.tsv", drop_imports);
    sample.run(&format!("{program} state export present.json"));
    let read = |file| {
        let mut subjects =
            serde_json::from_str::<Value>(&sample.read(file)).unwrap()["subjects"].take();
        drop_imports(&mut subjects);
        // An import gives new numbers to the entries of the history.
        for subject in subjects.as_object_mut().unwrap().values_mut() {
            subject["journal"]
                .as_array_mut()
                .unwrap()
                .iter_mut()
                .for_each(|entry| entry["id"] = Value::Null);
        }
        subjects
    };
    assert_eq!(difference(&read("export.json"), &read("present.json")), None);
}

/// An import adds an entry to the history, which the recordings from before it cannot have.
fn drop_imports(value: &mut Value) {
    match value {
        Value::Array(items) => {
            items.retain(|item| {
                item["action"] != "state import" && item["operation"] != "state import"
            });
            items.iter_mut().for_each(drop_imports);
        }
        Value::Object(properties) => properties.values_mut().for_each(drop_imports),
        _ => {}
    }
}

#[tokio::test]
async fn provisioner_operations() {
    let sample = Sample::open("f3c8d93", "provisioner");
    let provisioner = sample.serve("counterpart-provisioner --config settings.toml serve", "");
    sample.check_responses("responses.tsv", &provisioner).await;
    // The release was killed during this operation. It has to end, with an outcome that depends on
    // its age.
    let ended = json!({ "results": [{ "id": "uploads", "environment": "test" }] });
    provisioner.wait_for(sample.read("unfinished.txt").trim(), &ended).await;
}

#[test]
fn control_plane_state() {
    Sample::open("f3c8d93", "control-plane").check_commands("commands.tsv");
    continue_control_plane(Sample::open("50d1d47", "control-plane"), "apply next.plan");
    continue_control_plane(imported("control-plane", "counterpart-control"), "apply");
}

#[test]
fn control_plane_state_in_postgres() {
    let opened = in_postgres("control-plane", ".counterpart/control.db", "COUNTERPART_STATE");
    let Some((sample, _postgres)) = opened else { return };
    continue_control_plane(sample, "apply");
}

/// The state has the moved resource `pictures`, and the application file adds `thumbnails`.
fn continue_control_plane(sample: Sample, apply: &str) {
    check_state(&sample, "counterpart-control");
    // A saved plan has the digest of the catalogue, so the URL in that cannot get the port. A proxy
    // can have any.
    let provisioner = sample
        .serve("counterpart-provisioner serve --listen 127.0.0.1:0 --directories folders", "");
    let sample = sample.with_variable("HTTP_PROXY", &provisioner.url);
    sample.run(&format!("counterpart-control {apply}"));
    let status = serde_json::from_str(&sample.run("counterpart-control status --json")).unwrap();
    let expected = json!([
        { "id": "pictures", "action": "created", "progress": "applied" },
        { "id": "thumbnails", "action": "created", "progress": "applied" },
    ]);
    assert_eq!(difference(&expected, &status), None);
}

#[test]
fn plugin_lock_files() {
    for (release, file) in [
        ("f3c8d93", "providers.lock.json"),
        ("50d1d47", "providers.lock.json"),
        ("50d1d47", "key.lock.json"),
    ] {
        let text = Sample::open(release, "plugins").read(file);
        let lock_file: LockFile = serde_json::from_str(&text).unwrap();
        let mut stored: Value = serde_json::from_str(&text).unwrap();
        // `LockFile` is a view without these. It still reads them, and refuses a property that it
        // does not know.
        let entry = stored["providers"]["local"].as_object_mut().unwrap();
        entry.retain(|name, _| name != "sources" && name != "trust_root");
        entry["signer"].as_object_mut().unwrap().remove("key");
        assert_eq!(
            difference(&stored, &serde_json::to_value(lock_file).unwrap()),
            None,
            "{release}: {file}"
        );
    }
}

#[test]
fn plugin_state() {
    let sample = Sample::open("f3c8d93", "plugins");
    sample.check_commands("commands.tsv");
    // This sample omits the data of the stack, and `apply` asks before it creates missing data
    // again.
    let site = sample.path(".local/share/counterpart-local/example.demo/site");
    fs::create_dir_all(&site).unwrap();
    fs::write(site.join("notes.txt"), "").unwrap();
    continue_stack(&sample);
}

#[test]
fn plugin_state_with_backups_and_its_export() {
    check_state(&imported("plugins", "counterpart-plugins"), "counterpart-plugins");
    let sample = Sample::open("50d1d47", "plugins");
    check_state(&sample, "counterpart-plugins");
    continue_stack(&sample);
}

#[test]
fn plugin_state_in_postgres() {
    let Some((sample, _postgres)) =
        in_postgres("plugins", ".counterpart/stacks.db", "COUNTERPART_STATE")
    else {
        return;
    };
    check_state(&sample, "counterpart-plugins");
    continue_stack(&sample);
}

fn continue_stack(sample: &Sample) {
    const HOST: &str = "counterpart-plugins --trust-root trust-root.json";
    // The executable is too large for a sample, so the present provider is installed over its entry
    // in the lock file.
    fs::copy(program("counterpart-plugin-local"), sample.path("local")).unwrap();
    sample.run(
        "counterpart-test-sign release@example.com https://accounts.example.com trust-root.json \
         local",
    );
    let signer = "--identity release@example.com --issuer https://accounts.example.com";
    sample.run(&format!("{HOST} install ./local {signer} --update"));
    sample.run(&format!("{HOST} apply demo"));
    let outputs = sample.command(&format!("{HOST} outputs demo --show-secrets")).output().unwrap();
    sample.run(&format!("{HOST} destroy demo --yes"));
    // The provider chose the password at random, and can only know it from the stored state.
    assert!(
        String::from_utf8_lossy(&outputs.stdout).contains(sample.read("password.txt").trim()),
        "{outputs:?}"
    );
}

#[tokio::test]
async fn embedded_plane_with_the_objects_of_the_hub() {
    const HUB: &str = "counterpart-hub --config settings.toml";
    const GREETINGS: &str = "/clusters/root:kedge:tenants:acme:shop/apis/quickstart.providers.kedge.faros.sh/v1alpha1/greetings";
    let sample = Sample::open("f3c8d93", "hub");
    let address = move_to_free_port(&sample);
    let files = "--data plane.jsonl --kubeconfig admin.kubeconfig";
    let plane = sample
        .serve(&format!("counterpart-plane --listen {address} --token admin {files}"), "admin");
    sample.check_responses("plane.tsv", &plane).await;

    // The frozen provider uses the credentials that the released hub issued, and finds a greeting
    // without a message.
    let provider = sample.serve(
        "frozen-provider --kubeconfig provider.kubeconfig serve --address 127.0.0.1 --port 0",
        "",
    );
    plane
        .wait_for(
            &format!("{GREETINGS}/evening"),
            &json!({ "status": { "message": "Hello, Linus!" } }),
        )
        .await;
    sample.run(&format!(
        "frozen-provider --kubeconfig provider.kubeconfig init --url {}",
        provider.url
    ));

    let mut hub =
        sample.serve(&format!("{HUB} serve"), &sample.run(&format!("{HUB} token --subject ada")));
    hub.headers
        .extend([("x-kedge-org", "acme".to_owned()), ("x-kedge-workspace", "shop".to_owned())]);
    hub.wait_for("/api/providers", &json!({ "items": [{ "ready": true }] })).await;
    sample.check_responses("hub.tsv", &hub).await;
    assert_eq!(
        plane.get(&format!("{GREETINGS}/morning")).await["status"]["message"],
        "Hello, Grace!"
    );
}

/// Objects contain the address of the plane, whose recorded port may be in use. Returns the new
/// address.
fn move_to_free_port(sample: &Sample) -> String {
    let recorded = sample.read("address.txt");
    let free = reserve_address().to_string();
    for file in ["plane.jsonl", "plane.tsv", "provider.kubeconfig"] {
        fs::write(sample.path(file), sample.read(file).replace(recorded.trim(), &free)).unwrap();
    }
    free
}
