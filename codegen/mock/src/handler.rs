//! The application behind the runtime's service: it accepts all credentials, and replies from the
//! document.

use counterpart::server::{
    AuthenticationFuture, Call, Caller, Exchange, Failure, Handler, HandlerFuture,
    PresentedCredentials,
};

use crate::check::CheckedRequest;
use crate::reply::Reply;
use crate::visit::Visit;

pub(crate) struct MockHandler;

impl Handler for MockHandler {
    fn call<'a>(&'a self, exchange: Exchange<'a>) -> HandlerFuture<'a> {
        exchange.respond(handle)
    }

    fn authenticate<'a>(&'a self, sent: PresentedCredentials<'a>) -> AuthenticationFuture<'a> {
        let caller = Caller::new("user", "mock").with_scopes(sent.requirement().scopes);
        Box::pin(std::future::ready(Ok(caller)))
    }
}

async fn handle(call: Call, request: CheckedRequest) -> Result<Reply, Failure<Reply>> {
    if let Some(stream) = request.stream {
        stream.drain().await?;
    }
    Ok(Reply::to(&Visit::current(), &call))
}
