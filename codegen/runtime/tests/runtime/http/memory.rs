//! Requests that are far larger decoded than as text, and the budget of `serve`.
#![allow(clippy::vec_box, reason = "recursive schemas have boxes")]

use super::serving::{Running, http_2, soon};
use axum::body::Body;
use counterpart::message::Kind;
use counterpart::message::Parameter;
use counterpart::message::xml::{Document, Form, Member, Name, Others};
use counterpart::server::{
    self, Call, Exchange, Failure, HandlerFuture, Operation, Service, Surface,
};
use counterpart::{
    Events, Json, Lines, bodies, multipart, object, problems, request, responses, tagged_union,
    tuple, untagged_union,
};
use futures_core::Stream;
use std::collections::BTreeMap;
use std::future::poll_fn;
use std::pin::Pin;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::sync::{mpsc, watch};

const BUDGET: usize = 2 << 20;
pub const CALLERS: usize = 50;
/// As `Wide`, they take 0.7 MB.
const ITEMS: usize = 1000;

object! {
    pub struct Five, open {
        pub first: Option<String> = optional "a" string_if,
        pub second: Option<String> = optional "b" string_if,
        pub third: Option<String> = optional "c" string_if,
        pub fourth: Option<String> = optional "d" string_if,
        pub fifth: Option<String> = optional "e" string_if,
    }
}
object! {
    /// It has the size of 30 optional strings.
    pub struct Wide, open {
        pub first: Option<Five> = optional "a" value_if,
        pub second: Option<Five> = optional "b" value_if,
        pub third: Option<Five> = optional "c" value_if,
        pub fourth: Option<Five> = optional "d" value_if,
        pub fifth: Option<Five> = optional "e" value_if,
        pub sixth: Option<Five> = optional "f" value_if,
    }
}
object! {
    pub struct List, open {
        pub items: Vec<Wide> = required "items" items(0, usize::MAX),
    }
}
object! {
    pub struct Rest, open {
        ..pub rest: BTreeMap<String, Wide> = rest,
    }
}
tuple! {
    pub struct Tuple, open {
        pub first: Wide = required value,
        ..pub rest: Vec<Wide> = rest,
    }
}
object! {
    pub struct NamedList, open {
        pub items: Vec<Wide> = required "items" items(0, usize::MAX),
        pub name: Option<String> = optional "name" string_if,
    }
}
object! {
    pub struct SizedList, open {
        pub items: Vec<Wide> = required "items" items(0, usize::MAX),
        pub size: i64 = required "size" i64(0, 9),
    }
}
untagged_union! {
    pub enum AnyList any_of or Several {
        Plain(List) = value,
        Sized(SizedList) = value,
        Named(NamedList) = value,
    }
}
tagged_union! {
    pub enum Tagged by "kind" {
        List(List) adds "list",
    }
}
multipart! {
    pub struct Parts {
        pub list: List = json("list", "application/json") => required value,
    }
}

const DEEP: &[Parameter] =
    &[Parameter::field("items").array(&Kind::Object(&[], Some(&Kind::Guess))).deep()];
static XML_LIST: Document = Document(
    Name::new("list"),
    &[
        Form::Object(&[Member::new("items", 1).named(Name::new("i")).repeated()], Others::Ignored),
        Form::Object(&[], Others::Ignored),
    ],
);
static XML_MAP: Document =
    Document(Name::new("map"), &[Form::Object(&[], Others::Kept(1)), Form::Text(Kind::Text)]);

