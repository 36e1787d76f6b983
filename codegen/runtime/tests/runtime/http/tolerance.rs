//! Clients that accept responses which depart from the contract.

use super::client::Client;
use super::operations::*;
use super::ping::PingRequest;
use super::shop::{Shop, next};
use super::types::Pet;
use counterpart::client::{ErrorKind, PageErrorKind, Tolerance, Transport, TransportFuture};
use counterpart::message::{Read, Response};
use counterpart::{Body, decode_tolerantly};
use std::fmt::Debug;

const ADVICE: &str = "set `tolerant = true` in `counterpart.toml`";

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
    Client::new(transport).tolerant()
}

async fn odd(client: Client) -> String {
    let error = client.call(OddRequest { base: 409, head: "a".to_owned() }).await.unwrap_err();
    error.problem().map_or_else(|| error.to_string(), |problem| format!("{problem:?}"))
}

#[tokio::test]
async fn an_optional_header_of_an_error_may_be_null_empty_or_unreadable() {
    const BODY: &str = r#"{"message":"a"}"#;
    for headers in [&[("retry-after", "null")], &[("retry-after", "")], &[("retry-after", "soon")]]
    {
        let reply = Reply { status: 409, headers, body: BODY };
        assert!(odd(tolerant(reply)).await.starts_with("Conflict { retry_after: None"));
        assert!(odd(Client::new(reply)).await.contains(ADVICE));
    }
}

#[tokio::test]
async fn headers_keep_valid_texts_and_may_exceed_limits() {
    let headers = &[("etag", "null"), ("x-counts", "0,1,2,3,4,5,6,7,8,9")];
    let reply = Reply { status: 200, headers, body: "\u{feff}{\"id\":1,\"name\":\"Rex\"}" };
    let client = tolerant(reply);
    let response = client.call(GetPetRequest { id: 1, if_none_match: None }).await.unwrap();
    let GetPetResponse::Ok { etag, counts, body } = response else { panic!("{response:?}") };
    assert_eq!(
        (etag.as_deref(), counts, &*body.name),
        (Some("null"), Some((0..10).collect()), "Rex")
    );
}

#[tokio::test]
async fn a_problem_is_found_after_a_byte_order_mark() {
    let reply = Reply {
        status: 500,
        headers: &[],
        body: "\u{feff}{\"code\":\"internal\",\"detail\":\"a\"}",
    };
    let request = || FailRequest { how: "a".to_owned() };
    let error = tolerant(reply).call(request()).await.unwrap_err();
    assert_eq!(error.problem().unwrap().to_string(), "internal (500): a");
    assert!(Client::new(reply).call(request()).await.unwrap_err().to_string().contains(ADVICE));
}

