//! The files around the kinds: the manifest, the root module and the copies of the definitions.

use std::collections::BTreeSet;

use counterpart_diagnostic::Diagnostics;
use counterpart_emit::{File, Interface, Layout, Manifest, Options, Package, header};
use counterpart_model::interface::Difference;

use crate::definition::{Definition, KindVersion};
use crate::{KubernetesVersion, Model, v1, v2};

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
    emit_with_interface(model, options, Interface::V4, kubernetes, &mut Diagnostics::default())
}

pub(crate) fn emit_with_interface(
    model: &Model,
    options: &Options,
    interface: Interface,
    kubernetes: KubernetesVersion,
    diagnostics: &mut Diagnostics,
) -> Vec<File> {
    let package = if let Layout::Crate(package) = &options.layout { Some(package) } else { None };
    let header = header(&options.command, &options.source);
    let copies = copies(model, options);
    let has_v1 = package.is_some() && !interface.has(Difference::WholeResources);
    let earlier = if has_v1 { v1::kinds(&copies, diagnostics) } else { Vec::new() };
    let mut resources: Vec<Resource<'_>> = copies.iter().flat_map(resources).collect();
    resources.retain(|resource| {
        !earlier.iter().any(|kind| std::ptr::eq(kind.resource.version, resource.version))
    });
    let taken: Vec<&str> = earlier.iter().map(|kind| kind.module.as_str()).collect();
    let tree = v2::Tree::new(&resources, &copies, &taken);

    let mut files = tree.files(&header, model.runtime);
    files.extend(earlier.iter().flat_map(v1::Kind::files));
    let definitions = if resources.is_empty() { String::new() } else { definitions(&copies) };
    if let Some(package) = package {
        files.push(File {
            path: "lib.rs".to_owned(),
            text: crate_root(&header, &earlier, &tree) + &definitions,
        });
        files.iter_mut().for_each(|file| file.path.insert_str(0, "src/"));
        let needs =
            Needs { has_v1: !earlier.is_empty(), has_v2: !resources.is_empty(), kubernetes };
        let text = manifest(model, package, &header, needs);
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

fn crate_root(header: &str, earlier: &[v1::Kind<'_>], tree: &v2::Tree<'_>) -> String {
    let mut text = format!("//! Kubernetes objects and their types.\n//!\n//! {header}\n\n");
    text.push_str("#![cfg_attr(rustfmt, rustfmt_skip)]\n\n");
    text.extend(earlier.iter().map(|kind| format!("pub mod {};\n", kind.module)));
    text.extend(tree.root_items().map(|item| item + "\n"));
    text.push_str(if earlier.is_empty() { "\n" } else { "\npub use counterpart;\n" });
    text.push_str("pub use counterpart_kube;\n");
    text.extend(earlier.iter().map(v1::Kind::declaration));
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

/// The interfaces whose shapes the kinds of a crate have, and its version of Kubernetes.
#[derive(Clone, Copy)]
struct Needs {
    has_v1: bool,
    has_v2: bool,
    kubernetes: KubernetesVersion,
}

fn manifest(model: &Model, package: &Package, header: &str, needs: Needs) -> String {
    let runtime = needs.kubernetes.package();
    let dependencies = vec![needs.kubernetes.source(&package.runtime).dependency(runtime, &[])];
    let mut manifest =
        Manifest { package, header, contract: &model.name, features: Vec::new(), dependencies };
    if needs.has_v1 {
        // The feature has no effect, but manifests may name it.
        manifest.features = vec!["default = [\"serde\"]".to_owned(), "serde = []".to_owned()];
        manifest
            .dependencies
            .insert(0, package.runtime.dependency("counterpart", &["pattern", "serde"]));
    }
    if needs.has_v2 {
        manifest
            .features
            .extend(["cel", "schemars"].map(|name| format!("{name} = [\"{runtime}/{name}\"]")));
    }
    manifest.text()
}
