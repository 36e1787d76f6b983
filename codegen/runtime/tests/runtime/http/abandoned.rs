//! How long a handler runs once nobody waits for it. The safeguards table has the rules that HTTP
//! shares with gRPC.

use super::harness::logged;
use super::ping::{PingError, PingResponse};
use super::serving::{NEVER, Running, SHORT, hold_clock, rest, soon};
use axum::Router;
use axum::body::Body;
use axum::extract::Request;
use axum::middleware::{Next, from_fn};
use axum::response::IntoResponse;
use counterpart::request;
use counterpart::server::{
    Call, Exchange, Failure, Handler, HandlerFuture, Operation, Options, Service, Surface,
};
use http::{Method, StatusCode};
use std::sync::Arc;
use std::time::Duration;
use tokio::io::AsyncWriteExt;
use tokio::sync::{Notify, mpsc};
use tokio::time::{sleep, timeout};

const GRACE: Duration = Duration::from_mins(5);
const MINUTE: Duration = Duration::from_mins(1);

request! { pub struct Post: POST "/" {} }
request! { pub struct Patch: PATCH "/" {} }
request! { pub struct Put: PUT "/" {} }
request! { pub struct Delete: DELETE "/" {} }

static SURFACE: Surface = Surface {
    contract: "writes",
    version: "1.0.0",
    phases: &[],
    schemes: &[],
    responses: &[],
    service_errors: &[],
    operations: &[
        Operation { id: "post", ..Operation::of::<Post, PingResponse>() },
        Operation { id: "patch", ..Operation::of::<Patch, PingResponse>() },
        Operation { id: "put", ..Operation::of::<Put, PingResponse>() },
        Operation { id: "delete", ..Operation::of::<Delete, PingResponse>() },
    ],
};

/// Handlers that wait to be notified. With the `poll` query, they ask to be cancelled.
struct Handlers {
    go: Arc<Notify>,
    progress: mpsc::UnboundedSender<&'static str>,
}

/// Reports how a handler has ended.
struct Ending(mpsc::UnboundedSender<&'static str>, &'static str);

impl Drop for Ending {
    fn drop(&mut self) {
        let _ = self.0.send(self.1);
    }
}

impl Handlers {
    async fn write(&self, call: Call) -> Result<PingResponse, Failure<PingError>> {
        if call.uri().query() == Some("poll") {
            call.cancel_when_abandoned();
        }
        self.progress.send("started").unwrap();
        let mut ending = Ending(self.progress.clone(), "dropped");
        self.go.notified().await;
        ending.1 = "finished";
        Ok(PingResponse::NoContent)
    }
}

impl Handler for Handlers {
    fn call<'a>(&'a self, exchange: Exchange<'a>) -> HandlerFuture<'a> {
        exchange.respond(|call: Call, _: Post| self.write(call))
    }
}

struct Writes {
    service: Service,
    go: Arc<Notify>,
    progress: mpsc::UnboundedReceiver<&'static str>,
}

impl Writes {
    fn new(deadline: Option<Duration>) -> Self {
        let go = Arc::new(Notify::new());
        let (sender, progress) = mpsc::unbounded_channel();
        let mut options = Options::default();
        options.deadline = deadline;
        let handlers = Handlers { go: go.clone(), progress: sender };
        Self { service: Service::new(&SURFACE, handlers).with_options(options), go, progress }
    }

    /// Returns the status, or `None` if the caller gives up first.
    async fn call(
        &mut self,
        method: Method,
        target: &str,
        caller_timeout: Duration,
    ) -> Option<u16> {
        let request = Request::builder().method(method).uri(target).body(Body::empty()).unwrap();
        let response = timeout(caller_timeout, self.service.handle(request)).await.ok();
        assert_eq!(self.progress.try_recv(), Ok("started"));
        response.map(|Ok(response)| response.status().as_u16())
    }

    /// Lets time pass on the paused clock, and returns how the handler has ended, if it has.
    async fn ending_after(&mut self, time: Duration) -> Option<&'static str> {
        sleep(time).await;
        self.progress.try_recv().ok()
    }

    /// Serves the handlers behind a layer that responds with 504 as soon as they wait.
    async fn serve_with_timeout_layer(&mut self, shutdown_timeout: Duration) -> Running {
        let give_up = async |request: Request, next: Next| {
            let response = timeout(Duration::ZERO, next.run(request)).await;
            response.unwrap_or_else(|_| StatusCode::GATEWAY_TIMEOUT.into_response())
        };
        let app = Router::from(self.service.clone()).layer(from_fn(give_up));
        let running = Running::new(app, |limits| limits.shutdown_timeout = shutdown_timeout).await;
        let stream = running.send("POST / HTTP/1.1\r\nhost: a\r\nconnection: close\r\n\r\n").await;
        assert!(rest(stream).await.starts_with("HTTP/1.1 504 "));
        assert_eq!(self.progress.try_recv(), Ok("started"));
        running
    }
}

