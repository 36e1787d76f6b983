//! Calls with multipart bodies and with events.

use std::time::Duration;

use axum::http::Response;
use counterpart::Body;
use counterpart::client::CallOptions;
use futures_util::{StreamExt, stream};
use tokio::time::Instant;

use super::kennel::prelude::*;
use super::{Dog, client};

#[tokio::test]
async fn a_multipart_body_is_an_argument() {
    let (client, double) = client();
    double.succeed::<PostPhotoRequest>(());
    client.post_photo(PostPhotoBodyMultipart::new("PNG".into()).with_title("Rex")).await.unwrap();

    let request = double.requests::<PostPhotoRequest>().remove(0);
    let body = std::str::from_utf8(request.body()).unwrap();
    assert!(body.contains("\r\n\r\nPNG\r\n") && body.contains("\r\n\r\nRex\r\n"), "{body}");
}

#[tokio::test(start_paused = true)]
async fn events_resume_after_an_id_and_a_silent_stream_ends() {
    let (client, double) = client();
    let first = Ok::<_, std::io::Error>("data: {\"name\":\"Rex\"}\n\n".into());
    let body = Body::from_stream(stream::iter([first]).chain(stream::pending()));
    let response = Response::builder().header("content-type", "text/event-stream");
    double.respond_with_http::<WatchBarksRequest>(response.body(body).unwrap());

    let options = CallOptions::default().last_event_id(Some("7"));
    let mut barks = client.watch_barks().with_options(options).await.unwrap();
    assert_eq!(double.requests::<WatchBarksRequest>()[0].headers()["last-event-id"], "7");
    assert_eq!(barks.next().await.unwrap().unwrap().data, Dog::new("Rex"));

    let start = Instant::now();
    barks.next().await.unwrap().unwrap_err();
    assert_eq!(start.elapsed(), Duration::from_mins(5));
}
