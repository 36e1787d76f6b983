//! Follows values through a configuration: which variables and files reach a resource, and which
//! arguments are computed from the time of the plan or the path of the working folder.
//!
//! Everything has an address without instance keys that ends with a dot, so that a prefix is a
//! whole: `var.size.`, `module.db.local.name.`, `module.db.local_file.page.content.`.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::ops::Bound;
use std::path::{Path, PathBuf};

use serde_json::Value;

use super::outline::{self, Argument, Reference, Usage};
use super::sources::Module;
use super::tokens::{MAX_NESTING, TooDeep};
use crate::error::Error;

const PLAN_TIME: &str = "plantimestamp()";

#[derive(Default)]
pub(super) struct Flow {
    definitions: BTreeMap<String, Definition>,
    /// Whether a `provider` block has a derived value, which can reach any computed attribute.
    has_derived_provider: bool,
    /// True if a `removed` block has a `provisioner` block.
    has_command_for_removal: bool,
}

struct Definition {
    /// The address of the block that it is an argument of.
    block: String,
    kind: Kind,
    /// Their targets are addresses.
    references: Vec<Reference>,
    /// The files that it reads by a fixed name.
    files: Vec<PathBuf>,
    /// True if it reads a file by a computed name, or uses a path such as `path.module`.
    has_computed_path: bool,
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
    /// `copy` is the working folder.
    pub(super) fn new(copy: &Path, modules: &[Module]) -> Result<Self, Error> {
        let mut flow = Self::default();
        for module in modules {
            for (name, text) in &module.files {
                let arguments = outline::arguments(name, text).map_err(|TooDeep| {
                    Error::Module(format!(
                        "{} has more than {MAX_NESTING} levels of interpolations",
                        module.folder.join(name).display()
                    ))
                })?;
                for argument in arguments {
                    flow.add(copy, module, argument);
                }
            }
        }
        while flow.spread_variation() {}

        flow.has_derived_provider = flow
            .definitions
            .values()
            .any(|it| it.kind == Kind::Provider && it.variation == Variation::Derived);
        Ok(flow)
    }

    /// The addresses of the arguments of all `provider` blocks.
    pub(super) fn provider_arguments(&self) -> Vec<String> {
        let of_providers = self.definitions.iter().filter(|(_, it)| it.kind == Kind::Provider);
        of_providers.map(|(address, _)| address.clone()).collect()
    }

    /// The addresses of all resources and data sources.
    pub(super) fn blocks(&self) -> Vec<String> {
        let definitions = self.definitions.values();
        let of_blocks = definitions.filter(|it| matches!(it.kind, Kind::Resource | Kind::Data));
        of_blocks.map(|definition| definition.block.clone()).collect()
    }

    /// The variables of the root module that decide what these blocks do, where they do it, or an
    /// output of the root module. `declared` has the declarations from a plan.
    pub(super) fn deciding_variables(
        &self,
        mut blocks: Vec<String>,
        declared: &Value,
    ) -> BTreeSet<String> {
        blocks.push("output.".to_owned());
        let mut variables = self.variables_of(&blocks);

        // A provider's secret is a token, of which each job can have its own.
        let of_providers = self.variables_of(&self.provider_arguments());
        variables.extend(of_providers.into_iter().filter(|it| declared[it]["sensitive"] != true));
        variables.retain(|name| declared[name]["ephemeral"] != true);
        variables
    }

    /// The files with a fixed name that reach these arguments, in the same order on every machine.
    pub(super) fn files_of(&self, arguments: &[String]) -> Vec<PathBuf> {
        self.sources_of(arguments).into_iter().flat_map(|it| it.files.clone()).collect()
    }

    /// Returns true if these arguments can read or name files that [`Self::files_of`] omits.
    pub(super) fn has_computed_path(&self, arguments: &[String]) -> bool {
        self.sources_of(arguments).iter().any(|it| it.has_computed_path)
    }

