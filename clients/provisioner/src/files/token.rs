//! The token with which the control plane authenticates to a provisioner.

use std::fmt;

use counterpart_core::formats::ip_address::is_loopback;
use http::{HeaderValue, Uri};

use super::document::Document;

#[derive(Clone)]
pub(crate) struct Token(String);

impl Token {
    /// Checks the token at a pointer. It is sent to `address`.
    ///
    /// # Errors
    ///
    /// The problem with its position, for the commands that call this provisioner.
    pub(super) fn read(
        document: &mut Document,
        at: &str,
        text: String,
        address: &str,
    ) -> Result<Self, String> {
        if !document.has_external(at) {
            document.report(
                at,
                "tokens can't be stored in the catalog; write `!env NAME` or `!file PATH` without \
                 quotes",
            );
        } else if !text.bytes().all(|byte| byte.is_ascii_graphic()) {
            document.report(at, "the token must be printable ASCII without spaces");
        }
        if is_exposed(address) {
            document.warn(
                at,
                "the token will be sent unencrypted to another machine; use an `https` URL",
            );
        }
        document.unavailable(at).pop().map_or(Ok(Self(text)), Err)
    }

    pub(crate) fn reveal(&self) -> &str {
        &self.0
    }

    /// The value of `Authorization`.
    pub(crate) fn header(&self) -> Option<HeaderValue> {
        let mut value = HeaderValue::from_str(&format!("Bearer {}", self.0)).ok()?;
        value.set_sensitive(true);
        Some(value)
    }
}

impl fmt::Debug for Token {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Token").finish_non_exhaustive()
    }
}

/// Returns true if a URL's host is `localhost` or a loopback address.
pub(crate) fn is_loopback_url(address: &str) -> bool {
    let url = address.to_ascii_lowercase().parse::<Uri>();
    url.is_ok_and(|url| url.host().is_some_and(is_loopback))
}

fn is_exposed(address: &str) -> bool {
    address.starts_with("http://") && !is_loopback_url(address)
}

#[cfg(test)]
mod tests {
    use super::is_exposed;

    #[test]
    fn only_plain_http_beyond_loopback_exposes_a_token() {
        for address in
            ["http://example.com", "http://192.0.2.1:80/a", "http://localhost.example.com"]
        {
            assert!(is_exposed(address), "{address}");
        }
        for address in
            ["https://example.com", "http://localhost:1", "http://127.0.0.2", "http://[::1]:8080/"]
        {
            assert!(!is_exposed(address), "{address}");
        }
    }
}
