//! The unchanged protos of public APIs.

use std::path::Path;

use counterpart_build::Build;
use counterpart_test_support::components::component;
use counterpart_test_support::random::{folder_size, sample_within};

use crate::projects::{as_crate, check_without_warnings, diagnostics, folder, generate, write_generated};

/// The size of the protos that are compiled in each run. All are generated.
const COMPILED_BYTES: u64 = 400_000;

/// A row of `INDEX.tsv`.
pub(crate) struct Api {
    pub(crate) name: String,
    pub(crate) build: Build,
}

pub(crate) fn apis(protos: &Path) -> Vec<Api> {
    let index = std::fs::read_to_string(protos.join("INDEX.tsv")).unwrap();
    let api = |row: &str| {
        let [name, .., entries, includes] = row.split('\t').collect::<Vec<_>>()[..] else { panic!("{row}") };
        let mut entries = entries.split(' ').map(|entry| protos.join(entry));
        let build = Build::new(entries.next().unwrap()).name(name);
        let build = includes
            .split(' ')
            .map(|folder| protos.join(folder))
            .fold(entries.fold(build, Build::input), Build::include);
        Api { name: name.to_owned(), build }
    };
    index.lines().skip(1).filter(|row| !row.starts_with("imports/")).map(api).collect()
}

pub(crate) fn api(protos: &Path, name: &str) -> Build {
    apis(protos).into_iter().find(|api| api.name == name).unwrap().build
}

#[test]
fn all_apis_without_editions_compile_without_warnings() {
    let Some(protos) = component("COUNTERPART_PROTOS") else { return };
    let workspace = folder("public");
    let mut members = Vec::new();
    for Api { name, build } in apis(&protos).into_iter().filter(|api| api.name != "editions-tour") {
        write_generated(&as_crate(build, &format!("public-{name}")), &workspace.join(&name));
        members.push(name);
    }
    assert_eq!(members.len(), 10);
    let compiled = sample_within(members, COMPILED_BYTES, |name| folder_size(&protos.join(name)));
    check_without_warnings(&workspace, &compiled);
}

#[test]
fn imports_contribute_only_the_types_that_are_used() {
    let Some(protos) = component("COUNTERPART_PROTOS") else { return };
    let product = generate(&api(&protos, "etcd"));
    let types: Vec<&str> = product.files.iter().filter_map(|file| file.path.strip_prefix("types/")).collect();
    assert_eq!(types, ["authpb.rs", "etcdserverpb.rs", "mod.rs", "mvccpb.rs"]);
}

#[test]
fn the_rules_of_a_large_api_are_all_served() {
    let Some(protos) = component("COUNTERPART_PROTOS") else { return };
    let text = diagnostics(&generate(&api(&protos, "pubsub")));
    assert!(!text.contains("`google.api.http`") && !text.contains("CP507"), "{text}");
}
