//! Measures the generated client, and reqwest with serde.
//!
//! Both use a reqwest client with the same settings. Only the generated client has a deadline and
//! validates responses.

use std::hint::black_box;
use std::net::SocketAddr;
use std::sync::mpsc;

use axum::body::Bytes;
use axum::http::header::CONTENT_TYPE;
use axum::http::{HeaderMap, HeaderValue, Method, Uri};
use counterpart::client::ReqwestTransport;
use counterpart_cost::by_hand::types::{Bulk, BulkResult, Order, OrderPut, State};
use counterpart_cost::callgrind::{Profile, Run, checkpoint, warm_up};
use counterpart_cost::listening::Server;
use counterpart_cost::listing::operations::{ListOrdersRequest, ListOrdersResponse};
use counterpart_cost::orders::operations::{
    BulkOrdersRequest, BulkOrdersResponse, PutOrderRequest, PutOrderResponse,
};
use counterpart_cost::orders::types::PutOrderState;
use counterpart_cost::requests::{ORDER, REQUEST_ID, Request, TENANT};
use counterpart_cost::table::{Side, argument};
use counterpart_cost::{Outcome, listing, orders};
use serde::de::DeserializeOwned;
use serde_json::Value;
use uuid::Uuid;

#[derive(Debug, Clone, Copy, clap::ValueEnum)]
pub(crate) enum Call {
    /// 6 parameters and one order.
    Small,
    /// 100 orders in the request.
    LargeRequest,
    /// 100 orders in the response.
    LargeResponse,
}

impl Call {
    fn repetitions(self) -> u32 {
        match self {
            Self::Small => 1000,
            Self::LargeRequest | Self::LargeResponse => 100,
        }
    }

    fn response(self) -> String {
        match self {
            Self::Small => r#"{"sku":"ABC-1234","quantity":2,"note":null}"#.to_owned(),
            Self::LargeRequest => r#"{"count":100}"#.to_owned(),
            Self::LargeResponse => Request::large().body,
        }
    }
}

pub(crate) fn profile(side: Side, call: Call) -> Outcome<Profile> {
    let server = start_server(call, None)?;
    Run::start(&["call", &argument(&side), &argument(&call), &server.address.to_string()])?
        .finish(call.repetitions())
}

/// The child process.
pub(crate) fn repeat(side: Side, call: Call, address: SocketAddr) -> Outcome {
    perform(side, call, address, &[warm_up(call.repetitions()), call.repetitions()]).map(drop)
}

/// Fails unless both clients send equal requests, and decode the whole response.
pub(crate) fn check_agreement(call: Call) -> Outcome {
    let (sender, requests) = mpsc::channel();
    let server = start_server(call, Some(sender))?;
    let expected: Value = serde_json::from_str(&call.response())?;
    for side in [Side::Ours, Side::Baseline] {
        let decoded: Value = serde_json::from_slice(&perform(side, call, server.address, &[])?)?;
        if decoded != expected {
            return Err(format!("the client `{}` decodes {decoded}", argument(&side)).into());
        }
    }
    let ours = requests.try_recv()?;
    let theirs = requests.try_recv()?;
    if ours != theirs {
        return Err(format!("the clients send {ours:?} and {theirs:?}").into());
    }
    Ok(())
}

/// The parts of a request that the contract specifies.
#[derive(Debug, PartialEq)]
struct Received {
    method: Method,
    target: Uri,
    request_id: Option<HeaderValue>,
    content_type: Option<HeaderValue>,
    body: Option<Value>,
}

/// Starts a server with a constant response, which reports its requests to `log`.
fn start_server(call: Call, log: Option<mpsc::Sender<Received>>) -> Outcome<Server> {
    let response = Bytes::from(call.response());
    let handler = move |method: Method, target: Uri, mut headers: HeaderMap, body: Bytes| async move {
        if let Some(log) = log {
            let request_id = headers.remove("x-request-id");
            let content_type = headers.remove(CONTENT_TYPE);
            let body = serde_json::from_slice(&body).ok();
            let _ = log.send(Received { method, target, request_id, content_type, body });
        }
        ([(CONTENT_TYPE, "application/json")], response)
    };
    Server::start(axum::Router::new().fallback(handler))
}

