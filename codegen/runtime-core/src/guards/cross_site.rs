//! Recognizes the writes that a page on another site can make a browser send.
//!
//! A browser attaches cookies and some other credentials to a request, whichever page causes it.
//! For most requests from another origin, it first asks the server in a CORS preflight. The
//! exception is a `POST` that a form could have sent, so that's the only one that needs a guard.

use std::fmt;

use crate::formats::ip_address::{is_ipv4, is_loopback};
use crate::media_type::{essence, is_token};

/// The text of a response to a forgeable request.
pub const REFUSAL: &str =
    "a page on another site can't send this request with the user's credentials";

/// The media types that a page can send without a preflight. The last one is for `<a ping>`.
const SIMPLE_MEDIA_TYPES: [&str; 4] =
    ["application/x-www-form-urlencoded", "multipart/form-data", "text/plain", "text/ping"];

/// The parts of a request that show who could have sent it.
#[derive(Debug)]
pub struct Request<'r, H> {
    /// The HTTP method.
    pub method: &'r str,
    /// The host in the request's URI, which HTTP/2 has in place of the `Host` header.
    pub authority: Option<&'r str>,
    /// Lists each header's lowercase name and its value.
    pub headers: H,
    /// The names of the headers that carry API keys.
    pub key_headers: &'r [&'r str],
}

/// A request that an untrusted site may have sent without a preflight.
#[derive(Debug)]
pub struct Forgeable<'r> {
    /// True if it has a cookie, or an [automatic](is_automatic_scheme) `Authorization` header.
    pub has_credentials: bool,
    /// The page's origin, for the log.
    pub origin: Option<&'r str>,
}

impl Forgeable<'_> {
    /// Returns advice for the log. `setting` is the name of the runtime's list of trusted origins.
    pub fn help(&self, setting: &str) -> String {
        if self.origin == Some("null") {
            return "if the page is yours, give it an origin: don't sandbox it, and use HTTPS or \
                    `Referrer-Policy: same-origin`"
                .to_owned();
        }
        format!(
            "if the page is yours, pass its origin to `{setting}`; if it has this server's host, \
             make your proxy keep `Host` or set `X-Forwarded-Host`"
        )
    }
}

/// The origins on other sites whose pages may write with the user's credentials.
#[derive(Debug, Clone, Default)]
pub struct TrustedOrigins(Vec<String>);

impl TrustedOrigins {
    /// Adds an origin such as `https://app.example`.
    pub fn add(&mut self, origin: &str) -> Result<(), InvalidOrigin> {
        let lowercase = origin.trim().to_ascii_lowercase();
        let text = lowercase.trim_suffix('/');
        let is_host_byte = |byte: u8| byte.is_ascii_alphanumeric() || b"-._:[]".contains(&byte);
        let (scheme, _) = text
            .split_once("://")
            .filter(|(scheme, host)| is_token(scheme) && !host.is_empty())
            .filter(|(_, host)| host.bytes().all(is_host_byte))
            .ok_or_else(|| InvalidOrigin(origin.to_owned()))?;

        // Browsers omit the default port.
        let default_port = if scheme == "http" { ":80" } else { ":443" };
        self.0.push(text.trim_suffix(default_port).to_owned());
        Ok(())
    }

    /// Returns `None` unless a page on an untrusted site could have sent the request by itself.
    #[inline]
    pub fn find_forgeable<'r, I: Iterator<Item = (&'r str, &'r [u8])>>(
        &self,
        request: &Request<'r, impl Fn() -> I>,
    ) -> Option<Forgeable<'r>> {
        // Only browsers send these, so other callers pay for no more than this scan.
        let is_from_browser = |(name, _)| matches!(name, "origin" | "sec-fetch-site");
        if request.method != "POST" || !(request.headers)().any(is_from_browser) {
            return None;
        }

        let origin = request.values("origin").next();
        let is_trusted = origin.is_some_and(|origin| self.0.iter().any(|own| own == origin));
        if is_trusted || !request.is_cross_site() || request.needs_preflight() {
            return None;
        }
        let has_credentials = request.values("cookie").next().is_some()
            || request.values("authorization").any(is_automatic_scheme);
        Some(Forgeable { has_credentials, origin })
    }
}

