//! Handlers that must stop once their caller has gone.

use super::abandon;
use crate::call::Call;
use crate::call::Operation::{Download, Read, Write};
use crate::safeguard::Cell::{Holds, Missing};
use crate::safeguard::{Probe, Safeguard};
use crate::server::{Plan, Settings};
use crate::trial::{Trial, Verdict};
use crate::way::Way::{Axum, Connect, Grpc, Rest, Serve, Strict, Web};

pub(crate) const READS: Safeguard = Safeguard {
    name: "An abandoned read is cancelled at once",
    probe: Probe::Parallel(|trial| Box::pin(reads(trial))),
    cell: |way| match way {
        Serve | Axum | Grpc | Rest | Connect | Web => Holds,
        Strict => Missing(
            "Like any strict handler, a read has 10 seconds to clean up. To stop sooner, await \
             `call.cancelled()`.",
        ),
    },
};

async fn reads(trial: Trial) -> Verdict {
    is_cancelled(trial, Call::new(Read("a")).plan(Plan::Wait)).await?;
    is_cancelled(trial, Call::new(Download("a")).plan(Plan::Wait)).await
}

pub(crate) const LONG_POLLS: Safeguard = Safeguard {
    name: "A write, such as a long poll, can ask to be cancelled",
    probe: Probe::Parallel(|trial| Box::pin(long_polls(trial))),
    cell: |way| match way {
        Serve | Axum | Grpc | Strict | Rest | Connect | Web => Holds,
    },
};

async fn long_polls(trial: Trial) -> Verdict {
    is_cancelled(trial, Call::new(Write).plan(Plan::LongPoll)).await
}

async fn is_cancelled(trial: Trial, call: Call) -> Verdict {
    let server = trial.start(Settings::default()).await;
    abandon(&server, &call).await;

    let claim = format!("{:?} is cancelled", call.operation);
    trial.must_happen(&claim, server.journal.until(|steps| steps.cancelled == 1)).await
}

pub(crate) const HUNG_WRITES: Safeguard = Safeguard {
    name: "An abandoned write that hangs is eventually cancelled",
    probe: Probe::Parallel(|trial| Box::pin(hung_writes(trial))),
    cell: |way| match way {
        Axum | Grpc | Strict | Rest | Connect | Web => Holds,
        Serve => Missing(
            "After a disconnect, `serve` lets a write run until the shutdown. To limit it, set \
             `Options::deadline`.",
        ),
    },
};

async fn hung_writes(trial: Trial) -> Verdict {
    let server = trial.start(Settings::default()).await;
    abandon(&server, &Call::new(Write).plan(Plan::Wait)).await;

    let cancellation = server.journal.until(|steps| steps.cancelled == 1);
    trial.must_happen_in_time("the write is cancelled", cancellation).await
}
