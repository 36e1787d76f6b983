//! The server of `constructs/desk.yaml`: results of handlers, `map_error`, the prelude, and the
//! requests that it refuses.

use std::error::Error;
use std::marker::PhantomData;
use std::sync::Arc;
use std::{fmt, io};

use anyhow::Context as _;
use axum::body::{Body, to_bytes};
use axum::http::{Request, Response};
use counterpart::message::InternalCause;
use counterpart::server::{Options, OriginalRequest, Widen};
use counterpart::webhooks::Receiver;
use futures_util::StreamExt as _;
use generated::prelude::*;
use generated::types::{Reason, Report};
use tower_service::Service as _;

#[allow(
    dead_code,
    unreachable_pub,
    unused_imports,
    clippy::enum_variant_names,
    clippy::pedantic,
    reason = "the test uses a part of the generated code"
)]
mod generated {
    include!(concat!(env!("OUT_DIR"), "/desk/mod.rs"));
}

#[derive(Debug)]
enum StoreError {
    Missing,
    NotOwner,
    Closed,
    Busy,
    Teapot,
    Disk(io::Error),
}

impl fmt::Display for StoreError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("the store has failed")
    }
}

impl Error for StoreError {
    fn source(&self) -> Option<&(dyn Error + 'static)> {
        if let Self::Disk(error) = self { Some(error) } else { None }
    }
}

fn reason(message: &str) -> Reason {
    Reason { message: message.to_owned() }
}

fn problem_of(error: &StoreError) -> Option<Problem> {
    match error {
        StoreError::Missing => Some(Problem::NotFoundWithReason(reason("missing"))),
        StoreError::NotOwner => Some(Problem::Forbidden(reason("not yours"))),
        StoreError::Closed => Some(problem::Closed::new("too late").into()),
        StoreError::Busy => Some(Problem::TooManyRequests { retry_after: 3 }),
        StoreError::Teapot => Some(Problem::ClientError { status: 403, body: reason("tea") }),
        StoreError::Disk(_) => None,
    }
}

fn report_of(error: &StoreError) -> Option<Problem> {
    matches!(error, StoreError::Missing).then(|| Report { number: 7 }.into())
}

fn problem_of_file(error: &io::Error) -> Option<Problem> {
    (error.kind() == io::ErrorKind::NotFound).then(|| Problem::NotFoundWithReason(reason("file")))
}

fn load<E>(case: &str) -> Result<(), Failure<E>> {
    let missing = || Err::<(), _>(StoreError::Missing);
    let no_file = || io::Error::new(io::ErrorKind::NotFound, "no such file");
    match case {
        "missing" => missing()?,
        "owner" => Err(StoreError::NotOwner)?,
        "closed" => Err(StoreError::Closed)?,
        "busy" => Err(StoreError::Busy)?,
        "teapot" => Err(StoreError::Teapot)?,
        "disk" => Err(StoreError::Disk(no_file()))?,
        "file" => Err(no_file())?,
        "dyn" => missing().map_err(Box::<dyn Error + Send + Sync>::from)?,
        "box" => missing().map_err(Box::new)?,
        "arc" => missing().map_err(Arc::new)?,
        "context" => missing().context("loading").context("handling")?,
        "panic" => panic!("out of paper"),
        _ => {}
    }
    Ok(())
}

fn check<E: From<status::NotFound>>(case: &str) -> Result<(), Failure<E>> {
    if case == "checked" { Err(status::NotFound.into()) } else { Ok(()) }
}

fn check_owner<E: From<status::Forbidden<Reason>>>(case: &str) -> Result<(), Failure<E>> {
    if case == "checked" { Err(status::Forbidden.with(reason("checked")).into()) } else { Ok(()) }
}

#[derive(Clone)]
struct App;

impl ClientService for App {
    async fn bare(&self, _: Call, request: BareRequest) -> BareResult {
        check(&request.case)?;
        load(&request.case)
    }

    async fn reasoned(&self, _: Call, request: ReasonedRequest) -> ReasonedResult {
        check_owner(&request.case)?;
        load(&request.case)?;
        Ok(request.case)
    }
}

