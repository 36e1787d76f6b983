//! Media types, header fields and statuses of responses, and bodies of requests that are streamed.

use crate::support::{mock, responding, send};

const PET: &str =
    "{ type: object, xml: { name: pet }, properties: { name: { type: string, example: Rex } } }";

#[tokio::test]
async fn each_kind_of_content_is_written_in_its_media_type() {
    let pet = format!("{{ schema: {PET} }}");
    for (declared, media, sent, body) in [
        ("text/plain", "{ schema: { type: integer, example: 4 } }", "text/plain", "4"),
        ("text/csv", "{}", "text/csv", "id,name\r\n1,example\r\n"),
        ("application/octet-stream", "{ example: raw }", "application/octet-stream", "raw"),
        ("application/xml", &pet, "application/xml", "<pet><name>Rex</name></pet>"),
        (
            "application/xml",
            &format!("{{ schema: {PET}, example: <pet/> }}"),
            "application/xml",
            "<pet/>",
        ),
        (
            "application/x-www-form-urlencoded",
            &pet,
            "application/x-www-form-urlencoded",
            "name=Rex",
        ),
        ("text/event-stream", &pet, "text/event-stream", &"data: {\"name\":\"Rex\"}\n\n".repeat(3)),
        ("application/jsonl", &pet, "application/jsonl", &"{\"name\":\"Rex\"}\n".repeat(3)),
        ("video/*", "{}", "video/example", "example"),
        ("*/*", &pet, "application/json", "{\"name\":\"Rex\"}"),
        ("multipart/form-data", &pet, "multipart/form-data; boundary=", "\r\n\r\nRex\r\n"),
    ] {
        let reply = send(
            &responding(&format!(
                "200: {{ description: '', content: {{ '{declared}': {media} }} }}"
            )),
            "GET /",
        )
        .await;
        assert!(
            reply.header("content-type").starts_with(sent) && reply.text().contains(body),
            "{declared}: {}",
            reply.text()
        );
    }
    let image =
        send(&responding("200: { description: '', content: { image/*: {} } }"), "GET /").await;
    assert!(image.header("content-type") == "image/png" && image.body.starts_with(b"\x89PNG"));
}

#[tokio::test]
async fn accept_selects_the_media_type() {
    let ok = format!(
        "200: {{ description: '', content: {{ text/csv: {{ schema: {{ type: string }} }}, \
         application/xml: {{ schema: {PET} }}, application/json: {{ schema: {PET} }} }} }}"
    );
    let mock = responding(&ok);
    for (accept, expected, has_note) in [
        ("*/*", "application/json", false),
        ("text/csv", "text/csv", false),
        ("application/json;q=0.1, */*", "text/csv", false),
        ("text/html", "application/json", true),
        // Like a generated server, the mock omits XML that only repeats the JSON.
        ("application/xml", "application/json", true),
    ] {
        let reply = send(&mock, &format!("GET /\nAccept: {accept}")).await;
        assert!(reply.header("content-type").starts_with(expected), "{accept}");
        assert_eq!(reply.header("mock-note").contains("`Accept`"), has_note, "{accept}");
        assert_eq!(reply.header("vary"), "Accept");
    }
    let strict = responding(&format!("{ok}, 406: {{ description: '' }}"));
    assert_eq!(send(&strict, "GET /\nAccept: text/html").await.status, 406);
}

#[tokio::test]
async fn the_default_status_is_the_lowest_successful_one() {
    for (statuses, expected) in [
        ("404 201 200", 200),
        ("302 204", 204),
        ("default 2XX", 200),
        ("default 404", 200),
        ("400 3XX", 302),
        ("410", 410),
    ] {
        let responses: Vec<String> =
            statuses.split(' ').map(|status| format!("{status}: {{ description: '' }}")).collect();
        let reply = send(&responding(&responses.join(", ")), "GET /").await;
        assert_eq!((reply.status, reply.text()), (expected, ""), "{statuses}");
    }
}

#[tokio::test]
async fn declared_headers_are_sent_unless_they_would_mislead_clients() {
    let headers = "Location: { schema: { type: string }, example: /there }, X-Ids: { schema: { type: array, items: {}, example: [1, 2] } },
        X-Left: { schema: { type: integer, minimum: 70, maximum: 70 } }, Content-Encoding: { schema: { type: string } }, Link: { example: a }";
    let reply = send(
        &responding(&format!("302: {{ description: '', headers: {{ {headers} }} }}")),
        "GET /",
    )
    .await;
    let sent =
        ["location", "x-ids", "x-left", "content-encoding", "link"].map(|name| reply.header(name));
    assert_eq!((reply.status, sent), (302, ["/there", "1,2", "70", "", ""]));
}

#[tokio::test]
async fn head_has_the_length_of_get_and_no_body() {
    let reply = send(
        &responding("200: { description: '', content: { text/plain: { example: four } } }"),
        "HEAD /",
    )
    .await;
    assert_eq!((reply.status, reply.header("content-length"), reply.text()), (200, "4", ""));
}

