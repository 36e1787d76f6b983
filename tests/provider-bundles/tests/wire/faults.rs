//! Every failure that the contract lists for an operation can be provoked, and has the documented
//! response.

use counterpart::server::{Fault, Operation, PreparedResponse, Reject, Service, Surface};
use counterpart_test_http::HttpMessage;
use serde_json::json;
use std::time::Duration;

use crate::people::Backend;
use crate::proxy::Behavior;
use crate::stub_server::{StubServer, good, minted};

/// A reason why generated code responds without the handler.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Cause {
    Fault(Fault),
    Parameter(&'static str),
    Reject(Reject),
}

/// All reasons of an operation, with the index of the response.
fn causes(operation: &Operation) -> Vec<(Cause, usize)> {
    let faults = operation.faults.iter().map(|(fault, answer)| (Cause::Fault(*fault), *answer));
    let parameters =
        operation.parameters.iter().map(|(name, answer)| (Cause::Parameter(name), *answer));
    let rejects = operation.reject.iter().map(|(rule, answer)| (Cause::Reject(*rule), *answer));
    faults.chain(parameters).chain(rejects).collect()
}

/// Sets a query parameter.
fn put(request: HttpMessage, name: &str, value: &str) -> HttpMessage {
    if name != "id" {
        let target = format!("{}?{name}={value}", request.path());
        return request.to(&target);
    }
    let mut segments: Vec<_> = request.path().split('/').collect();
    segments[3] = value;
    let target = segments.join("/");
    request.to(&target)
}

fn json_of(request: HttpMessage, body: &serde_json::Value) -> HttpMessage {
    request.with_json("application/json", body)
}

/// A stub and a request with this problem and no other. `None` if the operation cannot have it.
async fn provoke(operation: &str, cause: Cause) -> Option<(StubServer, HttpMessage)> {
    let mut stub = StubServer::success(operation);
    let request = good(operation);
    let is_patch = request.method() == "PATCH";
    let request = match cause {
        Cause::Parameter(name @ "id") => put(request, name, "aws-europe"),
        Cause::Parameter(name @ "limit") => put(request, name, "0"),
        Cause::Parameter(name @ "cursor") => put(request, name, ""),
        Cause::Parameter(_) => return None,
        Cause::Reject(Reject::Member(name)) => json_of(request, &json!({ name: null })),
        Cause::Reject(Reject::Empty) => json_of(request, &json!({})),
        Cause::Fault(fault) => match fault {
            Fault::Unauthenticated => request.with("Authorization", "Bearer mallory"),
            Fault::NotProvisioned => {
                stub.disabled =
                    Some(if operation.contains("Bundle") { "provider-bundles" } else { "clouds" });
                request
            }
            Fault::CursorInvalid => put(request, "cursor", "AQFrMWJ0c2x1Zy1wYWdlLTI"),
            Fault::CursorForeign => put(request, "cursor", &minted(operation).await)
                .with("Authorization", "Bearer grace"),
            Fault::Denied => request.with("Authorization", "Bearer eve"),
            Fault::GateUnavailable => {
                stub.backend = Backend::Down;
                request
            }
            Fault::MediaType => request.with("Content-Encoding", "gzip"),
            Fault::TooLarge => request.with_body(" ".repeat(8193)),
            Fault::Unreadable => request.with_body("{\"slug\": \"\\ud800\"}"),
            Fault::Shape => json_of(request, &json!([])),
            Fault::Constraint if is_patch => json_of(request, &json!({ "display_name": "" })),
            Fault::Constraint => json_of(request, &json!({})),
            Fault::Timeout => {
                stub.options.deadline = Some(Duration::from_millis(20));
                stub.behavior = Behavior::Sleeps;
                request
            }
            Fault::Panic => {
                stub.behavior = Behavior::Panics;
                request
            }
            // Only responses with a header field can contain a value that HTTP does not allow.
            Fault::Answer if operation.starts_with("Create") => {
                stub.behavior = Behavior::InvalidHeader;
                request
            }
            Fault::Answer | Fault::Parameter | Fault::NotAcceptable => return None,
        },
    };
    Some((stub, request))
}

fn surface() -> &'static Surface {
    let service: Service = StubServer::success("GetCloud").service();
    service.surface()
}

/// Compares a response with the contract.
fn check(name: &str, answer: &HttpMessage, prepared: &PreparedResponse, path: &str) {
    assert_eq!(
        (answer.status(), Some(&*answer.code())),
        (prepared.status, prepared.code),
        "{name}: {answer:?}"
    );
    assert_eq!(answer.header("content-type"), prepared.media_type, "{name}");
    assert_eq!(answer.json()["instance"], json!(path), "{name}");
    assert_eq!(answer.json()["status"], json!(prepared.status), "{name}");
    assert!(
        answer.json()["detail"].as_str().is_some_and(|detail| !detail.is_empty()),
        "{name}: it says nothing"
    );
    for (field, value) in prepared.headers {
        assert_eq!(answer.header(field), Some(*value), "{name}: {field}");
    }
}

#[tokio::test]
async fn every_documented_failure_can_be_provoked() {
    let mut provoked = 0;
    let mut left = Vec::new();
    for operation in surface().operations {
        for (cause, index) in causes(operation) {
            let name = format!("{} {cause:?}", operation.id);
            let Some((stub, request)) = provoke(operation.id, cause).await else {
                left.push((operation.id, cause));
                continue;
            };
            let answer = stub.send(&request).await;
            check(&name, &answer, &surface().responses[index], request.path());
            provoked += 1;
        }
    }
    let unreachable = |(operation, cause): &(&str, Cause)| {
        *cause == Cause::Fault(Fault::Answer) && !operation.starts_with("Create")
    };
    assert!(left.iter().all(unreachable), "not provoked: {left:?}");
    assert_eq!(left.len(), 10, "operations whose answer can only be as the contract says");
    assert!(provoked > 100, "{provoked}");
}
