//! What a call's span records about its caller.

use counterpart_test_support::wait::eventually;

use crate::generated::services::{grpc, shop};
use crate::logs::Logs;
use crate::shop::{Shop, item};

#[tokio::test]
async fn a_span_has_the_callers_request_id_only_if_it_is_well_formed() {
    let too_long = "a".repeat(129);
    for (id, is_recorded) in
        [(Some("abc-1"), true), (Some("a b"), false), (Some(&*too_long), false), (None, false)]
    {
        let logs = Logs::capture_calls();
        let mut request = grpc::Request::new(item("panic", 0));
        if let Some(id) = id {
            request.metadata_mut().insert("x-request-id", id.parse().unwrap());
        }
        shop::Client::new(shop::service(Shop::default())).get(request).await.unwrap_err();

        // The panic's line and the call's own line both show the span.
        eventually("the call is logged", async || logs.count(r#"otel.kind="server""#) == 2).await;
        let lines = if is_recorded { 2 } else { 0 };
        assert_eq!(logs.count("request_id"), lines, "{id:?}");
        assert_eq!(logs.count(r#"request_id="abc-1""#), lines, "{id:?}");
    }
}
