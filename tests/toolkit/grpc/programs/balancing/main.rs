//! Calls three servers behind one name with the guide's `balanced_client`, and stops one.
//!
//! The test runs this where `shop.test` resolves to [`HOSTS`].

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};

use api::grpc::{self, Call, Failure};
use api::shop;
use api::types::shop::v1::{Order, Receipt};
use tokio::net::TcpListener;
use tokio::sync::oneshot;

const HOSTS: [&str; 3] = ["127.0.0.1", "127.0.0.2", "127.0.0.3"];
const CALLS: i32 = 300;

/// Records each order's count, and responds with its own host.
struct Branch {
    host: &'static str,
    orders: Arc<Mutex<Vec<i32>>>,
}

impl shop::PartialHandlers for Branch {
    async fn buy(&self, _: Call, order: Order) -> Result<Receipt, Failure<shop::BuyError>> {
        self.orders.lock().unwrap().push(order.count);
        Ok(Receipt { customer: self.host.to_owned(), cents: 0 })
    }
}

#[tokio::main]
async fn main() {
    let orders = Arc::<Mutex<Vec<i32>>>::default();
    let mut port = 0;
    let mut servers = Vec::new();
    for host in HOSTS {
        let listener = TcpListener::bind((host, port)).await.unwrap();
        port = listener.local_addr().unwrap().port();
        let (stop, stopped) = oneshot::channel();
        let service = shop::service(Branch { host, orders: Arc::clone(&orders) });
        let router = grpc::server().add_service(service);
        let signal = async { stopped.await.unwrap_or(()) };
        let serving = router.serve_with_incoming_shutdown(grpc::incoming(listener), signal);
        servers.push((stop, tokio::spawn(serving)));
    }

    let client = my_service::balanced_client(format!("shop.test:{port}"));
    let place_orders = async |running: &[&str]| {
        let mut hosts = BTreeSet::new();
        for count in 1..=CALLS {
            let receipt = client.buy(Order { item: "tea".to_owned(), count }).await.unwrap();
            hosts.insert(receipt.into_inner().customer);
        }
        assert_eq!(Vec::from_iter(hosts), running);
        assert_eq!(std::mem::take(&mut *orders.lock().unwrap()), Vec::from_iter(1..=CALLS));
    };
    place_orders(&HOSTS).await;

    let (stop, server) = servers.pop().unwrap();
    stop.send(()).unwrap();
    server.await.unwrap().unwrap();
    place_orders(&HOSTS[..2]).await;
}
