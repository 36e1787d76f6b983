//! Paths whose literal text has to be percent-encoded.

use super::client::Client;
use super::ping::{PingError, PingResponse};
use counterpart::request;
use counterpart::server::{
    Call, Exchange, Failure, Handler, HandlerFuture, Operation, Service, Surface,
};
use tower_service::Service as _;

request! {
    pub struct MenuRequest: GET "/café/<a b>" {}
}

static SURFACE: Surface = Surface {
    contract: "encoded",
    version: "1.0.0",
    phases: &[],
    schemes: &[],
    responses: &[],
    service_errors: &[],
    operations: &[Operation { id: "Menu", ..Operation::of::<MenuRequest, PingResponse>() }],
};

struct Handlers;

async fn menu(_: Call, _: MenuRequest) -> Result<PingResponse, Failure<PingError>> {
    Ok(PingResponse::NoContent)
}

impl Handler for Handlers {
    fn call<'a>(&'a self, exchange: Exchange<'a>) -> HandlerFuture<'a> {
        exchange.respond(menu)
    }
}

#[tokio::test]
async fn encoded_text_reaches_its_operation() {
    let service = Service::new(&SURFACE, Handlers);
    let mut router = axum::Router::from(service.clone());
    for (path, status) in
        [("/caf%C3%A9/%3Ca%20b%3E", 204), ("/caf%c3%a9/%3ca%20b%3e", 204), ("/caf%C3%A9/a", 404)]
    {
        let request = || http::Request::get(path).body(axum::body::Body::empty()).unwrap();
        assert_eq!(service.handle(request()).await.unwrap().status(), status, "{path}");
        assert_eq!(router.call(request()).await.unwrap().status(), status, "{path}");
    }
}

#[tokio::test]
async fn clients_encode_the_text() {
    let client = Client::new(Service::new(&SURFACE, Handlers));
    let response = client.call_as::<PingResponse, PingError>(MenuRequest {}).await;
    assert!(response.is_ok(), "{response:?}");
}
