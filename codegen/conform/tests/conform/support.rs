//! A minimal HTTP server, and a run against it.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::time::Duration;

use counterpart_conform::http::{Calls, Client, Document, Format, Options, Outcome, Plan, Report};
use serde_json::{Value, json};

#[derive(Debug, Clone, Default)]
pub(crate) struct Received {
    pub(crate) method: String,
    /// The path with the query.
    pub(crate) target: String,
    /// Names are in lower case.
    pub(crate) headers: Vec<(String, String)>,
    pub(crate) body: Vec<u8>,
}

impl Received {
    pub(crate) fn header(&self, name: &str) -> Option<&str> {
        self.headers.iter().find(|(known, _)| known == name).map(|(_, value)| value.as_str())
    }

    pub(crate) fn segments(&self) -> Vec<&str> {
        self.target.split('?').next().unwrap_or_default().split('/').skip(1).collect()
    }

    pub(crate) fn query(&self, name: &str) -> Option<&str> {
        let mut pairs =
            self.target.split_once('?')?.1.split('&').filter_map(|pair| pair.split_once('='));
        pairs.find(|(known, _)| *known == name).map(|(_, value)| value)
    }

    pub(crate) fn json(&self) -> Value {
        serde_json::from_slice(&self.body).unwrap_or_default()
    }
}

pub(crate) struct Reply {
    status: u16,
    header: String,
    body: Vec<u8>,
}

impl Reply {
    pub(crate) fn empty(status: u16) -> Self {
        Self { status, header: String::new(), body: Vec::new() }
    }

    pub(crate) fn json(status: u16, body: &Value) -> Self {
        Self { body: body.to_string().into(), ..Self::empty(status) }
            .with("Content-Type", "application/json")
    }

    pub(crate) fn text(status: u16, body: &str) -> Self {
        Self { body: body.into(), ..Self::empty(status) }.with("Content-Type", "text/plain")
    }

    pub(crate) fn map_body(self, map: impl FnOnce(&[u8]) -> Vec<u8>) -> Self {
        Self { body: map(&self.body), ..self }
    }

    pub(crate) fn with(self, name: &str, value: &str) -> Self {
        Self { header: format!("{}{name}: {value}\r\n", self.header), ..self }
    }
}

/// Serves on a free port until the test process ends, and returns the URL.
pub(crate) fn listen(mut respond: impl FnMut(&Received) -> Reply + Send + 'static) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap();
    std::thread::spawn(move || {
        for mut stream in listener.incoming().flatten() {
            let Ok(request) = receive(&stream) else { continue };
            let Reply { status, header, body } = respond(&request);
            let length = body.len();
            let text = format!(
                "HTTP/1.1 {status} X\r\nConnection: close\r\n{header}\
                 Content-Length: {length}\r\n\r\n"
            );
            // The client ends a connection when it needs no more.
            let _ = stream.write_all(&[text.into_bytes(), body].concat());
        }
    });
    format!("http://{address}")
}

fn receive(stream: &TcpStream) -> std::io::Result<Received> {
    let mut reader = BufReader::new(stream);
    let mut lines =
        reader.by_ref().lines().map_while(Result::ok).take_while(|line| !line.is_empty());
    let first = lines.next().unwrap_or_default();
    let mut words = first.split(' ').map(str::to_owned);
    let field = |line: String| {
        line.split_once(':').map(|(name, value)| (name.to_lowercase(), value.trim().to_owned()))
    };
    let method = words.next().unwrap_or_default();
    let target = words.next().unwrap_or_default();
    let mut request =
        Received { method, target, headers: lines.filter_map(field).collect(), body: Vec::new() };
    request.body =
        vec![
            0;
            request.header("content-length").and_then(|length| length.parse().ok()).unwrap_or(0)
        ];
    reader.read_exact(&mut request.body)?;
    Ok(request)
}

/// The settings for `--all`, with more time than a busy machine needs.
pub(crate) fn all() -> Options {
    Options { calls: Calls::All, time: Duration::from_mins(10), ..Options::default() }
}

pub(crate) fn run(url: &str, document: &str, headers: &[(&str, &str)], plan: Plan) -> Report {
    let headers =
        headers.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect();
    let client = Client::new(url, headers, Duration::from_mins(1)).unwrap();
    let (document, hints) = Document::parse_with_hints(document).unwrap();
    let mut report = Report::new(Format::Json);
    plan.hints(hints).check_server(&client, &document, &mut report).unwrap();
    report
}

/// The checks that have not passed, one on each line.
pub(crate) fn complaints(report: &Report) -> String {
    let checks = report.checks().iter().filter(|check| check.outcome != Outcome::Pass);
    checks
        .map(|check| format!("{} {}: {}", check.outcome.as_str(), check.id, check.message))
        .collect::<Vec<_>>()
        .join("\n")
}

pub(crate) fn json_of(report: &Report) -> Value {
    report.json().parse().unwrap()
}

/// The coverage of the operation with this title.
pub(crate) fn reach(report: &Report, operation: &str) -> Value {
    let report = json_of(report);
    let mut operations = report["coverage"]["operations"].as_array().unwrap().iter();
    operations.find(|one| one["id"] == operation).unwrap().clone()
}

pub(crate) fn has_succeeded(report: &Report, operation: &str) -> bool {
    reach(report, operation)["succeeded"] == true
}

pub(crate) fn document(paths: &Value) -> String {
    let info = json!({ "title": "Test", "version": "1.0.0" });
    json!({ "openapi": "3.1.0", "info": info, "paths": paths }).to_string()
}

pub(crate) fn object(properties: &Value, required: &[&str]) -> Value {
    json!({ "type": "object", "required": required, "properties": properties })
}

pub(crate) fn body(media_type: &str, schema: &Value) -> Value {
    json!({ "required": true, "content": { media_type: { "schema": schema } } })
}

/// An operation that responds with any JSON, with this status or one for an error.
pub(crate) fn operation(status: u16) -> Value {
    let any = json!({ "description": "Any.", "content": { "application/json": { "schema": {} } } });
    json!({ "responses": { status.to_string(): any, "4XX": any } })
}

/// The same with a JSON body.
pub(crate) fn writing_operation(status: u16, schema: &Value) -> Value {
    let mut operation = operation(status);
    operation["requestBody"] = body("application/json", schema);
    operation
}

/// A path that can be read and deleted.
pub(crate) fn item(parameter: &str, ty: &str) -> Value {
    let id = json!({ "name": parameter, "in": "path", "required": true, "schema": { "type": ty } });
    json!({ "parameters": [id], "get": operation(200), "delete": operation(200) })
}

pub(crate) fn parse(text: &str) -> Document {
    Document::parse_with_hints(text).unwrap().0
}
