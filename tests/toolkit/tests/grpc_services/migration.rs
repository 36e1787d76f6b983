//! Handlers in tonic's style: when their headers are sent, and why their statuses are masked.

use std::sync::Arc;

use tokio::task::yield_now;

use crate::generated::catalog::grpc::{Call, Code, Failure, Responses, Status, StatusError};
use crate::generated::catalog::journal::{self, Client};
use crate::generated::catalog::types::catalog::Entry;
use crate::logs::Logs;
use crate::retries::entry;
use crate::shop::{Shop, order};

struct Migrated;

impl journal::PartialHandlers for Migrated {
    async fn put(&self, _: Call, request: Entry) -> Result<Entry, Failure<StatusError>> {
        let mut status = Status::unavailable("the store is down");
        if request.text == "a source" {
            status.set_source(Arc::new(std::fmt::Error));
        } else {
            status.metadata_mut().insert("retry-after", 1.into());
        }
        Err(status.into())
    }

    async fn watch(
        &self,
        call: Call,
        request: Entry,
        entries: Responses<'_, Entry>,
    ) -> Result<(), Failure<StatusError>> {
        yield_now().await;
        if request.text == "missing" {
            return Err(Status::not_found("no such feed").into());
        }

        let set_headers = || {
            call.edit_headers(|headers| headers.insert("revision", 7.into()));
            call.edit_headers(|headers| headers.insert("shard", 1.into()));
        };
        if request.text == "late" {
            entries.open();
            set_headers();
        } else {
            set_headers();
            entries.open();
        }
        match request.text.as_str() {
            "quiet" => std::future::pending().await,
            "broken" => Err(Status::aborted("the feed broke").into()),
            _ => Ok(()),
        }
    }
}

#[tokio::test]
async fn a_handler_can_check_then_open_then_wait() {
    let logs = Logs::capture();
    let client = Client::new(journal::service(Migrated));
    assert_eq!(client.watch(entry("missing")).await.unwrap_err().code(), Code::NotFound);

    let quiet = client.watch(entry("quiet")).await.unwrap();
    assert_eq!(quiet.metadata().get("revision").unwrap(), "7");

    let mut broken = client.watch(entry("broken")).await.unwrap().into_inner();
    assert_eq!(broken.message().await.unwrap_err().code(), Code::Aborted);
    assert_eq!(logs.count("too late"), 0);
}

#[tokio::test]
async fn late_headers_become_trailers_with_one_warning() {
    let logs = Logs::capture();
    let response = Client::new(journal::service(Migrated)).watch(entry("late")).await.unwrap();
    let trailers = response.into_inner().trailers().await.unwrap().unwrap();
    assert_eq!(trailers.get("revision").unwrap(), "7");
    assert_eq!((logs.count("too late"), logs.count(file!())), (1, 1));
}

#[tokio::test]
async fn the_log_says_why_a_status_was_masked() {
    let logs = Logs::capture();
    let client = Client::new(journal::service(Migrated));
    for cause in ["a source", "metadata"] {
        assert_eq!(client.put(entry(cause)).await.unwrap_err().code(), Code::Internal);
        assert_eq!(logs.count(&format!("because a `Status` with {cause}")), 1);
    }

    Shop::default().client().buy(order("unlisted status")).await.unwrap_err();
    assert_eq!(logs.count("matches none of the method's errors"), 1);
}
