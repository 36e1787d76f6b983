//! A second, tiny contract.

use counterpart::server::{
    self, Call, Exchange, Failure, HandlerFuture, Operation, Service, Surface,
};
use counterpart::{problems, request, responses};

request! {
    pub struct PingRequest: GET "/ping" {}
}
responses! {
    pub enum PingResponse {
        204 NoContent,
    }
}
problems! {
    pub enum PingError {}
}

request! {
    pub struct CopyPetRequest: POST "/v1/pets/{id}" {
        pub id: String = path("id") => required string,
    }
}

static SURFACE: Surface = Surface {
    contract: "ping",
    version: "1.0.0",
    phases: &[],
    schemes: &[],
    responses: &[],
    service_errors: &[],
    operations: &[
        Operation { id: "Ping", service: "ping", ..Operation::of::<PingRequest, PingResponse>() },
        Operation {
            id: "CopyPet",
            service: "ping",
            ..Operation::of::<CopyPetRequest, PingResponse>()
        },
    ],
};

pub struct Router;

impl Router {
    pub fn into_service(self) -> Service {
        Service::new(&SURFACE, self)
    }
}

async fn pong<Q>(_: Call, _: Q) -> Result<PingResponse, Failure<PingError>> {
    Ok(PingResponse::NoContent)
}

impl server::Handler for Router {
    fn call<'a>(&'a self, exchange: Exchange<'a>) -> HandlerFuture<'a> {
        match exchange.operation() {
            "Ping" => exchange.respond(pong::<PingRequest>),
            _ => exchange.respond(pong::<CopyPetRequest>),
        }
    }
}