/// The error for a text that no browser would send as an `Origin`.
#[derive(Debug, PartialEq, Eq)]
pub struct InvalidOrigin(String);

impl fmt::Display for InvalidOrigin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let expected = "a scheme and a host without wildcards, such as `https://app.example`";
        write!(f, "invalid trusted origin `{}`, which has no effect: expected {expected}", self.0)
    }
}

/// Returns true if browsers send this `Authorization` scheme by themselves, once the user has
/// logged in. The credentials may follow the scheme.
pub fn is_automatic_scheme(authorization: &str) -> bool {
    let scheme = authorization.split(' ').next().unwrap_or_default();
    ["basic", "digest", "negotiate", "ntlm"].iter().any(|own| scheme.eq_ignore_ascii_case(own))
}

impl<'r, H: Fn() -> I, I: Iterator<Item = (&'r str, &'r [u8])>> Request<'r, H> {
    /// Returns a header's values. One that isn't UTF-8 is empty, so that it still counts as sent.
    fn values(&self, name: &str) -> impl Iterator<Item = &'r str> {
        let named = (self.headers)().filter(move |(own, _)| own.eq_ignore_ascii_case(name));
        named.map(|(_, value)| str::from_utf8(value).unwrap_or_default())
    }

    fn is_cross_site(&self) -> bool {
        if let Some(site) = self.values("sec-fetch-site").next() {
            return site == "cross-site";
        }

        // Browsers only send that header to HTTPS and loopback addresses. Elsewhere, the hosts
        // decide. A page can't set `X-Forwarded-Host` without a preflight.
        let Some(origin) = self.values("origin").next() else { return false };
        let page = origin.split_once("://").map_or("", |(_, host)| site_of(without_port(host)));
        let forwarded = self.values("x-forwarded-host").flat_map(|hosts| hosts.split(','));
        let own_hosts = self.values("host").chain(self.authority).chain(forwarded);
        let mut own_hosts = own_hosts
            .map(|host| without_port(host.trim()))
            .filter(|host| !may_be_upstream(host))
            .peekable();
        own_hosts.peek().is_some() && !own_hosts.any(|own| site_of(own).eq_ignore_ascii_case(page))
    }

    fn needs_preflight(&self) -> bool {
        let mut media_types = self.values("content-type").peekable();
        let has_other_type = media_types.peek().is_some() && !media_types.any(may_be_simple);

        // A header such as `X-CSRF-Token` is a token too, although few contracts declare it.
        let has_token = self.values("authorization").any(|value| !is_automatic_scheme(value))
            || (self.headers)().any(|(name, _)| name.contains("csrf") || name.contains("xsrf"))
            || self.key_headers.iter().any(|name| self.values(name).next().is_some());
        // No script can set a header in these modes, so a login proxy has added the token.
        let is_scripted =
            !self.values("sec-fetch-mode").any(|mode| matches!(mode, "navigate" | "no-cors"));
        has_other_type || (has_token && is_scripted)
    }
}

/// Returns true unless a `Content-Type` certainly needs a preflight. Browsers differ on a malformed
/// one, such as the list `text/plain,a+json`.
fn may_be_simple(media_type: &str) -> bool {
    let essence = essence(media_type);
    let is_valid =
        essence.split_once('/').is_some_and(|(kind, subtype)| is_token(kind) && is_token(subtype));
    !is_valid || SIMPLE_MEDIA_TYPES.iter().any(|simple| essence.eq_ignore_ascii_case(simple))
}

/// Returns true for a host such as `127.0.0.1` or `backend`. By default, nginx replaces the
/// browser's host with one of these, which says nothing about the site.
fn may_be_upstream(host: &str) -> bool {
    is_loopback(host) || !host.contains(['.', ':'])
}

