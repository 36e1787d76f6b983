//! The private modules of items that have the same features.

use std::collections::BTreeMap;

use super::Condition;
use super::names::words;
use crate::context::module_names::ModuleNames;
use crate::print::Sheet;

/// A tag can be longer than the name of a file may be.
const LONGEST_MODULE: usize = 48;

/// The items of one file.
#[derive(Debug)]
pub(crate) struct Group<'f, T> {
    pub module: String,
    pub condition: &'f Condition,
    pub items: Vec<T>,
}

/// How items of one sort are put into files.
pub(crate) struct Grouping<T> {
    /// The largest sum of sizes in a file.
    pub most: usize,
    pub size: fn(&T) -> usize,
    pub name: fn(&T) -> &str,
}

impl<T> Grouping<T> {
    /// The groups, sorted by module. Within each, the items keep their order.
    pub(crate) fn groups<'f>(
        &self,
        items: impl IntoIterator<Item = (&'f Condition, T)>,
    ) -> Vec<Group<'f, T>> {
        let mut by_condition: BTreeMap<&Condition, Vec<T>> = BTreeMap::new();
        for (condition, item) in items {
            by_condition.entry(condition).or_default().push(item);
        }

        let mut groups = Vec::new();
        let mut modules = ModuleNames::default();
        for (condition, items) in by_condition {
            let first = items.first().map_or_default(self.name);
            let wanted = module_name(condition, first);
            for items in self.chunks(items) {
                groups.push(Group { module: modules.claim(&wanted), condition, items });
            }
        }
        groups.sort_by(|one, other| one.module.cmp(&other.module));
        groups
    }

    fn chunks(&self, items: Vec<T>) -> Vec<Vec<T>> {
        let mut chunks: Vec<Vec<T>> = Vec::new();
        let mut held = 0;
        for item in items {
            let size = (self.size)(&item);
            if let Some(last) = chunks.last_mut().filter(|_| held + size <= self.most) {
                last.push(item);
                held += size;
            } else {
                chunks.push(vec![item]);
                held = size;
            }
        }
        chunks
    }
}

/// Declares the modules, and re-exports their items.
///
/// `names` gives the names of an item that are listed next to the `*`. Only for those does the
/// compiler say which feature is missing.
pub(crate) fn print_groups<T>(
    groups: &[Group<'_, T>],
    names: impl Fn(&T) -> Vec<&str>,
    sheet: &mut Sheet,
) {
    for Group { module, condition, items } in groups {
        let attribute = format!("#[cfg({})]", condition.predicate());
        sheet.blank();
        sheet.line(&attribute);
        sheet.line(format!("mod {module};"));
        sheet.line(&attribute);

        let names: Vec<&str> = items.iter().flat_map(&names).collect();
        if names.is_empty() {
            sheet.line(format!("pub use self::{module}::*;"));
        } else {
            sheet.line("#[allow(unused_imports, reason = \"the list may be complete\")]");
            sheet.list(format!("pub use self::{module}::{{"), names.into_iter().chain(["*"]), "};");
        }
    }
}

/// The only feature, or else a name after the first item: `tag_issues`, `shared_milestone`.
fn module_name(condition: &Condition, first_item: &str) -> String {
    let name = match condition.first() {
        Some(feature) if condition.0.len() == 1 => feature.to_owned(),
        _ => format!("shared-{}", words(first_item).unwrap_or_default()),
    };
    let name: String = name.replace('-', "_").chars().take(LONGEST_MODULE).collect();
    name.trim_end_matches('_').to_owned()
}
