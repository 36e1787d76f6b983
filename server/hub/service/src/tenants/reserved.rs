//! Names to which the control plane gives rights by itself, such as the group `system:kcp:admin`.
//!
//! kcp takes users and groups from an issuer's token as they are, so whoever can name a group at
//! the issuer could administer every workspace. The hub's own operations ignore such names. A token
//! cannot be changed, so no request whose token has such a name is passed on.
//!
//! The check does not verify the token. kcp can accept one that the hub would not: with another
//! audience, type or algorithm, with a key that the hub has not loaded yet, or of another issuer.
//!
//! Nor does it rely on kcp having the prefixes of the hub. If only a prefix makes a name harmless,
//! the hub asks kcp how it names the caller.
//!
//! Take a token with the group `system:masters`, which the hub's prefix turns into the harmless
//! `oidc:system:masters`. If kcp lacked that prefix, the same token would administer every
//! workspace. So before the hub passes such a request on, it asks kcp how it names the caller, with
//! a `SelfSubjectReview` in `root` for each request. If kcp reports a reserved name, the caller
//! gets 403. If kcp does not accept the token, the caller gets 401.
//!
//! Where the hub looks for such names depends on the token:
//!
//! - A token of the hub's issuer: the claims of `--username-claim` and `--groups-claim`, with the
//!   hub's prefixes in front.
//! - A token of another issuer: those two claims with and without the prefixes, and the plain
//!   claims `sub` and `groups`.
//! - A token of a service account of kcp or Kubernetes: the claim of `--groups-claim` with and
//!   without the prefix, and the plain claim `groups`.
//! - Any token that is not a JSON Web Token, as in kcp's `--token-auth-file`: nothing.

use super::UserNameRule;
use super::accounts::Accounts;
use super::user::AUTHENTICATED;
use crate::settings::Settings;
use counterpart_hub_protocol::ControlPlane;
use counterpart_identity::{RequiredClaim, unverified_claims};
use serde_json::{Map, Value};

const RESERVED: [&str; 2] = ["system:", "apis.kcp.io:binding:"];
/// The users in kcp's `admin.kubeconfig`. Each administers the workspaces that it has created.
const ADMINISTRATORS: [&str; 2] = ["kcp-admin", "shard-admin"];
const SERVICE_ACCOUNT: &str = "system:serviceaccount:";
/// The issuer of the tokens in Secrets, and kcp's default for those with a lifetime.
const ACCOUNT_ISSUERS: [&str; 2] = ["kubernetes/serviceaccount", "https://kcp.default.svc"];

type Claims = Map<String, Value>;

/// Decides with which tokens of callers a request may reach the control plane.
#[derive(Clone)]
pub(crate) struct TokenGate {
    /// All spellings of the hub's issuer.
    issuers: Vec<String>,
    user: NameSource,
    groups: NameSource,
    required_claims: Vec<RequiredClaim>,
    accounts: Accounts,
}

/// Why a request is not sent to the control plane.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Objection {
    ReservedUser,
    ReservedGroup,
    /// kcp would fetch the groups from an address in the token.
    DistributedGroups,
    AmbiguousClaims,
    /// A token of the hub's issuer lacks a required claim, which kcp may not have been told about.
    RequiredClaim,
    /// The hub has asked kcp, which lacks the prefix that would make a name harmless.
    MissingPrefix,
    /// The hub has asked kcp, which does not accept the token.
    InvalidToken,
    /// The hub has asked kcp, which does not tell.
    UnknownNames,
}

/// kcp makes a name from the value of a claim, with a prefix in front.
#[derive(Debug, Clone)]
struct NameSource {
    claim: String,
    prefix: String,
}

impl TokenGate {
    pub(crate) fn new(plane: ControlPlane, settings: &Settings) -> Self {
        let issuer = &settings.expected.issuer;
        let mut issuers = settings.token_rules.issuer_aliases.clone();
        issuers.push(issuer.clone());

        let UserNameRule { claim, prefix } = UserNameRule::new(settings);
        let groups = NameSource {
            claim: settings.groups_claim.clone(),
            prefix: settings.groups_prefix.clone(),
        };
        Self {
            issuers,
            user: NameSource { claim, prefix },
            groups,
            required_claims: settings.token_rules.required_claims.clone(),
            accounts: Accounts::new(plane),
        }
    }

    /// Logs an objection, since it tells the operator of an attack or of a missing prefix.
    pub(crate) async fn objection(
        &self,
        token: &str,
        request_id: Option<&str>,
    ) -> Result<Option<Objection>, kube::Error> {
        // kcp ignores what follows a space.
        for word in token.split_whitespace() {
            if let Some(objection) = Box::pin(self.objection_to_word(word)).await? {
                let reason = objection.message();
                tracing::info!(reason, request_id, "a token is not sent to the control plane");
                return Ok(Some(objection));
            }
        }
        Ok(None)
    }

    async fn objection_to_word(&self, token: &str) -> Result<Option<Objection>, kube::Error> {
        let Ok(claims) = unverified_claims(token) else {
            return Ok(Some(Objection::AmbiguousClaims));
        };
        // The operator of kcp has chosen the names that belong to a token without claims.
        let Some(claims) = claims else { return Ok(None) };

        let issuer = claims.get("iss").and_then(Value::as_str).unwrap_or_default();
        let is_own_issuer = self.is_own_issuer(issuer);
        if is_own_issuer && self.required_claims.iter().any(|claim| claim.check(&claims).is_err()) {
            return Ok(Some(Objection::RequiredClaim));
        }

        let any_groups = self.groups.alternatives("groups");
        if !is_own_issuer && is_of_service_account(issuer, &claims) {
            return Ok(group_objection(&any_groups, &claims));
        }

        let hub = self.accounts.own_name().await?;
        let hub = hub.as_deref();
        let worst_case = user_objection(&self.user.alternatives("sub"), &claims, hub)
            .or_else(|| group_objection(&any_groups, &claims));
        // The hub does not know how kcp reads the tokens of another issuer, and assumes the worst.
        if worst_case.is_none() || !is_own_issuer {
            return Ok(worst_case);
        }

        let with_prefixes = user_objection(std::slice::from_ref(&self.user), &claims, hub)
            .or_else(|| group_objection(std::slice::from_ref(&self.groups), &claims));
        if with_prefixes.is_some() {
            return Ok(with_prefixes);
        }
        self.ask_control_plane(token, hub).await
    }

