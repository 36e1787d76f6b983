//! The load generator: one connection, with one call at a time.

use std::net::SocketAddr;

use counterpart_cost::Outcome;
use http_body_util::{BodyExt as _, Full};
use hyper::Request;
use hyper::body::Bytes;
use hyper_util::client::legacy::Client;
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::rt::TokioExecutor;
use prost::Message as _;
use tokio::runtime::Runtime;

use crate::orders::Size;

/// The protocol of a call. Unless noted in the variant's name, it uses binary messages and HTTP/2.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Protocol {
    Grpc,
    Connect,
    ConnectOverHttp1,
    ConnectJson,
}

pub(crate) struct Load {
    client: Client<HttpConnector, Full<Bytes>>,
    request: Request<Bytes>,
    runtime: Runtime,
}

impl Load {
    pub(crate) fn new(address: SocketAddr, protocol: Protocol, size: Size) -> Outcome<Self> {
        let mut connector = HttpConnector::new();
        connector.set_nodelay(true);
        let mut builder = Client::builder(TokioExecutor::new());
        builder.http2_only(protocol != Protocol::ConnectOverHttp1);

        Ok(Self {
            client: builder.build(connector),
            request: request(address, protocol, size)?,
            runtime: tokio::runtime::Builder::new_current_thread().enable_all().build()?,
        })
    }

    /// Fails unless each response has the body of its request.
    pub(crate) fn repeat_call(&self, times: u32) -> Outcome {
        (0..times).try_for_each(|_| self.runtime.block_on(self.call()))
    }

    async fn call(&self) -> Outcome {
        let response = self.client.request(self.request.clone().map(Full::new)).await?;
        let body = response.into_body().collect().await?.to_bytes();
        if body != self.request.body() {
            return Err(format!("expected an echo, found {body:?}").into());
        }
        Ok(())
    }
}

fn request(address: SocketAddr, protocol: Protocol, size: Size) -> Outcome<Request<Bytes>> {
    let order = size.order();
    let message = order.encode_to_vec();
    let (media_type, body) = match protocol {
        Protocol::Grpc => {
            let length = u32::try_from(message.len())?.to_be_bytes();
            ("application/grpc", [&[0], length.as_slice(), &message].concat())
        }
        Protocol::Connect | Protocol::ConnectOverHttp1 => ("application/proto", message),
        Protocol::ConnectJson => ("application/json", serde_json::to_vec(&order)?),
    };
    let (name, value) = match protocol {
        Protocol::Grpc => ("te", "trailers"),
        _ => ("connect-protocol-version", "1"),
    };

    let head = Request::post(format!("http://{address}/echo.Mirror/Echo"));
    Ok(head.header("content-type", media_type).header(name, value).body(body.into())?)
}
