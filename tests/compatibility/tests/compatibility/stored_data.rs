//! The present programs open the data of the four systems, return all that the release returned,
//! and continue with it.

use std::fs;

use counterpart_plugin_launcher::LockFile;
use counterpart_test_support::ports::reserve_address;
use counterpart_test_support::postgres::Postgres;
use counterpart_test_support::programs::program;
use serde_json::{Value, json};

use crate::sample::{Sample, Server, difference};

const SERVER: &str = "counterpart-server --config settings.toml";
pub const PLUGIN_HOST: &str = "counterpart-plugins --trust-root trust-root.json";

/// A saved plan has the digest of the absolute path of its state. The release wrote the plans with
/// this path, which leads to the file in every copy of a sample.
pub const APPLY_SAVED_PLAN: &str =
    "--state /proc/self/cwd/.counterpart/stacks.db apply demo next.plan";

/// The releases whose samples have exports and dumps of PostgreSQL.
const WITH_DUMPS: [&str; 2] = ["50d1d47", "29a69570"];

#[tokio::test]
async fn bundle_databases() {
    for release in ["58d03e5", "f3c8d93", "50d1d47", "29a69570", "29296e9e"] {
        migrate_bundles(&Sample::open(release, "bundles"));
        // A second copy, which the server has to migrate by itself.
        serve_bundles(&Sample::open(release, "bundles")).await;
    }
}

#[tokio::test]
async fn bundle_databases_in_postgres() {
    for release in WITH_DUMPS.into_iter().chain(["29296e9e"]) {
        let sample = Sample::open(release, "bundles");
        let opened = in_postgres(sample, "bundles.db", "COUNTERPART_DATABASE_URL");
        let Some((sample, _postgres)) = opened else { return };
        migrate_bundles(&sample);
        serve_bundles(&sample).await;
    }
}

/// The release loaded a file with Zoe and Oscar, but didn't store which lines that had.
#[test]
fn a_line_is_only_withdrawn_if_it_leaves_the_file_after_the_upgrade() {
    let sample = Sample::open("29296e9e", "bundles");
    let load_without = |user: &str| {
        sample.replace("relationships.yaml", &format!("user:{user}"), &format!("user:not-{user}"));
        drop(sample.serve(&format!("{SERVER} serve"), ""));
        sample.run(&format!("{SERVER} relationships export"))
    };
    assert!(load_without("oscar").contains("user:oscar"));
    let left = load_without("zoe");
    assert!(left.contains("user:oscar") && !left.contains("user:zoe"), "{left}");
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

    if sample.path("1.jsonl").exists() {
        continue_archives(sample);
    } else {
        sample.run(&format!("{SERVER} audit archive --through 10 first.jsonl"));
        let verdict = sample.run(&format!("{SERVER} audit verify first.jsonl"));
        assert!(verdict.contains("archived: 10 rows"), "{verdict}");
    }
}

