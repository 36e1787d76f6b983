//! The annotation of a catalogue entry that lists the paths of its backend which need no token.

/// The name of the annotation with the public paths of a backend. Its value is a list of prefixes,
/// separated by commas. Without the annotation, no path is public.
///
/// A path is not public if a backend might resolve it to another one: if it contains `..`, `\` or
/// `;`, or a percent-encoded `.`, `/`, `\`, `;`, `%` or control character below 32.
pub const PUBLIC_PATHS: &str = "providers.kedge.faros.sh/public-paths";

/// Returns true if the annotation's value looks like a pattern, such as `/hooks/*`, or has another
/// separator than commas. It's matched literally, so it doesn't open the intended paths.
pub fn has_invalid_prefix(public_paths: &str) -> bool {
    let is_invalid = |character: char| character.is_whitespace() || "*?;".contains(character);
    public_paths.split(',').any(|prefix| prefix.trim().contains(is_invalid))
}

/// Describes the mistake that [`has_invalid_prefix`] finds.
pub const INVALID_PREFIX: &str = "a prefix in the `providers.kedge.faros.sh/public-paths` \
    annotation contains `*`, `?`, `;` or whitespace, so it doesn't open the intended paths; list \
    plain prefixes, such as `/hooks, /ws`";

#[cfg(test)]
mod tests {
    use super::has_invalid_prefix;

    #[test]
    fn patterns_and_other_separators_are_invalid() {
        for value in ["/hooks/*", "/a, *", "/hooks /ws", "/hooks\n/ws", "/hooks;/ws", "/a?b=1"] {
            assert!(has_invalid_prefix(value), "{value}");
        }
        for value in ["", "/", " /hooks,\n ws/connect/, "] {
            assert!(!has_invalid_prefix(value), "{value}");
        }
    }
}
