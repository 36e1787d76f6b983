//! Clients that accept responses which depart from the contract.

use super::client::Client;
use super::operations::*;
use super::shop::{Shop, next};
use super::types::Pet;
use counterpart::client::{CallError, ClientOptions, Tolerance, Transport, TransportFuture};
use counterpart::{Body, decode_tolerantly};

const ADVICE: &str = "`counterpart generate --tolerant`";

#[derive(Clone, Copy)]
struct Reply {
    status: u16,
    headers: &'static [(&'static str, &'static str)],
    body: &'static str,
}

impl Transport for Reply {
    fn send(&self, _: http::Request<Body>) -> TransportFuture<'_> {
        let head = http::Response::builder().status(self.status);
        let head = self.headers.iter().fold(head, |head, (name, value)| head.header(*name, *value));
        Box::pin(async { Ok(head.body(self.body.into()).unwrap()) })
    }
}

fn tolerant(transport: impl Transport + 'static) -> Client {
    Client(Client::new(transport).0.tolerant())
}

fn with_tolerance(client: Client, tolerance: Tolerance) -> Client {
    let mut options = ClientOptions::default();
    options.tolerance = tolerance;
    client.with_options(options)
}

async fn odd(client: Client) -> String {
    let error = client.odd(&OddRequest { base: 409, head: "a".to_owned() }).await.unwrap_err();
    if let CallError::Problem(problem) = &error { format!("{problem:?}") } else { error.to_string() }
}

#[tokio::test]
async fn an_optional_header_of_an_error_may_be_null_or_empty() {
    const BODY: &str = r#"{"message":"a"}"#;
    for headers in [&[("retry-after", "null")], &[("retry-after", "")]] {
        let reply = Reply { status: 409, headers, body: BODY };
        assert!(odd(tolerant(reply)).await.starts_with("Conflict { retry_after: None"));
        assert!(odd(Client::new(reply)).await.contains(ADVICE));
    }
    let reply = Reply { status: 409, headers: &[("retry-after", "soon")], body: BODY };
    let expected = "the response 409 Conflict violates the contract: header `Retry-After` must be a number";
    assert_eq!([odd(tolerant(reply)).await, odd(Client::new(reply)).await], [expected; 2]);
}

#[tokio::test]
async fn headers_keep_valid_texts_and_may_exceed_limits() {
    let headers = &[("etag", "null"), ("x-counts", "0,1,2,3,4,5,6,7,8,9")];
    let reply = Reply { status: 200, headers, body: "\u{feff}{\"id\":1,\"name\":\"Rex\"}" };
    let client = tolerant(reply).with_bearer("a");
    let response = client.get_pet(&GetPetRequest { id: 1, if_none_match: None }).await.unwrap();
    let GetPetResponse::Ok { etag, counts, body } = response else { panic!("{response:?}") };
    assert_eq!((etag.as_deref(), counts, &*body.name), (Some("null"), Some((0..10).collect()), "Rex"));
}

#[tokio::test]
async fn a_problem_is_found_after_a_byte_order_mark() {
    let reply = Reply { status: 500, headers: &[], body: "\u{feff}{\"code\":\"internal\",\"detail\":\"a\"}" };
    let request = FailRequest { how: "a".to_owned() };
    assert_eq!(tolerant(reply).fail(&request).await.unwrap_err().to_string(), "internal (500): a");
    assert!(Client::new(reply).fail(&request).await.unwrap_err().to_string().contains(ADVICE));
}

