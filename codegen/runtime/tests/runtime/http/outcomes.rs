//! What a call returns: whole responses, the text of errors, and verdicts.

use super::bank::{
    BalanceRequest, BankError, CancelRequest, ChargeRequest, Script, TransferRequest,
};
use super::client::Client;
use super::operations::*;
use super::ping::PingResponse;
use super::{problem, types};
use counterpart::client::Verdict::{Final, OutcomeUnknown, ReadFirst, Repeat};
use counterpart::client::{self, Operation, TestDouble, Verdict};
use counterpart::server::Failure;
use http::Response;
use std::error::Error;
use std::task::{Context, Waker};
use std::time::Duration;

const DELETE: DeletePetRequest = DeletePetRequest { id: 1 };

fn response(status: u16, body: &'static str) -> Response<&'static str> {
    let head = Response::builder().status(status).header("content-type", "application/json");
    head.header("x-session", "s3cret").body(body).unwrap()
}

async fn failed_deletion(status: u16, body: &'static str) -> client::Error<DeletePetError> {
    let double = TestDouble::default();
    double.respond_with_http::<DeletePetRequest>(response(status, body));
    Client::new(double).named("pets").call(DELETE).await.unwrap_err()
}

#[tokio::test]
async fn a_reply_has_the_whole_response() {
    let double = TestDouble::default();
    let body = r#"{"id": 7, "running": true, "token": "s3cret"}"#;
    double.respond_with_http::<GetJobRequest>(response(200, body));
    let reply = Client::new(double).call(GetJobRequest { id: 7 }).reply().await.unwrap();
    assert_eq!(reply.headers()["x-session"], "s3cret");
    assert_eq!((reply.status().as_u16(), &reply.body()[..]), (200, body.as_bytes()));
    assert_eq!(
        format!("{reply:?}"),
        r#"Reply { status: 200, headers: ["content-type", "x-session"], body: 45 bytes, .. }"#
    );
    assert!(matches!(reply.into_value(), GetJobResponse::Ok(job) if job.id == 7));
}

#[tokio::test]
async fn an_error_keeps_a_response_that_is_documented_without_content() {
    let body = r#"{"message": "It was sold.", "token": "s3cret"}"#;
    let error = failed_deletion(410, body).await;
    assert!(matches!(error.problem(), Some(DeletePetError::Gone)));
    assert_eq!(error.headers().unwrap()["x-session"], "s3cret");
    assert_eq!(
        (error.status().unwrap().as_u16(), &error.body().unwrap()[..]),
        (410, body.as_bytes())
    );
    assert_eq!(error.server_message().unwrap(), "It was sold.");
    let debug = format!("{error:?}");
    assert!(
        debug.contains("x-session") && debug.contains("Final") && !debug.contains("s3cret"),
        "{debug}"
    );
    assert!(matches!(error.into_problem(), Ok(DeletePetError::Gone)));
}

#[tokio::test]
async fn the_text_names_the_call_and_quotes_the_server() {
    for (status, body, expected) in [
        (410, r#"{"message": "Sold."}"#, ": the server responded with 410 Gone: Sold."),
        (
            409,
            r#"{"code": "pet_busy", "status": 409, "detail": "It\neats."}"#,
            ": the server responded with 409 Conflict and the code `pet_busy`: It eats.",
        ),
        (
            402,
            r#"{"message": "Pay."}"#,
            ": the server responded with 402 Payment Required: Pay. (the contract does not \
             document the response 402 Payment Required)",
        ),
        (
            201,
            r#"{"message": "s3cret"}"#,
            " with an unknown outcome: the contract does not document the response 201 Created",
        ),
    ] {
        let error = failed_deletion(status, body).await;
        assert_eq!(
            error.to_string(),
            format!("pets: DeletePet (DELETE /v1/pets/{{id}}) failed{expected}")
        );
    }
    let text = failed_deletion(400, r#"{"detail": "No."}"#).await.to_string();
    assert!(
        text.contains("400 Bad Request violates the contract") && text.ends_with(": No."),
        "{text}"
    );
}

#[tokio::test(start_paused = true)]
async fn the_question_mark_keeps_the_text_and_the_cause() {
    let client = Script::new(&["broken"]).client();
    let expected = "bank: Cancel (DELETE /charges) failed after 3 attempts: no response arrived, \
                    but the server may have received the request";
    let function = async || -> Result<(), Box<dyn Error + Send + Sync>> {
        client.call(CancelRequest {}).await?;
        Ok(())
    };
    let error = function().await.unwrap_err();
    assert_eq!(error.to_string(), expected);
    assert_eq!(error.source().unwrap().to_string(), "the connection broke");
    let handler = async || -> Result<(), Failure<BankError>> {
        client.call(CancelRequest {}).await?;
        Ok(())
    };
    assert!(
        matches!(handler().await, Err(Failure::Internal(failure)) if failure.to_string() == expected)
    );
}

const NOT_DONE: bool = true;
const MAYBE_DONE: bool = false;

async fn check<Q>(request: Q, cases: &[(&[&'static str], Verdict, bool)])
where
    Q: Operation<Client = Client> + Clone,
    Q::Call: Future<Output = Result<PingResponse, client::Error<BankError>>>,
{
    for (steps, verdict, is_not_done) in cases {
        let error = Script::new(steps).client().call(request.clone()).await.unwrap_err();
        assert_eq!((error.verdict(), error.is_not_done()), (*verdict, *is_not_done), "{steps:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn verdicts_follow_the_contract_and_the_status() {
    let cases: &[(&[&str], Verdict, bool)] = &[
        (&["refused"], Repeat, NOT_DONE),
        (&["429"], Repeat, NOT_DONE),
        (&["503 busy"], Repeat, NOT_DONE),
        (&["503 interrupted"], Repeat, MAYBE_DONE),
        (&["409 stale"], ReadFirst, NOT_DONE),
        (&["412"], ReadFirst, NOT_DONE),
        (&["409 half_done"], ReadFirst, MAYBE_DONE),
        (&["401"], Final, NOT_DONE),
        (&["404"], Final, NOT_DONE),
        (&["500 aborted"], Final, NOT_DONE),
        (&["broken"], OutcomeUnknown, MAYBE_DONE),
        (&["silent"], OutcomeUnknown, MAYBE_DONE),
        (&["201"], OutcomeUnknown, MAYBE_DONE),
        (&["303"], OutcomeUnknown, MAYBE_DONE),
        (&["408"], OutcomeUnknown, MAYBE_DONE),
        (&["500"], OutcomeUnknown, MAYBE_DONE),
        (&["503"], OutcomeUnknown, MAYBE_DONE),
        (&["504"], OutcomeUnknown, MAYBE_DONE),
        (&["500 lost"], OutcomeUnknown, MAYBE_DONE),
        // Without its code, this may be `half_done`.
        (&["409"], OutcomeUnknown, MAYBE_DONE),
        (&["503 interrupted", "404"], OutcomeUnknown, MAYBE_DONE),
    ];
    check(ChargeRequest {}, cases).await;
    let reading: &[(&[&str], Verdict, bool)] =
        &[(&["broken"], Repeat, MAYBE_DONE), (&["500"], Final, MAYBE_DONE)];
    check(BalanceRequest {}, reading).await;
}

#[tokio::test(start_paused = true)]
async fn verdicts_count_earlier_attempts() {
    let cases: &[(&[&str], Verdict, bool)] = &[
        (&["silent", "404"], OutcomeUnknown, MAYBE_DONE),
        (&["504", "409 stale"], OutcomeUnknown, MAYBE_DONE),
        (&["broken", "refused"], Repeat, MAYBE_DONE),
        (&["429", "refused", "404"], Final, NOT_DONE),
    ];
    check(CancelRequest {}, cases).await;
}

#[tokio::test(start_paused = true)]
async fn a_generated_key_does_not_protect_the_next_call() {
    for (key, verdict) in [(None, OutcomeUnknown), (Some("mine".to_owned()), Repeat)] {
        let cases: &[(&[&str], Verdict, bool)] = &[
            (&["broken", "429"], verdict, MAYBE_DONE),
            (&["503 interrupted"], verdict, MAYBE_DONE),
            (&["429"], Repeat, NOT_DONE),
        ];
        check(TransferRequest { key }, cases).await;
    }
}

#[tokio::test(start_paused = true)]
async fn a_call_that_has_started_can_still_return_its_reply() {
    let client = Script::new(&["silent", "404"]).client();
    let mut started = client.call(CancelRequest {});
    assert!(
        std::pin::Pin::new(&mut started).poll(&mut Context::from_waker(Waker::noop())).is_pending()
    );
    assert_eq!(started.reply().await.unwrap_err().verdict(), OutcomeUnknown);
}

#[tokio::test(start_paused = true)]
async fn a_test_double_sends_typed_responses_with_their_header_fields() {
    let double = TestDouble::default();
    let client = Client::new(double.clone());
    let body = types::StoredPet { id: 7, name: "Rex".to_owned() };
    double.respond_with::<GetPetRequest>(&GetPetResponse::Ok {
        etag: Some("v1".to_owned()),
        counts: None,
        body,
    });
    for _ in 0..2 {
        let response = client.call(GetPetRequest { id: 7, if_none_match: None }).await.unwrap();
        assert!(
            matches!(response, GetPetResponse::Ok { etag: Some(etag), body, .. } if etag == "v1" && body.id == 7)
        );
    }

    let overloaded = problem::Overloaded { detail: "Later.".to_owned(), retry_after: Some(7) };
    double.respond_with::<DeletePetRequest>(&DeletePetError::Overloaded(overloaded));
    let error = client.call(DELETE).await.unwrap_err();
    assert!(matches!(error.problem(), Some(DeletePetError::Overloaded(_))), "{error:?}");
    assert_eq!(error.retry_after(), Some(Duration::from_secs(7)));
}
