//! Traits of types besides those of the runtime's macros: the usual ones, and the user's derives.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_model::{Contract, Definition, OwnType, Shape, Type, Types};

use crate::context::scope::Scope;
use crate::custom_types::Own;
use crate::print::Sheet;
use crate::print::declaration::Declaration;

/// The traits that a type has from `serde_bridge!`. A derive would neither know the names in JSON
/// nor check values.
const SERDE: [&str; 2] = ["Serialize", "Deserialize"];

/// The types of a file whose traits come from a macro behind all declarations.
///
/// They're sorted by name, so that two branches don't both add a type at the end of a list.
#[derive(Debug, Default)]
pub(super) struct Implementations<'a> {
    /// The types by the name of the macro.
    lists: BTreeMap<&'static str, BTreeSet<&'a str>>,
    /// Types that only have the traits of serde with the feature.
    without_serde: BTreeSet<&'a str>,
}

impl<'a> Implementations<'a> {
    /// Gives a type the traits that it is to have and lacks, as a derive or in a list.
    pub(super) fn add(
        &mut self,
        definition: &'a Definition,
        declaration: &mut Declaration,
        scope: &Scope<'_>,
    ) {
        let name = definition.name.rust.as_str();
        let leaf = leaf(&scope.contract.types, definition);
        let usual = usual(declaration.keyword, leaf);
        let chosen = definition.choices.derives.iter().map(|path| short_name(path));
        let mut derives: Vec<&str> = Vec::new();
        for wanted in
            usual.iter().copied().chain(chosen).filter(|wanted| !has_trait(declaration, wanted))
        {
            let list = implementing_macro(declaration.keyword, leaf, wanted)
                .map(|name| self.lists.entry(name));
            match list.map(std::collections::btree_map::Entry::or_default) {
                Some(list) => _ = list.insert(name),
                None if !derives.contains(&wanted) => derives.push(wanted),
                None => {}
            }
        }
        if !derives.is_empty() {
            declaration.attributes.push(format!("#[derive({})]", derives.join(", ")));
        }
        // A derive's helper attributes are only known after it.
        declaration.attributes.extend_from_slice(&definition.choices.attributes);
        if let Some(conversions) = conversions(definition, declaration.keyword, scope) {
            self.lists.entry(conversions).or_default().insert(name);
        }
        if !derives_serde(definition) {
            self.without_serde.insert(name);
        }
    }

    pub(super) fn print(&self, sheet: &mut Sheet) {
        for (name, types) in &self.lists {
            sheet.blank();
            sheet.list(format!("counterpart::{name}! {{"), types, "}");
        }
    }

    /// Prints the traits that the feature `serde` adds.
    pub(super) fn print_serde(&self, sheet: &mut Sheet) {
        if !self.without_serde.is_empty() {
            sheet.blank();
            sheet.line("#[cfg(feature = \"serde\")]");
            sheet.list("counterpart::serde_bridge! {", &self.without_serde, "}");
        }
    }
}

/// The macro that converts a newtype from or to text.
fn conversions(definition: &Definition, keyword: &str, scope: &Scope<'_>) -> Option<&'static str> {
    let (Shape::Newtype(ty) | Shape::Alias(ty)) = &definition.shape else { return None };

    let is_decimal = scope.resolved(ty).own() == Some(&OwnType::decimal());
    match keyword {
        "text_type" => Some("string_conversions"),
        "newtype" if is_decimal => Some("decimal_conversions"),
        _ => None,
    }
}

/// Returns true if a type has the traits of serde without the feature of the generated crate.
pub(crate) fn always_has_serde(contract: &Contract) -> bool {
    contract.types.iter().any(|(_, definition)| derives_serde(definition))
}

fn derives_serde(definition: &Definition) -> bool {
    definition.choices.derives.iter().any(|path| SERDE.contains(&short_name(path)))
}

/// `Hash` for `std::hash::Hash`. Derives of other crates than serde keep their path.
fn short_name(path: &str) -> &str {
    let mut parts = path.trim_start_matches("::").split("::");
    if matches!(parts.next(), Some("std" | "core" | "serde")) {
        parts.last().unwrap_or(path)
    } else {
        path
    }
}

/// What a newtype holds, inside of lists, maps, options and other newtypes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Leaf {
    /// It has no `Eq`. The newtype can, since it refuses NaN.
    Float,
    /// It may lack `Eq` and `Hash`.
    Unknown,
    Hashable,
}

fn leaf(types: &Types, definition: &Definition) -> Leaf {
    let (Shape::Newtype(ty) | Shape::Alias(ty)) = &definition.shape else { return Leaf::Hashable };
    let mut ty = ty;
    // A recursive newtype has no leaf.
    let mut seen = BTreeSet::new();
    loop {
        ty = match ty {
            _ if ty.own() == Some(&OwnType::decimal()) => break,
            _ if Own::of(types, ty).is_some() => return Leaf::Unknown,
            Type::Cursor(_) => return Leaf::Unknown,
            Type::Number(_) => return Leaf::Float,
            Type::Array(array) => &array.items,
            Type::Map(map) => &map.values,
            Type::Nullable(inner) => inner,
            Type::Named(id) | Type::Boxed(id) if seen.insert(*id) => match &types.get(*id).shape {
                Shape::Newtype(inner) | Shape::Alias(inner) => inner,
                _ => break,
            },
            _ => break,
        };
    }
    Leaf::Hashable
}

fn usual(keyword: &str, leaf: Leaf) -> &'static [&'static str] {
    match keyword {
        _ if keyword.ends_with("_enum") => &["PartialOrd", "Ord"],
        _ if leaf == Leaf::Unknown => &[],
        _ => &["Eq", "Hash"],
    }
}

/// The macro of the runtime that implements a trait, if the derive would be wrong or would not
/// compile.
fn implementing_macro(keyword: &str, leaf: Leaf, wanted: &str) -> Option<&'static str> {
    let is_by_json = keyword != "newtype" || leaf == Leaf::Float;
    match wanted {
        "Eq" if is_by_json => Some("eq_by_json"),
        "Hash" if is_by_json => Some("hash_by_json"),
        "PartialOrd" | "Ord" if keyword.ends_with("integer_enum") => Some("ord_by_number"),
        _ if SERDE.contains(&wanted) => Some("serde_bridge"),
        _ => None,
    }
}

fn has_trait(declaration: &Declaration, name: &str) -> bool {
    let keyword = declaration.keyword;
    let is_derived =
        |attribute: &String| attribute.split(['(', ',', ' ', ')']).any(|word| word == name);
    declaration.attributes.iter().any(is_derived)
        || match name {
            "Debug" | "Clone" | "PartialEq" => true,
            "Eq" | "Hash" => keyword == "text_type" || keyword.ends_with("_enum"),
            "PartialOrd" | "Ord" => keyword == "text_type",
            "Copy" => keyword.ends_with("_enum") && keyword != "open_string_enum",
            "Default" => {
                let is_empty = declaration.entries.as_ref().is_some_and(Vec::is_empty);
                keyword == "object"
                    && (is_empty
                        || declaration.clauses.iter().any(|clause| clause.starts_with("new()")))
            }
            _ => false,
        }
}
