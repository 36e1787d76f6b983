//! Reads the parts of a document that lowering leaves out, for the comparison of versions.

mod fingerprint;
mod keywords;
mod operations;
mod stable_hasher;
mod written;

use std::collections::{BTreeMap, BTreeSet, HashSet};

use counterpart_diagnostic::{Code, Diagnostics, Span, codes};
use counterpart_document::load::{Identity, Node};
use counterpart_document::resolve::{Position, Resolver};
use counterpart_model::{Contract, Details, MemberSource, Origin, Remainder};

use crate::Lowered;
use fingerprint::{Fingerprints, References};
pub use written::add_written_values;

/// The codes of diagnostics about parts that neither the contract nor a fingerprint covers.
const GAPS: &[&Code] = &[
    codes::resolve::DANGLING,
    codes::resolve::REMOTE,
    codes::resolve::DYNAMIC_REFERENCE,
    codes::lower::BOUND,
    codes::lower::PROPERTIES,
    codes::operation::BODY_ASSERTIONS,
    codes::operation::NEWER_CONSTRUCT,
    codes::operation::PARAMETER_CONTENT,
    codes::operation::PROBLEM_SCHEMA,
];

/// A record of the things that lowering ignored.
#[derive(Debug)]
pub(crate) struct Omissions {
    /// The values of keywords that are not enforced.
    unenforced: HashSet<Identity>,
    /// The positions of each `oneOf` whose identical schemas were treated as one.
    merged_unions: HashSet<Span>,
    gaps: Vec<(Span, String)>,
    /// The positions of unknown keys, and of those that a `$ref` overrides.
    ignored: HashSet<Span>,
    /// False if only some operations were selected.
    is_whole: bool,
}

impl Omissions {
    pub(crate) fn new(
        unenforced: HashSet<Identity>,
        diagnostics: &Diagnostics,
        is_whole: bool,
    ) -> Self {
        let gaps =
            diagnostics.iter().filter(|found| GAPS.iter().any(|code| code.id == found.code.id));
        let gaps =
            gaps.filter_map(|found| Some((found.labels.first()?.span, found.message.clone())));
        let merged =
            diagnostics.iter().filter(|found| found.code.id == codes::lower::IDENTICAL_VARIANTS.id);
        let merged_unions = merged.filter_map(|found| Some(found.labels.first()?.span)).collect();
        let ignored = diagnostics.iter().filter(|found| {
            [
                codes::operation::UNKNOWN_MEMBER,
                codes::operation::INEFFECTIVE_SECURITY,
                codes::resolve::IGNORED_SIBLINGS,
                codes::load::OVERLAY_REFERENCE,
            ]
            .contains(&found.code)
        });
        let ignored = ignored.flat_map(|found| &found.labels).map(|label| label.span).collect();
        Self { unenforced, merged_unions, gaps: gaps.collect(), ignored, is_whole }
    }
}

/// Collects the parts of a document that matter to callers and are not in its contract.
pub fn remainder(lowered: &Lowered<'_>) -> Remainder {
    let Lowered { resolver, contract, omissions, .. } = lowered;
    let mut reader = Reader {
        resolver,
        contract,
        omissions,
        fingerprints: Fingerprints::new(resolver, References::Target),
        id_fingerprints: Fingerprints::new(resolver, References::Text),
        found: Remainder::default(),
    };
    let root = resolver.workspace().root();
    reader.found.gaps.clone_from(&omissions.gaps);
    reader.found.servers = servers(root);
    reader.found.servers_span = root.get("servers").map(Node::place);
    reader.schemes();
    reader.properties();
    contract.all_operations().for_each(|operation| reader.operation(operation));
    if omissions.is_whole {
        reader.skipped_operations();
    }
    reader.found
}

struct Reader<'r, 'w> {
    resolver: &'r Resolver<'w>,
    contract: &'r Contract,
    omissions: &'r Omissions,
    fingerprints: Fingerprints<'r, 'w>,
    id_fingerprints: Fingerprints<'r, 'w>,
    found: Remainder,
}

