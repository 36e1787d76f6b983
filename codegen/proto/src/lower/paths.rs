//! The paths of types in the code that prost generates. It has a module for each part of a package, and one for each
//! outer message.

use std::collections::BTreeSet;

use counterpart_model::rpc::{ExternPackage, Package, TypeName};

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

    /// Whether the options assign a type to another crate.
    pub(super) fn is_extern(&self, full_name: &str) -> bool {
        below(WELL_KNOWN, full_name).is_none() && in_other_crate(self.extern_packages, full_name).is_some()
    }

    /// The name of a message or enum.
    pub(super) fn type_name(&self, package: &str, full_name: &str) -> TypeName {
        let rust = if let Some(primitive) = primitive(full_name) {
            primitive.to_owned()
        } else if let Some(inside) = below(WELL_KNOWN, full_name) {
            format!("::prost_types::{}", nested_path(inside))
        } else if let Some((module, inside)) = in_other_crate(self.extern_packages, full_name) {
            format!("{module}::{}", nested_path(inside))
        } else {
            let known = self.packages.iter().find(|known| known.name == package);
            let mut parts = known.map(|known| known.modules.clone()).unwrap_or_default();
            parts.push(nested_path(below(package, full_name).unwrap_or(full_name)));
            parts.join("::")
        };
        TypeName { wire: full_name.to_owned(), rust }
    }
}

/// Whether a type comes from another crate, so that nothing is generated for it.
pub(super) fn is_foreign(extern_packages: &[ExternPackage], full_name: &str) -> bool {
    below(WELL_KNOWN, full_name).is_some() || in_other_crate(extern_packages, full_name).is_some()
}

/// The module of the longest package that contains a type, and the rest of the type's name.
fn in_other_crate<'p, 'n>(packages: &'p [ExternPackage], full_name: &'n str) -> Option<(&'p str, &'n str)> {
    let containing = packages.iter().filter_map(|package| Some((&*package.module, below(&package.name, full_name)?)));
    containing.min_by_key(|(_, inside)| inside.len())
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

/// The Rust type that prost uses for some well-known messages.
fn primitive(full_name: &str) -> Option<&'static str> {
    Some(match below(WELL_KNOWN, full_name)? {
        "Empty" => "()",
        "BoolValue" => "bool",
        "BytesValue" => "::prost::alloc::vec::Vec<u8>",
        "DoubleValue" => "f64",
        "FloatValue" => "f32",
        "Int32Value" => "i32",
        "Int64Value" => "i64",
        "StringValue" => "::prost::alloc::string::String",
        "UInt32Value" => "u32",
        "UInt64Value" => "u64",
        _ => return None,
    })
}
