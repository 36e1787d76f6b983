//! The paths of types in the code that prost generates. It has a module for each part of a package,
//! and one for each outer message.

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
    pub(super) fn new(
        selected: &Selected,
        has_only_strict_services: bool,
        extern_packages: &'a [ExternPackage],
    ) -> Self {
        let names: BTreeSet<String> =
            selected.files().map(|file| file.package_name().to_owned()).collect();
        let has_modules = !has_only_strict_services || names.len() > 1;
        let package = |name: String| {
            let parts = name.split('.').filter(|part| has_modules && !part.is_empty());
            Package { modules: parts.map(name::snake).collect(), name }
        };
        Self { packages: names.into_iter().map(package).collect(), extern_packages }
    }

    /// Returns true if the options assign a type to another crate, unless it is a well-known one,
    /// which has no rules.
    pub(super) fn is_extern(&self, full_name: &str) -> bool {
        below(WELL_KNOWN, full_name).is_none()
            && in_other_crate(self.extern_packages, full_name).is_some()
    }

    /// The name of a message or enum.
    pub(super) fn type_name(&self, package: &str, full_name: &str) -> TypeName {
        let rust = foreign_path(self.extern_packages, package, full_name).unwrap_or_else(|| {
            let known = self.packages.iter().find(|known| known.name == package);
            let mut parts = known.map_or_default(|known| known.modules.clone());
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
fn foreign_path(packages: &[ExternPackage], package: &str, full_name: &str) -> Option<String> {
    let chosen = in_other_crate(packages, full_name);
    // As in prost, a choice for `google` does not replace the more specific default for
    // `google.protobuf`.
    if let Some(inside) = below(WELL_KNOWN, full_name)
        && chosen.is_none_or(|chosen| chosen.name.len() < WELL_KNOWN.len())
    {
        let of_prost_types = || format!("::prost_types::{}", nested_path(inside));
        return Some(primitive_type(full_name).map_or_else(of_prost_types, str::to_owned));
    }
    let chosen = chosen?;
    let path = with_escaped_keywords(&chosen.module);
    let Some(inside) = below(&chosen.name, full_name) else { return Some(path) };
    let is_message = chosen.name.len() > package.len();
    Some(match path.rsplit_once("::").filter(|_| is_message) {
        // The nested types of a message are in a module next to it.
        Some((outer, message)) => {
            format!("{outer}::{}::{}", name::snake(message), nested_path(inside))
        }
        None => format!("{path}::{}", nested_path(inside)),
    })
}

/// The most specific choice that names a type, or a package or message around it.
fn in_other_crate<'p>(packages: &'p [ExternPackage], full_name: &str) -> Option<&'p ExternPackage> {
    let covers = |package: &&ExternPackage| {
        package.name == full_name || below(&package.name, full_name).is_some()
    };
    packages.iter().filter(covers).max_by_key(|package| package.name.len())
}

/// As in prost, a module can be written as `type` instead of `r#type`. Every other name keeps its
/// spelling.
fn with_escaped_keywords(path: &str) -> String {
    let may_be_keyword = |part: &str| {
        !matches!(part, "" | "crate") && part.bytes().all(|letter| letter.is_ascii_lowercase())
    };
    let parts = path
        .split("::")
        .map(|part| if may_be_keyword(part) { name::snake(part) } else { part.to_owned() });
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
