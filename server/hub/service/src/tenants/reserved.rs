//! Names to which the control plane gives rights by itself, such as the group `system:kcp:admin`.
//!
//! kcp takes users and groups from an issuer's token as they are, so whoever can name a group at
//! the issuer could administer every workspace. The hub's own operations ignore such names. A token
//! cannot be changed, so one that has such a name is not sent to the control plane at all.
//!
//! The check does not verify the token. kcp can accept one that the hub would not: with another
//! audience, type or algorithm, with a key that the hub has not loaded yet, or of another issuer.

use super::UserNameRule;
use crate::settings::{Options, Settings};
use counterpart_identity::unverified_claims;
use serde_json::{Map, Value};

const RESERVED: [&str; 2] = ["system:", "apis.kcp.io:binding:"];
const SERVICE_ACCOUNT: &str = "system:serviceaccount:";
/// The issuer of the tokens in Secrets, and kcp's default for those with a lifetime.
const ACCOUNT_ISSUERS: [&str; 2] = ["kubernetes/serviceaccount", "https://kcp.default.svc"];

/// Decides which tokens of callers the control plane may see.
#[derive(Debug, Clone)]
pub(crate) struct TokenGate {
    /// All spellings of the hub's issuer.
    issuers: Vec<String>,
    user: NameSource,
    groups: NameSource,
}

/// Why a token is not sent to the control plane.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Objection {
    ReservedUser,
    ReservedGroup,
    /// kcp would fetch the groups from an address in the token.
    DistributedGroups,
    AmbiguousClaims,
}

/// kcp makes a name from the value of a claim, with a prefix in front.
#[derive(Debug, Clone)]
struct NameSource {
    claim: String,
    prefix: String,
}

impl TokenGate {
    pub(crate) fn new(settings: &Settings, options: &Options) -> Self {
        let issuer = &settings.expected.issuer;
        let mut issuers = options.token_rules.issuer_aliases.clone();
        issuers.push(issuer.clone());

        let UserNameRule { claim, prefix } = UserNameRule::new(issuer, options);
        let groups = NameSource {
            claim: options.groups_claim.clone(),
            prefix: options.groups_prefix.clone(),
        };
        Self { issuers, user: NameSource { claim, prefix }, groups }
    }

    /// Logs an objection, since it tells the operator of an attack or of a missing prefix.
    pub(crate) fn check(&self, token: &str) -> Result<(), Objection> {
        // kcp ignores what follows a space.
        let result = token.split_whitespace().try_for_each(|word| self.check_word(word));
        result.inspect_err(|objection| {
            tracing::info!(
                reason = objection.message(),
                "a token is not sent to the control plane"
            );
        })
    }

    fn check_word(&self, token: &str) -> Result<(), Objection> {
        let claims = unverified_claims(token).map_err(|_| Objection::AmbiguousClaims)?;
        // The operator of kcp has chosen the names that belong to a token without claims.
        let Some(claims) = claims else { return Ok(()) };

        let issuer = claims.get("iss").and_then(Value::as_str).unwrap_or_default();
        if self.issuers.iter().any(|own| own == issuer) {
            self.user.check_user(&claims)?;
            return self.groups.check_groups(&claims);
        }

        // The hub does not know how kcp reads the tokens of another issuer, and assumes the worst.
        if !is_of_service_account(issuer, &claims) {
            for source in self.user.alternatives("sub") {
                source.check_user(&claims)?;
            }
        }
        self.groups
            .alternatives("groups")
            .iter()
            .try_for_each(|source| source.check_groups(&claims))
    }
}

impl Objection {
    pub(crate) fn message(self) -> &'static str {
        match self {
            Self::ReservedUser => {
                "the user in the token would begin with `system:` or `apis.kcp.io:binding:`, which \
                 the control plane reserves"
            }
            Self::ReservedGroup => {
                "a group in the token would begin with `system:` or `apis.kcp.io:binding:`, which \
                 the control plane reserves"
            }
            Self::DistributedGroups => {
                "the token refers to its groups in `_claim_names`, which the hub only allows with \
                 a prefix for groups"
            }
            Self::AmbiguousClaims => "the claims of the token are not JSON with unique names",
        }
    }
}

impl NameSource {
    /// This source, and the same or the usual claim without a prefix.
    fn alternatives(&self, usual_claim: &str) -> [Self; 3] {
        let plain = |claim: &str| Self { claim: claim.to_owned(), prefix: String::new() };
        [self.clone(), plain(&self.claim), plain(usual_claim)]
    }

    fn check_user(&self, claims: &Map<String, Value>) -> Result<(), Objection> {
        if self.has_reserved_name(claims) { Err(Objection::ReservedUser) } else { Ok(()) }
    }

    fn check_groups(&self, claims: &Map<String, Value>) -> Result<(), Objection> {
        if self.has_reserved_name(claims) {
            return Err(Objection::ReservedGroup);
        }

        // See "distributed claims" in OpenID Connect Core, section 5.6.2.
        let is_distributed = !claims.contains_key(&self.claim)
            && claims.get("_claim_names").is_some_and(|names| names.get(&self.claim).is_some());
        if is_distributed && allows_reserved_names(&self.prefix) {
            return Err(Objection::DistributedGroups);
        }
        Ok(())
    }

    /// Looks at each string of a list, since kcp also accepts one that contains `null`.
    fn has_reserved_name(&self, claims: &Map<String, Value>) -> bool {
        let Some(value) = claims.get(&self.claim) else { return false };
        let items = value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice);
        let mut names = items.iter().filter_map(Value::as_str);
        names.any(|name| is_reserved(&format!("{}{name}", self.prefix)))
    }
}

/// Whether an issuer can make a name with this prefix a reserved one.
pub(crate) fn allows_reserved_names(prefix: &str) -> bool {
    is_reserved(prefix) || RESERVED.iter().any(|name| name.starts_with(prefix.trim_start()))
}

/// kcp's front proxy sends names to a shard in header fields, which lose their leading spaces.
pub(super) fn is_reserved(name: &str) -> bool {
    RESERVED.iter().any(|beginning| name.trim_start().starts_with(beginning))
}

/// Providers have such tokens. kcp verifies them with a key of its own.
fn is_of_service_account(issuer: &str, claims: &Map<String, Value>) -> bool {
    let subject = claims.get("sub").and_then(Value::as_str).unwrap_or_default();
    let is_of_kubernetes = ACCOUNT_ISSUERS.contains(&issuer)
        || claims.get("kubernetes.io").is_some_and(Value::is_object);
    is_of_kubernetes && subject.starts_with(SERVICE_ACCOUNT)
}
