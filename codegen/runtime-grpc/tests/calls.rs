//! Calls of a small contract, written by hand in the macros of generated code, for cases that no
//! method of `plugin` has.

#![expect(clippy::panic, reason = "a test that cannot go on fails")]

use std::pin::Pin;
use std::time::Duration;

use futures_core::Stream;
use prost::Message;
use tonic::{Code, Request, Status};

use counterpart_grpc::{
    Call, CallError, Inbound, Interrupted, MethodError, Outcome, Problem, ResponseBody,
    RetryPolicy, Sender, client, server,
};

#[derive(Clone, PartialEq, Message)]
pub struct Fault {
    #[prost(int32, tag = "1")]
    code: i32,
    #[prost(string, tag = "2")]
    message: String,
    #[prost(bool, tag = "3")]
    retryable: bool,
    #[prost(message, optional, tag = "4")]
    retry_after: Option<prost_types::Duration>,
    #[prost(int32, tag = "5")]
    outcome: i32,
    #[prost(string, repeated, tag = "6")]
    lines: Vec<String>,
}

#[derive(Clone, PartialEq, Message)]
pub struct Number {
    #[prost(uint32, tag = "1")]
    value: u32,
}

mod code {
    counterpart_grpc::codes! {
        /// Busy.
        BUSY "BUSY" = 1, status 14, retry IfUnchanged;
        /// Late.
        TIMEOUT "TIMEOUT" = 2, status 4, retry Reads;
        /// Cancelled.
        CANCELLED "CANCELLED" = 3, status 1, retry Never;
        /// Broken.
        INTERNAL "INTERNAL" = 4, status 13, retry Always;
    }
}

mod method {
    use super::code;

    counterpart_grpc::methods! {
        "test.v1.Test" in "test.example"
        /// Counts.
        COUNT "Count" ("count", 1, 0) Mutate within 5 [BUSY, TIMEOUT, CANCELLED, INTERNAL];
        /// Looks.
        LOOK "Look" ("look", 1, 0) Read within 5 [TIMEOUT, CANCELLED, INTERNAL];
    }
}

counterpart_grpc::detail! {
    Fault = "type.googleapis.com/test.v1.Fault" {
        code, message, retryable, retry_after,
        outcome { NothingChanged = 1, PartlyChanged = 2, Unknown = 3 },
        lists [lines]
    }
}

counterpart_grpc::problem! { Busy = BUSY in Fault, retryable { lines: Vec<String>, } }
counterpart_grpc::problem! { Timeout = TIMEOUT in Fault { lines: Vec<String>, } }
counterpart_grpc::problem! { Cancelled = CANCELLED in Fault { lines: Vec<String>, } }
counterpart_grpc::problem! { Internal = INTERNAL in Fault { lines: Vec<String>, } }

counterpart_grpc::errors! {
    CountError of method::COUNT, Fault {
        Busy(Busy),
        Timeout(Timeout),
        Cancelled(Cancelled),
        Internal(Internal),
    }
}

counterpart_grpc::errors! {
    LookError of method::LOOK, Fault { Timeout(Timeout), Cancelled(Cancelled), Internal(Internal), }
}

counterpart_grpc::widens! { CountError { LookError(Timeout, Cancelled, Internal), } }

/// Returns a problem from a handler, and the error that a client receives for it.
async fn round_trip(problem: CountError) -> CountError {
    let handler = |_: Call, _: Number| async { Err::<Number, _>(problem) };
    let request = Request::new(Inbound::from(Ok(Number { value: 1 })));
    let status = server::unary(request, handler).await.expect_err("the handler fails");
    let sent = |_: Request<Number>| async { Err::<tonic::Response<Number>, Status>(status) };
    match client::unary::<_, _, CountError, _>(None, Number { value: 1 }, sent).await {
        Err(CallError::Problem(problem)) => problem,
        other => panic!("{other:?}"),
    }
}

fn busy(retryable: bool, outcome: Outcome) -> CountError {
    let wait = Some(Duration::from_millis(5));
    Busy { retryable, retry_after: wait, ..Busy::new(outcome, "busy") }.into()
}

#[tokio::test]
async fn problems_are_received_as_they_were_sent() {
    for problem in
        [busy(true, Outcome::NothingChanged), Internal::new(Outcome::Unknown, "broken").into()]
    {
        // `INTERNAL` may always be retried, so the problem has no field for it.
        assert_eq!(round_trip(problem.clone()).await, problem);
    }
}

