//! Finds `.` and `..` in paths, which lead out of a directory or a base URL once they're resolved.

/// A segment that names no resource of its own.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DotSegment {
    /// `.`
    Current,
    /// `..`
    Parent,
}

impl DotSegment {
    /// Reads one percent-encoded segment as a URL parser does, so `%2e.` is `..`.
    pub fn of_url(segment: &str) -> Option<Self> {
        let is_any =
            |spellings: &[&str]| spellings.iter().any(|own| segment.eq_ignore_ascii_case(own));
        if is_any(&[".", "%2e"]) {
            return Some(Self::Current);
        }
        is_any(&["..", ".%2e", "%2e.", "%2e%2e"]).then_some(Self::Parent)
    }

    fn of_decoded(segment: &[u8]) -> Option<Self> {
        match segment {
            b"." => Some(Self::Current),
            b".." => Some(Self::Parent),
            _ => None,
        }
    }
}

/// Returns the dot segments that any program could find in a decoded path: some split it at `\`
/// too, or drop what follows a `;`.
pub fn find(decoded: &[u8]) -> impl Iterator<Item = DotSegment> {
    let segments = decoded.split(|byte| matches!(byte, b'/' | b'\\'));
    segments
        .filter_map(|segment| DotSegment::of_decoded(segment.split(|byte| *byte == b';').next()?))
}

/// Returns true if a server has to refuse this decoded path parameter, because it has a `..`.
///
/// A `.` stays within its directory, and occurs in real values such as `./configure`.
pub fn has_parent(decoded: &str) -> bool {
    find(decoded.as_bytes()).any(|segment| segment == DotSegment::Parent)
}

/// Returns true if a server has to refuse this decoded value for the rest of a path. `Path::join`
/// would drop its base for such a value.
pub fn is_absolute(decoded: &str) -> bool {
    decoded.starts_with(['/', '\\'])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_whole_segment_of_two_dots_is_a_parent() {
        for value in ["..", "../a", "a/..", "a/../b", "..\\a", "a\\..", "..;x/a", "/.."] {
            assert!(has_parent(value), "{value}");
        }
        for value in ["", ".", "./configure", "...", "main...dev", "a..", "..a/b", "%2e%2e", ";.."]
        {
            assert!(!has_parent(value), "{value}");
        }
    }

    #[test]
    fn a_url_parser_decodes_dots_but_not_separators() {
        let found = [".", "%2E", "..", ".%2e", "..%2F", "..;", "%"].map(DotSegment::of_url);
        let [current, parent] = [DotSegment::Current, DotSegment::Parent].map(Some);
        assert_eq!(found, [current, current, parent, parent, None, None, None]);
    }
}
