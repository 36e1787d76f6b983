//! The traits that the user of a generated crate implements, as data.
//!
//! The command writes handlers from them. A `Sheet` records each trait while it prints it, so an
//! outline cannot differ from the code.

use std::collections::BTreeMap;

use crate::print::Sheet;

/// The modules that declare such traits, and the prelude.
#[derive(Debug, Default)]
pub struct Outline {
    /// The key is the path below the root of the crate, such as `server/pets`.
    pub modules: BTreeMap<String, ModuleOutline>,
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

impl Outline {
    /// Takes over what the sheet of a module has recorded.
    pub(crate) fn add(&mut self, module: &str, sheet: &mut Sheet) {
        self.modules.insert(module.to_owned(), std::mem::take(&mut sheet.outline));
    }
}
