//! Imports of a generated file.

use std::collections::BTreeMap;

use super::Sheet;

/// The names that a file imports, by the path of their module.
#[derive(Debug, Default, Clone)]
pub(crate) struct Uses {
    paths: BTreeMap<String, Vec<String>>,
}

impl Uses {
    pub(crate) fn add(&mut self, module: &str, name: &str) {
        let names = self.paths.entry(module.to_owned()).or_default();
        if !names.iter().any(|known| known == name) {
            names.push(name.to_owned());
        }
    }

    /// Prints a line for each module, those of other crates first, and an empty line behind them.
    pub(crate) fn print(&self, sheet: &mut Sheet) {
        let is_own = |path: &str| path.starts_with("crate") || path.starts_with("super");
        let (own, others): (Vec<_>, Vec<_>) = self.paths.iter().partition(|(path, _)| is_own(path));
        for (module, added) in others.into_iter().chain(own) {
            let mut names: Vec<&str> = added.iter().map(String::as_str).collect();
            names.sort_unstable();
            names.iter().for_each(|name| sheet.record_name(module, name));
            match names.as_slice() {
                [name] => sheet.line(format!("use {module}::{name};")),
                // The contract's own types, such as each method's error, keep its order.
                [.., last] if module == "super" && last.starts_with(char::is_uppercase) => {
                    sheet.list("use super::{", added, "};");
                }
                names => sheet.code(format!("use {module}::{{{}}};", names.join(", "))),
            }
        }
        sheet.blank();
    }
}
