//! Runs a [kcp](https://kcp.io) program on the loopback interface, for the tests, the tour and the
//! benchmark of the hub.
//!
//! Each [`Kcp`] has free ports and a temporary folder of its own. Neither the process nor the
//! folder outlives this program, however it ends.

mod process;
mod version;

use self::process::Process;
use counterpart_process::Failure;
use counterpart_test_support::ports::reserve_address;
use kube::config::{KubeConfigOptions, Kubeconfig};
use kube::{Client, Config};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, Instant};

/// The flags of `docs/hub/kcp.md` that depend on neither the machine nor the issuer. With them,
/// tests meet the kcp that operators run.
pub const PUBLIC_FLAGS: [&str; 3] =
    ["--anonymous-auth=false", "--enable-home-workspaces=false", "--profiling=false"];

/// A start takes seconds, but much longer on a busy machine.
const START_TIMEOUT: Duration = Duration::from_mins(5);
const PROBE_TIMEOUT: Duration = Duration::from_secs(10);
const PROBE_INTERVAL: Duration = Duration::from_millis(250);

/// The program in the variable `KCP_BIN`.
pub fn program() -> Option<PathBuf> {
    std::env::var_os("KCP_BIN").filter(|value| !value.is_empty()).map(PathBuf::from)
}

/// A kcp with one shard. Dropping it kills the process and deletes the data.
#[derive(Debug)]
pub struct Kcp {
    program: PathBuf,
    version: String,
    ports: Ports,
    process: Process,
    kubeconfig: String,
}

#[derive(Debug)]
struct Ports {
    api: u16,
    etcd_client: u16,
    etcd_peer: u16,
}

impl Kcp {
    /// Starts an empty kcp, and waits until workspaces can be created.
    ///
    /// Fails if the program is older than 0.32 or does not get ready. The error then has the end of
    /// its log.
    pub async fn start(program: &Path) -> Result<Self, Failure> {
        let port = || reserve_address().port();
        let mut kcp = Self {
            program: program.to_owned(),
            version: version::check(program)?,
            ports: Ports { api: port(), etcd_client: port(), etcd_peer: port() },
            process: Process::prepare()?,
            kubeconfig: String::new(),
        };
        kcp.restart().await?;
        Ok(kcp)
    }

    /// Such as `v0.32.3`.
    pub fn version(&self) -> &str {
        &self.version
    }

    /// The address, without the path of a workspace.
    pub fn url(&self) -> String {
        format!("https://127.0.0.1:{}", self.ports.api)
    }

    /// The text of the kubeconfig of `kcp-admin` for the workspace `root`. Each start replaces the
    /// token in it.
    pub fn kubeconfig(&self) -> &str {
        &self.kubeconfig
    }

    /// The id of the process, while it is running.
    pub fn id(&mut self) -> Option<u32> {
        self.process.id()
    }

    /// Sends SIGKILL, and waits for the end of the process. The data is kept.
    pub fn kill(&mut self) {
        self.process.kill();
    }

    /// Kills the process if it is running, and starts another one with the same address,
    /// certificate and data.
    pub async fn restart(&mut self) -> Result<(), Failure> {
        self.kill();
        self.process
            .spawn(self.command())
            .map_err(|error| Failure::in_file(&self.program, &error))?;
        let began = Instant::now();
        loop {
            let obstacle = match self.probe().await {
                Ok(kubeconfig) => {
                    self.kubeconfig = kubeconfig;
                    return Ok(());
                }
                Err(obstacle) => obstacle,
            };
            if let Some(status) = self.process.exit_status() {
                return Err(self.failure(&format!("exited unexpectedly ({status})")));
            }
            if began.elapsed() > START_TIMEOUT {
                return Err(self.failure(&format!(
                    "wasn't ready after {} s: {obstacle}",
                    START_TIMEOUT.as_secs()
                )));
            }
            tokio::time::sleep(PROBE_INTERVAL).await;
        }
    }

    /// The embedded etcd always listens on `localhost`.
    fn command(&self) -> Command {
        let mut command = Command::new(&self.program);
        command
            .args(["start", "--bind-address=127.0.0.1", "--v=0", "--root-directory"])
            .arg(self.process.folder());
        command.args(PUBLIC_FLAGS);
        command.arg(format!("--secure-port={}", self.ports.api));
        command.arg(format!("--embedded-etcd-client-port={}", self.ports.etcd_client));
        command.arg(format!("--embedded-etcd-peer-port={}", self.ports.etcd_peer));
        command
    }

    /// Returns the kubeconfig if kcp is ready. After a restart, the file has the former token for a
    /// while.
    async fn probe(&self) -> Result<String, Failure> {
        let text = std::fs::read_to_string(self.process.folder().join("admin.kubeconfig"))?;
        // The error of the parser would quote tokens.
        let file =
            Kubeconfig::from_yaml(&text).map_err(|_| Failure::new("its kubeconfig is invalid"))?;
        let mut config =
            Config::from_custom_kubeconfig(file, &KubeConfigOptions::default()).await?;
        config.cluster_url = self.url().parse()?;
        config.default_retry = false;
        let client = Client::try_from(config)?;
        for path in
            ["/readyz", "/clusters/root/apis/tenancy.kcp.io/v1alpha1/workspacetypes/universal"]
        {
            let request = http::Request::get(path).body(Vec::new())?;
            tokio::time::timeout(PROBE_TIMEOUT, client.request_text(request)).await??;
        }
        Ok(text)
    }

    fn failure(&self, event: &str) -> Failure {
        let program = self.program.display();
        let log = self.process.end_of_log();
        Failure::new(format!("`{program}` {event}; its log ends with:\n{log}"))
    }
}
