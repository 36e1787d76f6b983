//! The delay, and a mock without checks.

use std::time::Duration;

use tokio::time::Instant;

use crate::implied::CHAT;
use crate::support::{mock, responding, send};

#[tokio::test(start_paused = true)]
async fn responses_are_delayed_and_the_documentation_is_not() {
    let mock = responding("204: { description: '' }").with_delay(Duration::from_secs(7));
    for (request, seconds) in [("GET /", 7), ("GET /openapi.json", 0)] {
        let start = Instant::now();
        assert!(send(&mock, request).await.status < 300);
        assert_eq!(start.elapsed().as_secs(), seconds, "{request}");
    }
}

#[tokio::test]
async fn without_checks_an_invalid_request_gets_the_usual_response() {
    let document = CHAT.replace("[{ key: [] }, {}]", "[{ key: [] }]");
    let strict = mock(&document);
    let lenient = mock(&document).without_checks();
    let events = "data: {\"text\":\"a\"}\n\n".repeat(3);
    let post =
        |media_type: &str, body: &str| format!("POST /\nContent-Type: {media_type}\n\n{body}");
    for (request, body, notes) in [
        (post("application/json", "{}"), "\"all\"", 0),
        (post("application/json", "{"), "\"all\"", 1),
        (post("text/csv", "a"), "\"all\"", 1),
        (post("application/json", r#"{"size":"a","stream":true}"#), events.as_str(), 1),
    ] {
        assert_eq!(send(&strict, &request).await.status, 401);
        let reply = send(&lenient, &request).await;
        assert_eq!(
            (reply.status, reply.text(), reply.notes().len()),
            (200, body, notes),
            "{request}"
        );
    }
    let preferring = "POST /\nPrefer: code=404\nContent-Type: text/csv\n\na";
    for (request, status) in [(preferring, 404), ("GET /", 405), ("GET /unknown", 404)] {
        assert_eq!(send(&lenient, request).await.status, status, "{request}");
    }
}

#[tokio::test]
async fn without_checks_an_invalid_parameter_is_only_noted() {
    let mock = mock(
        "paths: { /: { get: { parameters: [{ name: key, in: query, schema: { type: integer } }],
            responses: { 200: { description: '', content: { text/plain: { example: four } } } } } } }",
    )
    .without_checks();
    for (method, body) in [("GET", "four"), ("HEAD", "")] {
        let reply = send(&mock, &format!("{method} /?key=a")).await;
        assert_eq!((reply.status, reply.text()), (200, body));
        assert_eq!(reply.notes(), ["query parameter `key` must be a number"]);
    }
}