#[tokio::test(start_paused = true)]
async fn the_deadline_cancels_what_clients_retry_and_what_asks_for_it() {
    for (method, target, expected) in [
        (Method::POST, "/", "finished"),
        (Method::PATCH, "/", "finished"),
        (Method::PUT, "/", "dropped"),
        (Method::DELETE, "/", "dropped"),
        (Method::POST, "/?poll", "dropped"),
    ] {
        let mut writes = Writes::new(Some(MINUTE));
        assert_eq!(writes.call(method.clone(), target, NEVER).await, Some(503));
        writes.go.notify_one();
        assert_eq!(writes.ending_after(MINUTE).await, Some(expected), "{method} {target}");
    }
}

#[tokio::test(start_paused = true)]
async fn an_abandoned_put_still_ends_at_its_deadline() {
    let mut writes = Writes::new(Some(3 * MINUTE));
    assert_eq!(writes.call(Method::PUT, "/", MINUTE).await, None);
    assert_eq!(writes.ending_after(MINUTE).await, None);
    assert_eq!(writes.ending_after(2 * MINUTE).await, Some("dropped"));
}

#[tokio::test(start_paused = true)]
async fn a_handler_that_hangs_is_cancelled_after_five_minutes() {
    let log = logged(async {
        for (deadline, caller_timeout) in [(None, MINUTE), (Some(MINUTE), NEVER)] {
            let mut writes = Writes::new(deadline);
            writes.call(Method::POST, "/", caller_timeout).await;
            assert_eq!(writes.ending_after(GRACE.saturating_sub(SHORT)).await, None);
            assert_eq!(writes.ending_after(2 * SHORT).await, Some("dropped"));
        }
    });
    let log = log.await;
    assert_eq!(log.matches("may be half done operation=\"post\"").count(), 2, "{log}");
}

#[tokio::test(start_paused = true)]
async fn handlers_in_a_queue_that_moves_get_more_time() {
    let mut writes = Writes::new(None);
    for _ in 0..5 {
        writes.call(Method::POST, "/", SHORT).await;
    }
    for _ in 0..3 {
        assert_eq!(writes.ending_after(4 * MINUTE).await, None);
        writes.go.notify_one();
        assert_eq!(writes.ending_after(SHORT).await, Some("finished"));
    }

    // Cancelling one that hangs doesn't renew the other's time.
    assert_eq!(writes.ending_after(2 * GRACE).await, Some("dropped"));
    assert_eq!(writes.progress.try_recv(), Ok("dropped"));
}

#[tokio::test(start_paused = true)]
async fn a_handler_has_no_time_limit_if_its_caller_leaves_serve() {
    let _hold = hold_clock();
    let mut writes = Writes::new(None);
    let running = Running::new(writes.service.clone(), |_| ()).await;
    let mut stream = running.send("POST / HTTP/1.1\r\nhost: a\r\n\r\n").await;
    assert_eq!(writes.progress.recv().await, Some("started"));
    stream.shutdown().await.unwrap();
    assert_eq!(rest(stream).await, "");

    // This request lets the server's other tasks run before and after the time has passed.
    running.get("/").await;
    tokio::time::advance(2 * GRACE).await;
    running.get("/").await;
    writes.go.notify_one();
    assert_eq!(writes.progress.recv().await, Some("finished"));
}

#[tokio::test]
async fn abandoned_handlers_leave_the_connections_to_others() {
    let mut writes = Writes::new(None);
    let running = Running::new(writes.service.clone(), |limits| {
        (limits.connections, limits.overload_connections) = (1, 0);
    })
    .await;
    for _ in 0..3 {
        let mut stream = running.send("POST / HTTP/1.1\r\nhost: a\r\n\r\n").await;
        assert_eq!(soon(writes.progress.recv()).await, Some("started"));
        stream.shutdown().await.unwrap();
    }
    assert!(running.get("/other").await.starts_with("HTTP/1.1 404 "));
}

#[tokio::test]
async fn a_shutdown_waits_for_a_write_that_a_layer_has_dropped() {
    let mut writes = Writes::new(None);
    let stopping = tokio::spawn(writes.serve_with_timeout_layer(NEVER).await.stop());
    sleep(SHORT).await;
    assert!(!stopping.is_finished());

    writes.go.notify_one();
    stopping.await.unwrap();
    assert_eq!(writes.progress.try_recv(), Ok("finished"));
}

#[tokio::test]
async fn a_shutdown_that_times_out_cuts_such_a_write_and_counts_it() {
    let log = logged(async {
        let mut writes = Writes::new(None);
        writes.serve_with_timeout_layer(SHORT).await.stop().await;
        assert_eq!(soon(writes.progress.recv()).await, Some("dropped"));
    });
    // The count includes the writes of the tests that run alongside this one.
    let log = log.await;
    assert!(log.contains("cut_writes=") && !log.contains("cut_writes=0"), "{log}");
}
