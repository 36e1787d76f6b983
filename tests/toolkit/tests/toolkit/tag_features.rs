//! An SDK has a cargo feature for each tag: `constructs/tags.yaml`, and public documents.

use std::fs;
use std::path::{Path, PathBuf};

use counterpart_build::write::{self, File};
use counterpart_build::{Build, Layout, Membership, Package, Runtime};
use counterpart_test_support::cargo::{CompilerError, check, nested_cargo};
use counterpart_test_support::components::{component, soak_tests};
use counterpart_test_support::random::sample_or_all;
use counterpart_test_support::root;

const CALLS: &str = r#"
use zoo::prelude::*;

pub async fn call(client: Client, fields: LendPetRequestFields) -> Result<(), client::Error> {
    client.lend_pet(fields).await?;
    let bath = client.get_bath("b1").with_header("a", "b").await?;
    println!("{}", bath.running);
    Ok(())
}

pub fn name(_: zoo::types::Birth, _: zoo::operations::CloseRequest) {}

fn main() {}
"#;

fn zoo() -> PathBuf {
    root().join("tests/toolkit/constructs/tags.yaml")
}

fn folder(name: &str) -> PathBuf {
    Path::new(env!("CARGO_TARGET_TMPDIR")).join("tag-features").join(name)
}

fn sdk(document: &Path, name: &str) -> Build {
    let runtime = Runtime::Path(root().join("codegen/runtime").display().to_string());
    let package = Package { name: name.to_owned(), runtime, membership: Membership::Alone };
    Build::new(document).name(name).layout(Layout::Crate(package)).sdk()
}

fn files(build: &Build) -> Vec<File> {
    build.generate(&mut |_| ()).unwrap().into_product().files
}

fn text<'f>(files: &'f [File], path: &str) -> &'f str {
    &files.iter().find(|file| file.path == path).unwrap().text
}

/// The features that a feature enables.
fn enabled_by(feature: &str, files: &[File]) -> Vec<String> {
    let start = format!("{feature} = ");
    let list = text(files, "Cargo.toml").lines().find_map(|line| line.strip_prefix(&start));
    serde_json::from_str(list.unwrap()).unwrap()
}

/// Writes a crate in which warnings are errors.
fn write_crate(folder: &Path, files: &[File]) {
    let mut files = files.to_vec();
    for manifest in files.iter_mut().filter(|file| file.path == "Cargo.toml") {
        manifest.text += "\n[lints.rust]\nwarnings = \"deny\"\n";
    }
    write::write(folder, &files).unwrap();
    fs::copy(root().join("Cargo.lock"), folder.join("Cargo.lock")).unwrap();
}

fn errors(folder: &Path, features: &str) -> Vec<CompilerError> {
    check(folder, &["--offline", "--no-default-features", "--features", features])
}

fn assert_compiles(folder: &Path, features: &str) {
    let texts: Vec<_> = errors(folder, features).into_iter().map(|error| error.rendered).collect();
    assert!(texts.is_empty(), "{} with `{features}`:\n{}", folder.display(), texts.join("\n"));
}

#[test]
fn tags_and_paths_name_the_features() {
    let files = files(&sdk(&zoo(), "zoo"));
    assert_eq!(enabled_by("default", &files), ["client", "reqwest", "full"]);
    assert_eq!(enabled_by("client", &files), ["counterpart/client"]);
    assert_eq!(enabled_by("tag-pets", &files), ["client"]);
    assert_eq!(
        enabled_by("full", &files).join(" "),
        "tag-baths tag-care-feeding tag-client tag-pets tag-root other-types webhooks"
    );
    assert!(text(&files, "README.md").contains("| `tag-pets` | This tag's operations"));
}

#[test]
fn the_readme_enables_the_feature_of_its_example() {
    let files = files(&sdk(&zoo(), "gen").operation("lendPet"));
    let readme = text(&files, "README.md");
    for part in
        ["use r#gen::prelude::*;", "LendPetRequestFields {", "--features reqwest,tag-client"]
    {
        assert!(readme.contains(part), "{readme}");
    }
}

#[test]
fn each_feature_compiles_alone() {
    if !soak_tests() {
        return;
    }

    let folder = folder("alone");
    let files = files(&sdk(&zoo(), "zoo"));
    write_crate(&folder, &files);

    for feature in enabled_by("full", &files) {
        assert_compiles(&folder, &format!("client,{feature}"));
    }
    for features in ["", "client", "other-types", "full"] {
        assert_compiles(&folder, features);
    }
}

#[test]
fn the_compiler_names_a_missing_feature() {
    let folder = folder("missing");
    let mut files = files(&sdk(&zoo(), "zoo"));
    files.push(File { path: "src/main.rs".to_owned(), text: CALLS.to_owned() });
    write_crate(&folder, &files);
    assert_compiles(&folder, "full");

    let errors = errors(&folder, "client,tag-client");
    let [method, ty, request] = errors.as_slice() else { panic!("{errors:#?}") };
    assert_eq!(
        method.message,
        "this operation requires the `tag-baths` or `tag-care-feeding` feature"
    );
    assert!(ty.rendered.contains("gated behind the `webhooks` feature"), "{}", ty.rendered);
    assert!(request.rendered.contains("behind the `tag-root` feature"), "{}", request.rendered);
}

#[test]
fn the_files_of_a_removed_tag_are_removed() {
    let folder = folder("renamed");
    let _ = fs::remove_dir_all(&folder);
    write::write(&folder, &files(&sdk(&zoo(), "zoo"))).unwrap();
    let modules = ["client", "operations", "types"];
    let has_files =
        |name: &str| modules.map(|module| folder.join(format!("src/{module}/{name}.rs")).exists());
    assert_eq!(has_files("tag_pets"), [true, true, false]);
    assert_eq!(has_files("webhooks"), [false, false, true]);

    let document = folder.with_extension("yaml");
    let changed = fs::read_to_string(zoo()).unwrap().replace("[pets]", "[animals]");
    fs::write(&document, changed.replace("webhooks:", "x-unused:")).unwrap();
    let files = files(&sdk(&document, "zoo"));
    assert!(!write::compare(&folder, &files).unwrap().is_empty());

    write::write(&folder, &files).unwrap();
    assert!(write::compare(&folder, &files).unwrap().is_empty());
    assert_eq!(has_files("tag_animals"), [true, true, false]);
    assert_eq!([has_files("tag_pets"), has_files("webhooks")], [[false; 3]; 2]);
}

#[test]
fn each_feature_of_public_documents_compiles_alone() {
    let Some(corpus) = component("COUNTERPART_CORPUS") else { return };
    let all = ["box.json", "github-full.json", "openai31.json", "stripe-2022.json", "sumup.json"];

    for document in sample_or_all(["oai30-petstore.yaml"].as_slice(), &all) {
        let folder = folder(document);
        let files = files(&sdk(&corpus.join(document), "public").apply_suggested_pages());
        write_crate(&folder, &files);
        for feature in enabled_by("full", &files) {
            assert_compiles(&folder, &format!("client,{feature}"));
        }

        // Each set of features has left its results.
        let cleaned = nested_cargo(&folder).args(["clean", "--offline", "-p", "public"]).output();
        assert!(cleaned.unwrap().status.success());
    }
}
