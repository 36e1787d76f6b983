//! Path parameters whose values have several segments, such as `projects/7/notes/2`.
//!
//! Such a value keeps its slashes. It still cannot leave its place in the path: `?` and `#` are
//! encoded, and segments that a URL parser or a server would resolve are refused.

use super::percent::{Keep, Plus, decode, decode_bytes, push};
use super::template::{Part, parts};
use super::{Parameter, RequestSpec};
use counterpart_core::guards::dot_segments;
use counterpart_core::path_template::PathTemplate;
use std::fmt::Write;

/// The pattern of a value with any number of segments.
const ANY: &str = "**";

/// Encodes a value whose segments have to match a pattern. The error completes a sentence about the
/// parameter.
pub(super) fn encode(parameter: &Parameter, pattern: &str, value: &str) -> Result<String, String> {
    // The ids of Azure's resources begin with the slash that their templates have too.
    let value = value.strip_prefix('/').filter(|_| parameter.reserved).unwrap_or(value);
    if value.is_empty() {
        return Ok(String::new());
    }
    if value.split('/').any(str::is_empty) {
        return Err("must not contain an empty segment".to_owned());
    }
    if pattern != ANY && !matches(pattern, value) {
        return Err(format!("must have the form `{pattern}`"));
    }

    let mut encoded = String::new();
    for segment in value.split('/') {
        if !encoded.is_empty() {
            encoded.push('/');
        }
        if parameter.reserved {
            push_with_escapes(&mut encoded, segment);
        } else {
            push(&mut encoded, segment, Keep::Unreserved);
        }
    }
    Ok(encoded)
}

/// Returns true if an encoded path has `.` or `..` as a segment, for any server: some decode the
/// path before they split it.
pub(super) fn has_dot_segment(path: &str) -> bool {
    let decoded = decode_bytes(path.as_bytes(), Plus::Itself);
    let bytes = decoded.as_deref().unwrap_or(path.as_bytes());
    dot_segments::find(bytes).next().is_some()
}

/// Returns true if no request has one segment in place of each parameter.
#[cfg(feature = "server")]
pub(crate) fn has_fixed_pattern(request: &RequestSpec) -> bool {
    request.fields.iter().any(|field| field.segments.is_some_and(|pattern| pattern != ANY))
}

/// The path of a request with such a parameter, without its query, and the parameters for its
/// variables.
///
/// `None` for other requests, and if a parameter shares its segment with other text than a final
/// `:verb`.
pub(crate) fn template_of(request: &RequestSpec) -> Option<(PathTemplate, Vec<&'static str>)> {
    request.fields.iter().find(|field| field.segments.is_some())?;

    let path = request.path.split_once('?').map_or(request.path, |(path, _)| path);
    let mut text = String::new();
    let mut names = Vec::new();
    for part in parts(path) {
        match part {
            Part::Literal(literal) => text.push_str(literal),
            Part::Parameter(name) => {
                // Nothing would tell where the first of two values of any length ends.
                let is_clear = |pattern: &&str| *pattern != ANY || !text.contains(ANY);
                let pattern = request.segments_of(name).filter(is_clear).unwrap_or("*");
                write!(text, "{{v{}={pattern}}}", names.len()).ok()?;
                names.push(name);
            }
        }
    }
    Some((PathTemplate::parse(&text).ok()?, names))
}

fn matches(pattern: &str, value: &str) -> bool {
    let template = PathTemplate::parse(&format!("/{{value={pattern}}}"));
    template.is_ok_and(|template| template.capture(&format!("/{value}")).is_some())
}

/// Appends a segment that may be percent-encoded already.
fn push_with_escapes(out: &mut String, segment: &str) {
    let is_encoded = decode(segment, Plus::Itself).is_some();
    for (index, piece) in segment.split('%').enumerate() {
        if index > 0 {
            out.push_str(if is_encoded { "%" } else { "%25" });
        }
        push(out, piece, Keep::ReservedInPath);
    }
}
