//! Generates a module for each group, version and kind, as in
//! `example_com::v1::greeting`.
//!
//! `types` decides the Rust type of each schema, `known` recognises those of k8s-openapi, `names`
//! names the rest, and `print` declares them in the macros of `counterpart-kube`. Limits are not a
//! part of the types: `checks` writes them down as data.

mod checks;
mod known;
mod names;
mod print;
mod types;

use std::collections::{BTreeMap, BTreeSet};

use counterpart_emit::File;
use counterpart_openapi::identifiers::{self, Candidates};

use crate::definition::Definition;
use crate::layout::{Copied, Resource};

/// Modules that would replace the root file, or a name that generated code uses.
const RESERVED: [&str; 5] = ["lib", "main", "std", "counterpart", "counterpart_kube"];

/// The modules of all resources.
#[derive(Debug)]
pub(crate) struct Tree<'m> {
    leaves: Vec<Leaf<'m>>,
}

/// A resource with its modules.
#[derive(Debug)]
struct Leaf<'m> {
    resource: Resource<'m>,
    group: String,
    version: String,
    module: String,
    /// The struct.
    name: String,
    /// Set if the root module has the struct and its module too.
    is_at_root: bool,
}

impl<'m> Tree<'m> {
    /// `copies` are all definitions of the contract.
    pub(crate) fn new(resources: &[Resource<'m>], copies: &[Copied<'_>]) -> Self {
        let groups =
            modules(resources.iter().map(|resource| resource.copied.definition.group.as_str()));
        let mut leaves = Vec::new();
        for (group, group_module) in &groups {
            let of_group =
                || resources.iter().filter(|resource| resource.copied.definition.group == *group);
            for (version, version_module) in
                modules(of_group().map(|resource| resource.version.name.as_str()))
            {
                let own: Vec<Resource<'m>> =
                    of_group().filter(|one| one.version.name == version).copied().collect();
                let kinds: Vec<&str> =
                    own.iter().map(|resource| resource.copied.definition.kind.as_str()).collect();
                let kind_modules = modules(kinds.iter().copied());
                for ((resource, kind), name) in own.iter().zip(&kinds).zip(names::of_kinds(&kinds))
                {
                    let module = kind_modules.get(kind).cloned().unwrap_or_default();
                    let group = group_module.clone();
                    let version = version_module.clone();
                    leaves.push(Leaf {
                        resource: *resource,
                        group,
                        version,
                        module,
                        name,
                        is_at_root: false,
                    });
                }
            }
        }
        let mut taken: BTreeSet<String> = groups.into_values().collect();
        taken.insert("DEFINITIONS".to_owned());
        for leaf in leaves.iter_mut().filter(|leaf| is_main(leaf.resource, copies)) {
            leaf.is_at_root = taken.insert(leaf.module.clone()) && taken.insert(leaf.name.clone());
        }
        Self { leaves }
    }

    /// The declarations of the groups, and the stored version of each kind whose name is
    /// unambiguous.
    pub(crate) fn root_items(&self) -> impl Iterator<Item = String> {
        let groups: BTreeSet<String> =
            self.leaves.iter().map(|leaf| format!("pub mod {};", leaf.group)).collect();
        let shortcut = |Leaf { group, version, module, name, .. }: &Leaf<'_>| {
            format!("pub use self::{group}::{version}::{{{name}, {module}}};")
        };
        groups.into_iter().chain(self.leaves.iter().filter(|leaf| leaf.is_at_root).map(shortcut))
    }

    /// All files below the root module.
    pub(crate) fn files(&self, header: &str) -> Vec<File> {
        let mut files = Vec::new();
        for of_group in self.leaves.chunk_by(|one, other| one.group == other.group) {
            let mut versions = String::new();
            for leaves in of_group.chunk_by(|one, other| one.version == other.version) {
                let Some(Leaf { resource, group, version, .. }) = leaves.first() else { continue };
                versions.push_str(&format!("pub mod {version};\n"));
                let title = format!(
                    "Resource kinds in `{}/{}`.",
                    resource.copied.definition.group, resource.version.name
                );
                let mut text = print::file_head(&title, header);
                text.extend(leaves.iter().map(|leaf| format!("pub mod {};\n", leaf.module)));
                text.push('\n');
                text.extend(
                    leaves
                        .iter()
                        .map(|leaf| format!("pub use self::{}::{};\n", leaf.module, leaf.name)),
                );
                files.push(File { path: format!("{group}/{version}.rs"), text });
            }
            files.extend(of_group.first().map(|Leaf { resource, group, .. }| {
                let title =
                    format!("Versions of the `{}` API group.", resource.copied.definition.group);
                File {
                    path: format!("{group}.rs"),
                    text: print::file_head(&title, header) + print::STYLE_ALLOWANCE + &versions,
                }
            }));
        }
        files.extend(self.leaves.iter().map(
            |Leaf { resource, group, version, module, name, .. }| File {
                path: format!("{group}/{version}/{module}.rs"),
                text: print::module(*resource, name),
            },
        ));
        files
    }
}

/// Whether the name of a kind suffices to mean this resource: it is the stored or the only version,
/// in the only group.
fn is_main(Resource { copied, version }: Resource<'_>, copies: &[Copied<'_>]) -> bool {
    let Definition { group, kind, .. } = copied.definition;
    let namesakes = || {
        copies
            .iter()
            .map(|other| other.definition)
            .filter(|other| other.kind.eq_ignore_ascii_case(kind))
    };
    let is_only_version = namesakes().flat_map(|other| &other.versions).count() == 1;
    (version.is_stored || is_only_version)
        && namesakes().all(|other| other.group == *group && other.kind == *kind)
}

/// A module for each name. Keywords get an underscore, since a file for `r#mod` could not exist.
fn modules<'n>(names: impl Iterator<Item = &'n str>) -> BTreeMap<&'n str, String> {
    let names: BTreeSet<&str> = names.collect();
    let candidates = |name: &&str| {
        let snake = identifiers::snake(name);
        let plain = snake.trim_start_matches("r#");
        let is_reserved = plain != snake || RESERVED.contains(&plain);
        Candidates {
            identifiers: vec![if is_reserved { format!("{plain}_") } else { snake }],
            has_priority: false,
        }
    };
    let modules = identifiers::choose(&names.iter().map(candidates).collect::<Vec<_>>(), &[]);
    names.into_iter().zip(modules).collect()
}
