//! Lowering: translates OpenAPI documents into the model that all later stages share.
//!
//! Later stages never read a document. Whatever the model cannot express is reported here, with its
//! position.

// How the files fit together, in the order in which `lower_document` uses them. Each subdirectory
// has its own overview in its `mod.rs`.
//
// 1. The document's top level.
//    - `document.rs` reads the root object, the version, and each `servers` list with its
//      variables.
//    - `x_counterpart/` parses our extension, including the order of a server's request checks.
//    - `security/` reads the security schemes, and later each operation's requirements.
// 2. Finding the operations. Each becomes a `Site`: its place in the document, and its names.
//    - `operation/` finds the operations, webhooks and callbacks, and derives their method names.
//    - `path_item.rs` lists a path item's methods, and `path.rs` parses path templates.
//    - `selection.rs` applies the user's choice of tags and operations, and words its errors.
// 3. Lowering each selected site to a `Draft`. `operation/mod.rs` calls these:
//    - `parameter/` lowers path, query, header and cookie parameters, with their styles.
//    - `body/` lowers the content of requests and responses: JSON, forms, multipart, XML and event
//      streams. It also has response headers. `media_type.rs` decides which kind a media type is.
//    - `operation/response.rs` lowers `responses`, whose keys `status.rs` parses and names.
//    - `problem/` finds the error codes in error responses and in `x-counterpart`, and names them.
//    - `policy/` lowers the policies in `x-counterpart`, such as permissions and audit logs.
//    - `operation/mistakes.rs` warns about common mistakes in an operation.
//    - `schema/` turns each JSON Schema in those into a type, and `pattern/` translates its
//      regular expressions.
// 4. Assembling the contract, in `contract` and `finish` below.
//    - `schema/finish/` completes the types, for example by boxing recursive ones.
//    - `faults/` chooses and fills in the error responses that a generated server sends by itself,
//      as for an invalid body or an unknown path.
//    - `service.rs` groups the operations into traits by their tags.
//    - `mixed_versions.rs` and `sections.rs` correct the help of earlier diagnostics, for a file in
//      another OpenAPI version and for a `$ref` to a whole section.
//    - `skipped.rs` matches each skipped operation or body with the diagnostic that explains it.
// 5. Pagination. `paging/` applies the user's rules, which give a client its pagers, and suggests
//    rules from the names of parameters and properties. The `page` policy of `x-counterpart` is in
//    `policy/` instead.
//
// Before and after step 4, `misdescribed/` warns about valid operations that probably don't match
// their server, such as an upload with no place for the file. With `Options::only_schemas`,
// `schema_file.rs` replaces all five steps. After step 4, `read_only.rs` reports the inputs that a
// server would lose to `readOnly`.
//
// The steps share these:
//
// - `options.rs` has the caller's choices, and `former_rules.rs` the ways that 0.1 read documents.
// - `context.rs` has their state, `Lowering`, and reads fields, reporting unknown or mistyped ones.
// - `names/` turns names into Rust identifiers, and handles reserved words and collisions.
// - `wire_name.rs` trims or reports stray whitespace in the names that are sent.
// - `conjuncts.rs` looks up a schema's properties and keywords without lowering it.
// - `overlay.rs` writes the overlay actions that a diagnostic's help offers.
//
// `counterpart-build` calls two more parts on the result. `names/keep/` restores the names of a
// published version, and `server_gaps.rs` lists what a generated server can't send or accept.
//
// A diagnostic's message is in the file that detects the problem, or in `schema/messages.rs`. Its
// code and explanation are in `counterpart-diagnostic`. Before lowering, `counterpart-document`
// applies overlays to the root, loads the files it refers to, and converts Swagger 2.0.

