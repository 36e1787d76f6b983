//! Handlers whose behavior the name of an item selects, and a server for them.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use crate::generated::services::grpc::details::{Duration, ErrorInfo, Help, RetryInfo};
use crate::generated::services::grpc::{
    self, Call, Failure, Problem, Receiver, Responses, Status, StatusError,
};
use crate::generated::services::problem;
use crate::generated::services::shop::{
    self, BuyError, GetError, ListError, StockError, TradeError,
};
use crate::generated::services::types::shop::v1::{Decline, Item, Order};
use tokio::sync::Notify;
use tonic::service::Routes;

pub(crate) const RETRY: RetryInfo =
    RetryInfo { retry_delay: Some(Duration { seconds: 3, nanos: 0 }) };

/// Clones share what the handlers record.
#[derive(Clone, Default)]
pub(crate) struct Shop(pub(crate) Arc<Records>);

#[derive(Default)]
pub(crate) struct Records {
    /// Messages that streams have sent or received.
    messages: AtomicUsize,
    /// Handlers of streams that have returned or were dropped.
    ended: AtomicUsize,
    /// Request streams that were received to their end.
    complete: AtomicUsize,
    /// Lets `Stock` go on after an item named `wait`.
    pub(crate) resume: Notify,
}

impl Shop {
    pub(crate) fn messages(&self) -> usize {
        self.0.messages.load(Ordering::SeqCst)
    }

    pub(crate) fn ended(&self) -> usize {
        self.0.ended.load(Ordering::SeqCst)
    }

    pub(crate) fn complete(&self) -> usize {
        self.0.complete.load(Ordering::SeqCst)
    }

    /// A client without a socket.
    pub(crate) fn client(&self) -> shop::Client<grpc::Server<shop::Routes<Self>>> {
        shop::Client::new(shop::service(self.clone()))
    }

    /// A client of a server on a local port.
    pub(crate) async fn connect(&self) -> shop::Client {
        connect(serve(Routes::new(shop::service(self.clone())))).await
    }
}

pub(crate) fn item(name: &str, count: i32) -> Item {
    Item { name: name.to_owned(), count, picture: Vec::new() }
}

pub(crate) fn order(item: &str) -> Order {
    Order { item: item.to_owned(), ..Order::default() }
}

pub(crate) fn serve(routes: Routes) -> SocketAddr {
    serve_with(grpc::server(), routes)
}

pub(crate) fn serve_with(mut builder: tonic::transport::Server, routes: Routes) -> SocketAddr {
    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap();
    listener.set_nonblocking(true).unwrap();
    let incoming = grpc::incoming(listener.try_into().unwrap());
    tokio::spawn(builder.add_routes(routes).serve_with_incoming(incoming));
    address
}

pub(crate) async fn connect(address: SocketAddr) -> shop::Client {
    shop::Client::new(grpc::connect(format!("http://{address}")).await.unwrap())
}

struct CountEnd<'a>(&'a Records);

impl Drop for CountEnd<'_> {
    fn drop(&mut self) {
        self.0.ended.fetch_add(1, Ordering::SeqCst);
    }
}

fn mark(call: &Call) {
    call.edit_headers(|headers| headers.insert("header", "first".parse().unwrap()));
    call.edit_trailers(|trailers| trailers.insert("trailer", "last".parse().unwrap()));
}

impl shop::Handlers for Shop {
    async fn get(&self, call: Call, request: Item) -> Result<Item, Failure<GetError>> {
        mark(&call);
        let name = match request.name.as_str() {
            "code" => {
                return Err(StatusError::new(
                    request.count.into(),
                    Problem::new("so").with_detail(&RETRY),
                )
                .into());
            }
            "declared" => return Err(problem::SoldOut::new("gone").into()),
            "huge" => return Err(StatusError::Aborted(huge_problem()).into()),
            "io" => std::fs::read_to_string("/no/such/secret-file")?,
            "panic" => panic!("a secret"),
            "forever" => std::future::pending().await,
            "caller" => call.caller::<String>().cloned().unwrap_or_default(),
            "deadline" => call.deadline().is_some().to_string(),
            "peer" => call.remote_addr().unwrap().ip().to_string(),
            #[cfg(feature = "full")]
            "certificates" => format!("{:?}", call.peer_certs().map(|chain| chain.len())),
            key => call.metadata().get(key).map_or(key, |value| value.to_str().unwrap()).to_owned(),
        };
        Ok(Item { name, ..request })
    }

    async fn buy(&self, _: Call, request: Order) -> Result<(), Failure<BuyError>> {
        let stock = ErrorInfo {
            metadata: [("stock".to_owned(), "0".to_owned())].into(),
            ..ErrorInfo::default()
        };
        Err(match request.item.as_str() {
            "sold out" => {
                problem::SoldOut::new("none left").with_detail(&RETRY).with_detail(&stock).into()
            }
            "declined" => {
                problem::Declined::new("no credit", Decline { bank: "Central".to_owned() }).into()
            }
            "closed" => problem::Closed::new().into(),
            "busy" => problem::Busy::new("later", RETRY).into(),
            "other" => problem::FailedPrecondition::new("something else").into(),
            "listed status" => Status::not_found("as in tonic").into(),
            "unlisted status" => Status::data_loss("a secret").into(),
            _ => return Ok(()),
        })
    }

    async fn list(
        &self,
        call: Call,
        request: Item,
        responses: Responses<'_, Item>,
    ) -> Result<(), Failure<ListError>> {
        let _end = CountEnd(&self.0);
        if request.name == "late" {
            tokio::task::yield_now().await;
        }
        mark(&call);
        if request.count > 0 || request.name == "forever" {
            let responses = responses.open();
            for count in 0..request.count {
                responses
                    .send(Item { picture: request.picture.clone(), ..item("", count) })
                    .await?;
                self.0.messages.fetch_add(1, Ordering::SeqCst);
            }
        }
        match request.name.as_str() {
            "closed" => Err(problem::Closed::new().into()),
            "forever" => std::future::pending().await,
            "panic" => panic!("a secret"),
            _ => Ok(()),
        }
    }

    async fn stock(
        &self,
        _: Call,
        mut requests: Receiver<Item>,
    ) -> Result<Item, Failure<StockError>> {
        let _end = CountEnd(&self.0);
        let mut total = 0;
        loop {
            match requests.message().await {
                Ok(Some(next)) => {
                    self.0.messages.fetch_add(1, Ordering::SeqCst);
                    total += 1;
                    if next.name == "wait" {
                        self.0.resume.notified().await;
                    }
                }
                Ok(None) => break,
                // A careless handler, which must not be able to report success.
                Err(_) => return Ok(item("ignored an error", total)),
            }
        }
        self.0.complete.fetch_add(1, Ordering::SeqCst);
        Ok(item("total", total))
    }

    async fn trade(
        &self,
        _: Call,
        mut requests: Receiver<Item>,
        responses: Responses<'_, Item>,
    ) -> Result<(), Failure<TradeError>> {
        let _end = CountEnd(&self.0);
        let responses = responses.open();
        while let Some(next) = requests.message().await? {
            responses.send(next).await?;
        }
        self.0.complete.fetch_add(1, Ordering::SeqCst);
        Ok(())
    }
}

fn huge_problem() -> Problem {
    let link = grpc::details::help::Link { description: "x".repeat(50_000), url: String::new() };
    Problem::new("é".repeat(50_000)).with_detail(&RETRY).with_detail(&Help { links: vec![link] })
}
