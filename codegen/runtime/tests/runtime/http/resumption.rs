//! Event streams that reconnect.

use super::bank::perform;
use super::client::{Client, calls};
use super::ping::PingError;
use super::shop::Channel;
use bytes::Bytes;
use counterpart::client::{ErrorKind, Repetition, ResumableEvents, Transport, TransportFuture};
use counterpart::server::{
    self, Call, Exchange, Failure, Handler, HandlerFuture, Service, Surface,
};
use counterpart::{Body, BodyError, Event, Events, request, responses};
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tokio::net::TcpSocket;
use tokio::sync::{mpsc, oneshot};
use tokio::time::Instant;

request! {
    pub struct Watch: GET "/numbers" {
        pub after: Option<i64> = header("Last-Event-ID").whole() => optional i64(0, 1000),
    }
}
request! { pub struct Generate: POST "/numbers" {} }
request! { pub struct Chat: POST "/chat" {} }
request! { pub struct Dictate: POST "/words" {} }
request! { pub struct Follow: GET "/numbers" {} }

responses! { pub enum Numbers { 200 Ok(Events<i64>) = events("text/event-stream") => i64(0, 1000), } }
responses! {
    pub enum Tokens { 200 Ok(Events<i64>) = events("text/event-stream").done() => i64(0, 1000), }
}
responses! {
    pub enum Words { 200 Ok(Events<String>) = events("text/event-stream").plain() => string, }
}
responses! {
    pub enum MaybeNumbers {
        200 Ok(Events<i64>) = events("text/event-stream") => i64(0, 1000),
        202 Accepted,
        204 NoContent,
    }
}

macro_rules! streaming_calls {
    ($($call:ident: $request:ident => $response:ident by $into:ident;)*) => {$(
        fn $into($response::Ok(events): $response) -> Events<i64> {
            events
        }
        counterpart::call! {
            pub struct $call for Client: $request => $response | PingError {}
            output Events<i64> = $into;
        }
    )*};
}

streaming_calls! {
    WatchCall: Watch => Numbers by watched;
    GenerateCall: Generate => Numbers by generated;
    ChatCall: Chat => Tokens by tokens;
}
calls! {
    FollowCall: Follow => MaybeNumbers | PingError;
    DictateCall: Dictate => Words | PingError;
}

/// Performs one step for each request, and repeats the last one.
///
/// A step with a colon, or an empty one, is a stream. `|` separates its blocks, and a final `!`
/// breaks the connection. Each `~` keeps it open for another second. Other steps are those of
/// [`perform`].
#[derive(Clone)]
struct Script {
    steps: &'static [&'static str],
    /// The time and the `Last-Event-ID` of each request.
    requests: Arc<Mutex<Vec<(Instant, String)>>>,
}

impl Script {
    fn new(steps: &'static [&'static str]) -> (Self, Client) {
        let script = Self { steps, requests: Arc::default() };
        (script.clone(), Client::new(script).without_repetition())
    }

    /// The ID of each request, or `-`.
    fn ids(&self) -> String {
        self.requests.lock().unwrap().iter().map(|(_, id)| id.as_str()).collect()
    }

    /// The milliseconds between requests.
    fn delays(&self) -> Vec<u128> {
        let requests = self.requests.lock().unwrap();
        requests.windows(2).map(|pair| (pair[1].0 - pair[0].0).as_millis()).collect()
    }
}

impl Transport for Script {
    fn send(&self, request: http::Request<Body>) -> TransportFuture<'_> {
        let mut requests = self.requests.lock().unwrap();
        let step = self.steps[requests.len().min(self.steps.len() - 1)];
        let id = request.headers().get("last-event-id").map_or("-", |id| id.to_str().unwrap());
        requests.push((Instant::now(), id.to_owned()));
        if !step.is_empty() && !step.contains(':') {
            return Box::pin(perform(step));
        }

        let text = step.trim_end_matches(['!', '~']).replace(' ', "\n").replace('|', "\n\n");
        let (sender, receiver) = mpsc::unbounded_channel();
        sender.send(Ok(Bytes::from(text + "\n\n"))).unwrap();
        tokio::spawn(async move {
            tokio::time::sleep(Duration::from_secs(step.matches('~').count() as u64)).await;
            if step.ends_with('!') {
                drop(sender.send(Err(BodyError::Failed("reset".into()))));
            }
        });
        let body = Body::from_stream(Channel(receiver));
        let response = http::Response::builder().header("content-type", "text/event-stream");
        Box::pin(async { Ok(response.body(body).unwrap()) })
    }
}

