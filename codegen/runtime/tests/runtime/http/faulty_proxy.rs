//! Seeded calls through a faulty proxy, to a server that counts its work. No error may deny work
//! that was done.

use super::bank::{CancelRequest, ChargeRequest, HalfDone, TransferRequest, perform};
use super::client::Client;
use super::ping::PingResponse;
use super::shop::Iter;
use axum::body::Bytes;
use counterpart::client::{
    self, AccessToken, Credential, IdempotencyKeys, Repetition, TokenSource, Transport,
    TransportFuture, Verdict,
};
use counterpart::{Body, problems};
use counterpart_test_support::random::{sample_or_all, seed};
use fastrand::Rng;
use http::HeaderValue;
use std::collections::HashSet;
use std::io::Error;
use std::sync::{Arc, Mutex};
use std::time::Duration;

// With this enum, most responses are undocumented, and the contract allows no retries.
problems! { pub enum FewErrors { 409 "half_done" HalfDone(HalfDone), } }

/// The responses of the server, and whether it has worked before it sends them.
const RESPONSES: [(&str, bool); 8] = [
    ("204", true),
    ("500", true),
    ("500 lost", true),
    ("409 half_done", true),
    ("404", false),
    ("409 stale", false),
    ("500 aborted", false),
    ("503 busy", false),
];
const FAULTS_BEFORE_FORWARDING: [&str; 6] = ["refused", "broken", "silent", "401", "429", "503"];
const FAULTS_AFTER_FORWARDING: [&str; 6] = ["broken", "silent", "408", "502", "503", "504"];

/// The proxy and the server during one call.
struct World {
    random: Rng,
    work: u32,
    /// The keys for which the server has worked.
    keys: HashSet<HeaderValue>,
    /// The faults and responses so far.
    story: Vec<&'static str>,
}

#[derive(Clone)]
struct Proxy(Arc<Mutex<World>>);

impl World {
    fn choose<const N: usize>(&mut self, faults: [&'static str; N]) -> &'static str {
        faults[self.random.usize(..N)]
    }

    fn serve(&mut self, key: Option<&HeaderValue>) -> &'static str {
        let (response, works) = RESPONSES[self.random.usize(..RESPONSES.len())];
        if works && key.is_none_or(|key| self.keys.insert(key.clone())) {
            self.work += 1;
        }
        response
    }
}

impl Transport for Proxy {
    fn send(&self, request: http::Request<Body>) -> TransportFuture<'_> {
        let mut world = self.0.lock().unwrap();
        let fault =
            world.choose(["before", "before", "after", "cut body", "other body", "none", "none"]);
        let step = if fault == "before" {
            world.choose(FAULTS_BEFORE_FORWARDING)
        } else {
            let response = world.serve(request.headers().get("idempotency-key"));
            if fault == "after" { world.choose(FAULTS_AFTER_FORWARDING) } else { response }
        };
        world.story.extend([fault, step]);
        Box::pin(async move {
            let cut = [Ok(Bytes::from_static(b"{")), Err(Error::other("the connection broke"))];
            perform(step).await.map(|response| match fault {
                "cut body" => response.map(|_| Body::from_stream(Iter(cut.into_iter()))),
                "other body" => response.map(|_| Body::from("<h1>Error</h1>")),
                _ => response,
            })
        })
    }
}

impl Proxy {
    fn client(&self, has_tokens: bool) -> Client {
        let client = Client::new(self.clone());
        let proxy = self.clone();
        let source = TokenSource::renewable(move || {
            // A token with a line break cannot be sent.
            let token = proxy.0.lock().unwrap().choose(["a", "b", "c", "d\n", ""]);
            std::future::ready(if token.is_empty() {
                Err("no network")
            } else {
                Ok(AccessToken::new(token))
            })
        });
        if has_tokens { client.with_scheme("login", Credential::bearer(source)) } else { client }
    }

    /// Checks what the outcome of a call claims. `is_idempotent` is true if the server may do its
    /// work twice.
    fn check<E>(
        &self,
        outcome: Result<PingResponse, client::Error<E>>,
        is_idempotent: bool,
    ) -> Option<Verdict> {
        let world = self.0.lock().unwrap();
        assert!(is_idempotent || world.work <= 1, "the work was done twice: {:?}", world.story);
        let error = outcome.err()?;
        let denies_work = error.is_not_done()
            || error.verdict() == Verdict::Final
            || error.verdict() == Verdict::Repeat && !is_idempotent;
        assert!(world.work == 0 || !denies_work, "{error:?} after {:?}", world.story);
        Some(error.verdict())
    }
}

const POLICIES: [fn(Client) -> Client; 4] = [
    Client::without_repetition,
    std::convert::identity,
    |client| {
        let statuses = [404, 408, 429, 500, 502, 503, 504];
        client.with_repetition(Repetition::default().attempts(6).statuses(statuses))
    },
    |client| {
        let with_keys = Repetition::default().idempotency_keys(IdempotencyKeys::Always);
        client.with_repetition(with_keys).with_deadline(Duration::from_secs(45))
    },
];

#[tokio::test(start_paused = true)]
async fn no_error_denies_work_that_was_done() {
    let mut random = Rng::with_seed(seed());
    for (index, policy) in POLICIES.into_iter().enumerate() {
        let mut verdicts = HashSet::new();
        for _ in 0..sample_or_all(1000, 50_000) {
            let world =
                World { random: random.fork(), work: 0, keys: HashSet::new(), story: Vec::new() };
            let proxy = Proxy(Arc::new(Mutex::new(world)));
            let client = policy(proxy.client(random.bool()));
            verdicts.extend(match random.u8(..4) {
                0 => proxy.check(client.call(ChargeRequest {}).await, false),
                1 => proxy.check(client.call(TransferRequest { key: None }).await, false),
                2 => proxy.check(client.call(CancelRequest {}).await, true),
                _ => proxy.check::<FewErrors>(client.call_as(ChargeRequest {}).await, false),
            });
        }
        assert_eq!(verdicts.len(), 4, "{verdicts:?} with policy {index}");
    }
}
