//! Turning the URL of the next page into a request target below the base URL.
//!
//! A target has no host, so a request can only go to the transport's own server. The checks here
//! report a URL that means another server, and keep the credentials from other applications on the
//! same one.

use super::input::{name_of, pairs};
use crate::json::violation::echo;
use crate::message::percent::{Keep, push};
use counterpart_core::guards::dot_segments::DotSegment;
use http::Uri;

/// The facts against which a URL is resolved.
pub(super) struct Surroundings<'a> {
    /// The base URL, if the transport has one.
    pub(super) base: Option<&'a Uri>,
    /// The path of the page that named the URL, without that of the base URL.
    pub(super) path: &'a str,
    /// The query of the first page as it is sent.
    pub(super) sent_query: &'a str,
    /// The caller's parameters in `sent_query`. Its other pairs are credentials, and constants of
    /// the contract.
    pub(super) parameters: &'a str,
    /// The names of the parameters without which the operation refuses a request.
    pub(super) required: &'a [&'a str],
}

impl Surroundings<'_> {
    /// The path and query for a URL. The error completes the sentence "the URL of the next page …".
    pub(super) fn target(&self, url: &str) -> Result<Uri, String> {
        let url = escaped(url.split_once('#').map_or(url, |(url, _)| url).trim());
        let (location, query) = url.split_once('?').unwrap_or((url.as_str(), ""));
        let path = self.path_of(location)?;
        let is_dots = |segment| DotSegment::of_url(segment).is_some();
        // A transport that joins URLs would take the text after `//` for a host.
        if path.starts_with("//") || path.split('/').any(is_dots) {
            return Err(OUTSIDE.to_owned());
        }
        let query = self.completed(query);
        let separator = if query.is_empty() { "" } else { "?" };
        format!("{path}{separator}{query}").parse().map_err(|_| INVALID.to_owned())
    }

    fn path_of(&self, location: &str) -> Result<String, String> {
        let has_scheme = location.split('/').next().is_some_and(|first| first.contains(':'));
        if location.is_empty() {
            Ok(self.path.to_owned())
        } else if has_scheme {
            self.path_of_absolute(location)
        } else if location.starts_with("//") {
            let scheme = self.base.and_then(Uri::scheme_str).unwrap_or("https");
            self.path_of_absolute(&format!("{scheme}:{location}"))
        } else if location.starts_with('/') {
            let path = without_dots(location)?;
            let unprefixed = self.base.is_none().then(|| path.clone());
            self.below_base(&path).or(unprefixed).ok_or_else(|| OUTSIDE.to_owned())
        } else {
            let prefix = self.base.map_or("", |base| base.path().trim_end_matches('/'));
            let folder = self.path.rsplit_once('/').map_or("", |(folder, _)| folder);
            self.path_of(&format!("{prefix}{folder}/{location}"))
        }
    }

    fn path_of_absolute(&self, location: &str) -> Result<String, String> {
        let url: Uri = location.parse().map_err(|_| INVALID.to_owned())?;
        let named = origin(&url).ok_or_else(|| INVALID.to_owned())?;
        let path = without_dots(url.path())?;
        let Some(own) = self.base.and_then(origin) else {
            let unknown =
                "has a different path, and the transport has no base URL to compare it with";
            return self.below_base(&path).ok_or_else(|| unknown.to_owned());
        };
        if named != own && !self.base.is_some_and(|base| only_lacks_tls(&url, base)) {
            return Err(format!("is on `{}`, but the base URL is on `{own}`", echo(&named)));
        }
        self.below_base(&path).ok_or_else(|| OUTSIDE.to_owned())
    }

    /// Removes the path of the base URL. A server behind a gateway writes another prefix, so a path
    /// that ends with that of the current page is accepted too.
    fn below_base(&self, path: &str) -> Option<String> {
        let below = self.base.and_then(|base| path.strip_prefix(base.path().trim_end_matches('/')));
        let same = path.ends_with(self.path).then_some(self.path);
        below.filter(|below| below.starts_with('/')).or(same).map(str::to_owned)
    }

    /// Adds credentials and constants to the query of a URL. They replace pairs with the same name,
    /// which the server may have masked. Required parameters are only added if the URL lacks them,
    /// as those of Azure may lack `api-version`.
    fn completed(&self, query: &str) -> String {
        let is_parameter = |pair: &str| pairs(self.parameters).any(|parameter| parameter == pair);
        let added: Vec<&str> = pairs(self.sent_query).filter(|pair| !is_parameter(pair)).collect();
        let is_added = |pair: &str| added.iter().any(|own| name_of(own) == name_of(pair));
        let given = pairs(query).filter(|pair| !is_added(pair));

        let is_lacking = |name: &str| pairs(query).all(|pair| !belongs_to(pair, name));
        let lacking: Vec<&str> =
            self.required.iter().copied().filter(|name| is_lacking(name)).collect();
        let repeated =
            pairs(self.parameters).filter(|pair| lacking.iter().any(|name| belongs_to(pair, name)));

        let all: Vec<&str> = given.chain(repeated).chain(added.iter().copied()).collect();
        all.join("&")
    }
}

