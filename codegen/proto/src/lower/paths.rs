//! The paths of types in the code that prost generates. It has a module for each part of a package, and one for each
//! outer message.

use std::collections::BTreeSet;

use counterpart_model::rpc::{ExternPackage, Package, TypeName, primitive_type};

use super::selection::Selected;
use crate::name;

const WELL_KNOWN: &str = "google.protobuf";

pub(super) struct Paths<'a> {
    /// The packages with generated types.
    pub(super) packages: Vec<Package>,
    extern_packages: &'a [ExternPackage],
}

impl<'a> Paths<'a> {
    pub(super) fn new(selected: &Selected, is_compact: bool, extern_packages: &'a [ExternPackage]) -> Self {
        let names: BTreeSet<String> = selected.files().map(|file| file.package_name().to_owned()).collect();
        let has_modules = !is_compact || names.len() > 1;
        let package = |name: String| {
            let parts = name.split('.').filter(|part| has_modules && !part.is_empty());
            Package { modules: parts.map(name::snake).collect(), name }
        };
        Self { packages: names.into_iter().map(package).collect(), extern_packages }
    }

    /// Returns true if the options assign a type to another crate, unless it is a well-known one, which has no rules.
    pub(super) fn is_extern(&self, full_name: &str) -> bool {
        below(WELL_KNOWN, full_name).is_none() && in_other_crate(self.extern_packages, full_name).is_some()
    }

    /// The name of a message or enum.
    pub(super) fn type_name(&self, package: &str, full_name: &str) -> TypeName {
        let rust = foreign_path(self.extern_packages, full_name).unwrap_or_else(|| {
            let known = self.packages.iter().find(|known| known.name == package);
            let mut parts = known.map(|known| known.modules.clone()).unwrap_or_default();
            parts.push(nested_path(below(package, full_name).unwrap_or(full_name)));
            parts.join("::")
        });
        TypeName { wire: full_name.to_owned(), rust }
    }
}

/// Whether a type comes from another crate, so that nothing is generated for it.
pub(super) fn is_foreign(extern_packages: &[ExternPackage], full_name: &str) -> bool {
    below(WELL_KNOWN, full_name).is_some() || in_other_crate(extern_packages, full_name).is_some()
}

/// The path of a type that comes from another crate.
fn foreign_path(packages: &[ExternPackage], full_name: &str) -> Option<String> {
    let chosen = in_other_crate(packages, full_name);
    // As in prost, a choice for `google` does not replace the more specific default for `google.protobuf`.
    if let Some(inside) = below(WELL_KNOWN, full_name)
        && chosen.is_none_or(|chosen| chosen.name.len() < WELL_KNOWN.len())
    {
        let of_prost_types = || format!("::prost_types::{}", nested_path(inside));
        return Some(primitive_type(full_name).map_or_else(of_prost_types, str::to_owned));
    }
    let chosen = chosen?;
    Some(match below(&chosen.name, full_name) {
        Some(inside) => format!("{}::{}", module_path(&chosen.module), nested_path(inside)),
        None => chosen.module.clone(),
    })
}

/// The most specific choice that names a type, or a package or message around it.
fn in_other_crate<'p>(packages: &'p [ExternPackage], full_name: &str) -> Option<&'p ExternPackage> {
    let covers = |package: &&ExternPackage| package.name == full_name || below(&package.name, full_name).is_some();
    packages.iter().filter(covers).max_by_key(|package| package.name.len())
}

/// Like prost, escapes keywords, and turns the path of a message into that of the module with its nested types.
fn module_path(path: &str) -> String {
    let is_kept = |part: &str| part.is_empty() || part == "crate" || part.starts_with('_') || part.starts_with("r#");
    let parts = path.split("::").map(|part| if is_kept(part) { part.to_owned() } else { name::snake(part) });
    parts.collect::<Vec<_>>().join("::")
}

fn below<'n>(package: &str, full_name: &'n str) -> Option<&'n str> {
    full_name.strip_prefix(package)?.strip_prefix('.')
}

/// `Progress.Phase` becomes `progress::Phase`.
fn nested_path(name: &str) -> String {
    let mut parts: Vec<&str> = name.split('.').collect();
    let own = parts.pop().map(name::pascal);
    parts.into_iter().map(name::snake).chain(own).collect::<Vec<_>>().join("::")
}
