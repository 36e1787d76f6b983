//! Every failure that the contract lists can be provoked and has the documented response, and
//! phases are in order.

use std::time::Duration;

use counterpart::server::{Fault, PreparedResponse, Surface};
use counterpart_build::Build;
use counterpart_build::coverage::{Coverage, State};
use counterpart_test_http::HttpMessage;
use counterpart_test_support::records::Records;
use counterpart_test_support::root;
use serde_json::json;

use crate::proxy::Behavior;
use crate::scene::{Scene, good};

fn surface() -> &'static Surface {
    Scene::success("Plan").service().surface()
}

/// A scene and a request with this problem and no other. `None` if the operation cannot have it.
fn provoke(operation: &str, fault: Fault) -> Option<(Scene, HttpMessage)> {
    let mut scene = Scene::success(operation);
    let request = good(operation);
    let request = match fault {
        Fault::MediaType => request.without("Content-Type"),
        Fault::TooLarge => request.with_body(" ".repeat((16 << 20) + 1)),
        Fault::Unreadable => request.with_body(""),
        Fault::Shape => request.with_json("application/json", &json!([])),
        Fault::Constraint => request.with_json("application/json", &json!({})),
        Fault::Timeout => {
            scene.options.deadline = Some(Duration::from_millis(20));
            scene.behavior = Behavior::Sleeps;
            request
        }
        Fault::Panic => {
            scene.behavior = Behavior::Panics;
            request
        }
        _ => return None,
    };
    Some((scene, request))
}

/// Compares a response with the contract.
fn check(name: &str, answer: &HttpMessage, prepared: &PreparedResponse, path: &str) {
    assert_eq!(
        (answer.status(), answer.header("content-type")),
        (prepared.status, prepared.media_type),
        "{name}"
    );
    if prepared.media_type.is_none() {
        return assert!(answer.body.is_empty(), "{name}: {answer:?}");
    }
    let body = answer.json();
    let names: Vec<_> = body.as_object().into_iter().flatten().map(|(name, _)| &**name).collect();
    assert_eq!(names, ["detail", "instance", "status", "title", "type", "violations"], "{name}");
    assert_eq!(
        (&body["instance"], &body["status"]),
        (&json!(path), &json!(prepared.status)),
        "{name}"
    );
    let violations = body["violations"].as_array().cloned().unwrap_or_default();
    let sentences: Vec<_> = violations.iter().filter_map(|sentence| sentence.as_str()).collect();
    assert!(!sentences.is_empty() && sentences.len() == violations.len(), "{name}: {body}");
    assert_eq!(body["detail"], json!(sentences.join("; ")), "{name}: all reasons in one text");
}

#[tokio::test]
async fn every_documented_failure_can_be_provoked() {
    let test = "faults::every_documented_failure_can_be_provoked";
    let Some(records) = Records::of(test, provoke_every_fault).await else { return };
    let contract =
        Build::new(root().join("contracts/provisioner/openapi.yaml")).name("provisioner");
    let report = Coverage::default()
        .contract(&contract)
        .unwrap()
        .handlers("wire::proxy")
        .report(records.folder())
        .unwrap();
    assert!(report.is_complete(), "{report}");
    assert_eq!(report.lines(State::Undeclared), [""; 0]);
}

async fn provoke_every_fault() {
    let mut left = Vec::new();
    for operation in surface().operations {
        for (fault, index) in operation.faults {
            let name = format!("{} {fault:?}", operation.id);
            let Some((scene, request)) = provoke(operation.id, *fault) else {
                left.push((operation.id, *fault));
                continue;
            };
            let answer = scene.send(&request).await;
            check(&name, &answer, &surface().responses[*index], request.path());
        }
        for (parameter, index) in operation.parameters {
            assert_eq!((operation.id, *parameter), ("GetOperation", "operationId"));
            let request = good(operation.id).to("/operations/4821");
            check(
                "a parameter",
                &Scene::success(operation.id).send(&request).await,
                &surface().responses[*index],
                "",
            );
        }
    }
    // `Fault::Answer` needs a response with a header field, which this contract does not have.
    assert_eq!(
        left,
        ["Plan", "Apply", "Inspect", "GetOperation"].map(|operation| (operation, Fault::Answer))
    );
}

#[tokio::test]
async fn requests_outside_of_operations_get_an_empty_response() {
    let scene = Scene::success("Plan");
    for (method, target, status, allow) in [
        ("GET", "/", 404, None),
        ("POST", "/operations", 404, None),
        ("GET", "/plan", 405, Some("POST")),
        ("DELETE", "/operations/4821", 405, Some("GET, HEAD")),
    ] {
        let answer = scene.send(&HttpMessage::request(method, target)).await;
        assert_eq!((answer.status(), answer.header("allow")), (status, allow), "{method} {target}");
        assert_eq!(
            (answer.header("content-type"), &*answer.body),
            (None, &[][..]),
            "{method} {target}"
        );
        assert!(answer.header("x-request-id").is_some());
    }
}

#[tokio::test]
async fn only_the_first_failing_phase_is_reported() {
    let scene = Scene::success("Plan");
    let mut body = good("Plan").json();
    body["kind"] = json!("database");
    body["resourceKind"] = json!("database");
    for (request, violation, count) in [
        (good("Plan").with_json("text/plain", &body), "application/json", 1),
        (good("Plan").with_json("application/json", &body).with_body("{"), "JSON", 1),
        // Errors in the structure and violated constraints share one response, which lists both.
        (good("Plan").with_json("application/json", &body), "resourceKind", 2),
    ] {
        let answer = scene.send(&request).await;
        let violations = answer.json()["violations"].clone();
        assert_eq!(
            (answer.status(), violations.as_array().map(Vec::len)),
            (400, Some(count)),
            "{violations}"
        );
        assert!(violations.to_string().contains(violation), "{violations}");
    }
    assert!(scene.origin.requests().is_empty());
}
