//! Follows values through a configuration: which variables reach a resource, and which arguments
//! are computed from the time of the plan or the path of the working folder.
//!
//! Everything has an address without instance keys that ends with a dot, so that a prefix is a
//! whole: `var.size.`, `module.db.local.name.`, `module.db.local_file.page.content.`.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;

use super::outline::{self, Argument, Reference, Usage};
use super::sources::Module;

const PLAN_TIME: &str = "plantimestamp()";

#[derive(Default)]
pub(super) struct Flow {
    definitions: BTreeMap<String, Definition>,
    /// Whether a `provider` block has a derived value, which can reach any computed attribute.
    has_derived_provider: bool,
    uses_plan_time: bool,
}

struct Definition {
    /// The address of the block that it is an argument of.
    block: String,
    kind: Kind,
    /// Their targets are addresses.
    references: Vec<Reference>,
    variation: Variation,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Resource,
    Data,
    Provider,
    /// A local value, an output, or an argument of a called module.
    Value,
}

/// How a value differs between two plans with the same inputs.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Variation {
    None,
    /// It contains the time or the path, which can be replaced.
    Verbatim,
    /// It is computed from them, so it cannot be compared.
    Derived,
}

impl Flow {
    pub(super) fn new(modules: &[Module]) -> Self {
        let mut flow = Self::default();
        for module in modules {
            for (name, text) in &module.files {
                for argument in outline::arguments(name, text) {
                    flow.add(module, argument);
                }
            }
        }
        while flow.spread_variation() {}

        flow.has_derived_provider = flow
            .definitions
            .values()
            .any(|it| it.kind == Kind::Provider && it.variation == Variation::Derived);
        flow
    }

    pub(super) fn uses_plan_time(&self) -> bool {
        self.uses_plan_time
    }

    /// The addresses of all resources and data sources.
    pub(super) fn blocks(&self) -> Vec<String> {
        let definitions = self.definitions.values();
        let of_blocks = definitions.filter(|it| matches!(it.kind, Kind::Resource | Kind::Data));
        of_blocks.map(|definition| definition.block.clone()).collect()
    }

    /// The variables of the root module that reach these blocks, or an output of the root module.
    pub(super) fn variables_of<'f>(&'f self, blocks: &'f [String]) -> BTreeSet<&'f str> {
        let starts = blocks.iter().map(String::as_str).chain(["output."]);
        let mut pending: Vec<_> = starts.flat_map(|start| self.overlapping(start)).collect();
        let mut seen = BTreeSet::new();
        let mut variables = BTreeSet::new();
        while let Some((address, definition)) = pending.pop() {
            if !seen.insert(address) {
                continue;
            }
            for Reference { target, .. } in &definition.references {
                let variable = target.strip_prefix("var.").and_then(|rest| rest.split('.').next());
                variables.extend(variable);
                pending.extend(self.overlapping(target).filter(|(_, it)| it.kind == Kind::Value));
            }
        }
        variables
    }

    /// Whether an attribute of a resource, or the `value` of an output, is the same in two plans
    /// once the time and the path are replaced.
    pub(super) fn is_comparable(&self, block: &str, attribute: &str) -> bool {
        if let Some(definition) = self.definitions.get(&format!("{block}{attribute}.")) {
            return definition.variation != Variation::Derived;
        }
        // A provider computes the other attributes from any of the arguments.
        !self.has_derived_provider && self.variation_of(block) != Variation::Derived
    }

