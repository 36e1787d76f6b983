//! The package of the runtime, on which the version of k8s-openapi depends.

use counterpart_emit::Runtime;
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

impl KubernetesVersion {
    /// The name of the package. The library is `counterpart_kube` in both.
    pub(crate) fn package(self) -> &'static str {
        match self {
            Self::Latest => "counterpart-kube",
            Self::Program => "counterpart-kube-any-version",
        }
    }

    /// The source of the package, from that of the crate `counterpart`.
    pub(crate) fn source(self, runtime: &Runtime) -> Runtime {
        let Runtime::Path(path) = runtime else { return runtime.clone() };
        // In a checkout, `runtime-kube` is next to `runtime`.
        let inner = if self == Self::Program { "/any-version" } else { "" };
        Runtime::Path(format!("{}-kube{inner}", path.trim_end_matches('/')))
    }
}
