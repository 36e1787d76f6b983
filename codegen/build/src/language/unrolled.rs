//! Decides whether a crate can keep the unrolled form of a self-refining schema (CP1152).
//!
//! A `v4` client requires its requests and errors to be `Send`, and rustc can't prove that for a
//! hundred nested types within its default limit. Such a crate gets finite types. Any other crate
//! compiles with the unrolled ones, so programs may depend on them.

use std::collections::HashSet;

use counterpart_diagnostic::{Diagnostics, LossKind, Span};
use counterpart_emit::{Layout, Sides};
use counterpart_model::interface::Difference;
use counterpart_model::references::{in_error, in_media, in_problem, in_shape, in_type};
use counterpart_model::{Contract, ErrorKind, OneWay, Shape, TypeId};
use counterpart_openapi::Options;

use crate::build::Build;

/// Returns true if the code goes into the user's own crate. That crate may have raised its
/// `recursion_limit`, so it keeps the unrolled types.
pub(super) fn is_for_build_script(build: &Build) -> bool {
    // `check` and `publish` also use the module layout, but report on a generated crate.
    build.layout == Layout::Modules && !build.is_judged
}

/// Returns true if a client's requests or errors contain an unrolled schema.
pub(super) fn breaks_client(
    contract: &Contract,
    diagnostics: &Diagnostics,
    options: &Options,
    sides: Sides,
) -> bool {
    let unrolled: HashSet<Span> = diagnostics
        .lost_parts()
        .filter(|loss| loss.kind == LossKind::Recursion)
        .filter_map(|loss| Some(loss.cause.as_ref()?.labels.first()?.span))
        // Types from another crate have to match that crate.
        .filter(|span| !options.schema_files.contains(&span.source))
        .collect();
    if unrolled.is_empty() || !options.differences.contains(&Difference::OwnedCalls) {
        return false;
    }

    let mut waiting = request_and_error_types(contract, sides);
    let mut seen = HashSet::new();
    while let Some((id, usage)) = waiting.pop() {
        let definition = contract.types.get(id);
        if unrolled.contains(&definition.origin.span) {
            return true;
        }
        if seen.insert((id, usage)) {
            let mut shape = definition.shape.clone();
            if let (Shape::Object(object), Usage::Request) = (&mut shape, usage) {
                object.members.retain(|member| member.one_way != Some(OneWay::ReadOnly));
            }
            in_shape(&mut shape, &mut |inner| waiting.push((*inner, usage)));
        }
    }
    false
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Usage {
    Request,
    Error,
}

fn request_and_error_types(contract: &Contract, sides: Sides) -> Vec<(TypeId, Usage)> {
    let operations = contract.operations.iter().filter(|_| sides != Sides::Server);
    // A server's webhook sender is a client too.
    let webhooks = contract.webhooks.operations.iter().filter(|_| sides != Sides::Client);

    let mut types = Vec::new();
    for mut operation in operations.chain(webhooks).cloned() {
        let visit = &mut |id: &mut TypeId| types.push((*id, Usage::Request));
        operation.parameters.iter_mut().for_each(|parameter| in_type(&mut parameter.ty, visit));
        in_media(operation.body.iter_mut().flat_map(|body| &mut body.media), visit);

        let visit = &mut |id: &mut TypeId| types.push((*id, Usage::Error));
        for case in &mut operation.errors {
            in_error(case, visit);
            if let ErrorKind::Coded(id) = case.kind
                && let Some(problem) = contract.problems.get(id.0 as usize)
            {
                in_problem(&mut problem.clone(), visit);
            }
        }
    }
    types
}
