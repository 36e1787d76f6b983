//! The state for reading schemas, before they are lowered to types.

use super::facts::Facts;
use crate::files::{Entries, Family};
use crate::lower::Options;
use crate::lower::pattern::Patterns;
use crate::lower::schema::checks::sample::MOST_CHECKED;
use crate::lower::schema::report::Report;
use crate::lower::schema::union::{Subtypes, Unmapped};
use crate::lower::schema_file::listed_schemas;
use counterpart_document::load::{Identity, Node, Version};
use counterpart_document::resolve::Resolver;
use counterpart_model::OwnType;
use std::collections::{BTreeMap, HashMap, HashSet};
use std::rc::Rc;

/// Reads schemas and combines them with `$ref` and `allOf`. Does not know which types are
/// generated.
#[expect(clippy::struct_excessive_bools, reason = "each copies an option of its own")]
pub(crate) struct SchemaReader<'a> {
    pub(crate) resolver: &'a Resolver<'a>,
    pub(crate) version: Version,
    pub(crate) root: Node<'a>,
    /// The named schemas of the root document.
    pub(crate) components: Vec<(&'a str, Node<'a>)>,
    /// The named schemas of [`Options::schema_files`](crate::Options::schema_files).
    pub(crate) shared: Vec<(&'a str, Node<'a>)>,
    /// The entries of both lists that refer to other files. They only stand for their targets if
    /// `merges_files` is set.
    pub(crate) entries: Entries<'a>,
    /// See [`files`](crate::files).
    pub(crate) merges_files: bool,
    /// True if an inline schema with a `mapping` can become an enum.
    pub(crate) finds_inline_parents: bool,
    /// True once one has.
    pub(crate) has_inline_parents: bool,
    /// The discriminators in use, if the document has several files.
    pub(crate) families: Vec<Family<'a>>,
    /// The discriminators in inline `allOf` parts. Only a union of their children can use them.
    pub(crate) part_discriminators: Vec<Node<'a>>,
    pub(crate) used_discriminators: HashSet<Node<'a>>,
    /// The schemas that each parent's discriminator selects. No `$ref` needs to lead to them.
    pub(crate) selected_children: HashMap<Node<'a>, HashSet<Node<'a>>>,
    pub(crate) unmapped: Vec<Unmapped<'a>>,
    /// True if a client is generated from the model.
    pub(crate) has_client: bool,
    /// True if likely mistakes in a third party's document are reported.
    pub(crate) is_client_only: bool,
    /// See [`Options::is_for_progenitor`](crate::Options::is_for_progenitor).
    pub(crate) is_for_progenitor: bool,
    /// See [`Options::has_plain_types`](crate::Options::has_plain_types).
    pub(crate) has_plain_types: bool,
    /// True if keywords only mean what the specification says, and only `properties` and `required`
    /// add fields. [`conventions`](super::conventions) has what changes otherwise.
    pub(crate) is_literal: bool,
    /// True if a server is generated from the model.
    pub(crate) has_server: bool,
    /// See [`Options::keeps_undeclared`](crate::Options::keeps_undeclared).
    pub(crate) keeps_undeclared: bool,
    /// See [`Options::format_types`](crate::Options::format_types).
    pub(crate) format_types: BTreeMap<String, OwnType>,
    /// See [`Options::is_tolerant_client`](crate::Options::is_tolerant_client).
    pub(crate) is_tolerant_client: bool,
    /// See [`Options::reconciles_properties`](crate::Options::reconciles_properties).
    pub(crate) reconciles_properties: bool,
    pub(crate) report: Report,
    pub(crate) patterns: Patterns,
    /// All `xml` keywords that were read.
    pub(crate) xml: Vec<Node<'a>>,
    /// Combined content of schemas, for those that are used often.
    pub(crate) known: HashMap<Identity, Rc<Facts<'a>>>,
    /// Schemas that are being combined, to detect cycles.
    pub(crate) gathering: Vec<Identity>,
    /// Whether a union allows `null`.
    pub(crate) nulls: HashMap<Identity, bool>,
    /// The verdict of JSON Schema on `null`, for unions that do not name it.
    pub(crate) passing_null: HashMap<Identity, bool>,
    /// Unions that are being checked for `null`, to detect cycles.
    pub(crate) checking_null: Vec<Identity>,
    pub(crate) subtypes: Option<Rc<Subtypes<'a>>>,
    /// The schemas that a union or a `mapping` lists, by the array of the union or by the
    /// discriminator.
    pub(crate) listed: HashMap<Identity, HashSet<Identity>>,
    /// Remaining number of schemas to check for samples.
    pub(crate) checks_left: usize,
}