/// Makes the calls of each round, and then one more, whose decoded response it returns as JSON.
fn perform(side: Side, call: Call, address: SocketAddr, rounds: &[u32]) -> Outcome<Vec<u8>> {
    let builder = reqwest::Client::builder().no_proxy();
    let base = format!("http://{address}");
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    match side {
        Side::Ours => runtime.block_on(generated(
            call,
            ReqwestTransport::with_builder(builder, base)?,
            rounds,
        )),
        Side::Baseline => {
            // Like our transport, this turns off reqwest's redirects and retries.
            let once = reqwest::retry::never().max_retries_per_request(0);
            let http = builder.redirect(reqwest::redirect::Policy::none()).retry(once).build()?;
            runtime.block_on(by_hand(call, &http, &base, rounds))
        }
    }
}

/// Each number in `rounds` is a number of calls, after which there is a checkpoint.
async fn run_rounds<T>(rounds: &[u32], call: impl AsyncFn() -> Outcome<T>) -> Outcome<T> {
    for &times in rounds {
        for _ in 0..times {
            black_box(call().await?);
        }
        checkpoint();
    }
    call().await
}

async fn generated(call: Call, transport: ReqwestTransport, rounds: &[u32]) -> Outcome<Vec<u8>> {
    match call {
        Call::Small => {
            let client = orders::client::Client::new(transport);
            let request = PutOrderRequest {
                tenant_id: TENANT.parse()?,
                order_no: 7,
                dry_run: Some(true),
                limit: Some(5),
                state: Some(PutOrderState::Open),
                x_request_id: REQUEST_ID.to_owned(),
                body: counterpart::decode(ORDER.as_bytes())?,
            };
            let PutOrderResponse::Ok(order) =
                run_rounds(rounds, async || Ok(client.put_order(&request).await?)).await?;
            Ok(counterpart::encode(&order))
        }
        Call::LargeRequest => {
            let client = orders::client::Client::new(transport);
            let request =
                BulkOrdersRequest { body: counterpart::decode(Request::large().body.as_bytes())? };
            let BulkOrdersResponse::Ok(result) =
                run_rounds(rounds, async || Ok(client.bulk_orders(&request).await?)).await?;
            Ok(counterpart::encode(&result))
        }
        Call::LargeResponse => {
            let client = listing::client::Client::new(transport);
            let ListOrdersResponse::Ok(bulk) =
                run_rounds(rounds, async || Ok(client.list_orders(&ListOrdersRequest {}).await?))
                    .await?;
            Ok(counterpart::encode(&bulk))
        }
    }
}

async fn by_hand(
    call: Call,
    http: &reqwest::Client,
    base: &str,
    rounds: &[u32],
) -> Outcome<Vec<u8>> {
    let json = match call {
        Call::Small => {
            let tenant: Uuid = TENANT.parse()?;
            let order: OrderPut = serde_json::from_str(ORDER)?;
            let put = async || -> Outcome<Order<String>> {
                let (number, dry_run, limit, state) = black_box((7, true, 5, State::Open));
                let state = state.as_str();
                let url = format!(
                    "{base}/tenants/{tenant}/orders/{number}?dryRun={dry_run}&limit={limit}&state={state}"
                );
                send(with_json(http.put(url).header("x-request-id", REQUEST_ID), &order)?).await
            };
            serde_json::to_vec(&run_rounds(rounds, put).await?)
        }
        Call::LargeRequest => {
            let bulk: Bulk = serde_json::from_str(&Request::large().body)?;
            let post = async || {
                send::<BulkResult>(with_json(http.post(format!("{base}/bulk")), &bulk)?).await
            };
            serde_json::to_vec(&run_rounds(rounds, post).await?)
        }
        Call::LargeResponse => {
            let get = async || send::<Bulk>(http.get(format!("{base}/orders"))).await;
            serde_json::to_vec(&run_rounds(rounds, get).await?)
        }
    };
    Ok(json?)
}

/// The same as `RequestBuilder::json`, which needs a further feature of reqwest.
fn with_json(
    request: reqwest::RequestBuilder,
    body: &impl serde::Serialize,
) -> Outcome<reqwest::RequestBuilder> {
    Ok(request
        .header(CONTENT_TYPE, HeaderValue::from_static("application/json"))
        .body(serde_json::to_vec(body)?))
}

async fn send<T: DeserializeOwned>(request: reqwest::RequestBuilder) -> Outcome<T> {
    Ok(serde_json::from_slice(&request.send().await?.error_for_status()?.bytes().await?)?)
}

#[cfg(test)]
mod tests {
    use clap::ValueEnum;

    use super::{Call, check_agreement};

    #[test]
    fn both_clients_send_and_decode_the_same() {
        for &call in Call::value_variants() {
            check_agreement(call).unwrap();
        }
    }
}