impl ProblemService for App {
    async fn reported(&self, _: Call, request: ReportedRequest) -> ReportedResult {
        load(&request.case)?;
        let etag = (request.case == "invalid").then(|| "\n".to_owned());
        Ok(ReportedResponse::Ok { etag })
    }

    async fn loose(&self, _: Call, request: LooseRequest) -> LooseResult {
        load(&request.case)
    }
}

impl DeskProblem for App {
    async fn ranged(&self, _: Call, request: RangedRequest) -> RangedResult {
        load(&request.case)
    }
}

impl BareResultService for App {
    async fn convert(&self, _: Call, request: ConvertRequest) -> ConvertResult {
        load(&request.case)?;
        Ok(counterpart::Events::new(futures_util::stream::iter([request.body.name.into()])))
    }

    async fn forward(&self, _: Call, request: ForwardRequest, _: OriginalRequest) -> ForwardResult {
        load(&request.case)?;
        Ok(Response::new(request.case).into())
    }

    async fn add_notes(&self, _: Call, request: AddNotesRequest) -> AddNotesResult {
        if let AddNotesBody::Jsonl(mut lines) = request.body {
            while lines.next().await.transpose()?.is_some() {}
        }
        Ok(())
    }
}

impl Authenticator for App {
    async fn authenticate(
        &self,
        _: Credentials,
        _: SecurityRequirement,
    ) -> Result<Caller, Failure<Unauthenticated>> {
        Err(StoreError::Missing.into())
    }
}

fn service() -> Service {
    let router = Router::shared(App).map_error(problem_of);
    router.map_error(report_of).map_error(problem_of_file).into_service()
}

async fn send(request: Request<Body>) -> Response<String> {
    send_to(&service(), request).await
}

async fn send_to(service: &Service, request: Request<Body>) -> Response<String> {
    let Ok(response) = service.handle(request).await;
    let (parts, body) = response.into_parts();
    let body = to_bytes(body, 1000).await.unwrap();
    Response::from_parts(parts, String::from_utf8(body.to_vec()).unwrap())
}

async fn get(path: &str) -> Response<String> {
    send(Request::get(path).body(Body::empty()).unwrap()).await
}

async fn expect(rows: &[(&str, u16, &str)]) {
    for &(path, status, body) in rows {
        let response = get(path).await;
        assert_eq!((response.status().as_u16(), &**response.body()), (status, body), "{path}");
        assert!(response.extensions().get::<InternalCause>().is_none(), "{path}");
    }
}

