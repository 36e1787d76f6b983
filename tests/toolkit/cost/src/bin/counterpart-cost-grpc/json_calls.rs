//! Echoes JSON through REST and Connect, and through an axum handler with pbjson.

use axum::Router;
use axum::http::{StatusCode, header};
use axum::response::IntoResponse;
use counterpart_cost::Outcome;
use counterpart_cost::work::Work;
use counterpart_grpc::rest::RestLayer;
use serde::Serialize;
use serde::de::DeserializeOwned;
use tonic::codegen::{Bytes, http};
use tower_layer::Layer as _;

use crate::calls::{repeat_call, rest_request};
use crate::{ours, shapes, work};

/// A message to echo, and the highest acceptable ratio of instructions.
#[derive(Clone, Copy)]
pub(crate) struct JsonCall {
    pub(crate) name: &'static str,
    pub(crate) json: &'static str,
    pub(crate) aim: f64,
}

impl JsonCall {
    /// Compares the REST call and the Connect call to a method's default path. `M` is pbjson's
    /// message.
    pub(crate) fn both<M: DeserializeOwned + Serialize + 'static>(
        self,
        path: &'static str,
    ) -> [Work; 2] {
        [self.rest::<M>(path), self.connect::<M>(path)]
    }

    pub(crate) fn rest<M: DeserializeOwned + Serialize + 'static>(
        self,
        path: &'static str,
    ) -> Work {
        self.compare::<M>("REST", path, move || rest_request(path, self.json.to_owned()))
    }

    pub(crate) fn connect<M: DeserializeOwned + Serialize + 'static>(
        self,
        path: &'static str,
    ) -> Work {
        self.compare::<M>("Connect", path, move || {
            let mut request = rest_request(path, self.json.to_owned())?;
            request.headers_mut().insert("connect-protocol-version", 1.into());
            Ok(request)
        })
    }

    fn compare<M: DeserializeOwned + Serialize + 'static>(
        self,
        protocol: &str,
        path: &'static str,
        request: impl Fn() -> Outcome<http::Request<Bytes>> + Copy + 'static,
    ) -> Work {
        let peer = move || Router::new().route(path, axum::routing::post(echo::<M>));
        work(
            &format!("{}, {protocol}", self.name),
            Some(self.aim),
            move || with_counterpart(&request()?),
            move || repeat_call(peer(), &request()?),
        )
    }
}

fn with_counterpart(request: &http::Request<Bytes>) -> Outcome {
    if ["/orders", "/shop.Shop/Echo"].contains(&request.uri().path()) {
        let layer = RestLayer::new(ours::REST_BINDINGS).accept_connect();
        return repeat_call(layer.layer(ours::shop::service(crate::calls::Echo)), request);
    }
    shapes::repeat_json_call(request)
}

/// This is cheaper than axum's `Json`, which tracks the path for its errors.
async fn echo<M: DeserializeOwned + Serialize>(
    body: Bytes,
) -> Result<impl IntoResponse, StatusCode> {
    let message: M = serde_json::from_slice(&body).map_err(|_| StatusCode::BAD_REQUEST)?;
    let json = serde_json::to_vec(&message).map_err(|_| StatusCode::INTERNAL_SERVER_ERROR)?;
    Ok(([(header::CONTENT_TYPE, header::HeaderValue::from_static("application/json"))], json))
}
