//! A server with `accept_connect`. Most tests call the layer directly, with the handlers below.
//!
//! `rest::connect` covers what Connect clients receive from a server without that setting.

mod calls;
mod conformance;
mod guards;
mod port;
mod streams;

use std::io::Write as _;

use bytes::Bytes;
use counterpart_interop_tests::chat::grpc::rest::RestLayer;
use counterpart_interop_tests::chat::grpc::{
    self, Call, Failure, Receiver, Responses, Status, StatusError,
};
use counterpart_interop_tests::chat::types::chat::v1::{EditRequest, Line};
use counterpart_interop_tests::chat::types::google::api::HttpBody;
use counterpart_interop_tests::chat::{REST_BINDINGS, chat};
use http::{Request, Response, request};
use http_body::Frame;
use http_body_util::{BodyExt as _, Full, StreamBody};
use serde_json::Value;
use tokio::sync::mpsc;
use tonic::body::Body;
use tonic::codegen::Service as _;
use tonic::codegen::tokio_stream::wrappers::ReceiverStream;
use tonic::service::Routes;
use tower_layer::Layer as _;

const JSON: &str = "application/json";
const PROTO: &str = "application/proto";
const JSON_STREAM: &str = "application/connect+json";

type Outcome<T> = Result<T, Failure<StatusError>>;

/// Echoes each line, unless its text selects something else.
struct Chat;

impl chat::Handlers for Chat {
    async fn peek(&self, call: Call, line: Line) -> Outcome<Line> {
        self.say(call, line).await
    }

    async fn say(&self, call: Call, line: Line) -> Outcome<Line> {
        set_metadata(&call);
        match line.text.as_str() {
            "fail" => Err(Status::not_found("no such room").into()),
            "wait" => std::future::pending().await,
            "time left" => Ok(text(&call.time_left().unwrap().as_millis().to_string())),
            _ => Ok(line),
        }
    }

    async fn follow(&self, call: Call, line: Line, lines: Responses<'_, Line>) -> Outcome<()> {
        set_metadata(&call);
        if line == text("fail") {
            return Err(Status::not_found("no such room").into());
        }
        let lines = lines.open();
        for line_number in 1..=line.line_number {
            lines.send(Line { line_number, ..Line::default() }).await?;
        }
        match line.text.as_str() {
            "fail" => Err(Status::not_found("no such room").into()),
            "wait" => std::future::pending().await,
            _ => Ok(()),
        }
    }

    /// Ignores the stream's errors, which must fail the call anyway.
    async fn dictate(&self, _: Call, mut lines: Receiver<Line>) -> Outcome<Line> {
        let mut joined = String::new();
        while let Ok(Some(line)) = lines.message().await {
            joined += &line.text;
        }
        Ok(text(&joined))
    }

    async fn talk(
        &self,
        _: Call,
        mut lines: Receiver<Line>,
        echoes: Responses<'_, Line>,
    ) -> Outcome<()> {
        let echoes = echoes.open();
        while let Some(line) = lines.message().await? {
            echoes.send(line).await?;
        }
        Ok(())
    }

    async fn attach(&self, _: Call, file: HttpBody) -> Outcome<Line> {
        Ok(text(&file.content_type))
    }

    async fn edit(&self, _: Call, request: EditRequest) -> Outcome<Line> {
        Ok(text(&request.update_mask.unwrap_or_default().paths.join(" ")))
    }
}

/// The last two headers would make a client misread the body.
fn set_metadata(call: &Call) {
    call.edit_trailers(|trailers| {
        trailers.append("cost", "1".parse().unwrap());
        trailers.append("cost", "2".parse().unwrap());
    });
    call.edit_headers(|headers| {
        headers.insert("set-cookie", "a=1".parse().unwrap());
        headers.insert("content-encoding", "br".parse().unwrap());
        headers.insert("connect-content-encoding", "br".parse().unwrap());
    });
}

fn text(text: &str) -> Line {
    Line { text: text.to_owned(), ..Line::default() }
}

fn layer() -> RestLayer {
    RestLayer::new(REST_BINDINGS).accept_connect()
}

fn service() -> grpc::Server<chat::Routes<Chat>> {
    chat::service(Chat)
}

/// Starts a `POST` that nothing but its media type can mark as Connect.
fn unmarked(method: &str, media_type: &str) -> request::Builder {
    Request::post(format!("/chat.v1.Chat/{method}")).header("content-type", media_type)
}

fn post(method: &str, media_type: &str) -> request::Builder {
    unmarked(method, media_type).header("connect-protocol-version", "1")
}

fn get(method_and_query: &str) -> request::Builder {
    Request::get(format!("/chat.v1.Chat/{method_and_query}"))
}

fn full(bytes: impl Into<Bytes>) -> Body {
    Body::new(Full::new(bytes.into()))
}

/// Returns a body that stays open until the sender is dropped.
fn open_body() -> (mpsc::Sender<Result<Frame<Bytes>, Status>>, Body) {
    let (sender, frames) = mpsc::channel(1024);
    (sender, Body::new(StreamBody::new(ReceiverStream::new(frames))))
}

fn envelope(flags: u8, message: impl AsRef<[u8]>) -> Vec<u8> {
    let message = message.as_ref();
    [&[flags][..], &u32::try_from(message.len()).unwrap().to_be_bytes(), message].concat()
}

fn gzip(bytes: impl AsRef<[u8]>) -> Vec<u8> {
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::default());
    encoder.write_all(bytes.as_ref()).unwrap();
    encoder.finish().unwrap()
}

/// A complete response.
struct Reply(Response<Bytes>);

async fn send(request: request::Builder, body: impl Into<Bytes>) -> Reply {
    send_to(&layer(), Routes::new(service()), request, full(body)).await
}

async fn send_to(
    layer: &RestLayer,
    routes: Routes,
    request: request::Builder,
    body: Body,
) -> Reply {
    let response = layer.layer(routes).call(request.body(body).unwrap()).await.unwrap();
    let (parts, body) = response.into_parts();
    Reply(Response::from_parts(parts, body.collect().await.unwrap().to_bytes()))
}

impl Reply {
    fn status(&self) -> u16 {
        self.0.status().as_u16()
    }

    /// Joins the header's values with commas.
    fn header(&self, name: &str) -> String {
        let values = self.0.headers().get_all(name).iter();
        values.map(|value| value.to_str().unwrap()).collect::<Vec<_>>().join(",")
    }

    #[track_caller]
    fn json(&self) -> Value {
        assert_eq!(self.header("content-type"), JSON);
        serde_json::from_slice(self.0.body()).unwrap()
    }

    /// Returns a JSON stream's messages, followed by its end.
    #[track_caller]
    fn envelopes(&self) -> Vec<Value> {
        assert_eq!((self.status(), self.header("content-type").as_str()), (200, JSON_STREAM));
        let mut values = Vec::new();
        let mut rest = &self.0.body()[..];
        while let Some((&[flags, length @ ..], tail)) = rest.split_first_chunk::<5>() {
            let (message, tail) = tail.split_at(u32::from_be_bytes(length) as usize);
            assert_eq!(flags, if tail.is_empty() { 2 } else { 0 });
            values.push(serde_json::from_slice(message).unwrap());
            rest = tail;
        }
        values
    }

    /// Returns the error code of a unary call or a JSON stream, or `null` for a success.
    #[track_caller]
    fn code(&self) -> Value {
        if self.header("content-type") == JSON_STREAM {
            self.envelopes().last().unwrap()["error"]["code"].clone()
        } else {
            self.json()["code"].clone()
        }
    }
}
