//! `--sdk`, and the table `[package]` of `counterpart.toml`.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::fs;
use std::path::{Path, PathBuf};

use crate::command::{DOCUMENT, counterpart, folder, text};

const DEFINITION: &str = include_str!("../../templates/provider/crds/greetings.yaml");
const PROTO: &str = "syntax = \"proto3\";\npackage pets;\nmessage Pet { string name = 1; }\n";
const GIT: &str = "runtime = 'https://git.example/counterpart'";

/// A folder with a contract in each language, and these options for the crate `pets`.
fn project(name: &str, options: &str) -> PathBuf {
    let folder = folder(name);
    fs::write(folder.join("crds.yaml"), DEFINITION).unwrap();
    fs::write(folder.join("pets.proto"), PROTO).unwrap();
    fs::create_dir(folder.join("pets")).unwrap();
    fs::write(folder.join("pets/counterpart.toml"), options).unwrap();
    folder
}

fn run(folder: &Path, line: &str, code: i32) -> String {
    let output = counterpart(folder, &line.split(' ').collect::<Vec<_>>());
    assert_eq!(output.status.code(), Some(code), "{line}: {}", text(&output));
    text(&output)
}

fn read(folder: &Path, file: &str) -> String {
    fs::read_to_string(folder.join("pets").join(file)).unwrap()
}

fn manifest(folder: &Path) -> toml::Table {
    read(folder, "Cargo.toml").parse().unwrap()
}

fn notes(printed: &str) -> Vec<&str> {
    printed.lines().filter_map(|line| line.strip_prefix("note: ")).collect()
}

#[test]
fn an_sdk_is_a_tolerant_client_that_can_be_published() {
    let folder = folder("sdk-new");
    let printed = run(&folder, "generate openapi.yaml -o pets --sdk --runtime 0.3", 0);
    assert_eq!(notes(&printed), ["crates.io requires `license` or `license-file` in `[package]`"]);
    let saved = read(&folder, "counterpart.toml");
    assert!(saved.contains("sdk = true\n"), "{saved}");
    assert!(
        read(&folder, "src/client.rs").contains(".tolerant()")
            && !folder.join("pets/src/server.rs").exists()
    );

    let rust_version = concat!("rust-version = \"", env!("CARGO_PKG_RUST_VERSION"), "\"");
    let expected = format!(
        "name = 'pets'\ndescription = 'Rust client for Pets'\nversion = '1.0.0'\nedition = '2024'\npublish = true\n\
         {rust_version}\ninclude = ['/CHANGELOG.md', '/LICENSE*', '/README.md', '/examples', '/src']"
    );
    let manifest = manifest(&folder);
    assert_eq!(manifest["package"].as_table(), Some(&expected.parse::<toml::Table>().unwrap()));
    let features = toml::Value::from(vec!["client", "reqwest", "full"]);
    assert_eq!(manifest["features"]["default"], features);
    run(&folder.join("pets"), "generate --check", 0);
    run(&folder.join("pets"), "check", 0);
}

#[test]
fn the_owner_keeps_the_handwritten_module_and_can_take_the_readme_over() {
    let folder = project("sdk-owner", "document = '../openapi.yaml'\nsdk = true");
    let write = |file: &str, text: &str| fs::write(folder.join(file), text).unwrap();
    run(&folder, "generate -o pets", 0);
    write("pets/src/extra.rs", "pub fn mine() {}\n");
    run(&folder, "generate -o pets --check", 0);

    write("openapi.yaml", &DOCUMENT.replace("listPets", "findPets"));
    assert!(run(&folder, "generate -o pets --check", 1).contains("stale pets/README.md"));
    run(&folder, "generate -o pets", 0);
    assert_eq!(read(&folder, "src/extra.rs"), "pub fn mine() {}\n");
    let generated = read(&folder, "README.md");
    assert!(generated.contains("client.find_pets()"), "{generated}");

    let (_, own) = generated.split_once('\n').unwrap();
    write("pets/README.md", own);
    fs::create_dir(folder.join("pets/src/extra")).unwrap();
    fs::rename(folder.join("pets/src/extra.rs"), folder.join("pets/src/extra/mod.rs")).unwrap();
    write("openapi.yaml", DOCUMENT);
    run(&folder, "generate -o pets", 0);
    run(&folder, "generate -o pets --check", 0);
    assert_eq!(read(&folder, "README.md"), own);
    assert!(!folder.join("pets/src/extra.rs").exists());

    fs::remove_dir_all(folder.join("pets/src/extra")).unwrap();
    assert!(run(&folder, "generate -o pets --check", 1).contains("missing pets/src/extra.rs"));
}

