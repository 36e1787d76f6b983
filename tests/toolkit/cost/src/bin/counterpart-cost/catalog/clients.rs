//! Each task, written with the generated client and with reqwest and serde_json.
//!
//! The handwritten client has no retries or validation, and only reads the `data` lines of an
//! event stream. It only has a timeout for the small calls.

use std::future::poll_fn;
use std::hint::black_box;
use std::net::SocketAddr;
use std::pin::Pin;
use std::time::Duration;

use counterpart::client::{ListPages, ReqwestTransport};
use counterpart_cost::Outcome;
use counterpart_cost::catalog::prelude::*;
use futures_core::Stream;
use reqwest::header::{ACCEPT, ACCEPT_ENCODING, AUTHORIZATION, HeaderMap, HeaderValue};
use reqwest::{Method, StatusCode, Url};
use serde::Serialize;
use serde::de::DeserializeOwned;

use super::calls::{BUYER, CURRENCY, PRODUCT_ID, SHOP, Task};
use super::data::{Article, Change, Failure, Page, Product, product};
use super::script::BASE_PATH;
use crate::client::{plain_reqwest, run_rounds, send, with_json};

/// The server's hostname, which both clients resolve to its address. An IP address and a port would
/// favor the generated client: they're slower to parse, and the other client parses them once more.
const HOST: &str = "catalog.example";
const TOKEN: &str = "0123456789abcdef0123456789abcdef01234567";
const TIMEOUT: Duration = Duration::from_secs(10);

/// Encodes the result of a task's last repetition as JSON.
pub(super) type LastResult = Box<dyn FnOnce() -> Outcome<Vec<u8>>>;

pub(super) async fn generated(
    task: Task,
    address: SocketAddr,
    rounds: &[u32],
) -> Outcome<LastResult> {
    let builder = reqwest::Client::builder().no_proxy().resolve(HOST, address);
    let mut client = Client::new(ReqwestTransport::with_builder(builder, base_url())?);
    if task.is_small() {
        client = client.with_bearer(TOKEN).with_timeout(TIMEOUT);
    }

    let get_product = || client.get_product(SHOP, PRODUCT_ID).currency(CURRENCY).buyer(BUYER);
    Ok(match task {
        Task::Get => ours(run(rounds, async || Ok(get_product().await?)).await?),
        Task::Post => {
            let input = || Ok(counterpart::decode(&serde_json::to_vec(&product(PRODUCT_ID))?)?);
            let post = async |product| {
                let call = client.create_product(SHOP, PRODUCT_ID, product);
                Ok(call.currency(CURRENCY).buyer(BUYER).await?)
            };
            ours(run_rounds(rounds, input, post).await?)
        }
        Task::NotFound => {
            let get = async || {
                let error = get_product().await.err().ok_or("expected an error")?;
                let GetProductError::NotFound(failure) = error.into_problem()?;
                Ok(failure)
            };
            ours(run(rounds, get).await?)
        }
        Task::ItemsOfObjects => {
            let list = async || Ok(client.list_products().items().collect_all().await?);
            ours(run(rounds, list).await?)
        }
        Task::ItemsOfTexts => {
            let list = async || Ok(client.list_articles().items().collect_all().await?);
            ours(run(rounds, list).await?)
        }
        Task::ItemsByNumber => {
            let list = async || Ok(client.list_offers().items().collect_all().await?);
            ours(run(rounds, list).await?)
        }
        Task::PagesOfObjects => {
            ours(run(rounds, async || flatten(client.list_products().pages()).await).await?)
        }
        Task::PagesOfTexts => {
            ours(run(rounds, async || flatten(client.list_articles().pages()).await).await?)
        }
        Task::Events => {
            let watch = async || {
                let mut events = client.watch_changes().await?;
                let mut changes = Vec::new();
                while let Some(event) = poll_fn(|cx| Pin::new(&mut events).poll_next(cx)).await {
                    changes.push(event?.data);
                }
                Ok(changes)
            };
            ours(run(rounds, watch).await?)
        }
        Task::LargeObjects => ours(run(rounds, async || Ok(client.list_products().await?)).await?),
        Task::LargeTexts => ours(run(rounds, async || Ok(client.list_articles().await?)).await?),
    })
}

async fn flatten<R, I, E>(mut pages: ListPages<R, I, E>) -> Outcome<Vec<I>>
where
    client::Error<E>: std::error::Error + 'static,
{
    let mut items = Vec::new();
    while let Some(page) = pages.next().await {
        items.extend(page?.into_items());
    }
    Ok(items)
}

