//! Receives traces over OTLP/HTTP, and decodes them with the types that OpenTelemetry publishes.

#![allow(clippy::unwrap_used, clippy::missing_panics_doc, reason = "test support fails the test")]

use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::{Arc, Mutex};

use flate2::read::GzDecoder;
use opentelemetry_proto::tonic::collector::trace::v1::{
    ExportTracePartialSuccess, ExportTraceServiceRequest, ExportTraceServiceResponse,
};
use opentelemetry_proto::tonic::common::v1::{KeyValue, any_value};
use opentelemetry_proto::tonic::trace::v1::status::StatusCode;
use prost::Message;

/// Listens on the loopback interface until the process ends.
#[derive(Debug)]
pub struct Collector {
    address: SocketAddr,
    spans: Arc<Mutex<Vec<Span>>>,
}

/// A received span. IDs are hexadecimal, and a root has an empty parent.
#[derive(Debug, Clone)]
pub struct Span {
    pub service: String,
    pub name: String,
    /// Such as `SPAN_KIND_SERVER`.
    pub kind: &'static str,
    pub trace: String,
    pub id: String,
    pub parent: String,
    /// Attributes and events, for searches.
    pub details: String,
    /// Strings are in quotes, so that they differ from numbers.
    pub attributes: BTreeMap<String, String>,
    /// True if the status of the span is `Error`.
    pub is_error: bool,
    /// True if the request that contained the span was compressed with gzip.
    pub is_compressed: bool,
}

impl Collector {
    #[must_use]
    pub fn start() -> Self {
        Self::responding(&ExportTraceServiceResponse::default())
    }

    /// Starts a collector that reports one rejected span in each successful response.
    #[must_use]
    pub fn rejecting(reason: &str) -> Self {
        let rejection =
            ExportTracePartialSuccess { rejected_spans: 1, error_message: reason.to_owned() };
        Self::responding(&ExportTraceServiceResponse { partial_success: Some(rejection) })
    }

    fn responding(response: &ExportTraceServiceResponse) -> Self {
        let response = response.encode_to_vec();
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let collector = Self { address: listener.local_addr().unwrap(), spans: Arc::default() };
        let spans = Arc::clone(&collector.spans);
        std::thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let spans = Arc::clone(&spans);
                let response = response.clone();
                std::thread::spawn(move || receive(stream, &spans, &response));
            }
        });
        collector
    }

    #[must_use]
    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// All spans so far.
    #[must_use]
    pub fn spans(&self) -> Vec<Span> {
        self.spans.lock().unwrap().clone()
    }
}

/// Serves one request.
fn receive(stream: TcpStream, spans: &Mutex<Vec<Span>>, response: &[u8]) -> Option<()> {
    let mut stream = BufReader::new(stream);
    let lines = stream.by_ref().lines().map_while(Result::ok);
    let head: Vec<String> =
        lines.take_while(|line| !line.is_empty()).map(|line| line.to_lowercase()).collect();
    assert_eq!(head.first()?, "post /v1/traces http/1.1");
    let length =
        head.iter().find_map(|line| line.strip_prefix("content-length: ")?.parse().ok())?;
    let mut body = vec![0; length];
    stream.read_exact(&mut body).ok()?;
    let is_compressed = head.iter().any(|line| line == "content-encoding: gzip");
    if is_compressed {
        let compressed = std::mem::take(&mut body);
        GzDecoder::new(compressed.as_slice()).read_to_end(&mut body).unwrap();
    }
    spans
        .lock()
        .unwrap()
        .extend(decode(&body).into_iter().map(|span| Span { is_compressed, ..span }));
    let head = format!(
        "HTTP/1.1 200 OK\r\nContent-Type: application/x-protobuf\r\nContent-Length: {}\r\n\
         Connection: close\r\n\r\n",
        response.len()
    );
    stream.get_mut().write_all(&[head.as_bytes(), response].concat()).ok()
}

fn decode(body: &[u8]) -> Vec<Span> {
    let hex =
        |bytes: &[u8]| bytes.iter().fold(String::new(), |text, byte| format!("{text}{byte:02x}"));
    let mut spans = Vec::new();
    for process in ExportTraceServiceRequest::decode(body).unwrap().resource_spans {
        let service =
            service_name(process.resource.unwrap_or_default().attributes).unwrap_or_default();
        for span in process.scope_spans.into_iter().flat_map(|scope| scope.spans) {
            spans.push(Span {
                service: service.clone(),
                kind: span.kind().as_str_name(),
                trace: hex(&span.trace_id),
                id: hex(&span.span_id),
                parent: hex(&span.parent_span_id),
                details: format!("{:?} {:?}", span.attributes, span.events),
                is_error: span
                    .status
                    .as_ref()
                    .is_some_and(|status| status.code() == StatusCode::Error),
                is_compressed: false,
                attributes: span.attributes.into_iter().filter_map(text_or_number).collect(),
                name: span.name,
            });
        }
    }
    spans
}

fn text_or_number(attribute: KeyValue) -> Option<(String, String)> {
    match attribute.value?.value? {
        any_value::Value::StringValue(text) => Some((attribute.key, format!("{text:?}"))),
        any_value::Value::IntValue(number) => Some((attribute.key, number.to_string())),
        _ => None,
    }
}

fn service_name(attributes: Vec<KeyValue>) -> Option<String> {
    let value =
        attributes.into_iter().find(|attribute| attribute.key == "service.name")?.value?.value?;
    if let any_value::Value::StringValue(name) = value { Some(name) } else { None }
}
