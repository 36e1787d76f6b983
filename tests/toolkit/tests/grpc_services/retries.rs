//! The retry policy. Delays are measured on tokio's paused clock.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use tokio::time::Instant;

use crate::generated::catalog::documented_error;
use crate::generated::catalog::grpc::upstream::Retries;
use crate::generated::catalog::grpc::{
    self, Call, Code, Failure, Problem, Receiver, Responses, StatusError,
};
use crate::generated::catalog::journal::{self, Client};
use crate::generated::catalog::types::catalog::{Entry, Query};
use crate::logs::Logs;
use crate::shop::RETRY;

type Outcome<T> = Result<T, Failure<StatusError>>;

/// Fails as the request's text asks, and records each attempt.
#[derive(Clone, Default)]
struct Flaky(Arc<Mutex<Vec<(Instant, Call)>>>);

impl Flaky {
    fn client(&self, retries: Retries) -> Client<grpc::Server<journal::Routes<Self>>> {
        Client::new(journal::service(self.clone())).with_retries(retries)
    }

    fn take_attempts(&self) -> Vec<(Instant, Call)> {
        std::mem::take(&mut self.0.lock().unwrap())
    }

    /// Checks the delays between attempts, in milliseconds before jitter.
    #[track_caller]
    fn assert_delays(&self, expected: &[u128]) {
        let attempts = self.take_attempts();
        assert_eq!(attempts.len(), expected.len() + 1);
        for (pair, &least) in attempts.windows(2).zip(expected) {
            let delay = (pair[1].0 - pair[0].0).as_millis();
            assert!((least..=least * 14 / 10 + 1).contains(&delay), "{delay} for {least}");
        }
    }

    fn handle(&self, call: &Call, entry: Entry) -> Outcome<Entry> {
        let mut attempts = self.0.lock().unwrap();
        attempts.push((Instant::now(), call.clone()));
        if let Some(delay) = entry.text.strip_prefix("pushback ") {
            call.edit_trailers(|map| map.insert("grpc-retry-pushback-ms", delay.parse().unwrap()));
        }
        let error = match entry.text.as_str() {
            "up" => return Ok(entry),
            "recovers" if attempts.len() == 3 => return Ok(entry),
            "aborted" => StatusError::Aborted("conflict".into()),
            "retry info" => StatusError::Unavailable(Problem::new("busy").with_detail(&RETRY)),
            _ => StatusError::Unavailable("down".into()),
        };
        Err(error.into())
    }
}

impl journal::Handlers for Flaky {
    async fn put(&self, call: Call, entry: Entry) -> Outcome<Entry> {
        self.handle(&call, entry)
    }

    async fn append(&self, call: Call, entry: Entry) -> Outcome<Entry> {
        self.handle(&call, entry)
    }

    async fn watch(&self, call: Call, entry: Entry, entries: Responses<'_, Entry>) -> Outcome<()> {
        if entry.text == "after headers" {
            let entries = entries.open();
            return Ok(entries.send(self.handle(&call, entry)?).await?);
        }
        let entry = self.handle(&call, entry)?;
        Ok(entries.open().send(entry).await?)
    }

    async fn import(&self, call: Call, _: Receiver<Entry>) -> Outcome<Entry> {
        self.handle(&call, entry("down"))
    }
}

impl documented_error::PartialHandlers for Flaky {}

pub(crate) fn entry(text: &str) -> Entry {
    Entry { text: text.to_owned() }
}

#[tokio::test(start_paused = true)]
async fn retries_back_off_and_are_logged() {
    let logs = Logs::capture();
    let server = Flaky::default();
    let response = server.client(Retries::default()).put(entry("recovers")).await.unwrap();
    assert_eq!(response.into_inner(), entry("recovers"));
    server.assert_delays(&[200, 400]);
    assert_eq!(logs.count("retrying a failed call method=\"catalog.Journal/Put\""), 2);

    let capped = Retries::default().backoff(Duration::from_secs(1), Duration::from_secs(3));
    server.client(capped).put(entry("down")).await.unwrap_err();
    server.assert_delays(&[1000, 2000, 3000, 3000]);
}