bodies! {
    pub enum Content {
        List(List) = json("a/list") => value,
        Boxes(Vec<Box<Wide>>) = json("a/boxes") => value,
        Strings(Vec<String>) = json("a/strings") => value,
        Map(BTreeMap<String, Wide>) = json("a/map") => value,
        Maps(Vec<BTreeMap<String, Wide>>) = json("a/maps") => value,
        Rest(Rest) = json("a/rest") => value,
        Tuple(Tuple) = json("a/tuple") => value,
        Union(AnyList) = json("a/union") => value,
        Tagged(Tagged) = json("a/tagged") => value,
        Form(List) = form("a/form", DEEP) => value,
        FreeForm(Json) = form("a/free-form", DEEP) => value,
        Xml(List) = xml("a/xml", &XML_LIST) => value,
        XmlMap(BTreeMap<String, String>) = xml("a/xml-map", &XML_MAP) => value,
        Parts(Parts) = multipart("multipart/form-data"),
        Lines(Lines<List>) = lines("a/lines") => value,
        Events(Events<List>) = events("text/event-stream") => value,
    }
}
request! {
    pub struct HoldRequest: POST "/" {
        pub list: Option<List> = header("list").content("application/json") => optional value,
        pub body: Option<Content> = choice => optional,
    }
}
responses! {
    pub enum HoldResponse {
        204 NoContent,
    }
}
problems! {
    pub enum HoldError {}
}

static SURFACE: Surface = Surface {
    contract: "memory",
    version: "1.0.0",
    phases: super::surface::SURFACE.phases,
    schemes: &[],
    responses: &[],
    service_errors: &[],
    operations: &[Operation { id: "Hold", ..Operation::of::<HoldRequest, HoldResponse>() }],
};

/// Handlers that keep their requests until they are released.
struct Holder {
    arrivals: mpsc::UnboundedSender<()>,
    release: watch::Receiver<bool>,
}

async fn next<S: Stream + Unpin>(stream: &mut S) -> Option<S::Item> {
    poll_fn(|task| Pin::new(&mut *stream).poll_next(task)).await
}

impl Holder {
    async fn hold(&self, mut request: HoldRequest) -> Result<HoldResponse, Failure<HoldError>> {
        let _item = match &mut request.body {
            Some(Content::Lines(lines)) => next(lines).await.transpose()?,
            Some(Content::Events(events)) => {
                next(events).await.transpose()?.map(|event| event.data)
            }
            _ => None,
        };
        self.arrivals.send(())?;
        self.release.clone().wait_for(|is_released| *is_released).await?;
        Ok(HoldResponse::NoContent)
    }
}

impl server::Handler for Holder {
    fn call<'a>(&'a self, exchange: Exchange<'a>) -> HandlerFuture<'a> {
        exchange.respond(|_: Call, request| self.hold(request))
    }
}

/// Each request is reported to `arrivals`, and is held until `release` is true.
pub fn service(arrivals: mpsc::UnboundedSender<()>, release: watch::Receiver<bool>) -> Service {
    Service::new(&SURFACE, Holder { arrivals, release })
}

/// How requests reach the service.
#[derive(Debug, Clone, Copy)]
enum Path {
    Straight,
    ThroughRouter,
}

struct Server {
    running: Running,
    arrivals: mpsc::UnboundedReceiver<()>,
    release: watch::Sender<bool>,
    /// The connections whose requests are in a handler.
    held: Vec<TcpStream>,
}

impl Server {
    async fn start(budget: usize, path: Path) -> Self {
        let (arrived, arrivals) = mpsc::unbounded_channel();
        let (release, released) = watch::channel(false);
        let service = service(arrived, released);
        let running = match path {
            Path::Straight => Running::new(service, |limits| limits.buffered_bytes = budget).await,
            Path::ThroughRouter => {
                let router = axum::Router::from(service);
                Running::new(router, |limits| limits.buffered_bytes = budget).await
            }
        };
        Self { running, arrivals, release, held: Vec::new() }
    }

    /// Returns the status of a request, or `None` if a handler holds it.
    async fn send(&mut self, request: &str) -> Option<u16> {
        let mut stream = TcpStream::connect(self.running.address).await.unwrap();
        // The server may refuse the request before its end.
        let _ = stream.write_all(request.as_bytes()).await;
        let refusal = tokio::select! {
            _ = self.arrivals.recv() => None,
            status = status(&mut stream) => Some(status),
        };
        if refusal.is_none() {
            self.held.push(stream);
        }
        refusal
    }