#[tokio::test]
async fn streamed_requests_are_checked_to_their_end() {
    let mock = mock(
        "paths: { /: { post: { responses: { 204: { description: '' } },
            requestBody: { content: { application/jsonl: { schema: { type: array, items: { type: integer } } } } } } } }",
    );
    let post = async |body: &str| {
        send(&mock, &format!("POST /\nContent-Type: application/jsonl\n\n{body}")).await
    };
    assert_eq!(post("[1]\n[2]\n").await.status, 204);
    assert_eq!(post("[1]\n[2,true]\n").await.json()["detail"], "/1 must be a number");
}

#[tokio::test]
async fn unions_of_any_size_are_checked() {
    for count in [256, 257] {
        let variants: Vec<String> =
            (0..count).map(|n| format!("{{ type: object, required: [p{n}] }}")).collect();
        let body = format!(
            "{{ content: {{ application/json: {{ schema: {{ oneOf: [{}] }} }} }} }}",
            variants.join(", ")
        );
        let mock = mock(&format!(
            "paths: {{ /: {{ post: {{ requestBody: {body}, responses: {{ 204: {{ description: '' \
             }} }} }} }} }}"
        ));
        for (body, status) in
            [(r#"{"p255":1}"#, 204), (r#"{"q":1}"#, 400), (r#"{"p1":1,"p17":1}"#, 400)]
        {
            assert_eq!(
                send(&mock, &format!("POST /\nContent-Type: application/json\n\n{body}"))
                    .await
                    .status,
                status,
                "{body}"
            );
        }
    }
}

#[tokio::test]
async fn unions_that_are_variants_of_each_other_are_checked() {
    let mock = mock(
        "paths: { /: { post: { responses: { 204: { description: '' } },
  requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/A' } } } } } } }
components:
  schemas:
    A: { anyOf: [{ $ref: '#/components/schemas/B' }, { type: string }] }
    B: { anyOf: [{ $ref: '#/components/schemas/A' }, { $ref: '#/components/schemas/B' }, { type: boolean }] }",
    );
    for (body, status) in [("\"a\"", 204), ("true", 204), ("7", 400)] {
        let reply = send(&mock, &format!("POST /\nContent-Type: application/json\n\n{body}")).await;
        assert_eq!(reply.status, status, "{body}");
    }
}

#[tokio::test]
async fn empty_controls_and_lists_are_read_by_their_types() {
    let media = "{ schema: { type: object, properties: { day: { type: string, format: date }, color: { enum: [red, blue] },
        name: { type: string, minLength: 1 }, crew: { type: array,
        items: { type: object, required: [id], properties: { id: { type: integer } } } },
        rows: { type: array, items: { type: array, items: { type: integer } } } } } }";
    let mock = mock(&format!(
        "paths: {{ /: {{ post: {{ responses: {{ 204: {{ description: '' }} }}, requestBody: {{ content: {{
            application/x-www-form-urlencoded: {media}, multipart/form-data: {media} }} }} }} }} }}"
    ));
    for (name, text, status) in [
        ("day", "", 204),
        ("day", "x", 400),
        ("color", "", 204),
        ("name", "", 400),
        ("crew", r#"[{"id":1},{"id":2}]"#, 204),
        ("crew", "[{}]", 400),
    ] {
        let form = format!("application/x-www-form-urlencoded\n\n{name}={text}");
        for content in [form, multipart(name, text)] {
            assert_eq!(
                send(&mock, &format!("POST /\nContent-Type: {content}")).await.status,
                status,
                "{content}"
            );
        }
    }
    assert_eq!(
        send(&mock, &format!("POST /\nContent-Type: {}", multipart("rows", "[1,2]"))).await.status,
        204
    );
}

fn multipart(name: &str, text: &str) -> String {
    format!(
        "multipart/form-data; boundary=b\n\n--b\r\nContent-Disposition: form-data; name={name}\r\n\r\n{text}\r\n--b--"
    )
}

#[tokio::test]
async fn events_that_are_json_strings_have_quotes() {
    for (keywords, is_quoted) in
        [("contentMediaType: application/json, contentSchema: { type: string }", true), ("", false)]
    {
        let event = format!("{{ properties: {{ data: {{ type: string, {keywords} }} }} }}");
        let content = format!("{{ text/event-stream: {{ itemSchema: {event} }} }}");
        let responses = format!("{{ '200': {{ description: Words., content: {content} }} }}");
        let document = format!(
            "openapi: 3.2.0\ninfo: {{ title: Words, version: 1.0.0 }}\n\
             paths: {{ /: {{ get: {{ responses: {responses} }} }} }}"
        );
        let reply = send(&counterpart_mock::Mock::parse(&document).unwrap(), "GET /").await;
        assert!(reply.text().starts_with("data: "), "{}", reply.text());
        assert_eq!(reply.text().starts_with("data: \""), is_quoted, "{}", reply.text());
    }
}

#[tokio::test]
async fn a_stream_ends_with_its_listed_done() {
    let schema = "schema: { oneOf: [{ type: object }, { const: '[DONE]' }] }";
    for example in ["", ", example: 'data: {}'"] {
        let content = format!("content: {{ text/event-stream: {{ {schema}{example} }} }}");
        let paths = format!(
            "{{ /: {{ get: {{ responses: {{ '200': {{ description: A., {content} }} }} }} }} }}"
        );
        let reply = send(&mock(&format!("paths: {paths}")), "GET /").await;
        assert!(reply.text().ends_with("}\n\ndata: [DONE]\n\n"), "{}", reply.text());
    }
}
