//! Converts Swagger 2.0 to OpenAPI 3.0, so that no later stage knows the older version.
//!
//! 1. `references` finds the target of each reference in the original files.
//! 2. `plan` walks the contract from its root, and decides on a replacement for each object. Only a
//!    reference reveals whether an object in another file is a schema, a parameter or a response.
//! 3. `write` copies each file with these replacements, and points the references at the new places
//!    of their targets.
//!
//! Values keep their positions, and a new value has the position of the one from which it was
//! derived. Invalid values are copied unchanged, so that lowering reports them. `invalid` reports
//! those that have no place in the copy.

mod body;
mod invalid;
mod operation;
mod parameter;
mod plan;
mod references;
mod root;
mod schema;
mod value;
mod write;

use super::findings::Fault;
use super::{Document, Identity, Node, Workspace};
use counterpart_diagnostic::{Diagnostic, Diagnostics, SourceId, Span, codes};
use std::collections::HashMap;

/// The target of each reference whose text is not enough to find it, or the diagnostic for a
/// missing one.
///
/// The conversion can link two files between which there is no known relative path, and a missing
/// target must be reported with the names of the original.
pub(super) type Targets = HashMap<Identity, Result<Identity, Box<Diagnostic>>>;

pub(super) struct Converted {
    pub(super) documents: HashMap<SourceId, Document>,
    pub(super) targets: Targets,
}

pub(super) fn is_swagger_2(root: Node<'_>) -> bool {
    let version = root.get("swagger").and_then(Node::scalar_text);
    matches!(version, Some("2" | "2.0" | "2.0.0")) && root.get("openapi").is_none()
}

/// Converts all documents. Returns `None` and adds an error if the result exceeds a limit.
pub(super) fn convert(workspace: &Workspace, diagnostics: &mut Diagnostics) -> Option<Converted> {
    let converted = plan::Plan::make(workspace).and_then(|mut plan| {
        diagnostics.extend(std::mem::take(&mut plan.diagnostics));
        write::documents(workspace, &plan)
    });
    converted.map_err(|Fault(fault)| diagnostics.push(*fault)).ok()
}

/// Each media type gets a copy of its schema, so a small document can have a huge conversion.
fn too_large(place: Span) -> Fault {
    Diagnostic::error(
        codes::load::LIMIT,
        "the contract is too large after conversion to OpenAPI 3.0",
    )
    .at(place, "limit exceeded here")
    .help("list fewer media types, or move schemas to `definitions`")
    .into()
}
