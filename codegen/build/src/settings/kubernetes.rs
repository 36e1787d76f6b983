//! The version of Kubernetes that a crate from CustomResourceDefinitions is compiled for.

use counterpart_crd::KubernetesVersion;
use counterpart_emit::Layout;

use super::{Settings, UsageError, without_effect};
use crate::build::Build;
use crate::read::Language;

impl Build {
    /// Sets who selects the k8s-openapi version for a crate generated from CRDs. The default is
    /// [`KubernetesVersion::Latest`].
    #[must_use]
    pub fn kubernetes_version(mut self, version: KubernetesVersion) -> Self {
        self.settings.kubernetes_version = Some(version);
        self
    }
}

pub(super) fn check_options(settings: &Settings, language: Language) -> Result<(), UsageError> {
    const KEY: &str = "kubernetes-version";
    match settings.kubernetes_version {
        Some(_) if language != Language::Crd => Err(without_effect(KEY, &language)),
        Some(_) if settings.layout == Layout::Modules => Err(UsageError(format!(
            "`{KEY}` has no effect on modules; to choose the version, set \
             `default-features = false` for `counterpart-kube`"
        ))),
        _ => Ok(()),
    }
}
