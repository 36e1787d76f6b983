//! The service account of a provider, which administers the provider's workspace and nothing else.

use super::status::Obstacle;
use crate::platform::{default_namespace, named};
use counterpart_hub_protocol::{ControlPlane, create_if_missing, if_found};
use hub_crds::provider::Reason;
use k8s_openapi::api::core::v1::{Secret, ServiceAccount};
use k8s_openapi::api::rbac::v1::{ClusterRoleBinding, RoleRef, Subject};
use k8s_openapi::jiff::Timestamp;
use kube::ResourceExt;
use kube::api::{DeleteParams, Patch, PatchParams, PostParams};
use serde_json::json;

const ACCOUNT: &str = "provider";
pub(crate) const TOKEN_SECRET: &str = "provider-token";
const TOKEN_TYPE: &str = "kubernetes.io/service-account-token";
const ACCOUNT_NAME: &str = "kubernetes.io/service-account.name";
const ACCOUNT_UID: &str = "kubernetes.io/service-account.uid";
/// Marks an account whose token the hub has not handed out yet.
const UNUSED: &str = "admin.kedge.faros.sh/unused";
const BINDING: &str = "kedge:providers:sa:provider";
const RBAC: &str = "rbac.authorization.k8s.io";
/// How long the caches of the control plane may lack a new token.
const SECONDS_UNTIL_ACCEPTED: i64 = 10;

/// The token of a provider, which does not expire.
pub(super) struct Token {
    pub(super) text: String,
    /// When its Secret was created, in seconds since 1970.
    created: i64,
}

impl Token {
    fn from_secret(secret: &Secret) -> Option<Self> {
        let text = String::from_utf8(secret.data.as_ref()?.get("token")?.0.clone()).ok()?;
        let created = secret.creation_timestamp().map_or(0, |time| time.0.as_second());
        (!text.is_empty()).then_some(Self { text, created })
    }
}

/// The account in the logical cluster of one provider.
pub(super) struct Account<'a> {
    pub(super) plane: &'a ControlPlane,
    pub(super) cluster: &'a str,
}

struct Present {
    account: Option<ServiceAccount>,
    secret: Option<Secret>,
}

