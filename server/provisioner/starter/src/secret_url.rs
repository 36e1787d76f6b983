//! References to secrets.

use http::Uri;
use serde::{Serialize, Serializer};

/// The address where a sensitive output is stored, which the control plane passes on instead of the
/// value.
///
/// It is an `https` URL without user name and password, so that the value itself cannot be sent by
/// mistake.
///
/// ```
/// use counterpart_provisioner_starter::SecretUrl;
///
/// let secrets = SecretUrl::new("https://vault.example.com/secrets")?;
/// assert_eq!(secrets.join("shop_db").as_str(), "https://vault.example.com/secrets/shop_db");
/// assert!(SecretUrl::new("hunter2").is_err());
/// assert!(SecretUrl::new("https://shop:hunter2@db.example.com/").is_err());
/// # Ok::<(), counterpart_provisioner_starter::InvalidSecretUrl>(())
/// ```
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SecretUrl(String);

impl SecretUrl {
    /// Accepts `https` URLs with a host, and without user name, password and fragment.
    pub fn new(url: impl Into<String>) -> Result<Self, InvalidSecretUrl> {
        let url = url.into();
        let uri: Uri = url.parse().map_err(|_| InvalidSecretUrl)?;
        let is_address = |uri: &Uri| {
            let authority = uri.authority()?;
            Some(!authority.host().is_empty() && !authority.as_str().contains('@'))
        };
        let is_https = uri.scheme_str() == Some("https");
        let is_plain = url.chars().all(|c| c.is_ascii_graphic() && !matches!(c, '\\' | '#'));
        if is_https && is_plain && is_address(&uri) == Some(true) {
            Ok(Self(url))
        } else {
            Err(InvalidSecretUrl)
        }
    }

    /// The address of a secret below this one. Characters other than ASCII letters, digits, `-`,
    /// `_` and `.` are left out of the name.
    #[must_use]
    pub fn join(&self, name: &str) -> Self {
        let name: String = name
            .chars()
            .filter(|c| c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '.'))
            .collect();
        Self(format!("{}/{name}", self.0.trim_end_matches('/')))
    }

    /// The URL.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl Serialize for SecretUrl {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.0)
    }
}

/// The text is not a valid [`SecretUrl`]. The error does not contain it, since it could be a
/// secret.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error(
    "the address of a secret must begin with `https://` and a host, without user name and password"
)]
pub struct InvalidSecretUrl;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_addresses_are_accepted() {
        for url in
            ["https://vault.example.com/a/b?version=2", "https://[::1]:8200/x", "https://localhost"]
        {
            assert_eq!(SecretUrl::new(url).as_ref().map(SecretUrl::as_str), Ok(url));
        }
        for text in [
            "",
            "secret",
            "/secrets/a",
            "http://vault.example.com/a",
            "https:///a",
            "https://",
            "https://:8200/a",
            "https://user@vault.example.com/a",
            "https://user:secret@vault.example.com/a",
            "https://vault.example.com\\@b/",
            "https://vault.example.com/a b",
            "https://vault.example.com/a#secret",
            "postgres://a:b@c/d",
        ] {
            assert_eq!(SecretUrl::new(text), Err(InvalidSecretUrl), "{text}");
        }
    }
}
