//! The generator reads the `counterpart.toml` and the published versions that each release wrote.

use std::fs;

use counterpart_build::diagnostic::render::{self, Style};
use counterpart_build::{Build, Product, Project, Publication, projects, publish};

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

/// Applies the changelog's upgrade steps to a crate's `counterpart.toml`, and generates the crate.
fn upgrade(sample: &Sample, directory: &str) {
    let file = format!("{directory}/counterpart.toml");
    let stored = sample.read(&file);
    let is_outdated = |line: &&str| {
        line.starts_with("runtime = \"^0.1")
            || line.starts_with("runtime = \"^0.2")
            || (line.starts_with("interface = ") && !line.contains("v4"))
    };
    let kept: Vec<&str> = stored.lines().filter(|line| !is_outdated(line)).collect();
    fs::write(sample.path(&file), kept.join("\n")).unwrap();

    sample.run(&format!("counterpart generate --output {directory}"));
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
        sample.run("counterpart generate --output api --check --runtime runtime");
    }
}

#[test]
fn stored_options_for_enums_and_progenitor_apply() {
    let sample = generator_sample("f3c8d93");
    sample.replace("openapi.yaml", "1.1.0", "2.0.0");
    sample.replace("words.yaml", "maxLength: 200", "enum: [good, bad]");
    sample.run("counterpart generate --output api");
    assert!(sample.read("api/src/types.rs").contains("open_string_enum!"));
    upgrade(&sample, "progenitor");
    assert!(sample.read("progenitor/src/lib.rs").contains("pub mod builder"));
}

#[test]
fn stored_settings_of_progenitor_apply() {
    let sample = Sample::open("29a69570", "generator");
    upgrade(&sample, "progenitor");

    let code = sample.read("progenitor/src/lib.rs");
    for expected in ["struct Plant", "from_secs(42", "mod cli", "mod mock", "mod extra"] {
        assert!(code.contains(expected), "{expected}");
    }
    assert!(sample.read("progenitor/Cargo.toml").contains("version = \"0.4.0\""));
}

#[test]
fn a_stored_option_leaves_the_version_of_kubernetes_to_the_program() {
    let sample = Sample::open("29a69570", "generator");
    upgrade(&sample, "backups");

    let manifest = sample.read("backups/Cargo.toml");
    assert!(manifest.contains("counterpart-kube") && !manifest.contains("latest"), "{manifest}");
}

#[test]
fn stored_settings_for_pages_prost_and_shared_types_apply() {
    let sample = Sample::open("29a69570", "settings");
    // The release guessed where these lists start.
    sample.replace(
        "crates/library/counterpart.toml",
        "\"offset\", parameter",
        "\"offset\", first = 0, parameter",
    );
    sample.replace(
        "crates/orchard/counterpart.toml",
        "\"page-number\"",
        "\"page-number\"\nfirst = 1",
    );

    for (name, file, expected) in [
        ("library", "src/client.rs", ".page_count(&[\"pages\"])"),
        ("orchard", "Cargo.toml", "version = \"0.3.0\""),
        ("notes", "src/types/notes/v1.rs", "pub seal: ::prost::bytes::Bytes"),
        ("shop_types", "src/types.rs", "pub struct Money"),
        ("orders", "src/types.rs", "pub use ::shop_types::types::Money"),
        ("billing", "src/types.rs", "pub use ::shop_types::types::Money"),
    ] {
        upgrade(&sample, &format!("crates/{name}"));
        let text = sample.read(&format!("crates/{name}/{file}"));
        assert!(text.contains(expected), "{name}: {text}");
    }
}

#[test]
fn settings_with_the_interface_and_recursive_types_keys_need_no_edit() {
    let sample = Sample::open("38fd8646", "settings");
    sample.run("counterpart generate --output crates/fines");
    sample.run("counterpart generate --output crates/library");

    assert!(sample.read("crates/fines/src/lib.rs").contains("pub mod till"));
    assert!(sample.read("crates/library/src/types.rs").contains("pub struct ShelfParent"));
}

#[test]
fn settings_with_the_portable_openapi_key_give_the_same_document() {
    let sample = Sample::open("769c0acf", "generator");
    let stored = sample.read("api/openapi.json");
    fs::remove_file(sample.path("api/openapi.json")).unwrap();

    upgrade(&sample, "api");
    assert_eq!(sample.read("api/openapi.json"), stored);
}

#[test]
fn versions_that_the_command_published_are_compared() {
    let sample = generator_sample("f3c8d93");
    sample.run("counterpart generate --output api");
    let versions = sample.read("api/src/version.rs");
    for expected in ["struct V1_0_0", "struct V1_1_0", "from 280 to 200"] {
        assert!(versions.contains(expected), "{versions}");
    }
    sample.replace("words.yaml", "200", "100");
    let refused = sample.command("counterpart check openapi.yaml").output().unwrap();
    assert_eq!(refused.status.code(), Some(1));
    assert!(String::from_utf8_lossy(&refused.stderr).contains("from 200 to 100"));
}

/// `init` set `merge-files`, and the snapshot includes a file from above the project's directory.
#[test]
fn a_split_snapshot_is_compared_with_merged_files() {
    let sample = Sample::open("5ef1a01e", "generator");
    upgrade(&sample, "service/shelter");
    let types = sample.read("service/shelter/src/types.rs");
    assert!(types.contains(r#"enum Animal by "kind""#), "{types}");

    sample.replace("common/Size.yaml", "small, large", "small");
    let refused = sample.command("counterpart generate --output service/shelter").output().unwrap();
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

    sample.replace("common/Name.yaml", "9", "3");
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

/// `init --runtime 0.2` saved the requirement.
#[test]
fn a_stored_requirement_on_an_earlier_runtime_is_refused() {
    let sample = Sample::open("29296e9e", "generator");
    let refused = sample.command("counterpart generate --output metering/meter").output().unwrap();

    let text = String::from_utf8_lossy(&refused.stderr);
    assert_eq!(refused.status.code(), Some(2), "{text}");
    assert!(text.contains("requires `^0.2`"), "{text}");
    assert!(!sample.path("metering/meter/Cargo.toml").exists());
}

/// Each edit is in a file that the contract refers to or imports.
#[test]
fn snapshots_of_an_openapi_and_a_proto_service_are_compared() {
    let sample = Sample::open("29296e9e", "generator");
    for (directory, file, old, new, expected) in [
        ("shipping/parcels", "shipping/contract/models.yaml", "40", "20", "from 40 to 20"),
        ("metering/meter", "metering/contract/units.proto", "UNIT_GALLON = 2;", "", "`GALLON`"),
    ] {
        upgrade(&sample, directory);
        let versions = sample.read(&format!("{directory}/src/version.rs"));
        assert!(versions.contains("struct V1_0_0"), "{versions}");

        sample.replace(file, old, new);
        let generate = format!("counterpart generate --output {directory}");
        let refused = sample.command(&generate).output().unwrap();
        let text = String::from_utf8_lossy(&refused.stderr);
        assert_eq!(refused.status.code(), Some(1), "{text}");
        assert!(text.contains("CP3001") && text.contains(expected), "{text}");
    }
}

fn product(project: &Project) -> Product {
    Build::from(project).generate(&mut |_| ()).unwrap().into_product()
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
    sample.replace("http/vault.yaml", "maximum: 200", "maximum: 100");
    sample.replace("grpc/vault.proto", "int32 layers", "int64 layers");
    for product in projects.iter().map(product) {
        let text = render::text(&product.diagnostics, &product.sources, Style::Plain);
        assert!(text.contains("CP3001"), "{text}");
    }
}