    /// Sends a request from each caller, and returns how many are held.
    async fn crowd(&mut self, request: &str) -> usize {
        for _ in 0..CALLERS {
            let refusal = self.send(request).await;
            assert!(matches!(refusal, None | Some(503)), "{refusal:?} for {request:.100}");
        }
        self.held.len()
    }

    async fn release(&mut self) {
        self.release.send_replace(true);
        for mut stream in self.held.drain(..) {
            assert_eq!(status(&mut stream).await, 204);
        }
        self.release.send_replace(false);
    }
}

async fn status(stream: &mut TcpStream) -> u16 {
    let mut line = [0; "HTTP/1.1 200".len()];
    soon(stream.read_exact(&mut line)).await.unwrap();
    String::from_utf8_lossy(&line["HTTP/1.1 ".len()..]).parse().unwrap()
}

pub fn post(media_type: &str, body: &str) -> String {
    let content = format!("content-type: {media_type}\r\ncontent-length: {}", body.len());
    format!("POST / HTTP/1.1\r\nhost: a\r\n{content}\r\n\r\n{body}")
}

fn joined(separator: &str, count: usize, item: impl Fn(usize) -> String) -> String {
    (0..count).map(item).collect::<Vec<_>>().join(separator)
}

fn array(items: usize) -> String {
    format!("[{}]", vec!["{}"; items].join(","))
}