pub(super) async fn by_hand(
    task: Task,
    address: SocketAddr,
    rounds: &[u32],
) -> Outcome<LastResult> {
    let http = handwritten_client(task, address)?;
    let base = base_url();
    let get = |path: &str| http.get(format!("{base}{path}"));
    let one_product = |method| -> Outcome<_> {
        let (shop, id) = black_box((SHOP, PRODUCT_ID));
        let url = format!("{base}/shops/{shop}/products/{id}");
        // The same as `RequestBuilder::query`, which needs an additional feature of reqwest.
        let url = Url::parse_with_params(&url, [("currency", CURRENCY), ("buyer", BUYER)])?;
        Ok(http.request(method, url))
    };
    Ok(match task {
        Task::Get => {
            theirs(run(rounds, async || send::<Product>(one_product(Method::GET)?).await).await?)
        }
        Task::Post => {
            let post = async |product: Product| {
                send::<Product>(with_json(one_product(Method::POST)?, &product)?).await
            };
            theirs(run_rounds(rounds, || Ok(product(PRODUCT_ID)), post).await?)
        }
        Task::NotFound => {
            let get = async || -> Outcome<Failure> {
                let response = one_product(Method::GET)?.send().await?;
                if response.status() != StatusCode::NOT_FOUND {
                    return Err("expected an error".into());
                }
                Ok(serde_json::from_slice(&response.bytes().await?)?)
            };
            theirs(run(rounds, get).await?)
        }
        Task::ItemsOfObjects | Task::PagesOfObjects => {
            theirs(run(rounds, async || follow_cursors::<Product>("/products", &get).await).await?)
        }
        Task::ItemsOfTexts | Task::PagesOfTexts => {
            theirs(run(rounds, async || follow_cursors::<Article>("/articles", &get).await).await?)
        }
        Task::ItemsByNumber => theirs(run(rounds, async || count_pages(&get).await).await?),
        Task::Events => theirs(run(rounds, async || read_events(get("/changes")).await).await?),
        Task::LargeObjects => {
            theirs(run(rounds, async || send::<Page<Product>>(get("/products")).await).await?)
        }
        Task::LargeTexts => {
            theirs(run(rounds, async || send::<Page<Article>>(get("/articles")).await).await?)
        }
    })
}

fn base_url() -> String {
    format!("http://{HOST}{BASE_PATH}")
}

/// A reqwest client that sends the same headers as the generated one.
fn handwritten_client(task: Task, address: SocketAddr) -> Outcome<reqwest::Client> {
    let accept =
        if matches!(task, Task::Events) { "text/event-stream" } else { "application/json" };
    let headers = HeaderMap::from_iter([
        (ACCEPT, HeaderValue::from_static(accept)),
        // reqwest's `gzip` feature would add this one, but also change our transport's cost.
        (ACCEPT_ENCODING, HeaderValue::from_static("gzip")),
    ]);

    let mut builder = plain_reqwest().resolve(HOST, address).default_headers(headers);
    if task.is_small() {
        let mut token = HeaderValue::try_from(format!("Bearer {TOKEN}"))?;
        token.set_sensitive(true);
        let credentials = HeaderMap::from_iter([(AUTHORIZATION, token)]);
        builder = builder.default_headers(credentials).timeout(TIMEOUT);
    }
    Ok(builder.build()?)
}

async fn follow_cursors<T: DeserializeOwned>(
    path: &str,
    get: &impl Fn(&str) -> reqwest::RequestBuilder,
) -> Outcome<Vec<T>> {
    let mut page: Page<T> = send(get(path)).await?;
    let mut items = Vec::new();
    loop {
        items.extend(page.items);
        let Some(cursor) = page.next else { return Ok(items) };
        page = send(get(&format!("{path}?cursor={cursor}"))).await?;
    }
}

async fn count_pages(get: &impl Fn(&str) -> reqwest::RequestBuilder) -> Outcome<Vec<Product>> {
    let mut items = Vec::new();
    for number in 1.. {
        let page: Vec<Product> = send(get(&format!("/offers?page={number}"))).await?;
        if page.is_empty() {
            break;
        }
        items.extend(page);
    }
    Ok(items)
}

async fn read_events(request: reqwest::RequestBuilder) -> Outcome<Vec<Change>> {
    let mut response = request.send().await?.error_for_status()?;
    let mut buffer = Vec::new();
    let mut changes = Vec::new();
    while let Some(chunk) = response.chunk().await? {
        buffer.extend_from_slice(&chunk);
        let complete = buffer.iter().rposition(|&byte| byte == b'\n').map_or(0, |end| end + 1);
        for line in buffer[..complete].split(|&byte| byte == b'\n') {
            if let Some(data) = line.strip_prefix(b"data:") {
                changes.push(serde_json::from_slice(data)?);
            }
        }
        buffer.drain(..complete);
    }
    Ok(changes)
}

/// Like [`run_rounds`], for a call without input.
async fn run<T>(rounds: &[u32], call: impl AsyncFn() -> Outcome<T>) -> Outcome<T> {
    run_rounds(rounds, || Ok(()), async |()| call().await).await
}

fn ours(result: impl counterpart::Encode + 'static) -> LastResult {
    Box::new(move || Ok(counterpart::encode(&result)))
}

fn theirs(result: impl Serialize + 'static) -> LastResult {
    Box::new(move || Ok(serde_json::to_vec(&result)?))
}
