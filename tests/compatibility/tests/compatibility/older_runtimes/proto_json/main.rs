//! Gives the same random input to ProtoJSON and REST in the `current` and the `released` runtime,
//! and panics if a result or an error message differs.

mod encodings;
mod random;

use std::convert::Infallible;

use current::json::pool;
use http_body_util::BodyExt as _;
use prost::bytes::{Buf, BufMut};
use prost::encoding::{DecodeContext, WireType};
use prost::{DecodeError, Message};
use tonic::body::Body;
use tonic::codegen::http::{HeaderMap, Request, Response};
use tower::{Layer as _, ServiceExt as _, service_fn};

const SEEDS: u64 = 20_000;

/// A message that keeps its encoding as it is.
#[derive(Debug, Default)]
struct Encoded(Vec<u8>);

impl Message for Encoded {
    fn decode(mut buffer: impl Buf) -> Result<Self, DecodeError> {
        Ok(Self(buffer.copy_to_bytes(buffer.remaining()).to_vec()))
    }

    fn encode_raw(&self, buffer: &mut impl BufMut) {
        buffer.put_slice(&self.0);
    }

    fn merge_field(
        &mut self,
        _: u32,
        _: WireType,
        _: &mut impl Buf,
        _: DecodeContext,
    ) -> Result<(), DecodeError> {
        unreachable!("`decode` takes all fields at once")
    }

    fn encoded_len(&self) -> usize {
        self.0.len()
    }

    fn clear(&mut self) {
        self.0.clear();
    }
}

/// Builds a function that lists everything a runtime makes of a JSON text and some encodings.
macro_rules! results_of {
    ($runtime:ident, $set:ident) => {{
        let descriptors = $runtime::json::Descriptors::new($set);
        let strict = $runtime::rest::RestLayer::new($runtime::rest_bindings! {
            $set, Strict;
            "POST" "/" => "/Samples/Echo" body "*",
            "PATCH" "/" => "/Samples/Echo" body "inner" response "inner",
        });
        let lenient = strict.clone().lenient().proto_field_names();

        async move |json: &str, encodings: &[Vec<u8>]| {
            let mut deserializer = serde_json::Deserializer::from_str(json);
            let read = descriptors.deserialize::<Encoded, _>("Sample", &mut deserializer);
            let mut results = vec![format!("{read:?}")];

            for encoding in encodings {
                let mut serializer = serde_json::Serializer::new(Vec::new());
                let message = Encoded(encoding.clone());
                let written = descriptors.serialize("Sample", &message, &mut serializer);
                let text = written.map(|()| String::from_utf8(serializer.into_inner()));
                results.push(format!("{text:?}"));
            }

            for (layer, method) in [(&strict, "POST"), (&lenient, "POST"), (&strict, "PATCH")] {
                let request = Request::builder().method(method).body(json.to_owned()).unwrap();
                let Ok(response) = layer.layer(service_fn(echo)).oneshot(request).await;
                let status = response.status();
                let body = response.into_body().collect().await.unwrap().to_bytes();
                results.push(format!("{status} {body:?}"));
            }
            results
        }
    }};
}

#[tokio::main(flavor = "current_thread")]
async fn main() {
    let protos = std::env::args().nth(1).expect("the argument is the protos' directory");
    let set = &*protox::compile(["sample.proto"], [protos]).unwrap().encode_to_vec().leak();
    let sample = pool(set).unwrap().get_message_by_name("Sample").unwrap();
    let descriptors = released::json::Descriptors::new(set);
    let current = results_of!(current, set);
    let released = results_of!(released, set);

    let mut previous = Vec::new();
    let mut served = 0;
    for seed in 0..SEEDS {
        let mut rng = fastrand::Rng::with_seed(seed);
        let json = random::message(&mut rng, &sample, 4);
        let read =
            descriptors.deserialize("Sample", &mut serde_json::Deserializer::from_str(&json));
        let Encoded(encoded) = read.unwrap_or_else(|_| Encoded(previous.clone()));
        let merged = [previous, encoded.clone()].concat();
        let encodings = [
            encoded.clone(),
            encodings::damage(&mut rng, &merged),
            encodings::rewrite(&mut rng, &encoded, 8),
            encodings::rewrite(&mut rng, &encoded, 8),
            encodings::deep_value(&mut rng),
            merged,
        ];

        let expected = released(&json, &encodings).await;
        assert_eq!(current(&json, &encodings).await, expected, "seed {seed}: {json}");
        served += u64::from(expected.last().unwrap().starts_with("200"));
        previous = encoded;
    }
    assert!((SEEDS / 5..SEEDS * 4 / 5).contains(&served), "{served} requests were valid");
}

/// A gRPC service that responds with its request.
async fn echo(request: Request<Body>) -> Result<Response<Body>, Infallible> {
    let frames = match request.into_body().collect().await {
        Ok(frames) => frames,
        Err(status) => return Ok(status.into_http()),
    };
    let mut trailers = HeaderMap::new();
    trailers.insert("grpc-status", 0.into());
    let body = Body::new(frames.with_trailers(async { Some(Ok(trailers)) }));
    Ok(Response::builder().header("content-type", "application/grpc").body(body).unwrap())
}
