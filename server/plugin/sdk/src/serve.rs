//! The life of a plugin's process.

use std::io::{self, Write};
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;

use counterpart_plugin_protocol::{Certificate, Handshake, PROTOCOL_VERSION, environment};
use tokio::signal::unix::{SignalKind, signal};
use tonic::service::Routes;

use crate::listener::Listener;
use crate::services::Services;
use crate::shutdown::Shutdown;
use crate::start_error::StartError;

/// Time for the last responses after the host has asked the plugin to end. Hosts in Go kill it
/// after two seconds.
const LAST_RESPONSES: Duration = Duration::from_millis(1500);

/// Runs a provider as a plugin until its host ends. Call it first in `main`, and return its result.
///
/// If the program was started by a person, it explains itself and returns 2.
///
/// It takes a [`Provider`](crate::Provider), or [`Services`] with optional operations.
pub fn serve<P: Into<Services>>(provider: P) -> ExitCode {
    exit_code(run(provider.into()))
}

fn exit_code(ended: Result<(), StartError>) -> ExitCode {
    let error = match ended {
        Ok(()) => return ExitCode::SUCCESS,
        Err(error) => error,
    };
    // If standard error is closed, there is no other place to report to.
    let _ = writeln!(io::stderr(), "{error}");
    ExitCode::from(if matches!(error, StartError::NoHost) { 2 } else { 1 })
}

fn run(services: Services) -> Result<(), StartError> {
    let host =
        Host::from_environment(|name| std::env::var(name).ok().filter(|value| !value.is_empty()))?;
    (services.start_log)();
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build()?;
    let ended = runtime.block_on(async {
        let shutdown = Shutdown::default();
        watch_signals(&shutdown)?;
        let plugin = Plugin::start(services, &host, shutdown)?;
        plugin.announce(&host)?;
        plugin.run().await
    });
    // Handlers that have not finished by now are aborted.
    runtime.shutdown_background();
    ended
}

/// What the host tells the plugin at its start.
#[derive(Debug)]
pub(crate) struct Host {
    /// Set if connections have to use mutual TLS.
    pub(crate) certificate: Option<Certificate>,
    pub(crate) socket_folder: PathBuf,
    /// The host asks for several logical connections over one socket.
    multiplexes: bool,
}

impl Host {
    fn from_environment(variable: impl Fn(&str) -> Option<String>) -> Result<Self, StartError> {
        if variable(environment::COOKIE_NAME).as_deref() != Some(environment::COOKIE_VALUE) {
            return Err(StartError::NoHost);
        }
        let certificate = variable(environment::CLIENT_CERTIFICATE)
            .map(|pem| Certificate::from_pem(&pem))
            .transpose()?;
        let socket_folder =
            variable(environment::SOCKET_FOLDER).map_or_else(std::env::temp_dir, PathBuf::from);
        Ok(Self {
            certificate,
            socket_folder,
            multiplexes: variable(environment::MULTIPLEX).is_some(),
        })
    }

    /// A host in the same process.
    #[cfg(feature = "testing")]
    pub(crate) fn in_process() -> Self {
        Self { certificate: None, socket_folder: std::env::temp_dir(), multiplexes: false }
    }
}

/// Ctrl-C reaches all processes of a terminal, but it is the host that decides what to cancel.
/// SIGTERM ends the plugin.
fn watch_signals(shutdown: &Shutdown) -> io::Result<()> {
    // From now on the signal has no effect, even when this value is dropped.
    drop(signal(SignalKind::interrupt())?);
    let mut terminate = signal(SignalKind::terminate())?;
    let shutdown = shutdown.clone();
    tokio::spawn(async move {
        terminate.recv().await;
        shutdown.start();
    });
    Ok(())
}

/// A provider that listens on its socket.
pub(crate) struct Plugin {
    pub(crate) handshake: Handshake,
    listener: Listener,
    services: Routes,
    shutdown: Shutdown,
}

impl Plugin {
    pub(crate) fn start(
        services: Services,
        host: &Host,
        shutdown: Shutdown,
    ) -> Result<Self, StartError> {
        let (listener, certificate) = Listener::bind(host)?;
        let handshake = Handshake {
            protocol_version: PROTOCOL_VERSION,
            address: listener.address(),
            certificate,
        };
        Ok(Self { handshake, listener, services: services.into_routes(&shutdown), shutdown })
    }

    fn announce(&self, host: &Host) -> io::Result<()> {
        let refusal = if host.multiplexes { "|false" } else { "" };
        let mut output = io::stdout();
        writeln!(output, "{}{refusal}", self.handshake)?;
        output.flush()
    }

    /// Serves until the host asks for the end, or is gone.
    pub(crate) async fn run(self) -> Result<(), StartError> {
        let shutdown = self.shutdown.clone();
        let host_is_gone = self.listener.host_is_gone();
        let patience = async {
            tokio::select! {
                () = host_is_gone => {}
                () = shutdown.started() => tokio::time::sleep(LAST_RESPONSES).await,
            }
        };
        let router = counterpart_grpc::standard::server().add_routes(self.services);
        let connections = self.listener.accept();
        let serving = async {
            let served = router
                .serve_with_incoming_shutdown(connections, self.shutdown.clone().started())
                .await;
            // Handlers of cancelled calls outlive their connection.
            self.shutdown.idle().await;
            served.map_err(|error| StartError::System(io::Error::other(error)))
        };
        tokio::select! {
            served = serving => served,
            () = patience => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn host(variables: &[(&str, &str)]) -> Result<Host, String> {
        let value = |name: &str| {
            variables.iter().find(|(known, _)| *known == name).map(|(_, value)| (*value).to_owned())
        };
        Host::from_environment(value).map_err(|error| error.to_string())
    }

    #[test]
    fn a_person_gets_an_explanation() {
        let message = host(&[]).unwrap_err();
        assert!(message.starts_with("This program is a plugin"), "{message}");
    }

    #[test]
    fn an_invalid_certificate_does_not_disable_encryption() {
        let cookie = (environment::COOKIE_NAME, environment::COOKIE_VALUE);
        assert!(host(&[cookie]).unwrap().certificate.is_none());
        assert!(host(&[cookie, (environment::CLIENT_CERTIFICATE, "none")]).is_err());
    }
}
