//! Transfers a 30 MB file over HTTP at a distance, with each side's default connection settings.
//!
//! A generated server is compared with axum, and a generated client with reqwest. The other end of
//! the connection is always handwritten.

mod files {
    include!(concat!(env!("OUT_DIR"), "/files/mod.rs"));
}

use std::future::pending;

use axum::body::Bytes;
use counterpart::Body;
use counterpart::client::ReqwestTransport;
use counterpart::server::{Options, serve};
use reqwest::ClientBuilder;
use reqwest::header::CONTENT_TYPE;
use tokio_stream::{Stream, StreamExt};

use self::files::prelude::*;
use crate::distance::{self, Direction, elapsed};
use crate::measure::{Budget, Comparison, compare_rounds};
use crate::{Case, Fallible};

const LENGTH: i32 = 30_000_000;

/// Each HTTP version, with the settings that make reqwest use it.
const VERSIONS: &[(&str, Configure)] = &[
    ("HTTP/1", ClientBuilder::http1_only),
    #[cfg(reqwest_http2)]
    ("HTTP/2", ClientBuilder::http2_prior_knowledge),
];

type Configure = fn(ClientBuilder) -> ClientBuilder;

/// The end of the connection that's generated.
#[derive(Clone, Copy)]
enum End {
    Server,
    Client,
}

pub(crate) fn cases() -> Vec<Case> {
    let mut cases: Vec<Case> = Vec::new();
    for (end, peer) in [(End::Server, "axum"), (End::Client, "reqwest")] {
        for &(version, configure) in VERSIONS {
            for (direction, name) in Direction::ALL {
                let name = format!("{version} {name}, 30 MB at 30 ms, elapsed, against {peer}");
                let measure = move |budget| {
                    measure(end, configure, direction, budget).map_err(|error| error.to_string())
                };
                cases.push((name, Some(1.1), Box::new(measure)));
            }
        }
    }
    cases
}

fn measure(
    end: End,
    configure: Configure,
    direction: Direction,
    budget: Budget,
) -> Fallible<Comparison> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let file = Bytes::from(vec![b'x'; LENGTH.try_into()?]);
    let our_url = runtime.block_on(serve_generated(file.clone()))?;
    let their_url = runtime.block_on(serve_by_hand(file.clone()))?;

    let builder = || configure(reqwest::Client::builder().no_proxy());
    let http = builder().build()?;
    let client = Client::new(ReqwestTransport::with_builder(builder(), &their_url)?);
    let by_hand = async |base: &str| {
        let url = format!("{base}/file");
        match direction {
            Direction::Download => Ok(count(http.get(url).send().await?.bytes_stream()).await?),
            Direction::Upload => {
                let request = http.post(url).header(CONTENT_TYPE, "application/octet-stream");
                Ok(request.body(file.clone()).send().await?.text().await?.parse()?)
            }
        }
    };
    let ours = async || match (end, direction) {
        (End::Server, _) => by_hand(&our_url).await,
        (End::Client, Direction::Download) => Ok(count(client.download().await?).await?),
        (End::Client, Direction::Upload) => Ok(client.upload(Body::from(file.clone())).await?),
    };
    Ok(compare_rounds(budget.rounds, 1, &mut |_| elapsed(&runtime, LENGTH, ours()), &mut |_| {
        elapsed(&runtime, LENGTH, by_hand(&their_url))
    })?)
}

struct Handlers(Bytes);

impl Files for Handlers {
    async fn download(&self, _: Call, _: DownloadRequest) -> DownloadResult {
        Ok(Body::from(self.0.clone()))
    }

    async fn upload(&self, _: Call, request: UploadRequest) -> UploadResult {
        Ok(count(request.body).await?)
    }
}

async fn serve_generated(file: Bytes) -> Fallible<String> {
    let mut options = Options::default();
    options.body_limit = LENGTH.try_into()?;
    let service = Router { files: Handlers(file) }.into_service().with_options(options);

    let (listener, url) = distance::listen().await?;
    tokio::spawn(serve(listener, service).with_shutdown(pending()).into_future());
    Ok(url)
}

async fn serve_by_hand(file: Bytes) -> Fallible<String> {
    let upload = async |body: axum::body::Body| {
        count(body.into_data_stream()).await.map(axum::Json).map_err(|error| error.to_string())
    };
    let route = axum::routing::get(move || std::future::ready(file.clone())).post(upload);

    let (listener, url) = distance::listen().await?;
    tokio::spawn(axum::serve(listener, axum::Router::new().route("/file", route)).into_future());
    Ok(url)
}

/// Reads a body without keeping it, and returns its length.
async fn count<E>(mut body: impl Stream<Item = Result<Bytes, E>> + Unpin) -> Result<i32, E> {
    let mut length = 0;
    while let Some(chunk) = body.try_next().await? {
        length += chunk.len();
    }
    Ok(length.try_into().unwrap_or(i32::MAX))
}
