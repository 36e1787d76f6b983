//! An HTTP handler that relays a stream, and what it logs when the upstream fails.

use std::time::Duration;

use counterpart::server::Options;
use counterpart::{Event, Events};
use futures_util::StreamExt;
use tokio::time::sleep;
use tracing::Level;

use crate::generated::catalog::grpc::upstream::forwarding::{
    ForwardOpeningDeadline, ForwardRequestId,
};
use crate::generated::catalog::grpc::{self, CallError, Code};
use crate::generated::catalog::journal::{self, WatchError};
use crate::generated::catalog::types::catalog::Entry;
use crate::generated::relay::prelude::*;
use crate::logs::Logs;

/// Follows a script whose steps are seconds to wait, `fail`, or a text to send.
struct Journal;

impl journal::PartialHandlers for Journal {
    async fn watch(
        &self,
        call: grpc::Call,
        script: Entry,
        entries: grpc::Responses<'_, Entry>,
    ) -> Result<(), grpc::Failure<WatchError>> {
        let entries = entries.open();
        for step in script.text.split(',') {
            let text = match (step, step.parse()) {
                (_, Ok(seconds)) => {
                    sleep(Duration::from_secs(seconds)).await;
                    continue;
                }
                ("fail", _) => return Err(WatchError::NotFound("no such feed".into()).into()),
                ("id", _) => call.metadata().get("x-request-id").unwrap().to_str()?,
                (text, _) => text,
            };
            entries.send(Entry { text: text.to_owned() }).await?;
        }
        Ok(())
    }
}

#[derive(Clone, Copy)]
enum Backend {
    Relaying,
    WithWholeDeadline,
    WithoutErase,
    WithHungUpstream,
    /// Relays the events of another backend.
    OverHttp,
}

impl Relay for Backend {
    async fn follow(&self, call: Call, FollowRequest { script }: FollowRequest) -> FollowResult {
        let upstream = journal::Client::new(journal::service(Journal).into_channel());
        let upstream = match self {
            Self::WithWholeDeadline => upstream.with_deadline_from(&call),
            Self::WithHungUpstream => {
                journal::Client::new(hung()).with_opening_deadline_from(&call)
            }
            Self::OverHttp => {
                let upstream = client(Self::Relaying).with_deadline_from(&call);
                let events = upstream.with_request_id_from(&call).follow(script).await?;
                return Ok(Events::relay(&call, events, |event| event).await?);
            }
            _ => upstream.with_opening_deadline_from(&call).with_request_id_from(&call),
        };

        let opened = upstream.watch(Entry { text: script }).await;
        let entries = opened?.into_inner();
        let events = Events::relay(&call, entries, |entry| Event::from(entry.text)).await;
        match self {
            Self::WithoutErase => Ok(events?),
            _ => Ok(events.map_err(CallError::erase)?),
        }
    }
}

/// A channel that never connects.
fn hung() -> grpc::Channel {
    #[derive(Clone)]
    struct Connector;

    impl<U> tower_service::Service<U> for Connector {
        type Response = hyper_util::rt::TokioIo<tokio::io::DuplexStream>;
        type Error = std::io::Error;
        type Future = std::future::Pending<std::io::Result<Self::Response>>;

        fn poll_ready(
            &mut self,
            _: &mut std::task::Context<'_>,
        ) -> std::task::Poll<std::io::Result<()>> {
            std::task::Poll::Ready(Ok(()))
        }

        fn call(&mut self, _: U) -> Self::Future {
            std::future::pending()
        }
    }

    grpc::endpoint("http://journal.invalid").unwrap().connect_with_connector_lazy(Connector)
}

fn client(backend: Backend) -> Client {
    let mut options = Options::default();
    options.deadline = Some(Duration::from_secs(5));
    let router = Router { relay: backend }.map_error(|error: &CallError| match error.code() {
        Code::NotFound => Some(Problem::NotFound),
        Code::DeadlineExceeded => Some(Problem::GatewayTimeout),
        _ => None,
    });
    Client::new(router.into_service().with_options(options))
        .with_header("x-request-id", "order-7")
        .without_repetition()
}

/// Returns the error status, or else the events, with `broken` for an error.
///
/// Each call gets its own paused clock, since a handler's deadline starts from the real time.
#[tokio::main(flavor = "current_thread", start_paused = true)]
async fn received(backend: Backend, script: &str) -> Result<String, u16> {
    let opened = client(backend).follow(script).await;
    let events = opened.map_err(|error| error.status().unwrap().as_u16())?;
    let texts = events.map(|event| event.map_or("broken".to_owned(), |event| event.data));
    Ok(texts.collect::<Vec<_>>().await.join(" "))
}

#[test]
fn a_relayed_stream_outlives_the_handlers_deadline() {
    for backend in [Backend::Relaying, Backend::OverHttp] {
        assert_eq!(received(backend, "id,30,b,30,c").unwrap(), "order-7 b c");
        assert_eq!(received(backend, "1").unwrap(), "");
        assert_eq!(received(backend, "a,60,fail").unwrap(), "a broken");
    }
    assert_eq!(received(Backend::WithWholeDeadline, "a,30,b").unwrap(), "a broken");
}

#[test]
fn an_error_before_the_first_message_becomes_the_status() {
    assert_eq!(received(Backend::Relaying, "fail"), Err(404));
    assert_eq!(received(Backend::Relaying, "2,fail"), Err(404));
}

#[test]
fn a_silent_stream_starts_before_the_deadline() {
    assert_eq!(received(Backend::Relaying, "60,a").unwrap(), "a");
    assert_eq!(received(Backend::Relaying, "60,fail").unwrap(), "broken");
}

#[test]
fn a_stream_that_does_not_open_times_out_and_is_named_in_the_log() {
    let logs = Logs::capture_up_to(Level::INFO);
    assert_eq!(received(Backend::WithHungUpstream, "a"), Err(504));
    assert_eq!(logs.count(r#"method="catalog.Journal/Watch" code=DeadlineExceeded"#), 1);
}

#[test]
fn an_error_is_mapped_without_being_erased() {
    assert_eq!(received(Backend::WithoutErase, "1,fail"), Err(404));
}

#[tokio::test(start_paused = true)]
async fn an_error_that_the_caller_handles_is_no_warning() {
    let logs = Logs::capture_up_to(Level::DEBUG);
    let client = journal::Client::new(journal::service(Journal));
    let error = client.put(Entry::default()).await.unwrap_err();
    assert!(error.to_string().starts_with("the call failed with"), "{error}");

    let hung = journal::Client::new(hung()).with_timeout(Duration::from_secs(1));
    assert_eq!(hung.put(Entry::default()).await.unwrap_err().code(), Code::DeadlineExceeded);

    assert_eq!(logs.count(r#"a call failed method="catalog.Journal/Put""#), 2);
    drop(logs);

    let warnings = Logs::capture();
    assert!(client.put(Entry::default()).await.is_err());
    assert!(hung.put(Entry::default()).await.is_err());
    assert_eq!(warnings.count("a call failed"), 0);
}