/// The release has moved the first 12 rows of the log to two archives, and has revoked some rights.
fn continue_archives(sample: &Sample) {
    assert_eq!(sample.run(&format!("{SERVER} relationships revoked")), sample.read("revoked.txt"));
    let verdict = sample.run(&format!("{SERVER} audit verify 1.jsonl 2.jsonl"));
    assert_eq!(verdict, sample.read("verdict.txt"));

    sample.run(&format!("{SERVER} audit archive --through 20 3.jsonl"));
    let verdict = sample.run(&format!("{SERVER} audit verify-archives 1.jsonl 2.jsonl 3.jsonl"));
    assert!(verdict.starts_with("sound: rows 1 to 20,"), "{verdict}");
    sample.run(&format!("{SERVER} audit verify 1.jsonl 2.jsonl 3.jsonl"));

    let mut with_gap = sample.command(&format!("{SERVER} audit verify-archives 1.jsonl 3.jsonl"));
    assert_eq!(with_gap.output().unwrap().status.code(), Some(1));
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
fn in_postgres(sample: Sample, sqlite_file: &str, variable: &str) -> Option<(Sample, Postgres)> {
    let postgres = sample.restore_dump()?;
    fs::remove_file(sample.path(sqlite_file)).unwrap();
    Some((sample.with_variable(variable, &postgres.url()), postgres))
}

/// A sample whose state is a new file, into which the program has imported the export of the
/// release.
pub fn imported(sample: Sample, program: &str) -> Sample {
    fs::remove_dir_all(sample.path(".counterpart")).unwrap();
    sample.run(&format!("{program} state import export.json"));
    sample
}

/// An export has what no other command shows, such as the digests of secrets and the data of
/// providers.
pub fn check_state(sample: &Sample, program: &str) {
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
    check_operations(&sample, &provisioner).await;
}

#[tokio::test]
async fn provisioner_with_a_token_and_a_secret() {
    let mut sample = Sample::open("29a69570", "provisioner");
    let token = sample.read("token.txt");
    let provisioner = sample.serve_provisioner("--config settings.toml serve", &token);
    check_operations(&sample, &provisioner).await;

    // This fails unless the provisioner finds the directory and the file with its key.
    let report = sample.run("counterpart-control drift --exit-code");
    assert!(report.contains("0 of 1 "), "{report}");
}

async fn check_operations(sample: &Sample, provisioner: &Server) {
    sample.check_responses("responses.tsv", provisioner).await;
    // The release was killed during this operation. It has to end, with an outcome that depends on
    // its age.
    let ended = json!({ "results": [{ "id": "uploads", "environment": "test" }] });
    provisioner.wait_for(sample.read("unfinished.txt").trim(), &ended).await;
}

#[test]
fn control_plane_states() {
    Sample::open("f3c8d93", "control-plane").check_commands("commands.tsv");
    for release in WITH_DUMPS {
        let sample = || Sample::open(release, "control-plane");
        continue_control_plane(sample(), "apply next.plan");
        continue_control_plane(imported(sample(), "counterpart-control"), "apply");
    }
}

#[test]
fn control_plane_states_in_postgres() {
    for release in WITH_DUMPS {
        let sample = Sample::open(release, "control-plane");
        let opened = in_postgres(sample, ".counterpart/control.db", "COUNTERPART_STATE");
        let Some((sample, _postgres)) = opened else { return };
        continue_control_plane(sample, "apply");
    }
}

#[test]
fn the_control_plane_returns_to_a_state_that_the_release_kept() {
    let sample = Sample::open("29a69570", "control-plane");
    sample.check_commands("versions.tsv");

    sample.run("counterpart-control state rollback 2 --yes");
    let expected = json!([{ "id": "pictures", "settings": { "mode": "750" } }]);
    assert_eq!(difference(&expected, &sample.run_json("counterpart-control status --json")), None);
}

/// The plan has `(sensitive)` in place of a URL's password, which only the application file has.
#[test]
fn a_saved_plan_with_a_masked_password_applies_the_real_one() {
    let mut sample = Sample::open("29296e9e", "saved-plan");
    let _provisioner =
        sample.serve_provisioner("serve --listen 127.0.0.1:0 --directories folders", "");
    let apply = "counterpart-control apply next.plan";

    sample.replace("application.yaml", "sample-secret", "other-secret");
    let refused = sample.command(apply).output().unwrap();
    let text = String::from_utf8_lossy(&refused.stderr);
    assert_eq!(refused.status.code(), Some(2), "{text}");
    assert!(text.contains("the saved plan is stale"), "{text}");

    sample.replace("application.yaml", "other-secret", "sample-secret");
    sample.run(apply);
    let note = sample.read("folders/uploads_a0f243c35577d8175ffb99f1b5e3f5d7.note");
    assert_eq!(note, "postgres://app:sample-secret@db.invalid/app");
}

/// The state has the moved resource `pictures`, and the application file adds `thumbnails`.
fn continue_control_plane(mut sample: Sample, apply: &str) {
    check_state(&sample, "counterpart-control");
    let _provisioner =
        sample.serve_provisioner("serve --listen 127.0.0.1:0 --directories folders", "");
    let status = || sample.run_json("counterpart-control status --json");

    let pictures = status()[0].take();
    sample.run(&format!("counterpart-control {apply}"));
    let thumbnails = json!({ "id": "thumbnails", "action": "created", "progress": "applied" });
    assert_eq!(difference(&json!([pictures, thumbnails]), &status()), None);
}

#[test]
fn plugin_lock_files() {
    for (release, file) in [
        ("f3c8d93", "providers.lock.json"),
        ("50d1d47", "providers.lock.json"),
        ("50d1d47", "key.lock.json"),
        ("29a69570", "providers.lock.json"),
        ("29a69570", "key.lock.json"),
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
    continue_stack(&sample, "apply demo");
}

#[test]
fn plugin_states_with_backups_and_their_exports() {
    for release in WITH_DUMPS {
        let sample = || Sample::open(release, "plugins");
        check_state(&imported(sample(), "counterpart-plugins"), "counterpart-plugins");
        check_state(&sample(), "counterpart-plugins");
    }
    continue_stack(&Sample::open("50d1d47", "plugins"), "apply demo");
    continue_stack(&Sample::open("29a69570", "plugins"), APPLY_SAVED_PLAN);
}

#[test]
fn plugin_states_in_postgres() {
    for release in WITH_DUMPS {
        let sample = Sample::open(release, "plugins");
        let opened = in_postgres(sample, ".counterpart/stacks.db", "COUNTERPART_STATE");
        let Some((sample, _postgres)) = opened else { return };
        check_state(&sample, "counterpart-plugins");
        continue_stack(&sample, "apply demo");
    }
}

#[test]
fn the_plugin_host_returns_to_a_state_that_the_release_kept() {
    let sample = Sample::open("29a69570", "plugins");
    sample.check_commands("versions.tsv");

    sample.run("counterpart-plugins state rollback old 1 --yes");
    let stacks = sample.run_json("counterpart-plugins stacks --json");
    let expected = json!({ "stack": "example.old", "condition": "applied" });
    assert_eq!(difference(&expected, &stacks["stacks"][2]), None);
}

/// Installs the present provider over its entry in the lock file, since the released executable is
/// too large for a sample.
pub fn install_provider(sample: &Sample, executable: &str, id: &str) {
    fs::copy(program(executable), sample.path(id)).unwrap();
    let identity = "release@example.com";
    let issuer = "https://accounts.example.com";
    sample.run(&format!("counterpart-test-sign {identity} {issuer} trust-root.json {id}"));
    let signer = format!("--identity {identity} --issuer {issuer}");
    sample.run(&format!("{PLUGIN_HOST} install ./{id} {signer} --update"));

    // A saved plan is for one version of a provider, and this one stands in for the released one.
    for file in ["next.plan", "first.plan"].into_iter().filter(|file| sample.path(file).exists()) {
        let read = |file| serde_json::from_str::<Value>(&sample.read(file)).unwrap();
        let version = read("providers.lock.json")["providers"][id]["version"].take();
        let mut plan = read(file);
        plan["provider"] = format!("{id} {}", version.as_str().unwrap()).into();
        fs::write(sample.path(file), plan.to_string()).unwrap();
    }
}

fn continue_stack(sample: &Sample, apply: &str) {
    install_provider(sample, "counterpart-plugin-local", "local");
    sample.run(&format!("{PLUGIN_HOST} {apply}"));
    let mut outputs = sample.command(&format!("{PLUGIN_HOST} outputs demo --show-secrets"));
    let outputs = outputs.output().unwrap();
    sample.run(&format!("{PLUGIN_HOST} destroy demo --yes"));
    // The provider chose the password at random, and can only know it from the stored state.
    assert!(
        String::from_utf8_lossy(&outputs.stdout).contains(sample.read("password.txt").trim()),
        "{outputs:?}"
    );
}

#[tokio::test]
async fn embedded_planes_with_the_objects_of_the_hub() {
    for release in ["f3c8d93", "29a69570"] {
        continue_hub(&Sample::open(release, "hub")).await;
    }
}

async fn continue_hub(sample: &Sample) {
    const HUB: &str = "counterpart-hub --config settings.toml";
    const GREETINGS: &str = "/clusters/root:kedge:tenants:acme:shop/apis/quickstart.providers.kedge.faros.sh/v1alpha1/greetings";
    let address = move_to_free_port(sample);
    let files = "--data plane.jsonl --kubeconfig admin.kubeconfig";
    let plane = sample
        .serve(&format!("counterpart-plane --listen {address} --token admin {files}"), "admin");
    sample.check_responses("plane.tsv", &plane).await;

    // The provider uses the credentials that the released hub issued, and finds a greeting
    // without a message.
    let provider = sample.serve(
        "quickstart --kubeconfig provider.kubeconfig serve --address 127.0.0.1 --port 0",
        "",
    );
    plane
        .wait_for(
            &format!("{GREETINGS}/evening"),
            &json!({ "status": { "message": "Hello, Linus!" } }),
        )
        .await;
    sample.run(&format!("quickstart --kubeconfig provider.kubeconfig init --url {}", provider.url));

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
