//! A caller, as the control plane knows it.

use super::reserved::is_reserved;
use counterpart::server::Caller;
use serde_json::Value;
use std::sync::Arc;

/// The group to which kcp adds every user with a valid token.
pub(super) const AUTHENTICATED: &str = "system:authenticated";

/// The groups in the token of a caller, without the prefix of the control plane.
#[derive(Debug, Clone, Default, PartialEq, Eq, Hash)]
pub(crate) struct Groups(pub(crate) Arc<[String]>);

impl Groups {
    /// Reads a string or a list of strings. Anything else names no group.
    pub(crate) fn from_claim(claim: &Value) -> Self {
        let items = claim.as_array().map_or(std::slice::from_ref(claim), Vec::as_slice);
        let names: Option<Arc<[String]>> =
            items.iter().map(|item| item.as_str().map(str::to_owned)).collect();
        Self(names.unwrap_or_default())
    }

    /// The names that a request to the control plane with the same token would have.
    pub(super) fn on_control_plane(&self, prefix: &str) -> Vec<String> {
        let names = self.0.iter().map(|name| format!("{prefix}{name}"));
        names.filter(|name| !is_reserved(name)).chain([AUTHENTICATED.to_owned()]).collect()
    }
}

/// People and programs of the identity provider are both users of the control plane.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(super) struct User {
    pub(super) name: String,
    pub(super) groups: Groups,
}

impl User {
    /// Returns `None` for a caller who can have no rights.
    pub(super) fn from_caller(caller: &Caller) -> Option<Self> {
        let has_name = !caller.is_anonymous() && !is_reserved(caller.subject());
        has_name.then(|| Self {
            name: caller.subject().to_owned(),
            groups: caller.get().cloned().unwrap_or_default(),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn groups_get_their_prefix_and_cannot_be_reserved_ones() {
        let bootstrapper = "apis.kcp.io:binding:system:kcp:tenancy:workspace-bootstrapper";
        for (claim, prefix, expected) in [
            (json!("staff"), "", vec!["staff"]),
            (json!(["staff", "system:masters", bootstrapper]), "", vec!["staff"]),
            (
                json!(["staff", "system:masters"]),
                "oidc:",
                vec!["oidc:staff", "oidc:system:masters"],
            ),
            (json!([":masters"]), "system", vec![]),
            (json!(["staff", 1]), "", vec![]),
            (json!({ "staff": true }), "", vec![]),
            (Value::Null, "", vec![]),
        ] {
            let groups = Groups::from_claim(&claim).on_control_plane(prefix);
            assert_eq!(groups, [expected, vec![AUTHENTICATED]].concat(), "{claim}");
        }
    }
}
