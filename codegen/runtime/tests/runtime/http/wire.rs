//! The exact text of requests and responses.

use super::operations::{PatchPetRequest, PatchPetResponse};
use super::shop::{Iter, Shop};
use super::surface::SURFACE;
use counterpart::server::{
    Fault, Operation, Options, RefusalReason, Service, ServiceError, Surface,
};
use http::{Request, Response};
use std::time::Duration;
use tower_service::Service as _;

/// Sends a request that is given as text, and returns the response in the same form.
pub async fn exchange(service: &Service, text: &str) -> String {
    let (head, body) = text.split_once("\n\n").unwrap_or((text, ""));
    let mut lines = head.lines().map(str::trim_start);
    let (method, target) = lines.next().unwrap().split_once(' ').unwrap();
    let mut request = Request::builder().method(method).uri(target).header("x-request-id", "t-1");
    for line in lines {
        let (name, value) = line.split_once(": ").unwrap();
        request = request.header(name, value);
    }
    shown(
        service
            .handle(request.body(axum::body::Body::from(body.to_owned())).unwrap())
            .await
            .unwrap(),
    )
    .await
}

async fn shown(response: Response<axum::body::Body>) -> String {
    let (parts, body) = response.into_parts();
    let mut headers: Vec<_> = parts
        .headers
        .iter()
        .map(|(name, value)| format!("{name}: {}\n", value.to_str().unwrap()))
        .collect();
    headers.sort();
    let body = axum::body::to_bytes(body, 1 << 20).await.unwrap();
    format!(
        "{}\n{}\n{}",
        parts.status.as_u16(),
        headers.concat(),
        String::from_utf8(body.to_vec()).unwrap()
    )
}

fn check(service: &Service, request: &str, expected: &str) {
    super::harness::run(async {
        let answer = exchange(service, request).await;
        let expected: Vec<_> = expected.trim().lines().map(str::trim_start).collect();
        assert_eq!(answer.trim_end(), expected.join("\n"), "{request}");
    });
}

const JSON: &str = "authorization: Bearer ada\ncontent-type: application/json";

#[test]
fn problems_follow_the_order_of_phases() {
    check(
        &Shop::default().service(),
        "GET /v1/pets/0?x=1",
        r#"
        401
        content-type: application/problem+json
        www-authenticate: Bearer
        x-request-id: t-1

        {"type":"https://errors.example/","title":"A title","status":401,"detail":"the request has no valid credentials","instance":"/v1/pets/0","code":"unauthenticated","request_id":"t-1"}"#,
    );
}

#[test]
fn a_created_pet() {
    check(
        &Shop::default().service(),
        &format!("POST /v1/pets\n{JSON}\n\n{{\"name\":\"Rex\"}}"),
        r#"
        201
        content-type: application/json
        location: /v1/pets/8
        x-request-id: t-1

        {"id":8,"name":"Rex"}"#,
    );
}

#[test]
fn problem_returned_by_the_handler() {
    check(
        &Shop::default().service(),
        "GET /v1/pets/101\nauthorization: Bearer ada",
        r#"
        404
        content-type: application/problem+json
        x-request-id: t-1

        {"type":"https://errors.example/","title":"No such pet","status":404,"detail":"no such pet","instance":"/v1/pets/101","code":"pet_not_found"}"#,
    );
}

#[test]
fn outside_any_operation() {
    let service = Shop::default().service();
    check(
        &service,
        "GET /v2",
        r#"
        404
        content-type: application/problem+json
        x-request-id: t-1

        {"type":"https://errors.example/","title":"A title","status":404,"detail":"no operation has this path","instance":"/v2","code":"route_not_found","request_id":"t-1"}"#,
    );
    check(
        &service,
        "PUT /v1/pets/1",
        r#"
        405
        allow: GET, HEAD, PATCH, DELETE
        content-type: application/problem+json
        x-request-id: t-1

        {"type":"about:blank","title":"Method Not Allowed","status":405,"detail":"method not allowed; allowed methods: GET, HEAD, PATCH, DELETE","instance":"/v1/pets/1"}"#,
    );
    check(
        &service,
        "HEAD /v1/upload",
        "
        405
        allow: POST
        content-length: 141
        content-type: application/problem+json
        x-request-id: t-1
    ",
    );
}

