//! Permission claims: what a provider asks for, what a tenant has decided, and how the two differ.
//!
//! Three objects have a say. The catalogue entry declares claims with their verbs, the export adds
//! the identity of each kind, and the binding records the decisions.

use crate::catalogue::Listing;
use base64::prelude::{BASE64_URL_SAFE_NO_PAD, Engine};
use counterpart_hub_protocol::kinds::{BindingClaim, ClaimState, ExportedClaim, qualified_name};
use hub::types::{AcceptedClaim, PermissionClaim};
use hub_crds::catalog_entry::PermissionClaim as DeclaredClaim;
use ring::digest::{SHA256, digest};
use serde_json::json;

/// The permission claims that a provider declares in the catalogue.
pub(crate) fn declared_claims(listing: &Listing) -> &[DeclaredClaim] {
    let export = listing.entry.spec.api_export.as_ref();
    export.and_then(|export| export.permission_claims.as_deref()).unwrap_or_default()
}

/// The [declared claims](declared_claims), as responses list them.
pub(crate) fn listed_claims(listing: &Listing) -> Vec<PermissionClaim> {
    let claims = declared_claims(listing).iter();
    claims.map(|claim| shown(&claim.group_or_default(), &claim.resource, &claim.verbs)).collect()
}

/// Identifies lists of claims in `X-Kedge-Reviewed`. The lists themselves could exceed the limit
/// for headers.
pub(crate) fn claims_digest(lists: &[&[PermissionClaim]]) -> String {
    let rows = |list: &&[PermissionClaim]| -> Vec<_> {
        list.iter().map(|claim| json!([claim.group, claim.resource, claim.verbs])).collect()
    };
    let text = json!(lists.iter().map(rows).collect::<Vec<_>>()).to_string();
    BASE64_URL_SAFE_NO_PAD.encode(digest(&SHA256, text.as_bytes()))
}

/// The claims of a provider in one workspace.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Claims<'a> {
    pub(crate) declared: &'a [DeclaredClaim],
    /// `None` if the export is not known, which then counts as unchanged since the decisions.
    pub(crate) exported: Option<&'a [ExportedClaim]>,
    pub(crate) decided: &'a [BindingClaim],
}

/// The lists of an `EnabledProvider`.
#[derive(Debug, Default)]
pub(crate) struct ClaimReport {
    pub(crate) accepted: Vec<PermissionClaim>,
    pub(crate) rejected: Vec<PermissionClaim>,
    pub(crate) undecided: Vec<PermissionClaim>,
}

/// A claim that a caller cannot accept, with the name of its kind.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Unacceptable {
    NotDeclared(String),
    /// The export gets a claim on another provider's kind only after the identity of that kind is
    /// known.
    NotExported(String),
}

impl<'a> Claims<'a> {
    pub(crate) fn report(self) -> ClaimReport {
        let granted = self
            .decided
            .iter()
            .filter(|own| own.state == ClaimState::Accepted && self.applies(own));
        let accepted = granted.map(|own| shown(&own.group, &own.resource, &own.verbs)).collect();
        let mut report = ClaimReport { accepted, ..ClaimReport::default() };
        for claim in self.declared {
            let covers =
                |own: &&BindingClaim| self.applies(own) && includes(&own.verbs, &claim.verbs);
            let decision = self.decisions(claim).find(covers).map(|own| own.state);
            let claim = shown(&claim.group_or_default(), &claim.resource, &claim.verbs);
            if decision.is_none() {
                report.undecided.push(claim.clone());
            }
            if decision != Some(ClaimState::Accepted) {
                report.rejected.push(claim);
            }
        }
        report
    }

    /// Decides about every declared claim. Verbs are always the declared ones, whatever the caller
    /// or the export says.
    pub(crate) fn decide(
        self,
        accepted: &[AcceptedClaim],
    ) -> Result<Vec<BindingClaim>, Unacceptable> {
        let is_same = |own: &AcceptedClaim, claim: &DeclaredClaim| {
            own.group() == claim.group_or_default() && own.resource == claim.resource
        };
        if let Some(other) =
            accepted.iter().find(|own| !self.declared.iter().any(|claim| is_same(own, claim)))
        {
            return Err(Unacceptable::NotDeclared(qualified_name(other.group(), &other.resource)));
        }
        let decide = |claim: &DeclaredClaim| {
            let is_accepted = accepted.iter().any(|own| is_same(own, claim));
            let group = claim.group_or_default();
            let identity = self.identity(&group, &claim.resource);
            if is_accepted && identity.is_none() {
                return Err(Unacceptable::NotExported(qualified_name(&group, &claim.resource)));
            }
            // A tenant may have narrowed the claim to some objects, and kcp does not allow a
            // selector to change.
            let selector = self.decisions(claim).next().map(|own| own.selector.clone());
            Ok(BindingClaim {
                group,
                resource: claim.resource.clone(),
                identity_hash: identity.unwrap_or_default().to_owned(),
                verbs: claim.verbs.clone(),
                selector: selector.unwrap_or_else(|| json!({ "matchAll": true })),
                state: if is_accepted { ClaimState::Accepted } else { ClaimState::Rejected },
            })
        };
        let mut decisions = self.declared.iter().map(decide).collect::<Result<Vec<_>, _>>()?;
        // The catalogue allows names that no export can have. Rejecting such a claim must not make
        // the binding invalid.
        decisions.retain(|own| {
            own.state == ClaimState::Accepted || is_claimable(&own.group, &own.resource)
        });
        Ok(decisions)
    }

