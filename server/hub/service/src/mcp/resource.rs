//! Tells MCP clients where to sign in: the metadata of a protected resource (RFC 9728).

use crate::public_address::PublicAddress;
use crate::settings::Settings;
use crate::sign_in;
use http::{HeaderMap, HeaderValue};
use hub::types::ResourceMetadata;

/// The metadata of a resource is at this path, followed by that of the resource.
const WELL_KNOWN: &str = "/.well-known/oauth-protected-resource";

#[derive(Debug, Clone)]
pub(crate) struct ProtectedResource {
    /// `None` if the issuer is only a name, so that there is no place to send clients to.
    issuer: Option<String>,
    scopes: Vec<String>,
    public_address: PublicAddress,
}

impl ProtectedResource {
    pub(crate) fn new(settings: &Settings) -> Self {
        let issuer = &settings.expected.issuer;
        Self {
            issuer: sign_in::is_issuer_url(issuer).then(|| issuer.clone()),
            scopes: sign_in::scopes(settings),
            public_address: PublicAddress::new(settings.public_url.clone()),
        }
    }

    /// The metadata of the resource at a path of the hub.
    pub(crate) fn metadata(&self, headers: &HeaderMap, path: &str) -> Option<ResourceMetadata> {
        Some(ResourceMetadata {
            resource: format!("{}{path}", self.public_address.origin(headers)),
            authorization_servers: vec![self.issuer.clone()?],
            bearer_methods_supported: vec!["header".to_owned()],
            scopes_supported: Some(self.scopes.clone()),
        })
    }

    /// The value of `WWW-Authenticate` for a request to this path.
    pub(crate) fn challenge(&self, headers: &HeaderMap, path: &str) -> Option<HeaderValue> {
        self.issuer.as_ref()?;
        let url = format!("{}{WELL_KNOWN}{path}", self.public_address.origin(headers));
        // The path is the caller's text, and must not end the quoted string.
        let quotable = |text: String| text.replace('"', "%22").replace('\\', "%5C");
        let url = quotable(url);
        let scope = quotable(self.scopes.join(" "));
        HeaderValue::try_from(format!("Bearer resource_metadata=\"{url}\", scope=\"{scope}\"")).ok()
    }
}
