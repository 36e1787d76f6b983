//! Decides whether a crate can keep the unrolled form of a self-refining schema (CP1152).
//!
//! A client requires its requests and errors to be `Send`, and rustc can't prove that for a
//! hundred nested types within its default limit. A crate that can't be built without that client
//! gets finite types. Programs may depend on the unrolled types of any other crate, so it keeps
//! them and gets a higher limit. `recursive-types` overrides either default, and `init` enables it
//! for new crates.

use std::collections::HashSet;

use counterpart_diagnostic::{Diagnostics, LossKind, Span};
use counterpart_emit::{Layout, Sides};
use counterpart_model::references::{in_error, in_media, in_problem, in_shape, in_type};
use counterpart_model::{Contract, ErrorKind, OneWay, Shape, TypeId};
use counterpart_openapi::Options;

use crate::build::Build;

impl Build {
    /// Generates a recursive type instead of 100 nested ones for a schema that refines a reference
    /// to itself (CP1152), if a client uses it in a request or an error.
    #[must_use]
    pub fn recursive_types(mut self) -> Self {
        self.recursive_types = Some(true);
        self
    }
}

/// Returns the `recursive-types` setting, or its default for this kind of crate.
pub(super) fn wants_recursive_types(build: &Build) -> bool {
    build.recursive_types.unwrap_or_else(|| !has_workaround(build))
}

/// Returns true if a program can use the unrolled types even though they break the client.
///
/// It can disable the `client` feature of a crate with both sides, or some of an SDK's tags. With a
/// build script, it can raise its own `recursion_limit`.
fn has_workaround(build: &Build) -> bool {
    // `check` and `publish` also use the module layout, but report on a generated crate.
    let is_build_script = build.layout == Layout::Modules && !build.is_judged;
    build.sides == Sides::Both || build.is_sdk || is_build_script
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
    if unrolled.is_empty() || options.is_for_progenitor {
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
    // A server's webhook sender is a client too.
    let operations =
        if sides == Sides::Server { &contract.webhooks.operations } else { &contract.operations };

    let mut types = Vec::new();
    for mut operation in operations.iter().cloned() {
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
