//! The header fields that tell a backend who is calling.

use crate::catalogue::Listing;
use crate::platform::TENANTS;
use crate::signing_keys::SigningKeys;
use counterpart_hub_protocol::token::{Claims, Tenant};
use http::{HeaderMap, HeaderName, HeaderValue};
use std::time::Duration;

/// Each request has its own token, so this only has to cover the difference between two clocks.
const TOKEN_LIFETIME: Duration = Duration::from_mins(1);

/// A verified caller, and the workspace in which the caller acts.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) struct Identity {
    pub(crate) user: String,
    pub(crate) tenant: Option<Tenant>,
}

impl Identity {
    /// The identity in plain fields, and in a token that only this provider can verify.
    pub(crate) async fn headers(
        &self,
        provider: &Listing,
        keys: &SigningKeys,
    ) -> Result<HeaderMap, kube::Error> {
        let claims = Claims::new(&self.user, &provider.name, self.tenant.clone(), TOKEN_LIFETIME);
        let token = keys.for_backend(&provider.cluster).await?.sign(&claims);
        let mut fields =
            vec![("authorization", format!("Bearer {token}")), ("x-kedge-user", claims.user)];
        if let Some(Tenant { org, workspace, cluster }) = claims.tenant {
            fields.push(("x-kedge-tenant", format!("{TENANTS}:{org}:{workspace}")));
            fields.extend([
                ("x-kedge-org", org),
                ("x-kedge-workspace", workspace),
                ("x-kedge-cluster", cluster),
            ]);
        }
        let field = |(name, value): (_, String)| {
            Some((HeaderName::from_static(name), HeaderValue::try_from(value).ok()?))
        };
        Ok(fields.into_iter().filter_map(field).collect())
    }
}
