//! The same contracts and handlers with the interface `v3`, to which the present one is compared.

use std::hint::black_box;

use counterpart::server::{Call, Failure, Service};

use self::orders::operations::{
    BulkOrdersError, BulkOrdersRequest, BulkOrdersResponse, PutOrderError, PutOrderRequest,
    PutOrderResponse,
};
use self::orders::{server, types};

#[allow(clippy::wildcard_imports, reason = "generated code")]
pub mod orders {
    include!(concat!(env!("OUT_DIR"), "/orders-v3/mod.rs"));
}

#[allow(clippy::wildcard_imports, reason = "generated code")]
pub mod listing {
    include!(concat!(env!("OUT_DIR"), "/listing-v3/mod.rs"));
}

pub fn service() -> Service {
    server::Router { orders_v3: Handlers }.into_service()
}

struct Handlers;

impl server::OrdersV3 for Handlers {
    async fn put_order(
        &self,
        _: Call,
        request: PutOrderRequest,
    ) -> Result<PutOrderResponse, Failure<PutOrderError>> {
        black_box(&request);
        Ok(PutOrderResponse::Ok(types::Order {
            sku: "ABC-1234".to_owned(),
            quantity: 2,
            note: None,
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
