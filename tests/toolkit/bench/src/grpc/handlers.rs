//! The same handlers for both generators.

use tokio::sync::mpsc;
use tokio_stream::wrappers::ReceiverStream;
use tonic::{Request, Response, Status, Streaming};

use super::ours::grpc::{Call, Failure, Receiver, Responses, StatusError};
use super::ours::types::echo::{CheckedOrder, Order};
use super::ours::{checked, plain};
use super::theirs::plain_server;

pub(super) struct Echo;

impl plain::Handlers for Echo {
    async fn one(&self, _: Call, order: Order) -> Result<Order, Failure<StatusError>> {
        Ok(order)
    }

    async fn down(
        &self,
        _: Call,
        order: Order,
        responses: Responses<'_, Order>,
    ) -> Result<(), Failure<StatusError>> {
        let responses = responses.open();
        for _ in 0..order.count {
            responses.send(order.clone()).await?;
        }
        Ok(())
    }

    async fn up(
        &self,
        _: Call,
        mut requests: Receiver<Order>,
    ) -> Result<Order, Failure<StatusError>> {
        let mut count = 0;
        while requests.message().await?.is_some() {
            count += 1;
        }
        Ok(Order { count, ..Order::default() })
    }
}

impl checked::Handlers for Echo {
    async fn one(
        &self,
        _: Call,
        order: CheckedOrder,
    ) -> Result<CheckedOrder, Failure<StatusError>> {
        Ok(order)
    }
}

#[tonic::async_trait]
impl plain_server::Plain for Echo {
    type DownStream = ReceiverStream<Result<Order, Status>>;

    async fn one(&self, request: Request<Order>) -> Result<Response<Order>, Status> {
        Ok(Response::new(request.into_inner()))
    }

    /// A task and a channel, as in tonic's tutorial. The channel is as large as ours.
    async fn down(&self, request: Request<Order>) -> Result<Response<Self::DownStream>, Status> {
        let order = request.into_inner();
        let (responses, stream) = mpsc::channel(16);
        tokio::spawn(async move {
            for _ in 0..order.count {
                if responses.send(Ok(order.clone())).await.is_err() {
                    break;
                }
            }
        });
        Ok(Response::new(ReceiverStream::new(stream)))
    }

    async fn up(&self, request: Request<Streaming<Order>>) -> Result<Response<Order>, Status> {
        let mut requests = request.into_inner();
        let mut count = 0;
        while requests.message().await?.is_some() {
            count += 1;
        }
        Ok(Response::new(Order { count, ..Order::default() }))
    }
}
