//! A redirect that declares the file it points to as its own content.
//!
//! Clients don't follow redirects, and a redirect's own body is at most a short text or a web page.
//! So the response gets a `Location` header in place of that content.

use counterpart_document::load::Node;
use counterpart_model::{
    Content, Docs, HeaderField, Kind, Media, Name, Presence, Response, Status, Text, Type,
};

use crate::lower::media_type::essence;

/// Repairs a successful response, if it's such a redirect. `written` is its object in the document.
pub(super) fn replace_file(response: &mut Response, written: Node<'_>) {
    let is_redirect =
        matches!(response.status, Status::Exact(301..=303 | 307 | 308) | Status::Range(3));
    if !is_redirect || !response.media.iter().any(|media| is_file(media, written)) {
        return;
    }

    // JSON next to a file is another format of the target. Expecting it would fail each call whose
    // redirect has no body.
    (response.media, response.choice) = (Vec::new(), None);
    if !response.headers.iter().any(|header| header.name.rust == "location") {
        response.headers.push(HeaderField {
            name: Name::new("Location", "location"),
            docs: Docs { summary: Some("The file's URL.".to_owned()), description: None },
            ty: Type::Text(Text::default()),
            kind: Kind::Text,
            explode: false,
            presence: Presence::Optional,
        });
    }
}

fn is_file(media: &Media, response: Node<'_>) -> bool {
    let schema = || response.get("content")?.get(&media.media_type)?.get("schema");
    match essence(&media.media_type).as_deref() {
        Some("text/html" | "text/plain") => false,
        Some("*/*") if schema().is_none() => false,
        _ => matches!(media.content, Content::Bytes | Content::Text(_)),
    }
}
