//! The server and the client of gRPC's interoperability tests, on generated code: `serve`, or `call URL CASE`.

mod client;
mod server;

use api::types::grpc::testing::Payload;

const ECHO_INITIAL: &str = "x-grpc-test-echo-initial";
const ECHO_TRAILING: &str = "x-grpc-test-echo-trailing-bin";

#[tokio::main]
async fn main() {
    match &std::env::args().skip(1).collect::<Vec<_>>()[..] {
        [command] if command == "serve" => server::serve().await,
        [command, url, case] if command == "call" => client::run(url, case).await,
        other => panic!("unknown arguments: {other:?}"),
    }
}

fn payload(size: i32) -> Option<Payload> {
    Some(Payload { body: vec![0; size.try_into().unwrap()], ..Payload::default() })
}

fn size(payload: Option<Payload>) -> i32 {
    payload.map_or(0, |payload| payload.body.len().try_into().unwrap())
}