impl Account<'_> {
    /// Creates the account and its token, unless both exist.
    pub(super) async fn provide_token(&self) -> Result<Token, Obstacle> {
        let secret = self
            .create_what_is_missing()
            .await
            .map_err(Obstacle::at(Reason::ServiceAccountError))?;
        Token::from_secret(&secret)
            .ok_or_else(|| Obstacle::waiting("the token of the service account is being created"))
    }

    /// The token that is in force now, if there is one.
    pub(super) async fn present_token(&self) -> Result<Option<Token>, kube::Error> {
        Ok(self.read().await?.usable_secret().and_then(Token::from_secret))
    }

    /// Tries a token that replaces another one. If the Secret was overwritten with a text that the
    /// control plane has not issued, it is deleted, which leads to a new token.
    pub(super) async fn require_accepted(&self, token: &Token) -> Result<(), Obstacle> {
        let failed = Obstacle::at(Reason::ServiceAccountError);
        let fits_into_header = token.text.bytes().all(|byte| byte.is_ascii_graphic());
        if fits_into_header {
            match self.plane.get_as(&token.text, self.cluster, "/api/v1/namespaces/default").await {
                Err(kube::Error::Api(status)) if status.code == 401 => {}
                result => return result.map(drop).map_err(failed),
            }
        }
        if Timestamp::now().as_second() - token.created > SECONDS_UNTIL_ACCEPTED {
            self.delete_secret().await.map_err(failed)?;
        }
        Err(Obstacle::waiting("the control plane does not accept the new token yet"))
    }

    async fn create_what_is_missing(&self) -> Result<Secret, kube::Error> {
        create_if_missing(&self.plane.objects(self.cluster), &default_namespace()).await?;
        create_if_missing(&self.plane.objects(self.cluster), &role_binding()).await?;
        let present = self.read().await?;
        if let Some(secret) = present.usable_secret() {
            if present.account.as_ref().is_some_and(is_unused) {
                self.mark_as_used().await?;
            }
            return Ok(secret.clone());
        }
        if present.secret.is_some() {
            self.delete_secret().await?;
        }
        let account = self.unused_account(present.account).await?;
        let secret = self
            .plane
            .namespaced(self.cluster)
            .create(&PostParams::default(), &token_secret(&account))
            .await?;
        self.mark_as_used().await?;
        Ok(secret)
    }

    /// kcp derives a token from the uid of the account and the name of the Secret. For an account
    /// that has had a token, a new Secret would therefore bring the revoked one back.
    async fn unused_account(
        &self,
        present: Option<ServiceAccount>,
    ) -> Result<ServiceAccount, kube::Error> {
        let accounts = self.plane.namespaced::<ServiceAccount>(self.cluster);
        if let Some(account) = present {
            if is_unused(&account) {
                return Ok(account);
            }
            if_found(accounts.delete(ACCOUNT, &DeleteParams::default()).await)?;
        }
        let mut metadata = named(ACCOUNT);
        metadata.annotations = Some([(UNUSED.to_owned(), "true".to_owned())].into());
        accounts
            .create(&PostParams::default(), &ServiceAccount { metadata, ..Default::default() })
            .await
    }

    async fn mark_as_used(&self) -> Result<(), kube::Error> {
        let patch = Patch::Merge(json!({ "metadata": { "annotations": { UNUSED: null } } }));
        let accounts = self.plane.namespaced::<ServiceAccount>(self.cluster);
        accounts.patch(ACCOUNT, &PatchParams::default(), &patch).await.map(drop)
    }

    async fn read(&self) -> Result<Present, kube::Error> {
        Ok(Present {
            account: self.plane.namespaced(self.cluster).get_opt(ACCOUNT).await?,
            secret: self.plane.namespaced(self.cluster).get_opt(TOKEN_SECRET).await?,
        })
    }

    async fn delete_secret(&self) -> Result<(), kube::Error> {
        let secrets = self.plane.namespaced::<Secret>(self.cluster);
        if_found(secrets.delete(TOKEN_SECRET, &DeleteParams::default()).await).map(drop)
    }
}

impl Present {
    /// The Secret, if it belongs to the present account.
    fn usable_secret(&self) -> Option<&Secret> {
        let account = self.account.as_ref()?;
        let secret = self.secret.as_ref()?;
        let annotation = |name| secret.annotations().get(name);
        let is_usable = secret.type_.as_deref() == Some(TOKEN_TYPE)
            && secret.metadata.deletion_timestamp.is_none()
            && annotation(ACCOUNT_NAME).is_some_and(|name| name == ACCOUNT)
            && annotation(ACCOUNT_UID).is_none_or(|uid| account.metadata.uid.as_ref() == Some(uid));
        is_usable.then_some(secret)
    }
}

fn is_unused(account: &ServiceAccount) -> bool {
    account.annotations().contains_key(UNUSED)
}

/// Without the uid, kcp could take the Secret for one of the former account, and delete it.
fn token_secret(account: &ServiceAccount) -> Secret {
    let annotations =
        [(ACCOUNT_NAME, ACCOUNT.to_owned()), (ACCOUNT_UID, account.uid().unwrap_or_default())];
    let mut metadata = named(TOKEN_SECRET);
    metadata.annotations = Some(annotations.map(|(name, value)| (name.to_owned(), value)).into());
    Secret { metadata, type_: Some(TOKEN_TYPE.to_owned()), ..Default::default() }
}

fn role_binding() -> ClusterRoleBinding {
    let role_ref = RoleRef {
        api_group: Some(RBAC.to_owned()),
        kind: "ClusterRole".to_owned(),
        name: "cluster-admin".to_owned(),
    };
    let subject = Subject {
        kind: "ServiceAccount".to_owned(),
        name: ACCOUNT.to_owned(),
        namespace: Some("default".to_owned()),
        ..Default::default()
    };
    ClusterRoleBinding { metadata: named(BINDING), role_ref, subjects: Some(vec![subject]) }
}