pub fn list(items: usize) -> String {
    format!(r#"{{"items":{}}}"#, array(items))
}

/// Elements that each repeat a namespace of this length in their name.
fn prefixed_elements(count: usize, namespace: usize) -> String {
    let elements = joined("", count, |index| format!("<p:a{index}/>"));
    post("a/xml-map", &format!("<map xmlns:p='{}'>{elements}</map>", "n".repeat(namespace)))
}

/// A request for each way in which values take memory, with about as much as this many items.
pub fn large_when_decoded(items: usize) -> Vec<String> {
    /// More would not fit into a header section.
    const IN_HEADER: usize = 20_000;

    let in_header = list(items.min(IN_HEADER));
    let array = array(items);
    let list = list(items);
    let map = format!("{{{}}}", joined(",", items, |index| format!(r#""{index}":{{}}"#)));
    let part = format!("--b\r\ncontent-disposition: form-data; name=list\r\n\r\n{list}\r\n--b--");
    vec![
        post("a/list", &list),
        post("a/boxes", &array),
        post("a/map", &map),
        post("a/maps", &format!("[{}]", vec![r#"{"a":{}}"#; items / 10].join(","))),
        post("a/rest", &map),
        post("a/tuple", &array),
        post("a/union", &list),
        post("a/union", &format!(r#"{{"items":{array},"name":"a","size":1}}"#)),
        post("a/tagged", &format!(r#"{{"items":{array},"kind":"list"}}"#)),
        post("a/form", &"items[]=&".repeat(items)),
        post("a/xml", &format!("<list>{}</list>", "<i/>".repeat(items))),
        prefixed_elements(items, 700),
        post("multipart/form-data; boundary=b", &part),
        post("a/lines", &format!("{list}\n")),
        post("text/event-stream", &format!("data: {list}\n\n")),
        format!("POST / HTTP/1.1\r\nhost: a\r\nlist: {in_header}\r\n\r\n"),
    ]
}

/// The most bytes that the server and its callers have allocated at one time.
fn peak(work: impl Future<Output = ()>) -> usize {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap();
    allocation_counter::measure(|| runtime.block_on(work)).bytes_max.try_into().unwrap()
}

#[test]
fn callers_together_stay_within_the_budget_and_one_request() {
    /// The buffers of a connection.
    const CONNECTION: usize = 64 << 10;

    for (index, request) in large_when_decoded(ITEMS).iter().enumerate() {
        let path = if index % 2 == 0 { Path::Straight } else { Path::ThroughRouter };
        let alone = peak(async {
            let mut server = Server::start(0, path).await;
            assert_eq!(server.send(request).await, None, "{request:.100}");
        });

        let mut held = 0;
        let together = peak(async {
            let mut server = Server::start(BUDGET, path).await;
            held = server.crowd(request).await;
            let small = post("a/list", r#"{"items":[{},{},{},{},{},{},{},{},{},{}]}"#);
            assert_eq!(server.send(&small).await, None);

            server.release().await;
            assert_eq!(server.crowd(request).await, held, "{request:.100}");
        });
        assert!((1..10).contains(&held), "{held} are held of {request:.100}");
        let allowed = BUDGET + alone + held * CONNECTION;
        assert!(together <= allowed, "{together} bytes exceed {allowed} for {request:.100}");
    }
}

#[tokio::test]
async fn variants_that_were_only_tried_do_not_count() {
    let held = async |request: String| {
        Server::start(4 * BUDGET, Path::Straight).await.crowd(&request).await
    };
    // One variant fails after it has decoded the items, and another one declares less.
    let named = format!(r#"{{"items":{},"name":"a"}}"#, array(ITEMS));
    assert_eq!(held(post("a/union", &named)).await, held(post("a/list", &named)).await);
}

#[tokio::test]
async fn an_invalid_request_gives_its_memory_back() {
    let mut server = Server::start(0, Path::Straight).await;
    let invalid = post("a/boxes", &array(ITEMS).replace(']', ",1]"));
    for _ in 0..2 {
        assert_eq!(server.send(&invalid).await, Some(400));
    }
    assert_eq!(server.send(&post("a/boxes", &array(ITEMS))).await, None);
}

#[tokio::test]
async fn a_request_of_http_2_that_is_alone_passes_any_budget() {
    let server = Server::start(BUDGET / 100, Path::Straight).await;
    server.release.send_replace(true);
    let request = http::Request::post("http://a/").header("content-type", "a/list");
    let request = request.body(Body::from(list(ITEMS))).unwrap();
    let response = http_2(server.running.address).await.send_request(request).await;
    assert_eq!(response.unwrap().status(), 204);
}

#[test]
fn a_form_is_refused_before_its_brackets_are_sorted() {
    let form = post("a/free-form", &"items[][a][a][a][a][a][a][a][a]=&".repeat(1500));
    let refused = peak(async {
        let mut server = Server::start(BUDGET, Path::Straight).await;
        server.crowd(&post("a/list", &list(ITEMS))).await;
        assert_eq!(server.send(&form).await, Some(503));
    });
    let accepted = peak(async {
        assert_eq!(Server::start(BUDGET, Path::Straight).await.send(&form).await, None);
    });
    assert!(refused < 2 * BUDGET && accepted > 4 * BUDGET, "{refused} and {accepted}");
}

#[tokio::test]
async fn a_namespace_is_not_repeated_without_limit() {
    let mut server = Server::start(BUDGET, Path::Straight).await;
    assert_eq!(server.send(&prefixed_elements(1000, 20_000)).await, Some(400));
}

#[test]
fn short_lines_take_no_more_memory_than_their_text() {
    let lines = post("a/lines", &format!("{}{{\"items\":[]}}", "\n".repeat(200_000)));
    let peak = peak(async {
        assert_eq!(Server::start(BUDGET, Path::Straight).await.send(&lines).await, None);
    });
    assert!(peak < 4 * lines.len(), "{peak}");
}

#[tokio::test]
async fn lines_that_never_end_count() {
    let mut server = Server::start(0, Path::Straight).await;
    assert_eq!(server.send(&post("a/list", &list(ITEMS))).await, None);
    let unfinished = post("a/lines", &" ".repeat(200_000));
    assert_eq!(server.send(&unfinished[..100_000]).await, Some(503));
}