impl<'a> SchemaReader<'a> {
    pub(crate) fn new(
        resolver: &'a Resolver<'a>,
        root: Node<'a>,
        version: Version,
        options: &Options,
    ) -> Self {
        let components = if options.only_schemas {
            listed_schemas(root)
        } else {
            let members = root.at("/components/schemas").into_iter().flat_map(Node::members);
            members.map(|member| (member.name, member.value)).collect()
        };
        let files = options.schema_files.iter().filter(|source| **source != root.source());
        let files = files.filter_map(|source| resolver.workspace().document(*source));
        let shared: Vec<_> = files.flat_map(|file| listed_schemas(file.root())).collect();
        let mut entries = Entries::new(resolver.workspace());
        if resolver.workspace().is_split() {
            for list in [&components, &shared] {
                entries.add(resolver, list.iter().map(|(_, entry)| *entry));
            }
        }
        Self {
            resolver,
            version,
            root,
            components,
            shared,
            entries,
            merges_files: options.merges_files(),
            finds_inline_parents: !options.former_rules().ignores_inline_parents
                && !options.is_for_progenitor(),
            has_inline_parents: false,
            families: Vec::new(),
            part_discriminators: Vec::new(),
            used_discriminators: HashSet::new(),
            selected_children: HashMap::new(),
            unmapped: Vec::new(),
            has_client: options.has_client(),
            is_client_only: options.is_client_only(),
            is_for_progenitor: options.is_for_progenitor(),
            has_plain_types: options.has_plain_types(),
            is_literal: options.is_literal(),
            has_server: options.has_server(),
            keeps_undeclared: options.keeps_undeclared,
            format_types: options.format_types.clone(),
            is_tolerant_client: options.is_tolerant_client,
            reconciles_properties: options.reconciles_properties || options.is_tolerant_client,
            report: Report::default(),
            patterns: Patterns::new(options),
            xml: Vec::new(),
            known: HashMap::new(),
            gathering: Vec::new(),
            nulls: HashMap::new(),
            passing_null: HashMap::new(),
            checking_null: Vec::new(),
            subtypes: None,
            listed: HashMap::new(),
            checks_left: MOST_CHECKED,
        }
    }

    /// Returns the schema that an entry stands for. Any other schema stands for itself.
    pub(crate) fn merged(&self, schema: Node<'a>) -> Node<'a> {
        if self.merges_files { self.entries.target(schema) } else { schema }
    }

    /// Returns the entry that stands for a schema in another file.
    pub(crate) fn entry(&self, schema: Node<'a>) -> Option<Node<'a>> {
        self.entries.entry(schema).filter(|_| self.merges_files)
    }

    /// Returns a schema's name, which is also its implicit discriminator value.
    pub(crate) fn name(&self, schema: Node<'a>) -> Option<&'a str> {
        if self.merges_files { self.entries.name(schema) } else { schema.key() }
    }

    /// See [`Definition::merged_pointer`](counterpart_model::Definition::merged_pointer).
    pub(crate) fn merged_pointer(&self, schema: Node<'a>) -> Option<String> {
        self.merges_files.then(|| self.entries.pointer(schema)).flatten()
    }

    /// Returns the pointer from which a schema's type gets its name.
    pub(crate) fn pointer(&self, schema: Node<'a>) -> String {
        self.merged_pointer(schema).unwrap_or_else(|| schema.pointer())
    }
}
