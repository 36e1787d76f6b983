//! Operations whose path has both a value with slashes and a constant query.

use super::ping::{PingError, PingResponse};
use counterpart::request;
use counterpart::server::{
    Call, Exchange, Failure, Handler, HandlerFuture, Operation, Service, Surface,
};
use std::future::{Ready, ready};
use std::sync::{Arc, Mutex};

request! {
    pub struct BlobRequest: GET "/blobs/{name}" {
        pub name: String = path("name").segments("**").reserved() => required string,
    }
}
request! {
    pub struct TagsRequest: GET "/blobs/{name}?comp=tags" {
        pub name: String = path("name").segments("**").reserved() => required string,
    }
}

static SURFACE: Surface = Surface {
    contract: "blobs",
    version: "1.0.0",
    phases: &[],
    schemes: &[],
    responses: &[],
    service_errors: &[],
    operations: &[
        Operation { id: "Blob", ..Operation::of::<BlobRequest, PingResponse>() },
        Operation { id: "Tags", ..Operation::of::<TagsRequest, PingResponse>() },
    ],
};

/// Records the operation and the value of each call.
#[derive(Clone, Default)]
struct Handlers(Arc<Mutex<Vec<String>>>);

impl Handlers {
    fn record(&self, call: String) -> Ready<Result<PingResponse, Failure<PingError>>> {
        self.0.lock().unwrap().push(call);
        ready(Ok(PingResponse::NoContent))
    }
}

impl Handler for Handlers {
    fn call<'a>(&'a self, exchange: Exchange<'a>) -> HandlerFuture<'a> {
        match exchange.operation() {
            "Blob" => exchange.respond(move |_: Call, request: BlobRequest| {
                self.record(format!("blob {}", request.name))
            }),
            _ => exchange.respond(move |_: Call, request: TagsRequest| {
                self.record(format!("tags {}", request.name))
            }),
        }
    }
}

#[tokio::test]
async fn the_query_selects_the_operation_for_any_number_of_segments() {
    let handlers = Handlers::default();
    let service = Service::new(&SURFACE, handlers.clone());
    for target in ["a", "a?comp=tags", "a/b", "a/b?x=1&comp=tags", "a/b?comp=other"] {
        let request = http::Request::get(format!("/blobs/{target}"));
        let response = service.handle(request.body(axum::body::Body::empty()).unwrap()).await;
        assert_eq!(response.unwrap().status(), 204, "{target}");
    }

    let calls = handlers.0.lock().unwrap();
    assert_eq!(*calls, ["blob a", "tags a", "blob a/b", "tags a/b", "blob a/b"]);
}