    /// Returns true if a change of this resource may run a `provisioner` block.
    pub(super) fn has_command(&self, block: &str) -> bool {
        self.has_command_for_removal
            || self.definitions.contains_key(&format!("{block}provisioner."))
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

    /// Whether an argument is set, and is computed from the time or the path.
    pub(super) fn is_derived(&self, argument: &str) -> bool {
        self.definitions.get(argument).is_some_and(|it| it.variation == Variation::Derived)
    }

    /// Returns true if an argument contains the time or a path, or is computed from them.
    pub(super) fn varies(&self, argument: &str) -> bool {
        self.variation_of(argument) != Variation::None
    }

    fn variables_of(&self, addresses: &[String]) -> BTreeSet<String> {
        let references = self.sources_of(addresses).into_iter().flat_map(|it| &it.references);
        let names = references.filter_map(|it| it.target.strip_prefix("var.")?.split('.').next());
        names.map(str::to_owned).collect()
    }

    /// The definitions at these addresses, and the values that they use.
    fn sources_of<'f>(&'f self, addresses: &'f [String]) -> Vec<&'f Definition> {
        let mut pending: Vec<_> = addresses.iter().flat_map(|it| self.overlapping(it)).collect();
        let mut seen = BTreeMap::new();
        while let Some((address, definition)) = pending.pop() {
            if seen.insert(address, definition).is_some() {
                continue;
            }
            for Reference { target, .. } in &definition.references {
                pending.extend(self.overlapping(target).filter(|(_, it)| it.kind == Kind::Value));
            }
        }
        seen.into_values().collect()
    }

    fn add(&mut self, copy: &Path, module: &Module, argument: Argument) {
        let Argument { block, name, mut references } = argument;
        let header: Vec<&str> = block.iter().map(String::as_str).collect();
        let (kind, block) = match header[..] {
            ["resource", r#type, label] => (Kind::Resource, format!("{type}.{label}.")),
            ["data", r#type, label] => (Kind::Data, format!("data.{type}.{label}.")),
            ["provider", label] => (Kind::Provider, format!("provider.{label}.")),
            ["locals"] => (Kind::Value, "local.".to_owned()),
            ["module", label] => (Kind::Value, format!("module.{label}.var.")),
            ["output", label] if name == "value" => (Kind::Value, format!("output.{label}.")),
            ["removed"] => {
                self.has_command_for_removal |= name == "provisioner";
                return;
            }
            _ => return,
        };
        let block = format!("{}{block}", module.address);

        let mut files = Vec::new();
        let mut templates = Vec::new();
        for Reference { target, usage, file } in &references {
            let Some(path) = file.as_ref().and_then(|it| module.find_file(copy, it)) else {
                continue;
            };
            if target == "templatefile()" {
                templates.push((path.clone(), *usage));
            }
            files.push(path);
        }
        for (path, usage) in templates {
            add_template(&path, usage, &mut references);
        }

        let has_computed_path = has_computed_path(&references, files.len());

        let mut variation = Variation::None;
        for Reference { target, usage, .. } in &mut references {
            let is_path = ["path.cwd", "abspath()"].contains(&target.as_str())
                || target == "path.module" && module.folder.is_absolute();
            if is_path || target == PLAN_TIME {
                variation = variation.max(Variation::Verbatim.after(*usage));
            }
            *target = resolve(&module.address, &block, target);
        }

        // Nested blocks and override files repeat a name.
        let address = format!("{block}{name}.");
        let empty = Definition {
            block,
            kind,
            references: Vec::new(),
            files: Vec::new(),
            has_computed_path,
            variation,
        };
        let definition = self.definitions.entry(address).or_insert(empty);
        definition.references.extend(references);
        definition.files.extend(files);
        definition.has_computed_path |= has_computed_path;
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

/// `found` is the number of calls among the references whose file is known.
fn has_computed_path(references: &[Reference], found: usize) -> bool {
    let is_read = |it: &&Reference| {
        it.file.is_none() && it.target.strip_suffix("()").is_some_and(outline::takes_file)
    };
    let is_path = |it: &Reference| it.target.starts_with("path.") && it.usage != Usage::FileName;
    references.iter().filter(is_read).count() > found || references.iter().any(is_path)
}

/// Adds what a template file does to the references of an argument that uses it with `usage`.
fn add_template(path: &Path, usage: Usage, references: &mut Vec<Reference>) {
    // If it cannot be read, it counts as copying. At worst, that makes a plan stale.
    let text = fs::read_to_string(path).unwrap_or_default();
    let template = outline::template(&text).unwrap_or_default();
    if template.transforms_variables {
        for reference in references.iter_mut().filter(|it| it.usage == Usage::Copied) {
            reference.usage = Usage::Transformed;
        }
    }
    for mut call in template.calls {
        if call.usage == Usage::Copied {
            call.usage = usage;
        }
        references.push(call);
    }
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
