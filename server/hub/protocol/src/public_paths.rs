//! The annotation of a catalogue entry that lists the paths of its backend which need no token.

use kube::core::ObjectMeta;

/// The name of the annotation with the public paths of a backend. Its value is a list of prefixes,
/// separated by commas.
///
/// A path is not public if a backend might resolve it to another one: if it contains `..`, `\` or
/// `;`, or a percent-encoded `.`, `/`, `\`, `;`, `%` or control character below 32.
pub const PUBLIC_PATHS: &str = "providers.kedge.faros.sh/public-paths";

/// The warning for a catalogue entry with a backend; `None` if the entry has the annotation
/// [`PUBLIC_PATHS`].
///
/// ```
/// use counterpart_hub_protocol::{PUBLIC_PATHS, open_backend_warning};
/// use kube::core::ObjectMeta;
///
/// let mut metadata = ObjectMeta::default();
/// assert!(open_backend_warning(&metadata).is_some());
/// metadata.annotations = Some([(PUBLIC_PATHS.to_owned(), String::new())].into());
/// assert_eq!(open_backend_warning(&metadata), None);
/// ```
pub fn open_backend_warning(entry: &ObjectMeta) -> Option<String> {
    if entry.annotations.as_ref().is_some_and(|annotations| annotations.contains_key(PUBLIC_PATHS))
    {
        return None;
    }
    Some(format!(
        "the catalogue entry lists no public paths, so a hub without `--closed-backends` lets \
         callers without a token reach the whole backend; list them in the annotation \
         `{PUBLIC_PATHS}`, or set it to \"\" for none"
    ))
}