#[test]
fn every_violation_of_a_phase_in_one_answer() {
    let service = Shop::default().service();
    check(
        &service,
        &format!("POST /v1/pets\n{JSON}\n\n{{\"name\":\"\",\"age\":-1,\"x\":1,\"age\":2}}"),
        r#"
        400
        content-type: application/problem+json
        x-request-id: t-1

        {"type":"https://errors.example/","title":"A title","status":400,"detail":"/x is not a property of this object; /age appears more than once","instance":"/v1/pets","code":"invalid_body","request_id":"t-1"}"#,
    );
    check(
        &service,
        &format!("POST /v1/pets\n{JSON}\n\n{{\"name\":\"\",\"age\":-1}}"),
        r#"
        400
        content-type: application/problem+json
        x-request-id: t-1

        {"type":"https://errors.example/","title":"A title","status":400,"detail":"/name must hold from 1 to 16 characters; /age must be an integer from 0 to 30","instance":"/v1/pets","code":"invalid_pet","request_id":"t-1"}"#,
    );
    check(
        &service,
        "POST /v1/upload\ncontent-type: application/json\n\n[]",
        r#"
        400
        content-type: application/json
        x-fault: yes
        x-request-id: t-1

        {"message":"the request body must be an object","violations":[{"pointer":"","detail":"must be an object","loc":["body"]}],"errors":{"body":["the request body must be an object"]},"fields":{"body":["must be an object"]}}"#,
    );
    check(
        &service,
        "DELETE /v1/pets/x",
        r#"
        400
        content-type: application/json
        x-fault: yes
        x-request-id: t-1

        {"message":"path parameter `id` must be a number","violations":[{"pointer":"/path/id","detail":"must be a number","loc":["path","id"]}],"errors":{"body":["path parameter `id` must be a number"]},"fields":{"id":["must be a number"]}}"#,
    );
    check(
        &service,
        "GET /v1/pets?limit=0&cursor=\nauthorization: Bearer ada",
        r#"
        400
        content-type: application/problem+json
        x-request-id: t-1

        {"type":"https://errors.example/","title":"A title","status":400,"detail":"query parameter `cursor` must hold from 1 to 512 characters","instance":"/v1/pets","code":"invalid_cursor","request_id":"t-1"}"#,
    );
}

#[test]
fn applications_can_replace_refusals() {
    let service = Shop::default().service().on_refusal(|refusal| {
        let violations = refusal
            .violations()
            .iter()
            .map(|violation| format!("{}: {violation}", violation.property()));
        let violations = violations.collect::<Vec<_>>().join(", ");
        let own = |text: String| {
            Some(Response::builder().status(refusal.status).body(text.into()).unwrap())
        };
        match refusal.reason() {
            RefusalReason::Fault(Fault::Parameter) => {
                own(format!("{} {violations}", refusal.operation()?.id))
            }
            RefusalReason::Service(ServiceError::PathNotFound) => {
                own(format!("{} {}", refusal.path(), refusal.detail()))
            }
            _ => None,
        }
    });
    check(
        &service,
        "DELETE /v1/pets/x",
        "
        400
        x-request-id: t-1

        DeletePet id: path parameter `id` must be a number",
    );
    check(
        &service,
        "GET /v2",
        "
        404
        x-request-id: t-1

        /v2 no operation has this path",
    );
    code(&service, "POST /v1/pets", "401 unauthenticated");
}

fn code(service: &Service, request: &str, expected: &str) {
    super::harness::run(async {
        let answer = exchange(service, request).await;
        let code = answer
            .split("\"code\":\"")
            .nth(1)
            .and_then(|rest| rest.split('"').next())
            .unwrap_or("");
        let status = answer.lines().next().unwrap_or("");
        assert_eq!(format!("{status} {code}").trim_end(), expected, "{request}\n{answer}");
    });
}

