//! Calls a service directly, so that only the server's work is counted, without a transport.

use std::convert::Infallible;

use counterpart_cost::Outcome;
use http_body_util::{BodyExt as _, Full};
use prost::Message as _;
use tonic::codegen::{Body, Bytes, Service, http};
use tower_layer::Layer as _;

use crate::ours::grpc::rest::RestLayer;
use crate::ours::grpc::{Call, Failure};
use crate::ours::types::shop::Orders;
use crate::ours::{REST_BINDINGS, shop};
use crate::theirs::shop_server::{Shop, ShopServer};
use crate::{orders, repeat, theirs};

pub(crate) struct Echo;

impl shop::Handlers for Echo {
    async fn echo(&self, _: Call, orders: Orders) -> Result<Orders, Failure<shop::EchoError>> {
        Ok(orders)
    }
}

#[tonic::async_trait]
impl Shop for Echo {
    async fn echo(
        &self,
        request: tonic::Request<theirs::Orders>,
    ) -> tonic::Result<tonic::Response<theirs::Orders>> {
        Ok(tonic::Response::new(request.into_inner()))
    }
}

pub(crate) fn unary() -> Outcome {
    repeat_call(shop::service(Echo), &grpc_request()?)
}

/// Calls a service whose `decoded_limit` is so low that it scans the request before decoding it.
pub(crate) fn scanned() -> Outcome {
    repeat_call(shop::service(Echo).decoded_limit(1 << 20), &grpc_request()?)
}

pub(crate) fn rest() -> Outcome {
    let request = rest_request("/orders", serde_json::to_string(&orders())?)?;
    repeat_call(RestLayer::new(REST_BINDINGS).layer(shop::service(Echo)), &request)
}

pub(crate) fn with_tonic() -> Outcome {
    repeat_call(ShopServer::new(Echo), &grpc_request()?)
}

pub(crate) fn rest_request(path: &str, json: String) -> Outcome<http::Request<Bytes>> {
    Ok(http::Request::post(path).header("content-type", "application/json").body(json.into())?)
}

fn grpc_request() -> Outcome<http::Request<Bytes>> {
    let message = orders().encode_to_vec();
    let length = u32::try_from(message.len())?.to_be_bytes();
    let frame = [&[0], length.as_slice(), &message].concat();
    let request = http::Request::post("/shop.Shop/Echo").header("content-type", "application/grpc");
    Ok(request.body(frame.into())?)
}

pub(crate) fn repeat_call<S, B>(mut service: S, request: &http::Request<Bytes>) -> Outcome
where
    S: Service<http::Request<Full<Bytes>>, Response = http::Response<B>, Error = Infallible>,
    B: Body<Error: std::error::Error + 'static>,
{
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    repeat(|| {
        runtime.block_on(async {
            let response = service.call(request.clone().map(Full::new)).await?;
            let is_success = response.status().is_success();
            let body = response.into_body().collect().await?.to_bytes();
            // JSON can come back in another spelling, and REST adds the unset fields.
            if !is_success || body.len() < request.body().len() * 9 / 10 {
                return Err(format!("expected an echo, found {body:?}").into());
            }
            Ok(body)
        })
    })
}