    fn add(&mut self, module: &Module, argument: Argument) {
        let Argument { block, name, mut references } = argument;
        let header: Vec<&str> = block.iter().map(String::as_str).collect();
        let (kind, block) = match header[..] {
            ["resource", r#type, label] => (Kind::Resource, format!("{type}.{label}.")),
            ["data", r#type, label] => (Kind::Data, format!("data.{type}.{label}.")),
            ["provider", label] => (Kind::Provider, format!("provider.{label}.")),
            ["locals"] => (Kind::Value, "local.".to_owned()),
            ["module", label] => (Kind::Value, format!("module.{label}.var.")),
            ["output", label] if name == "value" => (Kind::Value, format!("output.{label}.")),
            _ => return,
        };
        let block = format!("{}{block}", module.address);

        let mut variation = Variation::None;
        for Reference { target, usage } in &mut references {
            self.uses_plan_time |= target == PLAN_TIME;
            let is_path = ["path.cwd", "abspath()"].contains(&target.as_str())
                || target == "path.module" && module.folder.is_absolute();
            if is_path || target == PLAN_TIME {
                variation = variation.max(Variation::Verbatim.after(*usage));
            }
            *target = resolve(&module.address, &block, target);
        }

        // Nested blocks and override files repeat a name.
        let address = format!("{block}{name}.");
        let empty = Definition { block, kind, references: Vec::new(), variation };
        let definition = self.definitions.entry(address).or_insert(empty);
        definition.references.extend(references);
        definition.variation = definition.variation.max(variation);
    }

    /// Takes one step along the references. Returns whether anything has changed.
    fn spread_variation(&mut self) -> bool {
        let mut raised = Vec::new();
        for (address, definition) in &self.definitions {
            let references = definition.references.iter();
            let inherited =
                references.map(|it| self.variation_of(&it.target).after(it.usage)).max();
            let Some(variation) = inherited.filter(|it| *it > definition.variation) else {
                continue;
            };
            raised.push((address.clone(), variation));
        }

        for (address, variation) in &raised {
            if let Some(definition) = self.definitions.get_mut(address) {
                definition.variation = *variation;
            }
        }
        !raised.is_empty()
    }

    fn variation_of(&self, address: &str) -> Variation {
        // All results of a data source depend on all its arguments.
        let is_of_derived_data = prefixes(address).any(|prefix| {
            prefix.rsplit('.').nth(3) == Some("data")
                && self.within(prefix).any(|(_, it)| it.variation == Variation::Derived)
        });
        if is_of_derived_data {
            return Variation::Derived;
        }
        self.overlapping(address).map(|(_, it)| it.variation).max().unwrap_or(Variation::None)
    }

    /// The definitions that are a part of what an address names, or that contain it.
    fn overlapping<'f>(
        &'f self,
        address: &'f str,
    ) -> impl Iterator<Item = (&'f String, &'f Definition)> {
        let around = prefixes(address).filter_map(|prefix| self.definitions.get_key_value(prefix));
        around.chain(self.within(address))
    }

    fn within<'f>(&'f self, prefix: &'f str) -> impl Iterator<Item = (&'f String, &'f Definition)> {
        let following =
            self.definitions.range::<str, _>((Bound::Included(prefix), Bound::Unbounded));
        following.take_while(move |(address, _)| address.starts_with(prefix))
    }
}

impl Variation {
    fn after(self, usage: Usage) -> Self {
        match (self, usage) {
            (Self::Verbatim, Usage::FileName) => Self::None,
            (Self::Verbatim, Usage::Transformed) => Self::Derived,
            _ => self,
        }
    }
}

/// The block of an instance in a plan: `module.a.file.b.` for `module.a["x"].file.b[0]`.
pub(super) fn block_of(instance: &str) -> String {
    let mut block = String::new();
    let mut is_in_key = false;
    let mut is_quoted = false;
    let mut characters = instance.chars();
    while let Some(character) = characters.next() {
        match character {
            '\\' => _ = characters.next(),
            '"' => is_quoted = !is_quoted,
            '[' | ']' if !is_quoted => is_in_key = character == '[',
            _ if !is_in_key => block.push(character),
            _ => {}
        }
    }
    block + "."
}

/// The address of what a reference in a block of a module names.
fn resolve(module: &str, block: &str, target: &str) -> String {
    let parts: Vec<&str> = target.split('.').collect();
    match parts[..] {
        ["each", ..] => format!("{block}for_each."),
        ["module", call] => format!("{module}module.{call}.output."),
        ["module", call, output, ..] => format!("{module}module.{call}.output.{output}."),
        _ => format!("{module}{target}."),
    }
}

fn prefixes(address: &str) -> impl Iterator<Item = &str> {
    address.match_indices('.').map(|(position, _)| &address[..=position])
}
