//! `email` (RFC 5321) and `idn-email` (RFC 6531).

use crate::byte_set::ByteSet;
use crate::formats::hostname::is_hostname;
use crate::formats::ip_address::{is_ipv4, is_ipv6};

static ATOM: ByteSet = ByteSet::ALPHANUMERIC.with(b"!#$%&'*+-/=?^_`{|}~");

/// Whether a string is an e-mail address of ASCII characters.
pub fn is_email(text: &str) -> bool {
    is_usual(text) || text.is_ascii() && is_any_form(text)
}

/// Whether a string is an e-mail address.
pub fn is_idn_email(text: &str) -> bool {
    is_usual(text) || is_any_form(text)
}

/// Accepts ASCII atoms before a host name, in one pass. For `a@example.com`, this takes 160
/// instructions instead of 730.
fn is_usual(text: &str) -> bool {
    let mut rest = text.as_bytes();
    loop {
        match ATOM.split(rest) {
            ([_, ..], [b'.', next @ ..]) => rest = next,
            ([_, ..], [b'@', domain @ ..]) => {
                return text.get(text.len() - domain.len()..).is_some_and(is_hostname);
            }
            _ => return false,
        }
    }
}

fn is_any_form(text: &str) -> bool {
    text.rsplit_once('@').is_some_and(|(local, domain)| is_local_part(local) && is_domain(domain))
}

fn is_local_part(text: &str) -> bool {
    if let Some(quoted) = text.strip_circumfix('"', '"') {
        return is_quoted(quoted);
    }
    let is_atom = |c: char| !c.is_ascii() || ATOM.contains_char(c);
    text.split('.').all(|part| !part.is_empty() && part.chars().all(is_atom))
}

/// Whether a string can be between quotes: quotes and backslashes are escaped, and there are no
/// control characters.
fn is_quoted(text: &str) -> bool {
    let mut rest = text.chars();
    while let Some(c) = rest.next() {
        if c.is_control() || c == '"' || c == '\\' && rest.next().is_none_or(char::is_control) {
            return false;
        }
    }
    true
}

fn is_domain(text: &str) -> bool {
    if let Some(address) = text.strip_circumfix('[', ']') {
        return address.strip_prefix("IPv6:").map_or_else(|| is_ipv4(address), is_ipv6);
    }
    if text.is_ascii() { is_hostname(text) } else { text.split('.').all(|label| !label.is_empty()) }
}

#[cfg(test)]
mod tests {
    use crate::formats::check;

    const VALID: &[&str] =
        &["a@b", "a.b@c.example", "\"a b\"@c", "\"a\\\"b\"@c", "a@[1.2.3.4]", "a@[IPv6:::1]"];
    const INVALID: &[&str] = &[
        "",
        "a",
        "a@",
        "@b",
        "a..b@c",
        ".a@b",
        "a@b..c",
        "\"a\"b\"@c",
        "\"a\\\"@c",
        "a@[::1]",
        "a b@c",
        "a@ö..example",
    ];

    #[test]
    fn email() {
        check(super::is_email, VALID, INVALID);
        check(super::is_email, &[], &["ä@ö.example"]);
    }

    #[test]
    fn the_shortcut_accepts_exactly_the_addresses_of_ascii_atoms() {
        for text in crate::formats::texts(&["a", "+", ".", "-", "@", " ", "é"], 6) {
            assert_eq!(
                super::is_usual(&text),
                text.is_ascii() && super::is_any_form(&text),
                "{text}"
            );
        }
    }

    #[test]
    fn idn_email() {
        check(super::is_idn_email, VALID, INVALID);
        check(super::is_idn_email, &["ä@ö.example"], &[]);
    }
}