#[tokio::test]
async fn a_handler_returns_the_body_of_its_only_success() {
    expect(&[("/bare/a", 204, ""), ("/reason/a", 201, r#""a""#), ("/report/a", 200, "")]).await;
}

#[tokio::test]
async fn a_function_returns_a_status_of_any_operation_that_declares_it() {
    expect(&[("/bare/checked", 404, ""), ("/reason/checked", 403, r#"{"message":"checked"}"#)])
        .await;
}

#[test]
fn a_failure_is_passed_on_with_its_problem_or_its_cause() {
    fn outer(inner: ConvertResult) -> Result<(), Failure<BareError>> {
        // The operations have different tags.
        inner.map_err(Failure::widen)?;
        Ok(())
    }

    let passed = outer(Err(ConvertError::NotFound.into()));
    assert!(matches!(passed, Err(Failure::Problem(BareError::NotFound))));

    let passed = outer(Err(StoreError::Busy.into()));
    assert!(matches!(passed, Err(Failure::Internal(cause)) if cause.cause().is::<StoreError>()));
}

#[test]
fn a_widened_problem_keeps_its_content() {
    fn widened<E: Widen<F>, F>(problem: E) -> F {
        let Failure::Problem(problem) = Failure::Problem(problem).widen() else { panic!() };
        problem
    }

    let missing: ReasonedError = widened(ForwardError::NotFound(reason("gone")));
    assert_eq!(missing, ReasonedError::NotFound(reason("gone")));

    let busy = ReasonedError::TooManyRequests { retry_after: 3 };
    for problem in [busy, problem::Closed::new("too late").into()] {
        assert_eq!(widened::<_, ReasonedError>(problem.clone()), problem);
    }

    let range = RangedError::ClientError { status: 418, body: reason("tea") };
    assert_eq!(widened::<_, RangedError>(range.clone()), range);
}

#[test]
fn errors_only_widen_to_an_operation_that_has_them_all() {
    // The method of the struct is found first, if its bound holds.
    struct Pair<E, F>(PhantomData<(E, F)>);
    impl<E: Widen<F>, F> Pair<E, F> {
        fn widens() -> bool {
            true
        }
    }
    trait Otherwise {
        fn widens() -> bool {
            false
        }
    }
    impl<T> Otherwise for T {}

    assert!(Pair::<ConvertError, BareError>::widens());
    assert!(Pair::<AddNotesError, RangedError>::widens(), "it has no errors");

    assert!(!Pair::<BareError, ConvertError>::widens(), "429 is missing");
    assert!(!Pair::<ForwardError, BareError>::widens(), "404 has no body");
    assert!(!Pair::<ReportedError, ReasonedError>::widens(), "404 has another body");
    assert!(!Pair::<ForwardError, RangedError>::widens(), "the status is a range");
}

#[tokio::test]
async fn a_mapped_problem_gets_the_form_that_the_operation_declares() {
    expect(&[
        ("/bare/missing", 404, ""),
        ("/reason/missing", 404, r#"{"message":"missing"}"#),
        ("/report/missing", 404, r#"{"number":7}"#),
        ("/loose/missing", 404, r#"{"number":7}"#),
        ("/loose/file", 404, "{}"),
        ("/range/missing", 404, r#"{"message":"missing"}"#),
        ("/reason/owner", 403, r#"{"message":"not yours"}"#),
        ("/reason/teapot", 403, r#"{"message":"tea"}"#),
        ("/reason/closed", 409, r#"{"code":"closed","message":"too late"}"#),
        ("/range/closed", 409, r#"{"message":"too late"}"#),
        ("/bare/busy", 429, ""),
    ])
    .await;

    let media_type = get("/reason/missing").await.headers()["content-type"].clone();
    assert_eq!(media_type, "application/problem+json");
    assert_eq!(get("/reason/busy").await.headers()["retry-after"], "3");
    assert_eq!(get("/bare/busy").await.headers().get("retry-after"), None);
}

#[tokio::test]
async fn a_pass_through_operation_maps_errors() {
    expect(&[("/passed/a/b", 200, "a/b"), ("/passed/missing", 404, r#"{"message":"missing"}"#)])
        .await;
    assert_eq!(get("/passed/owner").await.status(), 500);
}

#[tokio::test]
async fn an_error_is_found_inside_others() {
    expect(
        &["/bare/dyn", "/bare/box", "/bare/arc", "/bare/context", "/bare/file"]
            .map(|path| (path, 404, "")),
    )
    .await;
}

#[tokio::test]
async fn the_cause_of_an_internal_error_is_only_in_the_extensions() {
    let rows = [
        ("/bare/owner", "Bare does not declare Forbidden (403), the mapping of: the store has"),
        ("/bare/closed", "Bare does not declare closed (409): too late, the mapping of"),
        ("/report/file", "NotFoundWithReason (404) in this form (/number is required)"),
        ("/range/busy", "TooManyRequests (429) in this form (the body is missing"),
        // The function for `io::Error` does not overrule that for `StoreError`.
        ("/bare/disk", "the store has failed: no such file, at tests/toolkit/tests/toolkit/"),
        ("/bare/panic", "the operation panicked: out of paper"),
        ("/report/invalid", "the response of the handler violates the contract: status 200"),
    ];
    for (path, expected) in rows {
        let response = get(path).await;
        let cause = response.extensions().get::<InternalCause>().unwrap().to_string();
        assert_eq!(response.status(), 500, "{path}");
        assert!(cause.contains(expected), "{path}: {cause}");
        assert!(!response.body().contains(expected), "{path}");
    }
}

#[tokio::test]
async fn errors_of_the_authenticator_are_not_mapped() {
    let request = Request::get("/reason/a").header("x-key", "k").body(Body::empty()).unwrap();
    let response = send(request).await;
    assert_eq!(response.status(), 500);
    assert!(response.extensions().get::<InternalCause>().is_some());
}

async fn convert(case: &str, parts: &[&str]) -> Response<String> {
    let part = |name| format!("--b\r\nContent-Disposition: form-data; name={name}\r\n\r\nAda\r\n");
    let body = parts.iter().map(part).collect::<Vec<_>>().concat() + "--b--\r\n";
    let request = Request::post(format!("/streams/{case}"));
    let request = request.header("content-type", "multipart/form-data; boundary=b");
    send(request.body(body.into()).unwrap()).await
}

#[tokio::test]
async fn parts_and_events_have_plain_results_and_mapped_errors() {
    assert_eq!(convert("a", &["name"]).await.body(), "data: Ada\n\n");
    assert_eq!(convert("missing", &["name"]).await.status(), 404);
}

#[tokio::test]
async fn a_closed_body_has_no_other_parts() {
    assert_eq!(convert("a", &["_charset_", "name"]).await.status(), 200);

    let refused = convert("a", &["name", "nick"]).await;
    assert_eq!(refused.status(), 400);
    assert!(refused.body().contains("/nick is not a property of this object"), "{refused:?}");
}

/// Sends empty notes, each of which takes 240 bytes when it is decoded.
async fn add_notes(limit: Option<usize>, media_type: &str, count: usize) -> Response<String> {
    let mut options = Options::default();
    options.decoded_limit = limit;
    let body = format!(r#"{{"notes":[{}{{}}]}}"#, "{},".repeat(count - 1));
    let request = Request::post("/notes").header("content-type", media_type);
    send_to(&service().with_options(options), request.body(body.into()).unwrap()).await
}

#[tokio::test]
async fn a_decoded_request_or_item_has_a_limit() {
    for media_type in ["application/json", "application/jsonl"] {
        assert_eq!(add_notes(Some(100_000), media_type, 400).await.status(), 204);

        let refused = add_notes(Some(100_000), media_type, 420).await;
        assert_eq!(refused.status(), 413);
        assert!(refused.body().contains("exceeds 100000 bytes of memory"), "{refused:?}");
    }
}

#[tokio::test]
async fn other_options_keep_the_default_of_that_limit() {
    let refused = add_notes(None, "application/json", 600_000).await;
    assert_eq!(refused.status(), 413);
    assert!(refused.body().contains("exceeds 134217728 bytes of memory"), "{refused:?}");
}

#[tokio::test]
async fn a_receiver_of_webhooks_maps_errors() {
    use webhooks::operations::{TicketClosedRequest, TicketClosedResult};
    use webhooks::receiver::{Problem, Router, Webhooks};

    struct Subscriber;

    impl Webhooks for Subscriber {
        async fn ticket_closed(&self, _: Call, request: TicketClosedRequest) -> TicketClosedResult {
            load(&request.body.message)
        }
    }

    let router = Router { webhooks: Subscriber }.map_error(|_: &StoreError| Some(Problem::Gone));
    let mut receiver =
        Receiver::one::<TicketClosedRequest>(router.into_service()).without_signature_check();
    for (case, status) in [("a", 204), ("missing", 410)] {
        let request = Request::post("/").header("content-type", "application/json");
        let request = request.body(Body::from(counterpart::encode(&reason(case)))).unwrap();
        let Ok(response) = receiver.call(request).await;
        assert_eq!(response.status(), status);
    }
}

#[test]
fn the_front_page_names_a_trait_as_the_prelude_does() {
    use counterpart_build::{Build, Layout, Membership, Package, Runtime};

    let package = Package {
        name: "desk".to_owned(),
        runtime: Runtime::Workspace,
        membership: Membership::Inheriting,
    };
    let document = counterpart_test_support::root().join("tests/toolkit/constructs/desk.yaml");
    let build = Build::new(document).tag("client");
    let product =
        build.layout(Layout::Crate(package)).generate(&mut |_| ()).unwrap().into_product();

    let root = product.files.iter().find(|file| file.path == "src/lib.rs").unwrap();
    assert!(root.text.contains("impl ClientService for App"), "{}", root.text);
}
