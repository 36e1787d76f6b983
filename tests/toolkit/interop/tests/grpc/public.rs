//! The unchanged protos of public APIs.

use std::path::Path;

use counterpart_build::{Build, Diagnostics, Sources};
use counterpart_proto::{Request, Search};
use counterpart_test_support::components::component;
use counterpart_test_support::random::{folder_size, sample_within};

use crate::projects::{
    as_crate, check_without_warnings, diagnostics, folder, generate, write_generated,
};

/// The size of the protos that are compiled in each run. All are generated.
const COMPILED_BYTES: u64 = 150_000;

/// A row of `INDEX.tsv`.
pub(crate) struct Api {
    pub(crate) name: String,
    pub(crate) build: Build,
    search: Search,
}

impl Api {
    /// The encoded `FileDescriptorSet`.
    pub(crate) fn descriptors(&self) -> Vec<u8> {
        let mut sources = Sources::default();
        let mut diagnostics = Diagnostics::default();
        let input = self.search.run(&mut sources, &mut diagnostics);
        let request = Request {
            name: &self.name,
            version: "1.0.0",
            roots: &input.roots,
            documents: input.documents,
        };
        counterpart_proto::load(&request, &mut sources, &mut diagnostics).unwrap().descriptors
    }
}

pub(crate) fn apis(protos: &Path) -> Vec<Api> {
    let index = std::fs::read_to_string(protos.join("INDEX.tsv")).unwrap();
    let api = |row: &str| {
        let [name, .., entries, includes] = row.split('\t').collect::<Vec<_>>()[..] else {
            panic!("{row}")
        };
        let [entries, includes] = [entries, includes]
            .map(|list| list.split(' ').map(|path| protos.join(path)).collect::<Vec<_>>());
        let build = entries[1..].iter().fold(Build::new(&entries[0]).name(name), Build::input);
        let build = includes.iter().fold(build, Build::include);
        Api { name: name.to_owned(), build, search: Search::new(entries, includes) }
    };
    index.lines().skip(1).filter(|row| !row.starts_with("imports/")).map(api).collect()
}

pub(crate) fn api(protos: &Path, name: &str) -> Build {
    apis(protos).into_iter().find(|api| api.name == name).unwrap().build
}

#[test]
fn all_apis_compile_without_warnings() {
    let Some(protos) = component("COUNTERPART_PROTOS") else { return };
    let workspace = folder("public");
    let mut members = Vec::new();
    for Api { name, build, .. } in apis(&protos) {
        write_generated(&as_crate(build, &format!("public-{name}")), &workspace.join(&name));
        members.push(name);
    }
    assert_eq!(members.len(), 11);
    let compiled = sample_within(members, COMPILED_BYTES, |name| folder_size(&protos.join(name)));
    check_without_warnings(&workspace, &compiled);
}

#[test]
fn imports_contribute_only_the_types_that_are_used() {
    let Some(protos) = component("COUNTERPART_PROTOS") else { return };
    let product = generate(&api(&protos, "etcd"));
    let types: Vec<&str> =
        product.files.iter().filter_map(|file| file.path.strip_prefix("types/")).collect();
    assert_eq!(types, ["authpb.rs", "etcdserverpb.rs", "mod.rs", "mvccpb.rs"]);
}

#[test]
fn the_rules_of_a_large_api_are_all_served() {
    let Some(protos) = component("COUNTERPART_PROTOS") else { return };
    let text = diagnostics(&generate(&api(&protos, "pubsub")));
    assert!(!text.contains("`google.api.http`") && !text.contains("CP507"), "{text}");
}
