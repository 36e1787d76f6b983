//! The services of a plugin: its own, and those that go-plugin requires.

use std::fmt;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

use counterpart_grpc::Method;
use counterpart_plugin_protocol::HEALTH_SERVICE;
use counterpart_plugin_protocol::go_plugin::grpc_broker_server::{GrpcBroker, GrpcBrokerServer};
use counterpart_plugin_protocol::go_plugin::grpc_controller_server::{
    GrpcController, GrpcControllerServer,
};
use counterpart_plugin_protocol::go_plugin::grpc_stdio_server::{GrpcStdio, GrpcStdioServer};
use counterpart_plugin_protocol::go_plugin::{ConnInfo, Empty, StdioData};
use counterpart_plugin_protocol::health::health_check_response::ServingStatus;
use counterpart_plugin_protocol::health::health_server::{Health, HealthServer};
use counterpart_plugin_protocol::health::{HealthCheckRequest, HealthCheckResponse};
use futures_core::Stream;
use plugin::server::Provider;
use tonic::service::Routes;
use tonic::service::interceptor::InterceptedService;
use tonic::{Request, Response, Status, Streaming};

use crate::checkpoint::Relay;
use crate::deploy::Deploy;
use crate::log;
use crate::shutdown::Shutdown;
use crate::supervisor::Supervisor;

/// A provider, together with the optional operations that it offers.
///
/// ```no_run
/// use counterpart_plugin_sdk::deploy::Deploy;
/// use counterpart_plugin_sdk::{Provider, Services, serve};
///
/// fn run(provider: impl Provider, phases: impl Deploy) -> std::process::ExitCode {
///     serve(Services::from(provider).with_deploy(phases))
/// }
/// ```
pub struct Services {
    /// The log shows more of the crate that defines the provider.
    pub(crate) start_log: fn(),
    provider: Box<RouteProvider>,
    phases: Option<Box<AddRoutes>>,
}

type RouteProvider = dyn FnOnce(&'static [&'static Method], &Shutdown) -> Routes + Send;
type AddRoutes = dyn FnOnce(Routes, &Shutdown) -> Routes + Send;

impl<P: Provider> From<P> for Services {
    fn from(provider: P) -> Self {
        Self {
            start_log: log::start::<P>,
            provider: Box::new(|additions, shutdown| all(provider, additions, shutdown)),
            phases: None,
        }
    }
}

impl Services {
    /// Also offers the operation [`deploy-app-phase`](crate::deploy).
    #[must_use]
    pub fn with_deploy(self, phases: impl Deploy) -> Self {
        let add = |routes: Routes, shutdown: &Shutdown| {
            routes.add_service(plugin_deploy::server::deploy(Supervisor::new(
                phases,
                &[],
                shutdown,
            )))
        };
        Self { phases: Some(Box::new(add)), ..self }
    }

    pub(crate) fn into_routes(self, shutdown: &Shutdown) -> Routes {
        match self.phases {
            Some(add) => add((self.provider)(plugin_deploy::method::METHODS, shutdown), shutdown),
            None => (self.provider)(&[], shutdown),
        }
    }
}

impl fmt::Debug for Services {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Services").field("deploys", &self.phases.is_some()).finish_non_exhaustive()
    }
}

/// The provider, together with its checkpoints and the services of go-plugin.
///
/// `additions` are the operations of further services.
fn all<P: Provider>(
    provider: P,
    additions: &'static [&'static Method],
    shutdown: &Shutdown,
) -> Routes {
    let relay = Relay::new(shutdown.clone());
    let provider = plugin::server::provider(Supervisor::new(provider, additions, shutdown));
    Routes::new(InterceptedService::new(provider, relay.clone()))
        .add_service(plugin_checkpoints::checkpoints::service(relay))
        .add_service(HealthServer::new(Control(shutdown.clone())))
        .add_service(GrpcControllerServer::new(Control(shutdown.clone())))
        .add_service(GrpcStdioServer::new(Control(shutdown.clone())))
        .add_service(GrpcBrokerServer::new(Control(shutdown.clone())))
}

struct Control(Shutdown);

#[tonic::async_trait]
impl GrpcController for Control {
    async fn shutdown(&self, _: Request<Empty>) -> Result<Response<Empty>, Status> {
        self.0.start();
        Ok(Response::new(Empty {}))
    }
}

/// The plugin's output is not sent this way: hosts read it from the process.
#[tonic::async_trait]
impl GrpcStdio for Control {
    type StreamStdioStream = OpenStream<StdioData>;

    async fn stream_stdio(
        &self,
        _: Request<()>,
    ) -> Result<Response<Self::StreamStdioStream>, Status> {
        Ok(Response::new(OpenStream::new(None, &self.0)))
    }
}

/// The provider contract needs no further connections, but hosts expect that this stream stays
/// open.
#[tonic::async_trait]
impl GrpcBroker for Control {
    type StartStreamStream = OpenStream<ConnInfo>;

    async fn start_stream(
        &self,
        request: Request<Streaming<ConnInfo>>,
    ) -> Result<Response<Self::StartStreamStream>, Status> {
        let stream = OpenStream::new(None, &self.0);
        Ok(Response::new(OpenStream { _requests: Some(request.into_inner()), ..stream }))
    }
}

#[tonic::async_trait]
impl Health for Control {
    async fn check(
        &self,
        request: Request<HealthCheckRequest>,
    ) -> Result<Response<HealthCheckResponse>, Status> {
        match request.into_inner().service.as_str() {
            "" | HEALTH_SERVICE => {
                Ok(Response::new(HealthCheckResponse { status: ServingStatus::Serving.into() }))
            }
            _ => Err(Status::not_found("unknown service")),
        }
    }

    type WatchStream = OpenStream<HealthCheckResponse>;

    async fn watch(
        &self,
        request: Request<HealthCheckRequest>,
    ) -> Result<Response<Self::WatchStream>, Status> {
        let present = self.check(request).await?.into_inner();
        Ok(Response::new(OpenStream::new(Some(present), &self.0)))
    }
}

/// A response stream with at most one message that stays open until the plugin ends.
struct OpenStream<T> {
    first: Option<T>,
    end: Pin<Box<dyn Future<Output = ()> + Send>>,
    /// Kept, since dropping them would reset the stream.
    _requests: Option<Streaming<ConnInfo>>,
}

impl<T> OpenStream<T> {
    fn new(first: Option<T>, shutdown: &Shutdown) -> Self {
        Self { first, end: Box::pin(shutdown.clone().started()), _requests: None }
    }
}

impl<T: Unpin> Stream for OpenStream<T> {
    type Item = Result<T, Status>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        if let Some(message) = self.first.take() {
            return Poll::Ready(Some(Ok(message)));
        }
        ready!(self.end.as_mut().poll(context));
        Poll::Ready(None)
    }
}
