//! Starts a provider and connects to it, by the protocol of HashiCorp's go-plugin.

use std::error::Error;
use std::io;
use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::Command;
use std::sync::Arc;
use std::time::Duration;

use counterpart_plugin_protocol::go_plugin::grpc_stdio_client::GrpcStdioClient;
use counterpart_plugin_protocol::health::HealthCheckRequest;
use counterpart_plugin_protocol::health::health_check_response::ServingStatus;
use counterpart_plugin_protocol::health::health_client::HealthClient;
use counterpart_plugin_protocol::{
    Address, HEALTH_SERVICE, Handshake, Identity, MAX_ERROR_SIZE, MAX_HANDSHAKE_LENGTH,
    PROTOCOL_VERSION, environment,
};
use hyper_util::rt::TokioIo;
use plugin::client::Client;
use plugin::counterpart_grpc::CallError;
use plugin::types::{DescribeRequest, DescribeResponse, Version};
use plugin::version::V1_0_0;
use tokio::io::{AsyncBufReadExt, AsyncRead, AsyncReadExt, AsyncWrite, BufReader};
use tokio::net::{TcpStream, UnixStream};
use tokio::process::{ChildStderr, ChildStdout};
use tokio::time::{Instant, timeout_at};
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::ClientConfig;
use tonic::Code;
use tonic::transport::{Channel, Uri};

use crate::connection::Connection;
use crate::error::{ProviderError, Reason, with_causes};
use crate::negotiation::check_protocol;
use crate::output::{Lines, Output, Sink, printable};
use crate::process::{PATIENCE, Process, Started};
use crate::program::Program;
use crate::release::{TOKENS_FILE_VARIABLE, TOKENS_VARIABLE};
use crate::temporary::PrivateFolder;

/// The address of the host's shared state, which can contain a password. Providers get their states
/// from the host.
const STATE_VARIABLE: &str = "COUNTERPART_STATE";

/// Starts a verified program.
pub(crate) async fn start(
    provider: &str,
    program: &Program,
    limit: Duration,
) -> Result<Connection, ProviderError> {
    let failed =
        |reason| ProviderError { provider: Some(provider.to_owned()), reason, log: Vec::new() };
    program.check_format().map_err(|error| failed(Reason::NotStarted(error)))?;
    let identity =
        Identity::generate().map_err(|error| failed(Reason::Connection(error.to_string())))?;
    let sockets = PrivateFolder::for_socket().map_err(failed)?;
    let command = command(provider, program, sockets.path(), &identity);
    let started = Process::start(command, sockets)
        .await
        .map_err(|error| failed(Reason::NotStarted(error)))?;
    let Started { process, stdout, stderr } = started;
    let (output, sink) = Output::new();
    let streams = ChildStdout::from_std(stdout)
        .and_then(|stdout| Ok((stdout, ChildStderr::from_std(stderr)?)));
    let (stdout, stderr) = streams.map_err(|error| failed(Reason::NotStarted(error)))?;
    tokio::spawn(Lines::new(sink.clone()).read(stderr));
    let steps = Steps { end: Instant::now() + limit, limit };
    match connect(&identity, stdout, sink, steps).await {
        Ok((channel, client, description)) => {
            let provider = provider.to_owned();
            let helpers = process.members();
            Ok(Connection {
                provider,
                client,
                description,
                channel,
                process,
                helpers,
                output,
                _copy: program.guard(),
            })
        }
        Err(mut reason) => {
            // A crash explains more than the broken connection that it causes.
            if matches!(reason, Reason::Connection(_))
                && let Some(status) = process.ended(PATIENCE).await
            {
                reason = Reason::Ended { operation: None, status };
            }
            process.kill();
            process.ended(PATIENCE).await;
            Err(ProviderError { log: output.recent().await, ..failed(reason) })
        }
    }
}

fn command(provider: &str, program: &Program, folder: &Path, identity: &Identity) -> Command {
    let mut command = Command::new(&program.path);
    command
        .arg0(provider)
        .env(environment::COOKIE_NAME, environment::COOKIE_VALUE)
        .env(environment::PROTOCOL_VERSIONS, PROTOCOL_VERSION.to_string())
        .env(environment::CLIENT_CERTIFICATE, identity.certificate().to_pem())
        .env(environment::SOCKET_FOLDER, folder)
        .env(environment::MIN_PORT, "10000")
        .env(environment::MAX_PORT, "25000")
        .env_remove(environment::MULTIPLEX)
        .env_remove(STATE_VARIABLE)
        .env_remove(TOKENS_VARIABLE)
        .env_remove(TOKENS_FILE_VARIABLE);
    command
}

/// Steps with a common time limit.
#[derive(Clone, Copy)]
struct Steps {
    end: Instant,
    limit: Duration,
}

impl Steps {
    async fn take<T>(
        self,
        step: &'static str,
        work: impl Future<Output = Result<T, Reason>>,
    ) -> Result<T, Reason> {
        timeout_at(self.end, work)
            .await
            .unwrap_or(Err(Reason::TimedOut { step, limit: self.limit }))
    }
}