mod body;
mod conjuncts;
mod context;
pub(crate) mod document;
mod faults;
mod former_rules;
mod media_type;
mod misdescribed;
mod mixed_versions;
pub(crate) mod names;
mod operation;
mod options;
pub(crate) mod overlay;
pub(crate) mod paging;
mod parameter;
pub(crate) mod path;
pub(crate) mod path_item;
pub(crate) mod pattern;
mod policy;
mod problem;
mod read_only;
pub(crate) mod schema;
mod schema_file;
mod sections;
mod security;
mod selection;
pub(crate) mod server_gaps;
mod service;
mod skipped;
mod status;
mod wire_name;
pub(crate) mod x_counterpart;

use crate::expand::Exclusion;
use crate::files::Family;
use crate::remainder::Omissions;
use context::{Lowering, docs, origin};
use counterpart_diagnostic::{Diagnostic, Diagnostics, SourceId, codes};
use counterpart_document::load::Identity;
use counterpart_document::resolve::Resolver;
use counterpart_model::{
    Contract, Method, Operation, Shape, Type, TypeId, Types, Webhooks, references,
};
pub use former_rules::FormerRules;
use operation::{Draft, Site};
pub use options::{Interpretation, Options, Purpose};
use paging::PageReport;
pub use selection::Selection;
use service::Untagged;
use std::collections::{HashMap, HashSet};

/// A contract, together with the parts of its documents that [`expand`](crate::expand()) needs.
#[derive(Debug)]
pub struct Lowered<'w> {
    /// The model.
    pub contract: Contract,
    /// A message for each tag, name or path in the options that the document does not have.
    pub unknown_selections: Vec<String>,
    /// The paths and methods of the operations outside the selection.
    pub unselected: Vec<(&'w str, Method)>,
    /// The number of selected webhooks and callbacks, including those that are skipped.
    pub selected_webhooks: usize,
    /// True if an inline schema's `mapping` has made it an enum.
    pub has_inline_parents: bool,
    /// Errors in the rules for pages, and suggested ones.
    pub pages: PageReport,
    /// `None` unless the selection has an exclusion.
    pub(crate) exclusion: Option<Exclusion>,
    pub(crate) omissions: Omissions,
    pub(crate) resolver: &'w Resolver<'w>,
    pub(crate) registry: Option<x_counterpart::Registry<'w>>,
    /// Empty unless the document has several files.
    pub(crate) families: Vec<Family<'w>>,
    pub(crate) is_merged: bool,
    pub(crate) is_for_progenitor: bool,
}

/// Lowers a document to the model. What cannot be lowered is reported and skipped. There is no
/// result only if the root document is not an object.
pub fn lower<'w>(
    resolver: &'w Resolver<'w>,
    options: &Options,
) -> (Option<Lowered<'w>>, Diagnostics) {
    let _whole_words = names::WholeWords::keep(&options.naming.words);
    lower_document(Lowering::new(resolver, options.clone()))
}

fn lower_document<'w>(mut lowering: Lowering<'w>) -> (Option<Lowered<'w>>, Diagnostics) {
    if lowering.object(lowering.root).is_none() {
        return (None, lowering.diagnostics);
    }
    if lowering.options.only_schemas {
        let (lowered, diagnostics) = schema_file::lower(lowering);
        return (Some(lowered), diagnostics);
    }

    read_root(&mut lowering);
    let Sites { operations, webhooks } = sites(&mut lowering);
    lowering.expand_selection(&operations, &webhooks);
    skipped::add_unread_operations(&mut lowering, &operations);
    let selected = selection::apply(&lowering, operations, &webhooks);

    let mut drafts = lower_sites(&mut lowering, &selected.operations);
    long_running(&mut lowering, &mut drafts);
    begin_webhook_problems(&mut lowering, &webhooks);
    drafts.extend(lower_sites(&mut lowering, selected.webhooks.iter().copied()));

    security::misplaced::check(&mut lowering, &selected.operations);

    let unselected = selected.others.iter().map(|site| (site.path, site.method)).collect();
    let sites: Vec<Site<'w>> = selected.operations.into_iter().chain(selected.others).collect();
    misdescribed::check(&mut lowering, &drafts, &sites);

    let options = lowering.options.clone();
    let skipped_parts = std::mem::take(&mut lowering.skipped.read_only_parts);
    let (mut lowered, mut diagnostics) = contract(lowering, drafts);

    // These steps need the finished types.
    if options.has_server() {
        read_only::check(&lowered, &options, skipped_parts, &mut diagnostics);
    }
    let workspace = lowered.resolver.workspace();
    misdescribed::objects::check(workspace, &options, &lowered.contract.types, &mut diagnostics);
    lowered.pages = paging::apply(&options, &sites, &mut lowered.contract, &mut diagnostics);

    let lowered = Lowered {
        unknown_selections: selected.errors,
        unselected,
        exclusion: selected.exclusion,
        selected_webhooks: selected.webhooks.len(),
        ..lowered
    };
    (Some(lowered), diagnostics)
}

