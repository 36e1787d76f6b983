//! The files around the kinds: the manifest, the root module and the copies of the definitions.

use std::collections::BTreeSet;

use counterpart_emit::{File, Layout, Manifest, Options, Package, Runtime, header};

use crate::definition::{Definition, KindVersion};
use crate::{KubernetesVersion, Model, kinds};

/// A definition, and the place of its copy.
#[derive(Debug)]
pub(crate) struct Copied<'m> {
    pub definition: &'m Definition,
    /// From the folder of the root module.
    pub path: String,
    /// The sentence about the origin of its files.
    pub header: String,
}

/// A version of a kind, which becomes a struct.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Resource<'m> {
    pub copied: &'m Copied<'m>,
    pub version: &'m KindVersion,
}

/// All generated files, sorted by path. Of the options, only `layout`, `command` and `source` have
/// an effect. `kubernetes` affects only the manifest.
///
/// With [`Layout::Modules`], the crate that includes the modules has to depend on
/// `counterpart-kube`.
pub fn emit_for_version(
    model: &Model,
    options: &Options,
    kubernetes: KubernetesVersion,
) -> Vec<File> {
    let package = if let Layout::Crate(package) = &options.layout { Some(package) } else { None };
    let header = header(&options.command, &options.source);
    let copies = copies(model, options);
    let resources: Vec<Resource<'_>> = copies.iter().flat_map(resources).collect();
    let tree = kinds::Tree::new(&resources, &copies);

    let mut files = tree.files(&header);
    let definitions = if resources.is_empty() { String::new() } else { definitions(&copies) };
    if let Some(package) = package {
        files.push(File {
            path: "lib.rs".to_owned(),
            text: crate_root(&header, &tree) + &definitions,
        });
        files.iter_mut().for_each(|file| file.path.insert_str(0, "src/"));
        let text = manifest(model, package, &header, kubernetes);
        files.push(File { path: "Cargo.toml".to_owned(), text });
    } else {
        // An included file can have neither documentation nor attributes of its own.
        let allow = "#[allow(dead_code, missing_docs, unused_imports, unreachable_pub, \
                     reason = \"some kinds may be unused\")]\n";
        let items = tree.root_items().map(|item| format!("{allow}{item}\n"));
        let text = format!(
            "// {header}\n\n{}{}",
            items.collect::<String>(),
            definitions.replace("pub const", &format!("{allow}pub const"))
        );
        files.push(File { path: "mod.rs".to_owned(), text });
    }
    let copy = |copied: &Copied<'_>| File {
        path: copied.path.trim_start_matches("../").to_owned(),
        text: copied.definition.text.content.clone(),
    };
    files.extend(copies.iter().map(copy));
    files.sort_by(|one, other| one.path.cmp(&other.path));
    files
}

fn resources<'m>(copied: &'m Copied<'m>) -> impl Iterator<Item = Resource<'m>> {
    copied.definition.versions.iter().map(move |version| Resource { copied, version })
}

fn copies<'m>(model: &'m Model, options: &Options) -> Vec<Copied<'m>> {
    // Only a crate proves that the files in `definitions` are copies which may be replaced.
    let folder = if options.layout == Layout::Modules { "crds" } else { "../definitions" };
    let mut taken = BTreeSet::new();
    let copy = |definition: &'m Definition| {
        let Definition { text, plural, group, .. } = definition;
        let name =
            if text.is_whole_file { text.file.clone() } else { format!("{plural}.{group}.yaml") };
        let mut names =
            std::iter::once(name.clone()).chain((2..).map(|number| format!("{number}-{name}")));
        let name = names.find(|name| taken.insert(name.to_lowercase())).unwrap_or_default();
        let is_named = std::path::Path::new(&options.source).ends_with(&text.file);
        let source = if is_named {
            options.source.clone()
        } else {
            format!("{}/{}", options.source, text.file)
        };
        let source = source.replace(char::is_control, " ");
        Copied {
            definition,
            path: format!("{folder}/{name}"),
            header: header(&options.command, &source),
        }
    };
    model.definitions.iter().map(copy).collect()
}

fn crate_root(header: &str, tree: &kinds::Tree<'_>) -> String {
    let mut text = format!("//! Kubernetes objects and their types.\n//!\n//! {header}\n\n");
    text.push_str("#![cfg_attr(rustfmt, rustfmt_skip)]\n\n");
    text.extend(tree.root_items().map(|item| item + "\n"));
    text.push_str("\npub use counterpart_kube;\n");
    text
}

fn definitions(copies: &[Copied<'_>]) -> String {
    let items: String = copies
        .iter()
        .map(|copied| format!("    include_str!({:?}),\n", copied.path))
        .fold(String::new(), |all, item| all + &item);
    format!(
        "\n/// All CustomResourceDefinitions, as YAML.\npub const DEFINITIONS: &[&str] = &[\n{items}];\n"
    )
}

fn manifest(
    model: &Model,
    package: &Package,
    header: &str,
    kubernetes: KubernetesVersion,
) -> String {
    let runtime = match &package.runtime {
        // In a checkout, `runtime-kube` is next to `runtime`.
        Runtime::Path(path) => &Runtime::Path(format!("{}-kube", path.trim_end_matches('/'))),
        other => other,
    };
    let enabled: &[&str] = match kubernetes {
        KubernetesVersion::Latest => &["latest"],
        KubernetesVersion::Program => &[],
    };
    let dependencies = vec![runtime.dependency("counterpart-kube", enabled)];
    let features =
        ["cel", "schemars"].map(|name| format!("{name} = [\"counterpart-kube/{name}\"]"));
    let features = features.into();
    Manifest { package, header, contract: &model.name, features, dependencies }.text()
}
