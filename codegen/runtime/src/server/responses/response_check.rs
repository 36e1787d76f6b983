//! Checking that the contract documents the response of a handler.

use super::response::HandlerResponse;
use crate::message::draft::{Draft, Payload};
use crate::message::fields::{Fields, Sources};
use crate::message::media::choose_lenient;
use crate::message::received::{Message, Received};
use crate::message::{Format, InternalCause, ResponseSpec};
use crate::server::context::Context;
use crate::server::refusals::rejection::Rejection;
use crate::server::refusals::response_text;
use crate::server::surface::{Fault, Precheck};
use bytes::Bytes;

/// Users' filters of logs name this target, so it does not follow the path of the module.
const LOG_TARGET: &str = "counterpart::server::response_check";

/// Rejects a response that the contract does not document, and logs the reasons.
pub(crate) fn check_response(
    context: &Context,
    response: &HandlerResponse,
    documented: &'static [ResponseSpec],
    decode: Precheck,
) -> Result<(), Rejection> {
    let draft = &response.draft;
    let violations = match documented_response(draft, documented) {
        None => vec!["the operation does not document this status".to_owned()],
        Some(_) if !draft.faults.is_empty() => draft.faults.clone(),
        Some(found) if context.checks_responses => violations(draft, found, decode),
        Some(_) => Vec::new(),
    };
    if violations.is_empty() { Ok(()) } else { Err(reject(draft.status, &violations)) }
}

#[cold]
fn reject(status: u16, violations: &[String]) -> Rejection {
    let reason = "the response of the handler violates the contract";
    tracing::error!(target: LOG_TARGET, status, ?violations, "{reason}");
    let cause = format!("{reason}: status {status}: {}", violations.join("; "));
    Rejection::fault(Fault::Answer, response_text::INTERNAL).caused_by(InternalCause::new(cause))
}

/// The documented response with this status and code, and its index.
fn documented_response(
    draft: &Draft,
    documented: &'static [ResponseSpec],
) -> Option<(usize, &'static ResponseSpec)> {
    let fit = |spec: &ResponseSpec| {
        if spec.code == draft.code { spec.statuses.fit(draft.status) } else { 0 }
    };
    let fitting = documented.iter().enumerate().filter(|(_, spec)| fit(spec) > 0);
    fitting.reduce(|best, next| if fit(next.1) > fit(best.1) { next } else { best })
}

/// Reads a response as a client does. Streams are not checked.
fn violations(
    draft: &Draft,
    (variant, spec): (usize, &'static ResponseSpec),
    decode: Precheck,
) -> Vec<String> {
    let payload = match &draft.payload {
        Payload::Whole(bytes) => Payload::Whole(bytes.clone()),
        Payload::None | Payload::Stream(_) => Payload::None,
    };
    match as_message(draft, payload, variant, spec) {
        Ok(message) => message.visit(&mut |reader| decode(reader)).sentences(spec.fields),
        Err(reason) => vec![reason],
    }
}

/// A response as a client receives it, if the client takes it for the variant with this
/// description.
pub(crate) fn as_message(
    draft: &Draft,
    payload: Payload,
    variant: usize,
    spec: &'static ResponseSpec,
) -> Result<Message, String> {
    let media_type = draft.media_type.as_deref().unwrap_or_default();
    let media = choose_lenient(draft.media_type.as_deref(), spec.media()).unwrap_or(0);
    let whole = |bytes, media| {
        Received::whole(bytes, media, media_type).map_err(|reason| format!("the body {reason}"))
    };
    let received = match (payload, spec.media().get(media)) {
        (_, Some(media)) if matches!(media.format, Format::Empty) => whole(Bytes::new(), media)?,
        (Payload::Whole(bytes), Some(media)) => whole(bytes, media)?,
        (Payload::Stream(body), Some(media)) if media.format.is_streamed() => {
            Received::streamed(body, Some(media_type))
        }
        _ => Received::Absent,
    };

    let fields = Fields::read(spec.fields, &Sources::of_headers(&draft.headers));
    Ok(Message { status: draft.status, variant, fields, media, received })
}