#[tokio::test(start_paused = true)]
async fn only_the_chosen_methods_and_codes_are_retried() {
    let server = Flaky::default();
    Client::new(journal::service(server.clone())).put(entry("down")).await.unwrap_err();
    server.assert_delays(&[]);

    let client = server.client(Retries::default());
    client.append(entry("down")).await.unwrap_err();
    client.put(entry("aborted")).await.unwrap_err();
    client.import(tokio_stream::iter([entry("down")])).await.unwrap_err();
    assert_eq!(server.take_attempts().len(), 3);

    let retries = Retries::default().idempotent([Client::APPEND]).codes([Code::Aborted]);
    server.client(retries.attempts(2)).append(entry("aborted")).await.unwrap_err();
    server.assert_delays(&[200]);
}

#[tokio::test(start_paused = true)]
async fn a_response_stream_is_only_retried_before_its_headers() {
    let server = Flaky::default();
    let client = server.client(Retries::default());
    client.watch(entry("recovers")).await.unwrap();
    server.assert_delays(&[200, 400]);

    let mut entries = client.watch(entry("after headers")).await.unwrap().into_inner();
    assert_eq!(entries.message().await.unwrap_err().code(), Code::Unavailable);
    server.assert_delays(&[]);
}

#[tokio::test(start_paused = true)]
async fn the_server_can_set_the_delay_or_forbid_a_retry() {
    let server = Flaky::default();
    let client = server.client(Retries::default().attempts(2));
    for (text, delays) in [
        ("pushback 7000", &[7000][..]),
        ("pushback 0", &[0]),
        ("retry info", &[3000]),
        ("pushback -1", &[]),
        ("pushback soon", &[]),
        ("pushback 18446744073709551615", &[]),
    ] {
        client.put(entry(text)).await.unwrap_err();
        server.assert_delays(delays);
    }
}

#[tokio::test(start_paused = true)]
async fn attempts_share_the_deadline_and_metadata() {
    let server = Flaky::default();
    let timeout = Duration::from_secs(1);
    let deadline = Instant::now() + timeout;
    let client = server.client(Retries::default()).with_metadata("tenant", "acme").unwrap();
    let error = client.with_timeout(timeout).put(entry("down")).await.unwrap_err();
    assert_eq!(error.code(), Code::Unavailable);

    let attempts = server.take_attempts();
    assert_eq!(attempts.len(), 3);
    for (_, call) in attempts {
        assert_eq!(call.deadline(), Some(deadline));
        assert_eq!(call.metadata().get("tenant").unwrap(), "acme");
    }
}

#[tokio::test(start_paused = true)]
async fn clones_share_a_budget_that_successes_refill() {
    let server = Flaky::default();
    let client = server.client(Retries::default().budget(2));
    client.clone().put(entry("down")).await.unwrap_err();
    server.assert_delays(&[200, 400]);
    client.put(entry("down")).await.unwrap_err();
    server.assert_delays(&[]);

    for _ in 0..5 {
        client.put(entry("up")).await.unwrap();
    }
    server.take_attempts();
    client.put(entry("down")).await.unwrap_err();
    server.assert_delays(&[200]);
}

#[tokio::test]
async fn an_oversized_request_is_not_retried() {
    let logs = Logs::capture();
    let client = Client::new(journal::service(Flaky::default()).into_channel());
    let client = client.with_retries(Retries::default()).max_encoding_message_size(1);
    assert_eq!(client.put(entry("up")).await.unwrap_err().code(), Code::OutOfRange);
    assert_eq!(logs.count("retrying"), 0);
}

#[tokio::test]
async fn an_rpc_keeps_the_name_with_retries() {
    let client = documented_error::Client::new(documented_error::service(Flaky::default()));
    let result = client.with_retries_(Retries::default()).with_retries(Query::default()).await;
    assert_eq!(result.unwrap_err().code(), Code::Unimplemented);
}
