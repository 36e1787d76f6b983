//! Tests the service in-process through the generated client.

use my_service::{App, Server};
use my_service_api::grpc::Code;

#[tokio::test]
async fn calls_reach_the_service() {
    let server = Server::new(App::default()).await.unwrap();
    let client = my_service_api::shop::Client::new(server.routes());
    let outcome = client.get_order(my_service_api::types::GetOrderRequest::default()).await;
    // Implement the handler, fill in the request, and check the response here.
    let code = outcome.err().map(|error| error.code());
    assert!(matches!(code, Some(Code::Unimplemented | Code::InvalidArgument)), "{code:?}");
}