/// Servers write the parameter `ids` back as `ids[0]` or `IDs`, too.
fn belongs_to(pair: &str, parameter: &str) -> bool {
    let name = name_of(pair);
    let is_part = |rest: &str| rest.is_empty() || rest.starts_with('[');
    let parameter = parameter.trim_end_matches("[]");
    name.split_at_checked(parameter.len())
        .is_some_and(|(start, rest)| start.eq_ignore_ascii_case(parameter) && is_part(rest))
}

const INVALID: &str = "is invalid";
const OUTSIDE: &str = "is not below the base URL";

/// Resolves the segments `.` and `..` of an absolute path (RFC 3986, 5.2.4). The root may be that
/// of an unknown base URL, so a path that leaves it is refused.
fn without_dots(path: &str) -> Result<String, String> {
    let mut segments = Vec::new();
    for segment in path.split('/').skip(1) {
        match segment {
            "." => {}
            ".." => _ = segments.pop().ok_or_else(|| OUTSIDE.to_owned())?,
            _ => segments.push(segment),
        }
    }
    if matches!(path.rsplit('/').next(), Some("." | "..")) {
        segments.push("");
    }
    Ok(format!("/{}", segments.join("/")))
}

/// Scheme, host and port in one spelling.
fn origin(url: &Uri) -> Option<String> {
    let scheme = url.scheme_str()?;
    let host = url.host()?;
    let port = url.port_u16().unwrap_or(if scheme == "https" { 443 } else { 80 });
    Some(format!("{scheme}://{host}:{port}").to_ascii_lowercase())
}

/// Returns true if a URL would have the base URL's origin with `https` in place of `http`. A server
/// behind a TLS-terminating proxy writes such URLs.
fn only_lacks_tls(url: &Uri, base: &Uri) -> bool {
    let port = url.port_u16().filter(|port| *port != 80).unwrap_or(443);
    let secure = url.host().map(|host| format!("https://{host}:{port}").to_ascii_lowercase());
    url.scheme_str() == Some("http") && secure == origin(base)
}

