//! Runs a provider in tests, in the same process or as a plugin. The same test works for both:
//!
//! ```no_run
//! use counterpart_plugin_sdk::Provider;
//! use counterpart_plugin_sdk::testing::{Sample, TestPlugin};
//!
//! async fn check(plugin: TestPlugin) {
//!     plugin.check_life_cycle(Sample { settings: "{}", command: &["true"], audience: "registry" }).await;
//!     plugin.stop().await;
//! }
//!
//! async fn in_process(provider: impl Provider) {
//!     check(TestPlugin::in_process(provider).await).await;
//! }
//!
//! async fn as_a_plugin() {
//!     check(TestPlugin::start("target/debug/my-cloud").await).await;
//! }
//! ```
//!
//! In a test, the path of the program is `env!("CARGO_BIN_EXE_my-cloud")`.

#![expect(clippy::missing_panics_doc, clippy::panic, reason = "a test fails by a panic")]

mod checkpoints;
mod life_cycle;

use std::ffi::OsStr;
use std::ops::Deref;
use std::process::Stdio;
use std::time::Duration;

use counterpart_grpc::CallError;
use counterpart_plugin_protocol::go_plugin::Empty;
use counterpart_plugin_protocol::go_plugin::grpc_controller_client::GrpcControllerClient;
use counterpart_plugin_protocol::{
    Address, Handshake, MAX_ERROR_SIZE, PROTOCOL_VERSION, environment, transcode,
};
use plugin::client::Client;
use plugin::types::StoredPlan;
use plugin::version::V1_0_0;
use plugin_deploy::types::DeployAppPhaseRequest;
use tokio::io::{AsyncBufReadExt, AsyncReadExt, BufReader};
use tokio::process::{Child, Command};
use tokio::task::JoinHandle;
use tonic::transport::Channel;

pub use self::checkpoints::Checkpoints;
pub use self::life_cycle::Sample;
use crate::deploy::DeployAppPhaseError;
use crate::serve::{Host, Plugin};
use crate::services::Services;
use crate::shutdown::Shutdown;

/// Time that a plugin has to end, generous enough for a busy machine.
const STOP: Duration = Duration::from_secs(30);

/// A running provider. It dereferences to a [`Client`] with a function for each operation.
///
/// All functions panic if the provider does not follow the protocol.
#[derive(Debug)]
pub struct TestPlugin {
    client: Client,
    channel: Channel,
    process: Option<(Child, JoinHandle<String>)>,
}

impl TestPlugin {
    /// Serves a [`Provider`](crate::Provider) in this process, or [`Services`] with optional
    /// operations.
    pub async fn in_process(provider: impl Into<Services>) -> Self {
        let plugin = Plugin::start(provider.into(), &Host::in_process(), Shutdown::default())
            .expect("the plugin starts");
        let address = plugin.handshake.address.clone();
        drop(tokio::spawn(plugin.run()));
        Self::connect(&address, None).await
    }

    /// Starts a program as a host does, without encryption.
    pub async fn start(program: impl AsRef<OsStr>) -> Self {
        Self::start_command(Command::new(program)).await
    }

    /// Like [`start`](Self::start), with arguments and variables.
    pub async fn start_command(command: impl Into<Command>) -> Self {
        let mut command = command.into();
        command.env(environment::COOKIE_NAME, environment::COOKIE_VALUE);
        command.env(environment::PROTOCOL_VERSIONS, PROTOCOL_VERSION.to_string());
        command
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .kill_on_drop(true);
        let mut process = command.spawn().expect("the program starts");
        let stdout = process.stdout.take();
        let stderr = process.stderr.take();
        let log = tokio::spawn(async move {
            let mut log = String::new();
            let _ = stderr.expect("standard error is a pipe").read_to_string(&mut log).await;
            log
        });
        let mut stdout = BufReader::new(stdout.expect("standard output is a pipe"));
        let mut line = String::new();
        stdout.read_line(&mut line).await.expect("the plugin prints text");
        assert!(
            !line.is_empty(),
            "the plugin ended without a handshake: {}",
            log.await.unwrap_or_default()
        );
        // The plugin must not wait for a reader of its output.
        drop(tokio::spawn(
            async move { tokio::io::copy(&mut stdout, &mut tokio::io::sink()).await },
        ));
        let handshake = Handshake::parse(&line).expect("the first line is a handshake");
        Self::connect(&handshake.address, Some((process, log))).await
    }

    async fn connect(address: &Address, process: Option<(Child, JoinHandle<String>)>) -> Self {
        let address = match address {
            Address::Unix(path) => format!("unix://{}", path.display()),
            Address::Tcp(address) => format!("http://{address}"),
        };
        let endpoint = counterpart_grpc::standard::endpoint(address).expect("the address is valid");
        let channel = endpoint.http2_max_header_list_size(MAX_ERROR_SIZE).connect().await;
        let channel = channel.expect("the plugin accepts connections");
        Self { client: Client::new(channel.clone(), V1_0_0), channel, process }
    }

    /// Runs a phase of a deployment to its end, on the stack of the plan.
    pub async fn deploy_app_phase(
        &self,
        plan: Option<&StoredPlan>,
        phase: &str,
        inputs: &[u8],
    ) -> Result<(), CallError<DeployAppPhaseError>> {
        let request = DeployAppPhaseRequest {
            context: None,
            envelope: plan.and_then(|plan| plan.envelope.as_ref()).map(transcode),
            plan: plan.map(transcode),
            phase: phase.to_owned(),
            inputs: inputs.to_vec(),
        };
        let client = plugin_deploy::client::Client::new(self.channel.clone());
        client.deploy_app_phase(request).await?.done().await?;
        Ok(())
    }

    /// Ends the provider as a host does, and returns its log. A provider in the same process has
    /// none.
    pub async fn stop(self) -> String {
        // The plugin may end before it responds.
        let _ = GrpcControllerClient::new(self.channel).shutdown(Empty {}).await;
        let Some((mut process, log)) = self.process else { return String::new() };
        let status =
            tokio::time::timeout(STOP, process.wait()).await.expect("the plugin ends in time");
        assert!(status.expect("the plugin has a status").success(), "the plugin failed");
        log.await.expect("the log is text")
    }
}

impl Deref for TestPlugin {
    type Target = Client;

    fn deref(&self) -> &Client {
        &self.client
    }
}
