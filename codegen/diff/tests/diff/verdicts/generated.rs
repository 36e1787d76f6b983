//! Checks the verdict "Rust names" against the declarations that the generator emits.

use std::collections::BTreeSet;

use counterpart_diff::verdict::Breaks;
use counterpart_emit::{Enums, Layout, Options, Sides, emit};

use super::cases::{self, Case};
use super::{Loaded, line};

/// The public items, fields, variants and methods of generated code, without the checks and names
/// on the wire that follow ` = ` in its macros.
fn declarations(document: &Loaded) -> BTreeSet<String> {
    let (command, source) = Default::default();
    let options = Options {
        layout: Layout::Modules,
        sides: Sides::Both,
        enums: Enums::Closed,
        command,
        source,
        evolution: None,
        ..Options::default()
    };
    let mut found = BTreeSet::new();
    for file in emit(&document.contract, &options).0 {
        let mut item = "";
        for line in file.text.lines().map(str::trim) {
            let mut line =
                line.split(" =").next().unwrap_or_default().trim_end_matches([',', ';', '{', ' ']);
            if line.starts_with("pub struct ") && !line.contains('(') {
                line = line.split([',', ':']).next().unwrap_or_default();
            }
            if ["pub struct ", "pub enum ", "pub trait ", "impl"]
                .iter()
                .any(|start| line.starts_with(start))
            {
                item = line;
            }
            let is_variant = item.starts_with("pub enum ")
                && line.starts_with(char::is_uppercase)
                && !line.contains("::{");
            let is_method = item.starts_with("pub trait ") && line.contains("fn ");
            if line.starts_with("pub ") && !line.starts_with("pub const ")
                || is_variant
                || is_method
            {
                let owner = if line == item || line.starts_with("pub type ") { "" } else { item };
                found.insert(format!("{}: {owner}: {line}", file.path));
            }
        }
    }
    found
}

#[test]
fn code_that_is_not_reported_keeps_its_declarations() {
    let mut wrong = Vec::new();
    for Case { name, old, new } in cases::all() {
        let [one, other] =
            [old, new].map(|text| Loaded::new(&text)).map(|loaded| (declarations(&loaded), loaded));
        for ((before, old), (after, new)) in [(&one, &other), (&other, &one)] {
            let changes = new.changes_since(old).changes;
            let lines: Vec<String> = changes.iter().map(line).collect();
            let lost: Vec<&String> = before.difference(after).collect();
            // A new field or variant breaks literals and matches, and a new method the
            // implementations of its trait.
            let extends = |added: &&String| {
                let (owner, _) = added
                    .rsplit_once(": pub ")
                    .or_else(|| added.rsplit_once(": "))
                    .unwrap_or_default();
                !owner.contains("impl")
                    && before.iter().any(|known| known.replace(": : ", ": ") == owner)
            };
            let gained: Vec<&String> = after.difference(before).filter(extends).collect();
            let has = |party: Breaks| changes.iter().any(|change| change.breaks.intersects(party));
            let are_methods = gained.iter().all(|added| added.contains("pub trait "))
                && has(Breaks::IMPLEMENTATIONS);
            if !has(Breaks::RUST_NAMES) && !(lost.is_empty() && (gained.is_empty() || are_methods))
            {
                wrong.push(format!("{name}: {lines:?} misses {lost:?} and {gained:?}"));
            }
            let is_only_rust = !changes.is_empty()
                && changes.iter().all(|change| change.breaks == Breaks::RUST_NAMES);
            if is_only_rust && before == after {
                wrong.push(format!("{name}: {lines:?}, but the declarations are equal"));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
