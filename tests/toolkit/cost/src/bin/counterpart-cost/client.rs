//! Measures the generated client, and reqwest with serde.
//!
//! Both use a reqwest client with the same settings. Only the generated client has a timeout and
//! validates responses. Each call consumes an input of its own, which is built before the counting.

use std::hint::black_box;
use std::net::SocketAddr;
use std::sync::mpsc;

use axum::body::Bytes;
use axum::http::header::CONTENT_TYPE;
use axum::http::{HeaderMap, HeaderValue, Method, Uri};
use clap::ValueEnum;
use counterpart::client::ReqwestTransport;
use counterpart_cost::by_hand::types::{Bulk, BulkResult, Order, OrderPut, State};
use counterpart_cost::callgrind::{Profile, Run, checkpoint, warm_up};
use counterpart_cost::listening::Server;
use counterpart_cost::orders::types::PutOrderState;
use counterpart_cost::requests::{ORDER, REQUEST_ID, Request, TENANT};
use counterpart_cost::table::argument;
use counterpart_cost::{Outcome, listing, orders};
use serde::de::DeserializeOwned;
use serde_json::Value;
use uuid::Uuid;

#[derive(Debug, Clone, Copy, ValueEnum)]
pub(crate) enum Caller {
    /// The generated client with its defaults, which include repetition and a deadline.
    Ours,
    /// reqwest with serde.
    ByHand,
}

#[derive(Debug, Clone, Copy, ValueEnum)]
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

pub(crate) fn profile(caller: Caller, call: Call) -> Outcome<Profile> {
    let server = start_server(call, None)?;
    Run::start(&["call", &argument(&caller), &argument(&call), &server.address.to_string()])?
        .finish(call.repetitions())
}

/// The child process.
pub(crate) fn repeat(caller: Caller, call: Call, address: SocketAddr) -> Outcome {
    perform(caller, call, address, &[warm_up(call.repetitions()), call.repetitions()]).map(drop)
}

/// Fails unless all clients send equal requests, and decode the whole response.
pub(crate) fn check_agreement(call: Call) -> Outcome {
    let (sender, requests) = mpsc::channel();
    let server = start_server(call, Some(sender))?;
    let expected = without_nulls(serde_json::from_str(&call.response())?);
    for &caller in Caller::value_variants() {
        let decoded = serde_json::from_slice(&perform(caller, call, server.address, &[])?)?;
        let decoded = without_nulls(decoded);
        if decoded != expected {
            return Err(format!("the client `{}` decodes {decoded}", argument(&caller)).into());
        }
    }

    let ours = requests.try_recv()?;
    if let Some(theirs) = requests.try_iter().find(|theirs| *theirs != ours) {
        return Err(format!("the clients send {ours:?} and {theirs:?}").into());
    }
    Ok(())
}