/// Each event's data, and each error's kind.
async fn read(mut events: ResumableEvents<'_, i64, PingError>) -> String {
    let mut items = Vec::new();
    while let Some(item) = events.next().await {
        items.push(item.map_or_else(|it| format!("{:?}", it.kind()), |it| it.data.to_string()));
    }
    assert!(events.next().await.is_none());
    items.join(" ")
}

fn watch(client: &Client) -> ResumableEvents<'_, i64, PingError> {
    ResumableEvents::new(|options| client.call(Watch { after: None }).with_options(options))
}

#[tokio::test(start_paused = true)]
async fn an_invalid_event_also_shows_that_the_server_has_started_over() {
    let (script, client) = Script::new(&["id:1 data:-1", "id:1 data:-1", "id:1 data:-1", "204"]);
    let events = ResumableEvents::new(|options| client.call(Generate {}).with_options(options));
    assert_eq!(read(events).await, "InvalidResponse InvalidResponse");
    assert_eq!(script.ids(), "-1");
}

#[tokio::test(start_paused = true)]
async fn a_get_resumes_until_it_is_told_to_stop() {
    for (steps, items, ids) in [
        (&["id:1 data:1", "id:2 data:2!", "id:3 data:3|data:[DONE]"][..], "1 2 3", "-12"),
        (&["id:1 data:1", "refused", "503", "silent", "", "id:2 data:2", "204"], "1 2", "-111112"),
        (&["broken", "", "data:1"], "1", "---"),
        (&["204"], "", "-"),
        // An ID needs no event, and lasts until the server clears it.
        (&["id:0", "id:0", "id:1 data:1", "data:2", "204"], "1 2", "-0011"),
        (&["id:1 data:1", "id: data:2"], "1 2", "-1"),
        (
            &["id:1 data:x|id:2 data:2|id:3 data:x", "204"],
            "InvalidResponse 2 InvalidResponse",
            "-3",
        ),
        (&["data:1!"], "1 Transport", "-"),
        (&["id:1 data:1|id:2 data:2"], "1 2 InvalidResponse", "-2"),
        (&["id:1 data:1", "404"], "1 Undocumented", "-1"),
        (&["id:1 data:1", "503 3600"], "1 Undocumented", "-1"),
        (&["id:1 data:1", ":heartbeat"], "1 Transport", "-11111"),
        (&["id:1 data:1", "503"], "1 Undocumented", "-11111"),
        (&["refused"], "Transport", "-----"),
    ] {
        let (script, client) = Script::new(steps);
        assert_eq!((&*read(watch(&client)).await, &*script.ids()), (items, ids), "{steps:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_post_only_reconnects_with_an_id() {
    for (steps, items, ids) in [
        (&["broken"][..], "Transport", "-"),
        (&[":heartbeat!"], "Transport", "-"),
        (&[""], "", "-"),
        (&["id:1 data:1!", "broken", "id:2 data:2|data:[DONE]"], "1 2", "-11"),
    ] {
        let (script, client) = Script::new(steps);
        let events = ResumableEvents::new(|it| client.call(Generate {}).with_options(it));
        assert_eq!((&*read(events).await, &*script.ids()), (items, ids), "{steps:?}");
    }

    let (_, client) = Script::new(&["broken", "data:1"]);
    let events = ResumableEvents::new(|it| client.call(Generate {}).with_options(it.idempotent()));
    assert_eq!(read(events).await, "1");
}

#[tokio::test(start_paused = true)]
async fn a_stream_that_lacks_its_promised_end_fails() {
    for (steps, items) in [(&["data:1"], "1 Transport"), (&["data:1|data:[DONE]"], "1")] {
        let (_, client) = Script::new(steps);
        let events = ResumableEvents::new(|options| client.call(Chat {}).with_options(options));
        assert_eq!(read(events).await, items);
    }
}

#[tokio::test(start_paused = true)]
async fn only_a_204_ends_the_stream_among_other_responses() {
    for (steps, items) in
        [(&["id:1 data:1", "204"], "1"), (&["id:1 data:1", "202"], "1 InvalidResponse")]
    {
        let (_, client) = Script::new(steps);
        let events = ResumableEvents::from_variant(
            |options| client.call(Follow {}).with_options(options),
            |response| if let MaybeNumbers::Ok(events) = response { Some(events) } else { None },
        );
        assert_eq!(read(events).await, items);
    }

    let (script, client) = Script::new(&["id:1 data:1", "204"]);
    assert_eq!((&*read(watch(&client.tolerant())).await, &*script.ids()), ("1", "-1"));
}

#[tokio::test(start_paused = true)]
async fn the_delay_follows_the_server_and_backs_off() {
    let (script, client) = Script::new(&["retry:20 id:1 data:1", "id:2 data:2", "refused"]);
    read(watch(&client)).await;
    let delays = script.delays();
    assert_eq!((&delays[..2], delays.len()), (&[20, 20][..], 6));
    for (delay, least) in delays[2..].iter().zip([1000, 2000, 4000, 8000]) {
        assert!((least..=2 * least).contains(delay), "{delays:?}");
    }

    let (script, client) = Script::new(&["retry:9000 id:1 data:1", "", "503 30", "403", "204"]);
    let policy = Repetition::default()
        .attempts(1)
        .delay_from(|status, _| (status == 403).then_some(Duration::from_secs(40)));
    read(watch(&client.with_repetition(policy))).await;
    assert_eq!(script.delays(), [9000, 9000, 30_000, 40_000]);
}

#[tokio::test(start_paused = true)]
async fn a_saved_id_starts_the_stream_and_events_inherit_across_connections() {
    let (script, client) = Script::new(&["refused", "retry:5 id:8 data:8", "data:9"]);
    let mut events =
        ResumableEvents::new(|it| client.call(Watch { after: Some(7) }).with_options(it));
    events.next().await.unwrap().unwrap();

    let expected = Event { id: Some("8".into()), retry: Some(5), ..Event::from(9) };
    assert_eq!((events.next().await.unwrap().unwrap(), &*script.ids()), (expected, "778"));
}

#[tokio::test(start_paused = true)]
async fn a_quiet_stream_goes_on_if_it_stays_open_or_advances_the_id() {
    const QUIET: &str = ":ping~~~~~";
    const CUT: &str = ":ping~~~~~!";
    for (steps, items, ids) in [
        (&["id:1 data:1", QUIET, CUT, QUIET, CUT, QUIET, CUT, "204"][..], "1", "-1111111"),
        (&["id:1", "id:2", "id:3", "id:4", "id:5", "id:6", "204"], "", "-123456"),
        (
            &["id:1 data:1", "503", "503", "503", "503", QUIET, "503"],
            "1 Undocumented",
            "-1111111111",
        ),
        (&["id:1 data:1", ":ping~~~~"], "1 Transport", "-11111"),
        (&["id:0|id:1"], "Transport", "-11111"),
        (&["id:1 data:1", "silent"], "1 TimedOut", "-11111"),
    ] {
        let (script, client) = Script::new(steps);
        assert_eq!((&*read(watch(&client)).await, &*script.ids()), (items, ids), "{steps:?}");
    }

    let (script, client) = Script::new(&["retry:20 id:1", "503", QUIET, "503", "id:2", "204"]);
    read(watch(&client)).await;
    let delays = script.delays();
    assert_eq!([delays[0], delays[2], delays[4]], [20, 5020, 20]);
    assert!((1000..=2000).contains(&delays[3]), "{delays:?}");
}

#[tokio::test(start_paused = true)]
async fn a_saved_id_counts_until_the_server_sets_or_clears_it() {
    for (saved, steps, items, ids) in [
        ("5", &["data:0", "data:0!", "id:6 data:6", "204"][..], "0 0 6", "5556"),
        ("5", &["502", "id:6 data:6|data:[DONE]"], "6", "55"),
        ("5", &["id: data:0"], "0", "5"),
        ("5", &["id:6 data:6", "id: data:0!"], "6 0 Transport", "56"),
        // This server knows no IDs.
        ("5", &["data:0"], "0 0 0 0 0 Transport", "55555"),
        ("", &["data:0"], "0", ""),
    ] {
        let (script, client) = Script::new(steps);
        let events = ResumableEvents::new(|options| {
            client.call(Generate {}).with_options(options).with_header("last-event-id", saved)
        });
        assert_eq!((&*read(events).await, &*script.ids()), (items, ids), "{steps:?}");
    }

    let (script, client) = Script::new(&["data:0", "204"]);
    let events = ResumableEvents::new(|it| client.call(Watch { after: Some(7) }).with_options(it));
    assert_eq!((&*read(events).await, &*script.ids()), ("0", "77"));
}

#[tokio::test(start_paused = true)]
async fn a_saved_id_does_not_make_a_slow_post_run_forever() {
    const RUN: &str = "data:0~~~~~";
    const QUIET: &str = ":ping~~~~~";
    const RUNS: &[&str] = &[RUN, RUN, RUN, RUN, RUN, RUN, "204"];
    for (steps, items, ids) in [
        (RUNS, "0 0 0 0 0 Transport", "55555"),
        (&[RUN, QUIET, QUIET, QUIET, QUIET, QUIET, "204"], "0", "5555555"),
    ] {
        let (script, client) = Script::new(steps);
        let events = ResumableEvents::new(|options| {
            client.call(Generate {}).with_options(options).with_header("last-event-id", "5")
        });
        assert_eq!((&*read(events).await, &*script.ids()), (items, ids), "{steps:?}");
    }

    // A feed may open each connection with a greeting.
    let (_, client) = Script::new(RUNS);
    let events = ResumableEvents::new(|it| client.call(Watch { after: Some(5) }).with_options(it));
    assert_eq!(read(events).await, "0 0 0 0 0 0");
}

#[tokio::test(start_paused = true)]
async fn a_stream_of_strings_ends_if_its_last_event_is_done() {
    for (steps, words, ids) in [
        (&["id:1 data:a|data:[DONE]", "404"][..], "a [DONE]", "-"),
        (&["id:1 data:a|event:end data:[DONE]|:ping!", "404"], "a [DONE]", "-"),
        (&["id:1 data:[DONE]|id:2 data:a", "data:[DONE]", "404"], "[DONE] a [DONE]", "-2"),
    ] {
        let (script, client) = Script::new(steps);
        let mut events = ResumableEvents::from_variant(
            |options| client.call(Dictate {}).with_options(options),
            |Words::Ok(events)| Some(events),
        );
        let mut received = Vec::new();
        while let Some(event) = events.next().await {
            received.push(event.unwrap().data);
        }
        assert_eq!((&*received.join(" "), &*script.ids()), (words, ids), "{steps:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn errors_say_what_went_wrong() {
    let (_, client) = Script::new(&["id:1 data:1001|id:2 data:2"]);
    let mut events = watch(&client);
    assert_eq!(
        events.next().await.unwrap().unwrap_err().violations(),
        ["must be an integer from 0 to 1000"]
    );

    let mut events = ResumableEvents::new(|_| client.call(Watch { after: None }));
    let error = events.next().await.unwrap().unwrap_err();
    assert_eq!(error.kind(), ErrorKind::InvalidRequest);
    assert!(error.to_string().ends_with("`with_options`"), "{error}");
}

static SURFACE: Surface = Surface {
    contract: "numbers",
    version: "1.0.0",
    phases: &[],
    schemes: &[],
    responses: &[],
    service_errors: &[],
    operations: &[server::Operation::of::<Watch, Numbers>()],
};

/// Sends the numbers up to this one, and then keeps the stream open unless that's 1,000.
struct Counter(i64);

impl Handler for Counter {
    fn call<'a>(&'a self, exchange: Exchange<'a>) -> HandlerFuture<'a> {
        exchange.respond(async |_: Call, request: Watch| -> Result<Numbers, Failure<PingError>> {
            let (sender, receiver) = mpsc::unbounded_channel();
            for data in request.after.unwrap_or(0) + 1..=self.0 {
                let event = Event { id: Some(data.to_string()), retry: Some(1), name: None, data };
                sender.send(event).unwrap();
            }
            if self.0 < 1000 {
                tokio::spawn(async move { sender.closed().await });
            }
            Ok(Numbers::Ok(Events::new(Channel(receiver)).with_done()))
        })
    }
}

#[tokio::test]
async fn each_event_arrives_once_although_the_server_restarts() {
    let bind = |address| {
        let socket = TcpSocket::new_v4().unwrap();
        socket.set_reuseaddr(true).unwrap();
        socket.bind(address).unwrap();
        socket
    };
    // This socket doesn't listen. It only keeps the port while no server runs.
    let reservation = bind("127.0.0.1:0".parse().unwrap());
    let address = reservation.local_addr().unwrap();
    let client = Client::new(format!("http://{address}"));
    let mut events = watch(&client);
    let mut received = Vec::new();

    for last in [300, 600, 900, 1000] {
        let (stop, stopped) = oneshot::channel::<()>();
        let service = Service::new(&SURFACE, Counter(last));
        let serving = server::serve(bind(address).listen(8).unwrap(), service);
        let server =
            tokio::spawn(serving.with_shutdown(async { drop(stopped.await) }).into_future());

        // Some events are still unread when the server stops.
        while received.last() < Some(&(last - 50)) {
            received.push(events.next().await.unwrap().unwrap().data);
        }
        if last == 1000 {
            while let Some(event) = events.next().await {
                received.push(event.unwrap().data);
            }
        }
        drop(stop);
        server.await.unwrap().unwrap();
    }
    assert_eq!(received, (1..=1000).collect::<Vec<_>>());
}
