//! The control plane of a world: an embedded one, a kcp that the tests start, or one that is
//! already running.
//!
//! The hub works below a fixed path, so a control plane serves one world at a time. Starting kcp
//! takes much longer than [cleaning](crate::leftovers) it, so a world hands its kcp on to the next
//! one.

use crate::control_plane::{Account, Scope};
use crate::{eventually, leftovers};
use counterpart_hub_tour::kcp::Kcp;
use counterpart_plane::{Plane, Settings};
use counterpart_test_support::ports::reserve_address;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use tempfile::TempDir;
use tokio::sync::{Semaphore, SemaphorePermit};

/// The number of kcp processes grows with that of test threads up to this limit, since each takes
/// up to 1 GiB.
static KCP_TURNS: Semaphore = Semaphore::const_new(4);
static IDLE_KCPS: Mutex<Vec<Kcp>> = Mutex::new(Vec::new());
static EXTERNAL_TURN: Semaphore = Semaphore::const_new(1);

/// The state in which a test needs the control plane.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Start {
    /// Without providers and tenants. The workspaces and kinds that a hub installs may exist.
    Clean,
    /// As if no hub had ever run.
    Empty,
}

pub(crate) enum Host {
    Embedded(Embedded),
    Kcp(BorrowedKcp),
    External { kubeconfig: String, _turn: Option<SemaphorePermit<'static>> },
}

impl Host {
    /// Waits for a control plane of the kind that the environment selects.
    pub(crate) async fn reserve(start: Start) -> Self {
        let host = match (external_kubeconfig(), counterpart_hub_tour::kcp::program()) {
            (Some(path), _) => Self::External {
                _turn: external_turn().await,
                kubeconfig: std::fs::read_to_string(path).unwrap(),
            },
            (None, Some(program)) => Self::Kcp(BorrowedKcp::take(&program).await),
            (None, None) => return Self::Embedded(Embedded::create().await),
        };
        leftovers::remove(&Account::open(&host.kubeconfig(), Scope::ControlPlane).await, start)
            .await;
        host
    }

    /// A control plane that the caller looks after.
    pub(crate) fn given(kubeconfig: &str) -> Self {
        Self::External { kubeconfig: kubeconfig.to_owned(), _turn: None }
    }

    pub(crate) fn kubeconfig(&self) -> String {
        match self {
            Self::Embedded(embedded) => embedded.plane.as_ref().unwrap().kubeconfig(),
            Self::Kcp(borrowed) => borrowed.kcp.as_ref().unwrap().kubeconfig().to_owned(),
            Self::External { kubeconfig, .. } => kubeconfig.clone(),
        }
    }

    pub(crate) async fn stop(&mut self) {
        match self {
            Self::Embedded(embedded) => embedded.stop().await,
            Self::Kcp(borrowed) => borrowed.kcp.as_mut().unwrap().kill(),
            Self::External { .. } => panic!("an external control plane cannot be stopped"),
        }
    }

    pub(crate) async fn start(&mut self) {
        match self {
            Self::Embedded(embedded) => embedded.start().await,
            Self::Kcp(borrowed) => {
                borrowed
                    .kcp
                    .as_mut()
                    .unwrap()
                    .restart()
                    .await
                    .unwrap_or_else(|failure| panic!("{failure}"));
            }
            Self::External { .. } => panic!("an external control plane cannot be started"),
        }
    }
}

/// Keeps the other tests of this process off an external control plane, if there is one. A test
/// holds it while a child process has a world.
pub async fn external_turn() -> Option<SemaphorePermit<'static>> {
    external_kubeconfig()?;
    Some(EXTERNAL_TURN.acquire().await.unwrap())
}

pub(crate) fn is_kcp_selected() -> bool {
    external_kubeconfig().is_some() || counterpart_hub_tour::kcp::program().is_some()
}

/// `KUBECONFIG` itself is not read: many shells have it set to a cluster that matters.
pub(crate) fn external_kubeconfig() -> Option<PathBuf> {
    std::env::var_os("COUNTERPART_TEST_KUBECONFIG").map(PathBuf::from)
}

pub(crate) struct Embedded {
    plane: Option<Plane>,
    address: SocketAddr,
    folder: TempDir,
}

impl Embedded {
    async fn create() -> Self {
        let mut embedded =
            Self { plane: None, address: reserve_address(), folder: tempfile::tempdir().unwrap() };
        embedded.start().await;
        embedded
    }

    async fn start(&mut self) {
        let data = Some(self.folder.path().join("data"));
        let settings = Settings { listen: self.address, data, ..Settings::default() };
        // A process that another test is just starting can hold a copy of the lock on the data
        // file.
        let start = async || {
            Plane::start(settings.clone()).await.inspect_err(|error| eprintln!("{error}")).ok()
        };
        self.plane = Some(eventually("the embedded control plane starts", start).await);
    }

    async fn stop(&mut self) {
        if let Some(plane) = self.plane.take() {
            plane.stop().await;
        }
    }
}

pub(crate) struct BorrowedKcp {
    /// Only `None` while it is handed back.
    kcp: Option<Kcp>,
    _turn: SemaphorePermit<'static>,
}

impl BorrowedKcp {
    async fn take(program: &Path) -> Self {
        let turn = KCP_TURNS.acquire().await.unwrap();
        let idle = IDLE_KCPS.lock().unwrap().pop();
        let kcp = match idle {
            Some(kcp) => kcp,
            None => {
                Kcp::start(program).await.unwrap_or_else(|failure| panic!("KCP_BIN: {failure}"))
            }
        };
        Self { kcp: Some(kcp), _turn: turn }
    }
}

impl Drop for BorrowedKcp {
    fn drop(&mut self) {
        // A failed test may have left anything, and must not take the next ones with it.
        if let Some(mut kcp) = self.kcp.take()
            && kcp.id().is_some()
            && !std::thread::panicking()
        {
            IDLE_KCPS.lock().unwrap().push(kcp);
        }
    }
}
