//! Security schemes, and the requirements of operations.

use crate::{Docs, Name, Origin};

/// An index into [`Contract::schemes`](crate::Contract::schemes).
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SchemeId(pub u32);

/// The place of an API key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ApiKeyPlace {
    Query,
    Header,
    Cookie,
}

/// A way to authenticate.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SchemeKind {
    /// `Authorization: Bearer ...`, also for `oauth2` and `openIdConnect`.
    Bearer,
    /// `Authorization: Basic ...`
    Basic,
    /// `Authorization` with another registered scheme.
    Http(String),
    /// A key in the query parameter, header or cookie of this name.
    ApiKey(ApiKeyPlace, String),
    MutualTls,
}

/// An entry of `components.securitySchemes`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Scheme {
    /// The name in the document, and the field of authenticators and credentials.
    pub name: Name,
    pub docs: Docs,
    pub origin: Origin,
    pub kind: SchemeKind,
    pub flows: Flows,
}

/// The parts of the OAuth flows that a client can use without a browser. The URLs can be relative
/// to that of the server.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Flows {
    /// The `tokenUrl` of the flow `clientCredentials`.
    pub token_url: Option<String>,
    /// The scopes that this flow offers.
    pub scopes: Vec<String>,
    /// The URL at which refresh tokens are exchanged.
    pub refresh_url: Option<String>,
}

/// Schemes that are required together, with their scopes. Without any scheme, the caller may be
/// anonymous.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Alternative {
    pub schemes: Vec<(SchemeId, Vec<String>)>,
}

/// The `security` of an operation. One alternative is enough. Without any, the operation is public.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Security {
    pub alternatives: Vec<Alternative>,
    /// True if the document has `security: []`. Without `security`, callers may still send
    /// credentials.
    pub ignores_credentials: bool,
}

impl Security {
    pub fn has_scopes(&self) -> bool {
        self.alternatives
            .iter()
            .flat_map(|alternative| &alternative.schemes)
            .any(|(_, scopes)| !scopes.is_empty())
    }
}
