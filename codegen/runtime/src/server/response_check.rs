//! Checking that the contract documents the response of a handler.

use super::context::Context;
use super::response::HandlerResponse;
use super::surface::Precheck;
use crate::message::ResponseSpec;
use crate::message::draft::{Draft, Payload};
use crate::message::fields::{Fields, Sources};
use crate::message::media::choose;
use crate::message::received::{Message, Received};

/// Whether the contract documents this response. The reasons for which it does not are logged.
pub(super) fn is_valid(
    context: &Context,
    response: &HandlerResponse,
    documented: &'static [ResponseSpec],
    decode: Precheck,
) -> bool {
    let draft = &response.draft;
    let violations = match documented_response(draft, documented) {
        None => vec!["the operation does not document this status".to_owned()],
        Some(_) if !draft.faults.is_empty() => draft.faults.clone(),
        Some(found) if context.checks_responses => violations(draft, found, decode),
        Some(_) => Vec::new(),
    };
    if !violations.is_empty() {
        tracing::error!(
            status = draft.status,
            ?violations,
            "the response of the handler violates the contract"
        );
    }
    violations.is_empty()
}

/// The documented response with this status and code, and its index.
fn documented_response(
    draft: &Draft,
    documented: &'static [ResponseSpec],
) -> Option<(usize, &'static ResponseSpec)> {
    let fit = |spec: &ResponseSpec| {
        if spec.code == draft.code { spec.statuses.fit(draft.status) } else { 0 }
    };
    let found = documented.iter().enumerate().rev().max_by_key(|(_, spec)| fit(spec));
    found.filter(|(_, spec)| fit(spec) > 0)
}

/// Reads a response as a client does. Streams are not checked.
fn violations(
    draft: &Draft,
    (variant, spec): (usize, &'static ResponseSpec),
    decode: Precheck,
) -> Vec<String> {
    let media_type = draft.media_type.as_deref().unwrap_or_default();
    let media = choose(media_type, spec.media()).unwrap_or(0);
    let received = match (&draft.payload, spec.media().get(media)) {
        (Payload::Whole(bytes), Some(media)) => Received::whole(bytes.clone(), media, media_type),
        _ => Ok(Received::Absent),
    };
    let received = match received {
        Ok(received) => received,
        Err(reason) => return vec![format!("the body {reason}")],
    };
    let fields =
        Fields::read(spec.fields, &Sources { path: &[], query: "", headers: &draft.headers });
    let message = Message { status: draft.status, variant, fields, media, received };
    message.visit(&mut |reader| decode(reader)).sentences(spec.fields)
}
