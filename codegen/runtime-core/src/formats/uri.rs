//! `uri`, `uri-reference` (RFC 3986), `iri` and `iri-reference` (RFC 3987).

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

use crate::byte_set::ByteSet;
use crate::formats::ip_address::is_ipv6;

static SCHEME: ByteSet = ByteSet::ALPHANUMERIC.with(b"+-.");
/// Unreserved characters and sub-delimiters.
static HOST: ByteSet = ByteSet::ALPHANUMERIC.with(b"-._~!$&'()*+,;=");
static USER: ByteSet = HOST.with(b":");
static PATH: ByteSet = USER.with(b"@/");
/// The characters of a query or a fragment.
static QUERY: ByteSet = PATH.with(b"?");

/// Whether a string is a URI with a scheme, such as `https://example.com/a?b#c`.
pub fn is_uri(text: &str) -> bool {
    is_absolute(text, Characters::Ascii)
}

/// Whether a string is a URI, with a scheme or relative to another one.
pub fn is_uri_reference(text: &str) -> bool {
    is_reference(text, Characters::Ascii)
}

/// Whether a string is an IRI with a scheme: a URI that can contain non-ASCII characters.
pub fn is_iri(text: &str) -> bool {
    is_absolute(text, Characters::Unicode)
}

/// Whether a string is an IRI, with a scheme or relative to another one.
pub fn is_iri_reference(text: &str) -> bool {
    is_reference(text, Characters::Unicode)
}

/// Like [`is_uri`], but an IPv6 address can have a zone (RFC 6874), and the escaped bytes of a host
/// must be UTF-8.
pub fn is_zoned_uri(text: &str) -> bool {
    is_absolute(text, Characters::AsciiWithZones)
}

/// Like [`is_uri_reference`], with the hosts of [`is_zoned_uri`].
pub fn is_zoned_uri_reference(text: &str) -> bool {
    is_reference(text, Characters::AsciiWithZones)
}

/// The characters that need no escaping.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Characters {
    Ascii,
    AsciiWithZones,
    Unicode,
}

fn is_absolute(text: &str, characters: Characters) -> bool {
    is_usual(text) || is_any_absolute(text, characters)
}

/// Accepts the form `scheme://host/path?query#fragment` in one pass. The host has no escapes, and
/// may have a port.
fn is_usual(text: &str) -> bool {
    let ([first, ..], [b':', b'/', b'/', rest @ ..]) = SCHEME.split(text.as_bytes()) else {
        return false;
    };
    let (_, mut rest) = HOST.split(rest);
    if let [b':', port @ ..] = rest {
        rest = ByteSet::DIGITS.split(port).1;
    }
    // A path ends at the first `?`, and a query has all characters of a path.
    if let [b'/' | b'?', path_and_query @ ..] = rest {
        rest = after_query(path_and_query);
    }
    if let [b'#', fragment @ ..] = rest {
        rest = after_query(fragment);
    }
    first.is_ascii_alphabetic() && rest.is_empty()
}

/// Skips the ASCII characters and percent-encoded bytes that a query can have.
fn after_query(mut bytes: &[u8]) -> &[u8] {
    loop {
        match QUERY.split(bytes).1 {
            [b'%', high, low, rest @ ..] if high.is_ascii_hexdigit() && low.is_ascii_hexdigit() => {
                bytes = rest;
            }
            rest => return rest,
        }
    }
}

fn is_any_absolute(text: &str, characters: Characters) -> bool {
    let Some((scheme, rest)) = text.split_once(':') else { return false };
    scheme.starts_with(|c: char| c.is_ascii_alphabetic())
        && scheme.chars().all(|c| SCHEME.contains_char(c))
        && is_after_scheme(rest, characters)
}

fn is_reference(text: &str, characters: Characters) -> bool {
    let first_segment = text.split(['/', '?', '#']).next().unwrap_or_default();
    is_absolute(text, characters)
        || !first_segment.contains(':') && is_after_scheme(text, characters)
}

/// Authority, path, query and fragment.
fn is_after_scheme(text: &str, characters: Characters) -> bool {
    let (text, fragment) = text.split_once('#').unwrap_or((text, ""));
    let (text, query) = text.split_once('?').unwrap_or((text, ""));
    let (authority, path) = match text.strip_prefix("//") {
        Some(rest) => {
            rest.split_at_checked(rest.find('/').unwrap_or(rest.len())).unwrap_or_default()
        }
        None => ("", text),
    };
    consists_of(fragment, &QUERY, characters)
        && consists_of(query, &QUERY, characters)
        && consists_of(path, &PATH, characters)
        && is_authority(authority, characters)
}

fn is_authority(text: &str, characters: Characters) -> bool {
    let (user, host) = text.rsplit_once('@').unwrap_or(("", text));
    let (host, port) = match host.strip_prefix('[').and_then(|rest| rest.split_once(']')) {
        Some((address, "")) => {
            return is_ip_literal(address, characters) && consists_of(user, &USER, characters);
        }
        Some((address, port)) if is_ip_literal(address, characters) => match port.strip_prefix(':')
        {
            Some(port) => ("", port),
            None => return false,
        },
        _ => host.rsplit_once(':').unwrap_or((host, "")),
    };
    consists_of(user, &USER, characters)
        && consists_of(host, &HOST, characters)
        && (characters != Characters::AsciiWithZones || escapes_are_utf8(host))
        && port.bytes().all(|digit| digit.is_ascii_digit())
}

