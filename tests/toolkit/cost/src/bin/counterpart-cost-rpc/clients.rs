//! A generated client and tonic's. Both clone the message for each call.

use std::net::SocketAddr;

use counterpart_cost::table::Side;
use counterpart_cost::{Outcome, callgrind};
use prost::Message as _;
use tonic::transport::Endpoint;

use crate::orders::Size;
use crate::ours::{grpc, mirror};
use crate::theirs;
use crate::theirs::mirror_client::MirrorClient;

pub(crate) fn repeat_call(side: Side, address: SocketAddr, order_size: Size) -> Outcome {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let url = format!("http://{address}");
    let order = order_size.order();

    match side {
        Side::Ours => {
            let client = mirror::Client::new(runtime.block_on(grpc::connect(url))?);
            repeat(order_size, || Ok(runtime.block_on(client.echo(order.clone()))?))
        }
        Side::Baseline => {
            let order = theirs::Order::decode(order.encode_to_vec().as_slice())?;
            let channel = runtime.block_on(Endpoint::from_shared(url)?.connect())?;
            let mut client = MirrorClient::new(channel);
            repeat(order_size, || Ok(runtime.block_on(client.echo(order.clone()))?))
        }
    }
}

/// Measures a call, and fails if any of its repetitions does.
fn repeat<T>(size: Size, mut call: impl FnMut() -> Outcome<T>) -> Outcome {
    let mut failure = None;
    callgrind::repeat(size.repetitions(), || call().map_err(|error| failure = Some(error)));
    failure.map_or(Ok(()), Err)
}