#[test]
fn what_may_be_retried_is_the_contracts_to_say() {
    assert!(busy(true, Outcome::NothingChanged).is_retryable());
    assert!(!busy(false, Outcome::NothingChanged).is_retryable());
    assert!(!busy(true, Outcome::PartlyChanged).is_retryable());
    assert!(CountError::from(Internal::new(Outcome::Unknown, "")).is_retryable());
    let late = Timeout::new(Outcome::Unknown, "late");
    assert!(LookError::from(late.clone()).is_retryable());
    assert!(!CountError::from(late).is_retryable());
}

#[tokio::test]
async fn retries_that_the_contract_forbids_are_not_sent() {
    let arrived = round_trip(busy(true, Outcome::PartlyChanged)).await;
    assert_eq!(arrived, busy(false, Outcome::PartlyChanged));
}

#[test]
fn an_interruption_is_a_problem() {
    let gone = CountError::from(Interrupted::Cancelled);
    assert_eq!((gone.code().name, gone.outcome()), ("CANCELLED", Outcome::Unknown));
    let gone = LookError::from(Interrupted::Cancelled);
    assert_eq!((gone.code().name, gone.outcome()), ("CANCELLED", Outcome::NothingChanged));
}

#[test]
fn a_smaller_error_is_part_of_a_larger_one() {
    fn look() -> Result<(), LookError> {
        Err(Cancelled::new(Outcome::NothingChanged, "stop"))?
    }
    fn count() -> Result<(), CountError> {
        look()?;
        Ok(())
    }
    let error = count().expect_err("it was cancelled");
    assert_eq!((error.code().name, error.to_string()), ("CANCELLED", "CANCELLED: stop".to_owned()));
    assert_eq!(Cancelled::CODE.number, 3);
}

#[tokio::test]
async fn calls_are_repeated_while_the_contract_allows_it() {
    let attempts = |outcome: Outcome| async move {
        let mut made = 0;
        let run = RetryPolicy::default().run(|| {
            made += 1;
            async move { Err::<(), _>(CallError::Problem(busy(true, outcome))) }
        });
        run.await.expect_err("it stays busy");
        made
    };
    assert_eq!(attempts(Outcome::NothingChanged).await, 3);
    assert_eq!(attempts(Outcome::Unknown).await, 1);
}

async fn collected(mut body: ResponseBody<Number>) -> Vec<Result<Number, Status>> {
    let mut messages = Vec::new();
    while let Some(next) =
        std::future::poll_fn(|context| Pin::new(&mut body).poll_next(context)).await
    {
        messages.push(next);
    }
    messages
}

type Counting = Pin<Box<dyn Future<Output = Result<(), CountError>> + Send>>;

fn counted(
    body: impl FnOnce(Call, Number, Sender<Number>) -> Counting,
) -> Result<tonic::Response<ResponseBody<Number>>, Status> {
    server::stream(Request::new(Inbound::from(Ok(Number { value: 3 }))), body)
}

#[tokio::test]
async fn a_stream_ends_with_its_handler_even_if_a_sender_is_left() {
    let (keep, kept) = tokio::sync::oneshot::channel();
    let answer = counted(|_, request, sender| {
        Box::pin(async move {
            for value in 0..request.value {
                sender.send(Number { value }).await?;
            }
            drop(keep.send(sender));
            Ok(())
        })
    });
    let messages = answer.expect("a stream").into_inner();
    let messages = collected(messages).await;
    assert_eq!(
        messages.into_iter().map(|next| next.map(|next| next.value).ok()).collect::<Vec<_>>(),
        [Some(0), Some(1), Some(2)]
    );
    drop(kept.await.expect("the handler kept it"));
}

#[tokio::test]
async fn a_stream_ends_with_the_problem_of_its_handler() {
    let answer = counted(|_, _, sender| {
        Box::pin(async move {
            sender.send(Number { value: 1 }).await?;
            Err(busy(false, Outcome::PartlyChanged))
        })
    });
    let messages = answer.expect("a stream").into_inner();
    let messages = collected(messages).await;
    let codes: Vec<_> = messages.iter().map(|next| next.as_ref().err().map(Status::code)).collect();
    assert_eq!(codes, [None, Some(Code::Unavailable)]);
}

#[tokio::test]
async fn undecodable_requests_are_internal_errors_if_the_method_lists_no_invalid_request() {
    let broken = Number::decode(&[0xff][..]).expect_err("half a number");
    let handler = |_: Call, _: Number| async { Ok::<_, LookError>(Number { value: 1 }) };
    let status = server::unary(Request::new(Inbound::from(Err(broken))), handler)
        .await
        .expect_err("nothing to read");
    assert_eq!(status.code(), Code::Internal);
}
