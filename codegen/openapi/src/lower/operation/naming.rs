//! Names of operations: from `operationId`, or from method and path.

use super::super::Options;
use super::super::context::Lowering;
use super::super::names::{Claim, METHODS, Scope, pascal};
use super::site::{Found, Site};
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_document::load::Node;
use counterpart_model::{Method, OperationNames};
use std::collections::{BTreeMap, BTreeSet};

/// The names of all operations, in the same order. `QUERY` operations yield to the others, so that
/// adding them renames nothing.
pub(super) fn names<'a>(
    lowering: &mut Lowering<'a>,
    operations: &[&Found<'a>],
) -> Vec<OperationNames> {
    let wires = wires(lowering, operations);
    identifiers(lowering, operations, &wires, Scope::new())
}

/// Derives the names in Rust from those on the wire. `stems` has the beginnings of type names that
/// are taken.
pub(super) fn identifiers(
    lowering: &Lowering<'_>,
    operations: &[&Found<'_>],
    wires: &[String],
    mut stems: Scope,
) -> Vec<OperationNames> {
    let options = &lowering.options;
    let words =
        if options.is_for_progenitor() { wires.to_vec() } else { shortened(wires, operations) };
    // Both identifiers of an operation come from the same claim, so that `GetPet2Request` belongs
    // to `get_pet_2`.
    let is_exact = |wire: &String| Claim::field(wire).is_exact() || Claim::variant(wire).is_exact();
    let claims = |claim: fn(&str) -> Claim| -> Vec<(Claim, bool)> {
        let claims = words.iter().map(|wire| claim(wire).exact(is_exact(wire)));
        claims.zip(operations.iter().copied().map(is_preferred)).collect()
    };
    let mut stems = stems.assign_preferred(claims(Claim::variant));
    let mut methods = Scope::new();
    if !options.has_plain_types() {
        methods = Scope::avoiding(&METHODS);
        // A stem always has a suffix, so it is no keyword, and rustc warns of `Self_Request`.
        for stem in stems.iter_mut().filter(|stem| *stem == "Self_") {
            "Self".clone_into(stem);
        }
    }
    // Generated clients have a function of this name themselves.
    methods.take("new");
    let methods = methods.assign_preferred(claims(Claim::field));
    let names = |((wire, stem), method): ((&String, String), String)| OperationNames {
        request: format!("{stem}Request"),
        response: format!("{stem}Response"),
        error: format!("{stem}Error"),
        wire: wire.clone(),
        method,
        stem,
    };
    wires.iter().zip(stems).zip(methods).map(names).collect()
}

/// FastAPI appends path and method to the name of a function: `read_item_items__item_id__get`. This
/// returns `read_item` unless another operation would have that name too.
fn shortened(wires: &[String], operations: &[&Found<'_>]) -> Vec<String> {
    let short = |(wire, found): (&String, &&Found<'_>)| {
        let written = found.path.key().unwrap_or_default();
        // A query such as `?beta=true` is added to the document later, and is not in the name.
        let without_query = written.split_once(['?', '#']).map(|(path, _)| path);
        let method = found.method.as_str().to_ascii_lowercase();
        let suffix =
            |path: &str| format!("{}_{method}", path.replace(|c: char| !c.is_alphanumeric(), "_"));
        let name = std::iter::once(written)
            .chain(without_query)
            .find_map(|path| wire.strip_suffix(&suffix(path)));
        name.filter(|name| name.contains(char::is_alphabetic)).unwrap_or(wire).to_owned()
    };
    let names: Vec<String> = wires.iter().zip(operations).map(short).collect();
    let mut counts: BTreeMap<(String, bool), usize> = BTreeMap::new();
    for (name, found) in names.iter().zip(operations) {
        *counts.entry((pascal(name), is_preferred(found))).or_default() += 1;
    }
    let unique = |((name, wire), found): ((&String, &String), &&Found<'_>)| {
        let count = |is_preferred| counts.get(&(pascal(name), is_preferred)).copied().unwrap_or(0);
        let rivals = count(true) + if is_preferred(found) { 0 } else { count(false) };
        if rivals == 1 { name } else { wire }.clone()
    };
    names.iter().zip(wires).zip(operations).map(unique).collect()
}

fn is_preferred(operation: &Found<'_>) -> bool {
    operation.method != Method::Query
}

/// A name for each operation that no other one has. Operations with the same `operationId` are
/// named by method and path, except for the one that keeps it.
fn wires<'a>(lowering: &mut Lowering<'a>, operations: &[&Found<'a>]) -> Vec<String> {
    let ids: Vec<Option<&'a str>> = operations
        .iter()
        .map(|found| lowering.text(found.operation, "operationId").filter(|id| !id.is_empty()))
        .collect();
    let preferred = lowering.options.naming.keep_repeated_ids.as_deref();
    let keepers = preferred.map(|path| keepers(operations, &ids, path));
    let claim = |(index, (found, id)): (usize, (&&Found<'a>, Option<&str>))| {
        let place = by_place(found.method, &found.template.text);
        // The text of a path can have a fragment, which its template has not.
        let full = by_place(found.method, found.path.key().unwrap_or_default());
        let claim = Claim::identifier(id.unwrap_or(&place)).or(place).or(full);
        let claim = claim.exact(keepers.as_ref().is_some_and(|keepers| keepers.contains(&index)));
        let order = format!("{} {}", found.template.text, found.method.as_str());
        (claim.ordered_by(&order), is_preferred(found))
    };
    let claims = operations.iter().zip(ids.iter().copied()).enumerate().map(claim);
    let wires = Scope::new().assign_preferred(claims.collect());
    if keepers.is_none() {
        report_duplicates(lowering, operations, &ids, &wires);
    }
    wires
}

/// For each `operationId`, the index of the operation that keeps it: the one with the shortest
/// path, preferably below `preferred`. The order of the document makes no difference.
fn keepers(operations: &[&Found<'_>], ids: &[Option<&str>], preferred: &str) -> BTreeSet<usize> {
    let mut ranked: Vec<_> = operations.iter().zip(ids).enumerate().collect();
    ranked.sort_by_key(|(_, (found, _))| {
        let path = found.path.key().unwrap_or_default();
        (!is_preferred(found), !is_below(path, preferred), path.len(), path, found.method.as_str())
    });
    let mut seen = BTreeSet::new();
    ranked.retain(|(_, (_, id))| id.is_some_and(|id| seen.insert(id)));
    ranked.into_iter().map(|(index, _)| index).collect()
}

/// A message if no operation is below the preferred path. After a misspelling, other copies would
/// silently keep the names.
pub(in super::super) fn unknown_preferred_path(
    options: &Options,
    sites: &[Site<'_>],
) -> Option<String> {
    let preferred = options.naming.keep_repeated_ids.as_deref()?;
    let is_known = sites.iter().any(|site| is_below(site.path, preferred));
    (!is_known).then(|| {
        format!(
            "no operation is under `{preferred}`, the path set in `keep-repeated-ids`; use the \
             leading segments of a path, or `/` to match all paths"
        )
    })
}

/// `/v1/pets` and `/v1:search` are below `/v1`, but `/v1beta` and `/v1.2` are not.
fn is_below(path: &str, prefix: &str) -> bool {
    let rest = path.strip_prefix(prefix.trim_end_matches('/'));
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(['/', ':', '?', '#']))
}

fn report_duplicates<'a>(
    lowering: &mut Lowering<'a>,
    operations: &[&Found<'a>],
    ids: &[Option<&'a str>],
    wires: &[String],
) {
    let mut same: BTreeMap<&str, Vec<(Node<'a>, &String)>> = BTreeMap::new();
    for ((found, id), wire) in operations.iter().zip(ids).zip(wires) {
        if let (Some(id), Some(node)) = (id, found.operation.get("operationId")) {
            same.entry(id).or_default().push((node, wire));
        }
    }
    for (id, operations) in same.into_iter().filter(|(_, operations)| operations.len() > 1) {
        let message = format!("{} operations share the `operationId` `{id}`", operations.len());
        let diagnostic = Diagnostic::warning(codes::operation::OPERATION_ID, message);
        let diagnostic = operations.into_iter().fold(diagnostic, |diagnostic, (node, wire)| {
            if wire == id {
                diagnostic.at(node.span(), "keeps the name")
            } else {
                diagnostic.at(node.span(), format!("named `{wire}` instead"))
            }
        });
        lowering.diagnostics.push(diagnostic.help(
            "give each operation a unique `operationId`, or set `keep-repeated-ids = \"/\"` in \
             `counterpart.toml` so that the operation with the shortest path keeps it",
        ));
    }
}

/// `GET /v1/bundles/{id}` becomes `getV1BundlesId`.
fn by_place(method: Method, path: &str) -> String {
    let words = pascal(path.trim_matches('/'));
    let words = if path.trim_matches('/').is_empty() { "Root" } else { &words };
    format!("{}{words}", method.as_str().to_ascii_lowercase())
}