/// A generated client can read an optional `null` as absent.
fn without_nulls(value: Value) -> Value {
    match value {
        Value::Array(items) => items.into_iter().map(without_nulls).collect(),
        Value::Object(properties) => properties
            .into_iter()
            .filter(|(_, value)| !value.is_null())
            .map(|(name, value)| (name, without_nulls(value)))
            .collect(),
        other => other,
    }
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
fn perform(caller: Caller, call: Call, address: SocketAddr, rounds: &[u32]) -> Outcome<Vec<u8>> {
    let base = format!("http://{address}");
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    match caller {
        Caller::Ours => runtime.block_on(generated(call, transport(&base)?, rounds)),
        Caller::ByHand => runtime.block_on(by_hand(call, &plain_reqwest().build()?, &base, rounds)),
    }
}

fn transport(base: &str) -> Outcome<ReqwestTransport> {
    Ok(ReqwestTransport::with_builder(reqwest::Client::builder().no_proxy(), base)?)
}

/// Like our transport, this builder turns off reqwest's redirects and retries.
pub(crate) fn plain_reqwest() -> reqwest::ClientBuilder {
    let once = reqwest::retry::never().max_retries_per_request(0);
    let builder = reqwest::Client::builder().no_proxy();
    builder.redirect(reqwest::redirect::Policy::none()).retry(once)
}

/// Each number in `rounds` is a number of calls, after which there is a checkpoint.
pub(crate) async fn run_rounds<I, T>(
    rounds: &[u32],
    input: impl Fn() -> Outcome<I>,
    call: impl AsyncFn(I) -> Outcome<T>,
) -> Outcome<T> {
    let inputs_of_round = |&times: &u32| (0..times).map(|_| input()).collect();
    let inputs: Vec<Vec<I>> = rounds.iter().map(inputs_of_round).collect::<Outcome<_>>()?;
    for round in inputs {
        for input in round {
            black_box(call(input).await?);
        }
        checkpoint();
    }
    call(input()?).await
}

async fn generated(call: Call, transport: ReqwestTransport, rounds: &[u32]) -> Outcome<Vec<u8>> {
    match call {
        Call::Small => {
            let client = orders::client::Client::new(transport);
            let tenant: Uuid = TENANT.parse()?;
            let input = || Ok((REQUEST_ID.to_owned(), counterpart::decode(ORDER.as_bytes())?));
            let put = async |(request_id, order): (String, _)| {
                let call = client.put_order(tenant, 7, request_id, order);
                Ok(call.dry_run(true).limit(5).state(PutOrderState::Open).await?)
            };
            Ok(counterpart::encode(&run_rounds(rounds, input, put).await?))
        }
        Call::LargeRequest => {
            let client = orders::client::Client::new(transport);
            let input = || Ok(counterpart::decode(Request::large().body.as_bytes())?);
            let post = async |bulk| Ok(client.bulk_orders(bulk).await?);
            Ok(counterpart::encode(&run_rounds(rounds, input, post).await?))
        }
        Call::LargeResponse => {
            let client = listing::client::Client::new(transport);
            let get = async |()| Ok(client.list_orders().await?);
            Ok(counterpart::encode(&run_rounds(rounds, || Ok(()), get).await?))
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
            let input = || Ok(serde_json::from_str(ORDER)?);
            let put = async |order: OrderPut| -> Outcome<Order<String>> {
                let (number, dry_run, limit, state) = black_box((7, true, 5, State::Open));
                let state = state.as_str();
                let url = format!(
                    "{base}/tenants/{tenant}/orders/{number}?dryRun={dry_run}&limit={limit}&state={state}"
                );
                send(with_json(http.put(url).header("x-request-id", REQUEST_ID), &order)?).await
            };
            serde_json::to_vec(&run_rounds(rounds, input, put).await?)
        }
        Call::LargeRequest => {
            let input = || Ok(serde_json::from_str(&Request::large().body)?);
            let post = async |bulk: Bulk| {
                send::<BulkResult>(with_json(http.post(format!("{base}/bulk")), &bulk)?).await
            };
            serde_json::to_vec(&run_rounds(rounds, input, post).await?)
        }
        Call::LargeResponse => {
            let get = async |()| send::<Bulk>(http.get(format!("{base}/orders"))).await;
            serde_json::to_vec(&run_rounds(rounds, || Ok(()), get).await?)
        }
    };
    Ok(json?)
}

/// The same as `RequestBuilder::json`, which needs a further feature of reqwest.
pub(crate) fn with_json(
    request: reqwest::RequestBuilder,
    body: &impl serde::Serialize,
) -> Outcome<reqwest::RequestBuilder> {
    Ok(request
        .header(CONTENT_TYPE, HeaderValue::from_static("application/json"))
        .body(serde_json::to_vec(body)?))
}

pub(crate) async fn send<T: DeserializeOwned>(request: reqwest::RequestBuilder) -> Outcome<T> {
    Ok(serde_json::from_slice(&request.send().await?.error_for_status()?.bytes().await?)?)
}

#[cfg(test)]
mod tests {
    use clap::ValueEnum;

    use super::{Call, check_agreement};

    #[test]
    fn all_clients_send_and_decode_the_same() {
        for &call in Call::value_variants() {
            check_agreement(call).unwrap();
        }
    }
}
