//! However a path parameter is spelled, its handler never receives a `..` segment.

use super::ping::{PingError, PingResponse};
use axum::body::Body;
use counterpart::message::Kind;
use counterpart::request;
use counterpart::server::{
    Call, Exchange, Failure, Handler, HandlerFuture, Operation, Phase, Service, Surface,
};

request! {
    pub struct Note: GET "/notes/{name}" { pub name: String = path("name") => required string, }
}
request! {
    pub struct File: GET "/files/{name}" {
        pub name: String = path("name").segments("**") => required string,
    }
}
request! {
    pub struct Scope: GET "/scopes/{name}" {
        pub name: String = path("name").segments("**").reserved() => required string,
    }
}
request! {
    pub struct Label: GET "/labels/{name}" {
        pub name: String = path("name").label() => required string,
    }
}
request! {
    pub struct List: GET "/lists/{names}" {
        pub names: Vec<String> = path("names").array(&Kind::Text) => required items(0, 9),
    }
}

request! {
    pub struct Json: GET "/json/{name}" {
        pub name: String = path("name").content("application/json") => required string,
    }
}

static SURFACE: Surface = Surface {
    contract: "files",
    version: "1.0.0",
    phases: &[Phase::Parameter],
    schemes: &[],
    responses: &[],
    service_errors: &[],
    operations: &[
        Operation { id: "note", ..Operation::of::<Note, PingResponse>() },
        Operation { id: "file", ..Operation::of::<File, PingResponse>() },
        Operation { id: "scope", ..Operation::of::<Scope, PingResponse>() },
        Operation { id: "label", ..Operation::of::<Label, PingResponse>() },
        Operation { id: "json", ..Operation::of::<Json, PingResponse>() },
        Operation { id: "list", ..Operation::of::<List, PingResponse>() },
    ],
};

struct Handlers;

async fn accept<Q>(_: Call, _: Q) -> Result<PingResponse, Failure<PingError>> {
    Ok(PingResponse::NoContent)
}

impl Handler for Handlers {
    fn call<'a>(&'a self, exchange: Exchange<'a>) -> HandlerFuture<'a> {
        match exchange.operation() {
            "note" => exchange.respond(accept::<Note>),
            "file" => exchange.respond(accept::<File>),
            "scope" => exchange.respond(accept::<Scope>),
            "label" => exchange.respond(accept::<Label>),
            "json" => exchange.respond(accept::<Json>),
            _ => exchange.respond(accept::<List>),
        }
    }
}

async fn check(expected: u16, targets: &[&str]) {
    let service = Service::new(&SURFACE, Handlers);
    for service in [service.clone(), service.tolerant()] {
        for target in targets {
            let request = http::Request::get(*target).body(Body::empty()).unwrap();
            let Ok(response) = service.handle(request).await;
            assert_eq!(response.status(), expected, "{target}");
        }
    }
}

#[tokio::test]
async fn a_value_that_leaves_its_directory_is_rejected() {
    check(400, &["/notes/..", "/notes/%2e%2E", "/notes/..%2Fa", "/notes/a%5C..", "/notes/..;a"])
        .await;
    check(
        400,
        &["/files/a/../b", "/files/a/%2e./b", "/files//etc", "/files/%2Fetc", "/files/%5Ca"],
    )
    .await;
    check(400, &["/scopes/a/..", "/labels/...", "/lists/a,..", "/lists/a,..%2Fb"]).await;
    check(400, &["/json/%22..%22", "/json/%22%5Cu002e%5Cu002e%22", r#"/json/"\u002e\u002e""#])
        .await;
}

#[tokio::test]
async fn other_dots_and_slashes_pass() {
    check(204, &["/notes/main...dev", "/notes/.%2Fconfigure", "/notes/%22..%22", "/notes/%2Fa"])
        .await;
    check(204, &["/files/a/./b..c", "/files/%22a", "/scopes//subscriptions/7", "/labels/.."]).await;
    check(204, &["/json/%22%5Cu002e%22"]).await;
}
