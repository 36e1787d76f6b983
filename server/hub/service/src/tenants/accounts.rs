//! Asks the control plane by which names it knows the hub, or the owner of a token.

use crate::recent::Recent;
use counterpart_hub_protocol::{ControlPlane, if_found};
use k8s_openapi::api::authentication::v1::{SelfSubjectReview, UserInfo};
use kube::Resource;
use kube::api::PostParams;
use std::time::Duration;

/// The one workspace that kcp lets every user enter.
const WORKSPACE: &str = "root";
const REVIEW: &str = r#"{"apiVersion": "authentication.k8s.io/v1", "kind": "SelfSubjectReview"}"#;
/// The kubeconfig of the hub can get another account at any time.
const OWN_NAME_LIFETIME: Duration = Duration::from_mins(1);

/// Clones share their memory.
#[derive(Clone)]
pub(super) struct Accounts {
    plane: ControlPlane,
    own_name: Recent<(), Option<String>>,
}

impl Accounts {
    pub(super) fn new(plane: ControlPlane) -> Self {
        Self { plane, own_name: Recent::new(OWN_NAME_LIFETIME, 1) }
    }

    /// The user who has created the workspaces of the hub, and so administers them. The embedded
    /// control plane has no such review, and its only administrator is `kcp-admin`.
    pub(super) async fn own_name(&self) -> Result<Option<String>, kube::Error> {
        let load = Box::pin(async {
            let reviews = self.plane.objects::<SelfSubjectReview>(WORKSPACE);
            let review =
                reviews.create(&PostParams::default(), &SelfSubjectReview::default()).await;
            // An account that may not review itself must not make every request fail.
            if matches!(&review, Err(kube::Error::Api(status)) if status.code == 403) {
                tracing::warn!(
                    "kcp does not tell the hub its own name, so that name is not reserved; set \
                     --username-prefix and kcp's --oidc-username-prefix"
                );
                return Ok(None);
            }
            Ok(if_found(review)?.and_then(|review| review.status?.user_info?.username))
        });
        self.own_name.get_or_load((), load).await
    }

    pub(super) async fn owner_of(&self, token: &str) -> Result<UserInfo, kube::Error> {
        let path = SelfSubjectReview::url_path(&(), None);
        let text = Box::pin(self.plane.post_as(token, WORKSPACE, &path, REVIEW)).await?;
        let review: SelfSubjectReview =
            serde_json::from_str(&text).map_err(kube::Error::SerdeError)?;
        Ok(review.status.and_then(|status| status.user_info).unwrap_or_default())
    }
}
