//! Responses that the values of a request select: streams, and examples of the same name.

use serde_json::json;

use crate::support::{mock, send};

pub(crate) const CHAT: &str = "
security: [{ key: [] }, {}]
components:
  securitySchemes: { key: { type: http, scheme: bearer } }
  schemas:
    Question: { type: object, properties: { stream: { type: boolean }, size: { type: integer } } }
paths:
  /:
    post:
      requestBody:
        content:
          application/json: { schema: { $ref: '#/components/schemas/Question' } }
          application/x-www-form-urlencoded: { schema: { $ref: '#/components/schemas/Question' } }
          multipart/form-data: { schema: { $ref: '#/components/schemas/Question' } }
      responses:
        200:
          description: ''
          content:
            application/json: { examples: { whole: { value: all } } }
            text/event-stream: { schema: { type: object, properties: { text: { type: string, example: a } } } }
        404: { description: '', content: { application/json: { example: gone } } }
  /plain:
    post: { responses: { 200: { description: '', content: { application/json: { example: all } } } } }
";

const BOOKS: &str = "
components:
  parameters:
    Id:
      name: id
      in: path
      required: true
      schema: { type: string }
      examples: { first: { value: 1 }, french: { value: 2 }, second: { value: 2 }, missing: { value: 9 } }
paths:
  /books/{id}:
    get:
      parameters:
        - $ref: '#/components/parameters/Id'
        - { name: language, in: query, schema: { type: string }, examples: { french: { value: fr } } }
      responses:
        200:
          description: ''
          content:
            application/json: { examples: { first: { value: one }, french: { value: deux }, second: { value: two } } }
        404:
          description: ''
          content: { application/json: { examples: { other: { value: other }, missing: { value: missing } } } }
  /books:
    post:
      requestBody:
        content:
          application/json:
            schema: { type: object, properties: { title: { type: string }, price: { type: number } } }
            examples: { cheap: { value: { title: A, price: 1 } }, dear: { value: { title: A, price: 90 } } }
          multipart/form-data:
            schema: { type: object, properties: { title: { type: string }, cover: { type: string, format: binary } } }
            examples: { dear: { value: { title: B, cover: '@cover.png' } } }
      responses:
        201: { description: '', content: { application/json: { examples: { cheap: { value: cheap }, dear: { value: dear } } } } }
";

/// The end of a request with one part.
fn multipart(name: &str, value: &str) -> String {
    let part = format!("Content-Disposition: form-data; name=\"{name}\"\r\n\r\n{value}");
    format!("Content-Type: multipart/form-data; boundary=b\n\n--b\r\n{part}\r\n--b--\r\n")
}

/// Like OpenAI's SDK, the requests accept only JSON.
#[tokio::test]
async fn the_property_stream_selects_the_stream() {
    let mock = mock(CHAT);
    let events = "data: {\"text\":\"a\"}\n\n".repeat(3);
    let json = |body: &str| format!("Content-Type: application/json\n\n{body}");
    for (target, rest, body) in [
        ("/", json(r#"{"stream":true}"#), events.as_str()),
        ("/?stream=true", json("{}"), &events),
        ("/", "Content-Type: application/x-www-form-urlencoded\n\nstream=true".to_owned(), &events),
        ("/", multipart("stream", "true"), &events),
        ("/", json(r#"{"stream":false}"#), "\"all\""),
        ("/?stream=false", json(r#"{"options":{"stream":true}}"#), "\"all\""),
        ("/?__code=404", json(r#"{"stream":true}"#), "\"gone\""),
    ] {
        let reply = send(&mock, &format!("POST {target}\nAccept: application/json\n{rest}")).await;
        assert_eq!((reply.text(), reply.header("mock-note")), (body, ""), "{target} {rest}");
    }
    for target in ["/plain?stream=true", "/?stream=true&__example=whole"] {
        let reply = send(&mock, &format!("POST {target}")).await;
        assert_eq!(reply.text(), "\"all\"");
        assert_eq!(reply.notes(), ["`stream` is true, but the response is `application/json`"]);
    }
}

#[tokio::test]
async fn a_request_that_equals_an_example_gets_the_example_of_that_name() {
    let mock = mock(BOOKS);
    let post = |body: &str| format!("POST /books\nContent-Type: application/json\n\n{body}");
    let reordered = post(r#"{"price":90.0,"title":"A"}"#);
    let other = post(r#"{"price":90}"#);
    let form = format!("POST /books\n{}", multipart("title", "B"));
    for (request, status, body) in [
        ("GET /books/1", 200, "one"),
        ("GET /books/2", 200, "two"),
        ("GET /books/3", 200, "one"),
        ("GET /books/2?language=fr", 200, "deux"),
        ("GET /books/2?language=de", 200, "two"),
        ("GET /books/3?language=fr", 200, "one"),
        ("GET /books/9", 404, "missing"),
        ("GET /books/2\nPrefer: example=first", 200, "one"),
        ("GET /books/9\nPrefer: code=200", 200, "one"),
        ("GET /books/9\nPrefer: code=404", 404, "missing"),
        ("GET /books/2\nPrefer: code=404", 404, "other"),
        (reordered.as_str(), 201, "dear"),
        (other.as_str(), 201, "cheap"),
        (form.as_str(), 201, "dear"),
    ] {
        let reply = send(&mock, request).await;
        assert_eq!((reply.status, reply.json()), (status, json!(body)), "{request}");
    }
    assert_eq!(send(&mock, "GET /books/9\nPrefer: dynamic=true").await.status, 200);
}

#[tokio::test]
async fn a_name_that_editors_give_to_every_example_selects_no_error() {
    for name in ["default", "example-1", "Example 1"] {
        let reply = send(&mock(&BOOKS.replace("missing", name)), "GET /books/9").await;
        assert_eq!((reply.status, reply.json()), (200, json!("one")), "{name}");
        let reply = send(&mock(&BOOKS.replace("second", name)), "GET /books/2").await;
        assert_eq!(reply.json(), json!("two"), "{name}");
    }
}