    fn decisions(self, claim: &DeclaredClaim) -> impl Iterator<Item = &'a BindingClaim> {
        self.decided.iter().filter(move |own| {
            own.group == claim.group_or_default() && own.resource == claim.resource
        })
    }

    /// Whether a decision is about the kind that the export claims now.
    fn applies(self, decision: &BindingClaim) -> bool {
        // A claim can be rejected before its kind has an identity. That holds for any.
        let rejects_any =
            decision.state == ClaimState::Rejected && decision.identity_hash.is_empty();
        let identity = self.identity(&decision.group, &decision.resource);
        rejects_any || self.exported.is_none() || identity == Some(decision.identity_hash.as_str())
    }

    /// Empty for a kind that every workspace has; `None` if the export does not claim the kind.
    fn identity(self, group: &str, resource: &str) -> Option<&'a str> {
        let claim =
            self.exported?.iter().find(|own| own.group == group && own.resource == resource)?;
        Some(&claim.identity_hash)
    }
}

/// Whether kcp allows these names in a claim: DNS labels, of which the resource and a label before
/// the first dot need two characters.
fn is_claimable(group: &str, resource: &str) -> bool {
    let is_label = |text: &str| {
        let is_allowed =
            |byte: u8| byte.is_ascii_lowercase() || byte.is_ascii_digit() || byte == b'-';
        !text.is_empty() && text.bytes().all(is_allowed) && text.trim_matches('-') == text
    };
    let is_group =
        group.is_empty() || (group.split('.').all(is_label) && group.find('.') != Some(1));
    is_group && is_label(resource) && resource.len() > 1 && resource.starts_with(char::is_lowercase)
}

fn includes(decided: &[String], asked: &[String]) -> bool {
    decided.iter().any(|verb| verb == "*") || asked.iter().all(|verb| decided.contains(verb))
}

fn shown(group: &str, resource: &str, verbs: &[String]) -> PermissionClaim {
    PermissionClaim {
        group: group.to_owned(),
        resource: resource.to_owned(),
        verbs: verbs.to_vec(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::{Value, from_value};

    fn claim(verbs: &str, identity: &str, state: &str) -> Value {
        let verbs: Vec<_> = verbs.split(' ').collect();
        json!({ "group": "example.com", "resource": "jobs", "verbs": verbs, "identityHash": identity, "state": state })
    }

    fn declared() -> Vec<DeclaredClaim> {
        from_value(
            json!([{ "group": "example.com", "resource": "jobs", "verbs": ["get", "list"] }]),
        )
        .unwrap()
    }

    #[test]
    fn a_decision_only_covers_its_verbs_and_its_identity() {
        let declared = declared();
        let exported = [from_value(claim("get list", "new", "")).unwrap()];
        for (decided, expected) in [
            (json!([]), "rejected undecided"),
            (json!([claim("get list", "new", "Accepted")]), "accepted"),
            (json!([claim("list get watch", "new", "Accepted")]), "accepted"),
            (json!([claim("*", "new", "Accepted")]), "accepted"),
            (json!([claim("get", "new", "Accepted")]), "accepted rejected undecided"),
            (json!([claim("get list", "old", "Accepted")]), "rejected undecided"),
            (json!([claim("get list", "", "Accepted")]), "rejected undecided"),
            (json!([claim("get list", "new", "Rejected")]), "rejected"),
            (json!([claim("get list", "", "Rejected")]), "rejected"),
            (json!([claim("get", "new", "Rejected")]), "rejected undecided"),
            (json!([claim("get list", "old", "Rejected")]), "rejected undecided"),
        ] {
            let decided: Vec<_> = from_value(decided).unwrap();
            let report =
                Claims { declared: &declared, exported: Some(&exported), decided: &decided }
                    .report();
            let lists = [
                ("accepted", report.accepted),
                ("rejected", report.rejected),
                ("undecided", report.undecided),
            ];
            let filled: Vec<_> =
                lists.iter().filter(|(_, list)| !list.is_empty()).map(|(name, _)| *name).collect();
            assert_eq!(filled.join(" "), expected, "{decided:?}");
        }
    }

    #[test]
    fn rejections_that_kcp_would_refuse_are_not_recorded() {
        for (group, resource, recorded) in [
            ("example.com", "jobs", 1),
            ("", "jobs", 1),
            ("x.example", "jobs", 0),
            ("Example.com", "jobs", 0),
            ("example-.com", "jobs", 0),
            ("", "pods/log", 0),
            ("", "2jobs", 0),
        ] {
            let declared: Vec<DeclaredClaim> =
                from_value(json!([{ "group": group, "resource": resource, "verbs": ["get"] }]))
                    .unwrap();
            let decisions = Claims { declared: &declared, exported: Some(&[]), decided: &[] }
                .decide(&[])
                .unwrap();
            assert_eq!(decisions.len(), recorded, "{resource}.{group}");
        }
    }

    #[test]
    fn a_new_decision_takes_the_identity_of_the_export_and_keeps_the_selector() {
        let declared = declared();
        let exported = [from_value(claim("*", "new", "")).unwrap()];
        let selector = json!({ "matchLabels": { "shared": "true" } });
        let decided = [BindingClaim {
            selector: selector.clone(),
            ..from_value(claim("get", "old", "Accepted")).unwrap()
        }];
        let accepted =
            [AcceptedClaim { group: Some("example.com".to_owned()), resource: "jobs".to_owned() }];
        let claims = Claims { declared: &declared, exported: Some(&exported), decided: &decided };
        let expected =
            BindingClaim { selector, ..from_value(claim("get list", "new", "Accepted")).unwrap() };
        assert_eq!(claims.decide(&accepted), Ok(vec![expected]));
        let early = Claims { exported: Some(&[]), ..claims };
        assert_eq!(
            early.decide(&accepted),
            Err(Unacceptable::NotExported("jobs.example.com".to_owned()))
        );
    }
}
