//! Checking a request before it is sent, with the code that servers use.

use crate::message::draft::{Draft, Payload};
use crate::message::fields::{Fields, Sources};
use crate::message::media::choose;
use crate::message::received::{Message, Received};
use crate::message::{Reader, RequestSpec};
use http::header::COOKIE;

/// A sentence for each violation of the contract. A streamed body is not checked, because it can
/// only be read once.
pub(super) fn violations(
    spec: &RequestSpec,
    draft: &Draft,
    mut check: fn(&mut Reader<'_>),
) -> Vec<String> {
    let media_type = draft.media_type.as_deref().unwrap_or_default();
    let declared = spec.body().map_or(&[][..], |body| body.media);
    let media = choose(media_type, declared).unwrap_or(0);
    let received = match (&draft.payload, declared.get(media)) {
        (Payload::Whole(bytes), Some(media)) => Received::whole(bytes.clone(), media, media_type),
        _ => Ok(Received::Absent),
    };
    let received = match received {
        Ok(received) => received,
        Err(reason) => return vec![format!("the body {reason}")],
    };
    let mut headers = draft.headers.clone();
    headers.extend(draft.cookies.parse().ok().map(|cookies| (COOKIE, cookies)));
    let path = |name: &str| draft.path.iter().find(|(own, _)| *own == name).map(|(_, raw)| &**raw);
    let sources =
        Sources { method: spec.method, path: &path, query: &draft.query, headers: &headers };
    let fields = Fields::read(spec.fields, &sources);
    Message { status: 0, variant: 0, fields, media, received }
        .visit(&mut check)
        .sentences(spec.fields)
}
