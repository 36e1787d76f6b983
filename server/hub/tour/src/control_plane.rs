//! The control plane of the tour.

use counterpart_hub_tour::kcp::Kcp;
use counterpart_plane::{Plane, Settings};
use counterpart_process::Failure;
use std::fmt;

/// Runs until it is dropped.
pub(crate) enum ControlPlane {
    Embedded(Plane),
    Kcp(Kcp),
}

impl ControlPlane {
    pub(crate) async fn start() -> Result<Self, Failure> {
        let Some(program) = counterpart_hub_tour::kcp::program() else {
            return Ok(Self::Embedded(Plane::start(Settings::default()).await?));
        };
        println!("starting {}", program.display());
        Kcp::start(&program)
            .await
            .map(Self::Kcp)
            .map_err(|failure| Failure::new(format!("KCP_BIN: {failure}")))
    }

    /// The text of the administrator's kubeconfig, for the workspace `root`.
    pub(crate) fn kubeconfig(&self) -> String {
        match self {
            Self::Embedded(plane) => plane.kubeconfig(),
            Self::Kcp(kcp) => kcp.kubeconfig().to_owned(),
        }
    }
}

impl fmt::Display for ControlPlane {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Embedded(plane) => {
                write!(f, "{} (embedded, for demos and tests; set KCP_BIN to use kcp)", plane.url())
            }
            Self::Kcp(kcp) => write!(f, "{} (kcp {})", kcp.url(), kcp.version()),
        }
    }
}