#[tokio::test]
async fn the_advice_is_only_given_if_the_whole_response_is_tolerable() {
    for (body, is_tolerable) in [(r#"{"text":"a"}"#, true), (r#"{"text":7}"#, false), ("{", false), ("", false)] {
        let reply = Reply { status: 200, headers: &[("x-request-id", "a"), ("content-length", "100")], body };
        let request = HeadersRequest { length: None };
        let error = Client::new(reply).headers(&request).await.unwrap_err();
        assert_eq!(error.to_string().contains(ADVICE), is_tolerable, "{error}");
        assert_eq!(tolerant(reply).headers(&request).await.is_ok(), is_tolerable, "{body}");
    }
}

counterpart::responses! {
    pub enum Download {
        200 Ok {
            color: super::types::Color = header("X-Color") => required value,
            body: Body = bytes("*/*") => required,
        },
    }
}

/// `--tolerant` opens enumerations, which the options of a client cannot.
#[tokio::test]
async fn the_advice_covers_enumerations_and_streamed_responses() {
    let reply = Reply { status: 200, headers: &[("x-color", "red")], body: "GIF89a" };
    for (client, is_advised) in [(Client::new(reply), true), (tolerant(reply), false)] {
        let call = client.0.call::<_, Download, HeadersError>(&HeadersRequest { length: None });
        let text = call.await.unwrap_err().to_string();
        assert!(text.contains("must be one of black, white") && text.contains(ADVICE) == is_advised, "{text}");
    }
}

/// The numbers in a stream, and for each error whether it has the advice.
async fn ticks(client: Client) -> Vec<Result<i32, bool>> {
    let mut response = client.stream(&StreamRequest { how: "a".to_owned() }).await.unwrap();
    let mut ticks = Vec::new();
    loop {
        let tick = match &mut response {
            StreamResponse::Events(events) => next(events).await.map(|event| event.map(|event| event.data)),
            StreamResponse::Lines(lines) => next(lines).await,
            other => panic!("{other:?}"),
        };
        let Some(tick) = tick else { return ticks };
        ticks.push(tick.map(|tick| tick.n).map_err(|error| error.to_string().contains(ADVICE)));
    }
}

#[tokio::test]
async fn events_and_lines() {
    for (status, body) in [
        (201, "data: {\"n\":1001,\"new\":0}\n\ndata: {}\n\ndata: {\"n\":1}\n\n"),
        (203, "{\"n\":1001,\"new\":0}\n{}\n{\"n\":1}\n"),
    ] {
        let reply = Reply { status, headers: &[], body };
        let (strictly, tolerantly) = ([Err(true), Err(false), Ok(1)], [Ok(1001), Err(false), Ok(1)]);
        assert_eq!(ticks(Client::new(reply)).await, strictly);
        assert_eq!(ticks(tolerant(reply)).await, tolerantly);
        assert_eq!(ticks(tolerant(reply).with_options(ClientOptions::default())).await, tolerantly);
        assert_eq!(ticks(with_tolerance(tolerant(reply), Tolerance::Strict)).await, strictly);
        assert_eq!(ticks(with_tolerance(Client::new(reply), Tolerance::Tolerant)).await, tolerantly);
    }
}

#[tokio::test]
async fn a_null_or_empty_cursor_ends_the_pages() {
    for body in [
        r#"{"items":[{"id":1,"name":"Rex"}],"next_cursor":null}"#,
        r#"{"items":[{"id":1,"name":"Rex"}],"next_cursor":""}"#,
    ] {
        let client = tolerant(Reply { status: 200, headers: &[], body }).with_bearer("a");
        let mut pages = client.list_pets_pages(ListPetsRequest { cursor: None, limit: None });
        assert_eq!(pages.next().await.unwrap().unwrap().name, "Rex");
        assert!(pages.next().await.is_none(), "{body}");
    }
}

#[tokio::test]
async fn a_server_in_the_same_process_stays_strict() {
    let client = tolerant(Shop::default().service());
    for (text, status) in [
        (r#"{"name":"Rex"}"#, None),
        (r#"{"name":""}"#, Some(400)),
        (r#"{"name":"Rex","age":31}"#, Some(400)),
        (r#"{"name":"Rex","tags":["a","b","c","d"]}"#, Some(400)),
    ] {
        let pet: Pet = decode_tolerantly(text.as_bytes()).unwrap();
        let outcome = client.upload(&UploadRequest { accept: None, body: Some(UploadBody::Json(pet)) }).await;
        assert_eq!(outcome.err().map(|error| error.status().unwrap().as_u16()), status, "{text}");
    }
}

#[tokio::test]
async fn errors_have_the_status_of_their_response() {
    let status = async |status, body| {
        let client = Client::new(Reply { status, headers: &[], body });
        let plain = client.odd(&OddRequest { base: 200, head: "a".to_owned() }).await.unwrap_err();
        let coded = client.fail(&FailRequest { how: "a".to_owned() }).await.unwrap_err();
        [plain.status(), coded.status()].map(|status| status.map(|status| status.as_u16()))
    };
    for code in [404, 409, 410, 418, 500, 502] {
        for body in [r#"{"message":"a","code":"internal","detail":"a"}"#, "{}"] {
            assert_eq!(status(code, body).await, [Some(code); 2], "{body}");
        }
    }
    assert_eq!(CallError::<OddError>::InvalidRequest(Vec::new()).status(), None);
}