async fn connect(
    identity: &Identity,
    stdout: ChildStdout,
    sink: Sink,
    steps: Steps,
) -> Result<(Channel, Client, DescribeResponse), Reason> {
    let mut stdout = BufReader::new(stdout);
    let handshake = steps.take("print its handshake", read_handshake(&mut stdout, &sink)).await?;
    tokio::spawn(Lines::new(sink.clone()).read(stdout));
    if handshake.protocol_version != PROTOCOL_VERSION {
        return Err(Reason::WrongInterface {
            offered: handshake.protocol_version,
            required: PROTOCOL_VERSION,
        });
    }
    let certificate = handshake.certificate.as_ref().ok_or(Reason::NoCertificate)?;
    let tls = identity
        .client_config(certificate)
        .map_err(|error| Reason::Connection(error.to_string()))?;
    let channel =
        steps.take("accept a connection", Box::pin(open_channel(&handshake.address, tls))).await?;
    steps.take("report its health", check_health(channel.clone())).await?;
    tokio::spawn(read_redirected_output(channel.clone(), sink));
    let client = Client::new(channel.clone(), V1_0_0);
    // The limit of the start comes first, and has the better message.
    let description =
        steps.take("describe itself", describe(client.with_timeout(steps.limit * 2))).await?;
    Ok((channel, client, description))
}

async fn read_handshake(
    stdout: &mut BufReader<ChildStdout>,
    sink: &Sink,
) -> Result<Handshake, Reason> {
    let mut line = Vec::new();
    let read = stdout.take(MAX_HANDSHAKE_LENGTH as u64 + 1).read_until(b'\n', &mut line).await;
    if line.is_empty() {
        let problem =
            read.err().map_or("it didn't print a handshake".to_owned(), |error| error.to_string());
        return Err(Reason::Connection(problem));
    }
    Handshake::parse(&String::from_utf8_lossy(&line)).map_err(|problem| {
        let mut lines = Lines::new(sink.clone());
        lines.push(&line);
        lines.push(b"\n");
        Reason::Handshake(problem)
    })
}

async fn open_channel(address: &Address, tls: ClientConfig) -> Result<Channel, Reason> {
    let channel = match address {
        Address::Unix(path) => encrypted(UnixStream::connect(path).await, tls).await,
        Address::Tcp(address) => encrypted(TcpStream::connect(address).await, tls).await,
    };
    channel.map_err(|error| match error.downcast_ref::<io::Error>().map(io::Error::kind) {
        Some(io::ErrorKind::InvalidData) => Reason::Tls(with_causes(&*error)),
        _ => Reason::Connection(with_causes(&*error)),
    })
}

/// Opens a channel over one connection. It is never opened again, so that no request can reach
/// another process.
async fn encrypted<S>(
    stream: io::Result<S>,
    tls: ClientConfig,
) -> Result<Channel, Box<dyn Error + Send + Sync>>
where
    S: AsyncRead + AsyncWrite + Unpin + Send + 'static,
{
    let stream =
        TlsConnector::from(Arc::new(tls)).connect("localhost".try_into()?, stream?).await?;
    let mut stream = Some(TokioIo::new(stream));
    let connector = tower::service_fn(move |_: Uri| {
        let stream =
            stream.take().ok_or_else(|| io::Error::other("the provider closed the connection"));
        async move { stream }
    });
    // These windows make the provider wait while the host is slow to read its events.
    let endpoint = plugin::counterpart_grpc::standard::endpoint("http://localhost")?;
    Ok(endpoint
        // A local socket can't fail silently, and a provider may be too busy to answer a ping.
        .http2_keep_alive_interval(Duration::from_hours(24 * 365))
        .http2_max_header_list_size(MAX_ERROR_SIZE)
        .connect_with_connector(connector)
        .await?)
}

async fn check_health(channel: Channel) -> Result<(), Reason> {
    let request = HealthCheckRequest { service: HEALTH_SERVICE.to_owned() };
    let response = HealthClient::new(channel).check(request).await;
    let status = response.map_err(|status| match status.source() {
        // Only statuses of this side have a source.
        Some(_) => Reason::Connection(printable(&with_causes(&status))),
        None if status.code() == Code::Unimplemented => {
            Reason::Unhealthy("it has no health service".to_owned())
        }
        None => Reason::Unhealthy(printable(status.message())),
    })?;
    match status.into_inner().status() {
        ServingStatus::Serving => Ok(()),
        other => Err(Reason::Unhealthy(other.as_str_name().to_owned())),
    }
}

async fn describe(client: Client) -> Result<DescribeResponse, Reason> {
    let request = DescribeRequest {
        host_protocol: Some(Version { major: PROTOCOL_VERSION, minor: 0 }),
        host_version: env!("CARGO_PKG_VERSION").to_owned(),
    };
    let description = client.describe(request).await.map_err(|error| match error {
        CallError::Problem(problem) => Reason::NotDescribed(printable(&problem.to_string())),
        CallError::Violation(_) => Reason::NotDescribed(printable(&with_causes(&error))),
        CallError::Transport(_) => Reason::Connection(printable(&with_causes(&error))),
    })?;
    check_protocol(&description)?;
    Ok(description)
}

/// Providers in Go send what they print after the handshake over this stream. They block if it is
/// not read.
async fn read_redirected_output(channel: Channel, sink: Sink) {
    let mut lines = Lines::new(sink);
    if let Ok(response) = GrpcStdioClient::new(channel).stream_stdio(()).await {
        let mut parts = response.into_inner();
        while let Ok(Some(part)) = parts.message().await {
            lines.push(&part.data);
        }
    }
}
