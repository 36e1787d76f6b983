//! A response that streams its request back is only complete if the request was.

use super::ping::PingError;
use counterpart::server::{
    Call, Exchange, Failure, Handler, HandlerFuture, Operation, Service, Surface,
};
use counterpart::{Body, request, responses};
use tokio_stream::StreamExt;

request! {
    pub struct EchoRequest: POST "/" { pub body: Body = bytes("*/*") => required, }
}
responses! {
    pub enum EchoResponse {
        200 Ok(Body) = bytes("*/*"),
    }
}

static SURFACE: Surface = Surface {
    contract: "echo",
    version: "1.0.0",
    phases: &[],
    schemes: &[],
    responses: &[],
    service_errors: &[],
    operations: &[Operation { id: "echo", ..Operation::of::<EchoRequest, EchoResponse>() }],
};

struct Echo;

/// Takes an error in the request for its end.
async fn echo(_: Call, request: EchoRequest) -> Result<EchoResponse, Failure<PingError>> {
    let chunks = request.body.map_while(Result::ok).map(Ok::<_, String>);
    Ok(EchoResponse::Ok(Body::from_stream(chunks)))
}

impl Handler for Echo {
    fn call<'a>(&'a self, exchange: Exchange<'a>) -> HandlerFuture<'a> {
        exchange.respond(echo)
    }
}

#[tokio::test]
async fn the_response_fails_although_its_stream_ignores_the_error() {
    for (second_chunk, expected) in [(Ok("b"), Some("ab")), (Err("reset"), None)] {
        let body = axum::body::Body::from_stream(tokio_stream::iter([Ok("a"), second_chunk]));
        let request = http::Request::post("/").body(body).unwrap();
        let Ok(response) = Service::new(&SURFACE, Echo).handle(request).await;
        let echoed = axum::body::to_bytes(response.into_body(), 10).await;
        assert_eq!(echoed.ok().as_deref(), expected.map(str::as_bytes));
    }
}
