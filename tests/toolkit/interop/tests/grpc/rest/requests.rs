//! The table in `requests.txt`, against our server and against grpc-gateway in front of it.

use std::process::{Command, Stdio};

use counterpart_test_support::components::component;
use counterpart_test_support::programs::Program;
use serde_json::Value;

use super::http_client;
use crate::library::serve_leniently;

struct Row {
    request: &'static str,
    body: &'static str,
    status: u16,
    excerpt: &'static str,
    verdict: &'static str,
}

struct Response {
    status: u16,
    media_type: Option<reqwest::header::HeaderValue>,
    body: String,
}

fn rows() -> impl Iterator<Item = Row> {
    let lines = include_str!("../../../../grpc/rest/requests.txt").lines();
    lines.filter(|line| !line.is_empty() && !line.starts_with('#')).map(|line| {
        let cells: Vec<&str> = line.split(" | ").collect();
        let [request, body, status, excerpt, verdict] = cells[..] else { panic!("{line}") };
        Row { request, body, status: status.parse().unwrap(), excerpt, verdict }
    })
}

async fn send(client: &reqwest::Client, address: &str, row: &Row) -> Response {
    let mut words = row.request.split(' ');
    let method = words.next().unwrap().parse().unwrap();
    let path = words.next().unwrap();
    let mut request = client.request(method, format!("http://{address}{path}"));
    if let Some((name, value)) = words.next().and_then(|header| header.split_once(':')) {
        request = request.header(name, value);
    }
    if row.body != "-" {
        request = request.body(row.body);
    }
    let response = request.send().await.unwrap();
    let status = response.status().as_u16();
    let media_type = response.headers().get("content-type").cloned();
    Response { status, media_type, body: response.text().await.unwrap() }
}

/// The status, and each line of the body as JSON, or as a string if it is none.
fn comparable(response: &Response, row: &Row) -> (u16, Vec<Value>) {
    let parse = |line: &str| {
        let mut json = serde_json::from_str(line).unwrap_or_else(|_| Value::from(line));
        if row.verdict == "wording" {
            json["message"] = Value::Null;
        }
        json
    };
    (response.status, response.body.lines().map(parse).collect())
}

#[tokio::test]
async fn each_request_has_its_response() {
    let client = http_client();
    let address = serve_leniently().to_string();
    for row in rows() {
        let Response { status, body, .. } = send(&client, &address, &row).await;
        assert!(
            status == row.status && body.contains(row.excerpt),
            "{} {}: {status} {body}",
            row.request,
            row.body
        );
    }
}

#[tokio::test]
async fn grpc_gateway_differs_only_where_the_table_gives_a_reason() {
    let Some(program) = component("COUNTERPART_GRPC_GATEWAY") else { return };
    let client = http_client();
    let address = serve_leniently().to_string();
    let mut gateway = Program::start(Command::new(program).arg(&address).stdout(Stdio::piped()));
    let gateway_address = gateway.read_address().unwrap();
    for row in rows() {
        let ours = send(&client, &address, &row).await;
        let theirs = send(&client, &gateway_address, &row).await;
        let request = format!("{} {}", row.request, row.body);
        if matches!(row.verdict, "same" | "wording") {
            assert_eq!(comparable(&ours, &row), comparable(&theirs, &row), "{request}");
            let is_stream =
                ours.media_type.as_ref().is_some_and(|name| name == "application/x-ndjson");
            let expected =
                if is_stream { Some("application/json".parse().unwrap()) } else { ours.media_type };
            assert!(ours.body.is_empty() || expected == theirs.media_type, "{request}");
        } else {
            assert_ne!(comparable(&ours, &row), comparable(&theirs, &row), "{request}");
        }
    }
}