/// Checks the document's top level, and reads what its operations refer to by name: the root's
/// `x-counterpart`, the security schemes and the error codes.
fn read_root(lowering: &mut Lowering<'_>) {
    document::root(lowering);
    if lowering.options.selection.is_empty() && lowering.options.omits_webhooks() {
        document::webhooks(lowering);
    }
    lowering.notation = x_counterpart::read(lowering);
    lowering.schemes = security::schemes(lowering);
    problem::compact::register(lowering);
}

struct Sites<'a> {
    operations: Vec<Site<'a>>,
    webhooks: Vec<Site<'a>>,
}

/// Finds and names all operations. Their names do not depend on the selection.
fn sites<'a>(lowering: &mut Lowering<'a>) -> Sites<'a> {
    let sites = operation::sites(lowering);
    let webhooks = if lowering.options.omits_webhooks() {
        Vec::new()
    } else {
        operation::webhooks(lowering, &sites)
    };
    if sites.is_empty() && webhooks.is_empty() {
        let root = lowering.root;
        let place =
            root.get("paths").map_or_else(|| root.span(), counterpart_document::load::Node::place);
        lowering.diagnostics.push(
            Diagnostic::warning(codes::operation::NO_OPERATIONS, "the document has no operations")
                .at(
                    counterpart_diagnostic::Span::new(place.source, place.start, place.start),
                    "no operations in `paths`",
                ),
        );
    }
    lowering.problems.shared = problem::vocabulary::scan(lowering, &sites);
    Sites { operations: sites, webhooks }
}

/// Lowers operations or webhooks. Those that can't be lowered are reported and left out.
fn lower_sites<'a: 's, 's>(
    lowering: &mut Lowering<'a>,
    sites: impl IntoIterator<Item = &'s Site<'a>>,
) -> Vec<Draft<'a>> {
    sites.into_iter().flat_map(|site| operation::lower(lowering, site)).collect()
}

/// Records where the operations' problems end, and finds the webhooks' shared error schemas.
/// Webhooks come second so that their problems can't take the names of the operations' problems.
fn begin_webhook_problems<'a>(lowering: &mut Lowering<'a>, webhooks: &[Site<'a>]) {
    lowering.problems.before_webhooks = lowering.problems.all().len();
    let shared = problem::vocabulary::scan(lowering, webhooks);
    lowering.problems.shared.extend(shared);
}

/// Completes the policies that need all operations.
fn long_running<'a>(lowering: &mut Lowering<'a>, drafts: &mut [Draft<'a>]) {
    let mut found = Vec::new();
    let operations: Vec<&Operation> = drafts.iter().map(|draft| &draft.operation).collect();
    for (at, draft) in drafts.iter().enumerate() {
        let Some(pending) = &draft.pending.long_running else { continue };
        found.extend(
            policy::finish_long_running(lowering, pending, &operations).map(|work| (at, work)),
        );
    }
    for (at, work) in found {
        if let Some(draft) = drafts.get_mut(at) {
            draft.operation.policy.long_running = Some(work);
        }
    }
}

