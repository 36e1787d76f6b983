//! The generated server, with handlers that do the same as the handwritten ones.

use std::hint::black_box;

use counterpart::server::Service;

use crate::orders::prelude::*;

/// Like most services, it maps a type of error, although its handlers never fail.
pub fn service() -> Service {
    let problem_of = |_: &std::io::Error| None;
    Router { orders: Handlers }.map_error(problem_of).into_service()
}

struct Handlers;

impl Orders for Handlers {
    async fn put_order(&self, _: Call, request: PutOrderRequest) -> PutOrderResult {
        black_box(&request);
        Ok(types::Order { sku: "ABC-1234".to_owned(), quantity: 2, note: Some(None) })
    }

    async fn bulk_orders(&self, _: Call, request: BulkOrdersRequest) -> BulkOrdersResult {
        black_box(&request);
        Ok(types::BulkResult { count: 100 })
    }
}
