//! The modules of a generated crate, and their parts if there are many operations.

use std::collections::BTreeSet;

use counterpart_model::{Contract, Operation};

use super::features::{Condition, Features, Group, Grouping, print_groups};
use super::module_names::{ModuleNames, file_stem};
use crate::options::{File, Layout, Options, Sides};
use crate::print::Sheet;
use crate::print::docs::Paragraphs;

/// Operations in a file. Services with more of them have several parts.
const MOST_OPERATIONS: usize = 40;

/// The operations of a contract, in parts: one for each service, or several for a large one.
#[derive(Debug)]
pub(crate) struct Modules<'a> {
    pub contract: &'a Contract,
    pub options: &'a Options,
    /// The sentence about the origin of the files.
    pub header: &'a str,
    /// Set after the first version is published. Handlers and callers then name the version that
    /// they are written for.
    pub is_published: bool,
    /// The types of the earlier versions, such as `V1_0_0`.
    earlier_versions: Vec<String>,
    /// Set if traits with handlers are generated for the operations.
    pub has_handlers: bool,
    /// Set if the crate has a feature for each tag.
    pub features: Option<&'a Features>,
    /// With such features, they decide the parts.
    groups: Vec<Group<'a, &'a Operation>>,
    /// Set if the modules are at the root of a crate.
    rooted: bool,
    /// The name of each part and its operations.
    parts: Vec<(String, Vec<&'a Operation>)>,
}

/// A part of a module. It has a file of its own, unless there is only one.
#[derive(Debug)]
pub(crate) struct Part<'p, 'a> {
    /// The documentation of the file.
    pub docs: Paragraphs,
    pub operations: &'p [&'a Operation],
    /// The features that enable the part, if the crate has one for each tag.
    pub condition: Option<&'a Condition>,
}

