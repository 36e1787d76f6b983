//! Handlers that panic.

use tonic::Code;

use crate::call::Call;
use crate::call::Operation::{Import, Read, Write};
use crate::safeguard::Cell::Holds;
use crate::safeguard::{Probe, Safeguard};
use crate::server::{PANIC_MESSAGE, Plan, Settings};
use crate::trial::{Trial, Verdict, ensure};
use crate::way::Way::{Axum, Connect, Grpc, Rest, Serve, Strict, Web};

pub(crate) const PANICS: Safeguard = Safeguard {
    name: "A panic only fails its own call, and reveals nothing",
    probe: Probe::Parallel(|trial| Box::pin(panics(trial))),
    cell: |way| match way {
        Serve | Axum | Grpc | Strict | Rest | Connect | Web => Holds,
    },
};

async fn panics(trial: Trial) -> Verdict {
    let server = trial.start(Settings::default()).await;
    let mut client = server.connect().await;
    let bystander = client.start(&Call::new(Write).plan(Plan::Wait)).await;
    server.journal.until_waiting(1).await;

    for operation in [Write, Import, Read("a")] {
        let outcome = client.call(&Call::new(operation).plan(Plan::Panic)).await;
        outcome.must_be(Code::Internal, &format!("a panic in {operation:?}"))?;
        ensure(!outcome.text.contains(PANIC_MESSAGE), format!("revealed in {}", outcome.text))?;
    }

    server.journal.open_gate().await;
    bystander.finish().await.must_be(Code::Ok, "a call next to the panics")
}
