//! What a strict service's refusal says about retrying, which no other way's response has.

use counterpart_grpc::standard::connect;
use counterpart_grpc::{CallError, MethodError};

use crate::call::Operation::Write;
use crate::call::{Call, Chunk};
use crate::generated::protos::strict::client::Client;
use crate::generated::protos::types::journal::Entry;
use crate::safeguard::PROCESS;
use crate::server::{Plan, Server, Settings};
use crate::way::{Host, Target, Version, Way};

const BUDGET: usize = 256 << 10;

/// A stream's handler has begun, and may have stored the earlier messages.
#[test]
fn a_strict_refusal_is_only_retryable_before_the_handler_begins() {
    let _shared = PROCESS.read();
    tokio::runtime::Runtime::new().unwrap().block_on(check_refusals());
}

async fn check_refusals() {
    let target = Target { way: Way::Strict, host: Host::Tonic, version: Version::Http2 };
    let server =
        Server::start(target, Settings { buffered_bytes: BUDGET, ..Settings::default() }).await;
    let large = Call::new(Write).chunks([Chunk::Text(BUDGET)]).plan(Plan::Wait);
    let _holder = server.connect().await.start(&large).await;
    server.journal.until_waiting(1).await;

    let channel = connect(format!("http://{}", server.address)).await.unwrap();
    let client = Client::new(channel);
    let entry = Entry { text: "a".repeat(BUDGET), ..Entry::default() };
    let Err(CallError::Problem(write)) = client.write(entry.clone()).await else {
        unreachable!("the budget is spent")
    };
    let Err(CallError::Problem(import)) = client.import(tokio_stream::once(entry)).await else {
        unreachable!("the budget is spent")
    };
    assert_eq!((write.code().name, write.fields().retryable), ("BUSY", true));
    assert_eq!((import.code().name, import.fields().retryable), ("BUSY", false));
}
