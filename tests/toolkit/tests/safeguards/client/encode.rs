//! Encodes a call for each protocol.

use std::io::Write as _;

use bytes::Bytes;
use flate2::write::GzEncoder;
use http::header::CONTENT_TYPE;
use http::{HeaderValue, Method};
use prost::Message as _;

use super::Request;
use crate::call::{Call, Chunk, Compression, Ending, Operation, text};
use crate::generated::protos::types::google::api::HttpBody;
use crate::generated::protos::types::journal::{Entry, Item, Name};
use crate::way::Way;

impl Request {
    pub(crate) fn new(way: Way, call: &Call) -> Self {
        let mut request = match way {
            Way::Serve | Way::Axum | Way::Rest => http(call),
            Way::Grpc => grpc(call, "Standard", "application/grpc"),
            Way::Strict => grpc(call, "Strict", "application/grpc"),
            Way::Web => grpc(call, "Standard", "application/grpc-web+proto"),
            Way::Connect => connect(call),
        };

        if matches!(call.ending, Ending::Stalled | Ending::Truncated) {
            let last = request.body.last_mut().expect("the call has a chunk");
            last.truncate(last.len() / 2);
        }
        request.is_complete = matches!(call.ending, Ending::Complete | Ending::Truncated);
        request
    }

    fn get(call: &Call, path: String) -> Self {
        let headers = call.headers.clone();
        Self { method: Method::GET, path, headers, body: Vec::new(), is_complete: true }
    }

    /// The call's own `Content-Type` takes precedence.
    fn post(call: &Call, path: String, media_type: &'static str, body: Vec<Bytes>) -> Self {
        let mut headers = call.headers.clone();
        headers.entry(CONTENT_TYPE).or_insert(HeaderValue::from_static(media_type));
        Self { method: Method::POST, path, headers, body, is_complete: true }
    }

    /// Compresses the body as a whole, if the call asks for that.
    fn compressed(mut self, call: &Call) -> Self {
        if call.compression == Compression::Gzip {
            self.headers.insert("content-encoding", HeaderValue::from_static("gzip"));
            self.body = vec![gzip(&self.body.concat())];
        }
        self
    }

    /// Puts each message in the envelope that gRPC and Connect's streams share.
    fn framed(mut self, call: &Call, encoding_header: &'static str) -> Self {
        let is_compressed = call.compression == Compression::Gzip;
        if is_compressed {
            self.headers.insert(encoding_header, HeaderValue::from_static("gzip"));
        }
        for message in &mut self.body {
            let content = if is_compressed { gzip(message) } else { message.clone() };
            let length = u32::try_from(content.len()).unwrap().to_be_bytes();
            *message = [&[u8::from(is_compressed)][..], &length, &content].concat().into();
        }
        self
    }
}

fn http(call: &Call) -> Request {
    let post = |path: &str, media_type, encode: fn(Chunk) -> Bytes| {
        let body = call.chunks.iter().copied().map(encode).collect();
        Request::post(call, path.to_owned(), media_type, body).compressed(call)
    };
    match call.operation {
        Operation::Write => post("/entries", "application/json", json_line),
        Operation::Import => post("/imports", "application/jsonl", json_line),
        Operation::Upload => post("/uploads", "image/png", file_chunk),
        Operation::Read(name) => Request::get(call, format!("/entries/{name}")),
        Operation::Download(name) => Request::get(call, format!("/files/{name}")),
        Operation::Health => Request::get(call, "/healthz".to_owned()),
    }
}

fn grpc(call: &Call, service: &str, media_type: &'static str) -> Request {
    let path = rpc_path(service, call.operation);
    Request::post(call, path, media_type, messages(call)).framed(call, "grpc-encoding")
}

fn connect(call: &Call) -> Request {
    let path = rpc_path("Standard", call.operation);
    match call.operation {
        Operation::Write | Operation::Upload | Operation::Read(_) => {
            Request::post(call, path, "application/proto", messages(call)).compressed(call)
        }
        Operation::Import | Operation::Download(_) => {
            let request = Request::post(call, path, "application/connect+proto", messages(call));
            request.framed(call, "connect-content-encoding")
        }
        // Connect only reaches the contract's services.
        Operation::Health => http(call),
    }
}

fn rpc_path(service: &str, operation: Operation) -> String {
    let method = match operation {
        Operation::Write => "Write",
        Operation::Import => "Import",
        Operation::Upload => "Upload",
        Operation::Read(_) => "Read",
        Operation::Download(_) => "Download",
        Operation::Health => return "/grpc.health.v1.Health/Check".to_owned(),
    };
    format!("/journal.{service}/{method}")
}

fn messages(call: &Call) -> Vec<Bytes> {
    let chunks = call.chunks.iter().copied();
    match call.operation {
        Operation::Write | Operation::Import => chunks.map(proto_entry).collect(),
        Operation::Upload => {
            let data = chunks.map(file_chunk).collect::<Vec<_>>().concat();
            vec![HttpBody { data, ..HttpBody::default() }.encode_to_vec().into()]
        }
        Operation::Read(name) | Operation::Download(name) => {
            vec![Name { name: name.to_owned() }.encode_to_vec().into()]
        }
        Operation::Health => vec![Bytes::new()],
    }
}

fn proto_entry(chunk: Chunk) -> Bytes {
    let entry = match chunk {
        Chunk::Text(length) => Entry { text: text(length), items: Vec::new() },
        Chunk::Items(count) => Entry { text: String::new(), items: vec![Item::default(); count] },
        // A field that announces five bytes, and has one.
        Chunk::Corrupt => return Bytes::from_static(b"\x0a\x05a"),
    };
    entry.encode_to_vec().into()
}

fn json_line(chunk: Chunk) -> Bytes {
    let json = match chunk {
        Chunk::Text(length) => format!(r#"{{"text":"{}"}}"#, text(length)),
        Chunk::Items(count) => format!(r#"{{"items":[{}]}}"#, vec!["{}"; count].join(",")),
        Chunk::Corrupt => r#"{"text":]"#.to_owned(),
    };
    (json + "\n").into()
}

fn file_chunk(chunk: Chunk) -> Bytes {
    let Chunk::Text(length) = chunk else { panic!("a file only has text") };
    text(length).into()
}

fn gzip(bytes: &[u8]) -> Bytes {
    let mut encoder = GzEncoder::new(Vec::new(), flate2::Compression::fast());
    encoder.write_all(bytes).unwrap();
    encoder.finish().unwrap().into()
}
