//! The address at which users reach the hub, which is usually that of a proxy in front of it.

use http::HeaderMap;
use http::header::HOST;
use http::uri::Authority;

/// The setting `--public-url`.
#[derive(Debug, Clone)]
pub(crate) struct PublicAddress(Option<String>);

impl PublicAddress {
    pub(crate) fn new(url: Option<String>) -> Self {
        Self(url)
    }

    /// Scheme and authority, such as `https://hub.example.com`.
    ///
    /// Without the setting, the caller chooses this value, so it says nothing about who is calling.
    pub(crate) fn origin(&self, headers: &HeaderMap) -> String {
        if let Some(url) = &self.0 {
            return url.clone();
        }
        // Each proxy appends its own value, so the first is the one that the user has seen.
        let first = |name: &str| Some(headers.get(name)?.to_str().ok()?.split(',').next()?.trim());
        let scheme = if first("x-forwarded-proto") == Some("https") { "https" } else { "http" };
        let is_host = |host: &&str| !host.contains('@') && host.parse::<Authority>().is_ok();
        let host =
            [first("x-forwarded-host"), first(HOST.as_str())].into_iter().flatten().find(is_host);
        format!("{scheme}://{}", host.unwrap_or("localhost").to_ascii_lowercase())
    }
}
