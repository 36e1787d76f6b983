//! Requests that stall, break, or aren't what they seem.

use std::pin::pin;
use std::time::Duration;

use futures_util::FutureExt as _;
use tonic::Code;

use crate::call::Chunk::{Corrupt, Text};
use crate::call::Operation::{self, Download, Import, Read, Upload, Write};
use crate::call::{Call, Ending, text};
use crate::safeguard::Cell::{Holds, Missing, NotApplicable};
use crate::safeguard::{Probe, Safeguard};
use crate::server::Settings;
use crate::trial::{Trial, Verdict, ensure, skip, soon};
use crate::way::Way::{Axum, Connect, Grpc, Rest, Serve, Strict, Web};

pub(crate) const STALLED_BODIES: Safeguard = Safeguard {
    name: "A stalled request times out",
    probe: Probe::Parallel(|trial| Box::pin(stalled_bodies(trial))),
    cell: |way| match way {
        Serve | Axum | Grpc | Strict | Rest | Connect | Web => Holds,
    },
};

async fn stalled_bodies(trial: Trial) -> Verdict {
    let body_timeout = Duration::from_mins(3);
    let server = trial.start(Settings { body_timeout, ..Settings::default() }).await;
    for operation in Operation::WRITES {
        let what = format!("a stalled {operation:?}");
        let call = Call::new(operation).ending(Ending::Stalled);
        let mut outcome = pin!(server.connect().await.start(&call).await.outcome());

        // That's longer than the default, so the setting must have replaced it.
        skip(body_timeout / 3).await;
        ensure(outcome.as_mut().now_or_never().is_none(), format!("{what} ended early"))?;

        let outcome = trial.must_happen_in_time(&format!("{what} ends"), outcome).await?;
        outcome.must_be(Code::DeadlineExceeded, &what)?;
    }
    Ok(())
}

pub(crate) const BROKEN_REQUESTS: Safeguard = Safeguard {
    name: "A broken request can't succeed, even if its handler ignores the error",
    probe: Probe::Parallel(|trial| Box::pin(broken_requests(trial))),
    cell: |way| match way {
        Serve | Axum | Grpc | Strict | Rest | Connect | Web => Holds,
    },
};

async fn broken_requests(trial: Trial) -> Verdict {
    let server = trial.start(Settings { size_limit: 1000, ..Settings::default() }).await;
    let import = |second| Call::new(Import).chunks([Text(10), second]);
    for (what, call) in [
        ("a corrupt message", import(Corrupt)),
        ("an oversized message", import(Text(1001))),
        ("a truncated message", import(Text(10)).ending(Ending::Truncated)),
        ("an oversized file", Call::new(Upload).chunks([Text(600), Text(600)])),
        ("a truncated write", Call::new(Write).ending(Ending::Truncated)),
    ] {
        server.call(&call).await.must_fail(what)?;
    }

    // A caller that leaves gets no response, so only the handler can be misled.
    let begun = server.journal.steps().begun;
    let mut client = server.connect().await;
    let exchange = client.start(&Call::new(Import).ending(Ending::Open)).await;
    soon("the import begins", server.journal.until(|steps| steps.begun > begun)).await;
    client.leave([exchange]).await;
    let steps = server.journal.open_gate().await;
    ensure(steps.complete_streams == 0, "a handler took a broken stream for a complete one")?;

    server.call(&import(Text(10))).await.assert_success();
    Ok(())
}

pub(crate) const COMPRESSION: Safeguard = Safeguard {
    name: "A compressed request is decoded or refused",
    probe: Probe::Parallel(|trial| Box::pin(compression(trial))),
    cell: |way| match way {
        Serve | Axum | Grpc | Strict | Rest | Connect | Web => Holds,
    },
};

async fn compression(trial: Trial) -> Verdict {
    for operation in Operation::WRITES {
        let server = trial.start(Settings::default()).await;
        let outcome = server.call(&Call::new(operation).chunks([Text(10)]).gzip()).await;

        let received = server.journal.steps().received;
        let expected = if outcome.code == Code::Ok { text(10) } else { String::new() };
        let fault = format!("{operation:?} received {received:?}, and ended with {outcome:?}");
        ensure(received == expected.as_bytes(), fault)?;
    }
    Ok(())
}

pub(crate) const DOT_SEGMENTS: Safeguard = Safeguard {
    name: "A path parameter can't have a `..` segment",
    probe: Probe::Parallel(|trial| Box::pin(dot_segments(trial))),
    cell: |way| match way {
        Serve | Axum => Holds,
        Rest => Missing(
            "Other protocols on the same port can put any value in the same field. Check it with \
             a validation rule, or in the handler.",
        ),
        Grpc | Strict | Connect | Web => NotApplicable("These protocols have no path parameters."),
    },
};

async fn dot_segments(trial: Trial) -> Verdict {
    let server = trial.start(Settings::default()).await;
    let harmless = [Read("main...dev"), Read(".%2Fconfigure"), Download("a/b..c")];
    for operation in harmless {
        server.call(&Call::new(operation)).await.assert_success();
    }

    for operation in [
        Read("..%2F..%2Fa"),
        Read("%2e%2e%5Ca"),
        Download("../../a"),
        Download("a/%2E%2E/b"),
        Download("/etc/a"),
        Download("%2Fetc/a"),
    ] {
        let outcome = server.call(&Call::new(operation)).await;
        outcome.must_be(Code::InvalidArgument, &format!("{operation:?}"))?;
    }
    ensure(server.journal.steps().begun == harmless.len(), "the handler of a refused path ran")
}
