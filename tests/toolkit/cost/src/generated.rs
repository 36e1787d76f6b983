//! The generated server, with handlers that do the same as the handwritten ones.

use std::hint::black_box;

use counterpart::server::{Call, Failure, Service};

use crate::orders::operations::{
    BulkOrdersError, BulkOrdersRequest, BulkOrdersResponse, PutOrderError, PutOrderRequest,
    PutOrderResponse,
};
use crate::orders::{server, types};

pub fn service() -> Service {
    server::Router { orders: Handlers }.into_service()
}

struct Handlers;

impl server::Orders for Handlers {
    async fn put_order(
        &self,
        _: Call,
        request: PutOrderRequest,
    ) -> Result<PutOrderResponse, Failure<PutOrderError>> {
        black_box(&request);
        Ok(PutOrderResponse::Ok(types::Order {
            sku: "ABC-1234".to_owned(),
            quantity: 2,
            note: Some(None),
        }))
    }

    async fn bulk_orders(
        &self,
        _: Call,
        request: BulkOrdersRequest,
    ) -> Result<BulkOrdersResponse, Failure<BulkOrdersError>> {
        black_box(&request);
        Ok(BulkOrdersResponse::Ok(types::BulkResult { count: 100 }))
    }
}