impl<'w> Reader<'_, 'w> {
    fn node(&self, origin: &Origin) -> Option<Node<'w>> {
        crate::node_at(self.resolver.workspace(), origin)
    }

    fn keep(&mut self, origin: &Origin, details: Details) {
        if details != Details::default() {
            self.found.details.insert(origin.span, details);
        }
    }

    fn properties(&mut self) {
        let contract = self.contract;
        let of_objects = contract.types.all_members();
        let of_problems = contract.problems.iter().flat_map(|problem| &problem.members);
        let of_problems = of_problems.filter_map(|member| match &member.source {
            MemberSource::Field(member) => Some(&**member),
            MemberSource::Pinned(_) | MemberSource::Instance => None,
        });
        // `allOf` copies a property into many objects.
        let mut seen = HashSet::new();
        for member in of_objects.chain(of_problems).filter(|member| seen.insert(member.origin.span))
        {
            let Some(node) = self.node(&member.origin) else { continue };
            let mut details = self.keywords(node);
            let mut schemas = targets(self.resolver, node, Position::Schema).into_iter();
            details.is_read_only =
                member.read_only || schemas.any(|schema| schema.is_true("readOnly"));
            self.keep(&member.origin, details);
        }
    }

    fn schemes(&mut self) {
        for scheme in &self.contract.schemes {
            let Some(node) = self.node(&scheme.origin) else { continue };
            let mut facts = BTreeMap::new();
            for (keyword, words) in [("type", "kind"), ("openIdConnectUrl", "`openIdConnectUrl`")] {
                facts.extend(text(node, keyword).map(|value| (words.to_owned(), value.to_owned())));
            }
            for flow in node.values_of("flows") {
                for keyword in ["authorizationUrl", "tokenUrl", "refreshUrl"] {
                    let words =
                        format!("`{keyword}` of the flow `{}`", flow.key().unwrap_or_default());
                    facts.extend(text(flow, keyword).map(|url| (words, url.to_owned())));
                }
            }
            self.found.schemes.insert(scheme.name.wire.clone(), facts);
        }
    }
}

/// The URLs in `servers`: with all defaults, and with each other value of one variable.
fn servers(holder: Node<'_>) -> BTreeSet<String> {
    /// Each URL costs a pass over all variables.
    const MOST_VARIABLES: usize = 16;
    let mut urls = BTreeSet::new();
    for server in holder.items_of("servers") {
        let Some(template) = text(server, "url") else { continue };
        let variables: Vec<Node<'_>> = server.values_of("variables").take(MOST_VARIABLES).collect();
        let with_defaults = |url: String| {
            let default =
                |variable: &Node<'_>| text(*variable, "default").unwrap_or_default().to_owned();
            let url = variables
                .iter()
                .fold(url, |url, variable| fill(&url, *variable, &default(variable)));
            if url == "/" { url } else { url.trim_end_matches('/').to_owned() }
        };
        urls.insert(with_defaults(template.to_owned()));
        for variable in &variables {
            let values = variable.items_of("enum").filter_map(Node::scalar_text);
            urls.extend(values.map(|value| with_defaults(fill(template, *variable, value))));
        }
    }
    urls
}

fn fill(url: &str, variable: Node<'_>, value: &str) -> String {
    // Values with braces could multiply the length with each variable.
    url.replace(
        &format!("{{{}}}", variable.key().unwrap_or_default()),
        &value.replace(['{', '}'], ""),
    )
}

/// The end of a reference, after the objects on the way whose other properties count. Lowering has
/// reported broken references.
fn targets<'w>(resolver: &Resolver<'w>, node: Node<'w>, position: Position) -> Vec<Node<'w>> {
    let found = resolver.follow_silently(node, position);
    found.map_or_default(|found| found.siblings().chain([found.node]).collect())
}

fn text<'w>(node: Node<'w>, name: &str) -> Option<&'w str> {
    node.get(name)?.scalar_text()
}
