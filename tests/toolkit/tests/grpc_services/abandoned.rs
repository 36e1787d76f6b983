//! Handlers whose caller disconnects, or whose deadline expires.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use futures_util::FutureExt as _;
use tokio::time::sleep;

use crate::generated::catalog::bank::{self, Client};
use crate::generated::catalog::grpc::{
    self, Call, Code, Failure, Receiver, Responses, StatusError,
};
use crate::generated::catalog::types::catalog::Entry;
use crate::logs::Logs;
use crate::retries::entry;

type Outcome = Result<Entry, Failure<StatusError>>;
type Ending = Result<(), Failure<StatusError>>;

/// The time between a handler's two steps.
const PAUSE: Duration = Duration::from_secs(1);
const CANCELLED: &str = "may be half done";

/// Every handler debits, waits, and credits.
#[derive(Clone, Default)]
struct Bank(Arc<Mutex<Vec<&'static str>>>);

impl Bank {
    fn client(&self) -> Client<grpc::Server<bank::Routes<Self>>> {
        Client::new(bank::service(self.clone()))
    }

    fn count(&self, step: &str) -> usize {
        self.0.lock().unwrap().iter().filter(|done| **done == step).count()
    }
}

impl bank::Handlers for Bank {
    async fn transfer(&self, call: Call, entry: Entry) -> Outcome {
        if entry.text == "long poll" {
            call.cancel_when_abandoned();
        }
        self.0.lock().unwrap().push("debit");
        sleep(PAUSE).await;
        match entry.text.as_str() {
            "hang" => sleep(600 * PAUSE).await,
            "late long poll" => {
                call.cancel_when_abandoned();
                sleep(PAUSE).await;
            }
            "fail" => return Err("the disk is full".into()),
            "panic" => panic!("out of money"),
            _ => {}
        }
        self.0.lock().unwrap().push("credit");
        Ok(entry)
    }

    async fn total(&self, call: Call, entry: Entry) -> Outcome {
        self.transfer(call, entry).await
    }

    async fn find(&self, call: Call, entry: Entry) -> Outcome {
        self.transfer(call, entry).await
    }

    async fn settle(
        &self,
        call: Call,
        mut entries: Receiver<Entry>,
        replies: Responses<'_, Entry>,
    ) -> Ending {
        let entry = entries.message().await?.unwrap_or_default();
        if entry.text != "unread end" {
            entries.message().await?;
        }
        if entry.text == "open late" {
            self.transfer(call.clone(), entry.clone()).await?;
        }
        if entry.text.starts_with("open") {
            replies.open();
        }
        self.transfer(call, entry).await.map(drop)
    }

    async fn audit(&self, call: Call, entry: Entry, _: Responses<'_, Entry>) -> Ending {
        self.transfer(call, entry).await.map(drop)
    }
}

/// Starts a call in this process, and drops it once its handler waits.
fn leave(call: impl Future) {
    assert!(tokio::task::unconstrained(call).now_or_never().is_none());
}

#[tokio::test(start_paused = true)]
async fn reads_and_long_polls_end_with_their_call() {
    let logs = Logs::capture();
    let bank = Bank::default();
    let client = bank.client();
    leave(client.total(entry("")));
    leave(client.find(entry("")));
    leave(client.audit(entry("")));
    leave(client.transfer(entry("long poll")));
    leave(client.transfer(entry("late long poll")));

    sleep(100 * PAUSE).await;
    assert_eq!((bank.count("debit"), bank.count("credit"), logs.count(CANCELLED)), (5, 0, 0));
}

#[tokio::test(start_paused = true)]
async fn an_abandoned_write_has_five_minutes() {
    let logs = Logs::capture();
    let bank = Bank::default();
    leave(bank.client().transfer(entry("hang")));

    sleep(299 * PAUSE).await;
    assert_eq!(logs.count(CANCELLED), 0);
    sleep(2 * PAUSE).await;
    assert_eq!(logs.count(CANCELLED), 1);
    sleep(1000 * PAUSE).await;
    assert_eq!(bank.count("credit"), 0);
}

#[tokio::test(start_paused = true)]
async fn a_response_stream_is_a_write_from_the_end_of_its_request_until_it_starts() {
    for (text, credits) in [("", 2), ("open", 0), ("unread end", 0)] {
        let bank = Bank::default();
        let entries = || tokio_stream::once(entry(text));
        let disconnecting = bank.client();
        drop(tokio::time::timeout(PAUSE / 10, disconnecting.settle(entries())).await);
        let expiring = bank.client().with_timeout(PAUSE / 10).settle(entries()).await;

        sleep(2 * PAUSE).await;
        assert_eq!((bank.count("debit"), bank.count("credit")), (2, credits), "{text}");
        drop(expiring);
    }
}

#[tokio::test(start_paused = true)]
async fn a_caller_can_drop_a_response_stream_that_opens_last() {
    let bank = Bank::default();
    bank.client().settle(tokio_stream::once(entry(""))).await.unwrap();
    assert_eq!(bank.count("credit"), 1);

    let failed = bank.client().settle(tokio_stream::once(entry("fail"))).await;
    assert_eq!(failed.unwrap_err().code(), Code::Internal);
}

#[tokio::test(start_paused = true)]
async fn an_abandoned_write_is_dropped_at_its_first_wait_after_it_opens() {
    let bank = Bank::default();
    let client = bank.client();
    drop(
        tokio::time::timeout(PAUSE / 10, client.settle(tokio_stream::once(entry("open late"))))
            .await,
    );

    sleep(10 * PAUSE).await;
    assert_eq!((bank.count("debit"), bank.count("credit")), (2, 1));
}

#[tokio::test(start_paused = true)]
async fn a_full_backlog_only_refuses_new_calls_of_its_method() {
    let logs = Logs::capture();
    let bank = Bank::default();
    let client = bank.client();
    for _ in 0..1000 {
        leave(client.transfer(entry("")));
    }
    assert_eq!(client.transfer(entry("")).await.unwrap_err().code(), Code::Unavailable);
    assert_eq!((bank.count("debit"), logs.count("limit=1000")), (1000, 1));
    client.settle(tokio_stream::once(entry(""))).await.unwrap();

    sleep(PAUSE).await;
    client.transfer(entry("")).await.unwrap();
    assert_eq!((bank.count("credit"), logs.count(CANCELLED)), (1002, 0));
}

#[tokio::test(start_paused = true)]
async fn the_failure_of_an_abandoned_write_is_logged() {
    let logs = Logs::capture();
    let client = Bank::default().client();
    leave(client.transfer(entry("fail")));
    leave(client.transfer(entry("panic")));

    sleep(2 * PAUSE).await;
    assert_eq!((logs.count("the disk is full"), logs.count("out of money")), (1, 1));
}
