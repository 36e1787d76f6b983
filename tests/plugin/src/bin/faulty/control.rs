//! Health checks, and the end of the process.

use std::process::exit;
use std::time::Duration;

use counterpart_plugin_protocol::go_plugin::Empty;
use counterpart_plugin_protocol::go_plugin::grpc_controller_server::{
    GrpcController, GrpcControllerServer,
};
use counterpart_plugin_protocol::health::health_check_response::ServingStatus;
use counterpart_plugin_protocol::health::health_server::{Health, HealthServer};
use counterpart_plugin_protocol::health::{HealthCheckRequest, HealthCheckResponse};
use tonic::codegen::BoxStream;
use tonic::service::Routes;
use tonic::{Request, Response, Status};

pub(crate) fn add_services(mut routes: Routes, fault: &str) -> Routes {
    if fault != "no health" {
        let status =
            if fault == "not serving" { ServingStatus::NotServing } else { ServingStatus::Serving };
        routes = routes.add_service(HealthServer::new(Constant(status)));
    }
    if fault != "no controller" {
        routes =
            routes.add_service(GrpcControllerServer::new(Controller { stays: fault == "no end" }));
    }
    routes
}

struct Constant(ServingStatus);

#[tonic::async_trait]
impl Health for Constant {
    type WatchStream = BoxStream<HealthCheckResponse>;

    async fn check(
        &self,
        _: Request<HealthCheckRequest>,
    ) -> Result<Response<HealthCheckResponse>, Status> {
        Ok(Response::new(HealthCheckResponse { status: self.0.into() }))
    }

    async fn watch(
        &self,
        _: Request<HealthCheckRequest>,
    ) -> Result<Response<Self::WatchStream>, Status> {
        Err(Status::unimplemented("not needed"))
    }
}

struct Controller {
    stays: bool,
}

#[tonic::async_trait]
impl GrpcController for Controller {
    async fn shutdown(&self, _: Request<Empty>) -> Result<Response<Empty>, Status> {
        if !self.stays {
            tokio::spawn(async {
                tokio::time::sleep(Duration::from_millis(20)).await;
                exit(0);
            });
        }
        Ok(Response::new(Empty {}))
    }
}
