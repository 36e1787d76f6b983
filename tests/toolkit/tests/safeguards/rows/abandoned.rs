//! Writes that must finish although their caller has gone.

use std::time::Duration;

use counterpart_test_support::wait::eventually;
use tonic::Code;

use super::abandon;
use crate::call::Call;
use crate::call::Operation::{self, Import, Read, Upload, Write};
use crate::safeguard::Cell::{Holds, Missing};
use crate::safeguard::{Probe, Safeguard};
use crate::server::{Journal, Plan, Settings};
use crate::trial::{Trial, Verdict, ensure, skip, soon};
use crate::way::Way::{Axum, Connect, Grpc, Rest, Serve, Strict, Web};

const DEADLINE: Duration = Duration::from_mins(2);

/// After 14 batches, 980 handlers are abandoned, so the last batch begins below the limit of 1,000
/// and is abandoned beyond it. A batch is small, so that it needs few open files.
const BATCHES: usize = 15;
const BATCH_SIZE: usize = 70;

pub(crate) const UNARY_WRITES: Safeguard = Safeguard {
    name: "A `POST` or a unary write finishes after a disconnect or a deadline",
    probe: Probe::Parallel(|trial| Box::pin(outlives_its_call(trial, Write))),
    cell: |way| match way {
        Serve | Axum | Grpc | Strict | Rest | Connect | Web => Holds,
    },
};

pub(crate) const UPLOADS: Safeguard = Safeguard {
    name: "A write finishes once it has read its upload or request stream",
    probe: Probe::Parallel(|trial| Box::pin(uploads(trial))),
    cell: |way| match way {
        Serve | Axum | Grpc | Strict | Rest | Connect | Web => Holds,
    },
};

async fn uploads(trial: Trial) -> Verdict {
    outlives_its_call(trial, Import).await?;
    outlives_its_call(trial, Upload).await
}

async fn outlives_its_call(trial: Trial, operation: Operation) -> Verdict {
    let write = Call::new(operation).plan(Plan::Wait);

    let server = trial.start(Settings::default()).await;
    abandon(&server, &write).await;
    all_must_finish(&server.journal, &format!("{operation:?} after a disconnect")).await?;

    let server = trial.start(Settings { deadline: Some(DEADLINE), ..Settings::default() }).await;
    let exchange = server.connect().await.start(&write.deadline(DEADLINE)).await;
    server.journal.until_waiting(1).await;
    skip(DEADLINE).await;
    let outcome = trial.must_happen("the deadline ends the call", exchange.outcome()).await?;
    outcome.must_fail("a call after its deadline")?;
    all_must_finish(&server.journal, &format!("{operation:?} after its deadline")).await
}

pub(crate) const SLOW_WRITES: Safeguard = Safeguard {
    name: "An abandoned write can take several minutes",
    probe: Probe::Parallel(|trial| Box::pin(slow_writes(trial))),
    cell: |way| match way {
        Serve | Axum | Grpc | Rest | Connect | Web => Holds,
        Strict => Missing(
            "A strict service signals `call.cancelled()`, and aborts the handler 10 seconds later.",
        ),
    },
};

async fn slow_writes(trial: Trial) -> Verdict {
    let server = trial.start(Settings::default()).await;
    abandon(&server, &Call::new(Write).plan(Plan::Wait)).await;
    skip(Duration::from_mins(3)).await;
    all_must_finish(&server.journal, "a write after three minutes").await
}

pub(crate) const OVERLOAD: Safeguard = Safeguard {
    name: "Too many abandoned writes refuse new ones, and none is cut",
    probe: Probe::Parallel(|trial| Box::pin(overload(trial))),
    cell: |way| match way {
        Serve | Axum | Grpc | Rest | Connect | Web => Holds,
        Strict => Missing(
            "A strict service doesn't count abandoned handlers, since it aborts each one after 10 \
             seconds.",
        ),
    },
};

async fn overload(trial: Trial) -> Verdict {
    let server = trial.start(Settings::default()).await;
    let mut client = server.connect().await;
    let write = Call::new(Write).plan(Plan::Wait);
    for batch in 1..=BATCHES {
        let mut exchanges = Vec::new();
        for _ in 0..BATCH_SIZE {
            exchanges.push(client.start(&write).await);
        }
        server.journal.until_waiting(batch * BATCH_SIZE).await;
        client.leave(exchanges).await;
    }

    client.call(&Call::new(Write)).await.must_be(Code::Unavailable, "a new write")?;
    let begun = server.journal.steps().begun;
    ensure(begun == BATCHES * BATCH_SIZE, "the handler of a refused write ran")?;
    for other in [Read("a"), Import, Upload] {
        client.call(&Call::new(other)).await.must_be(Code::Ok, &format!("{other:?}"))?;
    }

    all_must_finish(&server.journal, "writes beyond the limit").await?;
    let is_admitted = async || server.call(&Call::new(Write)).await.code == Code::Ok;
    eventually("writes are admitted again", is_admitted).await;
    Ok(())
}

pub(crate) const SHUTDOWN: Safeguard = Safeguard {
    name: "A shutdown waits for abandoned writes",
    probe: Probe::Exclusive(|trial| Box::pin(shutdown(trial))),
    cell: |way| match way {
        Serve | Axum | Grpc | Strict | Rest | Connect | Web => Holds,
    },
};

async fn shutdown(trial: Trial) -> Verdict {
    let server = trial.start(Settings::default()).await;
    let journal = server.journal.clone();
    abandon(&server, &Call::new(Write).plan(Plan::Wait)).await;

    let mut program = server.shut_down();
    trial.must_not_happen("the program exited during a write", &mut program).await?;
    all_must_finish(&journal, "a write during a shutdown").await?;
    soon("the program exits", program).await.unwrap();
    Ok(())
}

async fn all_must_finish(journal: &Journal, what: &str) -> Verdict {
    let steps = journal.open_gate().await;
    let fault = format!("{what}: {} of {} handlers were cancelled", steps.cancelled, steps.begun);
    ensure(steps.cancelled == 0, fault)
}
