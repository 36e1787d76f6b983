//! The state for reading schemas, before they are lowered to types.

use super::facts::Facts;
use crate::lower::Options;
use crate::lower::pattern::Patterns;
use crate::lower::schema::checks::sample::MOST_CHECKED;
use crate::lower::schema::report::Report;
use crate::lower::schema::union::Subtypes;
use crate::lower::schema_file::listed_schemas;
use counterpart_document::load::{Identity, Node, Version};
use counterpart_document::resolve::Resolver;
use counterpart_model::OwnType;
use counterpart_model::interface::Difference;
use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};
use std::rc::Rc;

/// Reads schemas and combines them with `$ref` and `allOf`. Does not know which types are
/// generated.
pub(crate) struct SchemaReader<'a> {
    pub(crate) resolver: &'a Resolver<'a>,
    pub(crate) version: Version,
    pub(crate) root: Node<'a>,
    /// The named schemas of the root document.
    pub(crate) components: Vec<(&'a str, Node<'a>)>,
    /// The named schemas of [`Options::schema_files`](crate::Options::schema_files).
    pub(crate) shared: Vec<(&'a str, Node<'a>)>,
    pub(crate) differences: BTreeSet<Difference>,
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
        Self {
            resolver,
            version,
            root,
            components,
            shared: files.flat_map(|file| listed_schemas(file.root())).collect(),
            differences: options.differences.clone(),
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

    pub(crate) fn has(&self, difference: Difference) -> bool {
        self.differences.contains(&difference)
    }
}
