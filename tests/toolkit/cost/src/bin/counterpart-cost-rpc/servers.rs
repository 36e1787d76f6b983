//! A generated server that also accepts Connect, and tonic's.

use std::io;

use counterpart_cost::Outcome;
use counterpart_cost::listening::Server;
use counterpart_cost::table::Side;
use tonic::transport::server::TcpIncoming;

use crate::ours::grpc::{self, Call, Failure};
use crate::ours::types::echo::Order;
use crate::ours::{REST_BINDINGS, mirror};
use crate::theirs;
use crate::theirs::mirror_server::{Mirror, MirrorServer};

struct Echo;

impl mirror::Handlers for Echo {
    async fn echo(&self, _: Call, order: Order) -> Result<Order, Failure<mirror::EchoError>> {
        Ok(order)
    }
}

#[tonic::async_trait]
impl Mirror for Echo {
    async fn echo(
        &self,
        request: tonic::Request<theirs::Order>,
    ) -> tonic::Result<tonic::Response<theirs::Order>> {
        Ok(tonic::Response::new(request.into_inner()))
    }
}

pub(crate) fn start(side: Side) -> Outcome<Server> {
    match side {
        Side::Ours => Server::start_with(|listener| async {
            let builder = grpc::rest::server(REST_BINDINGS).accept_connect();
            let router = builder.add_service(mirror::service(Echo));
            router.serve_with_incoming(grpc::incoming(listener)).await.map_err(io::Error::other)
        }),
        Side::Baseline => Server::start_with(|listener| async {
            let router = tonic::transport::Server::builder().add_service(MirrorServer::new(Echo));
            let incoming = TcpIncoming::from(listener).with_nodelay(Some(true));
            router.serve_with_incoming(incoming).await.map_err(io::Error::other)
        }),
    }
}
