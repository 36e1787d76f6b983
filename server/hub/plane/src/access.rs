//! Authentication with the tokens of the administrator and of service accounts.

use crate::failure::Failure;
use crate::http::header;
use crate::json::ValueExt as _;
use crate::state::{State, random_text, uid};
use crate::store::Key;
use crate::table;
use axum::http::HeaderMap;
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use serde_json::Value;
use subtle::ConstantTimeEq as _;

/// There is no TLS, but clients expect a certificate next to a token. The key of this one was
/// discarded.
const CERTIFICATE: &str = include_str!("no-tls.pem");

pub(crate) const AUTHENTICATED: &str = "system:authenticated";
pub(crate) const TOKEN_TYPE: &str = "kubernetes.io/service-account-token";
/// The annotation of a secret that names its service account.
pub(crate) const ACCOUNT_NAME: &str = "kubernetes.io/service-account.name";
pub(crate) const ACCOUNT_UID: &str = "kubernetes.io/service-account.uid";
const ADMINISTRATORS: &str = "system:kcp:admin";

#[derive(Debug)]
pub(crate) struct User {
    pub(crate) name: String,
    pub(crate) groups: Vec<String>,
    /// The workspace of a service account.
    pub(crate) home: Option<String>,
}

impl User {
    pub(crate) fn is_in(&self, group: &str) -> bool {
        self.groups.iter().any(|own| own == group)
    }

    pub(crate) fn is_admin(&self) -> bool {
        self.is_in(ADMINISTRATORS) || self.is_in("system:masters")
    }

    pub(crate) fn is_service_account(&self) -> bool {
        self.name.starts_with("system:serviceaccount:")
    }

    /// Outside its own workspace, a service account has no name, and no group but
    /// `system:authenticated`.
    pub(crate) fn is_known_in(&self, cluster: &str) -> bool {
        !self.is_service_account() || self.home.as_ref().is_none_or(|home| home == cluster)
    }

    fn admin() -> Self {
        Self {
            name: "kcp-admin".to_owned(),
            groups: vec![ADMINISTRATORS.into(), AUTHENTICATED.into()],
            home: None,
        }
    }

    fn service_account(Key { cluster, namespace, name, .. }: Key) -> Self {
        let all = "system:serviceaccounts";
        Self {
            name: format!("system:serviceaccount:{namespace}:{name}"),
            groups: vec![all.into(), format!("{all}:{namespace}"), AUTHENTICATED.into()],
            home: Some(cluster),
        }
    }
}

impl State {
    pub(crate) fn authenticate(&self, headers: &HeaderMap) -> Result<User, Failure> {
        let user = token(header(headers, "authorization")).and_then(|token| self.user(&token));
        user.ok_or_else(|| Failure::new(401, "Unauthorized", "Unauthorized"))
    }

    /// Fills in the secret of a service account. The token begins with the place of the secret.
    ///
    /// kcp signs the uid of the account and the name of the secret, so a secret that is created
    /// again gets the same token.
    pub(crate) fn issue_token(&mut self, key: &Key, secret: &mut Value) {
        let Some(account) = self.account(key, secret).filter(|_| secret["data"]["token"].is_null())
        else {
            return;
        };
        let account = self.store.get(&account);
        secret["metadata"]["annotations"][ACCOUNT_UID] = uid(&account).into();
        let entry = Key::new(table::TOKENS, uid(&account), "", &key.name);
        if !self.store.has(&entry) {
            self.index(
                &entry,
                &format!("{}_{}_{}_{}", key.cluster, key.namespace, key.name, random_text(40))
                    .into(),
            );
        }
        let token = self.store.get(&entry).text().to_owned();
        for (name, value) in
            [("ca.crt", CERTIFICATE), ("namespace", &key.namespace), ("token", &token)]
        {
            secret["data"][name] = BASE64_STANDARD.encode(value).into();
        }
    }

    pub(crate) fn is_token_without_account(&self, key: &Key, object: &Value) -> bool {
        key.table == table::SECRETS
            && object["type"] == TOKEN_TYPE
            && self.account(key, object).is_none()
    }

    fn user(&self, token: &str) -> Option<User> {
        let is_token =
            |expected: &[u8]| !token.is_empty() && expected.ct_eq(token.as_bytes()).into();
        if is_token(self.admin_token.as_bytes()) {
            return Some(User::admin());
        }
        let mut parts = token.split('_');
        let key = Key::new(table::SECRETS, parts.next()?, parts.next()?, parts.next()?);
        let secret = self.store.get(&key);
        let expected = BASE64_STANDARD.decode(secret["data"]["token"].text()).ok()?;
        self.account(&key, &secret).filter(|_| is_token(&expected)).map(User::service_account)
    }

    /// Finds the service account that a secret belongs to.
    fn account(&self, key: &Key, secret: &Value) -> Option<Key> {
        let name = secret["metadata"]["annotations"][ACCOUNT_NAME].text();
        let account = Key::new(table::ACCOUNTS, &key.cluster, &key.namespace, name);
        let expected = &secret["metadata"]["annotations"][ACCOUNT_UID];
        let exists = self.store.has(&account)
            && (expected.is_null() || expected == uid(&self.store.get(&account)));
        (secret["type"] == TOKEN_TYPE && exists).then_some(account)
    }
}

/// Reads a bearer token, or the password that `kubectl` takes from the address.
fn token(authorization: &str) -> Option<String> {
    if let Some(token) = authorization.strip_prefix("Bearer ") {
        return Some(token.to_owned());
    }
    let credentials = BASE64_STANDARD.decode(authorization.strip_prefix("Basic ")?).ok()?;
    Some(String::from_utf8(credentials).ok()?.split_once(':')?.1.to_owned())
}
