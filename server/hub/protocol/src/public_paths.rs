//! The annotation of a catalogue entry that lists the paths of its backend which need no token.

/// The name of the annotation with the public paths of a backend. Its value is a list of prefixes,
/// separated by commas. Without the annotation, no path is public.
///
/// A path is not public if a backend might resolve it to another one: if it contains `..`, `\` or
/// `;`, or a percent-encoded `.`, `/`, `\`, `;`, `%` or control character below 32.
pub const PUBLIC_PATHS: &str = "providers.kedge.faros.sh/public-paths";