/// Assembles the contract. The caller fills in what the selection and the pagination rules add.
fn contract<'a>(mut lowering: Lowering<'a>, drafts: Vec<Draft<'a>>) -> (Lowered<'a>, Diagnostics) {
    let root = lowering.root;
    let resolver = lowering.resolver;
    let info = root.get("info").unwrap_or(root);
    let name = document::name(&lowering.options.name);
    let title = lowering.text(info, "title").filter(|title| !title.trim().is_empty());
    let title = title.unwrap_or(&lowering.options.name).to_owned();
    let written = lowering.text(info, "version").unwrap_or_default();
    let version = document::version(lowering.options.version.as_deref().unwrap_or(written));
    let servers = document::servers(&mut lowering, root);
    let declared = service::declared(&mut lowering);
    let [tags, webhook_tags] = [false, true].map(|is_webhook| -> Vec<Option<&str>> {
        drafts
            .iter()
            .filter(|draft| draft.is_webhook == is_webhook)
            .map(|draft| draft.tag)
            .collect()
    });
    let compact = lowering.notation.registry.is_some();
    let phases = lowering.notation.order.take().unwrap_or_else(x_counterpart::default_order);
    let docs = counterpart_model::Docs {
        summary: docs(info).summary.filter(|summary| *summary != title),
        ..docs(info)
    };
    let schemes = std::mem::take(&mut lowering.schemes.all);
    let is_whole = lowering.options.selection.is_empty();
    let has_inline_parents = lowering.schemas.has_inline_parents();
    let is_merged = lowering.options.merges_files();
    let is_for_progenitor = lowering.options.is_for_progenitor();
    let (problems, finished) = finish(lowering, drafts);
    let Finished {
        types,
        mut operations,
        mut webhooks,
        answers,
        unusable_responses,
        outside,
        registry,
        unenforced,
        families,
        diagnostics,
    } = finished;
    let services = service::services(
        &declared,
        &Untagged { name: &name, summary: &title },
        &mut operations,
        &tags,
    );
    let receivers = service::receivers(&declared, &mut webhooks, &webhook_tags);
    let mut contract = Contract {
        name,
        title,
        docs,
        origin: origin(info),
        version,
        servers,
        types,
        problems,
        answers,
        outside,
        phases,
        services,
        operations,
        webhooks: Webhooks { services: receivers, operations: webhooks },
        schemes,
        compact,
        unusable_responses,
    };
    if is_whole {
        contract.prune();
    } else {
        contract.prune_components();
    }
    contract.mark_parameter_types();
    let lowered = Lowered {
        contract,
        unknown_selections: Vec::new(),
        unselected: Vec::new(),
        selected_webhooks: 0,
        has_inline_parents,
        pages: PageReport::default(),
        is_for_progenitor,
        exclusion: None,
        omissions: Omissions::new(unenforced, &diagnostics, is_whole),
        resolver,
        registry,
        families,
        is_merged,
    };
    (lowered, diagnostics)
}

/// The main name of each type that is an alias and not a component.
fn main_names(types: &Types, root: SourceId) -> HashMap<TypeId, TypeId> {
    let inline = types.iter().filter(|(_, definition)| !definition.is_component(root));
    let main = inline.filter_map(|(id, definition)| match definition.shape {
        Shape::Alias(Type::Named(main)) => Some((id, main)),
        _ => None,
    });
    main.collect()
}

struct Finished<'a> {
    types: Types,
    operations: Vec<Operation>,
    webhooks: Vec<Operation>,
    answers: Vec<counterpart_model::PreparedAnswer>,
    unusable_responses: faults::Unusable,
    outside: Vec<counterpart_model::OutsideAnswer>,
    registry: Option<x_counterpart::Registry<'a>>,
    unenforced: HashSet<Identity>,
    families: Vec<Family<'a>>,
    diagnostics: Diagnostics,
}

