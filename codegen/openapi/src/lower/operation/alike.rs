//! Operations whose requests look the same, such as `GET /pets/{id}` and `GET /pets/{name}`.
//!
//! The server can only have one of them. The others are generated for clients.

use super::super::context::Lowering;
use super::super::path;
use super::super::x_counterpart::EXTENSION;
use super::site::{Found, Site};
use counterpart_diagnostic::{Diagnostic, codes};
use counterpart_model::{Method, Served};
use std::collections::BTreeMap;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    /// The server has it.
    Serves,
    /// Only clients have it. The server treats its requests as requests of the operation at this
    /// index.
    ForClients(usize),
    /// It is skipped in favour of the operation at this index.
    LeftOut(usize),
}

pub(super) fn roles(lowering: &Lowering<'_>, found: &[Found<'_>]) -> Vec<Role> {
    let keys: Vec<(Method, String)> =
        found.iter().map(|one| (one.method, path::shape(&one.template, &one.patterns))).collect();
    let mut serving: BTreeMap<&(Method, String), usize> = BTreeMap::new();
    for (index, (key, one)) in keys.iter().zip(found).enumerate() {
        // A path that is used as written takes precedence over one that was altered.
        let first = *serving.entry(key).or_insert(index);
        if !one.is_altered && found.get(first).is_some_and(|first| first.is_altered) {
            serving.insert(key, index);
        }
    }
    let policed = is_policed(lowering, found);
    let role = |(index, (key, one)): (usize, (&(Method, String), &Found<'_>))| {
        let first = serving.get(key).copied().unwrap_or(index);
        let same_path =
            found.get(first).is_some_and(|first| first.path.place() == one.path.place());
        match first == index {
            true => Role::Serves,
            false if policed || same_path => Role::LeftOut(first),
            false => Role::ForClients(first),
        }
    };
    keys.iter().zip(found).enumerate().map(role).collect()
}

/// Returns whether the document uses `x-counterpart`. Its rules, such as permissions, apply to
/// operations of a server, so they would be lost for an operation that only clients have.
fn is_policed(lowering: &Lowering<'_>, found: &[Found<'_>]) -> bool {
    lowering.root.get(EXTENSION).is_some()
        || found.iter().any(|one| one.operation.get(EXTENSION).is_some())
}

pub(super) fn left_out(lowering: &mut Lowering<'_>, one: &Found<'_>, first: &Site<'_>) {
    let text = format!(
        "`{} {}` has the same path as another operation",
        one.method.as_str(),
        one.template.text
    );
    lowering.diagnostics.push(
        Diagnostic::skipped(codes::operation::PATH_CONFLICT, text)
            .at(one.path.place(), "skipped")
            .at(first.path_span, "same path, apart from parameter names"),
    );
}

pub(super) fn for_clients(
    lowering: &mut Lowering<'_>,
    site: &Site<'_>,
    first: &Site<'_>,
) -> Served {
    let own = &site.names.wire;
    let serving = &first.names.wire;
    lowering.diagnostics.push(
        Diagnostic::unsupported(
            codes::operation::PATH_CONFLICT,
            format!(
                "`{own}` is generated for clients only: the server routes its requests to \
                 `{serving}`"
            ),
        )
        .at(site.path_span, "same path as another operation")
        .at(first.path_span, "this operation handles the requests"),
    );
    Served::By(serving.clone())
}
