//! The servers for `contracts/bodies.yaml`, and for the contract from `build/many.rs`.

use std::collections::BTreeMap;
use std::hint::black_box;

use axum::http::StatusCode;
use axum::routing::post;
use axum::{Form, Json};
use counterpart_cost::Outcome;
use counterpart_cost::listening::Server;
use counterpart_cost::stack::start_ours;
use serde::Deserialize;

use bodies::prelude::*;
pub(crate) use many_handlers::OPERATIONS;

#[allow(clippy::wildcard_imports, reason = "generated code")]
mod bodies {
    include!(concat!(env!("OUT_DIR"), "/bodies/mod.rs"));
}

#[allow(clippy::wildcard_imports, reason = "generated code")]
mod many {
    include!(concat!(env!("OUT_DIR"), "/many/mod.rs"));
}

mod many_handlers {
    use super::Handlers;
    use super::many::prelude::*;

    include!(concat!(env!("OUT_DIR"), "/many_handlers.rs"));
}

#[derive(Debug, Clone, Copy, clap::ValueEnum)]
pub(crate) enum Stack {
    Ours,
    Axum,
    /// The generated server with many operations.
    Many,
}

impl Stack {
    pub(crate) fn start(self) -> Outcome<Server> {
        match self {
            Self::Ours => start_ours(Router { bodies: Handlers }.into_service()),
            Self::Axum => Server::start(by_hand()),
            Self::Many => start_ours(many::server::Router { many: Handlers }.into_service()),
        }
    }
}

struct Handlers;

impl Bodies for Handlers {
    async fn send_form(&self, _: Call, request: SendFormRequest) -> SendFormResult {
        Ok(number(black_box(request).body.text.len()))
    }

    async fn send_map(&self, _: Call, request: SendMapRequest) -> SendMapResult {
        Ok(number(black_box(request).body.len()))
    }

    async fn send_xml(&self, _: Call, request: SendXmlRequest) -> SendXmlResult {
        Ok(number(black_box(request).body.item.len()))
    }
}

fn number(length: usize) -> i64 {
    length.try_into().unwrap_or(i64::MAX)
}

#[derive(Deserialize)]
#[expect(dead_code, reason = "only decoding is measured")]
struct Comment {
    name: String,
    email: String,
    age: i64,
    public: bool,
    topic: String,
    text: String,
}

#[derive(Deserialize)]
struct Order {
    item: Vec<Item>,
}

#[derive(Deserialize)]
#[expect(dead_code, reason = "only decoding is measured")]
struct Item {
    id: i64,
    name: String,
    sold: bool,
}

fn by_hand() -> axum::Router {
    let form = async |Form(comment): Form<Comment>| Json(black_box(comment).text.len());
    let map = async |Form(map): Form<BTreeMap<String, String>>| Json(black_box(map).len());
    let xml = async |body: String| match quick_xml::de::from_str::<Order>(&body) {
        Ok(order) => Ok(Json(black_box(order).item.len())),
        Err(_) => Err(StatusCode::BAD_REQUEST),
    };
    axum::Router::new().route("/form", post(form)).route("/map", post(map)).route("/xml", post(xml))
}