/// An address in brackets: IPv6, or a later version such as `v7.a:b`.
fn is_ip_literal(text: &str, characters: Characters) -> bool {
    if let (Characters::AsciiWithZones, Some((address, zone))) =
        (characters, text.split_once("%25"))
    {
        let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b"-._~%".contains(&byte);
        let is_zone = !zone.is_empty()
            && zone.bytes().all(is_allowed)
            && consists_of(zone, &HOST, characters);
        return is_ipv6(address) && is_zone && escapes_are_utf8(zone);
    }
    let is_later_version = || {
        let (version, address) = text.strip_prefix(['v', 'V'])?.split_once('.')?;
        let is_version =
            !version.is_empty() && version.bytes().all(|digit| digit.is_ascii_hexdigit());
        Some(
            is_version
                && !address.is_empty()
                && !address.contains('%')
                && consists_of(address, &USER, Characters::Ascii),
        )
    };
    is_ipv6(text) || is_later_version().unwrap_or(false)
}

/// Whether a part consists of the given characters and percent-encoded bytes.
fn consists_of(part: &str, plain: &ByteSet, characters: Characters) -> bool {
    let mut rest = part.chars();
    while let Some(c) = rest.next() {
        let is_plain = plain.contains_char(c);
        let is_foreign = characters == Characters::Unicode && c >= '\u{a0}' && !is_excluded(c);
        let mut is_hex_digit = || rest.next().is_some_and(|digit| digit.is_ascii_hexdigit());
        if !(is_plain || is_foreign || c == '%' && is_hex_digit() && is_hex_digit()) {
            return false;
        }
    }
    true
}

/// Whether the percent-encoded bytes of a text form whole characters.
fn escapes_are_utf8(text: &str) -> bool {
    percent_encoding::percent_decode_str(text).decode_utf8().is_ok()
}

/// Noncharacters and specials, which `ucschar` of RFC 3987 leaves out.
fn is_excluded(c: char) -> bool {
    u32::from(c) & 0xFFFE == 0xFFFE
        || ('\u{fdd0}'..='\u{fdef}').contains(&c)
        || ('\u{fff0}'..='\u{ffff}').contains(&c)
}

/// Encodes a text for use as a path segment or a query value.
#[doc(hidden)]
pub fn percent_encoded(text: &str) -> String {
    /// All but the unreserved characters of RFC 3986.
    const ENCODED: &AsciiSet =
        &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_').remove(b'~');
    utf8_percent_encode(text, ENCODED).to_string()
}

#[cfg(test)]
mod tests {
    use crate::formats::check;

    const URIS: &[&str] = &[
        "https://a@b.example:80/c%20d?e#f",
        "urn:isbn:0",
        "mailto:a@b.c",
        "http:",
        "http://",
        "http://[::1]:8/",
        "http://[v1.a:b]/",
        "file:///a",
        "ldap://[2001:db8::7]/c=GB?x",
    ];
    const INVALID: &[&str] = &[
        "1:b",
        "1a:b",
        "a:b c",
        "a:%2",
        "a:%zz",
        "http://[::1",
        "http://[::1]x/",
        "http://[v1.]/",
        "http://a:b/",
        "a:[",
        "http://a@b@c/",
        "a:b\\c",
        "a:#b#c",
        "\\a",
        "?[",
    ];
    const RELATIVE: &[&str] = &["", "/a", "//a", "../a?b", "./a:b", "a/b:c", "#"];

    #[test]
    fn uri() {
        check(super::is_uri, URIS, INVALID);
        check(super::is_uri, &[], RELATIVE);
        check(super::is_uri, &[], &["a:ü"]);
    }

    #[test]
    fn the_shortcut_accepts_only_uris() {
        use super::{Characters, is_any_absolute, is_usual};
        assert!(is_usual("https://a.example:80/b%20c/@d?e=/?#f?"));
        for rest in
            crate::formats::texts(&["a", "1", ":", "/", "?", "#", "@", "%", "%C3", "[", "é"], 4)
        {
            for text in ["a://", "a://b/", "1://", "a:", ""].map(|start| format!("{start}{rest}")) {
                let kinds = [Characters::Ascii, Characters::AsciiWithZones, Characters::Unicode];
                assert!(
                    !is_usual(&text) || kinds.iter().all(|kind| is_any_absolute(&text, *kind)),
                    "{text}"
                );
            }
        }
    }

    #[test]
    fn uri_reference() {
        check(super::is_uri_reference, URIS, INVALID);
        check(super::is_uri_reference, RELATIVE, &["//ü"]);
    }

    #[test]
    fn zoned_uri() {
        let zoned = ["a://[::1%25en%C3%A4]:1"];
        check(super::is_zoned_uri, URIS, INVALID);
        check(
            super::is_zoned_uri,
            &zoned,
            &["a://[::1%en]", "a://[::1%25]", "a://[::1%25a!]", "a://[::1%25%C3]"],
        );
        check(
            super::is_zoned_uri,
            &["a://%C3%A4b/%C3"],
            &["a://%C3", "a://%C3b%A4", "a://%80%80%80%80%80"],
        );
        check(super::is_zoned_uri_reference, RELATIVE, INVALID);
        check(super::is_uri, &[], &zoned);
    }

    #[test]
    fn iri() {
        check(super::is_iri, URIS, INVALID);
        check(super::is_iri, &["a:ü", "http://ü.example/ä"], RELATIVE);
    }

    #[test]
    fn iri_reference() {
        check(super::is_iri_reference, URIS, INVALID);
        check(super::is_iri_reference, RELATIVE, &[]);
        check(super::is_iri_reference, &["//ü"], &["\u{fdd0}"]);
    }
}