#[tokio::test]
async fn the_advice_is_only_given_if_the_whole_response_is_tolerable() {
    for (body, is_tolerable) in [
        (r#"{"text":"a"}"#, true),
        (r#"{"text":7}"#, true),
        (r#"{"text":[]}"#, false),
        ("{", false),
        ("", false),
    ] {
        let reply = Reply {
            status: 200,
            headers: &[("x-request-id", "a"), ("content-length", "100")],
            body,
        };
        let request = || HeadersRequest { length: None };
        let error = Client::new(reply).call(request()).await.unwrap_err();
        assert_eq!(error.to_string().contains(ADVICE), is_tolerable, "{error}");
        assert_eq!(tolerant(reply).call(request()).await.is_ok(), is_tolerable, "{body}");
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
        let call = client.call_as::<Download, HeadersError>(PingRequest {});
        let text = call.await.unwrap_err().to_string();
        assert!(
            text.contains("must be one of black, white") && text.contains(ADVICE) == is_advised,
            "{text}"
        );
    }
}

/// The numbers in a stream, and for each error whether it has the advice.
async fn ticks(client: Client) -> Vec<Result<i32, bool>> {
    let mut response = client.call(StreamRequest { how: "a".to_owned() }).await.unwrap();
    let mut ticks = Vec::new();
    loop {
        let tick = match &mut response {
            StreamResponse::Events(events) => {
                next(events).await.map(|event| event.map(|event| event.data))
            }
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
        let strictly = [Err(true), Err(false), Ok(1)];
        let tolerantly = [Ok(1001), Err(false), Ok(1)];
        assert_eq!(ticks(Client::new(reply)).await, strictly);
        assert_eq!(ticks(tolerant(reply)).await, tolerantly);
        assert_eq!(ticks(tolerant(reply).with_tolerance(Tolerance::Strict)).await, strictly);
        assert_eq!(ticks(Client::new(reply).with_tolerance(Tolerance::Tolerant)).await, tolerantly);
    }
}

#[tokio::test]
async fn a_null_or_empty_cursor_ends_the_pages() {
    for body in [
        r#"{"items":[{"id":1,"name":"Rex"}],"next_cursor":null}"#,
        r#"{"items":[{"id":1,"name":"Rex"}],"next_cursor":""}"#,
    ] {
        let client = tolerant(Reply { status: 200, headers: &[], body });
        let mut pages = client.call(ListPetsRequest { cursor: None, limit: None }).items();
        assert_eq!(pages.next().await.unwrap().unwrap().name, "Rex");
        assert!(pages.next().await.is_none(), "{body}");
    }
}

#[tokio::test]
async fn a_repeated_cursor_is_an_error_after_the_items() {
    let body = r#"{"items":[{"id":1,"name":"Rex"}],"next_cursor":"again"}"#;
    let client = Client::new(Reply { status: 200, headers: &[], body });
    let mut pages = client.call(ListPetsRequest { cursor: None, limit: None }).items();
    for _ in 0..2 {
        assert_eq!(pages.next().await.unwrap().unwrap().name, "Rex");
    }
    let error = pages.next().await.unwrap().unwrap_err();
    assert_eq!(error.page_error().unwrap().kind(), PageErrorKind::Repeated);
    assert!(pages.next().await.is_none());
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
        let outcome =
            client.call(UploadRequest { accept: None, body: Some(UploadBody::Json(pet)) }).await;
        assert_eq!(outcome.err().map(|error| error.status().unwrap().as_u16()), status, "{text}");
    }
}

#[tokio::test(start_paused = true)]
async fn errors_have_the_status_of_their_response() {
    let status = async |status, body| {
        let client = Client::new(Reply { status, headers: &[], body });
        let plain = client.call(OddRequest { base: 200, head: "a".to_owned() }).await.unwrap_err();
        let coded = client.call(FailRequest { how: "a".to_owned() }).await.unwrap_err();
        [plain.status(), coded.status()].map(|status| status.map(|status| status.as_u16()))
    };
    for code in [404, 409, 410, 418, 500, 502] {
        for body in [r#"{"message":"a","code":"internal","detail":"a"}"#, "{}"] {
            assert_eq!(status(code, body).await, [Some(code); 2], "{body}");
        }
    }
}

counterpart::object! {
    pub struct Run, open {
        pub id: i64 = required "id" i64(0, 9),
    }
}
counterpart::object! {
    pub struct Trouble, open {
        pub error: String = required "error" string,
    }
}
counterpart::responses! {
    pub enum OneBody {
        200 Ok(Run) = json("application/json") => value,
        304 NotModified,
    }
}
counterpart::responses! {
    pub enum EqualBodies {
        201 Created {
            location: String = header("Location") => required string,
            body: Run = json("application/json") => required value,
        },
        202 Accepted(Run) = json("application/json") => value,
        204 NoContent,
    }
}
counterpart::responses! {
    pub enum DifferentBodies {
        200 Ok(Run) = json("application/json") => value,
        202 Accepted(counterpart::JsonObject) = json("application/json") => value,
    }
}
counterpart::responses! {
    pub enum NoBody {
        204 NoContent,
    }
}
counterpart::problems! {
    pub enum RunError {
        404 NotFound(Trouble) = json("application/json") => value,
    }
}
counterpart::problems! {
    pub enum AnyError {
        "default" Other {
            status: u16 = status,
            body: Trouble = json("application/json") => required value,
        },
    }
}

const JSON: &[(&str, &str)] = &[("content-type", "application/json")];
const TEXT: &[(&str, &str)] = &[("content-type", "text/plain; charset=utf-8")];
const RUN: &str = r#"{"id":1}"#;
const TROUBLE: &str = r#"{"error":"a"}"#;

/// The variants that a strict and a tolerant client return.
async fn variants<R, E>(
    status: u16,
    headers: &'static [(&'static str, &'static str)],
    body: &'static str,
) -> String
where
    R: Response + Read + Debug + 'static,
    E: Response + Read + Debug + Send + Sync + 'static,
{
    let reply = Reply { status, headers, body };
    let mut names = Vec::new();
    for client in [Client::new(reply), tolerant(reply)] {
        let shown = match client.call_as::<R, E>(PingRequest {}).await {
            Ok(response) => format!("{response:?}"),
            Err(error) => match error.kind() {
                ErrorKind::Problem => format!("{:?}", error.problem().unwrap()),
                ErrorKind::Undocumented => "undocumented".to_owned(),
                ErrorKind::InvalidResponse => "invalid".to_owned(),
                _ => panic!("{error}"),
            },
        };
        names.extend(shown.split(['(', ' ']).next().map(str::to_owned));
    }
    names.join(", ")
}

#[tokio::test]
async fn an_unlisted_success_is_the_documented_one_that_holds_it() {
    for (status, headers, body, expected) in [
        (201, JSON, RUN, "undocumented, Ok"),
        (201, TEXT, r#"{"id":10,"id":10}"#, "undocumented, Ok"),
        (202, JSON, TROUBLE, "undocumented, undocumented"),
        (204, JSON, "", "undocumented, undocumented"),
        (206, JSON, RUN, "undocumented, undocumented"),
        (207, JSON, RUN, "undocumented, undocumented"),
        (302, JSON, RUN, "undocumented, undocumented"),
        (409, JSON, RUN, "undocumented, undocumented"),
    ] {
        assert_eq!(
            variants::<OneBody, RunError>(status, headers, body).await,
            expected,
            "{status} {body}"
        );
    }
    assert_eq!(variants::<NoBody, RunError>(200, JSON, RUN).await, "undocumented, NoContent");
}

#[tokio::test]
async fn of_several_successes_only_one_body_type_may_fit() {
    assert_eq!(
        variants::<EqualBodies, RunError>(200, &[("location", "/1")], RUN).await,
        "undocumented, Created"
    );
    assert_eq!(variants::<EqualBodies, RunError>(200, JSON, RUN).await, "undocumented, Accepted");
    assert_eq!(variants::<EqualBodies, RunError>(200, JSON, "").await, "undocumented, NoContent");
    assert_eq!(
        variants::<EqualBodies, RunError>(200, JSON, TROUBLE).await,
        "undocumented, undocumented"
    );
    assert_eq!(
        variants::<DifferentBodies, RunError>(201, JSON, RUN).await,
        "undocumented, undocumented"
    );
}

#[tokio::test]
async fn default_keeps_the_unlisted_successes_that_it_can_hold() {
    assert_eq!(variants::<OneBody, AnyError>(201, JSON, RUN).await, "invalid, Ok");
    assert_eq!(variants::<NoBody, AnyError>(200, &[], "").await, "invalid, NoContent");
    assert_eq!(
        variants::<OneBody, AnyError>(201, JSON, r#"{"id":1,"error":"a"}"#).await,
        "Other, Other"
    );
    assert_eq!(variants::<NoBody, AnyError>(200, JSON, TROUBLE).await, "Other, Other");
    assert_eq!(
        variants::<NoBody, AnyError>(200, JSON, r#"{"error":"hot \ud83d"}"#).await,
        "invalid, Other"
    );
}

#[tokio::test]
async fn json_may_have_another_media_type() {
    assert_eq!(variants::<OneBody, RunError>(200, TEXT, RUN).await, "undocumented, Ok");
    assert_eq!(variants::<OneBody, RunError>(404, TEXT, TROUBLE).await, "undocumented, NotFound");
    assert_eq!(
        variants::<OneBody, RunError>(404, TEXT, "404 page not found").await,
        "undocumented, undocumented"
    );
    assert_eq!(variants::<OneBody, AnyError>(500, TEXT, TROUBLE).await, "undocumented, Other");
    assert_eq!(
        variants::<OneBody, AnyError>(200, TEXT, TROUBLE).await,
        "undocumented, undocumented"
    );

    let body = r#"{"code":"internal","detail":"hot \ud83d"}"#;
    assert_eq!(variants::<OneBody, FailError>(500, TEXT, body).await, "undocumented, Internal");
}

#[tokio::test]
async fn a_stream_with_an_unlisted_status_is_not_collected() {
    let reply = Reply {
        status: 201,
        headers: &[("x-color", "black"), ("content-type", "image/gif")],
        body: "GIF89a",
    };
    let client = tolerant(reply).with_body_limit(1);
    let response = client.call_as::<Download, RunError>(PingRequest {}).await;
    let Download::Ok { body, .. } = response.unwrap();
    assert_eq!(body.bytes(6).await.unwrap(), "GIF89a");
}

#[tokio::test]
async fn the_advice_covers_repairs() {
    let reply = Reply { status: 200, headers: JSON, body: r#"{"id":1,"note":"hot \ud83d"}"# };
    let client = Client::new(reply);
    let error = client.call_as::<OneBody, RunError>(PingRequest {}).await.unwrap_err();
    assert!(
        error.to_string().contains("unpaired surrogate") && error.to_string().contains(ADVICE),
        "{error}"
    );
    assert_eq!(variants::<OneBody, RunError>(200, JSON, reply.body).await, "invalid, Ok");
}
