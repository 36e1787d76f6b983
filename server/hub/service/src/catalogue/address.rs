//! Addresses of providers, to which the hub sends requests.

use counterpart_core::formats::ip_address::is_loopback;
use counterpart_core::guards::dot_segments::DotSegment;
use http::Uri;
use http::uri::{Authority, PathAndQuery, Scheme};

/// The hosts that providers may name. Without such a list, a provider could make the hub send
/// requests to any internal service.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AddressPolicy(Vec<String>);

impl AddressPolicy {
    /// Each pattern is a host, or `*.` followed by the end of one.
    pub fn new(patterns: impl IntoIterator<Item = String>) -> Self {
        Self(patterns.into_iter().map(|pattern| pattern.to_ascii_lowercase()).collect())
    }

    /// Whether a pattern has a scheme, a port or a path, so that it matches no host.
    pub(crate) fn has_useless_pattern(&self) -> bool {
        self.0.iter().any(|pattern| {
            pattern.contains(['/', ':']) && pattern.parse::<std::net::Ipv6Addr>().is_err()
        })
    }

    fn allows(&self, host: &str) -> bool {
        let host = host.to_ascii_lowercase();
        self.0.iter().any(|pattern| match pattern.strip_prefix('*') {
            Some(end) => end.starts_with('.') && host.len() > end.len() && host.ends_with(end),
            None => *pattern == host,
        })
    }

    /// Returns the address, or what is wrong with it.
    pub(crate) fn parse(&self, url: &str) -> Result<Address, &'static str> {
        let url: Uri = url.parse().map_err(|_| "is not a URL")?;
        let scheme = url.scheme().filter(|scheme| [Scheme::HTTP, Scheme::HTTPS].contains(scheme));
        let scheme = scheme.ok_or("does not begin with `http://` or `https://`")?.clone();
        if url.query().is_some() {
            return Err("contains a query");
        }
        let authority = url
            .authority()
            .filter(|authority| !authority.as_str().contains('@'))
            .ok_or("has no host")?;
        if !self.allows(authority.host().trim_matches(['[', ']'])) {
            return Err("has a host that is not in `--provider-hosts` of the hub");
        }
        Ok(Address {
            scheme,
            authority: authority.clone(),
            path: url.path().trim_end_matches('/').to_owned(),
        })
    }
}

/// A server, and the path in front of all others.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Address {
    scheme: Scheme,
    authority: Authority,
    path: String,
}

impl Address {
    /// The URL of a path at the provider. Segments `..` are dropped, so that a caller cannot leave
    /// the base path.
    pub(crate) fn url(&self, path: &str, query: Option<&str>) -> Result<Uri, http::Error> {
        let is_parent = |segment| DotSegment::of_url(segment) == Some(DotSegment::Parent);
        let segments: Vec<_> =
            path.trim_start_matches('/').split('/').filter(|segment| !is_parent(segment)).collect();
        let path = segments.join("/");
        let query = query.map_or_default(|query| format!("?{query}"));
        let target = PathAndQuery::try_from(format!("{}/{path}{query}", self.path))?;
        Uri::builder()
            .scheme(self.scheme.clone())
            .authority(self.authority.clone())
            .path_and_query(target)
            .build()
    }

    /// The part of a reference after this address; `None` if the reference is relative or leads
    /// elsewhere.
    ///
    /// The scheme is not compared: a provider may take it from `X-Forwarded-Proto`, and the host
    /// from `Host`.
    pub(crate) fn strip_from<'r>(&self, reference: &'r str) -> Option<&'r str> {
        let path = match ["http://", "https://", "//"]
            .iter()
            .find_map(|start| reference.strip_prefix(start))
        {
            Some(rest) => {
                let (authority, path) =
                    rest.split_at(rest.find(['/', '?', '#']).unwrap_or(rest.len()));
                self.is_at(&authority.parse().ok()?).then_some(path)?
            }
            None => reference.starts_with('/').then_some(reference)?,
        };
        path.strip_prefix(&self.path)
            .filter(|rest| rest.is_empty() || rest.starts_with(['/', '?', '#']))
    }

    /// The path in front of all others, without a final slash.
    pub(crate) fn path(&self) -> &str {
        &self.path
    }

    /// Whether this address has the same host and port.
    pub(crate) fn is_at(&self, other: &Authority) -> bool {
        let default = if self.scheme == Scheme::HTTPS { 443 } else { 80 };
        let port = |authority: &Authority| authority.port_u16().unwrap_or(default);
        canonical_host(other) == canonical_host(&self.authority)
            && port(other) == port(&self.authority)
    }
}

/// One spelling for all loopback names, and for a Kubernetes service's short and full names.
fn canonical_host(authority: &Authority) -> String {
    let host = authority.host().to_ascii_lowercase();
    let host = host.trim_end_matches('.').trim_end_matches(".cluster.local");
    if is_loopback(host) { "localhost" } else { host }.to_owned()
}

impl std::fmt::Display for Address {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}://{}{}", self.scheme, self.authority, self.path)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_allowed_hosts_are_accepted() {
        let policy =
            AddressPolicy::new(["*.svc.cluster.local", "localhost", "::1"].map(str::to_owned));
        assert!(
            !policy.has_useless_pattern()
                && AddressPolicy::new(["localhost:80".to_owned()]).has_useless_pattern()
        );
        for url in [
            "http://quickstart.kedge.svc.cluster.local:8081",
            "https://LOCALHOST/base/",
            "http://[::1]:80",
        ] {
            assert!(policy.parse(url).is_ok(), "{url}");
        }
        for url in [
            "http://svc.cluster.local",
            "http://evil-svc.cluster.local",
            "http://localhost.evil",
            "http://169.254.169.254/latest",
            "http://user@localhost",
            "http://localhost?x",
            "ftp://localhost",
            "localhost:80",
            "/path",
            "",
        ] {
            assert!(policy.parse(url).is_err(), "{url}");
        }
    }

    #[test]
    fn references_to_the_address_are_recognized() {
        let address =
            AddressPolicy::new(["localhost".to_owned()]).parse("http://localhost:80/base").unwrap();
        for (reference, rest) in [
            ("http://localhost/base/a?b#c", Some("/a?b#c")),
            ("https://LOCALHOST:80/base", Some("")),
            ("//localhost/base?a", Some("?a")),
            ("/base/a", Some("/a")),
            ("/basement", None),
            ("base/a", None),
            ("http://localhost:81/base/a", None),
            ("//localhost.example/base/a", None),
        ] {
            assert_eq!(address.strip_from(reference), rest, "{reference}");
        }
    }

    #[test]
    fn paths_are_added_to_the_base() {
        let address = AddressPolicy::new(["localhost".to_owned()])
            .parse("http://localhost:81/base/")
            .unwrap();
        assert_eq!(address.to_string(), "http://localhost:81/base");
        assert_eq!(
            address.url("/a%2Fb", Some("c=d")).unwrap(),
            "http://localhost:81/base/a%2Fb?c=d"
        );
        assert_eq!(address.url("/../%2E./a", None).unwrap(), "http://localhost:81/base/a");
        assert_eq!(address.url("/", None).unwrap(), "http://localhost:81/base/");
    }
}
