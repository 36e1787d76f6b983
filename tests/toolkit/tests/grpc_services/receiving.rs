//! The memory and time that the messages of a request may take.

use std::convert::Infallible;
use std::time::Duration;

use bytes::Bytes;
use http_body::Frame;
use http_body_util::{BodyExt as _, StreamBody};
use prost::Message as _;
use tokio::sync::mpsc;
use tokio::task::JoinHandle;
use tokio::time::{Instant, sleep};
use tower_service::Service as _;

use crate::generated::sizes::grpc::{
    self, Call, Code, CompressionEncoding, Failure, Receiver, Responses, Status, StatusError,
};
use crate::generated::sizes::mirror::{self, Client};
use crate::generated::sizes::types::sizes::Load;

type Service = grpc::Server<mirror::Routes<Sink>>;

const BUDGET: usize = 1 << 20;
const MINUTE: Duration = Duration::from_mins(1);

/// Its handlers take a minute, once they have the whole request.
struct Sink;

impl mirror::Handlers for Sink {
    async fn echo(&self, _: Call, _: Load) -> Result<Load, Failure<StatusError>> {
        sleep(MINUTE).await;
        Ok(Load::default())
    }

    async fn echo_all(
        &self,
        _: Call,
        mut requests: Receiver<Load>,
        responses: Responses<'_, Load>,
    ) -> Result<(), Failure<StatusError>> {
        responses.open();
        while requests.message().await?.is_some() {}
        drop(requests);
        sleep(MINUTE).await;
        Ok(())
    }
}

fn service() -> Service {
    mirror::service(Sink).buffered_bytes(BUDGET).accept_compressed(CompressionEncoding::Gzip)
}

fn load(size: usize) -> Load {
    Load { data: Some(vec![0; size]), ..Load::default() }
}

fn frame(size: usize) -> Bytes {
    let message = load(size).encode_to_vec();
    [&[0], &u32::try_from(message.len()).unwrap().to_be_bytes()[..], &message].concat().into()
}

/// Starts a call. The request ends when the sender of its chunks is dropped.
fn start(service: &Service, method: &str) -> (mpsc::UnboundedSender<Bytes>, JoinHandle<Code>) {
    let (sender, mut chunks) = mpsc::unbounded_channel();
    let frames = futures_util::stream::poll_fn(move |context| {
        let chunk = chunks.poll_recv(context);
        chunk.map(|chunk| chunk.map(|chunk| Ok::<_, Infallible>(Frame::data(chunk))))
    });
    let head = http::Request::post(format!("/sizes.Mirror/{method}"));
    let request = head.header("content-type", "application/grpc").body(StreamBody::new(frames));
    let responding = service.clone().call(request.unwrap());

    let ending = tokio::spawn(async move {
        let (head, body) = responding.await.unwrap().into_parts();
        let trailers = body.collect().await.unwrap().trailers().cloned();
        Status::from_header_map(&trailers.unwrap_or(head.headers)).unwrap().code()
    });
    (sender, ending)
}

/// Returns true if a large request reaches its handler, which it then leaves for a minute.
async fn has_room(service: &Service) -> bool {
    sleep(Duration::from_secs(1)).await;
    let result = Client::new(service.clone()).echo(load(BUDGET / 2)).await;
    result.inspect_err(|error| assert_eq!(error.code(), Code::Unavailable)).is_ok()
}

#[tokio::test(start_paused = true)]
async fn an_idle_stream_has_no_timeout_and_no_charge() {
    let service = service();
    let (chunks, ending) = start(&service, "EchoAll");
    for _ in 0..3 {
        sleep(10 * MINUTE).await;
        chunks.send(frame(2 * BUDGET)).unwrap();
        assert!(has_room(&service).await);
    }

    drop(chunks);
    assert!(!has_room(&service).await, "the last message is charged until the handler ends");
    assert_eq!(ending.await.unwrap(), Code::Ok);
    assert!(has_room(&service).await);
}

#[tokio::test(start_paused = true)]
async fn a_complete_stream_is_not_refused_at_its_end() {
    let service = service();
    let (chunks, ending) = start(&service, "EchoAll");
    chunks.send(frame(BUDGET / 2)).unwrap();
    sleep(Duration::from_secs(1)).await;
    let (other, _ending) = start(&service, "Echo");
    other.send(frame(2 * BUDGET).slice(..BUDGET)).unwrap();
    assert!(!has_room(&service).await);

    drop(chunks);
    assert_eq!(ending.await.unwrap(), Code::Ok);
}

#[tokio::test(start_paused = true)]
async fn a_frame_with_unusable_flags_is_refused() {
    for flags in [1, 2] {
        let (chunks, ending) = start(&service(), "Echo");
        chunks.send([&[flags], &frame(3)[1..]].concat().into()).unwrap();
        drop(chunks);
        assert_eq!(ending.await.unwrap(), Code::Internal, "{flags}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_message_that_inflates_past_the_limit_is_refused() {
    let client = Client::new(service().max_decoding_message_size(10_000));
    let result = client.send_compressed(CompressionEncoding::Gzip).echo(load(20_000)).await;
    assert_eq!(result.unwrap_err().code(), Code::ResourceExhausted);
}

#[tokio::test(start_paused = true)]
async fn a_message_may_be_slow_but_must_not_stall() {
    for method in ["Echo", "EchoAll"] {
        let (chunks, ending) = start(&service(), method);
        for byte in frame(3).chunks(1) {
            chunks.send(Bytes::copy_from_slice(byte)).unwrap();
            sleep(Duration::from_secs(29)).await;
        }
        drop(chunks);
        assert_eq!(ending.await.unwrap(), Code::Ok, "{method}");
    }

    let whole = frame(3);
    for (method, sent) in [("Echo", 0), ("Echo", 7), ("Echo", whole.len()), ("EchoAll", 1)] {
        let started = Instant::now();
        let (chunks, ending) = start(&service(), method);
        chunks.send(whole.slice(..sent)).unwrap();
        assert_eq!(ending.await.unwrap(), Code::DeadlineExceeded, "{method} {sent}");
        assert_eq!(started.elapsed().as_secs(), 30);
    }
}

#[tokio::test(start_paused = true)]
async fn bytes_are_charged_when_they_arrive_and_not_when_they_are_announced() {
    for (sent, expected) in [(100, true), (BUDGET, false)] {
        let service = service();
        let (chunks, _ending) = start(&service, "Echo");
        chunks.send(frame(2 * BUDGET).slice(..sent)).unwrap();
        assert_eq!(has_room(&service).await, expected);
    }
}

#[tokio::test(start_paused = true)]
async fn a_compressed_message_is_charged_for_its_full_size() {
    let service = service();
    let client = Client::new(service.clone()).send_compressed(CompressionEncoding::Gzip);
    let first = client.clone();
    let first = tokio::spawn(async move { first.echo(load(2 * BUDGET)).await.is_ok() });
    assert!(!has_room(&service).await);

    assert_eq!(client.echo(load(BUDGET)).await.unwrap_err().code(), Code::Unavailable);
    assert!(client.echo(load(1000)).await.is_ok());
    assert!(first.await.unwrap());
}
