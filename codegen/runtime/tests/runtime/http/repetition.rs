//! Repeating calls: the conditions, keys, the budget, the deadline and rejected tokens.

use super::bank::{BankError, CancelRequest, ChargeRequest, Script, TransferRequest};
use super::client::{Client, calls};
use super::operations::{GetJobRequest, GetJobResponse, StartJobRequest};
use super::ping::PingResponse;
use super::shop::Iter;
use super::types::Job;
use axum::body::Bytes;
use counterpart::client::{
    AccessToken, CallOptions, Credential, ErrorKind, IdempotencyKeys, Operation, Repetition,
    TestDouble, TokenSource, Verdict, WaitOutcome,
};
use counterpart::{Body, Uuid, client, request};
use std::error::Error as _;
use std::io::Error;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;
use tokio::time::Instant;

request! {
    pub struct StoreRequest: PUT "/files" {
        pub body: Body = bytes("application/octet-stream") => required,
    }
}
calls! { StoreCall: StoreRequest => PingResponse | BankError; }

fn upload() -> StoreRequest {
    StoreRequest {
        body: Body::from_stream(Iter([Ok::<_, Error>(Bytes::from_static(b"text"))].into_iter())),
    }
}

async fn attempts(
    request: impl Operation<Client = Client, Call: Future>,
    repetition: Repetition,
    steps: &[&'static str],
) -> usize {
    let script = Script::new(steps);
    Client::new(script.clone()).with_repetition(repetition).call(request).await;
    script.attempts()
}

#[tokio::test(start_paused = true)]
async fn a_post_is_only_repeated_if_it_had_no_effect() {
    for (step, expected) in
        [("refused", 3), ("429", 3), ("broken", 1), ("408", 1), ("503", 1), ("404", 1), ("204", 1)]
    {
        assert_eq!(
            attempts(ChargeRequest {}, Repetition::default(), &[step]).await,
            expected,
            "{step}"
        );
    }
    assert_eq!(attempts(ChargeRequest {}, Repetition::default(), &["429", "504", "204"]).await, 2);
}

#[tokio::test(start_paused = true)]
async fn the_settings_select_attempts_and_statuses() {
    let repetition = Repetition::default().attempts(5).statuses([500, 204]);
    for (step, expected) in
        [("500", 5), ("broken", 5), ("503", 1), ("204", 1), ("503 busy", 3), ("500 3600", 1)]
    {
        assert_eq!(
            attempts(CancelRequest {}, repetition.clone(), &[step]).await,
            expected,
            "{step}"
        );
    }
    assert_eq!(attempts(upload(), repetition.clone(), &["500"]).await, 1);

    let script = Script::new(&["500"]);
    let client = Client::new(script.clone()).with_repetition(repetition).without_repetition();
    client.call(CancelRequest {}).await.unwrap_err();
    assert_eq!(script.attempts(), 1);
}

#[tokio::test(start_paused = true)]
async fn a_post_can_be_declared_idempotent() {
    let script = Script::new(&["504"]);
    let client = Client::new(script.clone());
    let error = client
        .call(ChargeRequest {})
        .with_options(CallOptions::default().idempotent())
        .await
        .unwrap_err();
    assert_eq!((script.attempts(), error.verdict()), (3, Verdict::Repeat));
    client.with_idempotent_requests(&["ChargeRequest"]).call(ChargeRequest {}).await.unwrap_err();
    assert_eq!(script.attempts(), 6);
}

/// The keys that two calls send to a server whose connections break.
async fn keys(
    request: impl Operation<Client = Client, Call: Future> + Clone,
    keys: IdempotencyKeys,
) -> Vec<String> {
    let script = Script::new(&["broken"]);
    let client = Client::new(script.clone())
        .with_repetition(Repetition::default().attempts(2).idempotency_keys(keys));
    for _ in 0..2 {
        client.call(request.clone()).await;
    }
    script.sent("idempotency-key")
}

#[tokio::test(start_paused = true)]
async fn each_call_has_one_key_for_all_attempts() {
    use IdempotencyKeys::{Always, Documented, Never};
    let transfer = |key: Option<&str>| TransferRequest { key: key.map(str::to_owned) };
    for sent in [
        keys(transfer(None), Documented).await,
        keys(transfer(Some("")), Documented).await,
        keys(ChargeRequest {}, Always).await,
    ] {
        assert!(
            sent.len() == 4 && sent[0] == sent[1] && sent[1] != sent[2] && sent[2] == sent[3],
            "{sent:?}"
        );
        assert_eq!(sent[0].parse::<Uuid>().unwrap().get_version_num(), 4);
    }
    assert_eq!(keys(transfer(Some("mine")), Always).await, ["mine"; 4]);
    assert_eq!(keys(transfer(None), Never).await, [""; 2]);
    assert_eq!(keys(ChargeRequest {}, Documented).await, [""; 2]);
    assert_eq!(keys(CancelRequest {}, Always).await, [""; 4]);
}

#[tokio::test(start_paused = true)]
async fn a_conflict_with_an_earlier_attempt_passes() {
    let transfer = || TransferRequest { key: None };
    let steps = ["silent", "409", "204"];
    assert_eq!(attempts(transfer(), Repetition::default(), &steps).await, 3);
    assert_eq!(attempts(transfer(), Repetition::default(), &steps[1..]).await, 1);
    assert_eq!(attempts(CancelRequest {}, Repetition::default(), &steps).await, 2);
}

#[tokio::test(start_paused = true)]
async fn clones_share_a_budget_that_successes_refill() {
    let script =
        Script::new(&[["503"; 6].as_slice(), &["204"; 5], &["503", "204", "503"]].concat());
    let client = Client::new(script.clone()).with_repetition(Repetition::default().budget(3));
    let mut counts = Vec::new();
    for _ in 0..11 {
        let before = script.attempts();
        drop(client.clone().tolerant().call(CancelRequest {}).await);
        counts.push(script.attempts() - before);
    }
    assert_eq!(counts, [3, 2, 1, 1, 1, 1, 1, 1, 2, 2, 1]);
}

#[tokio::test(start_paused = true)]
async fn the_deadline_limits_the_whole_call() {
    let client = |step| {
        Client::new(Script::new(&[step]))
            .with_repetition(Repetition::default().attempts(9))
            .with_deadline(Duration::from_secs(10))
    };
    for (step, seconds, status) in [("silent", 10, None), ("429 4", 8, Some(429))] {
        let start = Instant::now();
        let error = client(step)
            .call(CancelRequest {})
            .with_timeout(Duration::from_secs(7))
            .await
            .unwrap_err();
        assert_eq!(
            (start.elapsed().as_secs(), error.status().map(u16::from)),
            (seconds, status),
            "{step}"
        );
    }

    let start = Instant::now();
    let call = client("silent").call(CancelRequest {}).with_deadline(Duration::from_secs(2));
    assert_eq!(call.await.unwrap_err().kind(), ErrorKind::TimedOut);
    assert_eq!(start.elapsed().as_secs(), 2);
}

#[tokio::test(start_paused = true)]
async fn the_deadline_includes_the_request_for_a_token() {
    let source = TokenSource::renewable(std::future::pending::<Result<AccessToken, Error>>);
    let client = Client::new(Script::new(&["204"])).with_scheme("a", Credential::bearer(source));
    let start = Instant::now();
    let error =
        client.call(ChargeRequest {}).with_deadline(Duration::from_secs(2)).await.unwrap_err();
    assert_eq!((start.elapsed().as_secs(), error.is_not_done()), (2, true));
}

/// A client whose login is a call that `login` answers. `wrap` converts that call's error.
fn logging_in<E>(login: &Script, wrap: fn(client::Error) -> E) -> Client
where
    E: Into<Box<dyn std::error::Error + Send + Sync>> + 'static,
{
    let plain = Client::new(login.clone()).without_repetition();
    let source = TokenSource::renewable(move || {
        let plain = plain.clone();
        async move {
            // Concurrent calls only share a login that takes some time.
            tokio::time::sleep(Duration::from_secs(1)).await;
            plain.call(ChargeRequest {}).await.map_err(|error| wrap(error.erase()))?;
            Ok::<_, E>(AccessToken::new("t"))
        }
    });
    Client::new(Script::new(&["204"])).with_scheme("a", Credential::bearer(source))
}

#[tokio::test(start_paused = true)]
async fn a_refused_login_is_not_retried() {
    for (step, expected) in [
        ("401", (1, Verdict::Final)),
        ("400", (1, Verdict::Final)),
        ("429", (3, Verdict::Repeat)),
        ("500", (3, Verdict::Repeat)),
        ("503", (3, Verdict::Repeat)),
        ("refused", (3, Verdict::Repeat)),
    ] {
        let login = Script::new(&[step]);
        let client = logging_in(&login, |error| error.to_string());
        let error = client.call(CancelRequest {}).await.unwrap_err();
        assert_eq!((login.attempts(), error.verdict()), expected, "{step}");
    }
}

#[tokio::test(start_paused = true)]
async fn concurrent_calls_share_a_refused_login() {
    let login = Script::new(&["401"]);
    let client = logging_in(&login, |error| error);
    let call = async || client.call(CancelRequest {}).await.unwrap_err();
    let (first, second) = tokio::join!(call(), call());
    assert_eq!((login.attempts(), second.verdict()), (1, Verdict::Final));

    let mut causes = std::iter::successors(first.source(), |&cause| cause.source());
    let original = causes.find_map(|cause| cause.downcast_ref::<client::Error>()).unwrap();
    assert_eq!(original.status().unwrap(), 401);
}

/// The tokens `t1`, `t2` and so on, except that the request for the number `failing` fails.
fn tokens(failing: Option<u32>) -> Credential {
    let count = AtomicU32::new(1);
    let source = TokenSource::renewable(move || {
        let number = count.fetch_add(1, Ordering::Relaxed);
        let token = if Some(number) == failing {
            Err("no network")
        } else {
            Ok(AccessToken::new(format!("t{number}")))
        };
        std::future::ready(token)
    });
    Credential::header("x-token", source)
}

#[tokio::test(start_paused = true)]
async fn only_a_rejected_token_is_replaced() {
    for (failing, expected) in [(None, ["t1", "t2", "t2"]), (Some(2), ["t1", "t3", "t3"])] {
        let script = Script::new(&["401", "503", "204"]);
        let client = Client::new(script.clone())
            .with_repetition(Repetition::default().attempts(4))
            .with_scheme("a", tokens(failing));
        client.call(CancelRequest {}).await.unwrap();
        assert_eq!(script.sent("x-token"), expected);
    }
}

#[tokio::test(start_paused = true)]
async fn a_rejected_replacement_of_a_token_is_kept_for_a_while() {
    let script = Script::new(&["401", "401", "401", "401", "204"]);
    let client = Client::new(script.clone()).with_scheme("a", tokens(None));
    client.call(CancelRequest {}).await.unwrap_err();
    client.call(CancelRequest {}).await.unwrap_err();
    tokio::time::advance(Duration::from_secs(100)).await;
    client.call(CancelRequest {}).await.unwrap();
    assert_eq!(script.sent("x-token"), ["t1", "t2", "t2", "t2", "t3"]);
}

#[tokio::test]
async fn a_token_that_an_upload_finds_rejected_is_replaced() {
    let script = Script::new(&["401", "204"]);
    let client = Client::new(script.clone()).with_scheme("a", tokens(None));
    assert_eq!(client.call(upload()).await.unwrap_err().status().unwrap(), 401);
    client.call(upload()).await.unwrap();
    assert_eq!(script.sent("x-token"), ["t1", "t2"]);
}

#[tokio::test(start_paused = true)]
async fn waiting_resumes_after_a_failed_poll_and_after_a_timeout() {
    let double = TestDouble::default();
    let client = Client::new(double.clone()).without_repetition();
    let start = || client.call(StartJobRequest { body: "paint".to_owned() }).wait();
    let mut refused = start();
    assert_eq!((&mut refused).await.unwrap_err().kind(), ErrorKind::Transport);
    assert!(refused.poll_request().is_none());

    double.respond::<StartJobRequest>(202, &Job { id: 7, running: true });
    double.fail::<GetJobRequest>();
    double.respond::<GetJobRequest>(200, &Job { id: 7, running: true });
    let mut waiting = start();
    assert_eq!((&mut waiting).await.unwrap_err().kind(), ErrorKind::Transport);
    assert_eq!((&mut waiting).await.unwrap_err().kind(), ErrorKind::TimedOut);
    assert_eq!(waiting.poll_request().unwrap().id, 7);

    double.respond::<GetJobRequest>(200, &Job { id: 7, running: false });
    let outcome = waiting.await.unwrap();
    assert!(matches!(outcome, WaitOutcome::Finished(GetJobResponse::Ok(job)) if !job.running));
    assert_eq!(double.requests::<StartJobRequest>().len(), 1);
}

request! { pub struct SudoRequest: GET "/user" [["token"], ["login"], ["sudo"]] {} }
calls! { SudoCall: SudoRequest => PingResponse | BankError; }

#[tokio::test]
async fn all_alternatives_are_sent_unless_they_need_the_same_header() {
    let script = Script::new(&["204"]);
    let client = Client::new(script.clone())
        .with_scheme("login", Credential::basic("ada", "secret"))
        .with_scheme("token", Credential::bearer("t"))
        .with_scheme("sudo", Credential::header("sudo", "bob"));
    client.call(SudoRequest {}).await.unwrap();
    assert_eq!(script.sent("authorization"), ["Bearer t"]);
    assert_eq!(script.sent("sudo"), ["bob"]);
}

/// A policy whose hook reads this many seconds from every response.
fn hooked(seconds: u64) -> Repetition {
    Repetition::default().delay_from(move |_, _| Some(Duration::from_secs(seconds)))
}

#[tokio::test(start_paused = true)]
async fn a_hook_makes_a_response_retryable_after_its_delay() {
    let from_header = Repetition::default().delay_from(|status, headers| {
        let minutes: u32 = headers.get("retry-after")?.to_str().ok()?.parse().ok()?;
        (status == 403).then(|| Duration::from_secs(10) * minutes)
    });
    for (policy, step, seconds) in
        [(from_header.clone(), "403 2", 20), (hooked(4), "404", 4), (hooked(4), "429 7", 7)]
    {
        let start = Instant::now();
        assert_eq!(attempts(ChargeRequest {}, policy, &[step, "204"]).await, 2, "{step}");
        assert_eq!(start.elapsed().as_secs(), seconds, "{step}");
    }
    assert_eq!(attempts(ChargeRequest {}, from_header, &["403"]).await, 1);
}

#[tokio::test(start_paused = true)]
async fn a_hook_lifts_no_limit() {
    for (limit, policy, step, expected) in [
        ("success", hooked(1), "204", 1),
        ("attempts", hooked(1), "403", 3),
        ("idempotence", hooked(1), "500", 1),
        ("contract", hooked(1), "409 stale", 1),
        ("longest delay", hooked(61), "403", 1),
        ("deadline", hooked(50), "403", 2),
        ("budget", hooked(1).budget(1), "403", 2),
    ] {
        assert_eq!(attempts(ChargeRequest {}, policy, &[step]).await, expected, "{limit}");
    }

    let client = Client::new(Script::new(&["403"])).with_repetition(hooked(61));
    assert_eq!(client.call(ChargeRequest {}).await.unwrap_err().verdict(), Verdict::Repeat);
}

#[test]
fn a_policy_with_a_hook_is_comparable_and_unwind_safe() {
    let policy = hooked(1);
    assert_eq!(std::panic::catch_unwind(|| policy.clone()).unwrap(), policy);
    assert_ne!(policy, hooked(2));
}

#[tokio::test(start_paused = true)]
async fn a_403_with_retry_after_is_left_to_the_caller_to_retry() {
    for (step, verdict) in
        [("403 5", Verdict::Repeat), ("403", Verdict::Final), ("404 5", Verdict::Final)]
    {
        let script = Script::new(&[step]);
        let error = Client::new(script.clone()).call(ChargeRequest {}).await.unwrap_err();
        assert_eq!((script.attempts(), error.verdict()), (1, verdict), "{step}");
    }
}