/// The features that a module needs.
pub(crate) fn condition(module: &str, modules: &Modules<'_>) -> Option<&'static str> {
    let client = "feature = \"client\"";
    let server = "feature = \"server\"";
    match (module, modules.options.sides) {
        ("webhooks", _) if modules.features.is_some() => Some("feature = \"webhooks\""),
        ("client" | "documented_error" | "extra", _)
        | ("operations" | "problem" | "webhooks", Sides::Client) => Some(client),
        ("gate" | "server" | "surface", _)
        | ("operations" | "problem" | "webhooks", Sides::Server) => Some(server),
        ("operations" | "problem" | "webhooks", Sides::Both) => {
            Some("any(feature = \"client\", feature = \"server\")")
        }
        _ => None,
    }
}

impl<'a> Modules<'a> {
    pub(crate) fn new(contract: &'a Contract, options: &'a Options, header: &'a str) -> Self {
        let parts = parts(contract);
        let rooted = matches!(options.layout, Layout::Crate(_));
        let versions = options.evolution.iter().flat_map(|evolution| &evolution.versions);
        Self {
            contract,
            header,
            is_published: options.evolution.is_some(),
            earlier_versions: versions.map(|version| version.rust.clone()).collect(),
            options,
            has_handlers: options.sides.server(),
            features: None,
            groups: Vec::new(),
            rooted,
            parts,
        }
    }

    pub(crate) fn with_features(self, features: Option<&'a Features>) -> Self {
        let Some(found) = features else { return self };
        let grouping: Grouping<&Operation> =
            Grouping { most: MOST_OPERATIONS, size: |_| 1, name: |one| &one.names.stem };
        let operations = self.contract.operations.iter();
        let groups = grouping.groups(operations.map(|one| (found.of_operation(one), one)));
        let parts = groups.iter().map(|group| (group.module.clone(), group.items.clone()));
        Self { features, parts: parts.collect(), groups, ..self }
    }

    /// The operations by their features. It is empty unless the crate has one for each tag.
    pub(crate) fn groups(&self) -> &[Group<'a, &'a Operation>] {
        &self.groups
    }

    /// The modules of a contract that has a module of its own among these. Its code names no
    /// version, and its sides are exchanged.
    pub(crate) fn nested(&self, contract: &'a Contract) -> Self {
        let has_handlers = self.options.sides.client();
        let parts = parts(contract);
        Self {
            contract,
            is_published: false,
            earlier_versions: Vec::new(),
            has_handlers,
            features: None,
            groups: Vec::new(),
            rooted: false,
            parts,
            ..*self
        }
    }

    /// The name of a service's trait in the `version` module. It's the same as in `server`, unless
    /// the module needs that name itself, as for the tags `Current` and `v1`.
    pub(crate) fn version_trait(&self, service: &str) -> String {
        let is_taken = ["Current", &self.contract.version.rust].contains(&service)
            || self.earlier_versions.iter().any(|version| version == service);
        if is_taken { format!("{service}_") } else { service.to_owned() }
    }

    /// Returns true if features of the crate decide which modules are compiled.
    pub(crate) fn has_features(&self) -> bool {
        self.rooted
    }

    pub(crate) fn is_split(&self) -> bool {
        self.parts.len() > 1 || self.features.is_some()
    }

    /// A file's documentation: `lead`, with the contract's name in place of `{}`, and the header.
    pub(crate) fn file_docs(&self, lead: &str) -> Paragraphs {
        Paragraphs::sentence(lead.replace("{}", &self.contract.name.wire)).and_line(self.header)
    }

    /// Starts a file with its [documentation](Self::file_docs).
    pub(crate) fn new_sheet(&self, lead: &str) -> Sheet {
        let mut sheet = Sheet::default();
        sheet.file_docs(&self.file_docs(lead));
        sheet
    }

    /// The files of a module: a single one, or one that lists the parts and one for each of them.
    /// `names` is as for [`print_parts`](Self::print_parts). `print` gets a part and the path of
    /// the generated modules.
    pub(crate) fn files(
        &self,
        module: &str,
        lead: &str,
        names: fn(&Operation) -> Vec<&str>,
        mut print: impl FnMut(&Part<'_, 'a>, &str) -> String,
    ) -> Vec<File> {
        let docs = self.file_docs(lead);
        if !self.is_split() {
            let operations = self.parts.first().map_or(&[][..], |(_, operations)| operations);
            let text = print(&Part { docs, operations, condition: None }, &self.root(1));
            return vec![File { path: format!("{module}.rs"), text }];
        }
        let mut sheet = self.new_sheet(lead);
        sheet.blank();
        self.print_parts(names, &mut sheet);
        let root = File { path: format!("{module}.rs"), text: sheet.finish() };
        std::iter::once(root).chain(self.part_files(module, &docs, print)).collect()
    }

    /// Declares the parts, and re-exports their items. For the `names` of an operation, the
    /// compiler says which feature is missing.
    pub(crate) fn print_parts(&self, names: fn(&Operation) -> Vec<&str>, sheet: &mut Sheet) {
        if self.features.is_some() {
            return print_groups(&self.groups, |operation| names(operation), sheet);
        }
        self.print_modules(sheet);
        sheet.blank();
        self.sorted_names().for_each(|name| sheet.line(format!("pub use self::{name}::*;")));
    }

    /// The names of the parts, in the order of the operations.
    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        self.parts.iter().map(|(name, _)| name.as_str())
    }

    /// Declares the parts.
    pub(crate) fn print_modules(&self, sheet: &mut Sheet) {
        self.sorted_names().for_each(|name| sheet.line(format!("mod {name};")));
    }

    fn sorted_names(&self) -> impl Iterator<Item = &str> {
        self.names().collect::<BTreeSet<_>>().into_iter()
    }

    /// Prints the only part of a module that is not split.
    pub(crate) fn whole(&self, print: impl FnOnce(&Part<'_, 'a>, &str)) {
        let operations = self.parts.first().map_or(&[][..], |(_, operations)| operations);
        print(&Part { docs: Paragraphs::default(), operations, condition: None }, &self.root(1));
    }

    /// The files of the parts.
    pub(crate) fn part_files(
        &self,
        module: &str,
        docs: &Paragraphs,
        mut print: impl FnMut(&Part<'_, 'a>, &str) -> String,
    ) -> Vec<File> {
        let file = |(name, operations): &(String, Vec<&'a Operation>)| {
            let condition = self.features.zip(operations.first());
            let condition = condition.map(|(features, first)| features.of_operation(first));
            File {
                path: format!("{module}/{}.rs", file_stem(name)),
                text: print(&Part { docs: docs.clone(), operations, condition }, &self.root(2)),
            }
        };
        self.parts.iter().map(file).collect()
    }

    /// The path of the generated modules from a module that is `depth` levels below them: `crate`,
    /// or `super::super`.
    pub(crate) fn root(&self, depth: usize) -> String {
        if self.rooted { "crate".to_owned() } else { vec!["super"; depth].join("::") }
    }
}

fn parts(contract: &Contract) -> Vec<(String, Vec<&Operation>)> {
    let mut names = ModuleNames::default();
    let mut parts = Vec::new();
    for (index, module) in names.claim_services(contract).iter().enumerate() {
        let operations: Vec<_> = crate::server::service_operations(contract, index).collect();
        for (number, chunk) in operations.chunks(MOST_OPERATIONS).enumerate() {
            let name = if number == 0 { module.clone() } else { names.claim(module) };
            parts.push((name, chunk.to_vec()));
        }
    }
    parts
}
