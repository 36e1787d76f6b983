//! The service account of a provider, which administers the provider's workspace and nothing else.

use super::status::Obstacle;
use crate::platform::{default_namespace, named};
use counterpart_hub_protocol::{ControlPlane, create_if_missing};
use hub_crds::provider::ProviderStatusConditionReason as Reason;
use k8s_openapi::api::core::v1::{Secret, ServiceAccount};
use k8s_openapi::api::rbac::v1::{ClusterRoleBinding, RoleRef, Subject};

const ACCOUNT: &str = "provider";
pub(crate) const TOKEN_SECRET: &str = "provider-token";
const BINDING: &str = "kedge:providers:sa:provider";
const RBAC: &str = "rbac.authorization.k8s.io";

/// Creates the account and its token, which does not expire.
pub(super) async fn provider_token(plane: &ControlPlane, cluster: &str) -> Result<String, Obstacle> {
    let secret = create_account(plane, cluster).await.map_err(Obstacle::at(Reason::ServiceAccountError))?;
    let token = secret.data.and_then(|mut data| data.remove("token")).and_then(|token| String::from_utf8(token.0).ok());
    token
        .filter(|token| !token.is_empty())
        .ok_or_else(|| Obstacle::waiting("the token of the service account is being created"))
}

async fn create_account(plane: &ControlPlane, cluster: &str) -> Result<Secret, kube::Error> {
    create_if_missing(&plane.objects(cluster), &default_namespace()).await?;
    let account = ServiceAccount { metadata: named(ACCOUNT), ..Default::default() };
    create_if_missing(&plane.namespaced(cluster), &account).await?;
    create_if_missing(&plane.objects(cluster), &role_binding()).await?;
    let mut metadata = named(TOKEN_SECRET);
    let annotation = ("kubernetes.io/service-account.name".to_owned(), ACCOUNT.to_owned());
    metadata.annotations = Some([annotation].into());
    let r#type = Some("kubernetes.io/service-account-token".to_owned());
    create_if_missing(&plane.namespaced(cluster), &Secret { metadata, type_: r#type, ..Default::default() }).await
}

fn role_binding() -> ClusterRoleBinding {
    let role_ref =
        RoleRef { api_group: Some(RBAC.to_owned()), kind: "ClusterRole".to_owned(), name: "cluster-admin".to_owned() };
    let subject = Subject {
        kind: "ServiceAccount".to_owned(),
        name: ACCOUNT.to_owned(),
        namespace: Some("default".to_owned()),
        ..Default::default()
    };
    ClusterRoleBinding { metadata: named(BINDING), role_ref, subjects: Some(vec![subject]) }
}
