//! Who selects the Kubernetes version of k8s-openapi.

use serde::{Deserialize, Serialize};

/// How to select the Kubernetes version for k8s-openapi. A program can only use one version.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum KubernetesVersion {
    /// The generated crate enables the `latest` feature.
    #[default]
    Latest,
    /// The generated crate doesn't select a version, so your program must enable a feature such as
    /// `v1_33`.
    Program,
}
