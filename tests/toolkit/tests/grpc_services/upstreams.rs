//! Calling a gRPC service from a handler: pagers, erased errors and forwarding.

use std::time::Duration;

use crate::generated::catalog::catalog::{self, Client, InspectError, ListError};
use crate::generated::catalog::grpc::upstream::IncomingCall;
use crate::generated::catalog::grpc::{Call, CallError, Code, Failure, Request};
use crate::generated::catalog::types::catalog::{Query, Received, Titles};
use crate::generated::catalog::{DocumentedErrorEnum, documented_error, problem};
use crate::generated::office;

struct Upstream;

impl catalog::PartialHandlers for Upstream {
    async fn list(&self, call: Call, query: Query) -> Result<Titles, Failure<ListError>> {
        let (titles, next) = match query.page_token.as_str() {
            "" => ("a b", "empty"),
            "empty" => ("", "last"),
            "last" => (call.authorization().unwrap_or("c"), ""),
            "ping" => ("x", "pong"),
            "pong" => ("y", "ping"),
            _ => return Err(problem::NotFound::because("no such page").into()),
        };
        let titles =
            titles.split_whitespace().skip(query.skip.try_into()?).map(str::to_owned).collect();
        Ok(Titles { titles, next_page_token: next.to_owned() })
    }

    async fn inspect(&self, call: Call, _: Query) -> Result<Received, Failure<InspectError>> {
        let millis_left = call.time_left().map(|left| left.as_millis().try_into().unwrap());
        Ok(Received { token: call.authorization().map(str::to_owned), millis_left })
    }
}

impl documented_error::PartialHandlers for Upstream {}

/// Forwards a call to [`Upstream`] after a delay, using a client with its own token and timeout.
struct Backend(Duration);

impl catalog::PartialHandlers for Backend {
    async fn inspect(&self, call: Call, query: Query) -> Result<Received, Failure<InspectError>> {
        let client = Client::new(catalog::service(Upstream))
            .with_metadata("authorization", "Bearer backend")?
            .with_timeout(Duration::from_secs(20))
            .with_deadline_from(&call)
            .with_token_from(&call);
        tokio::time::sleep(self.0).await;
        match client.inspect(query).await {
            Ok(response) => Ok(response.into_inner()),
            Err(error) => Err(InspectError::Aborted(format!("{:?}", error.code()).into()).into()),
        }
    }
}

fn client() -> Client {
    Client::new(catalog::service(Upstream).into_channel())
}

fn query(token: &str) -> Query {
    Query { page_token: token.to_owned(), skip: 0 }
}

#[tokio::test]
async fn a_pager_follows_tokens_past_empty_pages_and_keeps_the_metadata() {
    let mut request = Request::new(query(""));
    request.metadata_mut().insert("authorization", "ada".parse().unwrap());
    let items = tokio::spawn(client().list_items(request).collect_all());
    assert_eq!(items.await.unwrap().unwrap(), ["a", "b", "ada"]);

    assert_eq!(client().list_pages(query("empty")).collect_all().await.unwrap().len(), 2);
}

#[tokio::test]
async fn a_pager_only_skips_on_its_first_page() {
    for (token, expected) in [("", &["b", "c"][..]), ("last", &[])] {
        let items = client().list_items(Query { skip: 1, ..query(token) });
        assert_eq!(items.collect_all().await.unwrap(), expected);
    }
}

#[tokio::test]
async fn an_endless_list_is_an_error() {
    let mut items = client().list_items(query("ping"));
    assert_eq!(items.next().await.unwrap().unwrap(), "x");
    assert_eq!(items.next().await.unwrap().unwrap(), "y");
    let error = items.next().await.unwrap().unwrap_err();
    assert_eq!(error.message(), "the server repeated a page token");
    assert!(items.next().await.is_none());

    let items = client().list_items(query("")).with_empty_page_limit(1);
    assert!(items.collect_all().await.unwrap_err().message().contains("empty pages"));
}

#[tokio::test]
async fn an_erased_error_is_only_recognized_by_its_own_contract() {
    let error = client().list_items(query("missing")).collect_all().await.unwrap_err();
    assert!(matches!(error.problem(), Some(ListError::NotFound(_))));
    assert!(DocumentedErrorEnum::from_error(&error).is_some());

    let text = error.to_string();
    let erased: CallError = error.erase();
    assert_eq!((erased.code(), erased.to_string()), (Code::NotFound, text));
    let DocumentedErrorEnum::NotFound(found) = DocumentedErrorEnum::from_error(&erased).unwrap();
    assert_eq!(found.message(), "no such page");
    // This contract declares `NotFound` too.
    assert!(office::DocumentedError::from_error(&erased).is_none());
}

#[tokio::test]
async fn the_callers_token_replaces_the_backends() {
    let anonymous = Client::new(catalog::service(Backend(Duration::ZERO)));
    let ada = anonymous.with_metadata("authorization", "Bearer ada").unwrap();
    for (client, expected) in [(anonymous, None), (ada, Some("Bearer ada"))] {
        assert_eq!(client.inspect(query("")).await.unwrap().get_ref().token.as_deref(), expected);
    }
}

#[tokio::test(start_paused = true)]
async fn the_upstream_gets_the_remaining_time_less_a_margin() {
    let client = Client::new(catalog::service(Backend(Duration::from_secs(1))));
    for (timeout, expected) in [(5, 3900), (50, 20_000), (u64::MAX, 20_000)] {
        let client = client.with_timeout(Duration::from_secs(timeout));
        assert_eq!(client.inspect(query("")).await.unwrap().get_ref().millis_left, Some(expected));
    }

    // Only the margin is left, so the call isn't sent and the handler can still respond.
    let client = client.with_timeout(Duration::from_millis(1050));
    let error = client.inspect(query("")).await.unwrap_err();
    assert_eq!((error.code(), error.message()), (Code::Aborted, "DeadlineExceeded"));
}

#[tokio::test]
async fn methods_keep_their_names() {
    let client = documented_error::Client::new(documented_error::service(Upstream));
    let errors = [
        client.with_deadline_from(query("")).await.unwrap_err(),
        client.with_token_from(query("")).await.unwrap_err(),
        client.documented_items(query("")).await.unwrap_err(),
        client.documented_items_(query("")).collect_all().await.unwrap_err(),
    ];
    assert_eq!(errors.map(|error| error.code()), [Code::Unimplemented; 4]);
}