#[test]
fn a_handwritten_module_that_began_as_a_copy_of_a_generated_file_is_kept() {
    let folder = project("sdk-copy", "document = '../openapi.yaml'");
    run(&folder, "generate -o pets --sdk", 0);
    let copy = read(&folder, "src/client.rs");
    fs::write(folder.join("pets/src/extra.rs"), &copy).unwrap();
    run(&folder, "generate -o pets", 0);
    assert_eq!(read(&folder, "src/extra.rs"), copy);
}

#[test]
fn metadata_alone_does_not_make_a_crate_publishable() {
    let package =
        "[package]\nversion.workspace = true\ndescription = \"a \\\"b\\\"\\n\\n[dependencies]\\n\"";
    let folder =
        project("sdk-metadata", &format!("document = '../openapi.yaml'\n{GIT}\n{package}"));
    assert_eq!(notes(&run(&folder, "generate -o pets", 0)), [""; 0]);
    let manifest = manifest(&folder);
    assert_eq!(manifest["package"]["description"].as_str(), Some("a \"b\"\n\n[dependencies]\n"));
    assert_eq!(manifest["package"]["version"]["workspace"].as_bool(), Some(true));
    assert_eq!(manifest["package"]["publish"].as_bool(), Some(false));
}

#[test]
fn the_runtime_of_a_publishable_crate_has_a_version_in_every_language() {
    let folder_source = format!(
        "runtime = '{}'",
        counterpart_test_support::root().join("codegen/runtime").display()
    );
    let cases = [
        ("openapi.yaml", "counterpart"),
        ("pets.proto", "counterpart-grpc"),
        ("crds.yaml", "counterpart-kube"),
    ];
    for (document, runtime) in cases {
        for (source, key) in [(GIT, "git"), (folder_source.as_str(), "path")] {
            let options =
                format!("document = '../{document}'\n{source}\n[package]\npublish = ['company']");
            let folder = project("sdk-runtime", &options);
            let printed = run(&folder, "generate -o pets", 0);
            assert!(
                printed.contains(&format!(
                    "`{runtime}` must be in the registry; its `{key}` will be visible"
                )),
                "{printed}"
            );
            assert!(!printed.contains("crates.io"), "{printed}");

            let manifest = manifest(&folder);
            let dependency = &manifest["dependencies"][runtime];
            assert_eq!(dependency["version"].as_str(), Some(env!("CARGO_PKG_VERSION")));
            assert!(dependency.get(key).is_some(), "{dependency}");
            let include = manifest["package"]["include"].to_string();
            assert_eq!(include.contains("/definitions"), document == "crds.yaml", "{include}");
        }
    }
}

#[test]
fn notes_name_what_crates_io_would_refuse() {
    let options = "document = '../openapi.yaml'\nsdk = true\nruntime = '0.3'\ndependencies.geo.path = '../geo'\n\
                   [package]\nlicense = 'MIT'\nkeywords = ['a', 'b', 'c', 'd', 'c++', 'pet shop']";
    let printed = run(&project("sdk-notes", options), "generate -o pets", 0);
    let starts: Vec<&str> =
        notes(&printed).into_iter().filter_map(|note| note.split(':').next()).collect();
    let expected = [
        "crates.io allows at most 5 `keywords` in `[package]`",
        "crates.io rejects the keyword \"pet shop\"",
        "to publish this crate, give `geo` a `version` in `[dependencies]`",
    ];
    assert_eq!(starts, expected);
}

#[test]
fn wrong_options_are_refused() {
    let cases = [
        ("pets.proto --sdk", "", "`--sdk` only supports OpenAPI documents"),
        ("crds.yaml", "sdk = true", "`--sdk` only supports OpenAPI documents"),
        (
            "openapi.yaml --sdk --only server",
            "",
            "`--sdk` always generates a client without a server",
        ),
        ("openapi.yaml --sdk --client progenitor", "", "not a progenitor-style client"),
        (
            "openapi.yaml",
            "package.licence = 'MIT'",
            "`licence` cannot be set in `[package]`, which supports `authors`,",
        ),
        (
            "openapi.yaml",
            "[package]\nsdk = true",
            "if you meant it as an option, move it above the first table",
        ),
        (
            "openapi.yaml",
            "package.version = '1.0'",
            "`version` in `[package]` must be a semantic version",
        ),
        (
            "openapi.yaml",
            "package.keywords = 'pets'",
            "`keywords` in `[package]` must be a list of strings",
        ),
        ("openapi.yaml", "package.publish = 'yes'", "must be true, false or a list of registries"),
    ];
    for (arguments, options, message) in cases {
        let folder = project("sdk-wrong", options);
        let printed = run(&folder, &format!("generate {arguments} -o pets"), 2);
        assert!(printed.contains(message), "{arguments} with {options}: {printed}");
        assert!(!folder.join("pets/src").exists(), "{arguments} with {options}");
    }
}
