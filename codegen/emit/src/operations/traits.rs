//! The usual traits of requests, responses and errors.

use counterpart_model::{Content, Media, Part};

/// The attributes of a type with these bodies. Files and streams can be read only once, so they
/// rule out all traits.
pub(super) fn derives<'m>(traits: &str, media: impl IntoIterator<Item = &'m Media>) -> Vec<String> {
    let has_them = media.into_iter().all(|media| is_in_memory(&media.content));
    has_them.then(|| format!("#[derive({traits})]")).into_iter().collect()
}

fn is_in_memory(content: &Content) -> bool {
    let is_file = |part: &Part| {
        matches!(part.content, Content::Bytes | Content::Multipart(_) | Content::Empty)
    };
    match content {
        Content::Json(_)
        | Content::Form { .. }
        | Content::Xml { .. }
        | Content::Text(_)
        | Content::Empty => true,
        Content::Multipart(parts) => !parts.iter().any(is_file),
        Content::Bytes | Content::EventStream(_) | Content::JsonLines(_) => false,
    }
}
