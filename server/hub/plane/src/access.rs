//! Authentication with the tokens of service accounts, and authorization with cluster roles.

use crate::failure::Failure;
use crate::http::header;
use crate::json::ValueExt as _;
use crate::state::{State, random_text, uid};
use crate::store::{Key, parse};
use crate::table;
use axum::http::HeaderMap;
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use serde_json::Value;
use subtle::ConstantTimeEq as _;

/// There is no TLS, but clients expect a certificate next to a token. The key of this one was discarded.
const CERTIFICATE: &str = include_str!("no-tls.pem");

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum User {
    Admin,
    /// A service account belongs to one workspace. In all others it is only in the group `system:authenticated`.
    Account(Key),
}

#[derive(Debug, Clone, Copy)]
pub(crate) struct Action<'a> {
    pub(crate) verb: &'a str,
    pub(crate) group: &'a str,
    /// The plural with the subresource, such as `widgets/status`.
    pub(crate) resource: &'a str,
    pub(crate) name: &'a str,
}

impl State {
    pub(crate) fn authenticate(&self, headers: &HeaderMap) -> Result<User, Failure> {
        let user = token(header(headers, "authorization")).and_then(|token| self.user(&token));
        user.ok_or_else(|| Failure::new(401, "Unauthorized", "Unauthorized"))
    }

    pub(crate) fn is_allowed(&self, user: &User, cluster: &str, action: Action<'_>) -> bool {
        let User::Account(account) = user else { return true };
        let is_subject = |subject: &Value| match subject["kind"].text() {
            "Group" => subject["name"] == "system:authenticated",
            "User" => false,
            _ => *account == Key::new(table::ACCOUNTS, cluster, subject["namespace"].text(), subject["name"].text()),
        };
        let bindings = self.store.below(Key::new(table::ROLE_BINDINGS, cluster, "", "")).map(|(_, text)| parse(text));
        bindings.filter(|binding| binding["subjects"].items().iter().any(is_subject)).any(|binding| {
            let name = binding["roleRef"]["name"].text();
            let role = self.store.get(&Key::new(table::ROLES, cluster, "", name));
            name == "cluster-admin" || role["rules"].items().iter().any(|rule| allows(rule, action))
        })
    }

    /// Fills in the secret of a service account. The token begins with the place of the secret.
    pub(crate) fn issue_token(&self, key: &Key, secret: &mut Value) {
        let Some(account) = self.account(key, secret).filter(|_| secret["data"]["token"].is_null()) else { return };
        secret["metadata"]["annotations"]["kubernetes.io/service-account.uid"] = uid(&self.store.get(&account)).into();
        let token = format!("{}_{}_{}_{}", key.cluster, key.namespace, key.name, random_text(40));
        for (name, value) in [("ca.crt", CERTIFICATE), ("namespace", &key.namespace), ("token", &token)] {
            secret["data"][name] = BASE64_STANDARD.encode(value).into();
        }
    }

    fn user(&self, token: &str) -> Option<User> {
        let is_token = |expected: &[u8]| !token.is_empty() && expected.ct_eq(token.as_bytes()).into();
        if is_token(self.admin_token.as_bytes()) {
            return Some(User::Admin);
        }
        let mut parts = token.split('_');
        let key = Key::new(table::SECRETS, parts.next()?, parts.next()?, parts.next()?);
        let secret = self.store.get(&key);
        let expected = BASE64_STANDARD.decode(secret["data"]["token"].text()).ok()?;
        self.account(&key, &secret).filter(|_| is_token(&expected)).map(User::Account)
    }

    /// Finds the service account that a secret belongs to.
    fn account(&self, key: &Key, secret: &Value) -> Option<Key> {
        let name = secret["metadata"]["annotations"]["kubernetes.io/service-account.name"].text();
        let account = Key::new(table::ACCOUNTS, &key.cluster, &key.namespace, name);
        (secret["type"] == "kubernetes.io/service-account-token" && self.store.has(&account)).then_some(account)
    }
}

/// Returns true if a list contains the value or `*`.
pub(crate) fn covers(list: &Value, value: &str) -> bool {
    list.items().iter().any(|item| item == "*" || item == value)
}

fn allows(rule: &Value, action: Action<'_>) -> bool {
    let names = rule["resourceNames"].items();
    covers(&rule["verbs"], action.verb)
        && covers(&rule["apiGroups"], action.group)
        && covers(&rule["resources"], action.resource)
        && (names.is_empty() || names.contains(&action.name.into()))
}

/// Reads a bearer token, or the password that `kubectl` takes from the address.
fn token(authorization: &str) -> Option<String> {
    if let Some(token) = authorization.strip_prefix("Bearer ") {
        return Some(token.to_owned());
    }
    let credentials = BASE64_STANDARD.decode(authorization.strip_prefix("Basic ")?).ok()?;
    Some(String::from_utf8(credentials).ok()?.split_once(':')?.1.to_owned())
}
