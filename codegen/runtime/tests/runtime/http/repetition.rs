//! Repeating calls: the conditions, keys, the budget, the deadline and rejected tokens.

use super::bank::{CancelRequest, ChargeRequest, Script, TransferRequest, call, repeating};
use super::operations::{GetJobRequest, GetJobResponse, StartJobRequest};
use super::shop::Iter;
use super::types::Job;
use axum::body::Bytes;
use counterpart::client::{
    AccessToken, CallError, Client, ClientOptions, Credential, IdempotencyKeys, Repetition,
    RetryPolicy, TestDouble, TokenSource, TransportError, Verdict, WaitError, WaitOutcome,
};
use counterpart::message::{Request, Write};
use counterpart::{Body, Uuid, request};
use std::io::Error;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;
use tokio::time::Instant;

request! {
    pub struct StoreRequest: PUT "/files" {
        pub body: Body = bytes("application/octet-stream") => required,
    }
}

fn upload() -> StoreRequest {
    StoreRequest {
        body: Body::from_stream(Iter([Ok::<_, Error>(Bytes::from_static(b"text"))].into_iter())),
    }
}

async fn attempts(
    request: &(impl Request + Write),
    options: ClientOptions,
    steps: &[&'static str],
) -> usize {
    let script = Script::new(steps);
    drop(call(&script.client(options), request).await);
    script.attempts()
}

#[tokio::test(start_paused = true)]
async fn a_post_is_only_repeated_if_it_had_no_effect() {
    let mut released = ClientOptions::default();
    released.retry_policy = Some(RetryPolicy::default());
    for (step, expected) in
        [("refused", 3), ("429", 3), ("broken", 1), ("408", 1), ("503", 1), ("404", 1), ("204", 1)]
    {
        assert_eq!(
            attempts(&ChargeRequest {}, repeating(Repetition::default()), &[step]).await,
            expected,
            "{step}"
        );
        assert_eq!(
            attempts(&TransferRequest { key: None }, released.clone(), &[step]).await,
            1,
            "{step}"
        );
    }
    assert_eq!(
        attempts(&ChargeRequest {}, repeating(Repetition::default()), &["429", "504", "204"]).await,
        2
    );
}

#[tokio::test(start_paused = true)]
async fn the_settings_select_attempts_and_statuses() {
    let repetition = Repetition::default().attempts(5).statuses([500, 204]);
    for (step, expected) in
        [("500", 5), ("broken", 5), ("503", 1), ("204", 1), ("503 busy", 3), ("500 3600", 1)]
    {
        assert_eq!(
            attempts(&CancelRequest {}, repeating(repetition.clone()), &[step]).await,
            expected,
            "{step}"
        );
    }
    assert_eq!(attempts(&upload(), repeating(repetition.clone()), &["500"]).await, 1);
    let mut disabled = repeating(repetition);
    disabled.retries = false;
    assert_eq!(attempts(&CancelRequest {}, disabled, &["500"]).await, 1);
}

#[tokio::test(start_paused = true)]
async fn a_post_can_be_declared_idempotent() {
    let script = Script::new(&["504"]);
    let client = script.client(repeating(Repetition::default()));
    let error = call(&client, &ChargeRequest {}).idempotent().detailed().await.unwrap_err();
    assert_eq!((script.attempts(), error.verdict()), (3, Verdict::Repeat));
    call(&client.with_idempotent_requests(&["ChargeRequest"]), &ChargeRequest {})
        .await
        .unwrap_err();
    assert_eq!(script.attempts(), 6);
}

/// The keys that two calls send to a server whose connections break.
async fn keys(request: &(impl Request + Write), keys: IdempotencyKeys) -> Vec<String> {
    let script = Script::new(&["broken"]);
    let client = script.client(repeating(Repetition::default().attempts(2).idempotency_keys(keys)));
    for _ in 0..2 {
        call(&client, request).await.unwrap_err();
    }
    script.sent("idempotency-key")
}

#[tokio::test(start_paused = true)]
async fn each_call_has_one_key_for_all_attempts() {
    use IdempotencyKeys::{Always, Documented, Never};
    let transfer = |key: Option<&str>| TransferRequest { key: key.map(str::to_owned) };
    for sent in [
        keys(&transfer(None), Documented).await,
        keys(&transfer(Some("")), Documented).await,
        keys(&ChargeRequest {}, Always).await,
    ] {
        assert!(
            sent.len() == 4 && sent[0] == sent[1] && sent[1] != sent[2] && sent[2] == sent[3],
            "{sent:?}"
        );
        assert_eq!(sent[0].parse::<Uuid>().unwrap().get_version_num(), 4);
    }
    assert_eq!(keys(&transfer(Some("mine")), Always).await, ["mine"; 4]);
    assert_eq!(keys(&transfer(None), Never).await, [""; 2]);
    assert_eq!(keys(&ChargeRequest {}, Documented).await, [""; 2]);
    assert_eq!(keys(&CancelRequest {}, Always).await, [""; 4]);
}

#[tokio::test(start_paused = true)]
async fn a_conflict_with_an_earlier_attempt_passes() {
    let transfer = TransferRequest { key: None };
    let steps = ["silent", "409", "204"];
    assert_eq!(attempts(&transfer, repeating(Repetition::default()), &steps).await, 3);
    assert_eq!(attempts(&transfer, repeating(Repetition::default()), &steps[1..]).await, 1);
    assert_eq!(attempts(&CancelRequest {}, repeating(Repetition::default()), &steps).await, 2);
}

#[tokio::test(start_paused = true)]
async fn clones_share_a_budget_that_successes_refill() {
    let script =
        Script::new(&[["503"; 6].as_slice(), &["204"; 5], &["503", "204", "503"]].concat());
    let client = script.client(repeating(Repetition::default().budget(3)));
    let mut counts = Vec::new();
    for _ in 0..11 {
        let before = script.attempts();
        drop(call(&client.clone().tolerant(), &CancelRequest {}).await);
        counts.push(script.attempts() - before);
    }
    assert_eq!(counts, [3, 2, 1, 1, 1, 1, 1, 1, 2, 2, 1]);
}

#[tokio::test(start_paused = true)]
async fn the_deadline_limits_the_whole_call() {
    let repetition = Repetition::default().attempts(9).deadline(Duration::from_secs(10));
    for (step, seconds, status) in [("silent", 10, None), ("429 4", 8, Some(429))] {
        let client = Script::new(&[step]).client(repeating(repetition.clone()));
        let start = Instant::now();
        let error = call(&client, &CancelRequest {})
            .with_timeout(Duration::from_secs(7))
            .await
            .unwrap_err();
        assert_eq!(
            (start.elapsed().as_secs(), error.status().map(u16::from)),
            (seconds, status),
            "{step}"
        );
    }
    for options in [ClientOptions::default(), repeating(repetition)] {
        let client = Script::new(&["silent"]).client(options);
        let start = Instant::now();
        let error = call(&client, &CancelRequest {})
            .with_deadline(Duration::from_secs(2))
            .await
            .unwrap_err();
        assert!(matches!(error, CallError::Transport(TransportError::TimedOut)), "{error:?}");
        assert_eq!(start.elapsed().as_secs(), 2);
    }
}

#[tokio::test(start_paused = true)]
async fn the_deadline_includes_the_request_for_a_token() {
    let source = TokenSource::renewable(std::future::pending::<Result<AccessToken, Error>>);
    let client = Script::new(&["204"])
        .client(ClientOptions::default())
        .with_credential("a", Credential::bearer(source));
    let start = Instant::now();
    let error = call(&client, &ChargeRequest {})
        .with_deadline(Duration::from_secs(2))
        .detailed()
        .await
        .unwrap_err();
    assert_eq!((start.elapsed().as_secs(), error.is_not_done()), (2, true));
}

/// Gives a client the tokens `t1`, `t2` and so on, except that the request for the number `failing`
/// fails.
fn with_tokens(client: Client, failing: Option<u32>) -> Client {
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
    client.with_credential("a", Credential::header("x-token", source))
}

#[tokio::test(start_paused = true)]
async fn only_a_rejected_token_is_replaced() {
    for (failing, expected) in [(None, ["t1", "t2", "t2"]), (Some(2), ["t1", "t3", "t3"])] {
        let script = Script::new(&["401", "503", "204"]);
        let client =
            with_tokens(script.client(repeating(Repetition::default().attempts(4))), failing);
        call(&client, &CancelRequest {}).await.unwrap();
        assert_eq!(script.sent("x-token"), expected);
    }
}

#[tokio::test]
async fn the_next_call_does_not_send_a_token_that_was_rejected_last() {
    let script = Script::new(&["401", "401", "204"]);
    let client = with_tokens(script.client(ClientOptions::default()), None);
    call(&client, &CancelRequest {}).await.unwrap_err();
    call(&client, &CancelRequest {}).await.unwrap();
    assert_eq!(script.sent("x-token"), ["t1", "t2", "t3"]);
}

#[tokio::test]
async fn a_token_that_an_upload_finds_rejected_is_replaced() {
    let script = Script::new(&["401", "204"]);
    let client = with_tokens(script.client(ClientOptions::default()), None);
    assert_eq!(call(&client, &upload()).await.unwrap_err().status().unwrap(), 401);
    call(&client, &upload()).await.unwrap();
    assert_eq!(script.sent("x-token"), ["t1", "t2"]);
}

#[tokio::test(start_paused = true)]
async fn waiting_resumes_after_a_failed_poll_and_after_a_timeout() {
    let double = TestDouble::default();
    let client = super::client::Client::new(double.clone());
    let request = StartJobRequest { body: "paint".to_owned() };
    let mut refused = client.start_job_wait(&request);
    assert!(matches!((&mut refused).await, Err(WaitError::Call(_))));
    assert!(refused.poll_request().is_none() && refused.resume().is_none());

    double.respond::<StartJobRequest>(202, &Job { id: 7, running: true });
    double.fail::<GetJobRequest>();
    double.respond::<GetJobRequest>(200, &Job { id: 7, running: true });
    let mut waiting = client.start_job_wait(&request);
    assert!(matches!((&mut waiting).await, Err(WaitError::Poll(_))));
    let mut waiting = waiting.resume().unwrap();
    assert!(matches!((&mut waiting).await, Err(WaitError::TimedOut)));
    assert_eq!(waiting.poll_request().unwrap().id, 7);

    double.respond::<GetJobRequest>(200, &Job { id: 7, running: false });
    let outcome = waiting.resume().unwrap().await.unwrap();
    assert!(matches!(outcome, WaitOutcome::Finished(GetJobResponse::Ok(job)) if !job.running));
    assert_eq!(double.requests::<StartJobRequest>().len(), 1);
}

request! { pub struct SudoRequest: GET "/user" [["token"], ["login"], ["sudo"]] {} }

#[tokio::test]
async fn only_an_option_sends_more_than_the_first_alternative() {
    for (options, sudo) in
        [(ClientOptions::default(), ""), (ClientOptions::default().with_all_credentials(), "bob")]
    {
        let script = Script::new(&["204"]);
        let client = script
            .client(options)
            .with_credential("login", Credential::basic("ada", "secret"))
            .with_credential("token", Credential::bearer("t"))
            .with_credential("sudo", Credential::header("sudo", "bob"));
        call(&client, &SudoRequest {}).await.unwrap();
        assert_eq!(script.sent("authorization"), ["Bearer t"]);
        assert_eq!(script.sent("sudo"), [sudo]);
    }
}
