//! Streams in either direction: their end, their errors, and cancellation.

use std::error::Error;
use std::io;
use std::time::Duration;

use crate::generated::services::grpc::{CallError, Code, Messages, MethodError, try_request};
use crate::generated::services::shop::ListError;
use crate::generated::services::types::shop::v1::Item;
use counterpart_test_support::wait::eventually;
use tokio::sync::mpsc;
use tokio_stream::StreamExt;
use tokio_stream::wrappers::ReceiverStream;

use crate::shop::{Shop, item};

/// The number of messages before an error, and that error.
async fn until_error<E: MethodError>(mut messages: Messages<Item, E>) -> (usize, CallError<E>) {
    let mut count = 0;
    loop {
        match messages.next().await.expect("the stream ends with an error") {
            Ok(_) => count += 1,
            Err(error) => return (count, error),
        }
    }
}

#[tokio::test]
async fn a_response_stream_has_headers_messages_and_trailers() {
    let client = Shop::default().connect().await;
    for name in ["early", "late"] {
        for count in [0, 1, 100] {
            let (headers, mut messages, _) =
                client.list(item(name, count)).await.unwrap().into_parts();
            assert_eq!(headers.get("header").unwrap(), "first", "{name} {count}");
            let counts: Vec<i32> =
                (&mut messages).map(|message| message.unwrap().count).collect().await;
            assert_eq!(counts, (0..count).collect::<Vec<_>>());
            assert_eq!(messages.trailers().await.unwrap().unwrap().get("trailer").unwrap(), "last");
        }
    }
}

#[tokio::test]
async fn an_error_follows_the_messages_before_it() {
    let client = Shop::default().connect().await;
    assert!(matches!(
        client.list(item("closed", 0)).await,
        Err(CallError::Problem(ListError::Closed(_)))
    ));
    for count in [1, 100] {
        let (received, error) =
            until_error(client.list(item("closed", count)).await.unwrap().into_inner()).await;
        assert!(matches!(error, CallError::Problem(ListError::Closed(_))));
        assert_eq!(i32::try_from(received), Ok(count));
    }
    let (received, error) =
        until_error(client.list(item("panic", 100)).await.unwrap().into_inner()).await;
    assert_eq!((received, error.code()), (100, Code::Internal));
}

#[tokio::test]
async fn a_deadline_ends_a_stream_on_both_sides() {
    let shop = Shop::default();
    let client = shop.client().with_timeout(Duration::from_millis(200));
    let messages = client.list(item("forever", 0)).await.unwrap().into_inner();
    eventually("the handler is dropped although nobody reads", async || shop.ended() == 1).await;
    assert_eq!(until_error(messages).await.1.code(), Code::DeadlineExceeded);
}

#[tokio::test]
async fn a_duplex_call_begins_before_its_first_message() {
    let shop = Shop::default();
    let (requests, sent) = mpsc::channel(1);
    let mut responses =
        shop.connect().await.trade(ReceiverStream::new(sent)).await.unwrap().into_inner();
    for count in 0..3 {
        requests.send(item("a", count)).await.unwrap();
        assert_eq!(responses.message().await.unwrap(), Some(item("a", count)));
    }
    drop(requests);
    assert_eq!(responses.message().await.unwrap(), None);
    assert_eq!(shop.complete(), 1);
}

#[tokio::test]
async fn each_message_of_a_request_stream_is_validated() {
    let shop = Shop::default();
    let client = shop.connect().await;
    let requests = || tokio_stream::iter([item("a", 1), item("b", -1), item("c", 1)]);
    assert_eq!(client.stock(requests()).await.unwrap_err().code(), Code::InvalidArgument);
    assert_eq!(shop.messages(), 1);
    let (received, error) = until_error(client.trade(requests()).await.unwrap().into_inner()).await;
    assert_eq!((received, error.code()), (1, Code::InvalidArgument));
}

#[tokio::test]
async fn dropping_a_response_stream_drops_the_handler() {
    let shop = Shop::default();
    let client = shop.connect().await;
    drop(client.list(item("forever", 0)).await.unwrap());
    eventually("the handler of `List` is dropped", async || shop.ended() == 1).await;
    drop(client.trade(tokio_stream::pending()).await.unwrap());
    eventually("the handler of `Trade` is dropped", async || shop.ended() == 2).await;
    assert_eq!(shop.complete(), 0);
}

#[tokio::test]
async fn a_cancelled_upload_is_never_taken_for_a_complete_one() {
    let shop = Shop::default();
    let client = shop.connect().await;
    for round in 1..=20 {
        let upload =
            client.stock(tokio_stream::iter([item("a", 1)]).chain(tokio_stream::pending()));
        tokio::select! {
            response = upload => panic!("{response:?}"),
            () = eventually("the first message arrives", async || shop.messages() == round) => {}
        }
        eventually("the handler ends", async || shop.ended() == round).await;
    }
    assert_eq!(shop.complete(), 0);
}

#[tokio::test]
async fn a_failed_source_cancels_its_upload() {
    let shop = Shop::default();
    let client = shop.connect().await;
    let complete = tokio_stream::iter([Ok::<_, io::Error>(item("a", 1)), Ok(item("b", 1))]);
    assert_eq!(client.stock(try_request(complete)).await.unwrap().into_inner().count, 2);

    for before in [0, 1, 1000] {
        let failing = || {
            let items = std::iter::repeat_with(|| Ok(item("a", 1))).take(before);
            try_request(tokio_stream::iter(items.chain([Err(io::Error::other("a bad disk"))])))
        };
        let traded = match client.trade(failing()).await {
            Ok(response) => until_error(response.into_inner()).await.1,
            Err(error) => error,
        };
        let errors = [
            traded.erase(),
            client.stock(failing()).await.unwrap_err().erase(),
            shop.client().stock(failing()).await.unwrap_err().erase(),
        ];
        for error in errors {
            assert_eq!(error.code(), Code::Cancelled, "{before}: {error}");
            assert_eq!(error.source().unwrap().to_string(), "a bad disk");
        }
    }
    assert_eq!(shop.complete(), 1);
}

#[tokio::test(start_paused = true)]
async fn the_send_queue_is_limited_by_bytes_and_by_messages() {
    for (bytes, queued) in [(0, 16), (300 << 10, 3), (3 << 20, 1)] {
        let shop = Shop::default();
        let request = Item { picture: vec![0; bytes], ..item("", 20) };
        let messages = shop.client().list(request).await.unwrap().into_inner();
        tokio::time::sleep(Duration::from_secs(1)).await;
        assert_eq!(shop.messages(), queued);
        assert_eq!(messages.map(Result::unwrap).fold(0, |count, _| count + 1).await, 20);
    }
}

#[tokio::test]
async fn paused_readers_do_not_stall_their_connection() {
    const STREAMS: usize = 4;
    let shop = Shop::default();
    let client = shop.connect().await;
    let mut paused = Vec::new();
    for _ in 0..STREAMS {
        let request = Item { picture: vec![0; 1 << 20], ..item("", 100) };
        paused.push(client.list(request).await.unwrap());
    }
    // A stream's window holds two messages, and its queue one. Together, the windows exceed tonic's
    // default for a connection.
    eventually("the windows are full", async || shop.messages() >= 3 * STREAMS).await;

    let request = Item { picture: vec![0; 3 << 20], ..item("tea", 1) };
    assert_eq!(client.get(request.clone()).await.unwrap().into_inner(), request);
}