#[test]
fn phases_in_order() {
    let service = Shop::default().service();
    let post = |body: &str| format!("POST /v1/pets\n{JSON}\n\n{body}");
    let patch = |rest: &str| format!("PATCH /v1/pets/1\n{JSON}\n\n{rest}");
    let large = "x".repeat(201);
    for (request, expected) in [
        (post(""), "400 invalid_body"),
        (post("{"), "400 invalid_body"),
        (post("\u{feff}{\"name\":\"Rex\"}"), "400 invalid_body"),
        (post("{\"name\":\"\\ud800\"}"), "400 invalid_body"),
        (post("{\"name\":null}"), "400 invalid_body"),
        (post("{}"), "400 invalid_pet"),
        (post(&large), "413 too_large"),
        (
            "POST /v1/pets\nauthorization: Bearer ada\n\n{\"name\":\"Rex\"}".to_owned(),
            "400 invalid_body",
        ),
        (
            format!("POST /v1/pets\n{JSON}\ncontent-encoding: gzip\n\n{{\"name\":\"Rex\"}}"),
            "400 invalid_body",
        ),
        (
            format!(
                "POST /v1/pets\n{JSON}\ncontent-type: application/json\n\n{{\"name\":\"Rex\"}}"
            ),
            "400 invalid_body",
        ),
        (
            format!(
                "POST /v1/pets\nauthorization: Bearer ada\ncontent-type: text/plain\n\n{large}"
            ),
            "400 invalid_body",
        ),
        (format!("POST /v1/pets\ncontent-type: text/plain\n\n{large}"), "401 unauthenticated"),
        (
            "GET /v1/pets\nauthorization: Bearer ada\nauthorization: Bearer ada".to_owned(),
            "401 unauthenticated",
        ),
        ("GET /v1/pets\nauthorization: bearer ada".to_owned(), "200"),
        (patch("{\"id\":1,\"x\":1}"), "400 id_immutable"),
        (patch("{\"x\":1}"), "400 invalid_body"),
        (patch("{}"), "400 empty_patch"),
        (patch("{\"name\":null}"), "400 invalid_body"),
        (patch("{\"name\":\"\"}"), "400 invalid_pet"),
        (format!("PATCH /v1/pets/x\n{JSON}\n\n{{"), "400 invalid_id"),
        (format!("PATCH /v1/pets/1001\n{JSON}\n\n{{"), "400 invalid_id"),
        ("PATCH /v1/pets/1\nauthorization: Bearer eve\n\n{".to_owned(), "403 permission_denied"),
        ("POST /v1/jobs\ncontent-type: text/plain\n\nnow".to_owned(), "404 route_not_found"),
        ("POST /v1/jobs?beta=true\ncontent-type: text/plain\n\nnow".to_owned(), "200"),
        ("POST /v1/jobs?beta=true\ncontent-type: text/plain\n\n".to_owned(), "400"),
        ("POST /v1/upload\ncontent-type: application/json\n\n".to_owned(), "200"),
        ("POST /v1/upload\ncontent-type: multipart/form-data; boundary=b\n\n".to_owned(), "200"),
        ("POST /v1/upload\ncontent-type: text/plain\n\n".to_owned(), "400"),
        ("POST /v1/upload\ncontent-type: text/html\n\nx".to_owned(), "415"),
        ("POST /v1/upload\naccept: image/png\ncontent-type: text/html\n\nx".to_owned(), "406"),
    ] {
        code(&service, &request, expected);
    }
}

#[test]
fn disabled_operations() {
    let service = Shop::default().service().without("pets");
    code(&service, "GET /v1/pets/x\nauthorization: Bearer ada", "501 dark");
    code(&service, "GET /v1/pets/x", "401 unauthenticated");
    code(&service, "POST /v1/fail/not", "204");
}

#[test]
fn a_deadline() {
    let mut options = Options::default();
    options.deadline = Some(Duration::from_millis(20));
    code(&Shop::default().service().with_options(options), "POST /v1/fail/slow", "503 late");
}

#[test]
fn a_deadline_beyond_the_range_of_the_clock_is_none() {
    let mut options = Options::default();
    options.deadline = Some(Duration::MAX);
    code(&Shop::default().service().with_options(options), "POST /v1/fail/not", "204");
}

#[test]
fn responses_are_checked() {
    for (checks_responses, expected) in [(true, "500 internal"), (false, "200")] {
        let mut options = Options::default();
        options.checks_responses = checks_responses;
        code(&Shop::default().service().with_options(options), "POST /v1/fail/violation", expected);
    }
}

#[test]
fn request_body_times_out() {
    let mut options = Options::default();
    options.body_timeout = Duration::from_millis(20);
    let service = Shop::default().service().with_options(options);
    super::harness::run(async {
        let (_sender, receiver) = tokio::sync::mpsc::unbounded_channel::<Result<String, String>>();
        let body = axum::body::Body::from_stream(super::shop::Channel(receiver));
        let request =
            Request::post("/v1/upload").header("content-type", "text/plain").body(body).unwrap();
        assert_eq!(service.handle(request).await.unwrap().status(), 408);
        let pieces = Iter([Ok("a"), Err("cut off")].into_iter());
        let request = Request::post("/v1/upload").header("content-type", "text/plain");
        let answer = service
            .handle(request.body(axum::body::Body::from_stream(pieces)).unwrap())
            .await
            .unwrap();
        assert_eq!(answer.status(), 400);
    });
}

