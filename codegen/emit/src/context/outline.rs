//! The traits that the user of a generated crate implements, and the types of their inputs, as data.
//!
//! The CLI writes handlers from them. A `Sheet` records each item while it prints it, so an outline
//! cannot differ from the code.

use std::collections::BTreeMap;

use crate::print::Sheet;

#[derive(Debug, Default)]
pub struct Outline {
    /// The modules that declare such traits, and the prelude. The key is the path below the root of
    /// the crate, such as `server/pets`.
    pub modules: BTreeMap<String, ModuleOutline>,
    /// The key is the public path in the crate, such as `types::Entry`.
    pub(crate) types: BTreeMap<String, TypeOutline>,
}

#[derive(Debug, Default)]
pub struct ModuleOutline {
    pub traits: Vec<TraitOutline>,
    /// For a tag's module, the field of the router that holds its handlers. Empty otherwise.
    pub router_field: String,
    /// The names that the module imports, and its own types that signatures have.
    ///
    /// Each has two parts as in a `use`, such as `counterpart::server` and `Call`, `self` and
    /// `Credentials`, or `crate::server` and `Call as CallService`.
    pub names: Vec<(String, String)>,
    /// The types by their names, until they move to the [`Outline`].
    pub(crate) types: Vec<(String, TypeOutline)>,
}

#[derive(Debug, Default)]
pub struct TraitOutline {
    pub name: String,
    /// Set if the trait asks for the version that the handlers are written for.
    pub has_version: bool,
    pub methods: Vec<MethodOutline>,
}

#[derive(Debug)]
pub struct MethodOutline {
    /// The lines of the documentation, without slashes.
    pub docs: Vec<String>,
    /// Rust code from `fn` to the result. It uses the [names](ModuleOutline::names) of the module.
    pub signature: String,
}

/// A type that a handler can destructure.
#[derive(Debug)]
pub(crate) enum TypeOutline {
    /// A struct that isn't `#[non_exhaustive]`.
    Struct(Vec<FieldOutline>),
    /// The public path of another type.
    Alias(String),
    /// A body with several media types. Each variant has a name and a payload.
    Body(Vec<(String, String)>),
}

#[derive(Debug, Default)]
pub struct FieldOutline {
    pub name: String,
    /// The type as it's written in the generated module. It's empty unless a runtime macro declares
    /// the struct.
    pub ty: String,
    pub is_deprecated: bool,
}

impl Outline {
    /// Returns a struct's fields, or `None` if the crate has no struct that a pattern can exhaust.
    pub fn fields(&self, path: &str) -> Option<&[FieldOutline]> {
        match self.types.get(path)? {
            TypeOutline::Struct(fields) => Some(fields),
            TypeOutline::Alias(target) => self.fields(target),
            TypeOutline::Body(_) => None,
        }
    }

    /// Returns the variants of a body with several media types, or nothing for any other type.
    pub fn variants(&self, path: &str) -> &[(String, String)] {
        match self.types.get(path) {
            Some(TypeOutline::Body(variants)) => variants,
            _ => &[],
        }
    }

    /// Takes over the types that a sheet has recorded, which `module` exports.
    pub(crate) fn add_types(&mut self, module: &str, sheet: &mut Sheet) {
        let types = sheet.outline.types.drain(..);
        self.types.extend(types.map(|(name, ty)| (format!("{module}::{name}"), ty)));
    }

    /// Takes over what the sheet of a module has recorded.
    pub(crate) fn add(&mut self, module: &str, sheet: &mut Sheet) {
        self.add_types(module, sheet);
        self.modules.insert(module.to_owned(), std::mem::take(&mut sheet.outline));
    }
}
