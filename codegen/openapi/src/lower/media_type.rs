//! Classifies media types.

use counterpart_core::media_type::{is_token, lowercase_essence};
use counterpart_model::{Content, Media};

/// How a body is decoded.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Family {
    Json,
    Form,
    Multipart,
    Xml,
    Text,
    Bytes,
    EventStream,
    /// One JSON value per line.
    JsonLines,
    /// A range such as `*/*`. The schema determines the format.
    Any,
}

/// The type and subtype in lower case, without parameters. `None` if the media type is invalid.
pub(super) fn essence(text: &str) -> Option<String> {
    let essence = lowercase_essence(text);
    let (kind, subtype) = essence.split_once('/')?;
    (is_token(kind) && is_token(subtype)).then_some(essence)
}

pub(super) fn family(essence: &str) -> Family {
    let (kind, subtype) = essence.split_once('/').unwrap_or((essence, ""));
    match (kind, subtype) {
        (_, "json") => Family::Json,
        ("application", "x-www-form-urlencoded") => Family::Form,
        ("multipart", _) => Family::Multipart,
        ("text", "event-stream") => Family::EventStream,
        (
            "application" | "text",
            "jsonl" | "x-ndjson" | "ndjson" | "json-seq" | "x-jsonlines" | "jsonlines",
        ) => Family::JsonLines,
        ("application" | "text", "xml") => Family::Xml,
        ("*" | "application", "*") => Family::Any,
        (_, subtype) if subtype.ends_with("+json") => Family::Json,
        (_, subtype) if subtype.ends_with("+xml") && kind != "image" => Family::Xml,
        ("text", _) | ("application", "yaml" | "x-yaml" | "javascript" | "graphql" | "sql") => {
            Family::Text
        }
        (_, subtype) if subtype.ends_with("+yaml") => Family::Text,
        _ => Family::Bytes,
    }
}

/// Words for the name of an enum variant: `acme v1 json` for `application/vnd.acme.v1+json`.
pub(super) fn words(essence: &str) -> String {
    let (kind, subtype) = essence.split_once('/').unwrap_or((essence, ""));
    let subtype = subtype.trim_start_matches("x-").trim_start_matches("vnd.");
    match (kind, subtype) {
        ("*", _) => "any".to_owned(),
        (kind, "*") => format!("any {kind}"),
        (_, "octet-stream") => "bytes".to_owned(),
        (_, "www-form-urlencoded") => "form".to_owned(),
        ("multipart", "form-data") => "multipart".to_owned(),
        ("text", "plain") => "text".to_owned(),
        (_, subtype) => subtype.to_owned(),
    }
}

/// Returns true for content that may be a stream, such as a file or events.
pub(super) fn may_be_stream(media: &Media) -> bool {
    matches!(
        media.content,
        Content::Bytes | Content::Multipart(_) | Content::EventStream(_) | Content::JsonLines(_)
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn families() {
        let shown = |text: &str| essence(text).map(|essence| family(&essence));
        assert_eq!(shown("Application/JSON; charset=utf-8"), Some(Family::Json));
        assert_eq!(shown("application/vnd.acme.v1+json"), Some(Family::Json));
        assert_eq!(shown("application/problem+xml"), Some(Family::Xml));
        assert_eq!(shown("image/svg+xml"), Some(Family::Bytes));
        assert_eq!(shown("text/csv"), Some(Family::Text));
        assert_eq!(shown("image/*"), Some(Family::Bytes));
        assert_eq!(shown("*/*"), Some(Family::Any));
        assert_eq!(shown("application/x-ndjson"), Some(Family::JsonLines));
        assert_eq!(shown("json"), None);
        assert_eq!(shown("a b/c"), None);
    }
}
