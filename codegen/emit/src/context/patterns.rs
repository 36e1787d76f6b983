//! The statics that hold the patterns of a generated file.
//!
//! Each declaration refers to a pattern by a separate name, such as `SLUG_PATTERN`, so that it does
//! not change when another declaration starts or stops using the same pattern. The first name is
//! that of the static, and the others are imports of it: a pattern is compiled once.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_model::Pattern;

use crate::print::Sheet;
use crate::print::constant::constant_name;
use crate::print::free_name::first_free;
use crate::print::literal::string;

#[derive(Debug, Default)]
pub(crate) struct Patterns {
    /// The Rust name of the declaration that is being printed.
    owner: String,
    /// The names of its patterns.
    of_owner: BTreeMap<Pattern, String>,
    /// All names of each pattern, in the order of their use.
    names: BTreeMap<Pattern, Vec<String>>,
    taken: BTreeSet<String>,
}

impl Patterns {
    /// Names the following patterns after this declaration.
    pub(crate) fn begin(&mut self, owner: &str) {
        owner.clone_into(&mut self.owner);
        self.of_owner.clear();
    }

    /// The name of a pattern in the present declaration. `declared` are the names of the file's
    /// other items.
    pub(crate) fn name(&mut self, pattern: &Pattern, declared: &BTreeSet<&str>) -> String {
        if let Some(name) = self.of_owner.get(pattern) {
            return name.clone();
        }
        let wanted = constant_name(&format!("{}_pattern", self.owner));
        let name = first_free(&wanted, |name| self.taken.contains(name) || declared.contains(name));
        self.taken.insert(name.clone());
        self.of_owner.insert(pattern.clone(), name.clone());
        self.names.entry(pattern.clone()).or_default().push(name.clone());
        name
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.names.is_empty()
    }

    /// Prints the statics, whose type is spelled `ty`, with the same attribute in front of each
    /// item.
    pub(crate) fn print(&self, ty: &str, attribute: Option<&str>, sheet: &mut Sheet) {
        // Sorting by name would move a static whenever its first user changes, and merging two
        // such changes would declare the other names twice.
        for (pattern, names) in &self.names {
            let Some((first, others)) = names.split_first() else { continue };
            let ecma = string(&pattern.ecma);
            let rust = string(&pattern.rust);
            let declaration = format!("static {first}: {ty} = {ty}::new({ecma}, {rust});");
            let imports = others.iter().map(|other| format!("use self::{first} as {other};"));
            for item in std::iter::once(declaration).chain(imports) {
                attribute.iter().for_each(|attribute| sheet.line(attribute));
                sheet.code(item);
            }
        }
    }
}
