//! Warns about valid operations that probably describe something other than what their server
//! does, so that a client would lose data or fail.
//!
//! Frameworks write such documents. Following the document is still the only safe choice, so each
//! warning offers the overlay that leads to the right type. A generated server does what its
//! document says, so nothing is reported without a client.

// How the files fit together:
//
// This file runs these checks on each operation:
//
// - `uploads.rs` finds uploads with no place for the file's bytes, such as a file in a JSON body.
// - `streams.rs` finds a stream whose `schema` describes the whole event or an array of all items.
// - `responses.rs` finds a `default` response that's the only success but has an error's schema.
//
// `objects.rs` runs separately, and finds nullable request objects without properties, which some
// frameworks write for any nullable type.

pub(super) mod objects;
mod responses;
mod streams;
mod uploads;

use super::context::Lowering;
use super::operation::{Draft, Site};
use super::{overlay, skipped};
use counterpart_diagnostic::{Diagnostic, LossKind};
use counterpart_document::load::Node;
use counterpart_model::{Media, Operation, Origin};

/// An operation's model, and its object in the document.
#[derive(Clone, Copy)]
struct Subject<'o, 'a> {
    operation: &'o Operation,
    node: Node<'a>,
}

impl Subject<'_, '_> {
    fn report(self, lowering: &mut Lowering<'_>, kind: LossKind, warning: Diagnostic) {
        let Operation { method, path, .. } = self.operation;
        let name = skipped::operation_name(self.node, method.as_str(), &path.text);

        // Operations can share a body or a response.
        let is_new = !lowering.diagnostics.iter().any(|known| *known == warning);
        lowering.diagnostics.mark_loss(kind, name, Some(warning.clone()));
        if is_new {
            lowering.diagnostics.push(warning);
        }
    }
}

/// Checks the lowered operations. `sites` also has those outside the selection.
pub(super) fn check<'a>(lowering: &mut Lowering<'a>, drafts: &[Draft<'a>], sites: &[Site<'a>]) {
    if !lowering.options.has_client() {
        return;
    }

    let errors = responses::error_schemas(lowering, sites);
    for Draft { operation, .. } in drafts.iter().filter(|draft| !draft.is_webhook) {
        let workspace = lowering.resolver.workspace();
        let Some(node) = overlay::node_at(workspace, &operation.origin) else { continue };
        let subject = Subject { operation, node };

        if let Some(body) = &operation.body {
            let media = written_media(lowering, &body.origin, &body.media);
            uploads::check(lowering, subject, &media);
            streams::check(lowering, subject, &media);
        }
        for response in &operation.responses {
            let media = written_media(lowering, &response.origin, &response.media);
            streams::check(lowering, subject, &media);
            responses::check_error_as_result(lowering, subject, &media, &errors);
        }
    }
}

/// A media type's model, and its object in the document.
#[derive(Clone, Copy)]
struct WrittenMedia<'o, 'a> {
    model: &'o Media,
    node: Node<'a>,
}

fn written_media<'o, 'a>(
    lowering: &Lowering<'a>,
    body: &Origin,
    media: &'o [Media],
) -> Vec<WrittenMedia<'o, 'a>> {
    let body = overlay::node_at(lowering.resolver.workspace(), body);
    let written = |model: &'o Media| {
        Some(WrittenMedia { model, node: body?.get("content")?.get(&model.media_type)? })
    };
    media.iter().filter_map(written).collect()
}
