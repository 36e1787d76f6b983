//! Seeded calls through a faulty proxy, to a server that counts its work. No error may deny work
//! that was done.

use super::bank::{
    CancelRequest, ChargeRequest, HalfDone, TransferRequest, call, perform, repeating,
};
use super::ping::PingResponse;
use super::shop::Iter;
use axum::body::Bytes;
use counterpart::client::{
    AccessToken, CallFuture, Client, ClientOptions, Credential, IdempotencyKeys, Repetition,
    RetryPolicy, TokenSource, Transport, TransportFuture, Verdict,
};
use counterpart::message::{Read, Response};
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
    fn client(&self, options: ClientOptions, has_tokens: bool) -> Client {
        let client = Client::new(self.clone()).with_options(options);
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
        if has_tokens {
            client.with_credential("login", Credential::bearer(source))
        } else {
            client
        }
    }

    /// Makes a call and checks its claims. `is_idempotent` is true if the server may do its work
    /// twice.
    async fn check<E: Response + Read>(
        &self,
        call: CallFuture<'_, PingResponse, E>,
        is_idempotent: bool,
    ) -> Option<Verdict> {
        let outcome = call.detailed().await;
        let world = self.0.lock().unwrap();
        assert!(is_idempotent || world.work <= 1, "the work was done twice: {:?}", world.story);
        let error = outcome.err()?;
        let denies_work = error.is_not_done()
            || error.error().is_not_sent()
            || !error.error().is_outcome_unknown()
            || error.verdict() == Verdict::Final
            || error.verdict() == Verdict::Repeat && !is_idempotent;
        assert!(world.work == 0 || !denies_work, "{error:?} after {:?}", world.story);
        Some(error.verdict())
    }
}

fn all_options() -> [ClientOptions; 5] {
    let mut disabled = ClientOptions::default();
    let mut with_policy = ClientOptions::default();
    disabled.retries = false;
    with_policy.retry_policy = Some(RetryPolicy::default());
    let eager = Repetition::default().attempts(6).statuses([404, 408, 429, 500, 502, 503, 504]);
    let with_keys = Repetition::default()
        .idempotency_keys(IdempotencyKeys::Always)
        .deadline(Duration::from_secs(45));
    [disabled, ClientOptions::default(), with_policy, repeating(eager), repeating(with_keys)]
}

#[tokio::test(start_paused = true)]
async fn no_error_denies_work_that_was_done() {
    let mut random = Rng::with_seed(seed());
    for options in all_options() {
        let mut verdicts = HashSet::new();
        for _ in 0..sample_or_all(1000, 50_000) {
            let world =
                World { random: random.fork(), work: 0, keys: HashSet::new(), story: Vec::new() };
            let proxy = Proxy(Arc::new(Mutex::new(world)));
            let client = proxy.client(options.clone(), random.bool());
            verdicts.extend(match random.u8(..4) {
                0 => proxy.check(call(&client, &ChargeRequest {}), false).await,
                1 => proxy.check(call(&client, &TransferRequest { key: None }), false).await,
                2 => proxy.check(call(&client, &CancelRequest {}), true).await,
                _ => proxy.check::<FewErrors>(client.call(&ChargeRequest {}), false).await,
            });
        }
        assert_eq!(verdicts.len(), 4, "{verdicts:?} with {options:?}");
    }
}