#[test]
fn head_is_handled_like_get() {
    let service = Shop::default().service();
    check(
        &service,
        "HEAD /v1/pets/1\nauthorization: Bearer ada",
        "
        200
        content-length: 23
        content-type: application/json
        etag: v1
        x-counts: 1,2
        x-request-id: t-1
    ",
    );
}

#[test]
fn nested_service() {
    let nested = axum::Router::new()
        .nest("/api", axum::Router::new().nest_service("/shop", Shop::default().service()));
    let instance = async |method: &str, path: &str| {
        let request =
            Request::builder().method(method).uri(path).body(axum::body::Body::empty()).unwrap();
        let response = nested.clone().into_service().call(request).await.unwrap();
        let body = axum::body::to_bytes(response.into_body(), 1 << 20).await.unwrap();
        let body = String::from_utf8(body.to_vec()).unwrap();
        body.split("\"instance\":\"")
            .nth(1)
            .and_then(|rest| rest.split('"').next())
            .unwrap_or(&body)
            .to_owned()
    };
    super::harness::run(async {
        assert_eq!(instance("GET", "/api/shop/v1/pets").await, "/api/shop/v1/pets");
        assert_eq!(instance("PUT", "/api/shop/v1/pets/1").await, "/api/shop/v1/pets/1");
    });
}

#[tokio::test]
async fn header_fields_are_read_and_advised_as_http_defines() {
    let service = Shop::default().service();
    let post = format!("POST /v1/pets\n{JSON}");
    for (request, expected) in [
        ("GET /v1/pets/1\nauthorization: Bearer ada\nif-none-match: a\nif-none-match: b", "200\n"),
        ("POST /v1/upload\nx-wish: a\nx-wish: b", "400\n"),
        ("POST /v1/upload", "\nvary: Accept\n"),
        (&format!("{post}\ncontent-encoding: Identity\n\n{{\"name\":\"Rex\"}}"), "201\n"),
        (
            "POST /v1/upload\ncontent-type: text/plain\ncontent-encoding: identity, gzip\n\nx",
            "\naccept-encoding: identity\n",
        ),
        (
            "POST /v1/upload\naccept: text/plain\ncontent-type: text/plain\n\nü",
            "\ncontent-type: text/plain; charset=utf-8\n",
        ),
    ] {
        let response = exchange(&service, request).await;
        assert!(response.contains(expected), "{request}\n{response}");
    }
}

#[tokio::test]
async fn only_415_names_the_media_types_of_a_patch() {
    let request = "PATCH /v1/pets/1\nauthorization: Bearer ada\ncontent-type: a/b\n\n{}";
    assert!(!exchange(&Shop::default().service(), request).await.contains("accept-patch"));
    let operations = vec![Operation::of::<PatchPetRequest, PatchPetResponse>()].leak();
    let plain =
        Service::new(Box::leak(Box::new(Surface { operations, ..SURFACE })), super::ping::Router);
    assert!(exchange(&plain, request).await.starts_with("415\naccept-patch: application/json\n"));
}

#[tokio::test]
async fn bytes_in_a_parameter_do_not_hide_a_media_type() {
    for name in [&b"K\xf6ln"[..], "Köln".as_bytes()] {
        let request = Request::post("/v1/upload")
            .header("content-type", [&b"text/plain; name="[..], name].concat())
            .header("accept", [&b"text/plain, a/b; name="[..], name].concat());
        let response =
            Shop::default().service().handle(request.body("x".into()).unwrap()).await.unwrap();
        let response = shown(response).await;
        assert!(
            response.starts_with("200\ncontent-type: text/plain\n") && response.ends_with("\nx"),
            "{response}"
        );
    }
}

#[tokio::test]
async fn an_empty_optional_body_needs_no_media_type() {
    let service = Shop::default().service();
    let response = exchange(&service, "POST /v1/upload\ncontent-type: text/html").await;
    assert!(response.starts_with("200\n") && response.contains("none"), "{response}");
    for (chunks, status) in [(vec![], 200), (vec![""], 200), (vec!["", "x"], 415)] {
        let body =
            axum::body::Body::from_stream(Iter(chunks.clone().into_iter().map(Ok::<_, String>)));
        let response =
            service.handle(Request::post("/v1/upload").body(body).unwrap()).await.unwrap();
        assert_eq!(response.status(), status, "{chunks:?}");
    }
}
