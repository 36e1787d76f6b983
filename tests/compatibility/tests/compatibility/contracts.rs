//! The generator reads the `counterpart.toml`, the published versions and the accepted changes that
//! each release wrote.

use std::collections::BTreeSet;
use std::fs;

use counterpart_build::diagnostic::render::{self, Style};
use counterpart_build::{
    Product, Project, ProjectKind, Publication, Settings, generate, generate_proto, projects,
    publish,
};
use serde_json::json;

use crate::sample::Sample;

/// The sample, with the folder that its `counterpart.toml` names as the runtime.
fn generator_sample(release: &str) -> Sample {
    let sample = Sample::open(release, "generator");
    std::os::unix::fs::symlink(
        counterpart_test_support::root().join("codegen/runtime"),
        sample.path("runtime"),
    )
    .unwrap();
    sample
}

fn replace(sample: &Sample, file: &str, old: &str, new: &str) {
    assert!(sample.read(file).contains(old), "{file}");
    fs::write(sample.path(file), sample.read(file).replace(old, new)).unwrap();
}

#[test]
fn stored_options_apply() {
    for release in ["58d03e5", "f3c8d93"] {
        let sample = generator_sample(release);
        let stored = sample.read("api/counterpart.toml");
        sample.run("counterpart generate --output api");
        let manifest = sample.read("api/Cargo.toml");
        assert!(
            manifest.contains("name = \"visitors\"") && manifest.contains("runtime\""),
            "{manifest}"
        );
        assert!(
            sample.path("api/src/client.rs").exists() && !sample.path("api/src/server.rs").exists()
        );
        assert_eq!(sample.read("api/counterpart.toml"), stored);
        sample.run("counterpart generate --output api --check --interface v1 --runtime runtime");
    }
}

#[test]
fn stored_options_for_enums_and_progenitor_apply() {
    let sample = generator_sample("f3c8d93");
    replace(&sample, "openapi.yaml", "1.1.0", "2.0.0");
    replace(&sample, "words.yaml", "maxLength: 200", "enum: [good, bad]");
    sample.run("counterpart generate --output api");
    assert!(sample.read("api/src/types.rs").contains("open_string_enum!"));
    sample.run("counterpart generate --output progenitor");
    assert!(sample.read("progenitor/src/lib.rs").contains("pub mod builder"));
}

#[test]
fn stored_settings_of_progenitor_apply() {
    let sample = Sample::open("29a69570", "generator");
    sample.run("counterpart generate --output progenitor");

    let code = sample.read("progenitor/src/lib.rs");
    for expected in ["struct Plant", "from_secs(42", "mod cli", "mod mock", "mod extra"] {
        assert!(code.contains(expected), "{expected}");
    }
    assert!(sample.read("progenitor/Cargo.toml").contains("version = \"0.4.0\""));
}

#[test]
fn a_stored_option_leaves_the_version_of_kubernetes_to_the_program() {
    let sample = Sample::open("29a69570", "generator");
    sample.run("counterpart generate --output backups");

    let manifest = sample.read("backups/Cargo.toml");
    assert!(manifest.contains("counterpart-kube-any-version"), "{manifest}");
}

#[test]
fn a_new_crate_keeps_its_interface() {
    let sample = generator_sample("58d03e5");
    for (name, flag, error) in
        [("v2", "", "Failure<SignError>"), ("legacy", " --interface legacy", "SignError")]
    {
        sample.run(&format!("counterpart generate openapi.yaml --output {name}{flag}"));
        assert!(
            sample
                .read(&format!("{name}/counterpart.toml"))
                .contains(&format!("interface = \"{name}\""))
        );
        assert!(
            sample
                .read(&format!("{name}/src/server.rs"))
                .contains(&format!("Result<SignResponse, {error}>"))
        );
        sample.run(&format!("counterpart generate --output {name} --check"));
    }
    let refused = sample
        .command("counterpart generate --output legacy --client progenitor")
        .output()
        .unwrap();
    assert_eq!(refused.status.code(), Some(2));
    assert!(
        String::from_utf8_lossy(&refused.stderr).contains("`--interface legacy` has no effect")
    );
}

#[test]
fn versions_that_the_command_published_are_compared() {
    let sample = generator_sample("f3c8d93");
    sample.run("counterpart generate --output api");
    let versions = sample.read("api/src/version.rs");
    for expected in ["struct V1_0_0", "struct V1_1_0", "from 280 to 200"] {
        assert!(versions.contains(expected), "{versions}");
    }
    replace(&sample, "words.yaml", "200", "100");
    let refused = sample.command("counterpart check openapi.yaml").output().unwrap();
    assert_eq!(refused.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&refused.stderr).contains("from 200 to 100"));
}