/// Returns an address, or the last two labels of a name. This needs no list of public suffixes,
/// and never splits a site, but all names under a suffix such as `co.uk` count as one.
fn site_of(host: &str) -> &str {
    let second_dot = host.rmatch_indices('.').nth(1).filter(|_| !is_ipv4(host));
    second_dot.map_or(host, |(dot, _)| host.split_at(dot + 1).1)
}

fn without_port(authority: &str) -> &str {
    match authority.rsplit_once(':') {
        Some((host, port)) if !port.ends_with(']') => host,
        _ => authority,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Checks a request that has these headers, separated by ` | `.
    fn is_forgeable(method: &str, headers: &str) -> bool {
        let mut trusted = TrustedOrigins::default();
        trusted.add("HTTPS://App.Example:443/").unwrap();
        let pairs = || headers.split(" | ").filter_map(|header| header.split_once(": "));
        let request = Request {
            method,
            authority: None,
            headers: || pairs().map(|(name, value)| (name, value.as_bytes())),
            key_headers: &["X-Api-Key"],
        };
        trusted.find_forgeable(&request).is_some()
    }

    #[test]
    fn only_a_post_that_needs_no_preflight_is_forgeable() {
        for (headers, expected) in [
            ("", true),
            ("content-type: ", true),
            ("content-type: Text/Plain; a=application/json", true),
            ("content-type: multipart/form-data; boundary=a", true),
            ("content-type: application/x-www-form-urlencoded", true),
            ("content-type: text/ping", true),
            ("content-type: text/plain,a+json", true),
            ("content-type: application/json | content-type: text/plain", true),
            ("content-type: application/json", false),
            ("content-type: image/png", false),
            ("authorization: basic YTpi", true),
            ("sec-fetch-mode: cors", true),
            ("sec-fetch-mode: cors | authorization: Bearer a", false),
            ("sec-fetch-mode: cors | x-api-key: a", false),
            ("sec-fetch-mode: cors | x-csrf-token: a", false),
            ("sec-fetch-mode: navigate | authorization: Bearer a", true),
            ("origin: https://app.example", false),
            ("origin: http://app.example", true),
            ("origin: https://app.example.evil.example", true),
        ] {
            let headers = format!("sec-fetch-site: cross-site | {headers}");
            assert_eq!(is_forgeable("POST", &headers), expected, "{headers}");
            assert!(!is_forgeable("PUT", &headers), "{headers}");
        }
    }

    #[test]
    fn the_origin_decides_if_the_browser_does_not_name_the_site() {
        for (headers, expected) in [
            ("host: api.shop.example", false),
            ("host: api.shop.example | origin: http://evil.example", true),
            ("host: api.shop.example | origin: null", true),
            ("host: api.shop.example:8080 | origin: http://www.Shop.example:3000", false),
            ("host: 10.0.0.1:8080 | origin: http://10.0.0.1", false),
            ("host: 10.0.0.1 | origin: http://11.0.0.1", true),
            ("host: [fd00::1]:8080 | origin: http://[fd00::1]", false),
            ("host: [fd00::1] | origin: http://[fd00::2]", true),
            ("host: 127.0.0.1:8080 | origin: http://shop.example", false),
            ("host: backend | origin: http://shop.example", false),
            ("host: backend | x-forwarded-host: shop.example | origin: http://evil.example", true),
            (
                "host: 10.0.0.1 | x-forwarded-host: shop.example | origin: http://shop.example",
                false,
            ),
            ("host: shop.example | origin: null | sec-fetch-site: same-origin", false),
        ] {
            assert_eq!(is_forgeable("POST", headers), expected, "{headers}");
        }
    }

    #[test]
    fn a_text_that_is_no_origin_is_reported() {
        for text in ["", "*", "null", "app.example", "https://*.example", "https://a.example/app"] {
            assert_eq!(TrustedOrigins::default().add(text), Err(InvalidOrigin(text.to_owned())));
        }
    }
}
