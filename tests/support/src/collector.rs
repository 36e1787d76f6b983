//! Receives traces over OTLP/HTTP, and decodes them with the types that OpenTelemetry publishes.

#![expect(clippy::unwrap_used, clippy::missing_panics_doc, reason = "test support fails the test")]

use std::io::{BufRead, BufReader, Read, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::{Arc, Mutex};

use opentelemetry_proto::tonic::collector::trace::v1::ExportTraceServiceRequest;
use opentelemetry_proto::tonic::common::v1::{KeyValue, any_value};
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
}

impl Collector {
    #[must_use]
    pub fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let collector = Self { address: listener.local_addr().unwrap(), spans: Arc::default() };
        let spans = Arc::clone(&collector.spans);
        std::thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let spans = Arc::clone(&spans);
                std::thread::spawn(move || receive(stream, &spans));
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
fn receive(stream: TcpStream, spans: &Mutex<Vec<Span>>) -> Option<()> {
    let mut stream = BufReader::new(stream);
    let lines = stream.by_ref().lines().map_while(Result::ok);
    let head: Vec<String> = lines.take_while(|line| !line.is_empty()).map(|line| line.to_lowercase()).collect();
    assert_eq!(head.first()?, "post /v1/traces http/1.1");
    let length = head.iter().find_map(|line| line.strip_prefix("content-length: ")?.parse().ok())?;
    let mut body = vec![0; length];
    stream.read_exact(&mut body).ok()?;
    spans.lock().unwrap().extend(decode(&body));
    let response =
        "HTTP/1.1 200 OK\r\nContent-Type: application/x-protobuf\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";
    stream.get_mut().write_all(response.as_bytes()).ok()
}

fn decode(body: &[u8]) -> Vec<Span> {
    let hex = |bytes: &[u8]| bytes.iter().fold(String::new(), |text, byte| format!("{text}{byte:02x}"));
    let mut spans = Vec::new();
    for process in ExportTraceServiceRequest::decode(body).unwrap().resource_spans {
        let service = service_name(process.resource.unwrap_or_default().attributes).unwrap_or_default();
        for span in process.scope_spans.into_iter().flat_map(|scope| scope.spans) {
            spans.push(Span {
                service: service.clone(),
                kind: span.kind().as_str_name(),
                trace: hex(&span.trace_id),
                id: hex(&span.span_id),
                parent: hex(&span.parent_span_id),
                details: format!("{:?} {:?}", span.attributes, span.events),
                name: span.name,
            });
        }
    }
    spans
}

fn service_name(attributes: Vec<KeyValue>) -> Option<String> {
    let value = attributes.into_iter().find(|attribute| attribute.key == "service.name")?.value?.value?;
    if let any_value::Value::StringValue(name) = value { Some(name) } else { None }
}
