//! Imports of a generated file.

use std::collections::{BTreeMap, BTreeSet};

use super::Sheet;

/// The names that a file imports, by the path of their module.
#[derive(Debug, Default, Clone)]
pub(crate) struct Uses {
    paths: BTreeMap<String, BTreeSet<String>>,
}

impl Uses {
    pub(crate) fn add(&mut self, module: &str, name: &str) {
        self.paths.entry(module.to_owned()).or_default().insert(name.to_owned());
    }

    /// Prints a line for each module, those of other crates first, and an empty line behind them.
    pub(crate) fn print(&self, sheet: &mut Sheet) {
        let is_own = |path: &str| path.starts_with("crate") || path.starts_with("super");
        let (own, others): (Vec<_>, Vec<_>) = self.paths.iter().partition(|(path, _)| is_own(path));
        for (module, names) in others.into_iter().chain(own) {
            let names: Vec<&str> = names.iter().map(String::as_str).collect();
            names.iter().for_each(|name| sheet.record_name(module, name));
            match names.as_slice() {
                [name] => sheet.line(format!("use {module}::{name};")),
                names => sheet.code(format!("use {module}::{{{}}};", names.join(", "))),
            }
        }
        sheet.blank();
    }
}