    /// Kubernetes accepts both spellings of Google, also if the hub has no alias for the short one.
    fn is_own_issuer(&self, issuer: &str) -> bool {
        let in_kcp = match issuer {
            "accounts.google.com" => "https://accounts.google.com",
            other => other,
        };
        self.issuers.iter().any(|own| own == issuer || own == in_kcp)
    }

    async fn ask_control_plane(
        &self,
        token: &str,
        hub: Option<&str>,
    ) -> Result<Option<Objection>, kube::Error> {
        let owner = match self.accounts.owner_of(token).await {
            Err(kube::Error::Api(status)) if status.code == 401 => {
                return Ok(Some(Objection::InvalidToken));
            }
            Err(kube::Error::Api(status)) if matches!(status.code, 403 | 404) => {
                return Ok(Some(Objection::UnknownNames));
            }
            owner => owner?,
        };
        let Some(user) = owner.username else { return Ok(Some(Objection::UnknownNames)) };

        let has_reserved_group = owner.groups.iter().flatten().any(|name| is_reserved_group(name));
        let has_reserved_name = has_reserved_group || is_reserved_user(&user, hub);
        Ok(has_reserved_name.then_some(Objection::MissingPrefix))
    }
}

impl Objection {
    pub(crate) fn message(self) -> &'static str {
        match self {
            Self::ReservedUser => {
                "the user in the token would be an administrator of the control plane, or begin \
                 with `system:` or `apis.kcp.io:binding:`, which the control plane reserves"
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
            Self::RequiredClaim => "the token lacks a claim or a value that the hub requires",
            Self::MissingPrefix => {
                "the control plane reads a reserved user or group from the token; its \
                 `--oidc-username-prefix`, `--oidc-groups-prefix` or claims differ from those of \
                 the hub"
            }
            Self::InvalidToken => "the control plane does not accept the token",
            Self::UnknownNames => {
                "the token has a reserved name, and the control plane does not confirm that it \
                 adds a prefix"
            }
        }
    }
}

impl NameSource {
    /// This source, and the same or the usual claim without a prefix.
    fn alternatives(&self, usual_claim: &str) -> [Self; 3] {
        let plain = |claim: &str| Self { claim: claim.to_owned(), prefix: String::new() };
        [self.clone(), plain(&self.claim), plain(usual_claim)]
    }

    /// Takes each string of a list, since kcp also accepts one that contains `null`.
    fn names(&self, claims: &Claims) -> Vec<String> {
        let Some(value) = claims.get(&self.claim) else { return Vec::new() };
        let items = value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice);
        let names = items.iter().filter_map(Value::as_str);
        names.map(|name| format!("{}{name}", self.prefix)).collect()
    }

    /// See "distributed claims" in OpenID Connect Core, section 5.6.2.
    fn is_distributed(&self, claims: &Claims) -> bool {
        !claims.contains_key(&self.claim)
            && claims.get("_claim_names").is_some_and(|names| names.get(&self.claim).is_some())
    }
}

fn user_objection(sources: &[NameSource], claims: &Claims, hub: Option<&str>) -> Option<Objection> {
    let mut names = sources.iter().flat_map(|source| source.names(claims));
    names.any(|name| is_reserved_user(&name, hub)).then_some(Objection::ReservedUser)
}

fn group_objection(sources: &[NameSource], claims: &Claims) -> Option<Objection> {
    let mut names = sources.iter().flat_map(|source| source.names(claims));
    if names.any(|name| is_reserved_group(&name)) {
        return Some(Objection::ReservedGroup);
    }

    let mut unprotected = sources.iter().filter(|source| allows_reserved_names(&source.prefix));
    unprotected.any(|source| source.is_distributed(claims)).then_some(Objection::DistributedGroups)
}

/// Whether an issuer can make a name with this prefix a reserved one.
pub(crate) fn allows_reserved_names(prefix: &str) -> bool {
    is_reserved(prefix) || RESERVED.iter().any(|name| name.starts_with(prefix.trim_start()))
}

/// `hub` is the name of the hub's own account.
pub(super) fn is_reserved_user(name: &str, hub: Option<&str>) -> bool {
    is_reserved(name) || ADMINISTRATORS.contains(&name.trim()) || hub == Some(name.trim())
}

/// A token gains nothing by naming the group that every user has.
fn is_reserved_group(name: &str) -> bool {
    is_reserved(name) && name != AUTHENTICATED
}

/// kcp's front proxy sends names to a shard in header fields, which lose their leading spaces.
pub(super) fn is_reserved(name: &str) -> bool {
    RESERVED.iter().any(|beginning| name.trim_start().starts_with(beginning))
}

/// Providers have such tokens. kcp verifies them with a key of its own.
fn is_of_service_account(issuer: &str, claims: &Claims) -> bool {
    let subject = claims.get("sub").and_then(Value::as_str).unwrap_or_default();
    let is_of_kubernetes = ACCOUNT_ISSUERS.contains(&issuer)
        || claims.get("kubernetes.io").is_some_and(Value::is_object);
    is_of_kubernetes && subject.starts_with(SERVICE_ACCOUNT)
}
