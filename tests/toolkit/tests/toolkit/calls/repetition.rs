//! The attempts and the deadline that a client has by default. The clock of these tests is paused.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use axum::http::{Request, Response};
use counterpart::Body;
use counterpart::client::{CallOptions, ErrorKind, Repetition, Transport, TransportFuture};
use futures_util::{StreamExt, stream};
use http_body_util::BodyExt;
use tokio::time::{Instant, sleep};

use super::kennel::prelude::*;
use super::{Dog, client};

/// Reads the body of each request, and then takes this long to respond.
struct Slow(Duration, AtomicUsize);

impl Transport for Slow {
    fn send(&self, request: Request<Body>) -> TransportFuture<'_> {
        self.1.fetch_add(1, Ordering::Relaxed);
        Box::pin(async move {
            BodyExt::collect(request.into_body()).await.unwrap();
            sleep(self.0).await;
            Ok(Response::builder().status(204).body(Body::empty()).unwrap())
        })
    }
}

#[tokio::test(start_paused = true)]
async fn only_calls_that_cannot_do_the_work_twice_are_repeated() {
    let (client, double) = client();
    double.fail::<GetDogRequest>();
    double.fail::<CloneRequest>();
    let start = Instant::now();

    client.get_dog("ada", 7, "north").await.unwrap_err();
    assert_eq!(double.requests::<GetDogRequest>().len(), 3);
    client.clone().without_repetition().get_dog("ada", 7, "north").await.unwrap_err();
    assert_eq!(double.requests::<GetDogRequest>().len(), 3 + 1);

    client.clone_().await.unwrap_err();
    assert_eq!(double.requests::<CloneRequest>().len(), 1);
    client.clone_().with_options(CallOptions::default().idempotent()).await.unwrap_err();
    assert_eq!(double.requests::<CloneRequest>().len(), 1 + 3);

    assert_eq!(start.elapsed(), Duration::ZERO, "a test double skips the delays");
}

#[tokio::test]
async fn an_empty_idempotency_key_is_replaced_even_without_repetition() {
    let (client, double) = client();
    double.succeed::<AddDogRequest>(Dog::new("Rex"));
    let client = client.without_repetition();
    for key in ["", "mine"] {
        client.add_dog(key, Dog::new("Rex")).await.unwrap();
    }

    let requests = double.requests::<AddDogRequest>().into_iter();
    let lengths = requests.map(|request| request.headers()["idempotency-key"].len());
    assert_eq!(lengths.collect::<Vec<_>>(), [36, 4]);
}

#[tokio::test(start_paused = true)]
async fn the_deadline_is_three_times_the_timeout_unless_it_is_set() {
    let seconds = Duration::from_secs;
    let server = Arc::new(Slow(seconds(1000), AtomicUsize::new(0)));
    let tireless = Repetition::default().attempts(100).backoff(Duration::ZERO, Duration::ZERO);
    let client = Client::new(Arc::clone(&server)).with_repetition(tireless);
    let get = |client: &Client| client.get_dog("ada", 7, "north");

    for (call, expected, attempts) in [
        (get(&client), 90, 3),
        (get(&client).with_timeout(seconds(2)), 6, 3),
        (get(&client.clone().with_timeout(seconds(4))), 12, 3),
        (get(&client.clone().with_deadline(seconds(140))), 140, 5),
        (get(&client.clone().with_deadline(seconds(140))).with_deadline(seconds(10)), 10, 1),
    ] {
        let start = Instant::now();
        assert_eq!(call.await.unwrap_err().kind(), ErrorKind::TimedOut);
        assert_eq!(start.elapsed().as_secs(), expected);
        assert_eq!(server.1.swap(0, Ordering::Relaxed), attempts);
    }
    client.with_timeout(None).clone_().await.unwrap();
}

#[tokio::test(start_paused = true)]
async fn only_a_deadline_that_is_set_cuts_off_an_upload() {
    let client = Client::new(Slow(Duration::ZERO, AtomicUsize::new(0)));
    let photo = || {
        Body::from_stream(stream::iter(0..20).then(|_| async {
            sleep(Duration::from_secs(20)).await;
            Ok::<_, std::io::Error>("chunk".into())
        }))
    };

    client.put_photo(photo()).await.unwrap();
    let limited = client.put_photo(photo()).with_deadline(Duration::from_secs(100));
    assert_eq!(limited.await.unwrap_err().kind(), ErrorKind::TimedOut);
}
