//! The paths of a backend that can be called without a token.

use crate::catalogue::Listing;
use counterpart::server::Call;
use hub::problem::Unauthenticated;

/// Parts of a path that some servers resolve before they choose a route, in lower case. `%25` can
/// hide any of the others, and parsers of URLs drop control characters, which begin with `%0` or
/// `%1`.
const AMBIGUOUS: [&str; 10] = ["..", "\\", ";", "%2e", "%2f", "%5c", "%3b", "%25", "%0", "%1"];

/// Refuses a request without a token, unless its path is public. `path` is the part after the name
/// of the provider, as it was sent.
pub(in crate::handlers) fn require_public_or_token(
    call: &Call,
    provider: &Listing,
    path: &str,
) -> Result<(), Unauthenticated> {
    if call.caller().is_anonymous() && !is_public(provider.public_paths(), path) {
        return Err(Unauthenticated::because("this path of the provider needs a token"));
    }
    Ok(())
}

/// Whether a path, as it was sent, begins with one of the prefixes in a list such as
/// `/hooks, /ws/connect`.
pub(super) fn is_public(prefixes: &str, path: &str) -> bool {
    let lower_case = path.to_ascii_lowercase();
    if AMBIGUOUS.iter().any(|part| lower_case.contains(part)) {
        return false;
    }
    let path = path.trim_prefix('/');
    let mut prefixes = prefixes.split(',').map(str::trim).filter(|prefix| !prefix.is_empty());
    prefixes.any(|prefix| {
        let prefix = prefix.trim_matches('/');
        prefix.is_empty()
            || path
                .strip_prefix(prefix)
                .is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
    })
}

#[cfg(test)]
mod tests {
    use super::is_public;

    #[test]
    fn prefixes_match_whole_segments() {
        let prefixes = "/hooks, ws/connect/,";
        for path in
            ["/hooks", "hooks", "/hooks/", "/hooks/a%20b/c.json", "/ws/connect", "/ws/connect/1"]
        {
            assert!(is_public(prefixes, path), "{path}");
        }
        for path in ["", "/", "/hooksx", "/Hooks", "/ws", "/x/hooks", "//hooks", "/%68ooks"] {
            assert!(!is_public(prefixes, path), "{path}");
        }
        assert!(is_public("/", "/any") && is_public("/", ""));
        assert!(!is_public("", "/") && !is_public(" , ", "/any"));
    }

    #[test]
    fn paths_that_could_leave_the_prefix_are_not_public() {
        for rest in [
            "../a",
            "%2e%2E/a",
            ".%2e/a",
            "a%2Fb",
            "a\\b",
            "a%5Cb",
            "a;b",
            "a%3Bb",
            "%252e%252e/a",
            ".%09./a",
        ] {
            assert!(!is_public("/hooks", &format!("/hooks/{rest}")), "{rest}");
        }
    }
}
