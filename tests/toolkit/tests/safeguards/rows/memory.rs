//! The memory that requests occupy.

use counterpart_test_support::wait::eventually;
use tonic::Code;

use super::abandon;
use crate::call::Operation::{Health, Import, Read, Write};
use crate::call::{Call, Chunk};
use crate::safeguard::Cell::{Holds, Missing};
use crate::safeguard::{Probe, Safeguard};
use crate::server::{Plan, Server, Settings};
use crate::trial::{Trial, Verdict, ensure};
use crate::way::Way::{Axum, Connect, Grpc, Rest, Serve, Strict, Web};

const BUDGET: usize = 256 << 10;

/// It's admitted if it's alone, and then leaves no room for others.
const WHOLE_BUDGET: Chunk = Chunk::Text(BUDGET);

/// More than a caller's allowance of 64 KiB, but less than the budget.
const LARGE: Chunk = Chunk::Text(100 << 10);

/// At most 6 KB on the wire, but more than the budget once it's decoded.
const MANY_ITEMS: Chunk = Chunk::Items(2000);

pub(crate) const RECEIVED_BYTES: Safeguard = Safeguard {
    name: "Requests share a memory budget until their handlers end",
    probe: Probe::Parallel(|trial| Box::pin(received_bytes(trial))),
    cell: |way| match way {
        Serve | Axum | Grpc | Strict | Rest | Connect | Web => Holds,
    },
};

async fn received_bytes(trial: Trial) -> Verdict {
    spends_budget(trial, Call::new(Write).chunks([WHOLE_BUDGET]).plan(Plan::Wait)).await?;

    let server = start_with_budget(trial).await;
    let import = Call::new(Import).chunks([WHOLE_BUDGET]).plan(Plan::WaitMidway);
    let _exchange = server.connect().await.start(&import).await;
    server.journal.until_waiting(1).await;
    server.call(&large_write()).await.must_be(Code::Unavailable, "next to a stream's message")
}

pub(crate) const DECODED_BYTES: Safeguard = Safeguard {
    name: "Decoded values count toward the budget",
    probe: Probe::Parallel(|trial| Box::pin(decoded_bytes(trial))),
    cell: |way| match way {
        Serve | Axum | Grpc | Strict | Rest | Connect | Web => Holds,
    },
};

async fn decoded_bytes(trial: Trial) -> Verdict {
    spends_budget(trial, Call::new(Write).chunks([MANY_ITEMS]).plan(Plan::Wait)).await
}

/// Checks that a write holds the budget until its handler ends, even though its caller has left.
async fn spends_budget(trial: Trial, write: Call) -> Verdict {
    let server = start_with_budget(trial).await;
    server.call(&large_write()).await.assert_success();
    abandon(&server, &write).await;

    let same_again = write.plan(Plan::Finish);
    server.call(&large_write()).await.must_be(Code::Unavailable, "a large write")?;
    server.call(&same_again).await.must_be(Code::Unavailable, "a second such write")?;
    ensure(server.journal.steps().begun == 2, "the handler of a refused write ran")?;

    for small in [Write, Import, Read("a"), Health] {
        server.call(&Call::new(small)).await.must_be(Code::Ok, &format!("a small {small:?}"))?;
    }

    server.journal.open_gate().await;
    let has_room = async || server.call(&large_write()).await.code == Code::Ok;
    eventually("the handler's end frees the budget", has_room).await;
    Ok(())
}

pub(crate) const LONG_STREAMS: Safeguard = Safeguard {
    name: "A request stream is charged for one message at a time",
    probe: Probe::Parallel(|trial| Box::pin(long_streams(trial))),
    cell: |way| match way {
        Serve | Axum | Grpc | Strict | Connect | Web => Holds,
        Rest => Missing(
            "A request stream is read as one body, which `max_decoding_message_size` limits. Send \
             long streams with another protocol.",
        ),
    },
};

async fn long_streams(trial: Trial) -> Verdict {
    // The stream is four times the budget. Its handler waits after the first or the last message.
    for plan in [Plan::WaitMidway, Plan::Wait] {
        let server = start_with_budget(trial).await;
        let import = Call::new(Import).chunks([Chunk::Text(BUDGET / 16); 64]).plan(plan);
        let exchange = server.connect().await.start(&import).await;
        server.journal.until_waiting(1).await;
        server.call(&large_write()).await.must_be(Code::Ok, "a write next to a long stream")?;

        server.journal.open_gate().await;
        exchange.finish().await.must_be(Code::Ok, "a long stream")?;
    }
    Ok(())
}

pub(crate) const DECODED_SIZE: Safeguard = Safeguard {
    name: "A request's decoded size is limited",
    probe: Probe::Parallel(|trial| Box::pin(decoded_size(trial))),
    cell: |way| match way {
        Serve | Axum | Grpc | Strict | Rest | Connect | Web => Holds,
    },
};

async fn decoded_size(trial: Trial) -> Verdict {
    let server = trial.start(Settings { decoded_limit: BUDGET, ..Settings::default() }).await;
    for operation in [Write, Import] {
        server.call(&Call::new(operation).chunks([Chunk::Items(100)])).await.assert_success();

        let outcome = server.call(&Call::new(operation).chunks([MANY_ITEMS])).await;
        // Once a strict handler has begun, its call ends with one of the contract's errors.
        let has_begun = trial.target.way == Strict && operation == Import;
        let code = if has_begun { Code::InvalidArgument } else { Code::OutOfRange };
        outcome.must_be(code, &format!("{operation:?} with many items"))?;
    }
    Ok(())
}

async fn start_with_budget(trial: Trial) -> Server {
    trial.start(Settings { buffered_bytes: BUDGET, ..Settings::default() }).await
}

fn large_write() -> Call {
    Call::new(Write).chunks([LARGE])
}