/// Completes types, problems and responses to faults after all operations are lowered.
fn finish<'a>(
    mut lowering: Lowering<'a>,
    drafts: Vec<Draft<'a>>,
) -> (Vec<counterpart_model::Problem>, Finished<'a>) {
    let mut diagnostics = std::mem::take(&mut lowering.diagnostics);
    let registered = |code: &str| lowering.problems.registered(code);
    let schema::FinishedSchemas { mut types, unenforced, families } =
        lowering.schemas.finish(&mut diagnostics);
    let main = main_names(&types, lowering.root.source());
    let use_main = &mut |id: &mut TypeId| *id = main.get(id).copied().unwrap_or(*id);
    let cursors: Vec<_> = drafts.iter().filter_map(|draft| draft.pending.cursor.as_ref()).collect();
    policy::apply_cursors(&cursors, &mut types, use_main, &mut diagnostics);
    let mut problems = lowering.problems.all().to_vec();
    // Error types are compared across operations, so they use the main name of a type that has
    // several.
    problems.iter_mut().for_each(|problem| references::in_problem(problem, use_main));
    problem::naming::problems(&mut problems, lowering.problems.before_webhooks, &lowering.options);
    faults::add_refusal_values(&mut problems, &types);
    let listed: Vec<&str> =
        lowering.notation.registry.iter().flat_map(x_counterpart::Registry::listed).collect();
    let broken = |code: &str| listed.contains(&code) && registered(code).is_none();
    let known = faults::Known {
        problems: &problems,
        types: &types,
        registered: &registered,
        broken: &broken,
    };
    let mut prepared =
        faults::Prepared { violations: lowering.notation.violations, ..Default::default() };
    let mut operations = Vec::new();
    let mut webhooks = Vec::new();
    for draft in drafts {
        let root =
            lowering.notation.faults.as_deref().filter(|_| !draft.is_webhook).unwrap_or_default();
        let answers = faults::answers(&known, &draft, root, &mut prepared, &mut diagnostics);
        let rejects = faults::rejects(&known, &draft, &mut prepared, &mut diagnostics);
        let mut operation = draft.operation;
        operation.errors.iter_mut().for_each(|case| references::in_error(case, use_main));
        problem::naming::variants(&mut operation, &problems);
        operation.faults = answers;
        operation.policy.reject = rejects;
        let list = if draft.is_webhook { &mut webhooks } else { &mut operations };
        list.push(operation);
    }
    problem::naming::choices(&mut operations);
    problem::naming::choices(&mut webhooks);
    let outside =
        faults::outside(&known, &lowering.notation.outside, &mut prepared, &mut diagnostics);
    // Operations outside a selection may use these.
    if lowering.options.selection.is_empty() {
        problem::compact::unused(&lowering.notation, &operations, &registered, &mut diagnostics);
        if lowering.problems.found_no_codes() {
            x_counterpart::unknown_discriminator(lowering.root, &mut diagnostics);
        }
        faults::parameters_known(&lowering.notation, &operations, &mut diagnostics);
        faults::violations_used(&prepared, &mut diagnostics);
    }
    faults::report_gaps(&prepared.gaps, &mut diagnostics);
    mixed_versions::explain(lowering.resolver, &mut diagnostics);
    sections::explain(lowering.resolver, &mut diagnostics);
    lowering.skipped.report(lowering.resolver, &mut diagnostics);
    if lowering.options.is_tolerant_client && lowering.options.is_client_only() {
        skipped::tolerate_missing_schemas(lowering.resolver, &mut diagnostics);
    }
    diagnostics.sort();
    let answers = prepared.all;
    let registry = lowering.notation.registry;
    (
        problems,
        Finished {
            types,
            operations,
            webhooks,
            answers,
            unusable_responses: prepared.unusable,
            outside,
            registry,
            unenforced,
            families,
            diagnostics,
        },
    )
}