/// Servers put filters into their URLs as they decoded them, with spaces and quotes.
fn escaped(url: &str) -> String {
    let mut out = String::new();
    for character in url.chars() {
        if character.is_ascii_graphic() && !"\"<>\\^`{|}".contains(character) {
            out.push(character);
        } else {
            push(&mut out, character.encode_utf8(&mut [0; 4]), Keep::Unreserved);
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    fn target(base: Option<&'static str>, url: &str) -> String {
        let base = base.map(Uri::from_static);
        let surroundings = Surroundings {
            base: base.as_ref(),
            path: "/a/pets",
            sent_query: "",
            parameters: "",
            required: &[],
        };
        surroundings.target(url).map_or_else(|reason| reason, |target| target.to_string())
    }

    #[test]
    fn urls_below_the_base_become_targets() {
        for (url, expected) in [
            ("https://api.example/v1/a/pets?page=2#top", "/a/pets?page=2"),
            ("HTTPS://API.example:443/v1/lists/7", "/lists/7"),
            ("//api.example/v1/lists/7", "/lists/7"),
            ("/v1/lists/7?a=b:c", "/lists/7?a=b:c"),
            ("/behind/gateway/a/pets?page=2", "/a/pets?page=2"),
            ("?q=\"é f\"&r=%26", "/a/pets?q=%22%C3%A9%20f%22&r=%26"),
            ("more?page=2", "/a/more?page=2"),
            ("./pets?page=2", "/a/pets?page=2"),
            ("../lists/./7", "/lists/7"),
            ("../../v1/lists/7/..", "/lists/"),
            ("https://api.example/v1/a/../lists", "/lists"),
        ] {
            assert_eq!(target(Some("https://api.example/v1"), url), expected, "{url}");
        }
    }

    #[test]
    fn a_url_may_lack_the_tls_of_the_base() {
        for (base, url, is_followed) in [
            ("https://api.example/v1", "http://API.example/v1/lists", true),
            ("https://api.example/v1", "http://api.example:443/v1/lists", true),
            ("https://api.example:443/v1", "http://api.example/v1/lists", true),
            ("https://api.example:8443/v1", "http://api.example:8443/v1/lists", true),
            ("https://api.example:8443/v1", "http://api.example/v1/lists", false),
            ("https://api.example/v1", "ftp://api.example/v1/lists", false),
            ("http://api.example/v1", "https://api.example/v1/lists", false),
        ] {
            assert_eq!(target(Some(base), url) == "/lists", is_followed, "{base}: {url}");
        }
    }

    #[test]
    fn other_urls_are_refused() {
        let on = |origin: &str| {
            format!("is on `{origin}`, but the base URL is on `https://api.example:443`")
        };
        for (url, expected) in [
            ("https://other.example/v1/a/pets", on("https://other.example:443")),
            ("http://other.example/v1/a/pets", on("http://other.example:80")),
            ("http://api.example:8080/v1/a/pets", on("http://api.example:8080")),
            ("http://api.example/admin", OUTSIDE.to_owned()),
            ("https://api.example:8443/v1/a/pets", on("https://api.example:8443")),
            ("https://api.example@other.example/v1/a/pets", on("https://other.example:443")),
            ("//other.example/v1/a/pets", on("https://other.example:443")),
            ("https://api.example/v10/lists", OUTSIDE.to_owned()),
            ("/v1/%2E%2e/admin", OUTSIDE.to_owned()),
            ("../../admin", OUTSIDE.to_owned()),
            ("../../../v1/a/pets", OUTSIDE.to_owned()),
            ("https://api.example/v1/../admin", OUTSIDE.to_owned()),
            ("/v1//other.example/", OUTSIDE.to_owned()),
            ("token:7", INVALID.to_owned()),
        ] {
            assert_eq!(target(Some("https://api.example/v1"), url), expected, "{url}");
        }
    }

    #[test]
    fn without_a_base_an_absolute_url_only_changes_the_query() {
        assert_eq!(target(None, "https://api.example/v1/a/pets?page=2"), "/a/pets?page=2");
        assert_eq!(target(None, "/lists/7"), "/lists/7");
        assert_eq!(target(None, "./more"), "/a/more");
        assert_eq!(target(None, "../../admin"), OUTSIDE);
        assert!(target(None, "https://api.example/lists/7").starts_with("has a different path"));
    }

    #[test]
    fn credentials_are_sent_once_and_parameters_come_from_the_url() {
        let surroundings = Surroundings {
            base: None,
            path: "/pets",
            sent_query: "beta=true&page=1&key=k",
            parameters: "page=1",
            required: &[],
        };
        let target = surroundings.target("?key=hidden&after=7").unwrap();
        assert_eq!(target.to_string(), "/pets?after=7&beta=true&key=k");
    }

    #[test]
    fn required_parameters_are_repeated_if_the_url_lacks_them() {
        let query = "api-version=7&ids=1&ids=2&f%5Ba%5D=b&top=5";
        let surroundings = Surroundings {
            base: None,
            path: "/pets",
            sent_query: query,
            parameters: query,
            required: &["api-version", "ids", "f"],
        };
        for (url, added) in [
            ("?skip=5", "&api-version=7&ids=1&ids=2&f%5Ba%5D=b"),
            ("?API-Version=8&ids%5B0%5D=1&filter=x", "&f%5Ba%5D=b"),
            ("?api-version=7&ids=2&f%5Bc%5D=d", ""),
        ] {
            assert_eq!(surroundings.target(url).unwrap().to_string(), format!("/pets{url}{added}"));
        }
    }
}
