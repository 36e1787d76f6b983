//! The method `wait` of a call that starts long-running work.

use counterpart::client::{ErrorKind, Verdict, WaitOutcome};

use super::client;
use super::kennel::prelude::*;
use super::kennel::types::Bath;

#[tokio::test(start_paused = true)]
async fn a_wait_goes_on_after_an_error_without_starting_the_work_again() {
    let (client, double) = client();
    double.succeed::<BatheRequest>(Bath::new("b1", true));
    double.respond_with::<GetBathRequest>(&GetBathError::NotFound);
    for is_running in [true, true, true, true, false] {
        double.succeed::<GetBathRequest>(Bath::new("b1", is_running));
    }
    let mut waiting = client.bathe().wait_(true).with_header("x-tenant", "acme").wait();

    let error = (&mut waiting).await.unwrap_err();
    assert!(error.verdict() == Verdict::OutcomeUnknown && !error.is_not_done());
    assert_eq!(error.erase().problem(), Some(&GetBathError::NotFound));
    assert_eq!(waiting.poll_request().unwrap().id, "b1");

    assert_eq!((&mut waiting).await.unwrap_err().kind(), ErrorKind::TimedOut);

    let outcome = waiting.await.unwrap();
    assert!(matches!(outcome, WaitOutcome::Finished(Bath { running: false, .. })), "{outcome:?}");
    assert_eq!(double.requests::<BatheRequest>().len(), 1);
    assert_eq!(double.requests::<GetBathRequest>()[5].headers()["x-tenant"], "acme");
}

#[tokio::test(start_paused = true)]
async fn conditions_and_the_key_belong_to_the_request_that_starts_the_work() {
    let (client, double) = client();
    double.succeed::<BatheRequest>(Bath::new("b1", true));
    double.succeed::<GetBathRequest>(Bath::new("b1", false));
    let call = client.bathe().with_header("if-none-match", "*").with_header("idempotency-key", "k");
    call.wait().await.unwrap();

    for name in ["if-none-match", "idempotency-key"] {
        assert!(double.requests::<BatheRequest>()[0].headers().contains_key(name), "{name}");
        assert!(!double.requests::<GetBathRequest>()[0].headers().contains_key(name), "{name}");
    }
}
