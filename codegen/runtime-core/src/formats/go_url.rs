//! URLs as Go's `net/url` reads them, which Kubernetes uses. It normalises nothing, and allows more
//! characters than RFC 3986.

use crate::formats::ip_address::is_ipv6;

/// The parts of a URL as they are written. Those that it lacks are empty.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Url<'t> {
    /// In any case.
    pub scheme: &'t str,
    /// With the port, and with the brackets of an IPv6 address.
    pub host: &'t str,
    /// Without the port and the brackets.
    pub hostname: &'t str,
    /// Only digits.
    pub port: &'t str,
    /// Empty in a URL such as `mailto:ada@example.com`.
    pub path: &'t str,
    /// Without `?`.
    pub query: &'t str,
}

/// Whether a text is a URL with a scheme, or an absolute path, as for `ParseRequestURI`.
pub fn is_request_uri(text: &str) -> bool {
    Url::parse(text, false).is_some()
}

impl<'t> Url<'t> {
    /// Reads a text like the function `url` of Kubernetes's CEL.
    pub fn new(text: &'t str) -> Option<Self> {
        let (before, fragment) = text.split_once('#').unwrap_or((text, ""));
        Self::parse(before, true).filter(|_| is_request_uri(text) && has_valid_escapes(fragment))
    }

    /// In a reference, `//` begins a host even without a scheme.
    fn parse(text: &'t str, is_reference: bool) -> Option<Self> {
        if text.contains(|c: char| c.is_ascii_control()) {
            return None;
        }
        let (scheme, rest) = split_scheme(text).unwrap_or(("", text));
        let (rest, query) = rest.split_once('?').unwrap_or((rest, ""));
        let url = Self { scheme, query, ..Self::default() };
        if !rest.starts_with('/') && text != "*" {
            return (!scheme.is_empty()).then_some(url);
        }

        let can_have_host = !scheme.is_empty() || is_reference && !rest.starts_with("///");
        let (authority, path) = match rest.strip_prefix("//").filter(|_| can_have_host) {
            Some(rest) => rest.split_at(rest.find('/').unwrap_or(rest.len())),
            None => ("", rest),
        };
        let (user, host) = authority.rsplit_once('@').unwrap_or(("", authority));
        let (hostname, port) = split_host(host)?;

        let is_user =
            user.chars().all(|c| c.is_ascii_alphanumeric() || "-._:~!$&'()*+,;=%@".contains(c));
        (is_user && has_valid_escapes(rest)).then_some(Self { host, hostname, port, path, ..url })
    }
}

pub(crate) fn split_scheme(text: &str) -> Option<(&str, &str)> {
    text.split_once(':').filter(|(scheme, _)| {
        scheme.starts_with(|c: char| c.is_ascii_alphabetic())
            && scheme.chars().all(|c| c.is_ascii_alphanumeric() || "+.-".contains(c))
    })
}

/// Returns the name and the port.
fn split_host(host: &str) -> Option<(&str, &str)> {
    let (name, port) =
        host.rsplit_once(':').filter(|(_, port)| !port.contains(']')).unwrap_or((host, ""));
    if !port.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }

    if let Some(rest) = name.strip_prefix('[') {
        let address = rest.strip_suffix(']')?;
        return is_ipv6(address.split("%25").next()?).then_some((address, port));
    }
    // Only `%` and bytes beyond ASCII may be escaped.
    let escapes_ascii = name.split('%').skip(1).any(|rest| rest < "8" && !rest.starts_with("25"));
    (!escapes_ascii && !name.contains(|c| " #\\^`{|}".contains(c))).then_some((name, port))
}

fn has_valid_escapes(text: &str) -> bool {
    let is_escape = |rest: &str| rest.bytes().take_while(u8::is_ascii_hexdigit).count() >= 2;
    text.split('%').skip(1).all(is_escape)
}