/// `init` set `merge-files`, and the snapshot includes a file from above the project's directory.
#[test]
fn a_split_snapshot_is_compared_with_merged_files() {
    let sample = Sample::open("5ef1a01e", "generator");
    let generate = "counterpart generate --output service/shelter";
    sample.run(generate);
    let types = sample.read("service/shelter/src/types.rs");
    assert!(types.contains(r#"enum Animal by "kind""#), "{types}");

    replace(&sample, "common/Size.yaml", "small, large", "small");
    let refused = sample.command(generate).output().unwrap();
    let text = String::from_utf8_lossy(&refused.stderr);
    assert_eq!(refused.status.code(), Some(1), "{text}");
    assert!(text.contains("CP3001") && text.contains(r#""large" was removed"#), "{text}");
}

/// The snapshot's root is in a directory named after the checkout, as `published-root.txt` records.
#[test]
fn a_snapshot_is_compared_in_a_renamed_checkout() {
    let sample = Sample::open("4973a093", "generator");
    fs::rename(sample.path("orders"), sample.path("fix")).unwrap();
    let generate = "counterpart generate --output fix/api";
    sample.run(generate);

    replace(&sample, "common/Name.yaml", "9", "3");
    let refused = sample.command(generate).output().unwrap();
    let text = String::from_utf8_lossy(&refused.stderr);
    assert_eq!(refused.status.code(), Some(1), "{text}");
    assert!(text.contains("CP3001") && text.contains("from 9 to 3"), "{text}");
}

#[test]
fn stored_exclusions_and_query_method_select_the_same_operations() {
    let sample = Sample::open("4973a093", "generator");
    sample.run("counterpart generate --output orders/api");

    let client = sample.read("orders/api/src/client.rs");
    let methods = ["search_orders", "audit_orders", "delete_orders", "place_order"];
    let generated = methods.map(|method| client.contains(&format!("fn {method}(")));
    assert_eq!(generated, [true, false, false, true], "{client}");
}

fn product(project: &Project) -> Product {
    match &project.kind {
        ProjectKind::OpenApi { document } => generate(&Settings::new(document), &mut |_| ()),
        ProjectKind::Proto { .. } => generate_proto(project, "test"),
    }
}

/// `58d03e5` published `vault.yaml` into `published/`, where later releases use `published/vault/`.
#[test]
fn versions_of_contract_folders_are_compared() {
    let sample = Sample::open("58d03e5", "contracts");
    let projects = projects(&sample.path("")).unwrap();
    assert_eq!(projects.iter().map(|project| project.published.len()).collect::<Vec<_>>(), [1, 1]);
    for project in &projects {
        let publication = publish(project, &mut product(project)).unwrap();
        assert_eq!(publication, Publication::Unchanged(project.published[0].clone()));
    }
    replace(&sample, "http/vault.yaml", "maximum: 200", "maximum: 100");
    replace(&sample, "grpc/vault.proto", "int32 layers", "int64 layers");
    for product in projects.iter().map(product) {
        let text = render::text(&product.diagnostics, &product.sources, Style::Plain);
        assert!(text.contains("CP3001"), "{text}");
    }
}

/// `diff --format accepted` wrote the ids in each file, which still have to name the same changes.
#[test]
fn accepted_changes_stay_accepted() {
    for release in ["50d1d47", "29a69570"] {
        let sample = Sample::open(release, "diff");
        for file in ["openapi.yaml", "orders.proto", "crd.yaml"] {
            let diff = format!("counterpart diff old/{file} new/{file} --format json");
            let refused = sample.command(&diff).output().unwrap();
            assert_eq!(refused.status.code(), Some(1), "{release}: {file}");

            let report = sample.run_json(&format!("{diff} --accept {file}.accepted"));
            assert_eq!(report["unused_entries"], json!([]), "{release}: {file}");
        }
    }
}

/// These IDs contain hashes of the keywords' values.
#[test]
fn changes_to_unenforced_keywords_keep_their_ids() {
    let sample = Sample::open("5ef1a01e", "diff");
    let diff = "counterpart diff old/openapi.yaml new/openapi.yaml --format accepted";
    let printed = sample.command(diff).output().unwrap().stdout;

    let entries = |text: &str| -> Vec<String> {
        text.lines().filter(|line| !line.starts_with('#')).map(str::to_owned).collect()
    };
    let stored = entries(&sample.read("openapi.yaml.accepted"));
    assert_eq!(stored.len(), 4);
    assert_eq!(entries(&String::from_utf8(printed).unwrap()), stored);
}

/// `conform --format accepted` wrote the file for a mock of another document.
#[test]
fn accepted_differences_of_a_server_stay_accepted() {
    let sample = Sample::open("29a69570", "conform");
    let mock = sample.serve("counterpart mock served.yaml --listen 127.0.0.1:0", "");
    let conform = format!("counterpart conform {} documented.yaml --format json", mock.url);
    assert_eq!(sample.command(&conform).output().unwrap().status.code(), Some(1));

    let report = sample.run_json(&format!("{conform} --accept accepted.txt"));
    let accepted = report["accepted"].as_array().unwrap();
    let operations: BTreeSet<&str> =
        accepted.iter().map(|difference| difference["operation"].as_str().unwrap()).collect();
    assert_eq!(operations, BTreeSet::from(["GET /health", "GET /owner", "GET /pets"]));
}
